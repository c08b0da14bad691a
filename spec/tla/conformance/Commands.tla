------------------------------- MODULE Commands -------------------------------
(***************************************************************************)
(* Every command of the state machine, with every argument within the      *)
(* bounds of a model.  GraphEqualityIT compares the specification with the *)
(* code on these commands, step by step.                                   *)
(*                                                                         *)
(* The module has the actions of Store unchanged.  It adds the other forms *)
(* in which clients may send the same commands: for several names at once, *)
(* for a whole plan, and with or without an override.                      *)
(***************************************************************************)
EXTENDS Refusals

CONSTANTS
    Keeps,          \* the cleanup policies in use: how many of the newest plans to keep
    Targets,        \* the external providers
    MaxOverrides    \* how many overrides a run may grant

(* A chunk gives each of its names either the addresses of the plan or no  *)
(* address.                                                                *)
Chunks(g) == UNION {[es -> {NoAddress, g}] : es \in SUBSET Endpoints}

Modes == {"atomic", "independent"}

Destinations == {Previous} \cup Generations

(* The sets of subjects that one command can freeze.                       *)
Subjects == {{StoreItself}, {ZoneItself}} \cup (SUBSET Endpoints \ {{}})
Scopes   == {EndpointsAndZone} \cup {{e} : e \in Endpoints}

Overrides == 1..MaxOverrides

(* A report may also list a name that is in no plan.                       *)
Elsewhere  == "elsewhere"
Reportable == SUBSET (Endpoints \cup {Elsewhere})

-----------------------------------------------------------------------------
(* An override lifts the guards, but neither the fence nor a freeze.       *)
EnactPlanOverriding(g, es, mode) ==
    /\ EnactLifting(g, es, mode, Lifted(TRUE))
    /\ UNCHANGED overrides

EnactWholePlan(g, mode, override) ==
    /\ HasStatus(g, "sealed")
    /\ EnactLifting(g, Covers(g), mode, Lifted(override) \cup LiftedFor(g))
    /\ UseForPlan(g, Covers(g), {}, Lifted(override))

(* Enacts a plan at all names where it still waits.                        *)
EnactWanted(g, mode) ==
    /\ HasStatus(g, "sealed")
    /\ EnactPlan(g, Wanting(g), mode)

