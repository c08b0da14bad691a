------------------------------- MODULE Routine ------------------------------
(***************************************************************************)
(* The budgets count damage, and not the routine of programs.              *)
(*                                                                         *)
(* One name gets any direct writes.  Its zone allows one change and one    *)
(* retirement in a tick, has max-removal at 50 %, and permits DHCP leases  *)
(* to end.  A record set is a number, and 0 if it is absent.  TTLs are     *)
(* left out, because a refund ignores them.                                *)
(***************************************************************************)
EXTENDS Integers, FiniteSets, Rules

CONSTANTS
    Types,        \* "A", and some of "AAAA", "TXT" and "DHCID"
    AtChallenge   \* whether the name's first label is _acme-challenge

VARIABLES
    sets,         \* by type: the live record set
    spent,        \* what the zone's budget counts
    retired,      \* what the budget for deletions counts
    deletions,    \* those that a return would refund: [missing, payer]
    late,         \* whether the name existed before it got its DHCID
    origin,       \* how the name came to be: a witness; see OriginAfter
    kept,         \* what clients relied on when the tick began: a witness
    calm          \* whether the tick had only charged deletions and their returns: a witness

vars == <<sets, spent, retired, deletions, late, origin, kept, calm>>

(* The record set of A that has two addresses.                             *)
Pool == 3

Contents ==
    {s \in [Types -> 0..Pool] :
        \A t \in Types : s[t] <= CASE t = "A" -> Pool [] t = "DHCID" -> 1 [] OTHER -> 2}

