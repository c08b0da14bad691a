------------------------------ MODULE AnyCaller ------------------------------
(***************************************************************************)
(* The store with the worst possible clients: any command may arrive, with *)
(* any arguments and at any time.  The behaviour of every planner, enactor *)
(* or operator is a part of this, however slow, late or wrong that client  *)
(* is.                                                                     *)
(***************************************************************************)
EXTENDS Promises

CONSTANTS
    Keeps,          \* the cleanup policies in use: how many of the newest plans to keep
    Targets,        \* the external providers
    MaxOverrides    \* how many overrides a run may grant

Store == INSTANCE Store

vars == <<storeVars, witnessVars>>

(* The names that plan g may empty by using an override for enactors.      *)
PermittedTo(g) ==
    UNION {overrides[o].at : o \in {o \in DOMAIN overrides :
              /\ overrides[o].forEnactors /\ ~overrides[o].expired
              /\ overrides[o].uses > 0 \/ g \in overrides[o].usedBy}}

OpenPlan                  == Store!OpenPlan                  /\ Witness({})
StageRecordSets(g, e, c)  == Store!StageRecordSets(g, e :> c) /\ Witness({})
SealPlan(g)               == Store!SealPlan(g)               /\ Witness({})
EnactPlan(g, es, mode)    == Store!EnactPlan(g, es, mode)    /\ Witness(PermittedTo(g))
RollBack(e, to)           == Store!RollBack(e, to)           /\ Witness({})
PutRecordSets(e)          == Store!PutRecordSets(e)          /\ Witness({})
DeleteRecordSets(e)       == Store!DeleteRecordSets(e)       /\ Witness({e})
CleanUp(keep, expired)    == Store!CleanUp(keep, expired)    /\ Witness({})
AbandonPlan(g)            == Store!AbandonPlan(g)            /\ Witness({})
ForgetDeleted(es)         == Store!ForgetDeleted(es)         /\ Witness({})
CreateZone                == Store!CreateZone                /\ Witness({})
DeleteZone                == Store!DeleteZone                /\ Witness(Endpoints)

ClaimEnactment(t, g)      == Store!ClaimEnactment(t, g)      /\ Witness({})
ClaimExpires(t, g)        == Store!ClaimExpires(t, g)        /\ Witness({})
ReportEnactment(t, g, es) == Store!ReportEnactment(t, g, es) /\ Witness({})
ForgetTarget(t)           == Store!ForgetTarget(t)           /\ Witness({})

Freeze(subjects)          == Store!Freeze(subjects)          /\ Witness({})
Unfreeze(subjects)        == Store!Unfreeze(subjects)        /\ Witness({})
RollBackAndFreeze(e, to)  == Store!RollBackAndFreeze(e, to)  /\ Witness({})

SetGuards(s, least)       == Store!SetGuards(s, least)       /\ Witness({})
SetHistoryLimit(limit)    == Store!SetHistoryLimit(limit)    /\ Witness({})

(* An override permits changes only at the names that it lists, and only   *)
(* while it is in force.                                                   *)
Permitted(o) ==
    IF o \in DOMAIN overrides THEN
        IF ~overrides[o].expired /\ overrides[o].uses > 0 THEN overrides[o].at ELSE {}
    ELSE {}

GrantOverride(at, uses) ==
    lastOverride < MaxOverrides /\ Store!GrantOverride(at, uses) /\ Witness({})

GrantForEnactors(at, uses) ==
    lastOverride < MaxOverrides /\ Store!GrantForEnactors(at, uses) /\ Witness({})

GrantForPlan(at, g) ==
    lastOverride < MaxOverrides /\ Store!GrantForPlan(at, g) /\ Witness({})

RevokeOverride(o)   == Store!RevokeOverride(o)   /\ Witness({})
OverrideRunsOut(o)  == Store!OverrideRunsOut(o)  /\ Witness({})

EnactPlanBringing(g, es, mode, o) ==
    Store!EnactPlanBringing(g, es, mode, o) /\ Witness(Permitted(o))
