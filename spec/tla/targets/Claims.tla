-------------------------------- MODULE Claims --------------------------------
(***************************************************************************)
(* Enactors push plans to an external provider while the store cleans up.  *)
(*                                                                         *)
(* The store keeps its live contents by value, so cleanup cannot harm      *)
(* them.  But an enactor that pushes to an external provider has only the  *)
(* plan: it reads a slice, pushes it, and reads the next one.  So it       *)
(* claims the plan first, and afterwards reports what the target holds.    *)
(* Cleanup spares both claimed and reported plans.                         *)
(*                                                                         *)
(* A claim expires.  It only keeps a pass from ending half-way.  The       *)
(* target never goes back or empty, with or without claims.                *)
(***************************************************************************)
EXTENDS Target

CONSTANTS
    MaxOpen,      \* how many plans are written at once: the planners at work
    Chunks,       \* what a planner may stage at once: sets of endpoints
    Keeps         \* the cleanup policies in use: how many of the newest plans to keep

VARIABLE
    lapsed        \* the plans of which a claim expired: a witness

Store   == INSTANCE Store
Outside == INSTANCE OutsideTargets

vars == <<storeVars, targetVars, lapsed>>

Turns(n, to) == enactors' = [enactors EXCEPT ![n] = to]

-----------------------------------------------------------------------------
OpenPlan               == Outside!OpenPlan               /\ UNCHANGED lapsed
StageRecordSets(g, es) == Outside!StageRecordSets(g, es) /\ UNCHANGED lapsed
SealPlan(g)            == Outside!SealPlan(g)            /\ UNCHANGED lapsed

-----------------------------------------------------------------------------
(* Enactors: claim, read, push, report                                     *)

(* An enactor claims a plan that the target lacks, and starts its pass.    *)
ClaimEnactment(n, g) ==
    /\ enactors[n] = Idle
    /\ IsDue(g)
    /\ Store!ClaimEnactment(TheTarget, g)
    /\ Turns(n, Walking(g, Lacking(g)))
    /\ UNCHANGED <<target, mail, mostHeld, lapsed>>

(* An enactor reads one slice of its plan from the store, and sends it to  *)
(* the target.                                                             *)
Push(n, e) ==
    /\ Works(n) /\ enactors[n].plan \in Sealed
    /\ Outside!Push(n, e) /\ UNCHANGED lapsed

(* An enactor finds that its plan was deleted, and gives up its pass.      *)
PlanGone(n) ==
    /\ enactors[n].doing = "walking"
    /\ enactors[n].plan \notin Sealed
    /\ Turns(n, Idle)
    /\ UNCHANGED <<storeVars, target, mail, mostHeld, lapsed>>

FindsNewer(n, e) == Outside!FindsNewer(n, e) /\ UNCHANGED lapsed
FindsDone(n, e)  == Outside!FindsDone(n, e)  /\ UNCHANGED lapsed
StopsWaiting(n)  == Outside!StopsWaiting(n)  /\ UNCHANGED lapsed
Tell(n)          == Outside!Tell(n)          /\ UNCHANGED lapsed
Crash(n)         == Outside!Crash(n)         /\ UNCHANGED lapsed
Restart(n)       == Outside!Restart(n)       /\ UNCHANGED lapsed

UpdateTarget(m, heard) == Outside!UpdateTarget(m, heard) /\ UNCHANGED lapsed
ReportEnactment(m)     == Outside!ReportEnactment(m)     /\ UNCHANGED lapsed
LoseMail(m)            == Outside!LoseMail(m)            /\ UNCHANGED lapsed

-----------------------------------------------------------------------------
(* The store *)

CleanUp(keep) ==
    /\ Store!CleanUp(keep, 0)
    /\ UNCHANGED <<targetVars, lapsed>>

(* A claim expires.  This can happen at any time, because an enactor that  *)
(* is too slow to renew its claim looks like a dead one.                   *)
ClaimExpires(g) ==
    /\ ClaimsExpire
    /\ Store!ClaimExpires(TheTarget, g)
    /\ lapsed' = lapsed \cup {g}
    /\ UNCHANGED targetVars