None          == [t \in Types |-> 0]
Has(s)        == {t \in Types : s[t] # 0}
Only(s, some) == [t \in Types |-> IF t \in some THEN s[t] ELSE 0]
Families(s)   == Has(s) \cap {"A", "AAAA"}
Answers(s)    == Has(s) \ {"TXT"} # {}
Addresses(s)  == UNION {{t} \X (IF s[t] = Pool THEN {1, 3} ELSE {s[t]}) : t \in Families(s)}
Changed(new)  == {t \in Types : new[t] # sets[t]}
Missing       == UNION {Has(d.missing) : d \in deletions}

-----------------------------------------------------------------------------
IsChallenge(new) ==
    /\ ChallengesAreFree /\ AtChallenge
    /\ IF ChallengesAreTexts THEN Has(sets) \cup Has(new) = {"TXT"} ELSE "TXT" \in Has(new)

IsLease(new) ==
    /\ LeasesAreFree /\ "DHCID" \in Has(sets) /\ "TXT" \notin Has(sets) \cup Has(new)
    /\ LeasesAreBorn => ~late

IsRoutine(new) == IsChallenge(new) \/ IsLease(new)

(* The addresses that max-removal counts.                                  *)
Removed(new) ==
    {a \in Addresses(sets) \ Addresses(new) :
        IF ReplacedByFamily THEN sets[a[1]] = Pool \/ new[a[1]] = 0
        ELSE Cardinality(Addresses(sets)) > 1 \/ Families(new) = {}}

Restored(new) == {t \in Has(new) : \E d \in deletions : d.missing[t] = new[t]}

(* The guard takes its share as if the restored addresses came first.      *)
Whole(new) == Addresses(sets) \cup Addresses(Only(new, Restored(new)))

(* Whether never-empty or max-removal refuses the write, which can then    *)
(* pass only as a retirement.                                              *)
IsGuarded(new) ==
    \/ /\ "DHCID" \notin Has(sets)
       /\ Families(sets) # {} /\ Families(new) = {}
    \/ ~IsLease(new) /\ 2 * Cardinality(Removed(new)) > Cardinality(Whole(new))

OnlyDeletes(new) == Changed(new) \cap Has(new) = {}
FillsGap(new)    == deletions # {} /\ (sets = None \/ Changed(new) \subseteq Missing)
Restores(new)    == Changed(new) \subseteq Restored(new)

(* What the write takes from the zone's budget.                            *)
Cost(new) ==
    IF IsRoutine(new) THEN 0
    ELSE IF FillsGap(new) THEN (IF Restores(new) \/ ~OtherValuesCount THEN 0 ELSE 1)
    ELSE IF sets = None \/ (IsGuarded(new) /\ OnlyDeletes(new) /\ RetiringPaysOnce) THEN 0
    ELSE 1

Passes(new) ==
    /\ IsGuarded(new) => ~Answers(new) /\ retired = 0
    /\ \/ IsRoutine(new) \/ sets = None
       \/ FillsGap(new) /\ ReturnsPass
       \/ Cost(new) = 0 /\ ~OverdraftStops
       \/ spent + Cost(new) <= 1

(* The deletions without the record sets that `new` brings back.  A pool   *)
(* that returns with other addresses forfeits the refund.                  *)
Settled(new) ==
    {[missing |-> Only(d.missing, Types \ Has(new)),
      payer   |-> IF PoolsReturnWhole /\ d.missing["A"] = Pool /\ new["A"] \notin {0, Pool}
                  THEN "nobody" ELSE d.payer] : d \in deletions}

Refund(new, payer) ==
    IF ReturnsRefund /\ [missing |-> None, payer |-> payer] \in Settled(new) THEN 1 ELSE 0

DeletionBy(new) ==
    IF IsRoutine(new) \/ ~(IsGuarded(new) \/ OnlyDeletes(new)) THEN {}
    ELSE {[missing |-> Only(sets, Types \ Has(new)),
           payer   |-> IF IsGuarded(new) THEN "permission" ELSE "zone"]}

(* A name is "none", a "lease" or "other".  A lease that has had a TXT     *)
(* record is "mixed": its changes may count, and no client relies on it.   *)
(* So is a lease that follows a challenge which has "ended" in this tick.  *)
OriginAfter(new) ==
    IF origin = "other" /\ AtChallenge /\ Has(sets) = {"TXT"} /\ new = None THEN "ended"
    ELSE IF origin \in {"other", "mixed"} THEN origin
    ELSE IF new = None THEN "none"
    ELSE IF origin = "lease" /\ "TXT" \in Has(new) THEN "mixed"
    ELSE IF "DHCID" \notin Has(new) THEN "other"
    ELSE IF "TXT" \in Has(new) \/ origin = "ended" THEN "mixed" ELSE "lease"

(* A program or a person writes the name.                                  *)
Write(new) ==
    /\ new # sets /\ Passes(new) = TRUE
    /\ sets' = new
    /\ spent' = spent + Cost(new) - Refund(new, "zone")
    /\ retired' = retired + (IF IsGuarded(new) THEN 1 ELSE 0) - Refund(new, "permission")
    /\ deletions' = {d \in Settled(new) : d.missing # None} \cup DeletionBy(new)
    /\ late' = IF "DHCID" \in Has(sets) \cup Missing THEN late
               ELSE "DHCID" \in Has(new) /\ (sets # None \/ (deletions # {} /\ ReturnIsNoBirth))
    /\ origin' = OriginAfter(new)
    /\ calm' = (calm /\ ~IsChallenge(new)
                     /\ (OnlyDeletes(new) \/ \A t \in Changed(new) : new[t] = kept[t]))
    /\ UNCHANGED kept

(* The windows of both budgets pass.                                       *)
Tick ==
    /\ spent' = 0 /\ retired' = 0 /\ deletions' = {}
    /\ origin' = IF sets = None THEN "none" ELSE origin
    /\ kept' = IF origin \in {"lease", "mixed"} THEN None ELSE sets
    /\ calm' = (origin \notin {"lease", "mixed"})
    /\ UNCHANGED <<sets, late>>

Init ==
    /\ sets = None /\ spent = 0 /\ retired = 0 /\ deletions = {} /\ late = FALSE
    /\ origin = "none" /\ kept = None /\ calm = TRUE

Next == Tick \/ \E new \in Contents : Write(new)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Challenges and leases must always pass, and take from no budget.  A     *)
(* name with a TXT record is no lease.                                     *)
RoutineIsFree ==
    \A new \in Contents \ {sets} :
        LET types == Has(sets) \cup Has(new) IN
        (origin = "lease" /\ "TXT" \notin types) \/ (AtChallenge /\ types = {"TXT"})
            => Passes(new) /\ Cost(new) = 0 /\ ~IsGuarded(new)

(* Record sets that were deleted and restored must cost nothing in the     *)
(* end.                                                                    *)
RestoringIsFree == calm /\ sets = kept => spent + retired = 0

(* No budget may keep a deleted record set away.                           *)
DeletedCanReturn == \A t \in Missing : Passes([sets EXCEPT ![t] = 1])

(* The only address of each family can be replaced in one change.          *)
OnlyAddressesCanMove ==
    \A new \in Contents \ {sets} :
        spent = 0 /\ sets["A"] # Pool /\ Has(new) = Has(sets) => Passes(new)

(* While clients lack an address on which they relied, a budget must count *)
(* that, whatever writes have led there.                                   *)
DamageIsPaid == Addresses(kept) \subseteq Addresses(sets) \/ spent + retired > 0

(* The loss of a whole pool to another address must cost more than the one *)
(* change that max-removal would refuse.                                   *)
NoWayAroundRemovals == kept["A"] = Pool /\ sets["A"] = 2 => spent + retired > 1

(* Only the return of what is already deleted may overdraw the budget.     *)
OverdraftIsBounded == spent <= 1 + Cardinality(Types)

-----------------------------------------------------------------------------
(* For the comparison with the code, as in Drains.tla.                     *)

Compared == [sets |-> sets, spent |-> spent, retired |-> retired]

SendsWrite(new) == TRUE
=============================================================================
