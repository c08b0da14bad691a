--------------------------- MODULE PlanEnactCleanUp ---------------------------
(***************************************************************************)
(* The store with the programs around it: planners that write plans,       *)
(* enactors that make them live, cleanup that deletes old plans, and an    *)
(* operator.  Each program may be slow, may run beside others of its kind, *)
(* and may crash.                                                          *)
(***************************************************************************)
EXTENDS Promises

CONSTANTS
    Enactors,
    MaxOpen,      \* how many plans are written at once: the planners at work
    Chunks,       \* what a planner may stage at once: sets of endpoints
    WrongPlans,   \* the generations whose planners may leave an endpoint without addresses
    Keeps         \* the cleanup policies in use: how many of the newest plans to keep

VARIABLES
    enactors      \* enactor -> what it is doing, which a crash erases

Store == INSTANCE Store

vars == <<storeVars, witnessVars, enactors>>

Idle                   == [doing |-> "idle"]
Down                   == [doing |-> "down"]
Enacting(g, left)      == [doing |-> "enacting", plan |-> g, left |-> left]
Writing(g, left, e)    == [doing |-> "writing", plan |-> g, left |-> left, endpoint |-> e]
CleaningBy(keep)       == [doing |-> "cleaning by policy", keep |-> keep]
CleaningList(doomed)   == [doing |-> "cleaning by list", doomed |-> doomed]

Turns(n, to) == enactors' = [enactors EXCEPT ![n] = to]

OnlyTheEnactors == UNCHANGED <<storeVars, witnessVars>>

-----------------------------------------------------------------------------
(* Planners.  The model needs no state for a planner beyond its open plan, *)
(* because it does not matter who stages and seals a plan, or how long     *)
(* that takes.                                                             *)

OpenPlan ==
    /\ Cardinality(Open) < MaxOpen
    /\ Store!OpenPlan /\ Witness({}) /\ UNCHANGED enactors

(* A planner adds some names to its plan.  A planner that is wrong gives   *)
(* them no address.                                                        *)
\* Step: A planner adds {es} to plan {g}
StageRecordSets(g, es) ==
    /\ \E c \in IF g \in WrongPlans THEN {g, NoAddress} ELSE {g} :
          Store!StageRecordSets(g, [e \in es |-> c])
    /\ Witness({}) /\ UNCHANGED enactors

SealPlan(g) == Store!SealPlan(g) /\ Witness({}) /\ UNCHANGED enactors

-----------------------------------------------------------------------------
(* Enactors *)

(* An enactor picks a plan, and notes the names at which it is newer.      *)
(* This list can be out of date by the time the enactor writes.            *)
\* Step: {n} picks plan {g}
ReadPlans(n, g) ==
    /\ enactors[n] = Idle
    /\ IsWanted(g)
    /\ Turns(n, Enacting(g, {e \in Covers(g) : g > LiveGeneration(e)}))
    /\ OnlyTheEnactors

MayEnact(n, slice) ==
    /\ enactors[n].doing = "enacting"
    /\ slice # {}
    /\ slice \subseteq enactors[n].left

WalksOn(n, slice) ==
    LET left == enactors[n].left \ slice
    IN  Turns(n, IF left = {} THEN Idle ELSE Enacting(enactors[n].plan, left))

(* An enactor sends one slice of its plan, and the store makes it live     *)
(* where it is newer.  Any other step may happen between two slices.       *)
\* Step: {n} enacts plan {enactors[n].plan} at {slice}
EnactPlan(n, slice) ==
    /\ MayEnact(n, slice)
    /\ Store!EnactPlan(enactors[n].plan, slice, "independent")
    /\ WalksOn(n, slice)
    /\ Witness({})

(* An enactor sends one slice of its plan, and the store refuses it.       *)
\* Step: The store refuses plan {enactors[n].plan} of {n} at {slice}
EnactPlanRefused(n, slice) ==
    /\ MayEnact(n, slice)
    /\ \/ ~Store!Enactable(enactors[n].plan)
       \/ \A e \in slice : ~Store!Accepts(enactors[n].plan, e)
    /\ WalksOn(n, slice)
    /\ OnlyTheEnactors

