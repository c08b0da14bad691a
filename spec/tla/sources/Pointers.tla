------------------------------ MODULE Pointers ------------------------------
(***************************************************************************)
(* A host, and the PTR record that a planner derives from its address. The *)
(* forward zone and the reverse zone have a head each, and one commit      *)
(* moves both. The reverse head is then fully applied at once, while the   *)
(* edit of the host may wait or be rolled back. So the retirement of the   *)
(* PTR record has to look at the host. A third commit may bring the old    *)
(* address back, and reach the forward zone before the reverse zone.       *)
(*                                                                         *)
(* Both zones may retire names. The delay of retirement has passed         *)
(* whenever the leader acts.                                               *)
(***************************************************************************)
EXTENDS SourceRules

VARIABLES
    commit,      \* "first", or what the last commit does; see Commit and MoveBack
    host,        \* "old" or "new" for its address, or "none"
    edit,        \* of the host: "none", "waiting", "live" or "rolled back"
    otherEdit,   \* of another name in the host's zone: "none", "waiting" or "live"
    isFrozen,    \* whether the host is frozen
    hasPointer   \* whether the old address has its PTR record

vars == <<commit, host, edit, otherEdit, isFrozen, hasPointer>>

IsFullyApplied == edit \notin {"waiting", "rolled back"} /\ otherEdit # "waiting"

(* A planner offers a commit that lacks the PTR record. It moves the host  *)
(* to another address, removes the host, or drops only the PTR record.     *)
Commit(kind, editsOther) ==
    /\ commit = "first" /\ commit' = kind
    /\ edit' = IF kind = "move" THEN "waiting" ELSE "none"
    /\ otherEdit' = IF editsOther THEN "waiting" ELSE "none"
    /\ UNCHANGED <<host, isFrozen, hasPointer>>

(* An operator freezes the host, or ends its freeze.                       *)
Freeze == isFrozen' = ~isFrozen /\ UNCHANGED <<commit, host, edit, otherEdit, hasPointer>>

(* An enactor moves the host.                                              *)
EnactPlan ==
    /\ edit = "waiting" /\ ~isFrozen /\ edit' = "live" /\ host' = "new"
    /\ UNCHANGED <<commit, otherEdit, isFrozen, hasPointer>>

(* An enactor makes the edit of the other name live.                       *)
EnactRest ==
    /\ otherEdit = "waiting" /\ otherEdit' = "live"
    /\ UNCHANGED <<commit, host, edit, isFrozen, hasPointer>>

(* An operator rolls the move back. That restores no retired PTR record.   *)
RollBack ==
    /\ edit = "live" /\ ~isFrozen /\ edit' = "rolled back" /\ host' = "old"
    /\ UNCHANGED <<commit, otherEdit, isFrozen, hasPointer>>

(* A commit that gives the host its old address again goes live. The       *)
(* planner has yet to offer it for the reverse zone.                       *)
MoveBack ==
    /\ edit = "live" /\ IsFullyApplied /\ ~isFrozen
    /\ commit' = "move back" /\ edit' = "none" /\ host' = "old"
    /\ UNCHANGED <<otherEdit, isFrozen, hasPointer>>

(* The leader retires the host.                                            *)
RetireHost ==
    /\ commit = "remove" /\ IsFullyApplied /\ ~isFrozen /\ host = "old" /\ host' = "none"
    /\ UNCHANGED <<commit, edit, otherEdit, isFrozen, hasPointer>>

IsKept ==
    /\ host = "old"
    /\ \/ HeldEditKeepsPointer /\ ~IsFullyApplied
       \/ LeavingHostKeepsPointer /\ commit = "remove"
       \/ NewerHostKeepsPointer /\ commit = "move back"
       \/ ~DroppedPointerGoes

(* The leader retires the PTR record.                                      *)
RetirePointer ==
    /\ commit # "first" /\ hasPointer /\ ~IsKept /\ hasPointer' = FALSE
    /\ UNCHANGED <<commit, host, edit, otherEdit, isFrozen>>

Init ==
    /\ commit = "first" /\ host = "old" /\ edit = "none" /\ otherEdit = "none"
    /\ isFrozen = FALSE /\ hasPointer = TRUE

Next ==
    \/ \E kind \in {"move", "remove", "drop"}, editsOther \in BOOLEAN : Commit(kind, editsOther)
    \/ Freeze \/ EnactPlan \/ EnactRest \/ RollBack \/ MoveBack
    \/ RetireHost \/ RetirePointer

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* An address that clients get must keep its PTR record, unless a commit   *)
(* has dropped that record on purpose.                                     *)
LiveAddressKeepsPointer == [][host = "old" /\ commit # "drop" /\ hasPointer => hasPointer']_vars

(* A PTR record that was dropped on purpose must go once the commit is     *)
(* live.                                                                   *)
DroppedPointerCanGo == commit = "drop" /\ IsFullyApplied /\ hasPointer => ENABLED RetirePointer

-----------------------------------------------------------------------------
(* For the comparison with the code, as in Drains.tla.                     *)
Compared == [host |-> host, hasPointer |-> hasPointer]

SendsRetireHost    == TRUE
SendsRetirePointer == TRUE
=============================================================================
