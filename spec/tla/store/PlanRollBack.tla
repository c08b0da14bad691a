----------------------------- MODULE PlanRollBack -----------------------------
(***************************************************************************)
(* The rollback of a plan restores exactly what the plan changed.          *)
(*                                                                         *)
(* Plans in this module list every name, as those of `plan submit` do, and *)
(* restate the names that they do not change.  So the live generation of a *)
(* name does not show which plan changed it.                               *)
(***************************************************************************)
EXTENDS Commands

VARIABLE
    author    \* endpoint -> the generation that went live when its answer last changed

vars == <<storeVars, author>>

(* Updates `author`, which the store never reads.                          *)
Witness ==
    author' = [e \in Endpoints |->
                  IF Answer(e)' = Answer(e) THEN author[e] ELSE LiveGeneration(e)']

Init == StoreInit /\ author = [e \in Endpoints |-> 0]

(* To keep the model small, each plan goes live before the next change.    *)
Settled == Open = {} /\ \A g \in Sealed : ~IsWanted(g)

(* A planner opens a plan.                                                 *)
Begin == Settled /\ lastGeneration \in 1..(MaxGeneration - 2) /\ OpenPlan /\ Witness

(* The planner stages every name, and changes some of them.                *)
Write(g, changed) ==
    /\ g \in Open /\ Covers(g) = {}
    /\ StageRecordSets(g, [e \in Endpoints |-> IF e \in changed THEN g ELSE Answer(e)])
    /\ Witness

(* The planner seals its plan.                                             *)
Seal(g)    == SealPlan(g) /\ Witness

(* The plan goes live at all its names.                                    *)
Enact(g)   == EnactWholePlan(g, "atomic", FALSE) /\ Witness

(* A plan is deleted.                                                      *)
Abandon(g) == Settled /\ AbandonPlan(g) /\ Witness

(* An operator writes some names directly.                                 *)
Put(es)    == Settled /\ PutAll(es) /\ Witness

(* An operator rolls a plan back.                                          *)
Undo(g)    == Settled /\ RollBackPlanAndFreeze(g, Previous) /\ Witness

Step ==
    \/ Begin
    \/ \E g \in Generations, changed \in SUBSET Endpoints : Write(g, changed)
    \/ \E g \in Generations : Seal(g)
    \/ \E g \in Generations : Enact(g)
    \/ \E g \in Generations : Abandon(g)
    \/ \E es \in SUBSET Endpoints : Put(es)
    \/ \E g \in Generations : Undo(g)

RollBackSpec == Init /\ [][Step]_vars

(* A planner opens a plan while others still wait.                         *)
BeginEarly == OpenPlan /\ Witness

(* An operator rolls back a plan that may still wait.                      *)
UndoEarly(g) == RollBackPlan(g, Previous, FALSE) /\ Witness

EarlyStep == BeginEarly \/ \E g \in Generations : Write(g, Endpoints) \/ Seal(g) \/ Enact(g) \/ UndoEarly(g)

EarlySpec == Init /\ [][EarlyStep]_vars

-----------------------------------------------------------------------------
(* The names at which plan g has replaced earlier addresses.               *)
Authored(g) ==
    {e \in Endpoints : author[e] = g /\ Places(e, Previous) # {} /\ Before(e, Previous) # NoAddress}

(* The rollback of a plan must restore and freeze exactly the names whose  *)
(* addresses that plan has replaced.                                       *)
RestoresWhatChanged ==
    [][\A g \in Generations : Undo(g) =>
          /\ {e \in Endpoints : Answer(e)' # Answer(e)} = Authored(g)
          /\ frozen' = frozen \cup Authored(g)]_vars

(* After its rollback, no enactor may change a name with the rest of a     *)
(* plan.                                                                   *)
RestStaysOut ==
    [][\A g \in Sealed : UndoEarly(g) => \A e \in Covers(g) : (Accepts(g, e) => Holds(e, plans[g].content[e]))']_vars

(* Neither later plans, nor cleanup, nor the names that a plan has added   *)
(* may prevent the rollback of its changes that are still live.            *)
CanBeRolledBack ==
    \A g \in DOMAIN plans :
        (/\ CanDraw /\ Settled
         /\ Authored(g) # {}
         /\ \A e \in Authored(g) : WhyNotBack(e, Previous, {}) = {})
        => ENABLED Undo(g)
=============================================================================
