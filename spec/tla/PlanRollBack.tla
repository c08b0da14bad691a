----------------------------- MODULE PlanRollBack -----------------------------
(***************************************************************************)
(* The roll-back of a plan restores exactly what the plan changed.         *)
(*                                                                         *)
(* Plans here name every endpoint, as those of `plan submit` do, and       *)
(* restate what they do not change.  So the generation that is live at an  *)
(* endpoint does not tell which plan changed it.                           *)
(***************************************************************************)
EXTENDS Commands

VARIABLE
    author    \* endpoint -> the generation that went live when its answer last changed

vars == <<storeVars, author>>

(* The store never reads this.                                             *)
Witness ==
    author' = [e \in Endpoints |->
                  IF Answer(e)' = Answer(e) THEN author[e] ELSE LiveGeneration(e)']

Init == StoreInit /\ author = [e \in Endpoints |-> 0]

(* To keep the model small, each plan goes live before the next change.    *)
Settled == Open = {} /\ \A g \in Sealed : ~IsWanted(g)

Begin == Settled /\ lastGeneration \in 1..(MaxGeneration - 2) /\ OpenPlan /\ Witness

Write(g, changed) ==
    /\ g \in Open /\ Covers(g) = {}
    /\ StageRecordSets(g, [e \in Endpoints |-> IF e \in changed THEN g ELSE Answer(e)])
    /\ Witness

Seal(g)    == SealPlan(g) /\ Witness
Enact(g)   == EnactWholePlan(g, "atomic", FALSE) /\ Witness
Abandon(g) == Settled /\ AbandonPlan(g) /\ Witness
Put(es)    == Settled /\ PutAll(es) /\ Witness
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

-----------------------------------------------------------------------------
Authored(g) == {e \in Endpoints : author[e] = g}

(* It restores and freezes the endpoints whose answers are the plan's      *)
(* doing, and no others.                                                   *)
RestoresWhatChanged ==
    [][\A g \in Generations : Undo(g) =>
          /\ {e \in Endpoints : Answer(e)' # Answer(e)} = Authored(g)
          /\ frozen' = frozen \cup Authored(g)]_vars

(* Neither later plans nor clean-up make that impossible.                  *)
CanBeRolledBack ==
    \A g \in DOMAIN plans :
        (/\ CanDraw /\ Settled
         /\ Authored(g) # {}
         /\ \A e \in Authored(g) : WhyNotBack(e, Previous, {}) = {})
        => ENABLED Undo(g)
=============================================================================
