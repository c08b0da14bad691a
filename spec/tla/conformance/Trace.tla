-------------------------------- MODULE Trace --------------------------------
(***************************************************************************)
(* Whether a recorded run of a real node is a run of this specification.   *)
(*                                                                         *)
(* TraceData, made from a trace, holds the state it begins with and a row  *)
(* for every command.  A row is explained if the action of the same name,  *)
(* the very one of Store and Commands, leads to what was recorded, or, for *)
(* a command that changed nothing, if it is no step and Refusals names the *)
(* rules that were recorded.  NotAccepted is false on purpose: a trace is  *)
(* accepted when its end is reached, and else TLC's depth shows the first  *)
(* row that nothing explains.                                              *)
(***************************************************************************)
EXTENDS Commands, TraceData

CONSTANTS
    TellAt    \* the row of which to tell what would have explained it; 0: none

VARIABLES
    at,       \* the row to be explained next
    focus,    \* the zones that the store's variables are about at present
    views     \* zone -> what is kept of it while it is out of focus

traceVars == <<at, focus, views>>

(***************************************************************************)
(* The specification knows one zone; a node has many.  Generations, plans, *)
(* overrides, claims and reports are the store's.  Names and settings are  *)
(* those of the zone in focus, and a row Focus brings another there.  A    *)
(* command about several zones at once sees them as one, which TraceData   *)
(* asks for only where they agree in floor, freeze and settings.           *)
(***************************************************************************)
OnlyOne == Cardinality(focus) = 1

Stored(z) ==
    IF z \notin focus THEN views[z]
    ELSE LET parts == [views[z] EXCEPT
                           !.endpoints = [e \in DOMAIN endpoints \cap Names[z] |-> endpoints[e]],
                           !.frozen = frozen \cap Names[z]]
         IN  IF ~OnlyOne THEN parts
             ELSE [parts EXCEPT
                      !.exists = zone.exists,
                      !.floor  = zone.floor,
                      !.whole  = ZoneItself \in frozen,
                      !.guards = guards,
                      !.limit  = historyLimit]

Focus(zs) ==
    LET one  == CHOOSE z \in zs : TRUE
        here == Stored(one)
        all  == [z \in zs |-> Stored(z)]
    IN
    /\ views' = [z \in DOMAIN views |-> Stored(z)]
    /\ focus' = zs
    /\ endpoints' = [e \in UNION {DOMAIN all[z].endpoints : z \in zs} |->
                        all[ZoneOf[e]].endpoints[e]]
    /\ zone' = [exists |-> here.exists,
                floor  |-> here.floor]
    /\ frozen' = UNION {all[z].frozen : z \in zs}
                 \cup (frozen \cap {StoreItself})
                 \cup (IF here.whole THEN {ZoneItself} ELSE {})
    /\ guards' = [s \in (UNION {DOMAIN all[z].guards : z \in zs} \ {ZoneItself})
                       \cup ({ZoneItself} \cap DOMAIN here.guards) |->
                     IF s = ZoneItself THEN here.guards[s] ELSE all[ZoneOf[s]].guards[s]]
    /\ historyLimit' = here.limit
    /\ UNCHANGED <<lastGeneration, plans, frozenByUndo, rejections, leaveVars, outerVars>>

Unmade == [exists |-> FALSE, floor |-> 0, endpoints |-> <<>>, frozen |-> {}, whole |-> FALSE,
           guards |-> <<>>, limit |-> HistoryLength]

TraceInit ==
    /\ at = 1
    /\ focus = {}
    /\ views = [z \in Zones |-> Unmade]
    /\ lastGeneration = 0
    /\ plans = <<>>
    /\ endpoints = <<>>
    /\ zone = [exists |-> FALSE, floor |-> 0]
    /\ frozen = {}
    /\ frozenByUndo = {}
    /\ rejections = {}
    /\ guards = <<>>
    /\ historyLimit = HistoryLength
    /\ lastOverride = 0
    /\ overrides = <<>>
    /\ claims = {}
    /\ held = <<>>

