----------------------------- MODULE Differences ------------------------------
(***************************************************************************)
(* Plans of differences, in which a planner lists only the names that do   *)
(* not have the desired content.  A name that is left out keeps its        *)
(* generation.  So the fence does not protect it from a plan that is newer *)
(* than that generation but older than the planner's own plan.             *)
(*                                                                         *)
(* The sources, which are called the world here, alternate between two     *)
(* values, so that an earlier content can be wanted again.                 *)
(*                                                                         *)
(* Planners wait for the plans of other planners.  Other clients may take  *)
(* minutes to write a plan, so planners do not wait for them.  If such a   *)
(* plan goes live after a newer comparison, a planner compares the name    *)
(* again.                                                                  *)
(***************************************************************************)
EXTENDS Promises

CONSTANTS
    Planners,
    MaxWorld      \* how often the world moves on

VARIABLES
    world,        \* the version of the world there is now
    planners,     \* planner -> [generation, wants, names]; generation and wants
                  \* are 0 for what it does not have yet
    others,       \* the generations of plans that no planner made
    late,         \* endpoints that such a plan has changed after a newer
                  \* comparison, until they are compared again
    wanted        \* generation -> the value its planner wanted everywhere, once
                  \* it was through: a witness

Store == INSTANCE Store

vars == <<storeVars, witnessVars, world, planners, others, late, wanted>>

Nothing == 0
Fresh   == [generation |-> Nothing, wants |-> Nothing, names |-> {}]

Value == 1 + (world % 2)

(* The sealed plans that are not live at e, but can still go live there.   *)
Coming(e) == {g \in Sealed : e \in Covers(g) /\ g > LiveGeneration(e)}

Live(e) ==
    IF e \in DOMAIN endpoints THEN endpoints[e].live
    ELSE [generation |-> 0, content |-> NoAddress]

(* What e will have once the newest of these plans is live there.          *)
After(coming, e) ==
    IF coming = {} THEN Live(e)
    ELSE LET g == CHOOSE g \in coming : \A h \in coming : h <= g
         IN  [generation |-> g, content |-> plans[g].content[e]]

Settled(e) == After(Coming(e), e)

(* What a planner expects e to have, if it has not read the plans          *)
(* `unread`.                                                               *)
Found(unread, e) == IF SealedPlansCount THEN After(Coming(e) \ unread, e) ELSE Live(e)

-----------------------------------------------------------------------------
(* The desired value changes.                                              *)
WorldMoves ==
    /\ world < MaxWorld
    /\ world' = world + 1
    /\ UNCHANGED <<storeVars, witnessVars, planners, others, late, wanted>>

(* A planner opens a plan and gets the next generation.                    *)
OpenPlan(p) ==
    /\ planners[p] = Fresh
    /\ Store!OpenPlan
    /\ planners' = [planners EXCEPT ![p].generation = lastGeneration']
    /\ Witness({}) /\ UNCHANGED <<world, others, late, wanted>>

(* A planner compares the names with the desired value.  It leaves e out   *)
(* only if e has that value, under a generation that fences off every      *)
(* older open plan of a planner.  It need not have read the plans of other *)
(* clients.                                                                *)
Compare(p) == \E unread \in {{}, others} :
    LET own   == planners[p].generation
        older == {g \in Open \ others : g < own}
        fits(e) == /\ Found(unread, e).content = Value
                   /\ OpenPlansCount => \A g \in older : g < Found(unread, e).generation
    IN  /\ own # Nothing /\ planners[p].wants = Nothing
        /\ planners' = [planners EXCEPT ![p].wants = Value,
                                        ![p].names = {e \in Endpoints : ~fits(e)}]
        /\ late' = {e \in late : Live(e).generation > own}
        /\ UNCHANGED <<storeVars, witnessVars, world, others, wanted>>

StageRecordSets(p) ==
    /\ planners[p].names # {}
    /\ Store!StageRecordSets(planners[p].generation,
                             [e \in planners[p].names |-> planners[p].wants])
    /\ Witness({}) /\ UNCHANGED <<world, planners, others, late, wanted>>

Done(p) ==
    /\ wanted' = (planners[p].generation :> planners[p].wants) @@ wanted
    /\ planners' = [planners EXCEPT ![p] = Fresh]
    /\ Witness({}) /\ UNCHANGED <<world, others, late>>

SealPlan(p) ==
    /\ planners[p].generation \in DOMAIN plans
    /\ Covers(planners[p].generation) # {}
    /\ Store!SealPlan(planners[p].generation)
    /\ Done(p)

(* A planner abandons its plan, because nothing differs.                   *)
AbandonPlan(p) ==
    /\ planners[p].wants # Nothing /\ planners[p].names = {}
    /\ Store!AbandonPlan(planners[p].generation)
    /\ Done(p)