(* An enactor compares the generations itself, and finds that its plan is  *)
(* newer.  This action and the next one occur only in the models that      *)
(* switch off the rule "one step".                                         *)
\* Step: {n} finds plan {enactors[n].plan} newer at {e}
Compare(n, e) ==
    /\ MayEnact(n, {e})
    /\ enactors[n].plan > LiveGeneration(e)
    /\ Turns(n, Writing(enactors[n].plan, enactors[n].left, e))
    /\ OnlyTheEnactors

(* The enactor writes its plan without comparing the generations again.    *)
\* Step: {n} writes plan {enactors[n].plan} at {enactors[n].endpoint}
WriteUnasked(n) ==
    /\ enactors[n].doing = "writing"
    /\ Store!EnactPlan(enactors[n].plan, {enactors[n].endpoint}, "independent")
    /\ WalksOn(n, {enactors[n].endpoint})
    /\ Witness({})

(* An enactor decides to request a cleanup.  The request carries only the  *)
(* policy, and the store chooses the plans when the request arrives.       *)
(* Without the rule "decide in store", it carries a list of plans.         *)
\* Step: {n} requests a cleanup
DecideCleanUp(n, keep) ==
    /\ enactors[n] = Idle
    /\ Store!Deletable(keep, 0) # {}
    /\ Turns(n, IF DecideInStore THEN CleaningBy(keep)
                ELSE CleaningList(Store!Deletable(keep, 0)))
    /\ OnlyTheEnactors

(* The request for a cleanup arrives, and the store deletes plans.         *)
\* Step: The store cleans up for {n}
CleanUp(n) ==
    /\ enactors[n].doing \in {"cleaning by policy", "cleaning by list"}
    /\ LET doomed == IF DecideInStore THEN Store!Deletable(enactors[n].keep, 0)
                     ELSE enactors[n].doomed \cap Sealed
       IN  IF doomed = {} THEN UNCHANGED storeVars ELSE Store!Clean(doomed)
    /\ Turns(n, Idle)
    /\ Witness({})

(* An enactor crashes, and forgets what it was doing.                      *)
\* Step: {n} crashes
Crash(n) ==
    /\ enactors[n].doing \notin {"idle", "down"}
    /\ Turns(n, Down)
    /\ OnlyTheEnactors

(* An enactor starts again.                                                *)
\* Step: {n} starts again
Restart(n) ==
    /\ enactors[n] = Down
    /\ Turns(n, Idle)
    /\ OnlyTheEnactors

-----------------------------------------------------------------------------
(* The operator *)

RollBack(e, to)     == Store!RollBack(e, to)     /\ Witness({})        /\ UNCHANGED enactors
PutRecordSets(e)    == Store!PutRecordSets(e)    /\ Witness({})        /\ UNCHANGED enactors
DeleteRecordSets(e) == Store!DeleteRecordSets(e) /\ Witness({e})       /\ UNCHANGED enactors
CreateZone          == Store!CreateZone          /\ Witness({})        /\ UNCHANGED enactors
DeleteZone          == Store!DeleteZone          /\ Witness(Endpoints) /\ UNCHANGED enactors

-----------------------------------------------------------------------------
Init ==
    /\ StoreInit /\ WitnessInit
    /\ enactors = [n \in Enactors |-> Idle]

Planners ==
    \/ OpenPlan
    \/ \E g \in Generations, es \in Chunks : StageRecordSets(g, es)
    \/ \E g \in Generations : SealPlan(g)

Fleet ==
    \/ \E n \in Enactors, g \in Generations : ReadPlans(n, g)
    \/ \E n \in Enactors, slice \in SUBSET Endpoints : EnactPlan(n, slice)
    \/ \E n \in Enactors, slice \in SUBSET Endpoints : EnactPlanRefused(n, slice)
    \/ \E n \in Enactors, keep \in Keeps : DecideCleanUp(n, keep)
    \/ \E n \in Enactors : CleanUp(n)
    \/ \E n \in Enactors : Crash(n)
    \/ \E n \in Enactors : Restart(n)