-----------------------------------------------------------------------------
(* The first rows put together the state that the trace begins with.       *)

Begun(row) ==
    CASE row.do = "KnownStore" ->
           /\ lastGeneration' = row.last
           /\ lastOverride' = row.lastOverride
           /\ frozen' = IF row.storeFrozen THEN {StoreItself} ELSE {}
           /\ frozenByUndo' = row.byUndo
           /\ UNCHANGED <<plans, endpoints, zone, rejections, limitVars, overrides, outerVars,
                          focus, views>>
      [] row.do = "KnownPlan" ->
           /\ plans' = (row.g :> [status |-> row.status, content |-> row.content]) @@ plans
           /\ UNCHANGED <<lastGeneration, endpoints, zone, stopVars, limitVars, leaveVars, outerVars,
                          focus, views>>
      [] row.do = "KnownZone" ->
           /\ views' = [views EXCEPT ![row.z] =
                 [exists    |-> row.exists,
                  floor     |-> row.floor,
                  endpoints |-> IF row.exists THEN row.endpoints ELSE <<>>,
                  frozen    |-> row.cold,
                  whole     |-> row.whole,
                  guards    |-> IF ~row.exists THEN <<>>
                                ELSE IF row.least = 0 THEN row.guards
                                ELSE (ZoneItself :> row.least) @@ row.guards,
                  limit     |-> row.limit]]
           /\ UNCHANGED <<storeVars, focus>>
      [] row.do = "KnownOverride" ->
           /\ overrides' = (row.o :> [at      |-> row.lifts,
                                      uses    |-> row.uses,
                                      expired |-> row.expired,
                                      forEnactors |-> row.forEnactors,
                                      usedBy  |-> row.usedBy]) @@ overrides
           /\ UNCHANGED <<liveVars, stopVars, limitVars, lastOverride, outerVars,
                          focus, views>>
      [] row.do = "KnownTarget" ->
           /\ held' = (row.t :> row.holds) @@ held
           /\ claims' = claims \cup {<<row.t, g>> : g \in row.claimed}
           /\ UNCHANGED <<liveVars, stopVars, limitVars, leaveVars, focus, views>>

-----------------------------------------------------------------------------
(* What contents hold.  Here a content is a number too: 0 holds nothing,   *)
(* and n holds what was put forward for this name under generation n.  How *)
(* much that is, of what guards count, the trace tells.                    *)

KindsOf(e, content) ==
    {k \in DOMAIN Kinds : e \in DOMAIN Kinds[k].of /\ content \in Kinds[k].of[e]}

Holding(e, content) ==
    IF content = NoAddress THEN Kinds[1].holds
    ELSE LET kinds == KindsOf(e, content)
         IN  IF kinds = {} THEN Plenty ELSE Kinds[CHOOSE k \in kinds : TRUE].holds

(* Equal contents have several names where they were put forward again.    *)
TraceHolds(e, content) ==
    /\ e \in DOMAIN endpoints
    /\ \/ endpoints[e].live.content = content
       \/ /\ e \in DOMAIN SameContents
          /\ \E same \in SameContents[e] : {endpoints[e].live.content, content} \subseteq same

(* never-empty asks for all that may not run out.  Where an alias leads is *)
(* not looked into.                                                        *)
TraceKeepsAnswering(e, content) ==
    LET before == Holding(e, Answer(e))
        after  == Holding(e, content)
    IN  \/ ~NeverEmptyGuard
        \/ before.alias
        \/ after.alias
        \/ /\ before.addresses > 0 => after.addresses > 0
           /\ before.servers > 0   => after.servers > 0
           /\ before.answers > 0   => after.answers > 0

