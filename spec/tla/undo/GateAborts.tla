----------------------------- MODULE GateAborts -----------------------------
(***************************************************************************)
(* A failing gate aborts a rollout while nobody is watching. The gate may  *)
(* fail because the earlier backends have just died, and the rollout may   *)
(* be the move away from them. So this abort leaves a name whose clients   *)
(* would go from a working answer to a dead one. An operator can still     *)
(* restore that name.                                                      *)
(*                                                                         *)
(* The rollout has moved the name "a" from the backends 1 and 2 to backend *)
(* 4. It has also added the name "new" with backend 4, below a wildcard    *)
(* that has the backends 1 and 2.                                          *)
(***************************************************************************)
EXTENDS UndoRules

VARIABLES
    dead,       \* the backends that are truly dead
    down,       \* those that the planners have last found dead
    isAborted,
    left        \* the names that have the change of the rollout

vars == <<dead, down, isAborted, left>>

Names   == {"a", "new"}
Earlier == {1, 2}
Later   == {4}

(* A backend dies or recovers.                                             *)
ChangeHealth(backend) ==
    /\ dead' = IF backend \in dead THEN dead \ {backend} ELSE dead \cup {backend}
    /\ UNCHANGED <<down, isAborted, left>>

(* A planner reports the true state of all backends.                       *)
ReportBackends(found) == found = dead /\ found # down /\ down' = found /\ UNCHANGED <<dead, isAborted, left>>

WouldDie(n) == (n = "new" => GateChecksWildcard) /\ Earlier \subseteq down /\ ~(Later \subseteq down)

(* An enactor reports that the gate has failed, which aborts the rollout.  *)
ReportGate ==
    /\ ~isAborted /\ isAborted' = TRUE
    /\ left' = {n \in left : GateKeepsWorking /\ WouldDie(n)}
    /\ UNCHANGED <<dead, down>>

(* An operator aborts the rollout, or completes its abort.                 *)
AbortRollOut == left # {} /\ left' = {} /\ isAborted' = TRUE /\ UNCHANGED <<dead, down>>

Init == dead = {} /\ down = {} /\ isAborted = FALSE /\ left = Names

Next ==
    \/ \E backend \in Earlier \cup Later : ChangeHealth(backend)
    \/ \E found \in SUBSET (Earlier \cup Later) : ReportBackends(found)
    \/ ReportGate \/ AbortRollOut

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
Works(n) == (IF n \in left THEN Later ELSE Earlier) \ dead # {}

(* If the planners know the truth, a failing gate must take no working     *)
(* backend from the clients of a name without giving them another. It must *)
(* restore each name whose earlier backends work.                          *)
GateKeepsClientsServed ==
    [][ReportGate /\ down = dead =>
          \A n \in Names : (Works(n) => Works(n)') /\ (Earlier \ dead # {} => n \notin left')]_vars

-----------------------------------------------------------------------------
(* For the comparison with the code, as in Drains.tla.                     *)

Compared == [isAborted |-> isAborted, left |-> left]

SendsReportGate   == TRUE
SendsAbortRollOut == TRUE
=============================================================================
