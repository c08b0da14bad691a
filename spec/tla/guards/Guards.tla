-------------------------------- MODULE Guards --------------------------------
(***************************************************************************)
(* Guards, overrides and freezes, in a model whose addresses can be        *)
(* counted.                                                                *)
(*                                                                         *)
(* A plan here lists the addresses of one endpoint, and records what its   *)
(* planner saw live when it made the plan.  The guards compare a change    *)
(* with what is live at the moment of the write.  An operator may grant an *)
(* override, which lifts some guards at some endpoints for a number of     *)
(* uses, until it ends.  An operator may also freeze an endpoint, which    *)
(* then does not change, with or without an override.                      *)
(***************************************************************************)
EXTENDS Integers, FiniteSets, TLC, Rules

CONSTANTS
    Endpoints,
    Addresses,
    MaxGeneration,
    MaxRemoval,       \* percent of an endpoint's addresses that a change may remove
    MaxUses           \* how many uses an override may have; one is granted in a run

VARIABLES
    lastGeneration,   \* the generation drawn last
    plans,            \* the plans to come: [generation, at, addresses, saw]
    live,             \* endpoint -> [generation, addresses, before]
    frozen,           \* the endpoints that are frozen
    override,         \* [lifts, at, granted, left, over]: what a person granted
    asked,            \* the plans whose enactor asked and heard that nothing is frozen
    broken            \* how many changes broke a guard: a witness

vars == <<lastGeneration, plans, live, frozen, override, asked, broken>>

Generations == 1..MaxGeneration
CanDraw     == lastGeneration < MaxGeneration
Drawn       == lastGeneration + 1

Now(e) == live[e].addresses

-----------------------------------------------------------------------------
(* The guards that a change from old to new would break.                   *)
Breaks(old, new) ==
    {rule \in {"never-empty", "max-removal"} :
        CASE rule = "never-empty" -> old # {} /\ new = {}
          [] rule = "max-removal" ->
                100 * Cardinality(old \ new) > MaxRemoval * Cardinality(old)}

Nothing    == [lifts |-> {}, at |-> {}, granted |-> 0, left |-> 0, over |-> FALSE]
Lifts(e)   == IF e \in override.at /\ override.left > 0 /\ ~override.over
              THEN override.lifts ELSE {}

(* Those of them that judge this step.  A write that draws a generation is *)
(* a roll-back, and only never-empty judges that.                          *)
Refusing(old, new) == IF lastGeneration' = Drawn THEN Breaks(old, new) \cap {"never-empty"} ELSE Breaks(old, new)

(* What the guards compare a plan with.                                    *)
JudgedBy(plan) == IF GuardsSeeLive THEN Now(plan.at) ELSE plan.saw

(* Makes the addresses live at e if the guards accept them, or if an       *)
(* override lifts the guards that do not.  In that case the override loses *)
(* a use.                                                                  *)
Write(e, g, addresses, old) ==
    /\ Refusing(old, addresses) \subseteq Lifts(e)
    /\ override' = IF Refusing(old, addresses) # {} /\ OverrideConsumed
                   THEN [override EXCEPT !.left = @ - 1] ELSE override
    /\ live' = [live EXCEPT ![e] =
          [generation |-> g, addresses |-> addresses, before |-> Now(e)]]
    /\ broken' = IF Refusing(Now(e), addresses) = {} THEN broken ELSE broken + 1

(* The model drops plans that can never go live.                           *)
StillToCome(ps, e, g) == {p \in ps : Fence /\ p.at = e => p.generation > g}

-----------------------------------------------------------------------------
(* A planner opens, writes and seals a plan.  That is one step here,       *)
(* because only the time until the plan is enacted matters.                *)
Plan(e, addresses) ==
    /\ CanDraw
    /\ lastGeneration' = Drawn
    /\ plans' = plans \cup
          {[generation |-> Drawn, at |-> e, addresses |-> addresses, saw |-> Now(e)]}
    /\ UNCHANGED <<live, frozen, override, asked, broken>>

(* An enactor makes a plan live.                                           *)
EnactPlan(g) ==
    /\ UNCHANGED <<lastGeneration, frozen>>
    /\ \E p \in plans :
        /\ p.generation = g
        /\ Fence => g > live[p.at].generation
        /\ IF FrozenInWrite THEN p.at \notin frozen ELSE p \in asked
        /\ Write(p.at, g, p.addresses, JudgedBy(p))
        /\ plans' = StillToCome(plans, p.at, g)
        /\ asked' = StillToCome(asked, p.at, g)

(* An enactor finds that the endpoint is not frozen, and will write later. *)
AskIfFrozen(g) ==
    /\ \E p \in plans :
        /\ p.generation = g
        /\ p.at \notin frozen
        /\ asked' = asked \cup {p}
    /\ UNCHANGED <<lastGeneration, plans, live, frozen, override, broken>>

