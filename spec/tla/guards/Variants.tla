------------------------------ MODULE Variants -------------------------------
(***************************************************************************)
(* A record set with variants gives different clients different values.    *)
(* Promise 2 holds for each of these clients.                              *)
(*                                                                         *)
(* The record set here is a CNAME, because its variants can lose their     *)
(* addresses through changes of other names.  A variant with addresses of  *)
(* its own behaves like one with a single target that no other one has.    *)
(* A variant with several targets has weights, and a client may get any    *)
(* one of them.                                                            *)
(***************************************************************************)
EXTENDS Integers, Rules

CONSTANTS
    Regions,         \* the clients for which a variant may exist
    Targets,
    MaxAddresses,
    Least            \* the setting of min-addresses at the alias

VARIABLES
    alias,           \* variant -> its targets; "others" is the catch-all
    addresses,       \* target -> how many addresses it has
    deliberate       \* a witness: the last writer of the alias knew its variants

vars == <<alias, addresses, deliberate>>

Clients == Regions \cup {"others"}

(* Every record set has a catch-all, and no variant is empty.              *)
RecordSets ==
    UNION {[regions \cup {"others"} -> SUBSET Targets \ {{}}] : regions \in SUBSET Regions}

HasVariants(set) == DOMAIN set # {"others"}

VariantOf(set, client) == IF client \in DOMAIN set THEN client ELSE "others"

(* The fewest addresses that a client can reach through the record set.    *)
Reach(set, counts, client) ==
    LET all == {counts[target] : target \in set[VariantOf(set, client)]}
    IN  CHOOSE least \in all : \A other \in all : least <= other

(* What the clients of a variant of `next` reach before the change.  If    *)
(* the conditions change, they may come from any variant.                  *)
Before(next, variant) ==
    LET all == {Reach(alias, addresses, old) : old \in DOMAIN alias}
    IN  IF DOMAIN next = DOMAIN alias THEN Reach(alias, addresses, variant)
        ELSE CHOOSE most \in all : \A other \in all : most >= other

(* The guards never-empty and min-addresses at the alias.                  *)
GuardsPass(next, counts) ==
    \A variant \in IF VariantsJudged THEN DOMAIN next ELSE {"others"} :
        LET before == Before(next, variant)
            after  == Reach(next, counts, variant)
        IN  /\ before > 0 => after > 0
            /\ after >= Least \/ (before > 0 /\ after >= before) \/ before + after = 0

-----------------------------------------------------------------------------

Init ==
    /\ alias \in RecordSets
    /\ addresses \in [Targets -> 0..MaxAddresses]
    /\ deliberate = TRUE

(* A caller replaces the record set, with all its variants in one step.    *)
(* The caller is deliberate if it is a planner that reads rules, rolls     *)
(* back, or brings an override of keep-variants.                           *)
WriteAlias(next, isDeliberate) ==
    /\ VariantsKept /\ HasVariants(alias) /\ ~HasVariants(next) => isDeliberate
    /\ GuardsPass(next, addresses)
    /\ alias' = next
    /\ deliberate' = isDeliberate
    /\ UNCHANGED addresses

(* A caller changes the addresses of a target, and has an override for the *)
(* target itself.  The store also judges the aliases that lead there.      *)
WriteTarget(target, count) ==
    LET counts  == [addresses EXCEPT ![target] = count]
        indexed == IF VariantTargetsIndexed THEN DOMAIN alias ELSE {"others"}
    IN  /\ (\E variant \in indexed : target \in alias[variant]) => GuardsPass(alias, counts)
        /\ addresses' = counts
        /\ UNCHANGED <<alias, deliberate>>

Next ==
    \/ \E next \in RecordSets, isDeliberate \in BOOLEAN : WriteAlias(next, isDeliberate)
    \/ \E target \in Targets, count \in 0..MaxAddresses : WriteTarget(target, count)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------

TypeOK ==
    /\ alias \in RecordSets
    /\ addresses \in [Targets -> 0..MaxAddresses]
    /\ deliberate \in BOOLEAN

(* Promise 2: a client that always gets an address keeps getting one.      *)
NoClientRunsOut ==
    [][\A client \in Clients :
          Reach(alias, addresses, client) > 0 => Reach(alias', addresses', client) > 0]_vars

(* A client that gets as many addresses as min-addresses requires keeps    *)
(* getting that many.                                                      *)
EveryClientKeepsEnough ==
    [][\A client \in Clients :
          Reach(alias, addresses, client) >= Least => Reach(alias', addresses', client) >= Least]_vars

(* A caller that may not know of variants cannot drop them.                *)
VariantsStay == [][HasVariants(alias) /\ ~HasVariants(alias') => deliberate']_vars
=============================================================================
