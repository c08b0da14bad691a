--------------------------- MODULE ManualRepeats ----------------------------
(***************************************************************************)
(* A plan that repeats its predecessor stands for it, as in Undo.tla. But  *)
(* two plans with the same contents need not have the same effect. A       *)
(* planner's plan leaves a manual change alone, and the plan of a person   *)
(* overwrites it. A rollback must reject what either of them would write.  *)
(*                                                                         *)
(* Here, the files change the TXT records of all names, and operators have *)
(* changed the addresses of some names manually.                           *)
(***************************************************************************)
EXTENDS UndoRules

CONSTANT Names

VARIABLES
    phase,      \* "editing", "submitted" or "rolled back"
    byHand,     \* the names whose addresses an operator has changed
    enacted,    \* the names at which the person's plan is live
    rejected    \* the names at which the addresses of the files are rejected

vars == <<phase, byHand, enacted, rejected>>

(* An operator puts other addresses at a name.                             *)
Put(n) ==
    /\ phase = "editing" /\ n \notin byHand
    /\ byHand' = byHand \cup {n} /\ UNCHANGED <<phase, enacted, rejected>>

(* The planner's plan of the new files waits, so a person submits them.    *)
Submit == phase = "editing" /\ phase' = "submitted" /\ UNCHANGED <<byHand, enacted, rejected>>

(* An operator rolls the addresses of that plan back while it still waits. *)
RollBackPlan ==
    /\ phase = "submitted" /\ enacted = {} /\ byHand # {}
    /\ phase' = "rolled back"
    /\ rejected' = IF ManualRepeatIsRejected THEN byHand ELSE {}
    /\ UNCHANGED <<byHand, enacted>>

Waits(n) == phase # "editing" /\ n \notin enacted

(* An enactor makes the person's plan live at one name.                    *)
EnactPlan(n) ==
    /\ Waits(n) /\ n \notin rejected
    /\ enacted' = enacted \cup {n} /\ UNCHANGED <<phase, byHand, rejected>>

Init == phase = "editing" /\ byHand = {} /\ enacted = {} /\ rejected = {}

Next == Submit \/ RollBackPlan \/ \E n \in Names : Put(n) \/ EnactPlan(n)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* After its rollback, the plan overwrites no manual change.               *)
PutsOutliveRolledBackPlan == phase = "rolled back" => byHand \cap enacted = {}

-----------------------------------------------------------------------------
(* For the comparison with the code, as in Drains.tla.                     *)

Compared == [put |-> byHand \ enacted, enacted |-> enacted, rejected |-> rejected]

SendsEnactPlan(n) == Waits(n)
=============================================================================
