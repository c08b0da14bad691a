------------------------------ MODULE Selection ------------------------------
(***************************************************************************)
(* How the answer of a name follows from its routing policy and from the   *)
(* facts.  This module has no variables.  The other modules of this        *)
(* directory use its operators in every write, undo, refresh and preview.  *)
(*                                                                         *)
(* The facts have three fields.  `health` gives each address its health    *)
(* state, which is "up" or "down", or else "unchecked" or "no check".      *)
(* `old` has the addresses whose health states no planner reports any      *)
(* more.  `drain` gives each address NoDrain, Gentle or Forced.  An answer *)
(* gives each client a set of addresses.                                   *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets, TLC, Rules

Clients   == {"europe", "others"}
Addresses == 1..5

NoDrain == 0
Gentle  == 1
Forced  == 2

Record(policy, pools)   == [policy |-> policy, others |-> pools, europe |-> pools, own |-> pools[1]]
Regional(policy)        == [Record(policy, <<{1, 2}>>) EXCEPT !.europe = <<{3}>>]
WithSorryPage(record)   == [record EXCEPT !.own = {5}]

(* The routing policies that a name can have.  Each has a failure policy,  *)
(* the pools of each client in the order of preference, and the default    *)
(* answer.  "static" stands for records without a check.                   *)
Definitions ==
       "usual"             :> Record("fail-open", <<{1, 2}, {3}>>)
    @@ "weighted"          :> Record("fail-open", <<{1, 2, 3}, {4}>>)
    @@ "wide"              :> Record("fail-open", <<{1, 2, 3}>>)
    @@ "narrow"            :> Record("fail-open", <<{2, 3}>>)
    @@ "moved"             :> Record("fail-open", <<{4}>>)
    @@ "one spare"         :> Record("fail-open", <<{1, 2, 3}, {4}>>)
    @@ "two spares"        :> Record("fail-open", <<{1}, {2, 3}>>)
    @@ "regions"           :> Regional("fail-open")
    @@ "split-horizon"     :> Regional("fail-open")
    @@ "keep-last"         :> Record("keep-last", <<{1, 2}, {3}>>)
    @@ "keep-last wide"    :> Record("keep-last", <<{1, 2, 3}>>)
    @@ "keep-last regions" :> Regional("keep-last")
    @@ "fallback"          :> WithSorryPage(Record("fallback", <<{1, 2}, {3}>>))
    @@ "closed"            :> WithSorryPage(Record("fail-closed", <<{3}>>))
    @@ "closed wide"       :> Record("fail-closed", <<{1, 2, 3}>>)
    @@ "closed regions"    :> Regional("fail-closed")
    @@ "static"            :> Record("none", <<{5}>>)
    @@ "alias"             :> Record("none", <<{}>>)
    @@ "none"              :> Record("none", <<{}>>)

Policy(definition)        == Definitions[definition].policy
Pools(definition, client) == Definitions[definition][client]
OwnValues(definition)     == Definitions[definition].own
HasChecks(definition)     == Policy(definition) # "none"
HasRules(definition)      == Pools(definition, "europe") # Pools(definition, "others")

AllIn(sets)          == UNION {sets[key] : key \in DOMAIN sets}
AllPools(definition) == Pools(definition, "others") \o Pools(definition, "europe")
MembersByDefinition  == TLCEval([definition \in DOMAIN Definitions |-> AllIn(AllPools(definition))])
Members(definition)  == MembersByDefinition[definition]
Values(definition)   == Members(definition) \cup OwnValues(definition)

(* The addresses that stand for private ones, such as 10.0.0.1.            *)
Private(definition) == IF definition = "split-horizon" THEN {3} ELSE {}

(* The pools of all rules that may answer a client.                        *)
Borrowable(definition, client) ==
    IF PrivatePoolsStay /\ Private(definition) # {} /\ AllIn(Pools(definition, client)) \cap Private(definition) = {}
    THEN SelectSeq(AllPools(definition), LAMBDA pool : pool \cap Private(definition) = {})
    ELSE AllPools(definition)

(* The answer while everything is healthy.                                 *)
Whole(definition) == [client \in Clients |-> Pools(definition, client)[1]]

With(facts, health)      == {a \in DOMAIN facts.health : facts.health[a] = health}
Drained(facts, strength) == {a \in DOMAIN facts.health : facts.drain[a] >= strength}

(* The addresses that have no health state, or only an old one.            *)
Unchecked(facts) == With(facts, "unchecked") \cup facts.old

(* The addresses that clients should not get.                              *)
Out(facts) == {a \in DOMAIN facts.health : facts.health[a] = "down" \/ facts.drain[a] # NoDrain}

(* `a | b | c` is the first of these sets that is not empty.               *)
a | b == IF a # {} THEN a ELSE b

Min(numbers) == CHOOSE x \in numbers : \A y \in numbers : x <= y
Max(numbers) == CHOOSE x \in numbers : \A y \in numbers : y <= x

If(condition, set) == IF condition THEN set ELSE {}

(* The part of the first pool whose part is not empty.                     *)
First(pools, Part(_)) ==
    LET found == SelectSeq(pools, LAMBDA pool : Part(pool) # {})
    IN  IF found = <<>> THEN {} ELSE Part(found[1])

-----------------------------------------------------------------------------
(* The steps.  A choice has some addresses, and the step that chose them. *)

Step(step, addresses) == [step |-> step, addresses |-> If(IsTaken(step), addresses)]

(* `a ++ b` is the choice a, unless that has no address.  The set makes    *)
(* TLC evaluate a only once.                                               *)
a ++ b == CHOOSE choice \in {IF first.addresses # {} THEN first ELSE b : first \in {a}} : TRUE

(* Whether the `healthy` members of a pool are enough among the `counted`  *)
(* ones.  The check of traces puts min_healthy and real weights here.      *)
IsEnough(definition, pool, healthy, counted) == 2 * Cardinality(healthy) >= Cardinality(counted)

(* The choice for one client, without the `drained` addresses.  A pool has *)
(* enough healthy members if half of them work, counted with or without    *)
(* the drained ones.  Its `unknown` members count as dead for a client     *)
(* whose answer works without the pool, and otherwise not at all.          *)
Steps(definition, client, working, unknown, drained, previous) ==
    LET policy == Policy(definition)
        own    == Pools(definition, client)
        all    == IF RegionsBorrow THEN own \o Borrowable(definition, client) ELSE own
        last   == (previous \cap Values(definition)) \ drained

        Healthy(pool)   == (pool \cap working) \ drained
        Open(pool)      == IF DrainIsNoFailure THEN pool \ drained ELSE pool
        HasEnough(pool, counted) ==
            \/ IsEnough(definition, pool, counted \cap working, counted)
            \/ IsEnough(definition, pool, Healthy(counted), counted \ drained)
        IfEnough(pool)  == If(\/ HasEnough(pool, pool)
                              \/ HasEnough(pool, pool \ unknown) /\ (FirstVerdictsWait => Healthy(last \ pool) = {}),
                              Healthy(pool))

        takesFew    == policy \in {"keep-last", "fail-closed"}
        best        == First(own, LAMBDA pool : If((IF takesFew THEN Healthy(pool) ELSE IfEnough(pool)) # {}, pool))
        areOutOfUse == AllIn(own) \subseteq drained
        mayBorrow   == policy \in {"fail-open", "fail-closed"} \/ areOutOfUse
    IN  Step("first-pool",          IfEnough(own[1])) ++
        Step("fallback-pool",       IfEnough(best)) ++
        Step("last-working-answer", If(policy = "keep-last" /\ best # {} /\ Healthy(last) # {}, last)) ++
        Step("few-healthy",         If(takesFew, Healthy(best))) ++
        Step("pools-out-of-use",    If(areOutOfUse, Healthy(OwnValues(definition)))) ++
        Step("other-pool",          If(mayBorrow, First(all, IfEnough))) ++
        Step("awaiting-checks",     If(unknown \ drained # {}, last)) ++
        Step("keep-last",           If(policy = "keep-last", last)) ++
        IF policy = "fail-closed" /\ ~HasRules(definition) /\ IsTaken("fail-closed")
        THEN Step("fail-closed", {}) ELSE
        Step("fail-closed",         If(policy = "fail-closed", First(all, Healthy))) ++
        Step("own-values",          If(policy \in {"fallback", "fail-closed"}, Open(OwnValues(definition)))) ++
        Step("fail-open",           First(all, LAMBDA pool : If(Healthy(pool) # {}, Open(pool)))
                                    | First(own, Open) | Open(OwnValues(definition)))

(* An unchecked member counts as working only if it is `trusted`.          *)
Working(definition, facts, trusted) ==
    {a \in Values(definition) :
        facts.health[a] # "down" /\ (facts.health[a] = "unchecked" => a \in trusted)}

(* The choice for one client.  A drain keeps the last working address      *)
(* unless it is forced, and always keeps the last address.  It moves no    *)
(* client to an address that only a stale health state calls healthy,      *)
(* unless nothing else works.                                              *)
Choice(definition, client, facts, previous, trusted) ==
    LET working == TLCEval(Working(definition, facts, trusted))
        unknown == (Members(definition) \cap With(facts, "unchecked")) \ trusted
        Heeding(drained, doubted) ==
            Steps(definition, client, working \ doubted, unknown \cup doubted, drained, previous[client])
        Sparing(doubted) ==
            LET allDrains     == Heeding(TLCEval(Drained(facts, Gentle)), doubted)
                onlyForced    == Heeding(Drained(facts, Forced), doubted)
                Works(choice) == (choice.addresses \cap working) \ doubted # {}
            IN  IF Works(allDrains) THEN allDrains
                ELSE IF DrainSparesWorking /\ Works(onlyForced) THEN onlyForced
                ELSE IF DrainLeavesOne THEN allDrains ++ onlyForced ++ Heeding({}, doubted)
                ELSE allDrains
        plain   == Sparing({})
        doubted == ((facts.old \cap working) \ trusted) \ Heeding({}, {}).addresses
    IN  IF /\ facts.old # {} /\ DrainDoubtsOld /\ plain.addresses \cap doubted # {}
           /\ OldBeatsDead => (Sparing(doubted).addresses \cap working) \ doubted # {}
        THEN Sparing(doubted) ELSE plain

(* The answer of a routing policy with checks.                             *)
Select(definition, facts, previous, trusted) ==
    [client \in Clients |-> Choice(definition, client, facts, previous, trusted).addresses]

(* The step "no-verdict" comes before all others in a refresh.  While no   *)
(* member has a health state, only the start or the end of a drain changes *)
(* an answer.  `keptOut` are the addresses that only a drain has kept out. *)
HasNoVerdict(definition, facts, previous, keptOut) ==
    /\ IsTaken("no-verdict")
    /\ \A a \in Members(definition) : facts.health[a] \notin {"up", "down"}
    /\ AllIn(previous) \cap Drained(facts, Gentle) = {}
    /\ keptOut \subseteq Drained(facts, Gentle)

KeptOut(definition, facts, trusted, answer) ==
    (Drained(facts, Gentle) \cap Working(definition, facts, trusted)) \ AllIn(answer)

(* The answer of an ALIAS whose target has the answer `target`.            *)
Follow(target, facts) ==
    [client \in Clients |->
        LET all == target[IF AliasHasVariants THEN client ELSE "others"]
        IN  If(all \ Out(facts) # {}, all \ Drained(facts, Gentle))
            | (all \ Drained(facts, Forced))
            | all]

-----------------------------------------------------------------------------
(* Edits *)

(* A plan waits at a name until planners report the checks that are new    *)
(* there, and the addresses that it would bring into the answer.           *)
AwaitsChecks(old, new, facts, previous, next) ==
    LET added == Members(new) \ Members(old) IN
    /\ HasChecks(new)
    /\ \/ UncheckedWaits /\ added \cap With(facts, "unchecked") # {}
       \/ EditDoubtsOld /\ \E a \in facts.old : a \in added \cup (AllIn(next) \ AllIn(previous))

(* Whether a client would go from a working answer to a dead one, or to    *)
(* none.                                                                   *)
TurnsDead(facts, previous, next) ==
    \E dead \in {With(facts, "down")} \ {{}} :
        \E client \in Clients : previous[client] \ dead # {} /\ next[client] \subseteq dead

-----------------------------------------------------------------------------
(* The guards on removals *)

(* The `count` least harmful of some addresses: healthy ones first, then   *)
(* drained ones, then dead ones.                                           *)
LeastHarmful(addresses, count, facts) ==
    LET Harm(a) == (IF facts.health[a] = "down" THEN 100 ELSE 0) + 10 * facts.drain[a] + a
    IN  {a \in addresses : Cardinality({b \in addresses : Harm(b) <= Harm(a)}) <= count}

(* The guard velocity lets the answer `next` lose only `room` addresses,   *)
(* and keeps the least harmful of the others in it.  It counts the net     *)
(* loss of the pools that stay in use, so a move to another pool is free.  *)
(* After an edit, an answer can span two pools, and leave one of them.     *)
Limited(previous, next, definition, facts, room) ==
    LET pools    == AllPools(definition)
        IsInUse(a, c) ==
            /\ previous[c] \cap next[c] # {}
            /\ SecondPoolLeaves => \E i \in DOMAIN pools : a \in pools[i] /\ pools[i] \cap next[c] # {}
        staying  == UNION {{a \in previous[c] : ReplacementIsFree => IsInUse(a, c)} : c \in Clients}
        lost     == (staying \cap Members(definition) \cap Out(facts)) \ AllIn(next)
        entering == If(ReplacementIsFree, AllIn(next) \ AllIn(previous))
        loss     == Cardinality(lost) - Cardinality(entering)
        kept     == LeastHarmful(lost, loss - room, facts)
    IN  [answer |-> [c \in Clients |-> next[c] \cup (previous[c] \cap kept)],
         loss   |-> loss - Cardinality(kept)]

(* The guard min-addresses keeps as many addresses of the previous answer  *)
(* as each client needs to have `least`.  It keeps none beside the usual   *)
(* answer.                                                                 *)
AtLeast(least, previous, next, definition, facts) ==
    [c \in Clients |->
        IF UsualAnswerSuffices /\ next[c] = Whole(definition)[c] /\ next[c] \cap With(facts, "down") = {}
        THEN next[c]
        ELSE next[c] \cup LeastHarmful(previous[c] \ next[c],
                                       Min({least, Cardinality(previous[c])}) - Cardinality(next[c]), facts)]

(* Only the first pool of "weighted" has weights.  Any two of its members  *)
(* have half of them, so Steps can count members where the code adds       *)
(* weights.  In an answer without weights, each address has the weight 1.  *)
Weight(definition, a) == IF definition = "weighted" THEN <<40, 30, 30, 1>>[a] ELSE 1

(* The weights of an answer.  An address that a guard keeps beside the     *)
(* `selected` ones has its `previous` weight, but no more than the         *)
(* lightest healthy address.                                               *)
Weights(definition, facts, selected, answered, previous) ==
    LET Own(a)  == IF a \in selected THEN Weight(definition, a) ELSE previous[a]
        healthy == If(KeptWeighsLeast, answered \ With(facts, "down"))
    IN  [a \in answered |-> IF a \in selected THEN Own(a) ELSE Min({Own(b) : b \in healthy \cup {a}})]
=============================================================================
