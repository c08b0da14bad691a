------------------------------- MODULE Incident -------------------------------
(***************************************************************************)
(* The protocol that failed in 2025, and that Holdfast replaces.           *)
(*                                                                         *)
(* An enactor checks only once, when its pass starts, that its plan is the *)
(* newer one.  It then writes the names one after the other, and waits     *)
(* wherever another enactor holds the lock.  After the pass, it deletes    *)
(* the plans that are many generations older than its own, together with   *)
(* their records.  Each write also points a rollback record at the plan    *)
(* that was active before, and is rejected if that plan no longer exists.  *)
(*                                                                         *)
(* The model has no lock.  The lock gave mutual exclusion, which every     *)
(* step has anyway.  It also made enactors wait, which they do here by     *)
(* taking no step.                                                         *)
(***************************************************************************)
EXTENDS Integers, FiniteSets, TLC

CONSTANTS
    Enactors,
    Endpoints,
    MaxPlan,           \* how many plans the planner proposes
    ManyGenerations,   \* how much older than the applied plan cleanup deletes
    Compares,          \* "at pass start" or "in the write"
    CleanUpSpares,     \* "nothing", "live in one step" or "live in two steps"
    RollbackRecord     \* whether an install needs the plan active before

ASSUME Compares \in {"at pass start", "in the write"}
ASSUME CleanUpSpares \in {"nothing", "live in one step", "live in two steps"}
ASSUME RollbackRecord \in BOOLEAN

VARIABLES
    newest,      \* the plan proposed last; plans are numbered from 1
    plans,       \* the plans there are, each with its records
    active,      \* endpoint -> the plan whose records it answers with, 0 before the first
    enactors,    \* enactor -> what it is doing
    highest,     \* endpoint -> the newest plan that ever was active: a witness
    rejected     \* endpoint -> enactors rejected there since it last changed: a witness

vars == <<newest, plans, active, enactors, highest, rejected>>

Plans == 1..MaxPlan

(* A name has no records once its active plan has been deleted.            *)
Empty(e) == active[e] # 0 /\ active[e] \notin plans

Idle                == [doing |-> "idle"]
Walking(plan, left) == [doing |-> "walking", plan |-> plan, left |-> left]
Walked(plan)        == [doing |-> "walked", plan |-> plan]
Deleting(doomed)    == [doing |-> "deleting", doomed |-> doomed]

Turns(n, to) == enactors' = [enactors EXCEPT ![n] = to]
WalksOn(n, e) ==
    LET left == enactors[n].left \ {e}
    IN  Turns(n, IF left = {} THEN Walked(enactors[n].plan)
                 ELSE Walking(enactors[n].plan, left))

