-------------------------------- MODULE Limits --------------------------------
(***************************************************************************)
(* The limits on plans, with small numbers, and the ways in which the      *)
(* store makes space when a limit is reached.                              *)
(*                                                                         *)
(* Good planners open a plan, seal it, and start again.  Broken planners   *)
(* run in a crash loop: they open plans and never seal one.  The model     *)
(* does not assume that a clean-up ever runs.                              *)
(*                                                                         *)
(* Only the order of generations matters here.  So plans have no numbers,  *)
(* but stand in a sequence with the oldest first.  This allows endless     *)
(* runs with few states.                                                   *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets, TLC, Rules

CONSTANTS
    Endpoints,
    Stuck,              \* endpoints where nothing can go live: a freeze or a guard refuses it
    Good,               \* planners that seal what they open, one plan at a time
    Broken,             \* planners that open plans and never seal one
    MaxOpenOfCaller,    \* how many plans one caller may have open
    MaxOpen,            \* how many plans may be open in all
    MaxSealed,          \* from how many sealed plans on another is opened only after cleaning
    MaxClaims,          \* how many plans outside targets may claim at a time
    TargetReports,      \* whether an outside target reports that it holds all that is live
    HistoryLength       \* how many earlier contents an endpoint remembers

VARIABLE plans          \* the plans that have not been cleaned, oldest first

vars == plans

Positions == 1..(MaxOpen + MaxSealed)

Nobody == "nobody"

(***************************************************************************)
(* A plan is due at an endpoint while it is newer than what is live there. *)
(* Its contents have an age where they were live: 0 is live now, 1 is what *)
(* was live before that.                                                   *)
(***************************************************************************)
NewPlan(caller) ==
    [status |-> "open", caller |-> caller, due |-> Endpoints, ages |-> <<>>, claimed |-> FALSE]

Open      == {i \in DOMAIN plans : plans[i].status \in {"open", "idle"}}
Idle      == {i \in DOMAIN plans : plans[i].status = "idle"}
Sealed    == {i \in DOMAIN plans : plans[i].status = "sealed"}
OpenOf(p) == {i \in Open : plans[i].caller = p}

(* Whether plan i is the newest sealed plan for e, and is not yet live     *)
(* there.                                                                  *)
WantedAt(i, e) ==
    /\ e \in plans[i].due
    /\ \A j \in Sealed : j > i => e \notin plans[j].due

IsWanted(i) == \E e \in plans[i].due : WantedAt(i, e)

IsLiveAt(i, e) == e \in DOMAIN plans[i].ages /\ plans[i].ages[e] = 0

NeededOutside(i) ==
    plans[i].claimed \/ (TargetReports /\ \E e \in Endpoints : IsLiveAt(i, e))

(* The plans that clean-up may delete.                                     *)
Cleanable ==
    {i \in Sealed : /\ ~IsWanted(i)
                    /\ ~NeededOutside(i)
                    /\ NeededOnly \/ plans[i].ages = <<>>}

GivenUp == IF IdleGivenUp THEN Idle ELSE {}

PlansWithout(gone) ==
    LET left  == DOMAIN plans \ gone
        At(n) == CHOOSE i \in left : Cardinality({j \in left : j <= i}) = n
    IN  [n \in 1..Cardinality(left) |-> plans[At(n)]]

-----------------------------------------------------------------------------
(* Planners *)

(* The plans that OpenPlan deletes at the limit of sealed plans.  It takes *)
(* the oldest plans that nothing needs, until there is space for one more. *)
Surplus ==
    LET TooMany == Cardinality(Sealed) - MaxSealed + 1 IN
    IF OpenMakesRoom
    THEN {i \in Cleanable : Cardinality({j \in Cleanable : j < i}) < TooMany}
    ELSE {}

HasRoomForSealed == Cardinality(Sealed) < MaxSealed \/ Surplus # {}

HasRoomForOpen(p) ==
    /\ Cardinality(Open \ GivenUp) < MaxOpen
    /\ CallerLimit => Cardinality(OpenOf(p) \ GivenUp) < MaxOpenOfCaller

(* A planner opens a plan.                                                 *)
OpenPlan(p) ==
    /\ HasRoomForOpen(p)
    /\ HasRoomForSealed
    /\ plans' = Append(PlansWithout(GivenUp \cup Surplus), NewPlan(p))

(* A good planner opens its next plan.                                     *)
BeginPlan(p) == OpenOf(p) = {} /\ OpenPlan(p)

(* A good planner seals its plan.                                          *)
SealPlan(p, es) ==
    \E i \in OpenOf(p) :
        plans' = [plans EXCEPT ![i].status = "sealed",
                               ![i].caller = Nobody,
                               ![i].due = @ \cap es]

(* The plan of a broken planner becomes idle, because nothing was added to *)
(* it for a while.                                                         *)
GoesIdle(i) ==
    /\ i \in Open \ Idle
    /\ plans[i].caller \in Broken
    /\ plans' = [plans EXCEPT ![i].status = "idle"]

-----------------------------------------------------------------------------
(* Enactors, outside targets, operators                                    *)