RollBackBringing(e, to, o) ==
    Store!RollBackBringing(e, to, o) /\ Witness(Permitted(o))
DeleteRecordSetsBringing(e, o) ==
    Store!DeleteRecordSetsBringing(e, o) /\ Witness(Permitted(o))
DeleteZoneBringing(o) ==
    Store!DeleteZoneBringing(o) /\ Witness(Endpoints)

Init == StoreInit /\ WitnessInit

Modes == {"atomic", "independent"}

Planning ==
    \/ OpenPlan
    \/ \E g \in Generations, e \in Endpoints, empty \in BOOLEAN :
          StageRecordSets(g, e, IF empty THEN NoAddress ELSE g)
    \/ \E g \in Generations : SealPlan(g)

Enacting ==
    \/ \E g \in Generations, es \in SUBSET Endpoints, mode \in Modes : EnactPlan(g, es, mode)
    \/ \E e \in Endpoints, to \in Generations : RollBack(e, to)
    \/ \E e \in Endpoints : PutRecordSets(e)

Deleting == \E e \in Endpoints : DeleteRecordSets(e)

CleaningUp ==
    \/ \E keep \in Keeps, expired \in {0} \cup Generations : CleanUp(keep, expired)
    \/ \E g \in Generations : AbandonPlan(g)

Zoning == CreateZone \/ DeleteZone

Next == Planning \/ Enacting \/ Deleting \/ CleaningUp \/ Zoning

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Further specifications add external providers, freezes, guard settings or *)
(* granted overrides.  Each adds only one of these, to keep its models     *)
(* small.                                                                  *)

Claiming ==
    \/ \E t \in Targets, g \in Generations : ClaimEnactment(t, g)
    \/ \E t \in Targets, g \in Generations : ClaimExpires(t, g)
    \/ \E t \in Targets, g \in Generations, es \in SUBSET Endpoints :
          ReportEnactment(t, g, es)
    \/ \E t \in Targets : ForgetTarget(t)

ClaimsSpec == Init /\ [][Planning \/ Enacting \/ CleaningUp \/ Claiming]_vars

Forgetting == \E es \in SUBSET Endpoints : ForgetDeleted(es)

ForgettingSpec ==
    Init /\ [][Planning \/ Enacting \/ Deleting \/ CleaningUp \/ Claiming \/ Forgetting]_vars

Subjects == {{StoreItself}, {ZoneItself}} \cup (SUBSET Endpoints \ {{}})

Freezing ==
    \/ \E subjects \in Subjects : Freeze(subjects)
    \/ \E subjects \in Subjects : Unfreeze(subjects)
    \/ \E e \in Endpoints, to \in Generations : RollBackAndFreeze(e, to)

FreezeSpec == Init /\ [][Planning \/ Enacting \/ Deleting \/ Zoning \/ Freezing]_vars

Setting ==
    \/ \E s \in EndpointsAndZone, least \in 0..2 : SetGuards(s, least)
    \/ \E limit \in 0..HistoryLength : SetHistoryLimit(limit)

SettingsSpec == Init /\ [][Planning \/ Enacting \/ Deleting \/ Zoning \/ Setting]_vars

Scopes    == {EndpointsAndZone} \cup {{e} : e \in Endpoints}
Overrides == 1..MaxOverrides

Overriding ==
    \/ \E at \in Scopes, uses \in 1..2 : GrantOverride(at, uses)
    \/ \E o \in Overrides : RevokeOverride(o)
    \/ \E o \in Overrides : OverrideRunsOut(o)
    \/ \E g \in Generations, es \in SUBSET Endpoints, mode \in Modes, o \in Overrides :
          EnactPlanBringing(g, es, mode, o)
    \/ \E e \in Endpoints, to \in Generations, o \in Overrides : RollBackBringing(e, to, o)
    \/ \E e \in Endpoints, o \in Overrides : DeleteRecordSetsBringing(e, o)
    \/ \E o \in Overrides : DeleteZoneBringing(o)

(* In this specification, only an override that was granted can empty a    *)
(* name.                                                                   *)
OverridesSpec == Init /\ [][Planning \/ Enacting \/ CreateZone \/ Overriding]_vars

