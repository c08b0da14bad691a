--------------------------- MODULE GuardsInduction ---------------------------
(***************************************************************************)
(* This module shows that guards are never broken more often than an       *)
(* override allows, however long the store runs.  TLC takes one step from  *)
(* every state that satisfies Inductive.                                   *)
(***************************************************************************)
EXTENDS Guards

AnyPlan ==
    [generation : Generations, at : Endpoints,
     addresses : SUBSET Addresses, saw : SUBSET Addresses]

(* No two plans have the same generation.                                  *)
OnePlanEach == \A p, q \in plans : p.generation = q.generation => p = q

AnyOverride ==
    {Nothing} \cup
    [lifts : LiftedTogether, at : SUBSET Endpoints \ {{}}, granted : 1..MaxUses,
     left : 0..MaxUses, over : BOOLEAN]

Start ==
    /\ lastGeneration \in 0..MaxGeneration
    /\ plans \in SUBSET AnyPlan /\ OnePlanEach
    /\ live \in [Endpoints -> [generation : 0..MaxGeneration, addresses : SUBSET Addresses,
                               before : SUBSET Addresses]]
    /\ frozen \in SUBSET Endpoints
    /\ override \in AnyOverride
    /\ asked = {}
    /\ broken \in 0..MaxUses

UsesFit == override.left \in 0..override.granted

(* The invariant must be true again after every step.                      *)
Inductive == UsesFit /\ BreaksAreGranted

(* This invariant bounds the number of broken guards without relating it   *)
(* to the uses that are left, and one step can break it.                   *)
Bounded == UsesFit /\ NoMoreThanGranted

StartInductive == Start /\ Inductive
StartBounded   == Start /\ Bounded

JustOneStep == TLCGet("level") <= 0
=============================================================================
