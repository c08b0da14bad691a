-------------------------------- MODULE Store --------------------------------
(***************************************************************************)
(* The store's commands for plans and static records.  Each command is one *)
(* action, with the same name as in the Java state machine.  Wanted.tla    *)
(* has the names whose answers follow health checks and drains.            *)
(*                                                                         *)
(* An accepted command is a step.  A refused command changes nothing, so   *)
(* it is not a step.  This module does not say who sends a command, when,  *)
(* or how often.  The modules that use it add the clients, which may be    *)
(* slow, late or forgetful.                                                *)
(*                                                                         *)
(* Identifiers such as Fence and SpareWanted are the switches of           *)
(* Rules.tla.  All of them are TRUE except in the configurations that      *)
(* switch one off on purpose.                                              *)
(***************************************************************************)
EXTENDS State

CanDraw == lastGeneration < MaxGeneration
Drawn   == lastGeneration + 1

-----------------------------------------------------------------------------
(* The plans that are deleted, by CleanUp or to make space for another     *)
(* plan.                                                                   *)

(* The newest `keep` sealed plans.  Sealed is bound to `all` for speed:    *)
(* TLC evaluates a bound variable once but a definition at each use, and a *)
(* trace can have 1000 plans.                                              *)
NewestSealed(keep) ==
    UNION {{g \in all : Cardinality({h \in all : h > g}) < keep} : all \in {Sealed}}

(* The sealed plans that cleanup must keep.                                *)
Spared(keep) ==
    UNION { NewestSealed(keep),
            IF SpareWanted  THEN {g \in Sealed : IsWanted(g)} ELSE {},
            IF SpareClaimed THEN Claimed       ELSE {},
            IF SpareHeld    THEN HeldSomewhere ELSE {},
            IF NeededOnly   THEN {} ELSE LiveSomewhere \cup Remembered }

(* The open plans to which nothing was added for the idle time.  The store *)
(* gives them up only when the number of open plans has reached a limit.   *)
GivenUp ==
    LET open == Cardinality(Open)
        full == open >= OpenLimit \/ open >= OpenOfCallerLimit
    IN  IF full THEN IdlePlans ELSE {}

(* The plans that a cleanup with this policy would delete now: sealed      *)
(* plans that nothing needs, and open plans that were never finished.      *)
(* Older plans were opened earlier, so the expired plans are all those up  *)
(* to the generation `expired`.                                            *)
Deletable(keep, expired) ==
    (Sealed \ Spared(keep)) \cup GivenUp \cup {g \in Open : g <= expired}

(* The plans that OpenPlan deletes at the limit of sealed plans.  It takes *)
(* the oldest plans that nothing needs, until there is space for one more. *)
Surplus ==
    LET cleanable == Sealed \ Spared(0)
        tooMany   == Cardinality(Sealed) - SealedLimit + 1
    IN  IF tooMany > 0
        THEN {g \in cleanable : Cardinality({h \in cleanable : h < g}) < tooMany}
        ELSE {}

(* The store keeps the generation of a deleted plan, but not its content.  *)
PlansWithout(generations) ==
    [g \in DOMAIN plans |->
        IF g \in generations THEN [status |-> "cleaned", content |-> <<>>] ELSE plans[g]]

Deleted(generations) == plans' = PlansWithout(generations)

-----------------------------------------------------------------------------
(* Planning *)

HasRoomForOpen ==
    LET open == Cardinality(Open \ GivenUp)
    IN  open < OpenLimit /\ open < OpenOfCallerLimit

HasRoomForSealed == Cardinality(Sealed) < SealedLimit \/ Surplus # {}

(* A planner opens a plan and gets the next generation.  It does this      *)
(* before it reads its sources, so the plan of a slow planner has an old   *)
(* generation.                                                             *)
\* Step: A planner opens plan {lastGeneration'}
OpenPlan ==
    /\ CanDraw
    /\ HasRoomForOpen
    /\ HasRoomForSealed
    /\ lastGeneration' = Drawn
    /\ plans' = PlansWithout(GivenUp \cup Surplus)
                @@ (Drawn :> [status |-> "open", content |-> <<>>])
    /\ UNCHANGED <<endpoints, zone, stopVars, limitVars, leaveVars, outerVars>>

(* A planner adds record sets to an open plan.  A chunk is a function from *)
(* some names to their contents.  A plan lists each name only once.        *)
StageRecordSets(g, chunk) ==
    /\ g \in Open \/ (~SealIsFinal /\ g \in Sealed)
    /\ SealIsFinal => Covers(g) \cap DOMAIN chunk = {}
    /\ plans' = [plans EXCEPT ![g].content = chunk @@ @,
                              ![g].status = IF @ = "idle" THEN "open" ELSE @]
    /\ UNCHANGED <<lastGeneration, endpoints, zone, stopVars, limitVars, leaveVars, outerVars>>

(* An open plan becomes idle, because nothing was added to it for a while. *)
PlanGoesIdle(g) ==
    /\ g \in Open \ IdlePlans
    /\ plans' = [plans EXCEPT ![g].status = "idle"]
    /\ UNCHANGED <<lastGeneration, endpoints, zone, stopVars, limitVars, leaveVars, outerVars>>

(* A planner seals its plan, which can then be enacted.                    *)
\* Step: A planner seals plan {g}
SealPlan(g) ==
    /\ g \in Open
    /\ Covers(g) # {}
    /\ plans' = [plans EXCEPT ![g].status = "sealed"]
    /\ UNCHANGED <<lastGeneration, endpoints, zone, stopVars, limitVars, leaveVars, outerVars>>

-----------------------------------------------------------------------------
(* Making contents live *)

(* The guard never-empty.  Like every guard, it compares with what is live *)
(* at the moment of the write, and never with what a planner saw earlier.  *)
KeepsAnswering(e, content) ==
    NeverEmptyGuard => (Answer(e) # NoAddress => content # NoAddress)

(* The guard min-addresses.  A name that already has too few addresses may *)
(* keep that number or gain some, but may not lose any.                    *)
HoldsEnough(e, content) ==
    LET before == AddressesIn(Answer(e))
        after  == AddressesIn(content)
    IN  \/ ~MinAddressesGuard
        \/ before = 0 /\ after = 0
        \/ after >= LeastAddresses(e)
        \/ before > 0 /\ after >= before

GuardsPass(e, content) == KeepsAnswering(e, content) /\ HoldsEnough(e, content)

(* Whether a freeze prevents a plan at e, and whether it prevents even a   *)
(* rollback or a direct write.                                             *)
IsHeldUp(e)       == FrozenInWrite /\ IsFrozen(e)
IsRepairHeldUp(e) == FrozenInWrite /\ IsFrozenForAll(e)

(* The live entry of e and then its history, newest first.                 *)
Kept(e) ==
    IF e \notin DOMAIN endpoints THEN <<>>
    ELSE <<endpoints[e].live>> \o endpoints[e].history

(* The history that e will have once a new content is live.                *)
Past(e) ==
    LET most == IF HistoryLimited THEN historyLimit ELSE HistoryLength
    IN  SubSeq(Kept(e), 1, IF Len(Kept(e)) < most THEN Len(Kept(e)) ELSE most)

(* Whether this content is already live at e.                              *)
Holds(e, content) == e \in DOMAIN endpoints /\ endpoints[e].live.content = content

(* The generation that last changed the content of e, after g has written  *)
(* `content` there.  It is 0 for a name that has never had an address.     *)
ChangedBy(e, g, content) ==
    IF Holds(e, content)
    THEN IF ChangeOutlivesRestating THEN endpoints[e].changedBy ELSE 0
    ELSE IF e \notin DOMAIN endpoints /\ content = NoAddress THEN 0
    ELSE g

(* Makes generation g live at the names es.  A name whose content stays    *)
(* the same gets the new generation, but no new entry in its history.      *)
MakeLive(es, g, ContentAt(_)) ==
    endpoints' = [e \in DOMAIN endpoints \cup es |->
        IF e \in es
        THEN [live    |-> [generation |-> g, content |-> ContentAt(e)],
              history |-> IF OnlyChanges /\ Holds(e, ContentAt(e))
                          THEN endpoints[e].history ELSE Past(e),
              changedBy |-> ChangedBy(e, g, ContentAt(e))]
        ELSE endpoints[e]]

AlreadyLive(g, e) == e \in DOMAIN endpoints /\ LiveGeneration(e) = g

(* Whether plan g may go live at e: it must pass the fence, the freezes,   *)
(* the rejections and the guards.  An override lifts the guards at the     *)
(* names `lifted`.                                                         *)
AcceptsLifting(g, e, lifted) ==
    /\ zone.exists
    /\ e \in Covers(g)
    /\ IF Fence /\ OneStep THEN g > LiveGeneration(e) ELSE ~AlreadyLive(g, e)
    /\ ~IsHeldUp(e)
    /\ RejectedIsRefused => ~IsAmong(rejections, e, plans[g].content[e])
    /\ e \in lifted \/ GuardsPass(e, plans[g].content[e])
    /\ NoPredecessor \/ e \notin DOMAIN endpoints \/ LiveGeneration(e) \in Sealed

Accepts(g, e) == AcceptsLifting(g, e, {})

Enactable(g) == g \in Sealed \/ (~SealedOnly /\ g \in Open)

(* An atomic enactment changes all names of es or none.  An independent    *)
(* enactment judges each name by itself.  A name at which g is already     *)
(* live needs no change, and does not count as refused.                    *)
EnactLifting(g, es, mode, lifted) ==
    /\ Enactable(g)
    /\ LET accepted == {e \in es : AcceptsLifting(g, e, lifted)} IN
        /\ accepted # {}
        /\ (mode = "atomic" /\ WholePlans) =>
              \A e \in es \ accepted : AlreadyLive(g, e)
        /\ MakeLive(accepted, g, LAMBDA e : plans[g].content[e])
        /\ rejections' = {r \in rejections : r.at \in accepted => r.plan >= g}
    /\ UNCHANGED <<lastGeneration, plans, zone, freezeVars, limitVars, lastOverride, outerVars>>

(* The names at which override o lifts the guards.                         *)
LiftedBy(o) == IF OverrideScope THEN overrides[o].at ELSE EndpointsAndZone

(* Whether an earlier slice of plan g has already taken a use of override  *)
(* o.                                                                      *)
HasUsed(g, o) == OneUseAPlan /\ g \in overrides[o].usedBy

(* The overrides that an enactment of g may use without naming them.       *)
Offered(g) ==
    {o \in DOMAIN overrides :
        /\ EnactmentsBring
        /\ OnlyMarked => overrides[o].forEnactors
        /\ OverrideExpires => ~overrides[o].expired
        /\ OverrideUses => overrides[o].uses > 0 \/ HasUsed(g, o)}

LiftedFor(g) == UNION {LiftedBy(o) : o \in Offered(g)}

(* The override that plan g uses at e.  It is the oldest of those that g   *)
(* has already used, or else the oldest of all that apply.                 *)
Taken(g, e) ==
    LET all  == {o \in Offered(g) : e \in LiftedBy(o)}
        used == {o \in all : HasUsed(g, o)}
        best == IF used # {} THEN used ELSE all
    IN  CHOOSE o \in best : \A other \in best : o <= other

(* Override o after plan g has used it.  An override for enactors loses    *)
(* one use for each plan that needs it, however many slices that plan has. *)
UsedByPlan(g, o) ==
    IF ~OverrideConsumed \/ HasUsed(g, o) THEN overrides[o]
    ELSE [overrides[o] EXCEPT
             !.uses = @ - 1,
             !.usedBy = IF overrides[o].forEnactors THEN (@ \cap Sealed) \cup {g} ELSE @]

(* Takes the uses that an enactment of g at es needs.  The client has      *)
(* named the overrides `named`, which lift the guards at the names         *)
(* `lifted`.  These overrides are used before any others.                  *)
UseForPlan(g, es, named, lifted) ==
    IF DOMAIN overrides = {} THEN UNCHANGED overrides
    ELSE LET needing == {e \in es : /\ AcceptsLifting(g, e, lifted \cup LiftedFor(g))
                                    /\ ~Accepts(g, e)}
             used    == (IF needing \cap lifted # {} THEN named ELSE {})
                        \cup {Taken(g, e) : e \in needing \ lifted}
         IN  overrides' = [o \in DOMAIN overrides |->
                              IF o \in used THEN UsedByPlan(g, o) ELSE overrides[o]]

(* An enactor makes a sealed plan live at some of its names.  The store    *)
(* compares the generations and writes in this one step.                   *)
\* Step: An enactor enacts plan {g} at {es}
EnactPlan(g, es, mode) ==
    /\ EnactLifting(g, es, mode, LiftedFor(g))
    /\ UseForPlan(g, es, {}, {})

(* The entries of e, live or in its history, that have generation g.       *)
KeptOf(e, g) == {Kept(e)[i] : i \in {i \in DOMAIN Kept(e) : Kept(e)[i].generation = g}}

(* The rejections of the live contents of es, as far as plans have brought *)
(* these contents.                                                         *)
RejectionsOfLive(es) ==
    {[at |-> e, content |-> Answer(e), plan |-> endpoints[e].changedBy]
     : e \in {e \in es : endpoints[e].changedBy \in DOMAIN plans}}

(* A rejection ends when a person writes its content.                      *)
Unwritten(rejected, es, ContentAt(_)) == {r \in rejected : r.at \in es => r.content # ContentAt(r.at)}

(* The rejections after a rollback has added `more`.                       *)
Rejecting(more) == rejections \cup {r \in more : ~IsAmong(rejections, r.at, r.content)}

FreezeAgainstPlans(es) == frozen' = frozen \cup es /\ frozenByUndo' = frozenByUndo \cup es

(* A rollback makes an old content live under a new generation, in a       *)
(* single step, and rejects the content that it replaces.  It needs        *)
(* neither the old plan nor an enactor, and never-empty is its only guard. *)
(* If the old content is live already, nothing happens.                    *)
RollBackLifting(e, to, lifted) ==
    /\ CanDraw
    /\ ~IsRepairHeldUp(e)
    /\ \E old \in KeptOf(e, to) :
        /\ ~Holds(e, Recall(old, e))
        /\ e \in lifted \/ KeepsAnswering(e, Recall(old, e))
        /\ MakeLive({e}, IF RollBackDraws THEN Drawn ELSE to, LAMBDA x : Recall(old, x))
        /\ rejections' = Unwritten(Rejecting(RejectionsOfLive({e})), {e}, LAMBDA x : Recall(old, x))
    /\ lastGeneration' = IF RollBackDraws THEN Drawn ELSE lastGeneration
    /\ UNCHANGED <<plans, zone, limitVars, lastOverride, outerVars>>

(* An operator rolls a name back to an earlier content, under a new        *)
(* generation.                                                             *)
\* Step: An operator rolls {e} back to generation {to}
RollBack(e, to) ==
    /\ RollBackLifting(e, to, {})
    /\ UNCHANGED <<freezeVars, overrides>>

(* An operator rolls a name back and freezes it.  The freeze keeps a later *)
(* plan from undoing the rollback unnoticed.                               *)
RollBackAndFreeze(e, to) ==
    /\ RollBackLifting(e, to, {})
    /\ FreezeAgainstPlans(IF RollBackFreezes THEN {e} ELSE {})
    /\ UNCHANGED overrides

(* A client writes a name directly, under a new generation.  This has the  *)
(* effect of opening, sealing and enacting a plan in one step.             *)
\* Step: A client puts records at {e} as generation {lastGeneration'}
PutRecordSets(e) ==
    /\ CanDraw
    /\ zone.exists
    /\ ~IsRepairHeldUp(e)
    /\ GuardsPass(e, Drawn)
    /\ MakeLive({e}, Drawn, LAMBDA x : Drawn)
    /\ lastGeneration' = Drawn
    /\ UNCHANGED <<plans, zone, stopVars, limitVars, leaveVars, outerVars>>

(* Removes the addresses of a name at which the guards are lifted.  The    *)
(* name itself stays, because its generation must outlive its records: the *)
(* fence has to refuse a late plan after a retirement too.                 *)
MakeEmpty(e) ==
    /\ CanDraw
    /\ Answer(e) # NoAddress
    /\ ~IsRepairHeldUp(e)
    /\ IF RetiredStay
       THEN MakeLive({e}, Drawn, LAMBDA x : NoAddress)
       ELSE endpoints' = [x \in DOMAIN endpoints \ {e} |-> endpoints[x]]
    /\ lastGeneration' = Drawn
    /\ rejections' = Unwritten(rejections, {e}, LAMBDA x : NoAddress)
    /\ UNCHANGED <<plans, zone, freezeVars, limitVars, lastOverride, outerVars>>

(* An operator retires a name on purpose.  This action assumes that the    *)
(* necessary override was granted.                                         *)
\* Step: An operator deletes {e}
DeleteRecordSets(e) ==
    /\ MakeEmpty(e)
    /\ UNCHANGED overrides

-----------------------------------------------------------------------------
(* Cleaning up *)

Clean(generations) ==
    /\ generations # {}
    /\ Deleted(generations)
    /\ UNCHANGED <<lastGeneration, endpoints, zone, stopVars, limitVars, leaveVars, outerVars>>

(* The overrides that have expired.                                        *)
RunOut == {o \in DOMAIN overrides : overrides[o].expired}

(* The store deletes the plans that nothing needs.  It chooses and deletes *)
(* them in one step, so no plan can go live in between.  It also forgets   *)
(* the overrides that have expired.                                        *)
CleanUp(keep, expired) ==
    /\ Deletable(keep, expired) # {} \/ RunOut # {}
    /\ Deleted(Deletable(keep, expired))
    /\ overrides' = [o \in DOMAIN overrides \ RunOut |-> overrides[o]]
    /\ UNCHANGED <<lastGeneration, endpoints, zone, stopVars, limitVars, lastOverride, outerVars>>

(* The deleted names that the store may forget once the plans `cleaned`    *)
(* are gone.  The fence of a forgotten name falls back to the floor of its *)
(* zone, so no plan may be left that the name's own generation would have  *)
(* stopped.  An external provider that holds or is getting an older        *)
(* generation must still get the deletion.                                 *)
Forgettable(cleaned) ==
    {e \in DOMAIN endpoints :
        LET deleted == endpoints[e].live.generation IN
        /\ Answer(e) = NoAddress
        /\ OpenPlansRemember => \A g \in Open \ cleaned : g > deleted
        /\ SealedPlansRemember => \A g \in Sealed \ cleaned : e \in Covers(g) => g > deleted
        /\ \A g \in Claimed : g >= deleted
        /\ TargetsRemember => \A t \in DOMAIN held : HeldBy(t, e) \notin 1..deleted - 1}

EndpointsWithout(es) == [e \in DOMAIN endpoints \ es |-> endpoints[e]]

(* The store forgets some deleted names.  It does this as a part of        *)
(* another command, such as a cleanup.                                     *)
ForgetDeleted(es) ==
    /\ es # {}
    /\ es \subseteq Forgettable({})
    /\ endpoints' = EndpointsWithout(es)
    /\ UNCHANGED <<lastGeneration, plans, zone, stopVars, limitVars, leaveVars, outerVars>>

(* A client gives up one plan, which may be open or sealed.                *)
\* Step: A client abandons plan {g}
AbandonPlan(g) ==
    /\ g \in Open \cup Sealed
    /\ SpareClaimed => g \notin Claimed
    /\ SpareHeld => g \notin HeldSomewhere
    /\ Clean({g})

-----------------------------------------------------------------------------
(* External providers *)

(* What target t has reported.  The empty function records only that the   *)
(* target exists.                                                          *)
Known(t) == IF t \in DOMAIN held THEN held[t] ELSE <<>>

(* An enactor claims a plan for an external provider.  Cleanup keeps the   *)
(* plan for as long as the claim lasts.                                    *)
ClaimEnactment(t, g) ==
    /\ HasStatus(g, "sealed")
    /\ claims' = claims \cup {<<t, g>>}
    /\ held' = (t :> Known(t)) @@ held
    /\ UNCHANGED <<liveVars, stopVars, limitVars, leaveVars>>

(* A claim expires.                                                        *)
ClaimExpires(t, g) ==
    /\ <<t, g>> \in claims
    /\ claims' = claims \ {<<t, g>>}
    /\ UNCHANGED <<liveVars, stopVars, limitVars, leaveVars, held>>

(* An enactor reports which plan an external provider holds.  The store    *)
(* ignores a report that is older than the one it has.                     *)
ReportEnactment(t, g, es) ==
    /\ HasStatus(g, "sealed")
    /\ LET newer == {e \in es \cap Covers(g) :
                        IF ReportForward THEN g > HeldBy(t, e) ELSE g # HeldBy(t, e)} IN
        /\ newer # {}
        /\ held' = (t :> ([e \in newer |-> g] @@ Known(t))) @@ held
    /\ UNCHANGED <<liveVars, stopVars, limitVars, leaveVars, claims>>

(* An operator makes the store forget a target, with its claims and        *)
(* reports.                                                                *)
ForgetTarget(t) ==
    /\ t \in DOMAIN held
    /\ claims' = {claim \in claims : claim[1] # t}
    /\ held' = [x \in DOMAIN held \ {t} |-> held[x]]
    /\ UNCHANGED <<liveVars, stopVars, limitVars, leaveVars>>

-----------------------------------------------------------------------------
(* Freezes.  The subject of a freeze is the store, the zone, or some       *)
(* names.  A name can be frozen even if nothing is live there.             *)

(* An operator freezes names, the zone or the store.  That replaces the    *)
(* freeze of a rollback.                                                   *)
\* Step: An operator freezes {subjects}
Freeze(subjects) ==
    /\ subjects \cap frozen \subseteq frozenByUndo
    /\ frozen' = frozen \cup subjects
    /\ frozenByUndo' = frozenByUndo \ subjects
    /\ UNCHANGED <<liveVars, rejections, limitVars, leaveVars, outerVars>>

(* An operator ends a freeze.                                              *)
\* Step: An operator unfreezes {subjects}
Unfreeze(subjects) ==
    /\ subjects \subseteq frozen
    /\ frozen' = frozen \ subjects
    /\ frozenByUndo' = frozenByUndo \ subjects
    /\ UNCHANGED <<liveVars, rejections, limitVars, leaveVars, outerVars>>

-----------------------------------------------------------------------------
(* Guards and limits *)

(* An operator sets the guard min-addresses for the zone or for a name.    *)
(* The value 0 removes the setting.                                        *)
SetGuards(s, least) ==
    /\ zone.exists
    /\ guards' = IF least = 0 THEN [x \in DOMAIN guards \ {s} |-> guards[x]]
                 ELSE (s :> least) @@ guards
    /\ UNCHANGED <<liveVars, stopVars, historyLimit, leaveVars, outerVars>>

(* An operator sets the length of the history.  Each name drops the        *)
(* entries beyond that limit at its next change.                           *)
SetHistoryLimit(limit) ==
    /\ zone.exists
    /\ historyLimit' = limit
    /\ UNCHANGED <<liveVars, stopVars, guards, leaveVars, outerVars>>

-----------------------------------------------------------------------------
(* Overrides.  An override lifts the guards at the names that it lists.    *)
(* If it also lists ZoneItself, it allows the deletion of the zone.        *)

Grant(at, uses, forEnactors) ==
    /\ lastOverride' = lastOverride + 1
    /\ overrides' = overrides @@
          (lastOverride' :> [at |-> at, uses |-> uses, expired |-> FALSE,
                             forEnactors |-> forEnactors, usedBy |-> {}])
    /\ UNCHANGED <<liveVars, stopVars, limitVars, outerVars>>

(* An operator grants an override, which a change has to name in order to  *)
(* use it.                                                                 *)
GrantOverride(at, uses) == Grant(at, uses, FALSE)

(* An operator grants an override that every enactment may use without     *)
(* naming it.                                                              *)
GrantForEnactors(at, uses) == Grant(at, uses, TRUE)

(* An operator grants an override for the sealed plan g.  That plan has    *)
(* the only use from the start.  The code also counts the other plans from *)
(* the same version of the files as g.                                     *)
GrantForPlan(at, g) ==
    /\ g \in Sealed
    /\ lastOverride' = lastOverride + 1
    /\ overrides' = overrides @@
          (lastOverride' :> [at |-> at, uses |-> IF OnlyThatPlan THEN 0 ELSE 1,
                             expired |-> FALSE, forEnactors |-> TRUE, usedBy |-> {g}])
    /\ UNCHANGED <<liveVars, stopVars, limitVars, outerVars>>

(* An operator revokes an override.                                        *)
RevokeOverride(o) ==
    /\ o \in DOMAIN overrides
    /\ overrides' = [x \in DOMAIN overrides \ {o} |-> overrides[x]]
    /\ UNCHANGED <<liveVars, stopVars, limitVars, lastOverride, outerVars>>

(* An override expires.                                                    *)
OverrideRunsOut(o) ==
    /\ o \in DOMAIN overrides
    /\ ~overrides[o].expired
    /\ overrides' = [overrides EXCEPT ![o].expired = TRUE]
    /\ UNCHANGED <<liveVars, stopVars, limitVars, lastOverride, outerVars>>

(* Whether a change may use override o.                                    *)
InForce(o) ==
    /\ o \in DOMAIN overrides
    /\ OverrideUses => overrides[o].uses > 0
    /\ OverrideExpires => ~overrides[o].expired

(* A change takes one use, however many of its names need the override.    *)
(* It takes none if no guard would have refused the change.                *)
Use(o, needed) ==
    overrides' = IF (needed \/ ~OnlyNeededUses) /\ OverrideConsumed
                 THEN [overrides EXCEPT ![o].uses = @ - 1] ELSE overrides

(* A client enacts a plan, and names an override.                          *)
EnactPlanBringing(g, es, mode, o) ==
    /\ InForce(o)
    /\ EnactLifting(g, es, mode, LiftedBy(o) \cup LiftedFor(g))
    /\ UseForPlan(g, es, {o}, LiftedBy(o))

(* An operator rolls a name back, and names an override.                   *)
RollBackBringing(e, to, o) ==
    /\ InForce(o)
    /\ RollBackLifting(e, to, LiftedBy(o))
    /\ Use(o, \E old \in KeptOf(e, to) : ~KeepsAnswering(e, Recall(old, e)))
    /\ UNCHANGED freezeVars

(* An operator retires a name, and names an override.                      *)
DeleteRecordSetsBringing(e, o) ==
    /\ InForce(o)
    /\ e \in LiftedBy(o)
    /\ MakeEmpty(e)
    /\ Use(o, TRUE)

-----------------------------------------------------------------------------
(* Zones *)

(* An operator creates the zone.  Its apex takes a generation of its own.  *)
CreateZone ==
    /\ ~zone.exists
    /\ ~ZoneIsFrozen
    /\ CanDraw
    /\ lastGeneration' = Drawn
    /\ zone' = [zone EXCEPT !.exists = TRUE]
    /\ UNCHANGED <<plans, endpoints, stopVars, limitVars, leaveVars, outerVars>>

(* Deleting a zone removes its names, and their generations with them.     *)
(* The floor takes their place: no plan up to that generation can go live  *)
(* in the zone if it is created again.  The settings of the zone are       *)
(* removed too.  A freeze of any kind prevents the deletion.               *)
RemoveZone ==
    /\ zone.exists
    /\ FrozenInDeletion => frozen = {}
    /\ zone' = [exists |-> FALSE, floor |-> IF ZoneFloor THEN lastGeneration ELSE 0]
    /\ endpoints' = <<>>
    /\ guards' = <<>>
    /\ historyLimit' = HistoryLength
    /\ rejections' = {}
    /\ UNCHANGED <<lastGeneration, plans, freezeVars, lastOverride, outerVars>>

(* An operator deletes the zone.  This action assumes that the necessary   *)
(* override was granted.                                                   *)
DeleteZone ==
    /\ RemoveZone
    /\ UNCHANGED overrides

(* An operator deletes the zone, and names an override.                    *)
DeleteZoneBringing(o) ==
    /\ InForce(o)
    /\ NothingAnswers \/ ZoneItself \in LiftedBy(o)
    /\ RemoveZone
    /\ Use(o, ~NothingAnswers)
=============================================================================