(* An operator rolls an endpoint back and freezes it, so that no plan      *)
(* undoes that unnoticed.  Repairs.tla has the writes that pass such a     *)
(* freeze.                                                                 *)
RollBack(e) ==
    /\ CanDraw
    /\ live[e].generation # 0
    /\ e \notin frozen
    /\ lastGeneration' = Drawn
    /\ Write(e, Drawn, live[e].before, Now(e))
    /\ plans' = StillToCome(plans, e, Drawn)
    /\ asked' = StillToCome(asked, e, Drawn)
    /\ frozen' = frozen \cup {e}

-----------------------------------------------------------------------------
(* The operator *)

(* An operator grants an override.                                         *)
GrantOverride(lifts, es, uses) ==
    /\ override = Nothing
    /\ override' = [lifts |-> lifts, at |-> es, granted |-> uses, left |-> uses, over |-> FALSE]
    /\ UNCHANGED <<lastGeneration, plans, live, frozen, asked, broken>>

(* The override is revoked or expires, which can happen at any time.       *)
OverrideEnds ==
    /\ override # Nothing
    /\ ~override.over
    /\ override' = [override EXCEPT !.over = TRUE]
    /\ UNCHANGED <<lastGeneration, plans, live, frozen, asked, broken>>

(* An operator freezes an endpoint.                                        *)
Freeze(e) ==
    /\ e \notin frozen
    /\ frozen' = frozen \cup {e}
    /\ UNCHANGED <<lastGeneration, plans, live, override, asked, broken>>

(* An operator ends a freeze.                                              *)
Unfreeze(e) ==
    /\ e \in frozen
    /\ frozen' = frozen \ {e}
    /\ UNCHANGED <<lastGeneration, plans, live, override, asked, broken>>

-----------------------------------------------------------------------------
Init ==
    /\ lastGeneration = 0
    /\ plans = {}
    /\ live = [e \in Endpoints |-> [generation |-> 0, addresses |-> {}, before |-> {}]]
    /\ frozen = {}
    /\ override = Nothing
    /\ asked = {}
    /\ broken = 0

LiftedTogether == {{"max-removal"}, {"never-empty", "max-removal"}}

Next ==
    \/ \E e \in Endpoints, addresses \in SUBSET Addresses : Plan(e, addresses)
    \/ \E g \in Generations : EnactPlan(g)
    \/ \E e \in Endpoints : RollBack(e)
    \/ \E lifts \in LiftedTogether, es \in SUBSET Endpoints \ {{}}, uses \in 1..MaxUses :
          GrantOverride(lifts, es, uses)
    \/ OverrideEnds
    \/ \E e \in Endpoints : Freeze(e)
    \/ \E e \in Endpoints : Unfreeze(e)

Spec == Init /\ [][Next]_vars

(* In this specification, enactors check for a freeze first and write      *)
(* later.                                                                  *)
TwoStepSpec == Init /\ [][Next \/ \E g \in Generations : AskIfFrozen(g)]_vars

Symmetry == Permutations(Endpoints) \cup Permutations(Addresses)

-----------------------------------------------------------------------------
TypeOK ==
    /\ lastGeneration \in 0..MaxGeneration
    /\ \A p \in plans :
        /\ p.generation \in 1..lastGeneration
        /\ p.at \in Endpoints
        /\ p.addresses \subseteq Addresses
        /\ p.saw \subseteq Addresses
    /\ \A e \in Endpoints :
        /\ live[e].generation \in 0..lastGeneration
        /\ live[e].addresses \subseteq Addresses
        /\ live[e].before \subseteq Addresses
    /\ frozen \subseteq Endpoints
    /\ override.left \in 0..override.granted
    /\ asked \subseteq plans
    /\ broken \in 0..MaxGeneration

(* Every change that breaks a guard must take one use of an override.      *)
BreaksAreGranted == broken = override.granted - override.left

(* Guards must not be broken more often than the override allows.          *)
NoMoreThanGranted == broken <= override.granted

(* A step may break a guard only if an override in force lifts that guard  *)
(* at that endpoint, and the override must then lose a use.                *)
GuardsHold ==
    [][\A e \in Endpoints :
          LET breaks == Refusing(live[e].addresses, live'[e].addresses) IN
          breaks # {} => /\ breaks \subseteq Lifts(e)
                         /\ override'.left = override.left - 1]_vars

(* A frozen endpoint must not change, and no override lifts a freeze.      *)
FrozenStays == [][\A e \in frozen : live'[e] = live[e]]_vars

(* Promise 1 is that every change raises the generation, even a roll-back. *)
GoesForward ==
    [][\A e \in Endpoints : live'[e] = live[e]
                             \/ live'[e].generation > live[e].generation]_vars

-----------------------------------------------------------------------------
(* The following properties are not promises.  Each one is false on        *)
(* purpose, so that its counterexample shows that the model reaches the    *)
(* state which its comment describes.                                      *)

(* A change has broken a guard by using the override.                      *)
NothingIsBroken == broken = 0

(* A plan passed the guards when it was made, but no longer passes them    *)
(* because the endpoint has changed.                                       *)
NoPlanTurnsHarmful ==
    \A p \in plans : Breaks(p.saw, p.addresses) = {} => Breaks(Now(p.at), p.addresses) = {}

(* A plan waits for the end of a freeze.                                   *)
NothingWaits == \A p \in plans : p.at \notin frozen
=============================================================================