-----------------------------------------------------------------------------
(* The planner proposes a new plan.                                        *)
\* Step: The planner proposes plan {newest'}
Propose ==
    /\ newest < MaxPlan
    /\ newest' = newest + 1
    /\ plans' = plans \cup {newest + 1}
    /\ UNCHANGED <<active, enactors, highest, rejected>>

(* An enactor checks that the newest plan is newer than the active ones,   *)
(* and starts a pass.  The check is true at this moment, and is not        *)
(* repeated.                                                               *)
\* Step: {n} starts a pass with plan {newest}
StartPass(n) ==
    /\ enactors[n] = Idle
    /\ \A e \in Endpoints : active[e] <= newest
    /\ \E e \in Endpoints : active[e] < newest
    /\ Turns(n, Walking(newest, Endpoints))
    /\ UNCHANGED <<newest, plans, active, highest, rejected>>

(* An enactor can write only a plan that still exists, because the records *)
(* are part of the plan.                                                   *)
HasLock(n, e) ==
    /\ enactors[n].doing = "walking"
    /\ enactors[n].plan \in plans
    /\ e \in enactors[n].left
MayWrite(n, e) == Compares = "in the write" => enactors[n].plan > active[e]
RecordPoints(e) == RollbackRecord => ~Empty(e)

(* An enactor makes its plan active at one name.                           *)
\* Step: {n} installs plan {enactors[n].plan} at {e}
Install(n, e) ==
    /\ HasLock(n, e)
    /\ MayWrite(n, e)
    /\ RecordPoints(e)
    /\ active' = [active EXCEPT ![e] = enactors[n].plan]
    /\ highest' = [highest EXCEPT ![e] = IF @ < active'[e] THEN active'[e] ELSE @]
    /\ rejected' = [rejected EXCEPT ![e] = {}]
    /\ WalksOn(n, e)
    /\ UNCHANGED <<newest, plans>>

(* An enactor skips a name that already has its plan or a newer one.  This *)
(* happens only if generations are compared in the write.                  *)
\* Step: {n} skips {e}, which has plan {active[e]}
Skip(n, e) ==
    /\ HasLock(n, e)
    /\ ~MayWrite(n, e)
    /\ WalksOn(n, e)
    /\ UNCHANGED <<newest, plans, active, highest, rejected>>

(* A write is rejected, because its rollback record would point at a       *)
(* deleted plan.  The whole batch fails, and the enactor gives up its      *)
(* pass.                                                                   *)
\* Step: {n} fails to install plan {enactors[n].plan} at {e}
Reject(n, e) ==
    /\ HasLock(n, e)
    /\ MayWrite(n, e)
    /\ ~RecordPoints(e)
    /\ rejected' = [rejected EXCEPT ![e] = @ \cup {n}]
    /\ Turns(n, Idle)
    /\ UNCHANGED <<newest, plans, active, highest>>

(* An enactor finds that its own plan was deleted, and gives up its pass.  *)
\* Step: {n} finds plan {enactors[n].plan} deleted
PlanGone(n) ==
    /\ enactors[n].doing = "walking"
    /\ enactors[n].plan \notin plans
    /\ Turns(n, Idle)
    /\ UNCHANGED <<newest, plans, active, highest, rejected>>

(* An enactor crashes and starts again.                                    *)
\* Step: {n} crashes
Crash(n) ==
    /\ enactors[n] # Idle
    /\ Turns(n, Idle)
    /\ UNCHANGED <<newest, plans, active, highest, rejected>>

-----------------------------------------------------------------------------
Old(plan) == {p \in plans : p <= plan - ManyGenerations}
Live      == {active[e] : e \in Endpoints}

Spared == IF CleanUpSpares = "nothing" THEN {} ELSE Live

(* An enactor has finished its pass, and chooses the old plans to delete.  *)
\* Step: {n} looks for old plans
ChooseOldPlans(n) ==
    /\ enactors[n].doing = "walked"
    /\ LET doomed == Old(enactors[n].plan) \ Spared
       IN  Turns(n, IF doomed = {} THEN Idle ELSE Deleting(doomed))
    /\ UNCHANGED <<newest, plans, active, highest, rejected>>

(* An enactor deletes an old plan, together with its records.  With "live  *)
(* in one step", it checks again in the same step that the plan is not     *)
(* active.                                                                 *)
\* Step: {n} deletes plan {p}
DeletePlan(n, p) ==
    /\ enactors[n].doing = "deleting"
    /\ p \in enactors[n].doomed
    /\ plans' = IF CleanUpSpares = "live in one step" THEN plans \ ({p} \ Live)
                ELSE plans \ {p}
    /\ LET left == enactors[n].doomed \ {p}
       IN  Turns(n, IF left = {} THEN Idle ELSE Deleting(left))
    /\ UNCHANGED <<newest, active, highest, rejected>>

-----------------------------------------------------------------------------
Init ==
    /\ newest = 0
    /\ plans = {}
    /\ active = [e \in Endpoints |-> 0]
    /\ enactors = [n \in Enactors |-> Idle]
    /\ highest = [e \in Endpoints |-> 0]
    /\ rejected = [e \in Endpoints |-> {}]

Next ==
    \/ Propose
    \/ \E n \in Enactors : StartPass(n)
    \/ \E n \in Enactors, e \in Endpoints : Install(n, e)
    \/ \E n \in Enactors, e \in Endpoints : Skip(n, e)
    \/ \E n \in Enactors, e \in Endpoints : Reject(n, e)
    \/ \E n \in Enactors : PlanGone(n)
    \/ \E n \in Enactors : ChooseOldPlans(n)
    \/ \E n \in Enactors, p \in Plans : DeletePlan(n, p)
    \/ \E n \in Enactors : Crash(n)

Spec == Init /\ [][Next]_vars

(* Liveness assumes that every enactor continues when it can, and has the  *)
(* time to write a name between its crashes now and then.                  *)
FairSpec ==
    /\ Spec
    /\ \A n \in Enactors :
        /\ WF_vars(StartPass(n))
        /\ SF_vars(\E e \in Endpoints : Install(n, e))
        /\ WF_vars(\E e \in Endpoints : Reject(n, e))
        /\ WF_vars(PlanGone(n))
        /\ WF_vars(ChooseOldPlans(n))
        /\ WF_vars(\E p \in Plans : DeletePlan(n, p))

EnactorSymmetry == Permutations(Enactors)
Symmetry == EnactorSymmetry \cup Permutations(Endpoints)

-----------------------------------------------------------------------------
TypeOK ==
    /\ newest \in 0..MaxPlan
    /\ plans \subseteq 1..newest
    /\ active \in [Endpoints -> 0..newest]
    /\ highest \in [Endpoints -> 0..newest]
    /\ rejected \in [Endpoints -> SUBSET Enactors]

(* No name may lose its records.  In the outage, DNS answered with NOERROR *)
(* and no records.                                                         *)
NeverEmpty == \A e \in Endpoints : ~Empty(e)

(* No name may go back to an older plan.                                   *)
ForwardOnly == \A e \in Endpoints : active[e] >= highest[e]

(* It must not happen that every enactor has tried to repair a name and    *)
(* has been rejected.                                                      *)
NeverWedged == \A e \in Endpoints : rejected[e] # Enactors

(* No step ever repairs an empty name.  That this property holds is the    *)
(* defect.                                                                 *)
EmptyForEver == [][\A e \in Endpoints : Empty(e) => Empty(e)']_vars

(* An empty name must get records again in the end.                        *)
Recovers == \A e \in Endpoints : Empty(e) ~> ~Empty(e)

(* What DNS answers, for the picture of a counterexample.                  *)
DnsAnswers ==
    [e \in Endpoints |-> IF active[e] = 0 \/ Empty(e) THEN {} ELSE <<"records of plan", active[e]>>]
=============================================================================
