------------------------------- MODULE Refusals -------------------------------
(***************************************************************************)
(* The reasons for which the store refuses a command.  For every command   *)
(* of Commands, an operator here gives the rules that forbid it in the     *)
(* present state.                                                          *)
(*                                                                         *)
(* Store defines when a command is accepted, but a client must also get    *)
(* the right reason when it is not.  A refusal consists of a rule and the  *)
(* names to which it applies.  It has no names if it applies to the        *)
(* command as a whole.                                                     *)
(***************************************************************************)
EXTENDS Store

Because(rule)        == {[rule |-> rule, at |-> {}]}
BecauseAt(rule, e)   == {[rule |-> rule, at |-> {e}]}
BecauseOf(rule, es)  == {[rule |-> rule, at |-> es]}

(* The refusal for a plan that does not have the status which a command    *)
(* needs.                                                                  *)
WrongStatus(g, wanted) ==
    IF g \notin DOMAIN plans THEN Because("plan-not-found")
    ELSE IF plans[g].status = wanted THEN {}
    ELSE IF plans[g].status = "cleaned" THEN Because("plan-cleaned")
    ELSE IF wanted = "open" THEN Because("plan-not-open")
    ELSE Because("plan-not-sealed")

-----------------------------------------------------------------------------
(* Planning *)

WhyNotOpenPlan ==
    IF ~HasRoomForOpen THEN Because("too-many-open-plans")
    ELSE IF ~HasRoomForSealed THEN Because("too-many-plans")
    ELSE {}

WhyNotPlanGoesIdle(g) == {}

(* If a chunk repeats names, the refusal gives the first of them.          *)
WhyNotStageRecordSets(g, chunk) ==
    LET again == Covers(g) \cap DOMAIN chunk IN
    IF ~HasStatus(g, "open") THEN WrongStatus(g, "open")
    ELSE IF again # {} THEN BecauseOf("endpoint-twice", again)
    ELSE {}

(* Sealing a sealed plan counts as a repeated request, and is not refused. *)
WhyNotSealPlan(g) ==
    IF HasStatus(g, "sealed") THEN {}
    ELSE IF ~HasStatus(g, "open") THEN WrongStatus(g, "open")
    ELSE IF Covers(g) = {} THEN Because("plan-empty")
    ELSE {}

-----------------------------------------------------------------------------
(* Making contents live *)

(* The names at which the guards are lifted, which are all or none.        *)
Lifted(override) == IF override THEN EndpointsAndZone ELSE {}

(* No override lifts a freeze.  The refusal names every guard that         *)
(* refuses.                                                                *)
WhyNotGuarded(e, content, lifted) ==
    IF IsFrozenForAll(e) THEN BecauseAt("frozen", e)
    ELSE IF e \in lifted THEN {}
    ELSE UNION {IF KeepsAnswering(e, content) THEN {} ELSE BecauseAt("never-empty", e),
                IF HoldsEnough(e, content) THEN {} ELSE BecauseAt("min-addresses", e)}

(* The rules that forbid plan g at e, in the order in which the store      *)
(* checks them.                                                            *)
WhyNotAt(g, e, lifted) ==
    IF e \notin Covers(g) THEN BecauseAt("not-in-plan", e)
    ELSE IF ~zone.exists THEN BecauseAt("no-such-zone", e)
    ELSE IF AlreadyLive(g, e) THEN {}
    ELSE IF g <= LiveGeneration(e) THEN BecauseAt("stale-generation", e)
    ELSE IF IsFrozen(e) THEN BecauseAt("frozen", e)
    ELSE IF IsAmong(rejections, e, plans[g].content[e]) THEN BecauseAt("rolled-back", e)
    ELSE WhyNotGuarded(e, plans[g].content[e], lifted)

(* The refusal lists every name that is refused, not only the first.  This *)
(* also applies to an independent enactment, in which other names go live. *)
WhyNotEnact(g, es, lifted) ==
    IF ~HasStatus(g, "sealed") THEN WrongStatus(g, "sealed")
    ELSE UNION {WhyNotAt(g, e, lifted) : e \in es}

WhyNotEnactPlan(g, es, mode)           == WhyNotEnact(g, es, LiftedFor(g))
WhyNotEnactPlanOverriding(g, es, mode) == WhyNotEnact(g, es, Lifted(TRUE))

WhyNotWhole(g, lifted) ==
    IF ~HasStatus(g, "sealed") THEN WrongStatus(g, "sealed")
    ELSE WhyNotEnact(g, Covers(g), lifted)

WhyNotEnactWholePlan(g, mode, override) == WhyNotWhole(g, Lifted(override) \cup LiftedFor(g))

