------------------------- MODULE VerdictsRefinement -------------------------
(***************************************************************************)
(* Verdicts refines Holdfast.  An address is down if the store's health    *)
(* state says so, whatever is true of the backend.                         *)
(*                                                                         *)
(* Verdicts changes a health state and the answer in one step, for which   *)
(* Holdfast takes two.  So the answer of Holdfast catches up before        *)
(* Verdicts goes on, which it always can.                                  *)
(***************************************************************************)
EXTENDS Verdicts

VARIABLE front

R == INSTANCE Refinement WITH Names <- {"name"}, MaxPlan <- 0, MaxCommit <- 0

Shown(addresses) ==
    [wanted |-> "name" :> Values(Definition),
     answer |-> "name" :> addresses,
     down   |-> {a \in Backends : Verdicts[a] = "down"}]

(* Verdicts takes any of its steps.  Holdfast gets the new health states.  *)
StepOfVerdicts ==
    /\ front.answer["name"] = answer
    /\ Next
    /\ \E before \in {answer} : R!Follow(Shown(before)')

(* The store selects the answer.  Holdfast gets the one that Verdicts has. *)
CatchUp == front.answer["name"] # answer /\ R!Follow(Shown(answer)) /\ UNCHANGED vars

RefiningSpec == Init /\ R!Begin(Shown(answer), {}) /\ [][StepOfVerdicts \/ CatchUp]_<<vars, front>>

(* Every step must be a step of Holdfast, or change nothing that Holdfast  *)
(* has.                                                                    *)
RefinesHoldfast == R!IsStart /\ [][R!IsStep(FALSE)]_front

(* The name moves to its backup pool without a look at that pool's health. *)
(* The _bug_ configuration puts this in the place of Selected.             *)
SelectedBlindly(verdicts, previous) ==
    LET pools == Pools(Definition, "others")
    IN  IF \E a \in pools[1] \cap Backends : verdicts[a] = "down" THEN pools[2] ELSE pools[1]
=============================================================================
