---------------------------- MODULE OutsideTargets ----------------------------
(***************************************************************************)
(* Enactors push plans to an external provider, and report to the store what *)
(* the target holds.  The network loses, delays and repeats their          *)
(* messages.                                                               *)
(*                                                                         *)
(* The fence is at the target, which accepts an update only if its marker  *)
(* is still the one that the enactor has read.  Names share the marker, so *)
(* an update of another name can change it in between.  Everything else    *)
(* may be late, lost or wrong: an update, its reply, a report, and the     *)
(* enactor itself.                                                         *)
(***************************************************************************)
EXTENDS Target

CONSTANTS
    MaxOpen,      \* how many plans are written at once: the planners at work
    Chunks        \* what a planner may stage at once: sets of endpoints

Store == INSTANCE Store

vars == <<storeVars, targetVars>>

Turns(n, to) == enactors' = [enactors EXCEPT ![n] = to]

WalksOn(n, left) == Turns(n, IF left = {} THEN Idle ELSE Walking(enactors[n].plan, left))

Post(m) ==
    /\ m \in mail \/ Cardinality(mail) < MaxMail
    /\ mail' = mail \cup {m}

-----------------------------------------------------------------------------
(* Planners, which are the same as in PlanEnactCleanUp.                    *)

OpenPlan ==
    /\ Cardinality(Open) < MaxOpen
    /\ Store!OpenPlan /\ UNCHANGED targetVars

StageRecordSets(g, es) ==
    Store!StageRecordSets(g, [e \in es |-> g]) /\ UNCHANGED targetVars

SealPlan(g) == Store!SealPlan(g) /\ UNCHANGED targetVars

-----------------------------------------------------------------------------
(* Enactors *)

(* An enactor picks a plan that the target lacks.  What it has read from   *)
(* the store can be out of date by the time it pushes.                     *)
\* Step: {n} picks plan {g}
TakePlan(n, g) ==
    /\ enactors[n] = Idle
    /\ IsDue(g)
    /\ Turns(n, Walking(g, Lacking(g)))
    /\ UNCHANGED <<storeVars, target, mail, mostHeld>>

At(n, e) ==
    /\ enactors[n].doing = "walking"
    /\ e \in enactors[n].left

(* An enactor reads the marker, and sends an update that is valid only for *)
(* that marker.  It does so if the marker has an older generation for e,   *)
(* or if the marker does not show generations at all.                      *)
\* Step: {n} sends an update of {e} to the provider
Push(n, e) ==
    /\ At(n, e)
    /\ MarkerOrders => Marker[e] < enactors[n].plan
    /\ Post(Update(enactors[n].plan, e, Marker))
    /\ Turns(n, Waiting(enactors[n].plan, enactors[n].left, e, Marker))
    /\ UNCHANGED <<storeVars, target, mostHeld>>

(* An enactor finds a newer generation in the marker, and skips the name.  *)
\* Step: {n} finds a newer generation at {e}
FindsNewer(n, e) ==
    /\ At(n, e)
    /\ MarkerOrders /\ Marker[e] > enactors[n].plan
    /\ WalksOn(n, enactors[n].left \ {e})
    /\ UNCHANGED <<storeVars, target, mail, mostHeld>>

(* An enactor finds its own generation in the marker.  Either it missed    *)
(* the reply to its update, or another enactor has pushed the same plan.   *)
FindsDone(n, e) ==
    /\ At(n, e)
    /\ MarkerOrders /\ Marker[e] = enactors[n].plan
    /\ IF DoneIsReported THEN Turns(n, Telling(enactors[n].plan, enactors[n].left, e))
       ELSE WalksOn(n, enactors[n].left \ {e})
    /\ UNCHANGED <<storeVars, target, mail, mostHeld>>

(* An enactor stops waiting for a reply, and will read the marker again.   *)
(* It cannot distinguish a refused update from a lost reply.               *)
StopsWaiting(n) ==
    /\ enactors[n].doing = "waiting"
    /\ Turns(n, Walking(enactors[n].plan, enactors[n].left))
    /\ UNCHANGED <<storeVars, target, mail, mostHeld>>