(* A rollback needs three generations.  This specification has no plans,   *)
(* so its model can afford four.                                           *)
Repairing(e) ==
    \/ PutRecordSets(e) \/ DeleteRecordSets(e)
    \/ Freeze({e}) \/ Unfreeze({e}) \/ SetGuards(e, 2) \/ GrantOverride({e}, 1)
    \/ \E to \in Generations : RollBack(e, to) \/ RollBackAndFreeze(e, to) \/ RollBackBringing(e, to, 1)

RollBackSpec == Init /\ [][\E e \in Endpoints : Repairing(e)]_vars

(* Enactors name no override here.  Some overrides are granted for         *)
(* enactors, and some are not.                                             *)
Granting ==
    \/ \E at \in Scopes : GrantOverride(at, 1)
    \/ \E at \in Scopes : GrantForEnactors(at, 1)
    \/ \E o \in Overrides : OverrideRunsOut(o)
    \/ \E g \in Generations, es \in SUBSET Endpoints, mode \in Modes : EnactPlan(g, es, mode)

EnactorOverridesSpec == Init /\ [][Planning \/ Granting]_vars

(* Each override is granted for one plan.                                  *)
GrantingForPlans ==
    \/ \E g \in Generations : GrantForPlan(Endpoints, g)
    \/ \E o \in Overrides : OverrideRunsOut(o)
    \/ \E g \in Generations, es \in SUBSET Endpoints, mode \in Modes : EnactPlan(g, es, mode)

PlanOverridesSpec == Init /\ [][Planning \/ GrantingForPlans]_vars

(* This specification has all these features together.  To keep its model  *)
(* small, freezes, guards and overrides are only for single names.         *)
Together(e) ==
    \/ Repairing(e) \/ GrantForEnactors({e}, 1) \/ OverrideRunsOut(1) \/ DeleteRecordSetsBringing(e, 1)
    \/ \E g \in Generations : EnactPlanBringing(g, {e}, "independent", 1)

TogetherSpec == Init /\ [][Next \/ Claiming \/ Forgetting \/ \E e \in Endpoints : Together(e)]_vars

(* A cleanup deletes plans, and removes their entries from the histories   *)
(* too.  The store does not do this.                                       *)
CleanUpWithHistory(keep) ==
    LET doomed == Store!Deletable(keep, 0) IN
    /\ Store!Deleted(doomed)
    /\ endpoints' = [e \in DOMAIN endpoints |->
          [endpoints[e] EXCEPT !.history = SelectSeq(@, LAMBDA old : old.generation \notin doomed)]]
    /\ UNCHANGED <<lastGeneration, zone, stopVars, limitVars, leaveVars, outerVars>>
    /\ Witness({})

TrimmingSpec == Init /\ [][Planning \/ Enacting \/ \E keep \in Keeps : CleanUpWithHistory(keep)]_vars

Symmetry == Permutations(Endpoints)

-----------------------------------------------------------------------------
(* Promise 4 is that the store never gets stuck.  A plan can be opened     *)
(* while generations are left, an open plan can be sealed, a sealed plan   *)
(* can be enacted where it is the newest and was not rolled back, an entry *)
(* of a history can be restored, and a freeze can be ended.                *)
NoWedge ==
    /\ Store!CanDraw => ENABLED Store!OpenPlan
    /\ \A g \in Open : Covers(g) # {} => ENABLED Store!SealPlan(g)
    /\ zone.exists => \A g \in Sealed, e \in Endpoints :
          (WantedAt(g, e) /\ Store!GuardsPass(e, plans[g].content[e]) /\ ~IsFrozen(e))
          => IsAmong(rejections, e, plans[g].content[e]) \/ ENABLED Store!EnactPlan(g, {e}, "atomic")
    /\ Store!CanDraw => \A e \in DOMAIN endpoints : \A i \in DOMAIN endpoints[e].history :
          LET old == endpoints[e].history[i] IN
          (Store!KeepsAnswering(e, old.content) /\ ~IsFrozenForAll(e))
          => Store!Holds(e, old.content) \/ ENABLED Store!RollBack(e, old.generation)
    /\ \A s \in frozen : ENABLED Store!Unfreeze({s})