Operator ==
    \/ \E e \in Endpoints, to \in Generations : RollBack(e, to)
    \/ \E e \in Endpoints : PutRecordSets(e)
    \/ \E e \in Endpoints : DeleteRecordSets(e)

Zones == CreateZone \/ DeleteZone

Spec == Init /\ [][Planners \/ Fleet \/ Operator \/ Zones]_vars

(* This specification has no operator, so a model can afford more enactors *)
(* and more plans.                                                         *)
FleetSpec == Init /\ [][Planners \/ Fleet]_vars

(* In this variant, enactors compare first and write later.                *)
TwoSteps ==
    \/ Planners
    \/ \E n \in Enactors, g \in Generations : ReadPlans(n, g)
    \/ \E n \in Enactors, e \in Endpoints : Compare(n, e)
    \/ \E n \in Enactors : WriteUnasked(n)

TwoStepSpec == Init /\ [][TwoSteps]_vars

EnactorSymmetry == Permutations(Enactors)
Symmetry == Permutations(Enactors) \cup Permutations(Endpoints)

-----------------------------------------------------------------------------
(* Liveness assumes that each program continues when it can, and that an   *)
(* enactor which crashes again and again still makes progress now and      *)
(* then.  It does not assume that anyone opens a plan, starts a cleanup,   *)
(* or repairs anything manually.  Its models have no wrong plans, because  *)
(* the guard never-empty rightly keeps such a plan from going live.        *)
FairSpec ==
    /\ Init /\ [][Planners \/ Fleet \/ Operator]_vars
    /\ \A g \in Generations : WF_vars(SealPlan(g))
    /\ \A n \in Enactors :
        /\ WF_vars(Restart(n))
        /\ WF_vars(CleanUp(n))
        /\ SF_vars(\E g \in Generations : ReadPlans(n, g))
        /\ WF_vars(\E slice \in SUBSET Endpoints : EnactPlanRefused(n, slice))
        /\ SF_vars(\E slice \in SUBSET Endpoints : EnactPlan(n, slice))

(* In the end, every name of a sealed plan must have that plan or a newer  *)
(* generation.                                                             *)
NewestGetsLive ==
    \A g \in Generations, e \in Endpoints :
        (g \in Sealed /\ e \in Covers(g)) ~> (LiveGeneration(e) >= g)

(* Whatever has happened before, every name of an open plan must get that  *)
(* plan or a newer generation in the end.                                  *)
Recovers ==
    \A g \in Generations, e \in Endpoints :
        (g \in Open /\ e \in Covers(g)) ~> (LiveGeneration(e) >= g)

-----------------------------------------------------------------------------
(* The following properties are not promises.  Each one is false on        *)
(* purpose, so that its counterexample shows that the model reaches the    *)
(* state which its comment describes.                                      *)

(* An enactor is about to write an older plan over a newer one.            *)
NoneIsLate ==
    \A n \in Enactors : enactors[n].doing = "enacting" =>
        \A e \in enactors[n].left : enactors[n].plan > LiveGeneration(e)

(* An enactor is about to write a plan that cleanup has deleted.           *)
NoneHoldsACleanedPlan ==
    \A n \in Enactors : enactors[n].doing = "enacting" =>
        enactors[n].plan \in Sealed

(* A plan is live at one name and still waits at another, and all enactors *)
(* are down.                                                               *)
NonePassesHalf ==
    (\A n \in Enactors : enactors[n] = Down) =>
        \A g \in LiveSomewhere : ~IsWanted(g)

(* Two names have different generations, and no plan is waiting.           *)
NoneSettles == (\A g \in Sealed : ~IsWanted(g)) => Cardinality(LiveSomewhere) <= 1

=============================================================================