(* The ages of a plan's contents after a newer plan has gone live at e.    *)
Aged(ages, e) ==
    IF e \notin DOMAIN ages THEN ages
    ELSE IF ages[e] < HistoryLength THEN [ages EXCEPT ![e] = @ + 1]
    ELSE [x \in DOMAIN ages \ {e} |-> ages[x]]

(* An enactor makes a plan live at one endpoint.  The model records ages   *)
(* only in the configurations that depend on them.                         *)
EnactPlan(i, e) ==
    /\ i \in Sealed
    /\ e \in plans[i].due \ Stuck
    /\ plans' = [j \in DOMAIN plans |->
          [plans[j] EXCEPT
              !.due  = IF j <= i THEN @ \ {e} ELSE @,
              !.ages = IF NeededOnly /\ ~TargetReports THEN @
                       ELSE IF j = i THEN (e :> 0) @@ @ ELSE Aged(@, e)]]

(* An enactor makes the newest plan of an endpoint live.                   *)
EnactNewest(i, e) == EnactPlan(i, e) /\ WantedAt(i, e)

(* An enactor claims a plan for an outside target.                         *)
ClaimEnactment(i) ==
    /\ i \in Sealed
    /\ ~plans[i].claimed
    /\ Cardinality({j \in Sealed : plans[j].claimed}) < MaxClaims
    /\ plans' = [plans EXCEPT ![i].claimed = TRUE]

(* A claim expires.                                                        *)
ClaimExpires(i) ==
    /\ i \in Sealed
    /\ plans[i].claimed
    /\ plans' = [plans EXCEPT ![i].claimed = FALSE]

(* A clean-up deletes the plans that nothing needs.                        *)
CleanUp ==
    /\ Cleanable \cup GivenUp # {}
    /\ plans' = PlansWithout(Cleanable \cup GivenUp)

(* An operator abandons a plan that cannot go live.  This happens only if  *)
(* planners are refused and every sealed plan is still needed.             *)
AbandonPlan(i) ==
    /\ Abandonable
    /\ ~HasRoomForSealed
    /\ i \in Sealed
    /\ ~NeededOutside(i)
    /\ IsWanted(i)
    /\ plans[i].due \subseteq Stuck
    /\ plans' = PlansWithout({i})

-----------------------------------------------------------------------------
Init == plans = <<>>

Next ==
    \/ \E p \in Good : BeginPlan(p)
    \/ \E p \in Broken : OpenPlan(p)
    \/ \E p \in Good, es \in SUBSET Endpoints \ {{}} : SealPlan(p, es)
    \/ \E i \in Positions : GoesIdle(i)
    \/ \E i \in Positions, e \in Endpoints : EnactPlan(i, e)
    \/ \E i \in Positions : ClaimEnactment(i)
    \/ \E i \in Positions : ClaimExpires(i)
    \/ CleanUp
    \/ \E i \in Positions : AbandonPlan(i)

Spec == Init /\ [][Next]_vars

(* Liveness assumes that good planners repeat a refused request and        *)
(* succeed when they can, that time passes, that enactors enact the newest *)
(* plan, and that the operator abandons a plan when nothing else helps.    *)
(* It assumes nothing of broken planners or of clean-up.                   *)
FairSpec ==
    /\ Spec
    /\ \A p \in Good :
        /\ SF_vars(BeginPlan(p))
        /\ WF_vars(\E es \in SUBSET Endpoints \ {{}} : SealPlan(p, es))
    /\ WF_vars(\E i \in Positions : GoesIdle(i))
    /\ \A e \in Endpoints : WF_vars(\E i \in Positions : EnactNewest(i, e))
    /\ WF_vars(\E i \in Positions : ClaimExpires(i))
    /\ WF_vars(\E i \in Positions : AbandonPlan(i))

-----------------------------------------------------------------------------
LimitsTypeOK ==
    /\ Len(plans) <= MaxOpen + MaxSealed
    /\ Cardinality(Open) <= MaxOpen
    /\ CallerLimit => \A p \in Good \cup Broken : Cardinality(OpenOf(p)) <= MaxOpenOfCaller

(* Whichever limits are reached, every good planner must be able to open   *)
(* another plan in the end, and the newest plan must go live wherever that *)
(* is possible.                                                            *)
NoWedge ==
    /\ \A p \in Good : []<><<BeginPlan(p)>>_vars
    /\ \A e \in Endpoints \ Stuck : []<>(\A i \in Sealed : ~WantedAt(i, e))

(* A single broken planner must not keep another planner from opening a    *)
(* plan.                                                                   *)
OthersHaveRoom == \A p \in Good : OpenOf(p) = {} => HasRoomForOpen(p)

-----------------------------------------------------------------------------
(* The following properties are not promises.  Each one is false on        *)
(* purpose, so that its counterexample shows that the model reaches the    *)
(* state which its comment describes.                                      *)

(* A caller has reached its limit of open plans.                           *)
CallersBelowLimit == \A p \in Broken : Cardinality(OpenOf(p)) < MaxOpenOfCaller

(* The store has reached its limit of open plans, so no good planner can   *)
(* open one.                                                               *)
OpenBelowLimit == Cardinality(Open \ GivenUp) < MaxOpen

(* The store has reached its limit of sealed plans, so it must delete one  *)
(* before it opens another.                                                *)
SealedBelowLimit == Cardinality(Sealed) < MaxSealed

(* Every sealed plan is needed, and no plan can be opened.                 *)
NoneIsRefused == HasRoomForSealed
=============================================================================
