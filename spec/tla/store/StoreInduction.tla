---------------------------- MODULE StoreInduction ----------------------------
(***************************************************************************)
(* This module shows that the store keeps its promises however long it     *)
(* runs.                                                                   *)
(*                                                                         *)
(* The other models start in the store's initial state, and stop when      *)
(* their generations are used up.  Here TLC starts in every state that     *)
(* satisfies Inductive, whether it is reachable or not, and takes one      *)
(* step.  If Inductive is always true after that step, no number of steps  *)
(* can break it.  The bounds limit only the size of a state.               *)
(***************************************************************************)
EXTENDS AnyCaller

(* The variables that these models never change.  Rejections only forbid   *)
(* steps, so the states without any have all steps.                        *)
Quiet ==
    /\ frozen = {} /\ frozenByUndo = {} /\ rejections = {}
    /\ guards = <<>>
    /\ historyLimit = HistoryLength
    /\ lastOverride = 0 /\ overrides = <<>>
    /\ claims = {} /\ held = <<>>

-----------------------------------------------------------------------------
(* The following definitions list all values of each variable.             *)

AnyZone == zone \in [exists : BOOLEAN, floor : 0..lastGeneration]

AnyHistory == UNION {[1..n -> Lives] : n \in 0..HistoryLength}

(* No action and no promise of this module reads changedBy.                *)
AnyEndpoints ==
    endpoints \in UNION {[es -> [live : Lives, history : AnyHistory, changedBy : {0}]]
                         : es \in SUBSET Endpoints}

AnyHighest == highest \in [Endpoints -> 0..MaxGeneration]

AnyPlan(g) ==
    [status  : {"open", "sealed", "cleaned"},
     content : UNION {[es -> {NoAddress, g}] : es \in SUBSET Endpoints}]

AnyPlans ==
    plans \in UNION { {f \in [gs -> UNION {AnyPlan(g) : g \in gs}] :
                          \A g \in gs : f[g] \in AnyPlan(g)}
                      : gs \in SUBSET (1..lastGeneration) }

-----------------------------------------------------------------------------
(* The parts of the invariant follow.                                      *)

(* Every live generation has been allocated, the entries of a history are  *)
(* older than the live one, and no content is newer than its generation.   *)
EndpointsFit ==
    /\ ~zone.exists => endpoints = <<>>
    /\ \A e \in DOMAIN endpoints :
        LET all == <<endpoints[e].live>> \o endpoints[e].history IN
        /\ all[1].generation <= lastGeneration
        /\ \A i \in DOMAIN all : all[i].content <= all[i].generation
        /\ \A i \in DOMAIN all : i > 1 => all[i].generation < all[i - 1].generation

LiveIsHighest == \A e \in DOMAIN endpoints : endpoints[e].live.generation = highest[e]

(* The floor of the zone is at least the highest generation of every       *)
(* deleted name, so such a name can only come back with a newer            *)
(* generation.                                                             *)
FloorIsAbove == \A e \in Endpoints \ DOMAIN endpoints : highest[e] <= zone.floor

OwedIsAnswering == owed = {e \in Endpoints : Answer(e) # NoAddress}

PlansFit ==
    \A g \in DOMAIN plans :
        /\ plans[g].status = "sealed" => Covers(g) # {}
        /\ plans[g].status = "cleaned" => Covers(g) = {}

(* The invariant must be true again after every step.                      *)
Inductive ==
    /\ EndpointsFit /\ LiveIsHighest /\ FloorIsAbove /\ OwedIsAnswering
    /\ PlansFit /\ LiveEqualsPlan

(* This is the invariant without FloorIsAbove, and one step can break it.  *)
WithoutFloor ==
    /\ EndpointsFit /\ LiveIsHighest /\ OwedIsAnswering
    /\ PlansFit /\ LiveEqualsPlan

(* The promises alone allow unreachable states from which one step breaks  *)
(* them.                                                                   *)
PromisesAlone == ForwardOnly /\ NeverEmpty /\ LiveEqualsPlan

-----------------------------------------------------------------------------
(* The initial states are all states that satisfy the invariant.  Each     *)
(* condition follows its variables directly, so that TLC discards a state  *)
(* early.                                                                  *)

Start ==
    /\ Quiet
    /\ lastGeneration \in 0..MaxGeneration
    /\ AnyZone
    /\ AnyEndpoints /\ EndpointsFit
    /\ AnyHighest /\ LiveIsHighest
    /\ owed \in SUBSET Endpoints /\ OwedIsAnswering
    /\ AnyPlans /\ PlansFit /\ LiveEqualsPlan

StartInductive == Start /\ FloorIsAbove

(* A rollback needs two earlier generations, and draws a third.            *)
StartBeforeRollBack == lastGeneration = MaxGeneration - 1 /\ StartInductive
AnyRollBack         == \E e \in Endpoints, to \in Generations : RollBack(e, to)

StartPromising ==
    /\ Quiet
    /\ lastGeneration \in 0..MaxGeneration
    /\ AnyZone
    /\ AnyEndpoints
    /\ AnyHighest /\ ForwardOnly
    /\ owed \in SUBSET Endpoints /\ NeverEmpty
    /\ AnyPlans /\ LiveEqualsPlan

(* TLC takes only one step from each initial state.                        *)
JustOneStep == TLCGet("level") <= 0

(* The promises, which must follow from Inductive.                         *)
Promised == ForwardOnly /\ NeverEmpty /\ NoWedge
=============================================================================