(* Promise 5 is that an atomic enactment makes the plan live at every name *)
(* that the request lists.                                                 *)
AtomicIsWhole ==
    [][\A g \in Generations, es \in SUBSET Endpoints :
          EnactPlan(g, es, "atomic") => \A e \in es : LiveGeneration(e)' = g]_storeVars

(* Promise 3 for external providers is that cleanup keeps every plan that an *)
(* enactor has claimed.                                                    *)
ClaimedStay == Claimed \subseteq Sealed

(* Cleanup must keep every plan that a target is reported to hold.         *)
HeldStay == HeldSomewhere \subseteq Sealed

(* The generation that the store records for a target must never go back,  *)
(* until the target is forgotten.                                          *)
ReportsForward ==
    [][\A t \in DOMAIN held \cap DOMAIN held' : \A e \in Endpoints :
          HeldBy(t, e)' >= HeldBy(t, e)]_storeVars

(* A name that an operator has frozen must not change, whoever sends the   *)
(* command and whichever override it names.  If a rollback has frozen it,  *)
(* only a rollback or a direct write may change it.  Cleanup goes on, so   *)
(* the store may forget a name that was deleted before.                    *)
FrozenStay ==
    [][\A e \in DOMAIN endpoints : IsFrozen(e) =>
          IF e \notin DOMAIN endpoints' THEN Answer(e) = NoAddress /\ zone' = zone
          ELSE \/ endpoints'[e] = endpoints[e]
               \/ ~IsFrozenForAll(e) /\ LiveGeneration(e)' = Store!Drawn]_storeVars

(* A rollback with a freeze must leave the name frozen, so that the next   *)
(* plan cannot undo it.                                                    *)
RollBackHolds ==
    [][\A e \in Endpoints, to \in Generations :
          RollBackAndFreeze(e, to) => IsFrozen(e)']_storeVars

Least(e) ==
    IF e \in DOMAIN guards THEN guards[e] ELSE IF ZoneItself \in DOMAIN guards THEN guards[ZoneItself] ELSE 0

IsRolledBack(e) == LiveGeneration(e)' = Store!Drawn /\ Answer(e)' < Store!Drawn

(* Whether this step takes a use of an override that covers e, or enacts a *)
(* plan that has taken one.                                                *)
IsOverridden(e) ==
    \E o \in DOMAIN overrides \cap DOMAIN overrides' :
        /\ e \in overrides[o].at /\ ~overrides[o].expired
        /\ overrides'[o].uses < overrides[o].uses \/ LiveGeneration(e)' \in overrides[o].usedBy

(* A new content must have as many addresses as the name's setting         *)
(* requires, or else the zone's setting.  The exceptions are a name that   *)
(* is retired on purpose, one that had too few addresses before and loses  *)
(* none, a rollback, and a write with an override.                         *)
EnoughAddresses ==
    [][\A e \in DOMAIN endpoints' :
          (/\ e \in owed'
           /\ e \in DOMAIN endpoints => endpoints'[e].live # endpoints[e].live) =>
          LET before == AddressesIn(Answer(e))
              after  == AddressesIn(endpoints'[e].live.content)
          IN  \/ after >= Least(e) \/ (before > 0 /\ after >= before) \/ IsOverridden(e)
              \/ IsRolledBack(e)]_storeVars

(* A name may go empty only by taking one use of an override that is in    *)
(* force and covers that name.                                             *)
EndingTakesAUse ==
    [][\A e \in Endpoints : (Answer(e) # NoAddress /\ Answer(e)' = NoAddress) =>
          \E o \in DOMAIN overrides \cap DOMAIN overrides' :
              /\ {e, ZoneItself} \cap Permitted(o) # {}
              /\ overrides'[o].uses < overrides[o].uses]_storeVars

(* An override may lose a use only in a step that empties a name, or gives *)
(* it fewer addresses than min-addresses requires.  A rollback needs no    *)
(* override for the latter.                                                *)
UsesAreForEnding ==
    [][\A o \in DOMAIN overrides \cap DOMAIN overrides' :
          overrides'[o].uses < overrides[o].uses =>
          \E e \in Endpoints : Answer(e)' # Answer(e) /\
              \/ Answer(e)' = NoAddress
              \/ AddressesIn(Answer(e)') < Least(e) /\ ~IsRolledBack(e)]_storeVars

(* If overrides are granted for single plans, only such a plan may empty a *)
(* name.                                                                   *)
OnlyThatPlanEmpties ==
    [][\A e \in Endpoints : (Answer(e) # NoAddress /\ Answer(e)' = NoAddress) =>
          \E o \in DOMAIN overrides : LiveGeneration(e)' \in overrides[o].usedBy]_storeVars

(* An override for enactors must let them enact a plan at every name that  *)
(* it lists, however they divide the plan into slices.                     *)
OverridesReachEnactors ==
    \A g \in Sealed : \A e \in PermittedTo(g) \cap Endpoints :
        WantedAt(g, e) => ENABLED Store!EnactPlan(g, {e}, "independent")

(* Whenever a history changes, its length must be within the limit.        *)
HistoryWithinLimit ==
    [][\A e \in DOMAIN endpoints' :
          (e \in DOMAIN endpoints => endpoints'[e].history # endpoints[e].history) =>
          Len(endpoints'[e].history) <= historyLimit]_storeVars

(* The store must not forget a name while an external provider is known to *)
(* hold an older generation of it.  The deletion of a zone is no plan, so  *)
(* it reaches no provider.                                                 *)
TargetsGetDeletions ==
    \A t \in DOMAIN held, e \in Endpoints \ DOMAIN endpoints :
        highest[e] > zone.floor => HeldBy(t, e) \notin 1..highest[e] - 1

-----------------------------------------------------------------------------
(* The following properties are not promises.  Each one is false on        *)
(* purpose, so that its counterexample shows that the model reaches the    *)
(* state which its comment describes.                                      *)

(* An old content is live under a new generation.                          *)
NothingRolledBack ==
    \A e \in DOMAIN endpoints :
        LET live == endpoints[e].live IN
        live.generation \notin DOMAIN plans
        => live.content \in {NoAddress, live.generation}

(* A retired name is still in the store.                                   *)
NothingRetired == \A e \in DOMAIN endpoints : Answer(e) # NoAddress

(* The store has forgotten a deleted name, and a plan that waits can still *)
(* add it again.                                                           *)
NoneForgottenBeforeItsReturn ==
    \A e \in Endpoints \ DOMAIN endpoints, g \in Sealed : highest[e] > 0 => ~WantedAt(g, e)

(* The content of a deleted plan is live.                                  *)
NothingOutlivesItsPlan ==
    \A e \in DOMAIN endpoints : ~HasStatus(endpoints[e].live.content, "cleaned")

(* A name is live in a zone that was deleted and created again.            *)
NoZoneMadeAgain == zone.exists /\ zone.floor > 0 => endpoints = <<>>

(* A plan is kept only because of a claim.                                 *)
NoneClaimedAlone ==
    \A g \in Claimed : IsWanted(g) \/ g \in HeldSomewhere

(* A plan is kept only because a target holds it.                          *)
NoneHeldAlone ==
    \A g \in HeldSomewhere : IsWanted(g) \/ g \in Claimed

(* A plan waits at a frozen name.                                          *)
NoneHeldUp ==
    \A g \in Sealed, e \in Endpoints : WantedAt(g, e) => ~IsFrozen(e)

(* An override has no uses left.                                           *)
NoneUsedUp == \A o \in DOMAIN overrides : overrides[o].uses > 0

(* A name has fewer addresses than its zone requires.                      *)
NoneBelowItsZone ==
    ZoneItself \in DOMAIN guards => \A e \in DOMAIN endpoints :
        AddressesIn(Answer(e)) \in {0} \cup (guards[ZoneItself]..2)

=============================================================================
