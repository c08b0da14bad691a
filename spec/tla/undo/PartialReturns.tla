--------------------------- MODULE PartialReturns ---------------------------
(***************************************************************************)
(* Files that take the last edit of a name back pass the guards of its     *)
(* zone, as Wanted.tla shows. But a plan leaves rejected values out, as in *)
(* Undo.tla. If it does so in a return, the name gets a mixture that it    *)
(* has never had. That is an edit, and the zone's guard must count it.     *)
(*                                                                         *)
(* At the start, an edit has changed two record sets of each name from     *)
(* "old" to "new". A plan waits that would make only one of them "old"     *)
(* again, and the guard allows a plan to change one name.                  *)
(***************************************************************************)
EXTENDS Integers, FiniteSets, UndoRules

CONSTANT Names

VARIABLES
    live,       \* name -> "new", "old" or "mixed"
    rejected,   \* the names at which the "old" value of one record set is rejected
    isSealed    \* whether the plan of the return is sealed

vars == <<live, rejected, isSealed>>

Having(value) == {n \in Names : live[n] = value}

(* An operator rolls the waiting plan back. The names are frozen at that   *)
(* moment, so they get a rejection, but no mark.                           *)
RollBackPlan ==
    /\ Having("new") = Names /\ rejected = {}
    /\ rejected' = Names /\ UNCHANGED <<live, isSealed>>

(* The files take the edit back, and the planner seals their plan.         *)
SealPlan == ~isSealed /\ isSealed' = TRUE /\ UNCHANGED <<live, rejected>>

(* An operator gives a name back to the files, which ends its rejection.   *)
GiveBack(n) ==
    /\ n \in rejected \cap Having("new")
    /\ rejected' = rejected \ {n} /\ UNCHANGED <<live, isSealed>>

Waits(n) == isSealed /\ live[n] = "new"
Counted  == IF PartialReturnCounts THEN rejected ELSE {}

(* An enactor makes the plan of the return live at one name.               *)
EnactPlan(n) ==
    /\ Waits(n)
    /\ n \in Counted => Cardinality(Counted) <= 1
    /\ live' = [live EXCEPT ![n] = IF n \in rejected THEN "mixed" ELSE "old"]
    /\ UNCHANGED <<rejected, isSealed>>

Init == live = [n \in Names |-> "new"] /\ rejected = {} /\ isSealed = FALSE

Next == RollBackPlan \/ SealPlan \/ \E n \in Names : GiveBack(n) \/ EnactPlan(n)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* The plan must not bring untried contents to more names than the guard   *)
(* allows.                                                                 *)
MixturesAreGuarded == Cardinality(Having("mixed")) <= 1

-----------------------------------------------------------------------------
(* For the comparison with the code, as in Drains.tla.                     *)

Compared == [live |-> live, rejected |-> rejected]

SendsEnactPlan(n) == Waits(n)
=============================================================================