TraceHoldsEnough(e, content) ==
    LET before == Holding(e, Answer(e)).addresses
        after  == Holding(e, content).addresses
    IN  \/ ~MinAddressesGuard
        \/ Holding(e, content).alias \/ Holding(e, Answer(e)).alias
        \/ before = 0 /\ after = 0
        \/ after >= LeastAddresses(e)
        \/ before > 0 /\ after >= before

(* The store rejects single record sets, which the digests of a trace do   *)
(* not show.  So a refusal by the rule rolled-back is taken from the       *)
(* record.                                                                 *)
TraceRejecting(more) == {}

(* A zone that holds its apex only, and no address there, is empty.        *)
TraceNothingAnswers ==
    \A e \in DOMAIN endpoints :
        IF e \in Apexes THEN Holding(e, Answer(e)).addresses = 0 ELSE Answer(e) = NoAddress

-----------------------------------------------------------------------------
(* The actions by name.                                                    *)

Named(row) ==
    (IF "wanted" \in DOMAIN row THEN Wanting(row.g)
     ELSE IF row.all THEN Covers(row.g) ELSE row.es) \ row.beyond

Act(row) ==
    CASE row.do = "OpenPlan"         -> OpenPlan
      [] row.do = "StageRecordSets"  -> StageRecordSets(row.g, row.chunk)
      [] row.do = "SealPlan"         -> SealPlan(row.g)
      [] row.do = "EnactPlan"        -> EnactPlan(row.g, Named(row), row.mode)
      [] row.do = "EnactPlanBringing" ->
             EnactPlanBringing(row.g, Named(row), row.mode, row.o)
      [] row.do = "RollBack"         -> RollBackAll(row.es, row.to, FALSE)
      [] row.do = "RollBackBringing" -> RollBackBringing(row.e, row.to, row.o)
      [] row.do = "RollBackAndFreeze" -> RollBackAllAndFreeze(row.es, row.to)
      [] row.do = "RollBackPlan"     -> RollBackPlan(row.g, row.to, FALSE)
      [] row.do = "RollBackPlanAndFreeze" -> RollBackPlanAndFreeze(row.g, row.to)
      [] row.do = "PutRecordSets"    -> PutAll(row.es)
      [] row.do = "DeleteRecordSets" -> DeleteAll(row.es, FALSE)
      [] row.do = "DeleteRecordSetsBringing" -> DeleteRecordSetsBringing(row.e, row.o)
      [] row.do = "CleanUp"          -> CleanUp(row.keep, row.expired)
      [] row.do = "ForgetDeleted"    -> ForgetDeleted(row.es)
      [] row.do = "AbandonPlan"      -> AbandonPlan(row.g)
      [] row.do = "ClaimEnactment"   -> ClaimEnactment(row.t, row.g)
      [] row.do = "ClaimExpires"     -> ClaimExpires(row.t, row.g)
      [] row.do = "ReportEnactment"  -> ReportEnactment(row.t, row.g, row.es)
      [] row.do = "ForgetTarget"     -> ForgetTarget(row.t)
      [] row.do = "Freeze"           -> Freeze(row.subjects)
      [] row.do = "Unfreeze"         -> Unfreeze(row.subjects)
      [] row.do = "EndFreezeOfRollBack" -> row.es \subseteq frozenByUndo /\ Unfreeze(row.es)
      [] row.do = "SetGuards"        -> SetGuards(row.s, row.least)
      [] row.do = "SetHistoryLimit"  -> SetHistoryLimit(row.limit)
      [] row.do = "GrantOverride"    -> GrantOverride(row.lifts, row.uses)
      [] row.do = "GrantForEnactors" -> GrantForEnactors(row.lifts, row.uses)
      [] row.do = "RevokeOverride"   -> RevokeOverride(row.o)
      [] row.do = "OverrideRunsOut"  -> OverrideRunsOut(row.o)
      [] row.do = "CreateZone"       -> CreateZone
      [] row.do = "ImportZone"       -> ImportZone(row.g, FALSE)
      [] row.do = "DeleteZone"       -> DeleteEmptyZone
      [] row.do = "DeleteZoneBringing" -> DeleteZoneBringing(row.o)

