------------------------------ MODULE Selection ------------------------------
(***************************************************************************)
(* How the answer of a name follows from its definition and from the       *)
(* facts.  This module has no variables.  Wanted.tla uses its operators in *)
(* every write, undo, refresh and preview.                                 *)
(*                                                                         *)
(* The facts have two fields.  `health` gives each address the value "up", *)
(* "down" or "unchecked", and `drain` gives it NoDrain, Gentle or Forced.  *)
(* An answer gives each client a set of addresses.                         *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets, Rules

Clients   == {"europe", "others"}
Addresses == 1..5

NoDrain == 0
Gentle  == 1
Forced  == 2

(* The definitions that a name can have, with the pools of each client in  *)
(* the order of preference.  All but "keep-last" have the policy           *)
(* fail-open.  "static" stands for records without a check.                *)
Pools(definition, client) ==
    CASE definition \in {"usual", "keep-last"} -> <<{1, 2}, {3}>>
      [] definition = "wide"    -> <<{1, 2, 3}>>
      [] definition = "narrow"  -> <<{2, 3}>>
      [] definition = "moved"   -> <<{4}>>
      [] definition = "regions" -> IF client = "europe" THEN <<{3}>> ELSE <<{1, 2}>>
      [] definition = "static"  -> <<{5}>>
      [] definition \in {"alias", "none"} -> <<{}>>

HasChecks(definition) == definition \notin {"static", "alias", "none"}

AllIn(sets)          == UNION {sets[key] : key \in DOMAIN sets}
AllPools(definition) == Pools(definition, "others") \o Pools(definition, "europe")
Members(definition)  == AllIn(AllPools(definition))

(* The answer while everything is healthy.                                 *)
Whole(definition) == [client \in Clients |-> Pools(definition, client)[1]]

With(facts, health)      == {a \in Addresses : facts.health[a] = health}
Drained(facts, strength) == {a \in Addresses : facts.drain[a] >= strength}

(* The addresses that clients should not get.                              *)
Out(facts) == {a \in Addresses : facts.health[a] = "down" \/ facts.drain[a] # NoDrain}

(* `a | b | c` is the first of these sets that is not empty.               *)
a | b == IF a # {} THEN a ELSE b

If(condition, set) == IF condition THEN set ELSE {}

(* The part of the first pool whose part is not empty.                     *)
First(pools, Part(_)) ==
    LET found == SelectSeq(pools, LAMBDA pool : Part(pool) # {})
    IN  IF found = <<>> THEN {} ELSE Part(found[1])

-----------------------------------------------------------------------------
(* The addresses for one client, without the `drained` ones.  A pool       *)
(* answers if half of its known members work, counted with or without the  *)
(* drained ones.  The policy waits while an unknown member may turn out to *)
(* work.                                                                   *)
Choose(definition, client, working, unknown, drained, previous) ==
    LET own  == Pools(definition, client)
        all  == IF RegionsBorrow THEN own \o AllPools(definition) ELSE own
        last == (previous \cap Members(definition)) \ drained
        HalfWorks(pool) == 2 * Cardinality(pool \cap working) >= Cardinality(pool \ unknown)
        Healthy(pool)   == (pool \cap working) \ drained
        Open(pool)      == IF DrainIsNoFailure THEN pool \ drained ELSE pool
    IN  First(all, LAMBDA pool : If(HalfWorks(pool) \/ HalfWorks(pool \ drained), Healthy(pool)))
        | If(definition = "keep-last" \/ unknown \ drained # {}, last)
        | First(all, LAMBDA pool : If(Healthy(pool) # {}, Open(pool)))
        | First(own \o Pools(definition, "others"), Open)

(* An unchecked member counts as working only if it is `trusted`.          *)
Working(definition, facts, trusted) ==
    {a \in Members(definition) :
        facts.health[a] = "up" \/ (facts.health[a] = "unchecked" /\ a \in trusted)}

(* The answer of a definition with checks.  A drain spares the last        *)
(* working address unless it is forced, and always spares the last         *)
(* address.                                                                *)
Select(definition, facts, previous, trusted) ==
    LET working == Working(definition, facts, trusted)
        unknown == (Members(definition) \cap With(facts, "unchecked")) \ trusted
        IfWorks(addresses) == If(addresses \cap working # {}, addresses)
    IN  [client \in Clients |->
            LET Heeding(drained) ==
                    Choose(definition, client, working, unknown, drained, previous[client])
                allDrains  == Heeding(Drained(facts, Gentle))
                onlyForced == Heeding(Drained(facts, Forced))
            IN  IfWorks(allDrains)
                | If(DrainSparesWorking, IfWorks(onlyForced))
                | allDrains
                | If(DrainLeavesOne, onlyForced | Heeding({}))]

(* The answer of an ALIAS whose target has the answer `target`.            *)
Follow(target, facts) ==
    [client \in Clients |->
        LET all == target[IF AliasHasVariants THEN client ELSE "others"]
        IN  If(all \ Out(facts) # {}, all \ Drained(facts, Gentle))
            | (all \ Drained(facts, Forced))
            | all]

-----------------------------------------------------------------------------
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
        Harm(a)  == (IF facts.health[a] = "down" THEN 100 ELSE 0) + 10 * facts.drain[a] + a
        kept     == {a \in lost : Cardinality({b \in lost : Harm(b) <= Harm(a)}) <= loss - room}
    IN  [answer |-> [c \in Clients |-> next[c] \cup (previous[c] \cap kept)],
         loss   |-> loss - Cardinality(kept)]
=============================================================================