(* An enactor sends the store a report of what the target holds.           *)
Tell(n) ==
    /\ enactors[n].doing = "telling"
    /\ Post(Report(enactors[n].plan, enactors[n].endpoint))
    /\ WalksOn(n, enactors[n].left \ {enactors[n].endpoint})
    /\ UNCHANGED <<storeVars, target, mostHeld>>

(* An enactor crashes, and forgets what it was doing.                      *)
\* Step: {n} crashes
Crash(n) ==
    /\ Works(n)
    /\ Turns(n, Down)
    /\ UNCHANGED <<storeVars, target, mail, mostHeld>>

(* An enactor starts again.                                                *)
\* Step: {n} starts again
Restart(n) ==
    /\ enactors[n] = Down
    /\ Turns(n, Idle)
    /\ UNCHANGED <<storeVars, target, mail, mostHeld>>

-----------------------------------------------------------------------------
(* The network.  A message may be delivered several times, until its last  *)
(* copy is lost.                                                           *)

(* An update writes the whole marker.  For the other names, it writes the  *)
(* generations that the enactor has read.                                  *)
Holds(m) ==
    /\ target' =
          [e \in Endpoints |->
              IF e = m.endpoint
              THEN [generation |-> m.plan, content |-> m.plan,
                    token |-> IF MarkerOrders THEN 0 ELSE target[e].token + 1]
              ELSE [target[e] EXCEPT !.generation = IF MarkerOrders THEN m.expects[e] ELSE @]]
    /\ mostHeld' = [mostHeld EXCEPT ![m.endpoint] = IF @ < m.plan THEN m.plan ELSE @]

(* The condition under which the target accepts an update.                 *)
Compares(m) ==
    IF WholeMarker THEN Marker = m.expects ELSE Marker[m.endpoint] = m.expects[m.endpoint]

(* If the reply gets through, it reaches the enactors that wait for        *)
(* exactly this update.                                                    *)
Hears(m) ==
    enactors' = [n \in Enactors |->
        IF /\ enactors[n].doing = "waiting"
           /\ m = Update(enactors[n].plan, enactors[n].endpoint, enactors[n].expects)
        THEN Telling(enactors[n].plan, enactors[n].left, enactors[n].endpoint)
        ELSE enactors[n]]

(* An update arrives, and the target replaces the record sets and the      *)
(* marker.  It compares the marker in the same step.                       *)
UpdateTarget(m, heard) ==
    /\ m \in Updates
    /\ TargetCompares => Compares(m)
    /\ WholeUpdate \/ target[m.endpoint].content = NoAddress
    /\ Holds(m)
    /\ IF heard THEN Hears(m) ELSE UNCHANGED enactors
    /\ UNCHANGED <<storeVars, mail>>

(* The first half of an update arrives, and deletes the old records.  This *)
(* happens only without the rule "whole update".                           *)
TearDown(m) ==
    /\ m \in Updates
    /\ ~WholeUpdate
    /\ Compares(m)
    /\ target[m.endpoint].content # NoAddress
    /\ target' = [target EXCEPT ![m.endpoint].content = NoAddress]
    /\ UNCHANGED <<storeVars, mail, enactors, mostHeld>>

(* A report arrives at the store.                                          *)
ReportEnactment(m) ==
    /\ m \in Reports
    /\ Store!ReportEnactment(TheTarget, m.plan, {m.endpoint})
    /\ UNCHANGED targetVars

(* The last copy of a message is lost.                                     *)
LoseMail(m) ==
    /\ m \in mail
    /\ mail' = mail \ {m}
    /\ UNCHANGED <<storeVars, target, enactors, mostHeld>>

(* A client reports that the target holds some plan, whether that is true  *)
(* or not.  With Deny, it makes the store forget the target.               *)
Lie(g, es) == Store!ReportEnactment(TheTarget, g, es) /\ UNCHANGED targetVars
Deny       == Store!ForgetTarget(TheTarget) /\ UNCHANGED targetVars

-----------------------------------------------------------------------------
Init == StoreInit /\ TargetInit

Planners ==
    \/ OpenPlan
    \/ \E g \in Generations, es \in Chunks : StageRecordSets(g, es)
    \/ \E g \in Generations : SealPlan(g)