(* An import into an existing zone enacts a whole plan there.  An import   *)
(* that creates the zone would need the apex in its plan, and no plan of   *)
(* this model has it.  An import also sets the zone's SOA record, which a  *)
(* freeze of the zone prevents.                                            *)
ImportZone(g, override) ==
    /\ zone.exists
    /\ ~ZoneIsFrozen
    /\ HasStatus(g, "sealed")
    /\ EnactLifting(g, Covers(g), "atomic", Lifted(override))
    /\ UNCHANGED overrides

(* Makes contents live at all of es, under a new generation.  `rejected`   *)
(* are the rejections before that write.                                   *)
MakeDrawnLive(es, ContentAt(_), rejected) ==
    /\ CanDraw
    /\ MakeLive(es, Drawn, ContentAt)
    /\ rejections' = Unwritten(rejected, es, ContentAt)
    /\ lastGeneration' = Drawn
    /\ UNCHANGED <<plans, zone, limitVars, leaveVars, outerVars>>

(* Rolls all of es back to `to`, which is a generation or Previous, or     *)
(* else changes nothing.                                                   *)
BackAll(es, to, lifted) ==
    /\ \A e \in es : WhyNotBack(e, to, lifted) = {}
    /\ \E changing \in {Changing(es, to)} \ {{}} :
          MakeDrawnLive(changing, LAMBDA e : Before(e, to), Rejecting(RejectionsOfLive(changing)))

RollBackAll(es, to, override) ==
    /\ BackAll(es, to, Lifted(override))
    /\ UNCHANGED freezeVars

RollBackAllAndFreeze(es, to) ==
    /\ BackAll(es, to, {})
    /\ FreezeAgainstPlans(Changing(es, to))

(* The store can find what a plan has changed even after the plan was      *)
(* deleted.  It also rejects the contents that still wait.  Their names    *)
(* take the new generation, unless they are frozen or a correction waits   *)
(* there.                                                                  *)
BackPlan(g, to, override) ==
    /\ CanDraw
    /\ WhyNotRollBackPlan(g, to, override) = {}
    /\ \E es \in {Changing(Restored(g, to), to)} :
        LET rejected == Rejecting(
                {[at |-> e, content |-> Answer(e), plan |-> g] : e \in es}
                \cup {[at |-> e, content |-> plans[g].content[e], plan |-> g] : e \in Unreached(g)})
            restated == {e \in Unreached(g) :
                /\ ~IsFrozenForAll(e)
                /\ \E h \in Sealed : WantedAt(h, e) /\ IsAmong(rejected, e, plans[h].content[e])}
        IN  MakeDrawnLive(es \cup restated, LAMBDA e : IF e \in es THEN Before(e, to) ELSE Answer(e),
                          rejected)

RollBackPlan(g, to, override) ==
    /\ BackPlan(g, to, override)
    /\ UNCHANGED freezeVars

RollBackPlanAndFreeze(g, to) ==
    /\ BackPlan(g, to, FALSE)
    /\ FreezeAgainstPlans(Changing(Restored(g, to), to))

PutAll(es) ==
    /\ es # {}
    /\ WhyNotPutAll(es) = {}
    /\ MakeDrawnLive(es, LAMBDA e : Drawn, rejections)
    /\ UNCHANGED freezeVars

(* A name without an address has nothing to lose, and stays as it is.      *)
DeleteAll(es, override) ==
    /\ WhyNotDeleteAll(es, override) = {}
    /\ \E answering \in {{e \in es : Answer(e) # NoAddress}} \ {{}} :
          MakeDrawnLive(answering, LAMBDA e : NoAddress, rejections)
    /\ UNCHANGED freezeVars

(* A transaction checks a condition and then runs one of two branches, all *)
(* in one step.  Here it puts at all of es if generation g is still live   *)
(* at e, and otherwise deletes all of es.                                  *)
Transact(e, g, es) ==
    IF HasLive(e, g) THEN PutAll(es) ELSE DeleteAll(es, FALSE)

(* A cleanup that also forgets all deleted names that nothing needs.       *)
CleanUpDeleted(keep) ==
    LET cleaned == Deletable(keep, 0) IN
    /\ cleaned # {} \/ RunOut # {} \/ Forgettable(cleaned) # {}
    /\ Deleted(cleaned)
    /\ endpoints' = EndpointsWithout(Forgettable(cleaned))
    /\ overrides' = [o \in DOMAIN overrides \ RunOut |-> overrides[o]]
    /\ UNCHANGED <<lastGeneration, zone, stopVars, limitVars, lastOverride, outerVars>>

WhyNotCleanUpDeleted(keep) == {}

(* When an operator switches the history off, the store forgets these      *)
(* names too.                                                              *)
SetHistoryLimitToZero ==
    /\ zone.exists
    /\ historyLimit' = 0
    /\ endpoints' = IF historyLimit = 0 THEN endpoints ELSE EndpointsWithout(Forgettable({}))
    /\ UNCHANGED <<lastGeneration, plans, zone, stopVars, guards, leaveVars, outerVars>>

WhyNotSetHistoryLimitToZero == WhyNotSetHistoryLimit(0)

DeleteEmptyZone == NothingAnswers /\ DeleteZone

(* The store grants any number of overrides, but a model needs a bound.    *)
GrantOverrideWithin(at, uses) ==
    /\ lastOverride < MaxOverrides
    /\ GrantOverride(at, uses)

WhyNotGrantOverrideWithin(at, uses) == {}

GrantForEnactorsWithin(at, uses) ==
    /\ lastOverride < MaxOverrides
    /\ GrantForEnactors(at, uses)

WhyNotGrantForEnactorsWithin(at, uses) == {}

-----------------------------------------------------------------------------
StoreNext ==
    \/ OpenPlan
    \/ \E g \in Generations : \E chunk \in Chunks(g) : StageRecordSets(g, chunk)
    \/ \E g \in Generations : SealPlan(g)
    \/ \E g \in Generations, es \in SUBSET Endpoints, mode \in Modes : EnactPlan(g, es, mode)
    \/ \E e \in Endpoints, to \in Generations : RollBack(e, to)
    \/ \E e \in Endpoints : PutRecordSets(e)
    \/ \E e \in Endpoints : DeleteRecordSets(e)
    \/ \E keep \in Keeps, expired \in {0} \cup Generations : CleanUp(keep, expired)
    \/ \E g \in Generations : AbandonPlan(g)
    \/ CreateZone
    \/ DeleteZone

Next ==
    \/ StoreNext
    \/ \E g \in Generations, es \in SUBSET Endpoints, mode \in Modes :
          EnactPlanOverriding(g, es, mode)
    \/ \E g \in Generations, mode \in Modes, override \in BOOLEAN :
          EnactWholePlan(g, mode, override)
    \/ \E g \in Generations, mode \in {"atomic"} : EnactWanted(g, mode)
    \/ \E g \in Generations, override \in BOOLEAN : ImportZone(g, override)
    \/ \E es \in SUBSET Endpoints, to \in Destinations, override \in BOOLEAN :
          RollBackAll(es, to, override)
    \/ \E g \in Generations, to \in Destinations, override \in BOOLEAN :
          RollBackPlan(g, to, override)
    \/ \E es \in SUBSET Endpoints \ {{}} : PutAll(es)
    \/ \E es \in SUBSET Endpoints, override \in BOOLEAN : DeleteAll(es, override)
    \/ DeleteEmptyZone

-----------------------------------------------------------------------------
(* Each of the following specifications has only one group of commands, to *)
(* keep its models small.                                                  *)

Claiming ==
    \/ \E t \in Targets, g \in Generations : ClaimEnactment(t, g)
    \/ \E t \in Targets, g \in Generations : ClaimExpires(t, g)
    \/ \E t \in Targets, g \in Generations, es \in Reportable : ReportEnactment(t, g, es)
    \/ \E t \in Targets : ForgetTarget(t)

(* Small limits on plans.  The comparison gives the state machine the same *)
(* limits.                                                                 *)
One == 1
Two == 2

Freezing ==
    \/ \E subjects \in Subjects : Freeze(subjects)
    \/ \E subjects \in Subjects : Unfreeze(subjects)
    \/ \E e \in Endpoints, to \in Generations : RollBackAndFreeze(e, to)
    \/ \E es \in SUBSET Endpoints, to \in Destinations : RollBackAllAndFreeze(es, to)
    \/ \E g \in Generations, to \in Destinations : RollBackPlanAndFreeze(g, to)

Guarding == \E s \in EndpointsAndZone, least \in 0..2 : SetGuards(s, least)

Limiting ==
    \/ \E limit \in 1..HistoryLength : SetHistoryLimit(limit)
    \/ SetHistoryLimitToZero

Forgetting == \E keep \in Keeps : CleanUpDeleted(keep)

Overriding ==
    \/ \E at \in Scopes, uses \in 1..2 : GrantOverrideWithin(at, uses)
    \/ \E at \in {Endpoints}, uses \in {1} : GrantForEnactorsWithin(at, uses)
    \/ \E o \in Overrides : RevokeOverride(o)
    \/ \E o \in Overrides : OverrideRunsOut(o)
    \/ \E g \in Generations, es \in SUBSET Endpoints, mode \in Modes, o \in Overrides :
          EnactPlanBringing(g, es, mode, o)
    \/ \E e \in Endpoints, to \in Generations, o \in Overrides : RollBackBringing(e, to, o)
    \/ \E e \in Endpoints, o \in Overrides : DeleteRecordSetsBringing(e, o)
    \/ \E o \in Overrides : DeleteZoneBringing(o)

Transacting ==
    \E e \in Endpoints, g \in Generations, es \in SUBSET Endpoints \ {{}} : Transact(e, g, es)

Spec          == StoreInit /\ [][Next \/ Transacting \/ Forgetting]_storeVars
ClaimsSpec    == StoreInit /\ [][Next \/ Claiming \/ Forgetting]_storeVars
FreezeSpec    == StoreInit /\ [][Next \/ Freezing]_storeVars
GuardsSpec    == StoreInit /\ [][Next \/ Guarding]_storeVars
HistorySpec   == StoreInit /\ [][Next \/ Limiting]_storeVars
OverridesSpec == StoreInit /\ [][Next \/ Overriding]_storeVars
=============================================================================
