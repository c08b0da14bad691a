---------------------------- MODULE AnswerTrace -----------------------------
(***************************************************************************)
(* Whether the commits, desired states, health states and answers that a   *)
(* real node has recorded are a behaviour of Holdfast.tla.                 *)
(*                                                                         *)
(* AnswerData, made from a trace, has one run for each name, head and      *)
(* health check.  A run begins in Holdfast's initial state, and each row   *)
(* must be a step of the Holdfast action that it names.  Holdfast lets a   *)
(* write have any contents and a name have many answers, so a row must     *)
(* also have the desired state that was asked for, and the answer that     *)
(* Selection.tla selects.  TLC prints each run that reaches its end.       *)
(***************************************************************************)
EXTENDS Selection, AnswerData

CONSTANT
    TellAt      \* 0, or 1 to print why a row is no step

VARIABLES
    run, at,    \* the run, and its next row
    desired,    \* type -> a number for its record set or routing policy
    routed,     \* the types that have pools or an ALIAS
    served,     \* type -> variant -> address -> weight
    past,       \* the numbers that the name has had
    newest, opened, late, head, plans, atomic, covers, contents, commitOf,
    fence, wanted, asOf, answer, down, permitted

recordVars == <<desired, routed, served, past>>

(* "others" stands for all other names of an atomic plan.                  *)
Model == INSTANCE Holdfast WITH
    Names <- {"name", "others"}, Addresses <- TraceValues, MaxPlan <- LastPlan, MaxCommit <- LastCommit

Has(row, field)         == field \in DOMAIN row
Get(row, field, absent) == IF Has(row, field) THEN row[field] ELSE absent

(* A record set that does not exist has the number 0.                      *)
Number(sets, type) == Get(sets, type, 0)

AddressesIn(variants) == [client \in DOMAIN variants |-> DOMAIN variants[client]]
AllAnswered(sets)     == UNION {AllIn(AddressesIn(sets[type])) : type \in DOMAIN sets}

-----------------------------------------------------------------------------
(* The routing policies of the trace take the place of those in Selection. *)
(* A client is the number of its variant.                                  *)

TracePools(definition, client) == TraceDefinitions[definition].variants[client]
TraceAllPools(definition)      == TraceDefinitions[definition].pools
TraceHasRules(definition)      == Len(TraceDefinitions[definition].variants) > 1
TracePrivate(definition)       == TraceDefinitions[definition].private

RECURSIVE Sum(_, _)
Sum(weights, addresses) ==
    IF addresses = {} THEN 0
    ELSE LET one == CHOOSE a \in addresses : TRUE IN weights[one] + Sum(weights, addresses \ {one})

TraceIsEnough(definition, pool, healthy, counted) ==
    /\ healthy # {}
    /\ \E weights \in TraceDefinitions[definition].weights :
          /\ DOMAIN weights = pool
          /\ 100 * Sum(weights, healthy) >= TraceDefinitions[definition].percent * Sum(weights, counted)

-----------------------------------------------------------------------------
(* The desired state.  A row is judged as `how` says: "asked" for a plan   *)
(* or a write, "undo", "refresh", or "given" if it is only followed.       *)

Stays(row, type) == Number(row.desired, type) = Number(desired, type)

(* A put that repeats the answer of a pool keeps the pool, and may change  *)
(* its TTL.  A write of records does not see a pool that has failed closed, *)
(* so that pool may stay or go.                                            *)
IsAsAsked(row, type) ==
    \/ Number(row.desired, type) = Get(row.asked, type, Number(desired, type))
    \/ type \in Get(row, "mayStay", {}) /\ Stays(row, type)
    \/ /\ row.do = "WriteDirectly" /\ type \in routed
       /\ \/ type \in Get(row, "mayStay", {}) /\ type \in Get(row, "routed", {})
          \/ type \notin DOMAIN served /\ Get(row.asked, type, 0) = 0
             /\ (Stays(row, type) \/ type \notin DOMAIN row.desired)

WrongTypes(row) ==
    {type \in DOMAIN desired \cup DOMAIN row.desired \cup DOMAIN Get(row, "asked", <<>>) :
        CASE row.how = "asked"   -> ~IsAsAsked(row, type)
          [] row.how = "undo"    -> Number(row.desired, type) \notin past \cup {0}
          [] row.how = "refresh" -> ~Stays(row, type)
          [] row.how = "given"   -> FALSE}

-----------------------------------------------------------------------------
(* The answer of a record set with pools.                                  *)

Routing(row)       == Get(row, "routing", <<>>)
Variants(routing)  == DOMAIN TraceDefinitions[routing.definition].variants
Nobody(routing)    == [client \in Variants(routing) |-> <<>>]

Previous(routing, type) ==
    Get(routing, "previous", AddressesIn(Get(served, type, Nobody(routing))))

(* An address without a health state counts as healthy if the name has     *)
(* answered with it, or if a person's plan brings it.  An undo trusts the  *)
(* answer that it restores, which the trace does not have.                 *)
Trusts(row, routing) ==
    LET known   == AllAnswered(served) \cup routing.keptOut
        doubted == Unchecked(routing.facts) \ known
    IN  IF Has(row, "restores")
        THEN {known \cup more : more \in IF Cardinality(doubted) <= 8 THEN SUBSET doubted
                                         ELSE {{}, doubted, AllAnswered(row.served)}}
        ELSE {IF Has(row, "manual") THEN known \cup doubted ELSE known}

Choices(row, type, trusted) ==
    LET routing  == Routing(row)[type]
        previous == Previous(routing, type)
    IN  IF /\ Stays(row, type)
           /\ With(routing.facts, "unchecked") # {}
           /\ HasNoVerdict(routing.definition, routing.facts, previous, routing.keptOut)
        THEN [client \in Variants(routing) |-> Step("no-verdict", previous[client])]
        ELSE TLCEval([client \in Variants(routing) |->
                         Choice(routing.definition, client, routing.facts, previous, trusted)])

(* max-removal and velocity keep only addresses that are down or drained,  *)
(* and min-addresses keeps no more than it needs.                          *)
GuardsMayKeep(row, routing, kept, next) ==
    \/ kept \subseteq If(Has(row, "limitsRemovals"), Out(routing.facts))
    \/ Cardinality(next) <= Get(row, "least", 0)

(* Equal weights are left out of an answer.                                *)
HasWeightsOfPool(routing, choice, next) ==
    \/ choice.step \in {"no-verdict", "last-working-answer", "awaiting-checks", "keep-last"}
    \/ \E weights \in TraceDefinitions[routing.definition].weights
                      \cup {TraceDefinitions[routing.definition].ownWeights} :
          /\ choice.addresses \subseteq DOMAIN weights
          /\ \/ \A a \in choice.addresses : next[a] = weights[a]
             \/ \A a, b \in choice.addresses : next[a] = next[b] /\ weights[a] = weights[b]

(* If the selection withdraws the record set, a guard may keep its         *)
(* addresses.  An edit withdraws nothing.                                  *)
IsSelected(row, type) ==
    LET routing  == Routing(row)[type]
        previous == Previous(routing, type)
        next     == Get(row.served, type, Nobody(routing))
    IN  /\ DOMAIN next = Variants(routing)
        /\ \E trusted \in Trusts(row, routing) : \E choices \in {Choices(row, type, trusted)} :
           \A client \in Variants(routing) :
              LET selected == choices[client].addresses
                  kept     == DOMAIN next[client] \ selected
              IN  IF selected = {} /\ row.how # "refresh" THEN kept \subseteq Values(routing.definition)
                  ELSE /\ selected \subseteq DOMAIN next[client] /\ kept \subseteq previous[client]
                       /\ IF selected = {} THEN Has(row, "changed") \/ kept = {}
                                                \/ GuardsMayKeep(row, routing, kept, DOMAIN next[client])
                          ELSE /\ GuardsMayKeep(row, routing, kept, DOMAIN next[client])
                               /\ HasWeightsOfPool(routing, choices[client], next[client])

(* An ALIAS has the answer of its target.  If that target is a CNAME,      *)
(* another ALIAS, empty or outside the store, the ALIAS may only have      *)
(* addresses that it reaches or has had.                                   *)
IsFollowed(row, type) ==
    LET next == AddressesIn(Get(row.served, type, <<>>)) IN
    \E k \in DOMAIN Routing(row)[type].targets :
        LET target == Routing(row)[type].targets[k] IN
        IF Has(target, "reaches")
        THEN AllIn(next) \subseteq target.reaches \cup AllAnswered(served)
        ELSE next = [i \in DOMAIN target.variants |->
                        Follow([client \in Clients |-> target.variants[i]], target.facts)["others"]]

(* An answer stays if a freeze or a guard holds it, if an edit leaves its  *)
(* routing policy alone, or if static records get their first such policy. *)
MayStay(row, type) ==
    /\ Get(row.served, type, <<>>) = Get(served, type, <<>>)
    /\ \/ Has(row, "held")
       \/ row.how # "refresh" /\ Stays(row, type)
       \/ row.do = "EnactPlan" /\ routed = {} /\ AllAnswered(served) # {}

WrongAnswers(row) ==
    {type \in DOMAIN Routing(row) :
        /\ ~MayStay(row, type)
        /\ IF Has(Routing(row)[type], "targets") THEN ~IsFollowed(row, type) ELSE ~IsSelected(row, type)}

-----------------------------------------------------------------------------
(* Holdfast knows no backups, drains or variants.  So an address that its  *)
(* routing policy may pass over counts as down there, unless the name      *)
(* answers with it.  The healthy, undrained members of the default rule's  *)
(* pools never do, except with `fallback` or while checks are awaited.     *)

Pooled(row) == {type \in DOMAIN Routing(row) : Has(Routing(row)[type], "definition")}

Preferred(row, type) ==
    LET routing == Routing(row)[type] IN
    If(/\ row.how = "refresh" \/ ~Stays(row, type)
       /\ Policy(routing.definition) # "fallback" /\ Unchecked(routing.facts) = {},
       AllIn(Pools(routing.definition, 1)) \ Out(routing.facts))

Failing(row) ==
    UNION {With(Routing(row)[type].facts, "down") : type \in Pooled(row)}
    \cup ((Get(row, "wanted", wanted["name"]) \ AllAnswered(row.served))
          \ UNION {Preferred(row, type) : type \in Pooled(row)})

Permitted(row) == If(Has(row, "mayEmpty"), {"name"})

(* Each principal has one vote, which is that of most of its planners.     *)
IsMajority(row) ==
    LET against == {i \in DOMAIN row.votes : 2 * row.votes[i].down > row.votes[i].all}
    IN  row.votes # <<>> => (row.isDown <=> 2 * Cardinality(against) > Len(row.votes))

-----------------------------------------------------------------------------
(* The actions of Holdfast, by name.                                       *)

Change(row)  == ("name" :> row.wanted) @@ IF Has(row, "atomic") THEN "others" :> {} ELSE <<>>
Reached(row) == {"name"} \cup If(Has(row, "whole"), {"others"})

Act(row) ==
    CASE row.do = "OpenPlan"      -> Model!OpenPlan(row.plan)
      [] row.do = "SealPlan"      -> Model!SealPlan(row.plan, row.commit, Change(row), Has(row, "atomic"))
      [] row.do = "OfferCommit"   -> Model!OfferCommit(row.commit)
      [] row.do = "EnactPlan"     -> Model!EnactPlan(row.plan, Reached(row))
      [] row.do = "WriteDirectly" -> Model!WriteDirectly(row.plan, Change(row))
      [] row.do = "ReportHealth"  -> IsMajority(row) /\ Model!ReportHealth(If(row.isDown, {"v1"}))
      [] row.do = "Refresh"       -> Model!Refresh
      [] row.do = "CleanUp"       -> Model!CleanUp({row.plan})

Takes(row) ==
    IF ~Has(row, "served") THEN Act(row) /\ UNCHANGED recordVars
    ELSE /\ WrongTypes(row) = {} /\ WrongAnswers(row) = {}
         /\ answer' = [answer EXCEPT !["name"] = AllAnswered(row.served)]
         /\ Act(row)
         /\ desired' = row.desired /\ routed' = Get(row, "routed", {}) /\ served' = row.served
         /\ past' = past \cup {row.desired[type] : type \in DOMAIN row.desired} \cup Get(row, "earlier", {})

-----------------------------------------------------------------------------
(* For the person who asks why a row is no step.                           *)

Tell(isBroken, rule, detail) ==
    IF isBroken THEN PrintT("broken " \o ToString(run) \o " " \o rule \o " " \o ToString(detail)) ELSE TRUE

Expected(row, type) ==
    LET choices == Choices(row, type, CHOOSE trusted \in Trusts(row, Routing(row)[type]) : TRUE)
    IN  IF type \in Pooled(row) THEN [client \in DOMAIN choices |-> choices[client].addresses] ELSE <<>>

TellWhyNot(row) ==
    LET new     == IF Has(row, "served") THEN AllAnswered(row.served) ELSE answer["name"]
        all     == Get(row, "wanted", wanted["name"])
        commit  == Get(row, "commit", 0)
        enacts  == row.do = "EnactPlan"
        changes == new # answer["name"]
    IN  /\ PrintT("stopped " \o ToString(run) \o " " \o ToString(at))
        /\ Tell(commit # 0 /\ ~Model!IsNotOlder(commit), "IsNotOlder", {})
        /\ Tell(commit # 0 /\ Has(row, "plan") /\ ~Model!SawTheHead(row.plan), "SawTheHead", {})
        /\ Tell(enacts /\ row.plan \notin plans, "EnactPlan", {})
        /\ Tell(enacts /\ ~Model!PassesFence(row.plan, "name"), "PassesFence", {})
        /\ Tell(enacts /\ ~Model!IsWhole(row.plan, Reached(row)), "IsWhole", {})
        /\ Tell(changes /\ ~Model!KeepsAnswering("name", new), "KeepsAnswering", answer["name"])
        /\ Tell(changes /\ ~Model!PrefersHealthy(all, new), "PrefersHealthy", new)
        /\ Tell(changes /\ ~(new \subseteq all), "MayAnswer", new \ all)
        /\ Tell(Has(row, "votes") /\ ~IsMajority(row), "IsMajority", {})
        /\ Has(row, "served") =>
              /\ Tell(WrongTypes(row) # {}, "IsAsAsked", WrongTypes(row))
              /\ \A type \in WrongAnswers(row) :
                    Tell(TRUE, IF type \in Pooled(row) THEN "IsSelected" ELSE "IsFollowed", Expected(row, type))

-----------------------------------------------------------------------------
TraceInit ==
    /\ run \in DOMAIN Runs /\ at = 1
    /\ desired = <<>> /\ routed = {} /\ served = <<>> /\ past = {}
    /\ Model!Init

(* Before a name changes, the model learns its permission and its health.  *)
TraceNext ==
    /\ UNCHANGED run
    /\ IF at > Len(Runs[run]) THEN PrintT("ended " \o ToString(run)) /\ FALSE
       ELSE \E row \in {Runs[run][at]} :
            IF Has(row, "served") /\ permitted # Permitted(row)
            THEN Model!Permit(Permitted(row)) /\ UNCHANGED <<at, recordVars>>
            ELSE IF Has(row, "served") /\ down # Failing(row)
            THEN Model!ReportHealth(Failing(row)) /\ UNCHANGED <<at, recordVars>>
            ELSE \/ Takes(row) /\ at' = at + 1
                 \/ IF TellAt # 0 /\ ~ENABLED Takes(row) THEN TellWhyNot(row) = FALSE /\ FALSE ELSE FALSE

TraceSpec == TraceInit /\ [][TraceNext]_<<run, at, recordVars, Model!vars>>

(* A run has one state for each of these values, so TLC need not hash the  *)
(* others.                                                                 *)
Progress == <<run, at, permitted, down>>

(* Every step of a run must keep the promises of Holdfast.                 *)
KeepsPromises ==
    /\ Model!ForwardOnly /\ Model!PlannedOrNew /\ Model!NoOlderCommit /\ Model!NeverEmpty
    /\ Model!SafeCleanup /\ Model!WholePlans /\ Model!NoDeadAnswer

(* The model has explained the first run to its end.  The property is      *)
(* false on purpose, so that TLC reports when it gets there.               *)
NotAccepted == run = 1 => at <= Len(Runs[1])
=============================================================================