(* The store restarts, and the reports on their way to it are lost.  It    *)
(* keeps everything that it has accepted.  Without the rule "claims        *)
(* outlive restarts", it also loses a claim.                               *)
StoreRestarts ==
    /\ IF ClaimsOutliveRestarts \/ claims = {} THEN UNCHANGED storeVars
       ELSE \E g \in Generations : Store!ClaimExpires(TheTarget, g)
    /\ mail' = Updates
    /\ UNCHANGED <<target, enactors, mostHeld, lapsed>>

-----------------------------------------------------------------------------
Init == StoreInit /\ TargetInit /\ lapsed = {}

Next ==
    \/ OpenPlan
    \/ \E g \in Generations, es \in Chunks : StageRecordSets(g, es)
    \/ \E g \in Generations : SealPlan(g)
    \/ \E n \in Enactors, g \in Generations : ClaimEnactment(n, g)
    \/ \E n \in Enactors, e \in Endpoints : Push(n, e)
    \/ \E n \in Enactors : PlanGone(n)
    \/ \E n \in Enactors, e \in Endpoints : FindsNewer(n, e)
    \/ \E n \in Enactors, e \in Endpoints : FindsDone(n, e)
    \/ \E n \in Enactors : StopsWaiting(n)
    \/ \E n \in Enactors : Tell(n)
    \/ \E n \in Enactors : Crash(n)
    \/ \E n \in Enactors : Restart(n)
    \/ \E m \in Messages, heard \in BOOLEAN : UpdateTarget(m, heard)
    \/ \E m \in Messages : ReportEnactment(m)
    \/ \E m \in Messages : LoseMail(m)
    \/ \E keep \in Keeps : CleanUp(keep)
    \/ \E g \in Generations : ClaimExpires(g)
    \/ StoreRestarts

Spec == Init /\ [][Next]_vars

Symmetry == Permutations(Enactors) \cup Permutations(Endpoints)

-----------------------------------------------------------------------------
ClaimsTypeOK == TargetTypeOK /\ lapsed \subseteq Generations

(* A plan must stay while an enactor is pushing it, unless its claim has   *)
(* expired.                                                                *)
InFlightIsThere ==
    \A n \in Enactors : Works(n) => enactors[n].plan \in Sealed \cup lapsed

(* A plan must not be deleted when an enactor has pushed only a part of    *)
(* it, unless its claim has expired.                                       *)
NoneStopsHalfWay ==
    \A n \in Enactors : (Works(n) /\ enactors[n].plan \notin Sealed \cup lapsed) =>
        \A e \in Endpoints : target[e].generation # enactors[n].plan

(* The store must keep the plan that the target holds from the moment at   *)
(* which it is pushed, unless its claim expires before it is reported.     *)
PushedIsThere ==
    \A e \in Endpoints :
        target[e].generation # 0 => target[e].generation \in Sealed \cup lapsed

(* The store must keep every plan that the target is reported to hold.     *)
ReportedIsThere == \A e \in Endpoints : Reported(e) # 0 => Reported(e) \in Sealed

-----------------------------------------------------------------------------
(* Liveness makes the same assumptions as in OutsideTargets.  It also      *)
(* assumes that claims expire and that cleanup runs now and then.          *)
FairSpec ==
    /\ Spec
    /\ \A n \in Enactors :
        /\ WF_vars(Restart(n))
        /\ WF_vars(\E g \in Generations : ClaimEnactment(n, g))
        /\ WF_vars(StopsWaiting(n))
        /\ WF_vars(PlanGone(n))
    /\ SF_vars(\E n \in Enactors, e \in Endpoints :
                 Push(n, e) \/ FindsNewer(n, e) \/ FindsDone(n, e))
    /\ SF_vars(\E n \in Enactors : Tell(n))
    /\ SF_vars(\E m \in mail, heard \in BOOLEAN : UpdateTarget(m, heard))
    /\ SF_vars(\E m \in mail : ReportEnactment(m))
    /\ WF_vars(\E m \in mail : LoseMail(m))
    /\ \A g \in Generations : WF_vars(ClaimExpires(g))
    /\ WF_vars(\E keep \in Keeps : CleanUp(keep))

(* Neither cleanup nor an expired claim may keep the newest plan from      *)
(* reaching the target.                                                    *)
NewestReachesTarget == Outside!NewestReachesTarget

Replaced(g) ==
    /\ g \in Sealed
    /\ \A e \in Covers(g) : ~IsNewestAt(g, e)

(* A plan that newer plans have replaced must be deleted in the end, even  *)
(* if its enactors crashed while they had claims.                          *)
NothingIsKeptForEver == \A g \in Generations : Replaced(g) ~> HasStatus(g, "cleaned")

-----------------------------------------------------------------------------
(* The following properties are not promises.  Each one is false on        *)
(* purpose, so that its counterexample shows that the model reaches the    *)
(* state which its comment describes.                                      *)

(* Only a claim keeps cleanup from deleting a plan.                        *)
NoClaimMatters ==
    \A g \in Claimed : g \in HeldSomewhere \/ \E e \in Covers(g) : IsNewestAt(g, e)

(* A claim has expired too early, and cleanup has deleted the plan that    *)
(* an enactor is pushing.                                                  *)
NoPlanIsGone == \A n \in Enactors : Works(n) => enactors[n].plan \in Sealed
=============================================================================
