----------------------------- MODULE Retirement -----------------------------
(***************************************************************************)
(* A standing permission to delete names, which is the only exception to   *)
(* promise 2 beside an override.                                           *)
(*                                                                         *)
(* The permission, its budget and the protection of the apex and of        *)
(* aliases hold for every deletion. The name "alias" is a CNAME to the     *)
(* name "target". The delay and the window of the budget both last one     *)
(* tick.                                                                   *)
(*                                                                         *)
(* An orphan is a live name that has left the plan files. Head.tla decides *)
(* when an orphan of a source is due. The votes in this module             *)
(* (`ReportOrphans`, `Due` and `Depart`) remain only for planners of       *)
(* release 0.3.0, and for names of no source. Each such planner reports    *)
(* its orphans as one whole list, and the same step retires those that are *)
(* due. It may report anything, because its files may be wrong.            *)
(***************************************************************************)
EXTENDS Integers, FiniteSets, Rules

CONSTANTS Planners, Budget

VARIABLES
    permission,  \* "none", "new", or "old" once it has lasted for the delay
    live,
    spent,       \* the names that were deleted in this tick
    present,     \* the planners that have files of the zone
    orphans,     \* planner -> the names in its last report
    old,         \* planner -> those of them that have been there for the delay
    disputed,    \* planner -> those of them that a departed planner still had
    retired,     \* the names that reports have deleted
    restored     \* those of them that a rollback has brought back

lists == <<orphans, old, disputed>>
vars  == <<permission, live, spent, present, lists, retired, restored>>

Planned == {"alias", "target", "other"}
Names   == Planned \cup {"apex"}

-----------------------------------------------------------------------------
(* The names of `some` that the permission covers if they go together.     *)
Covered(some) ==
    {n \in some :
        /\ RetiringNeedsPermission => permission # "none"
        /\ ApexIsKept => n # "apex"
        /\ TargetIsKept => (n = "target" => "alias" \notin live \ some)}

Fits(some) == RetiringHasBudget => spent + Cardinality(some) <= Budget

(* The orphans that are due when the planners' lists are `listed`.         *)
Due(p, listed) ==
    {n \in listed[p] :
        /\ RetiringWaits => permission = "old"
        /\ \A q \in (IF AllPlannersAgree THEN present ELSE {p}) :
            /\ n \in listed[q]
            /\ RetiringWaits => n \in old[q]
            /\ DepartureDisputes => n \notin disputed[q]
            /\ WholeListCounts => Cardinality(listed[q]) <= Budget}

(* A planner reports the names that its files lack.                        *)
ReportOrphans(p, missing) ==
    /\ p \in present
    /\ LET own    == (missing \cap live) \ (IF RestoredIsKept THEN restored ELSE {})
           listed == [orphans EXCEPT ![p] = own]
           due    == Covered(Due(p, listed))
           gone   == IF Fits(due) THEN due ELSE {}
       IN  /\ live' = live \ gone
           /\ retired' = retired \cup gone
           /\ spent' = spent + Cardinality(gone)
           /\ orphans' = [q \in Planners |-> listed[q] \ gone]
    /\ old' = [q \in Planners |-> old[q] \cap orphans'[q]]
    /\ disputed' = [q \in Planners |-> disputed[q] \cap orphans'[q]]
    /\ UNCHANGED <<permission, present, restored>>

(* A planner is gone, or has lost all its files of the zone.               *)
Depart(p) ==
    /\ p \in present /\ present # {p}
    /\ present' = present \ {p}
    /\ orphans' = [orphans EXCEPT ![p] = {}]
    /\ old' = [q \in Planners |->
          {n \in old[q] \cap orphans'[q] : DepartureKeepsDelay => n \notin orphans[p] \ old[p]}]
    /\ disputed' = [q \in Planners |->
          {n \in orphans'[q] : n \in disputed[q] \/ n \notin orphans[p] \ disputed[p]}]
    /\ UNCHANGED <<permission, live, spent, retired, restored>>

(* A DNS update or a person deletes a name. That needs no delay.           *)
Delete(n) ==
    /\ n \in Covered({n} \cap live) /\ Fits({n})
    /\ live' = live \ {n} /\ spent' = spent + 1
    /\ restored' = restored \ {n} /\ retired' = retired \ {n}
    /\ UNCHANGED <<permission, present, lists>>

(* An operator brings a retired name back.                                 *)
RollBack(n) ==
    /\ n \in retired \ live
    /\ live' = live \cup {n} /\ restored' = restored \cup {n}
    /\ UNCHANGED <<permission, spent, present, lists, retired>>

(* An operator gives the permission.                                       *)
SetRetirement ==
    /\ permission = "none" /\ permission' = "new"
    /\ UNCHANGED <<live, spent, present, lists, retired, restored>>

(* Time passes.                                                            *)
Tick ==
    /\ permission' = IF permission = "none" THEN "none" ELSE "old"
    /\ old' = orphans /\ spent' = 0
    /\ UNCHANGED <<live, present, orphans, disputed, retired, restored>>

Init ==
    /\ permission = "none" /\ live = Names /\ spent = 0 /\ present = Planners
    /\ orphans = [p \in Planners |-> {}] /\ old = orphans /\ disputed = orphans
    /\ retired = {} /\ restored = {}

Next ==
    \/ \E p \in Planners, missing \in SUBSET Planned : ReportOrphans(p, missing)
    \/ \E p \in Planners : Depart(p)
    \/ \E n \in Names : Delete(n)
    \/ \E n \in Planned : RollBack(n)
    \/ SetRetirement
    \/ Tick

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
JustRetired == retired' \ retired

(* Promise 2 holds as it is until an operator gives the permission.        *)
OffByDefault == permission = "none" => live = Names

(* A zone must not lose its apex.                                          *)
ApexStays == "apex" \in live

(* No deletion may leave an alias without its target.                      *)
NoAliasDangles == [][("target" \in live \ live') => "alias" \notin live']_vars

(* No more names may go in one window than the budget allows.              *)
DeletionsFitBudget == spent <= Budget

(* A name is retired only after all planners have lacked it for the delay. *)
MissingForTheDelay ==
    [][\A n \in JustRetired : permission = "old" /\ \A q \in present : n \in old[q]]_vars

(* Files that lack more names than the budget must not delete any of them. *)
TruncationDeletesNothing ==
    [][JustRetired # {} =>
          \A q \in present : Cardinality(orphans'[q] \cup JustRetired) <= Budget]_vars

(* The loss of a planner, or of its files, must not delete its names.      *)
DepartureDeletesNothing == [][\A q \in present : JustRetired \cap disputed[q] = {}]_vars

(* Nor may that loss cut the delay short.                                  *)
DepartureHurriesNothing ==
    [][\A p \in present \ present', q \in present' : old'[q] \cap orphans[p] \subseteq old[p]]_vars

(* A name that a rollback has brought back must not be retired again.      *)
RestoredStays == restored \subseteq live

-----------------------------------------------------------------------------
(* For the comparison with the code, as in Drains.tla.                     *)

Compared == [live |-> live, orphans |-> orphans, disputed |-> disputed]

SendsDelete(n) == TRUE
=============================================================================