Fleet ==
    \/ \E n \in Enactors, g \in Generations : TakePlan(n, g)
    \/ \E n \in Enactors, e \in Endpoints : Push(n, e)
    \/ \E n \in Enactors, e \in Endpoints : FindsNewer(n, e)
    \/ \E n \in Enactors, e \in Endpoints : FindsDone(n, e)
    \/ \E n \in Enactors : StopsWaiting(n)
    \/ \E n \in Enactors : Tell(n)
    \/ \E n \in Enactors : Crash(n)
    \/ \E n \in Enactors : Restart(n)

Network ==
    \/ \E m \in Messages, heard \in BOOLEAN : UpdateTarget(m, heard)
    \/ \E m \in Messages : ReportEnactment(m)
    \/ \E m \in Messages : LoseMail(m)

Spec == Init /\ [][Planners \/ Fleet \/ Network]_vars

(* Safety does not depend on reports, so they may as well be false.        *)
LyingSpec ==
    Init /\ [][\/ Planners \/ Fleet \/ Network
               \/ \E g \in Generations, es \in SUBSET Endpoints : Lie(g, es)
               \/ Deny]_vars

(* In this specification, the target deletes old records before it adds    *)
(* new ones.                                                               *)
HalvesSpec == Init /\ [][Planners \/ Fleet \/ Network \/ \E m \in Messages : TearDown(m)]_vars

Symmetry == Permutations(Enactors) \cup Permutations(Endpoints)

-----------------------------------------------------------------------------
(* Liveness assumes that each program continues when it can, that some     *)
(* enactor makes progress between crashes now and then, and that a message *)
(* which is sent again and again arrives in the end.                       *)
Fairness ==
    /\ \A n \in Enactors :
        /\ WF_vars(Restart(n))
        /\ WF_vars(\E g \in Generations : TakePlan(n, g))
        /\ WF_vars(StopsWaiting(n))
    /\ SF_vars(\E n \in Enactors, e \in Endpoints :
                 Push(n, e) \/ FindsNewer(n, e) \/ FindsDone(n, e))
    /\ SF_vars(\E n \in Enactors : Tell(n))
    /\ SF_vars(\E m \in mail, heard \in BOOLEAN : UpdateTarget(m, heard))
    /\ SF_vars(\E m \in mail : ReportEnactment(m))
    /\ WF_vars(\E m \in mail : LoseMail(m))

FairSpec      == Spec /\ Fairness
FairLyingSpec == LyingSpec /\ Fairness

(* In the end, the target must hold each sealed plan or a newer one, at    *)
(* every name of that plan.                                                *)
NewestReachesTarget ==
    \A g \in Generations, e \in Endpoints :
        (g \in Sealed /\ e \in Covers(g)) ~> (target[e].generation >= g)

(* In the end, the store must record that the target holds the newest      *)
(* plan.                                                                   *)
StoreLearns ==
    \A g \in Generations, e \in Endpoints :
        IsNewestAt(g, e) ~> (Reported(e) >= g \/ ~IsNewestAt(g, e))

-----------------------------------------------------------------------------
(* The following properties are not promises.  Each one is false on        *)
(* purpose, so that its counterexample shows that the model reaches the    *)
(* state which its comment describes.                                      *)

(* An update on its way is older than what the target holds.               *)
NoneIsLate == \A m \in Updates : m.plan >= target[m.endpoint].generation

(* An update has taken effect, and its enactor still waits for the reply.  *)
NoReplyIsLost ==
    \A n \in Enactors : enactors[n].doing = "waiting" =>
        target[enactors[n].endpoint].generation < enactors[n].plan

(* A report on its way is older than what the store has recorded.          *)
NoReportIsLate == \A m \in Reports : m.plan >= Reported(m.endpoint)

(* All enactors are down, and the target holds an update that none of them *)
(* has reported to the store.                                              *)
NoneDiesUnheard ==
    (mail = {} /\ \A n \in Enactors : enactors[n] = Down) =>
        \A e \in Endpoints : Reported(e) = target[e].generation
=============================================================================
