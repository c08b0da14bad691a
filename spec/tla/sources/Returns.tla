------------------------------- MODULE Returns ------------------------------
(***************************************************************************)
(* Which plan of a source is a return. A return takes the last edit of a   *)
(* name back, and no guard of the zone and no stage holds it up, as        *)
(* Wanted.tla shows. So a plan must not pass for one if it merely replaces *)
(* an operator's correction with the same wrong files.                     *)
(*                                                                         *)
(* The module has one name. Its plans go live at once. All steps happen    *)
(* within the hour in which a return is free.                              *)
(***************************************************************************)
EXTENDS SourceRules

CONSTANT Entries

VARIABLES
    entry,       \* of the name in the head
    live,
    before,      \* what was live before the last edit
    lastEdit,    \* "edit", "return" or "rollback"
    planned,     \* differs from `live` while the name is marked as changed manually
    isGivenBack  \* whether no plan has written the name since a give-back

vars == <<entry, live, before, lastEdit, planned, isGivenBack>>

Edit(e, kind) == live' = e /\ before' = live /\ lastEdit' = kind

IsReturn(e) ==
    /\ e = before
    /\ UndoneIsNoReturn => lastEdit = "edit"
    /\ GiveBackIsNoReturn => ~isGivenBack

(* A manual change stays while the files have the entry that they had      *)
(* before it.                                                              *)
Plan(e) ==
    /\ e \notin {live, planned}
    /\ entry' = e /\ planned' = e /\ isGivenBack' = FALSE
    /\ Edit(e, IF IsReturn(e) THEN "return" ELSE "edit")

(* A newer version changes the entry, and is planned.                      *)
PlanNewer(e) == e # entry /\ Plan(e)

(* The head is planned again, because the name differs from it.            *)
Repair == entry # live /\ Plan(entry)

(* An operator changes the name manually.                                  *)
Put(e) == e # live /\ Edit(e, "edit") /\ UNCHANGED <<entry, planned, isGivenBack>>

(* An operator undoes the last edit.                                       *)
RollBack ==
    /\ before # live /\ lastEdit = "edit"
    /\ Edit(before, "rollback") /\ UNCHANGED <<entry, planned, isGivenBack>>

(* An operator gives the name back to the files.                           *)
GiveBack ==
    /\ planned # live
    /\ planned' = live /\ isGivenBack' = TRUE
    /\ UNCHANGED <<entry, live, before, lastEdit>>

Init == entry = 1 /\ live = 1 /\ before = 1 /\ planned = 1 /\ lastEdit = "edit" /\ isGivenBack = FALSE

Next == (\E e \in Entries : PlanNewer(e) \/ Put(e)) \/ Repair \/ RollBack \/ GiveBack

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
IsFree == live' # live /\ lastEdit' = "return"

(* Only a newer version that changes the name's entry may be a return.     *)
OnlyNewerReturns == [][IsFree => entry' # entry]_vars

(* What a rollback or a return has undone must not come back for free.     *)
UndoneIsGuarded == [][IsFree => lastEdit = "edit"]_vars

-----------------------------------------------------------------------------
(* For the comparison with the code, as in Drains.tla.                     *)

Compared == [live |-> live, isUndo |-> lastEdit # "edit", isByHand |-> planned # live]

SendsGiveBack == TRUE
=============================================================================
