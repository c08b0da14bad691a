------------------------------- MODULE Planning -------------------------------
(***************************************************************************)
(* This module shows why a planner must get its generation before it reads *)
(* its sources.                                                            *)
(*                                                                         *)
(* The sources, which are called the world here, change while planners     *)
(* read, compute and stall.  The content of a name is the version of the   *)
(* world from which it was computed, so that the age of an answer is       *)
(* visible.                                                                *)
(***************************************************************************)
EXTENDS Promises

CONSTANTS
    Planners,
    MaxWorld      \* how often the world moves on

VARIABLES
    world,        \* the version of the world there is now
    planners,     \* planner -> [generation, saw], 0 for what it does not have yet
    drawnAt       \* generation -> the world when it was drawn: a witness

Store == INSTANCE Store

vars == <<storeVars, witnessVars, world, planners, drawnAt>>

Nothing == 0
Fresh   == [generation |-> Nothing, saw |-> Nothing]

(* The sources of the planners change.                                     *)
WorldMoves ==
    /\ world < MaxWorld
    /\ world' = world + 1
    /\ UNCHANGED <<storeVars, witnessVars, planners, drawnAt>>

(* A planner opens a plan and gets the next generation.                    *)
OpenPlan(p) ==
    /\ planners[p].generation = Nothing
    /\ IF DrawFirst THEN planners[p].saw = Nothing ELSE planners[p].saw # Nothing
    /\ Store!OpenPlan
    /\ planners' = [planners EXCEPT ![p].generation = lastGeneration']
    /\ drawnAt' = Append(drawnAt, world)
    /\ Witness({}) /\ UNCHANGED world

(* A planner reads its sources.                                            *)
Look(p) ==
    /\ planners[p].saw = Nothing
    /\ DrawFirst => planners[p].generation # Nothing
    /\ planners' = [planners EXCEPT ![p].saw = world]
    /\ UNCHANGED <<storeVars, witnessVars, world, drawnAt>>

StageRecordSets(p, e) ==
    /\ planners[p].generation # Nothing /\ planners[p].saw # Nothing
    /\ Store!StageRecordSets(planners[p].generation, e :> planners[p].saw)
    /\ Witness({}) /\ UNCHANGED <<world, planners, drawnAt>>

SealPlan(p) ==
    /\ planners[p].generation # Nothing
    /\ Store!SealPlan(planners[p].generation)
    /\ planners' = [planners EXCEPT ![p] = Fresh]
    /\ Witness({}) /\ UNCHANGED <<world, drawnAt>>

(* A planner crashes, leaves its plan open, and starts again.              *)
Crash(p) ==
    /\ planners[p] # Fresh
    /\ planners' = [planners EXCEPT ![p] = Fresh]
    /\ UNCHANGED <<storeVars, witnessVars, world, drawnAt>>

EnactPlan(g, es) ==
    /\ Store!EnactPlan(g, es, "independent")
    /\ Witness({}) /\ UNCHANGED <<world, planners, drawnAt>>

Init ==
    /\ StoreInit /\ WitnessInit
    /\ world = 1
    /\ planners = [p \in Planners |-> Fresh]
    /\ drawnAt = <<>>

Next ==
    \/ WorldMoves
    \/ \E p \in Planners : OpenPlan(p)
    \/ \E p \in Planners : Look(p)
    \/ \E p \in Planners, e \in Endpoints : StageRecordSets(p, e)
    \/ \E p \in Planners : SealPlan(p)
    \/ \E p \in Planners : Crash(p)
    \/ \E g \in Generations, es \in SUBSET Endpoints : EnactPlan(g, es)

Spec == Init /\ [][Next]_vars

Symmetry == Permutations(Planners) \cup Permutations(Endpoints)

-----------------------------------------------------------------------------
(* A live content must come from sources that were read after its          *)
(* generation was allocated.  So even a very slow planner cannot bring     *)
(* back a state of the sources from before that moment.                    *)
NoOlderThanItsNumber ==
    \A e \in DOMAIN endpoints :
        endpoints[e].live.content >= drawnAt[endpoints[e].live.generation]

-----------------------------------------------------------------------------
(* The following properties are not promises.  Each one is false on        *)
(* purpose, so that its counterexample shows that the model reaches the    *)
(* state which its comment describes.                                      *)

(* A plan is still open while a newer one is live.                         *)
NoneIsSlow == \A g \in Open : \A e \in Endpoints : g > LiveGeneration(e)

(* Holdfast does not promise this property.  Two planners that work at the *)
(* same time may read their sources in another order than they got their   *)
(* generations.                                                            *)
NumbersFollowTheWorld ==
    \A g, h \in Sealed : g < h =>
        \A e \in Covers(g) \cap Covers(h) : plans[g].content[e] <= plans[h].content[e]

=============================================================================