(* The names that wait for g, and that no newer plan lists.                *)
Wanting(g) == IF HasStatus(g, "sealed") THEN {e \in Covers(g) : WantedAt(g, e)} ELSE {}

WhyNotEnactWanted(g, mode) == WhyNotEnactPlan(g, Wanting(g), mode)

WhyNotImportZone(g, override) ==
    IF ZoneIsFrozen THEN Because("frozen")
    ELSE IF HasStatus(g, "sealed") /\ ~zone.exists THEN Because("zone-needs-name-server")
    ELSE WhyNotWhole(g, Lifted(override))

Previous == 0    \* as a destination: what was live before

(* The places in Kept(e) at which `to` is found.                           *)
Places(e, to) ==
    {i \in DOMAIN Kept(e) : IF to = Previous THEN i = 2 ELSE Kept(e)[i].generation = to}

(* The content a rollback of e to `to` would bring back.                   *)
Before(e, to) == Recall(Kept(e)[CHOOSE i \in Places(e, to) : TRUE], e)

WhyNotBack(e, to, lifted) ==
    IF Places(e, to) = {} THEN BecauseAt("not-in-history", e)
    ELSE IF Holds(e, Before(e, to)) THEN {}
    ELSE WhyNotGuarded(e, Before(e, to), lifted) \ BecauseAt("min-addresses", e)

(* Those of es at which a rollback to `to` would change something.         *)
Changing(es, to) == {e \in es : ~Holds(e, Before(e, to))}

(* Whether a later plan has brought the content of plan g to e while g     *)
(* waited there.                                                           *)
IsCarried(g, e) ==
    /\ e \in Covers(g) /\ Holds(e, plans[g].content[e])
    /\ endpoints[e].changedBy > g /\ endpoints[e].changedBy \in DOMAIN plans
    /\ endpoints[e].history # <<>> /\ endpoints[e].history[1].generation < g

(* The names that g has changed, and that nothing has changed since.       *)
(* Undo.tla adds the plans that g repeats, and the contents that an undo   *)
(* has brought back.                                                       *)
LiveFrom(g) ==
    {e \in DOMAIN endpoints :
        endpoints[e].changedBy = g \/ IsCarried(g, e) \/ (~RestatedStay /\ LiveGeneration(e) = g)}