(* A planner crashes and leaves its plan open.  After its restart, it      *)
(* compares all names.                                                     *)
Crash(p) ==
    /\ planners[p] # Fresh
    /\ planners' = [planners EXCEPT ![p] = Fresh]
    /\ late' = Endpoints
    /\ UNCHANGED <<storeVars, witnessVars, world, others, wanted>>

(* Another client opens a plan.  That plan may have any content, and may   *)
(* take any time.                                                          *)
OpenByOthers ==
    /\ Store!OpenPlan
    /\ others' = others \cup {lastGeneration'}
    /\ Witness({}) /\ UNCHANGED <<world, planners, late, wanted>>

(* The other client adds a name to its plan.                               *)
StageByOthers(g, e, content) ==
    /\ g \in others
    /\ Store!StageRecordSets(g, e :> content)
    /\ Witness({}) /\ UNCHANGED <<world, planners, others, late, wanted>>

(* The other client seals its plan.                                        *)
SealByOthers(g) ==
    /\ g \in others
    /\ Store!SealPlan(g)
    /\ Witness({}) /\ UNCHANGED <<world, planners, others, late, wanted>>

(* The generations for which planners have compared the names.             *)
Compared ==
    DOMAIN wanted \cup
    {planners[p].generation : p \in {p \in Planners : planners[p].wants # Nothing}}

EnactPlan(g, es) ==
    /\ Store!EnactPlan(g, es, "independent")
    /\ late' = IF LatePlansCount /\ g \in others /\ \E h \in Compared : h > g
               THEN late \cup {e \in es : Live(e)'.generation = g /\ Live(e).generation # g}
               ELSE late
    /\ Witness({}) /\ UNCHANGED <<world, planners, others, wanted>>

CleanUp ==
    /\ Store!CleanUp(1, 0)
    /\ Witness({}) /\ UNCHANGED <<world, planners, others, late, wanted>>

(* An operator changes a name manually.                                    *)
PutRecordSets(e) ==
    /\ Store!PutRecordSets(e)
    /\ Witness({}) /\ UNCHANGED <<world, planners, others, late, wanted>>

Init ==
    /\ StoreInit /\ WitnessInit
    /\ world = 1
    /\ planners = [p \in Planners |-> Fresh]
    /\ others = {}
    /\ late = {}
    /\ wanted = <<>>

Next ==
    \/ WorldMoves
    \/ \E p \in Planners : OpenPlan(p)
    \/ \E p \in Planners : Compare(p)
    \/ \E p \in Planners : StageRecordSets(p)
    \/ \E p \in Planners : SealPlan(p)
    \/ \E p \in Planners : AbandonPlan(p)
    \/ \E p \in Planners : Crash(p)
    \/ OpenByOthers
    \/ \E g \in Generations, e \in Endpoints, content \in {1, 2} : StageByOthers(g, e, content)
    \/ \E g \in Generations : SealByOthers(g)
    \/ \E g \in Generations, es \in SUBSET Endpoints : EnactPlan(g, es)
    \/ CleanUp
    \/ \E e \in Endpoints : PutRecordSets(e)

Spec == Init /\ [][Next]_vars

Symmetry == Permutations(Planners) \cup Permutations(Endpoints)

-----------------------------------------------------------------------------
(* An older plan of another client differs from a comparison, but the      *)
(* difference is not lost.  Either the name is due for another comparison, *)
(* or the plan is not live yet, or a later comparison has dealt with it.   *)
IsNoticed(e) ==
    /\ Settled(e).generation \in others
    /\ \/ e \in late
       \/ Coming(e) # {}
       \/ \E p \in Planners :
              /\ planners[p].generation > Settled(e).generation
              /\ planners[p].wants = Settled(e).content \/ e \in planners[p].names
       \/ \E h \in DOMAIN wanted :
              h > Settled(e).generation /\ wanted[h] = Settled(e).content

(* The value that a planner wanted must be live or on its way at every     *)
(* name, whether its plan lists that name or not, unless something newer   *)
(* is.  So no older content comes back, and no desired content is lost.    *)
AsWantedOrNewer ==
    \A g \in DOMAIN wanted : \A e \in Endpoints :
        \/ Settled(e).generation > g
        \/ Settled(e).content = wanted[g]
        \/ IsNoticed(e)

-----------------------------------------------------------------------------
(* The following property is not a promise.  It is false on purpose, so    *)
(* that its counterexample shows that the model reaches the state which    *)
(* its comment describes.                                                  *)

(* A plan leaves out a name while an older plan is still open.             *)
AllNamedBesideOpenPlans ==
    \A p \in Planners :
        planners[p].wants # Nothing /\ (\E g \in Open \ others : g < planners[p].generation)
            => planners[p].names = Endpoints
=============================================================================
