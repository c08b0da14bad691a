-------------------------------- MODULE State --------------------------------
(***************************************************************************)
(* The variables of the store, and the operators that read them.           *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets, TLC, Rules

CONSTANTS
    Endpoints,        \* the names that plans and commands can change
    MaxGeneration,    \* how many generations a run may allocate
    HistoryLength     \* how many earlier contents an endpoint remembers

(* The limits on plans, with the values that the Java state machine has.   *)
(* A model that needs to reach a limit replaces it with a small number.    *)
OpenLimit         == 1024    \* open plans in all
OpenOfCallerLimit == 64      \* open plans of one client; these models have only one
SealedLimit       == 2000    \* sealed plans, when another plan is opened

VARIABLES
    lastGeneration,   \* the last generation that was allocated
    plans,            \* generation -> [status, content], for each plan ever opened
    endpoints,        \* endpoint -> [live, history, changedBy], once something is live
    zone,             \* [exists, floor]: the one zone that contains all endpoints
    frozen,           \* what is frozen: endpoints, ZoneItself, StoreItself
    frozenByUndo,     \* those of these endpoints that a rollback has frozen
    rejections,       \* the contents that no plan may bring: [at, content, plan]
    guards,           \* where min-addresses is set -> the least number
    historyLimit,     \* how many earlier contents the zone's endpoints keep now
    lastOverride,     \* how many overrides were granted
    overrides,        \* id -> [at, uses, expired, forEnactors, usedBy];
                      \* an override leaves when it is revoked or cleaned up
    claims,           \* <<target, generation>>: claims that have not expired
    held              \* target -> endpoint -> the generation reported to be there;
                      \* a target appears with its first claim or report

freezeVars == <<frozen, frozenByUndo>>
stopVars   == <<freezeVars, rejections>>

liveVars  == <<lastGeneration, plans, endpoints, zone>>
limitVars == <<guards, historyLimit>>
leaveVars == <<lastOverride, overrides>>
outerVars == <<claims, held>>
storeVars == <<liveVars, stopVars, limitVars, leaveVars, outerVars>>

Generations == 1..MaxGeneration

ZoneItself  == "zone"     \* the whole zone, or its apex
StoreItself == "store"

EndpointsAndZone == Endpoints \cup {ZoneItself}

(* A content is a number that stands for the record sets of a name.        *)
(* Content 0 has no address, and content n has the addresses that          *)
(* generation n first proposed.                                            *)
NoAddress == 0
Contents  == {NoAddress} \cup Generations

(* Odd contents have two addresses and even contents have one, so that the *)
(* guard min-addresses has something to count.                             *)
AddressesIn(content) == IF content = NoAddress THEN 0 ELSE 1 + (content % 2)

Lives     == [generation : Generations, content : Contents]

StoreInit ==
    /\ lastGeneration = 0
    /\ plans = <<>>
    /\ endpoints = <<>>
    /\ zone = [exists |-> TRUE, floor |-> 0]
    /\ frozen = {}
    /\ frozenByUndo = {}
    /\ rejections = {}
    /\ guards = <<>>
    /\ historyLimit = HistoryLength
    /\ lastOverride = 0
    /\ overrides = <<>>
    /\ claims = {}
    /\ held = <<>>

StoreTypeOK ==
    /\ lastGeneration \in 0..MaxGeneration
    /\ DOMAIN plans \subseteq 1..lastGeneration
    /\ \A g \in DOMAIN plans :
        /\ plans[g].status \in {"open", "idle", "sealed", "cleaned"}
        /\ DOMAIN plans[g].content \subseteq Endpoints
        /\ \A e \in DOMAIN plans[g].content : plans[g].content[e] \in Contents
    /\ DOMAIN endpoints \subseteq Endpoints
    /\ \A e \in DOMAIN endpoints :
        /\ endpoints[e].live \in Lives
        /\ endpoints[e].changedBy \in 0..MaxGeneration
        /\ Len(endpoints[e].history) <= HistoryLength
        /\ \A i \in DOMAIN endpoints[e].history : endpoints[e].history[i] \in Lives
    /\ zone.exists \in BOOLEAN
    /\ zone.floor \in 0..lastGeneration
    /\ ~zone.exists => endpoints = <<>>
    /\ frozen \subseteq EndpointsAndZone \cup {StoreItself}
    /\ frozenByUndo \subseteq frozen \cap Endpoints
    /\ rejections \subseteq [at : Endpoints, content : Contents, plan : Generations]
    /\ DOMAIN guards \subseteq EndpointsAndZone
    /\ \A s \in DOMAIN guards : guards[s] \in Nat \ {0}
    /\ historyLimit \in 0..HistoryLength
    /\ DOMAIN overrides \subseteq 1..lastOverride
    /\ \A o \in DOMAIN overrides :
        /\ overrides[o].at \subseteq EndpointsAndZone
        /\ overrides[o].uses \in Nat
        /\ overrides[o].expired \in BOOLEAN
        /\ overrides[o].forEnactors \in BOOLEAN
        /\ overrides[o].usedBy \subseteq 1..lastGeneration
    /\ \A claim \in claims : claim[1] \in DOMAIN held /\ claim[2] \in 1..lastGeneration
    /\ \A t \in DOMAIN held :
        /\ DOMAIN held[t] \subseteq Endpoints
        /\ \A e \in DOMAIN held[t] : held[t][e] \in 1..lastGeneration

-----------------------------------------------------------------------------
(* An idle plan is an open plan to which nothing was added for a long      *)
(* time.                                                                   *)
HasStatus(g, status) ==
    /\ g \in DOMAIN plans
    /\ \/ plans[g].status = status
       \/ status = "open" /\ plans[g].status = "idle"

Sealed    == {g \in DOMAIN plans : plans[g].status = "sealed"}
Open      == {g \in DOMAIN plans : plans[g].status \in {"open", "idle"}}
IdlePlans == {g \in DOMAIN plans : plans[g].status = "idle"}
Covers(g) == DOMAIN plans[g].content

(* The generation that a change of e must exceed.  For a name at which     *)
(* nothing was live yet, this is the floor of its zone.                    *)
LiveGeneration(e) ==
    IF e \in DOMAIN endpoints THEN endpoints[e].live.generation
    ELSE IF zone.exists THEN zone.floor
    ELSE 0

(* The content of a live or earlier entry of e.  The store keeps it by     *)
(* value, in the entry itself.  Without that rule, the entry only points   *)
(* to its plan, and has no content once cleanup has deleted the plan.      *)
Recall(entry, e) ==
    IF LiveByValue \/ entry.generation \notin DOMAIN plans THEN entry.content
    ELSE IF e \in Covers(entry.generation) THEN plans[entry.generation].content[e]
    ELSE NoAddress

(* The content with which a query for e is answered.                       *)
Answer(e) ==
    IF e \in DOMAIN endpoints THEN Recall(endpoints[e].live, e) ELSE NoAddress

(* A plan is wanted at e while it is the newest sealed plan that covers e, *)
(* and is newer than what is live there.                                   *)
WantedAt(g, e) ==
    /\ e \in Covers(g)
    /\ g > LiveGeneration(e)
    /\ \A h \in DOMAIN plans : h > g /\ plans[h].status = "sealed" => e \notin Covers(h)

IsWanted(g) ==
    g \in DOMAIN plans /\ plans[g].status = "sealed" /\ \E e \in Covers(g) : WantedAt(g, e)

NothingAnswers == \A e \in Endpoints : Answer(e) = NoAddress

(* A freeze of the store includes the zone, and a freeze of the zone       *)
(* includes its names.                                                     *)
ZoneIsFrozen == {ZoneItself, StoreItself} \cap frozen # {}
IsFrozen(e)  == e \in frozen \/ ZoneIsFrozen

(* The freeze of a rollback stops only plans.  An operator's own freeze    *)
(* stops every change.                                                     *)
IsFrozenForAll(e) == e \in frozen \ frozenByUndo \/ ZoneIsFrozen

IsAmong(rejected, e, content) == \E r \in rejected : r.at = e /\ r.content = content

(* The value of min-addresses at e.  The name's own setting takes          *)
(* precedence over that of the zone.                                       *)
LeastAddresses(e) ==
    IF e \in DOMAIN guards /\ NearerWins THEN guards[e]
    ELSE IF ZoneItself \in DOMAIN guards THEN guards[ZoneItself]
    ELSE IF e \in DOMAIN guards THEN guards[e]
    ELSE 0

(* The generation that target t was last reported to hold at e.            *)
HeldBy(t, e) ==
    IF t \in DOMAIN held THEN IF e \in DOMAIN held[t] THEN held[t][e] ELSE 0 ELSE 0

HeldSomewhere == UNION { {held[t][e] : e \in DOMAIN held[t]} : t \in DOMAIN held }
Claimed       == {claim[2] : claim \in claims}

LiveSomewhere == {endpoints[e].live.generation : e \in DOMAIN endpoints}

(* The generations that are in the history of some name.                   *)
Remembered ==
    UNION { {endpoints[e].history[i].generation : i \in DOMAIN endpoints[e].history}
            : e \in DOMAIN endpoints }
=============================================================================