WhyNot(row) ==
    CASE row.do = "OpenPlan"         -> WhyNotOpenPlan
      [] row.do = "StageRecordSets"  -> WhyNotStageRecordSets(row.g, row.chunk)
      [] row.do = "SealPlan"         -> WhyNotSealPlan(row.g)
      [] row.do = "EnactPlan"        -> WhyNotEnactPlan(row.g, Named(row), row.mode)
      [] row.do = "EnactPlanBringing" ->
             WhyNotEnactPlanBringing(row.g, Named(row), row.mode, row.o)
      [] row.do = "RollBack"         -> WhyNotRollBackAll(row.es, row.to, FALSE)
      [] row.do = "RollBackBringing" -> WhyNotRollBackBringing(row.e, row.to, row.o)
      [] row.do = "RollBackAndFreeze" -> WhyNotRollBackAllAndFreeze(row.es, row.to)
      [] row.do = "RollBackPlan"     -> WhyNotRollBackPlan(row.g, row.to, FALSE)
      [] row.do = "RollBackPlanAndFreeze" -> WhyNotRollBackPlanAndFreeze(row.g, row.to)
      [] row.do = "PutRecordSets"    -> WhyNotPutAll(row.es)
      [] row.do = "DeleteRecordSets" -> WhyNotDeleteAll(row.es, FALSE)
      [] row.do = "DeleteRecordSetsBringing" -> WhyNotDeleteRecordSetsBringing(row.e, row.o)
      [] row.do = "CleanUp"          -> WhyNotCleanUp(row.keep, row.expired)
      [] row.do = "ForgetDeleted"    -> {}
      [] row.do = "AbandonPlan"      -> WhyNotAbandonPlan(row.g)
      [] row.do = "ClaimEnactment"   -> WhyNotClaimEnactment(row.t, row.g)
      [] row.do = "ClaimExpires"     -> WhyNotClaimExpires(row.t, row.g)
      [] row.do = "ReportEnactment"  -> WhyNotReportEnactment(row.t, row.g, row.es)
      [] row.do = "ForgetTarget"     -> WhyNotForgetTarget(row.t)
      [] row.do = "Freeze"           -> WhyNotFreeze(row.subjects)
      [] row.do = "Unfreeze"         -> WhyNotUnfreeze(row.subjects)
      [] row.do = "EndFreezeOfRollBack" -> {}
      [] row.do = "SetGuards"        -> WhyNotSetGuards(row.s, row.least)
      [] row.do = "SetHistoryLimit"  -> WhyNotSetHistoryLimit(row.limit)
      [] row.do = "GrantOverride"    -> {}
      [] row.do = "GrantForEnactors" -> {}
      [] row.do = "RevokeOverride"   -> WhyNotRevokeOverride(row.o)
      [] row.do = "OverrideRunsOut"  -> WhyNotOverrideRunsOut(row.o)
      [] row.do = "CreateZone"       -> WhyNotCreateZone
      [] row.do = "ImportZone"       -> WhyNotImportZone(row.g, FALSE)
      [] row.do = "DeleteZone"       -> WhyNotDeleteEmptyZone
      [] row.do = "DeleteZoneBringing" -> WhyNotDeleteZoneBringing(row.o)

(* A rule that was recorded for one of several names counts as recorded.   *)
Alike(one, other) ==
    /\ one.rule = other.rule
    /\ one.at = {} <=> other.at = {}
    /\ one.at \subseteq other.at

SameReasons(recorded, specified) ==
    /\ \A r \in recorded : \E s \in specified : Alike(r, s)
    /\ \A s \in specified : \E r \in recorded : Alike(r, s)

-----------------------------------------------------------------------------
(* What was recorded of the state afterwards, and does not fit.            *)

Has(row, field) == field \in DOMAIN row

