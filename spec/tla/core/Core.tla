-------------------------------- MODULE Core --------------------------------
(***************************************************************************)
(* Holdfast's protocol, reduced to planners, enactors and cleanup.  The    *)
(* models call a DNS name an endpoint, as the API does.  The identifiers   *)
(* are those of Incident, and the comments mark the four changes.          *)
(*                                                                         *)
(* A planner may be wrong.  An enactor may be delayed for any time, which  *)
(* it shows by taking no step.  Cleanup may delete any plan.               *)
(***************************************************************************)
EXTENDS Integers, TLC

CONSTANTS Enactors, Endpoints, Addresses, MaxPlan

VARIABLES
    newest,      \* the plan proposed last; plans are numbered from 1
    plans,       \* the plans there are
    active,      \* endpoint -> the plan that was installed last, 0 before the first
    records,     \* endpoint -> a copy of the addresses that this plan had for it
    enactors,    \* enactor -> the plan that it is installing, or Idle
    highest,     \* endpoint -> the newest plan that ever was active: a witness
    answered     \* the endpoints that ever had an address: a witness

vars == <<newest, plans, active, records, enactors, highest, answered>>
Idle == 0

(* Change 1: a name answers from its own copy.  In Incident, it answers    *)
(* from its active plan, and is empty once that plan is deleted.           *)
Answer(e) == records[e]

(* Change 2: the write itself compares the plans.  This is the fence.  In  *)
(* Incident, only StartPass compares, and the result goes out of date.     *)
MayWrite(n, e) == enactors[n] > active[e]

(* Change 3: no write removes the last address.  This is the guard         *)
(* never-empty, which protects a name from a wrong planner.                *)
KeepsAnswering(e, addresses) == Answer(e) # {} => addresses # {}

-----------------------------------------------------------------------------
(* A planner proposes a new plan.                                          *)
Propose ==
    /\ newest < MaxPlan
    /\ newest' = newest + 1
    /\ plans' = plans \cup {newest + 1}
    /\ UNCHANGED <<active, records, enactors, highest, answered>>

(* An enactor starts a pass with any plan, however old that plan is.       *)
StartPass(n, p) ==
    /\ enactors[n] = Idle /\ p \in plans
    /\ enactors' = [enactors EXCEPT ![n] = p]
    /\ UNCHANGED <<newest, plans, active, records, highest, answered>>

(* An enactor makes its plan active at some names.  `new` gives them their *)
(* addresses, which can be any, because the planner may be wrong.  Change  *)
(* 4: Incident's condition RecordPoints is gone, so a write does not need  *)
(* the plan that was active before.                                        *)
Install(n, new) ==
    /\ enactors[n] \in plans
    /\ \A e \in DOMAIN new : MayWrite(n, e) /\ KeepsAnswering(e, new[e])
    /\ active' = [e \in DOMAIN new |-> enactors[n]] @@ active
    /\ records' = new @@ records
    /\ highest' = [e \in Endpoints |-> IF highest[e] < active'[e] THEN active'[e] ELSE highest[e]]
    /\ answered' = answered \cup {e \in DOMAIN new : new[e] # {}}
    /\ UNCHANGED <<newest, plans, enactors>>

(* An enactor ends its pass, or crashes and starts again.                  *)
Crash(n) ==
    /\ enactors' = [enactors EXCEPT ![n] = Idle]
    /\ UNCHANGED <<newest, plans, active, records, highest, answered>>

(* Cleanup deletes some plans.  They may even be active.                   *)
DeletePlan(doomed) ==
    /\ plans' = plans \ doomed
    /\ UNCHANGED <<newest, active, records, enactors, highest, answered>>

Init ==
    /\ newest = 0 /\ plans = {} /\ enactors = [n \in Enactors |-> Idle]
    /\ active = [e \in Endpoints |-> 0] /\ records = [e \in Endpoints |-> {}]
    /\ highest = active /\ answered = {}

Next ==
    \/ Propose
    \/ \E n \in Enactors, p \in 1..MaxPlan : StartPass(n, p)
    \/ \E n \in Enactors, es \in SUBSET Endpoints : \E new \in [es -> SUBSET Addresses] : Install(n, new)
    \/ \E n \in Enactors : Crash(n)
    \/ \E doomed \in SUBSET (1..MaxPlan) : DeletePlan(doomed)

Spec == Init /\ [][Next]_vars
Symmetry == Permutations(Enactors) \cup Permutations(Endpoints) \cup Permutations(Addresses)

-----------------------------------------------------------------------------
(* Promise 1 is that no name goes back to an older plan.                   *)
ForwardOnly == \A e \in Endpoints : active[e] >= highest[e]

(* For promise 1, a name may change only together with a newer plan, which *)
(* exists and which an enactor holds.                                      *)
ChangesNeedNewerPlan ==
    [][\A e \in Endpoints : Answer(e)' # Answer(e) \/ active'[e] # active[e] =>
           active'[e] > active[e] /\ active'[e] \in plans \cap {enactors[n] : n \in Enactors}]_vars

(* For promise 1, a later plan must also have a higher number.             *)
NumbersGrow == [][newest' >= newest /\ plans' \ plans = (newest + 1)..newest']_vars

(* Promise 2 is that a name with an address keeps at least one.            *)
NeverEmpty == \A e \in answered : Answer(e) # {}

(* Promise 3 is that deleting plans changes no answer.                     *)
CleanUpIsSafe == [][plans \ plans' # {} => \A e \in Endpoints : Answer(e)' = Answer(e)]_vars

(* Promise 4 is that each step of a repair is possible and has its effect, *)
(* whatever has happened to earlier plans.                                 *)
NeverWedged ==
    /\ newest < MaxPlan => ENABLED (Propose /\ newest' > newest)
    /\ \A n \in Enactors :
        /\ ENABLED (Crash(n) /\ enactors'[n] = Idle)
        /\ \A p \in plans : enactors[n] = Idle => ENABLED (StartPass(n, p) /\ enactors'[n] = p)
        /\ \A e \in Endpoints, wanted \in (SUBSET Addresses) \ {{}} :
            enactors[n] \in plans /\ enactors[n] > active[e] =>
                ENABLED /\ Install(n, e :> wanted)
                        /\ Answer(e)' = wanted /\ active' = [active EXCEPT ![e] = enactors[n]]
=============================================================================
