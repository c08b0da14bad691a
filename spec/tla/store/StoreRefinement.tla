--------------------------- MODULE StoreRefinement --------------------------
(***************************************************************************)
(* Store refines Holdfast, with clients that send any command at any time. *)
(*                                                                         *)
(* Each content stands for one address, and no plan has a commit.          *)
(* Generation g becomes 2g.  The odd numbers are for the deletion of the   *)
(* zone, which raises the fences of all names without drawing a            *)
(* generation.                                                             *)
(***************************************************************************)
EXTENDS AnyCaller

VARIABLE front

R == INSTANCE Refinement WITH
    Names <- Endpoints, Addresses <- Generations, MaxPlan <- 2 * MaxGeneration + 1, MaxCommit <- 0

AddressesOf(content) == {content} \ {NoAddress}

(* A name that the store has forgotten keeps its fence in Holdfast.        *)
FenceOf(e) ==
    IF e \in DOMAIN endpoints THEN 2 * endpoints[e].live.generation
    ELSE R!Max({2 * highest[e], IF zone.floor = 0 THEN 0 ELSE 2 * zone.floor + 1})

Shown ==
    LET addresses == [e \in Endpoints |-> AddressesOf(Answer(e))] IN
    [opened  |-> {2 * g : g \in Open},
     sealed  |-> [plan \in {2 * g : g \in Sealed} |->
                     R!Plan(0, [e \in Covers(plan \div 2) |-> AddressesOf(plans[plan \div 2].content[e])], FALSE)],
     written |-> [e \in Endpoints |-> FenceOf(e)],
     wanted  |-> addresses,
     answer  |-> addresses]

Commands == Next \/ Forgetting

WithOverrides == Planning \/ Enacting \/ CreateZone \/ Overriding

(* The store carries out a command.  If the command has an override that   *)
(* empties a name, Permit comes first.                                     *)
StepOfStore == Commands /\ owed \ owed' = front.permitted /\ R!Follow(Shown')

(* An operator permits that some names go empty, or ends the permission.   *)
Permit == (\E names \in SUBSET owed : R!Permit(names)) /\ UNCHANGED vars

RefiningSpec == Init /\ R!Begin(Shown, {}) /\ [][StepOfStore \/ Permit]_<<vars, front>>

IsEnactment == \E g \in Sealed, es \in SUBSET Endpoints, mode \in Modes : EnactPlan(g, es, mode)

(* Every step of the store must be a step of Holdfast, or change nothing   *)
(* that Holdfast has.                                                      *)
RefinesHoldfast == R!IsStart /\ [][R!IsStep(~IsEnactment)]_front

CanShow(Command, Step) == ENABLED (Command /\ R!Follow(Shown') /\ Step)

(* Promise 4: the store can enact each plan that NoDeadlock of Holdfast    *)
(* calls due, as long as the zone exists.                                  *)
RefinesNoDeadlock ==
    zone.exists => \A plan \in R!DuePlans :
        CanShow(EnactPlan(plan \div 2, Covers(plan \div 2), "atomic"), R!ShowsEnactment(plan))

(* Promise 4: the store can open a plan, seal it, and take a put, as       *)
(* NoBlockedChange of Holdfast demands.  A deleted zone can be created     *)
(* again.                                                                  *)
RefinesNoBlockedChange ==
    /\ \A g \in Open : Covers(g) # {} => CanShow(SealPlan(g), R!ShowsSealing(2 * g))
    /\ lastGeneration < MaxGeneration =>
          /\ CanShow(OpenPlan, R!ShowsOpening)
          /\ IF zone.exists
             THEN \A e \in Endpoints : CanShow(PutRecordSets(e), R!ShowsPut(e, {lastGeneration + 1}))
             ELSE ENABLED CreateZone

(* The store gives the contents of a late plan a new generation, so that   *)
(* they pass the fence.  One _bug_ configuration puts this in the place of *)
(* EnactPlan.                                                              *)
EnactUnderNewNumber(g, es, mode) ==
    /\ g \in Sealed /\ es # {} /\ es \subseteq Covers(g) /\ Store!CanDraw /\ zone.exists
    /\ \A e \in es : g < LiveGeneration(e) /\ Store!GuardsPass(e, plans[g].content[e])
    /\ Store!MakeLive(es, Store!Drawn, LAMBDA e : plans[g].content[e])
    /\ lastGeneration' = Store!Drawn
    /\ UNCHANGED <<plans, zone, stopVars, limitVars, leaveVars, outerVars>>
    /\ Witness({})

(* A client writes a name directly, but only while the newest plan exists. *)
(* One _bug_ configuration puts this in the place of PutRecordSets.        *)
PutAfterNewestPlan(e) == ~HasStatus(lastGeneration, "cleaned") /\ Store!PutRecordSets(e) /\ Witness({})
=============================================================================