Unlike(field, fits) == IF fits THEN {} ELSE {field}

EndpointFits(e, told) ==
    /\ e \in DOMAIN endpoints'
    /\ endpoints'[e].live.generation = told.g
    /\ endpoints'[e].live.content \in told.c
    /\ [i \in DOMAIN endpoints'[e].history |-> endpoints'[e].history[i].generation] = told.h

Misfits(row) ==
    UNION {
      Unlike("last_generation", lastGeneration' = row.last),
      IF Has(row, "ends")
      THEN {e \in DOMAIN row.ends : ~EndpointFits(e, row.ends[e])} ELSE {},
      IF Has(row, "status")
      THEN Unlike("plan", /\ row.g \in DOMAIN plans'
                          /\ plans'[row.g].status = row.status) ELSE {},
      IF Has(row, "covers")
      THEN Unlike("contents", /\ DOMAIN plans'[row.g].content = DOMAIN row.covers
                              /\ \A e \in DOMAIN row.covers :
                                    plans'[row.g].content[e] \in row.covers[e]) ELSE {},
      IF Has(row, "cleaned")
      THEN Unlike("cleaned", row.cleaned = {g \in DOMAIN plans : plans'[g] # plans[g]}) ELSE {},
      IF Has(row, "zone") THEN Unlike("zone", zone' = row.zone) ELSE {},
      IF Has(row, "cold") THEN Unlike("frozen", row.cold \subseteq frozen') ELSE {},
      IF Has(row, "thawed") THEN Unlike("frozen", row.thawed \cap frozen' = {}) ELSE {},
      IF Has(row, "limitAfter")
      THEN Unlike("history_limit", historyLimit' = row.limitAfter) ELSE {},
      IF Has(row, "left")
      THEN Unlike("overrides",
             /\ \A o \in DOMAIN overrides' :
                   \/ o \in DOMAIN row.left /\ overrides'[o].uses = row.left[o]
                   \/ o \in DOMAIN overrides /\ overrides'[o].uses = overrides[o].uses
             /\ DOMAIN row.left \subseteq DOMAIN overrides')
      ELSE Unlike("overrides", \A o \in DOMAIN overrides' :
             o \in DOMAIN overrides /\ overrides'[o].uses = overrides[o].uses),
      IF Has(row, "heldAfter")
      THEN Unlike("held", \A e \in DOMAIN row.heldAfter :
             row.heldAfter[e] = IF row.t \in DOMAIN held'
                                THEN IF e \in DOMAIN held'[row.t] THEN held'[row.t][e] ELSE 0
                                ELSE 0) ELSE {},
      IF Has(row, "claimed")
      THEN Unlike("claims", <<row.t, row.g>> \in claims') ELSE {},
      IF Has(row, "forgotten")
      THEN Unlike("overrides", row.forgotten \cap DOMAIN overrides' = {}) ELSE {} }

-----------------------------------------------------------------------------
(* Where the record goes beyond the specification, it is followed, and the *)
(* count of such rows is reported.  Even then nothing goes backwards,      *)
(* nothing frozen changes, and what was live is remembered.                *)

RestAsLogged(row) ==
    /\ frozen' = frozen \cup row.freezes
    /\ frozenByUndo' = IF row.byUndo THEN frozenByUndo \cup (row.freezes \ frozen) ELSE frozenByUndo
    /\ overrides' = [o \in DOMAIN overrides |->
          IF o \in DOMAIN row.left
          THEN [overrides[o] EXCEPT
                   !.uses = row.left[o],
                   !.usedBy = IF overrides[o].forEnactors /\ row.gen \in Sealed
                              THEN @ \cup {row.gen} ELSE @]
          ELSE overrides[o]]
    /\ UNCHANGED <<plans, zone, rejections, limitVars, lastOverride, outerVars>>

(* Only a rollback, an abort and a direct write pass the freeze of a       *)
(* rollback.                                                               *)
IsStopped(e, row) == IF row.repairs THEN IsFrozenForAll(e) ELSE IsFrozen(e)

AsLogged(row) ==
    /\ zone.exists
    /\ row.gen = Drawn \/ HasStatus(row.gen, "sealed")
    /\ \A e \in DOMAIN row.becomes : row.gen > LiveGeneration(e) /\ ~IsStopped(e, row)
    /\ MakeLive(DOMAIN row.becomes, row.gen, LAMBDA e : row.becomes[e])
    /\ lastGeneration' = IF row.gen = Drawn THEN Drawn ELSE lastGeneration
    /\ RestAsLogged(row)

(* The live generation of Store is the fence of Wanted.  A refresh raises  *)
(* only the generation of the answer, which is kept in the field           *)
(* `answered`.                                                             *)
Answered(e) ==
    IF e \in DOMAIN endpoints /\ Has(endpoints[e], "answered") THEN endpoints[e].answered
    ELSE LiveGeneration(e)

(* The rules of Wanted that need no records.  Only the command's own       *)
(* generation can become a fence, an answer changes only under a newer     *)
(* generation, nothing frozen changes, and no refresh empties a name       *)
(* without an override.                                                    *)
MayBecome(e, told, row) ==
    /\ told.fence = LiveGeneration(e) \/ (told.fence = row.gen /\ row.gen > LiveGeneration(e))
    /\ told.g >= told.fence
    /\ IF told.g = Answered(e) THEN Holds(e, told.c)
       ELSE told.g > Answered(e) /\ told.g \in {row.gen} \cup Drawn..row.last
    /\ IsStopped(e, row) => told.fence = LiveGeneration(e)
    /\ IsFrozenForAll(e) => told.g = Answered(e)
    /\ told.fence = LiveGeneration(e) /\ DOMAIN overrides = {} => KeepsAnswering(e, told.c)

(* The entry of e's history for generation g.  The trace lacks the         *)
(* contents of an ALIAS that has changed twice in one command.             *)
PastEntry(e, g) ==
    IF g = Answered(e) THEN [generation |-> g, content |-> Answer(e)]
    ELSE IF KeptOf(e, g) = {} THEN [generation |-> g, content |-> NoAddress]
    ELSE CHOOSE entry \in KeptOf(e, g) : TRUE

(* The store has selected the records from routing policies, or merged     *)
(* them.                                                                   *)
Derived(row) ==
    /\ row.gen \in {0, Drawn} \/ HasStatus(row.gen, "sealed")
    /\ \A e \in DOMAIN row.becomes : MayBecome(e, row.becomes[e], row) = TRUE
    /\ endpoints' = [e \in DOMAIN row.becomes |->
          LET told == row.becomes[e] IN
          [live      |-> [generation |-> told.fence, content |-> told.c],
           answered  |-> told.g,
           history   |-> [i \in DOMAIN told.h |-> PastEntry(e, told.h[i])],
           changedBy |-> IF told.fence = LiveGeneration(e) THEN endpoints[e].changedBy ELSE told.by]]
          @@ endpoints
    /\ row.last >= lastGeneration /\ lastGeneration' = row.last
    /\ RestAsLogged(row)

(* CreateZone has drawn a generation: its apex goes live with it.          *)
ApexGoesLive(row) ==
    /\ row.e \notin DOMAIN endpoints
    /\ lastGeneration > LiveGeneration(row.e)
    /\ MakeLive({row.e}, lastGeneration, LAMBDA e : lastGeneration)
    /\ UNCHANGED <<lastGeneration, plans, zone, stopVars, limitVars, leaveVars, outerVars>>

(* A zone that an import makes.                                            *)
ZoneIsMade ==
    /\ ~zone.exists
    /\ ~ZoneIsFrozen
    /\ zone' = [zone EXCEPT !.exists = TRUE]
    /\ UNCHANGED <<lastGeneration, plans, endpoints, stopVars, limitVars, leaveVars, outerVars>>

-----------------------------------------------------------------------------
(* `beside`: a rule refused that the specification does not have.  Then    *)
(* it may be that nothing here stands in the way.                          *)
Takes(row) ==
    /\ SameReasons(row.why, WhyNot(row))
    /\ IF row.step THEN Act(row)
       ELSE (row.beside \/ ~ENABLED Act(row)) /\ UNCHANGED storeVars
    /\ Misfits(row) = {}

Beginnings == {"KnownStore", "KnownPlan", "KnownZone", "KnownOverride", "KnownTarget"}

Explained(row) ==
    CASE row.do = "Focus"        -> Focus(row.zones)
      [] row.do = "AsLogged"     -> AsLogged(row) /\ Misfits(row) = {} /\ UNCHANGED <<focus, views>>
      [] row.do = "Derived"      -> Derived(row) /\ Misfits(row) = {} /\ UNCHANGED <<focus, views>>
      [] row.do = "ApexGoesLive" -> ApexGoesLive(row) /\ Misfits(row) = {} /\ UNCHANGED <<focus, views>>
      [] row.do = "CleanedAsLogged" ->
             /\ Deleted(row.cleaned)
             /\ overrides' = [o \in DOMAIN overrides \ row.forgotten |-> overrides[o]]
             /\ UNCHANGED <<lastGeneration, endpoints, zone, stopVars, limitVars, lastOverride,
                            outerVars>>
             /\ Misfits(row) = {} /\ UNCHANGED <<focus, views>>
      [] row.do = "UsedAsLogged" ->
             /\ overrides' = [o \in DOMAIN overrides |->
                   IF o \in DOMAIN row.left THEN [overrides[o] EXCEPT !.uses = row.left[o]]
                   ELSE overrides[o]]
             /\ UNCHANGED <<liveVars, stopVars, limitVars, lastOverride, outerVars, focus, views>>
             /\ Misfits(row) = {}
      [] row.do = "ZoneIsMade"   -> ZoneIsMade /\ UNCHANGED <<focus, views>>
      [] row.do \in Beginnings   -> Begun(row)
      [] row.do = "Nothing"      ->
             UNCHANGED storeVars /\ Misfits(row) = {} /\ UNCHANGED <<focus, views>>
      [] OTHER                   -> Takes(row) /\ UNCHANGED <<focus, views>>

(* For the person who asks why a row is not explained.                     *)
Evaluated(what, value) == PrintT("evaluated " \o what \o " " \o ToString(value))

Bridges == {"Focus", "AsLogged", "Derived", "ApexGoesLive", "ZoneIsMade", "Nothing",
             "CleanedAsLogged", "UsedAsLogged"}

Tell(row) ==
    \/ /\ row.do \notin Bridges
       /\ Evaluated("why", WhyNot(row))
       /\ Evaluated("step", ENABLED Act(row))
       /\ FALSE
    \/ /\ IF row.do \in Bridges THEN UNCHANGED storeVars
          ELSE IF row.step THEN Act(row) ELSE UNCHANGED storeVars
       /\ Evaluated("misfits", Misfits(row))
       /\ Evaluated("endpoints", IF Has(row, "ends")
              THEN [e \in DOMAIN row.ends \cap DOMAIN endpoints' \cap Misfits(row)
                       |-> endpoints'[e]]
              ELSE <<>>)
       /\ Evaluated("last", lastGeneration')
       /\ FALSE

TraceNext ==
    /\ at <= Len(Rows)
    /\ at' = at + 1
    /\ \/ Explained(Rows[at])
       \/ at = TellAt /\ Tell(Rows[at])

TraceSpec == TraceInit /\ [][TraceNext]_<<storeVars, traceVars>>

(* The specification has explained every event of the trace.  The property *)
(* is false on purpose, so that TLC reports when it has reached the end.   *)
NotAccepted == at <= Len(Rows)
=============================================================================