(* The names that g has yet to change.                                     *)
Unreached(g) ==
    {e \in Covers(g) : zone.exists /\ g > LiveGeneration(e) /\ plans[g].content[e] # Answer(e)}

(* Whether e had no address before its last change, as far as its history  *)
(* shows.                                                                  *)
IsAdded(e) ==
    IF endpoints[e].history = <<>> THEN historyLimit > 0 ELSE endpoints[e].history[1].content = NoAddress

(* The names that the rollback of plan g restores.  The names that the     *)
(* plan has added stay, because never-empty would refuse the whole command *)
(* for them.                                                               *)
Restored(g, to) == {e \in LiveFrom(g) : ~(AddedNamesStay /\ to = Previous /\ IsAdded(e))}

WhyNotRollBackAll(es, to, override) ==
    LET missing == {e \in es : Places(e, to) = {}}
    IN  UNION {WhyNotBack(e, to, Lifted(override)) : e \in IF missing = {} THEN es ELSE missing}

WhyNotRollBackAllAndFreeze(es, to) == WhyNotRollBackAll(es, to, FALSE)

WhyNotRollBack(e, to)          == WhyNotBack(e, to, {})
WhyNotRollBackAndFreeze(e, to) == WhyNotBack(e, to, {})

WhyNotFrom(g) ==
    IF HasStatus(g, "cleaned") THEN {} ELSE WrongStatus(g, "sealed")

WhyNotRollBackPlan(g, to, override) ==
    LET es      == Restored(g, to)
        ofNames == WhyNotRollBackAll(es, to, override)
    IN  IF WhyNotFrom(g) # {} THEN WhyNotFrom(g)
        ELSE IF ofNames # {} \/ Changing(es, to) # {} THEN ofNames
        ELSE IF \E e \in Unreached(g) : ~IsAmong(rejections, e, plans[g].content[e]) THEN {}
        ELSE IF LiveFrom(g) = es THEN Because("not-live")
        ELSE UNION {BecauseAt("not-in-history", e) : e \in LiveFrom(g) \ es}

WhyNotRollBackPlanAndFreeze(g, to) == WhyNotRollBackPlan(g, to, FALSE)

WhyNotPutAll(es) ==
    IF zone.exists THEN UNION {WhyNotGuarded(e, Drawn, {}) : e \in es}
    ELSE UNION {BecauseAt("no-such-zone", e) : e \in es}

WhyNotPutRecordSets(e) == WhyNotPutAll({e})

(* A name without an address has nothing to lose.                          *)
WhyNotDeleteAll(es, override) ==
    UNION {WhyNotGuarded(e, NoAddress, Lifted(override))
           : e \in {e \in es : Answer(e) # NoAddress}}

(* Whether generation g is live at e and has an address.                   *)
HasLive(e, g) == Answer(e) # NoAddress /\ LiveGeneration(e) = g

WhyNotTransact(e, g, es) ==
    IF HasLive(e, g) THEN WhyNotPutAll(es) ELSE WhyNotDeleteAll(es, FALSE)

WhyNotDeleteRecordSets(e) == WhyNotDeleteAll({e}, TRUE)

-----------------------------------------------------------------------------
(* External providers *)

WhyNotClaimEnactment(t, g) == WrongStatus(g, "sealed")

WhyNotClaimExpires(t, g) == {}

WhyNotReportEnactment(t, g, es) ==
    IF ~HasStatus(g, "sealed") THEN WrongStatus(g, "sealed")
    ELSE UNION {IF e \notin Covers(g) THEN BecauseAt("not-in-plan", e)
                ELSE IF g < HeldBy(t, e) THEN BecauseAt("stale-report", e)
                ELSE {} : e \in es}

WhyNotForgetTarget(t) == IF t \in DOMAIN held THEN {} ELSE Because("no-such-target")

-----------------------------------------------------------------------------
(* Freezing, guards and limits *)

WhyNotAbout(rule, subjects) ==
    UNION {IF s \in Endpoints THEN BecauseAt(rule, s) ELSE Because(rule) : s \in subjects}

WhyNotFreeze(subjects)   == WhyNotAbout("already-frozen", subjects \cap (frozen \ frozenByUndo))
WhyNotUnfreeze(subjects) == WhyNotAbout("not-frozen", subjects \ frozen)

WhyNotInZone == IF zone.exists THEN {} ELSE Because("no-such-zone")

WhyNotSetGuards(s, least)     == WhyNotInZone
WhyNotSetHistoryLimit(limit)  == WhyNotInZone

-----------------------------------------------------------------------------
(* Overrides.  A command that names an override which is not in force is   *)
(* refused before any other check, even if it does not need that override. *)

WhyNotInForce(o) ==
    IF o \notin DOMAIN overrides THEN Because("override-unknown")
    ELSE IF overrides[o].expired THEN Because("override-expired")
    ELSE IF overrides[o].uses = 0 THEN Because("override-used-up")
    ELSE {}

WhyNotRevokeOverride(o) ==
    IF o \in DOMAIN overrides THEN {} ELSE Because("override-unknown")

WhyNotOverrideRunsOut(o) == {}

WhyNotEnactPlanBringing(g, es, mode, o) ==
    IF WhyNotInForce(o) # {} THEN WhyNotInForce(o)
    ELSE WhyNotEnact(g, es, overrides[o].at \cup LiftedFor(g))

WhyNotRollBackBringing(e, to, o) ==
    IF WhyNotInForce(o) # {} THEN WhyNotInForce(o)
    ELSE WhyNotBack(e, to, overrides[o].at)

WhyNotDeleteRecordSetsBringing(e, o) ==
    IF WhyNotInForce(o) # {} THEN WhyNotInForce(o)
    ELSE IF Answer(e) = NoAddress THEN {}
    ELSE WhyNotGuarded(e, NoAddress, overrides[o].at)

-----------------------------------------------------------------------------
(* Cleaning up, zones *)

WhyNotCleanUp(keep, expired) == {}

WhyNotAbandonPlan(g) ==
    IF g \notin DOMAIN plans THEN Because("plan-not-found")
    ELSE IF HasStatus(g, "cleaned") THEN {}
    ELSE IF g \in Claimed \cup HeldSomewhere THEN Because("plan-needed")
    ELSE {}

WhyNotCreateZone ==
    IF zone.exists THEN Because("zone-exists")
    ELSE IF ZoneIsFrozen THEN Because("frozen")
    ELSE {}

(* A freeze of the zone or of anything in it prevents its deletion.        *)
WhyNotRemoveZone(lifted) ==
    IF ~zone.exists THEN Because("no-such-zone")
    ELSE IF frozen # {} THEN Because("frozen")
    ELSE IF NothingAnswers \/ ZoneItself \in lifted THEN {}
    ELSE Because("zone-not-empty")

WhyNotDeleteZone      == WhyNotRemoveZone(Lifted(TRUE))
WhyNotDeleteEmptyZone == WhyNotRemoveZone(Lifted(FALSE))

WhyNotDeleteZoneBringing(o) ==
    IF WhyNotInForce(o) # {} THEN WhyNotInForce(o) ELSE WhyNotRemoveZone(overrides[o].at)
=============================================================================
