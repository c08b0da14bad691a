----------------------------- MODULE SigningSteps -----------------------------
(***************************************************************************)
(* What the store does with the keys of one zone (RFC 7583), whatever the  *)
(* leader reports.  Signing adds servers, the parent and caches.           *)
(*                                                                         *)
(* Keys are numbers, and 0 is none.  Time is counted in ticks.  An age is  *)
(* the time since a step was seen everywhere, and -1 before that.          *)
(***************************************************************************)
EXTENDS Integers, FiniteSets, Rules

CONSTANTS
    Keys,         \* how many can be made
    OneKey,       \* whether one key has both jobs
    KeyTtl,       \* of DNSKEY and CDS
    LongestTtl,   \* to which the TTLs of signed records are cut
    RecordTtls,   \* that records can have
    DsTtls,       \* that the parent's DS can have
    UnknownTtl,   \* what the TTL of the DS counts as, if it is neither seen nor stated
    Commands      \* that the operator may run, at any time

VARIABLES
    zone,         \* the stage and the keys
    made          \* keys so far

Max(S) == CHOOSE n \in S : \A m \in S : m <= n

\* The validity of signatures is 1 or 2, and multiplies KeyTtl and LongestTtl.
Validities == IF "validity" \in Commands THEN {1, 2} ELSE {1}
LongestKeyTtl == Max(Validities) * KeyTtl
Oldest == Max({Max(Validities) * Max({KeyTtl, LongestTtl})} \cup RecordTtls \cup DsTtls
              \cup (IF "unsign" \in Commands THEN {Max(DsTtls \cup {LongestKeyTtl}) + LongestKeyTtl} ELSE {}))

\* How long a cache may have the keys of the zone `z`, and its signed records.
Counted(z)       == IF PastValidityCounts THEN z.longestValidity ELSE z.validity
KeysCached(z)    == Counted(z) * KeyTtl
RecordsCached(z) == Counted(z) * LongestTtl

\* `ttl` is the longest of the records if the old key is compromised, and otherwise 0.
Role(key) == [key |-> key, next |-> 0, switched |-> FALSE, age |-> -1, ttl |-> 0]
Active(role) == IF role.switched THEN role.next ELSE role.key
KeysOf(role) == {role.key, role.next} \ {0}

\* The second set of keys in a rollover of the algorithm, which is 1 or 2.
Second(phase, ksk, zsk) == [phase |-> phase, ksk |-> ksk, zsk |-> zsk, age |-> -1]
NoSecond == Second("none", 0, 0)
IsPublished(second) == second.phase \in {"published", "replaced"}

\* The keys that sign the DNSKEY records.
KeySigners(z) == KeysOf(z.ksk) \cup (IF IsPublished(z.second) THEN {z.second.ksk} ELSE {})

\* `dsTtl` is the longest TTL of the DS that was seen, and `stated` the one that the operator gave.
\* `seen` has the keys whose DS the parent was last seen to have.
\* `formerKeyTtl` is the longest TTL of the keys with which the zone was signed before.
Unsigned == [stage |-> "unsigned", age |-> -1, earlierTtl |-> 0, formerKeyTtl |-> 0, dsTtl |-> 0, stated |-> 0,
             seen |-> {}, confirmed |-> FALSE, algorithm |-> 1, second |-> NoSecond,
             validity |-> 1, longestValidity |-> 1, zsk |-> Role(0), ksk |-> Role(0)]

\* The zone `z` after the end of its signing.
Ended(z) == [Unsigned EXCEPT !.formerKeyTtl = IF FormerKeysCount THEN Max({z.formerKeyTtl, KeysCached(z)}) ELSE 0]

\* Only two commands read `seen`. Models without them leave it empty, and have fewer states.
Seen(keys) == IF Commands \cap {"cancel", "now"} = {} THEN {} ELSE keys

\* The keys whose DS the zone asks for.
Awaited(z) == IF z.stage = "ending" THEN {} ELSE {Active(z.ksk)}

\* Every change of the zone. A confirmation holds for one request to the parent.
Becomes(z) ==
    zone' = [z EXCEPT !.confirmed =
                @ /\ (ConfirmationEnds => z.stage = zone.stage /\ Active(z.ksk) = Active(zone.ksk))]

\* What the parent's servers answer: the keys whose DS all of them have, and any.
NotAsked == [all |-> {}, some |-> {}, ttl |-> -1]

-----------------------------------------------------------------------------
\* `ttl` is the longest that the zone's records have or had.
Starting(z, ttl) ==
    [z EXCEPT !.stage = "starting", !.age = -1, !.earlierTtl = Max({ttl, KeysCached(z), z.formerKeyTtl})]

(* The operator signs the zone.                                            *)
SignZone(ttl) ==
    /\ zone.stage = "unsigned"
    /\ made' = made + (IF OneKey THEN 1 ELSE 2)
    /\ made' <= Keys
    /\ zone' = [Starting(zone, ttl) EXCEPT !.ksk = Role(made + 1), !.zsk = Role(made')]

\* Cancels UnsignZone.
SetSigning(ttl) == zone.stage = "ending" /\ Becomes(Starting(zone, ttl)) /\ UNCHANGED made

(* The operator changes the validity of signatures.                        *)
SetValidity ==
    /\ "validity" \in Commands
    /\ zone.stage \in {"starting", "signed"}
    /\ zone' = [zone EXCEPT !.validity = 3 - @, !.longestValidity = 2]
    /\ UNCHANGED made

(* The operator starts the rollover of a key.                              *)
RollKey(ksk) ==
    LET rollsZsk == OneKey \/ ~ksk
        Rolled(role, whether) == IF whether THEN [role EXCEPT !.next = made + 1] ELSE role
    IN  /\ "roll" \in Commands
        /\ zone.stage = "signed" /\ zone.second = NoSecond
        /\ OneKey => ksk
        /\ ksk => zone.ksk.next = 0
        /\ rollsZsk => zone.zsk.next = 0
        /\ made < Keys
        /\ made' = made + 1
        /\ zone' = [zone EXCEPT !.ksk = Rolled(@, ksk), !.zsk = Rolled(@, rollsZsk)]

(* The operator shortens the rollover of a compromised key that signs the  *)
(* records.                                                                *)
Hurry(ttl) ==
    /\ "compromised" \in Commands
    /\ zone.zsk.next # 0
    /\ zone' = [zone EXCEPT !.zsk.ttl = Max({@, ttl, KeysCached(zone)})]
    /\ UNCHANGED made

RollAlgorithm(oneKey) ==
    /\ "algorithm" \in Commands
    /\ oneKey = OneKey \/ "roll" \notin Commands
    /\ zone.stage = "signed" /\ zone.second = NoSecond /\ zone.ksk.next = 0 /\ zone.zsk.next = 0
    /\ made' = made + (IF oneKey THEN 1 ELSE 2)
    /\ made' <= Keys
    /\ zone' = [zone EXCEPT !.second = Second("signing", made + 1, made')]

\* The two sets of keys change places.
Exchanged(z) ==
    [z EXCEPT !.ksk = Role(z.second.ksk), !.zsk = Role(z.second.zsk), !.algorithm = 3 - @,
              !.second = Second("replaced", z.ksk.key, z.zsk.key)]

InPhase(z, phase) == [z EXCEPT !.second.phase = phase, !.second.age = -1]

\* A key that was switched on is in caches, so it is rolled like any other.
BackTo(role, old) ==
    IF Active(role) = old \/ ~CancelGoesBack THEN Role(old)
    ELSE [Role(Active(role)) EXCEPT !.next = old, !.switched = TRUE]

Fits(z) == z.seen = {} \/ z.seen \cap KeySigners(z) # {}

(* The operator turns a rollover back.                                     *)
CancelRollover(ksk) ==
    LET rolled == IF ksk \/ OneKey THEN zone.ksk ELSE zone.zsk
        Back(role, whether) == IF whether THEN BackTo(role, rolled.key) ELSE role
        back == CASE zone.second.phase = "signing"   -> [zone EXCEPT !.second = NoSecond]
                  [] zone.second.phase = "published" -> InPhase(zone, "withdrawn")
                  [] zone.second.phase = "replaced"  -> Exchanged(zone)
                  [] OTHER -> [zone EXCEPT !.ksk = Back(@, ksk \/ OneKey), !.zsk = Back(@, ~ksk \/ OneKey)]
    IN  /\ "cancel" \in Commands
        /\ rolled.next # 0 \/ zone.second.phase \notin {"none", "withdrawn"}
        /\ DsFits /\ Fits(zone) => Fits(back)
        /\ Becomes(back)
        /\ UNCHANGED made

\* The operator says that the parent has what the zone asks for. A `ttl` of 0 states none.
ConfirmDs(ttl) ==
    /\ "confirm" \in Commands
    /\ zone.stage # "unsigned"
    /\ zone' = [zone EXCEPT !.confirmed = TRUE, !.seen = Seen(Awaited(zone)),
                            !.stated = IF ttl = 0 THEN @ ELSE ttl]
    /\ UNCHANGED made

UnsignZone ==
    /\ "unsign" \in Commands
    /\ zone.stage \in {"starting", "signed"}
    /\ Becomes([zone EXCEPT !.stage = "ending", !.age = -1])
    /\ UNCHANGED made

KnowsOfDs == zone.dsTtl > 0 \/ zone.seen # {} \/ zone.confirmed

UnsignAtOnce ==
    /\ "now" \in Commands
    /\ zone.stage # "unsigned"
    /\ DsFits => ~KnowsOfDs
    /\ zone' = Ended(zone)
    /\ UNCHANGED made

-----------------------------------------------------------------------------
\* A wait begins when its step is everywhere, and again when the parent falls back.
Since(age, known, holds, everywhere) ==
    CASE ~known                          -> age
      [] known /\ ~holds                 -> IF ParentStays THEN -1 ELSE age
      [] known /\ holds /\ age >= 0      -> age
      [] OTHER                           -> IF everywhere THEN 0 ELSE -1

Noted(everywhere, view, ttl) ==
    LET asked   == view # NotAsked
        hasNext == ParentAsked => Active(zone.ksk) \in (IF EveryParentServer THEN view.all ELSE view.some)
        notesTtl == LaterTtlsCount /\ everywhere /\ zone.zsk.ttl # 0 /\ zone.zsk.switched /\ zone.zsk.age = -1
        hasNone == DsGoneFirst => view.some = {}
        Own(role) == IF role.next = 0 THEN role
                     ELSE [role EXCEPT !.age = Since(@, everywhere, TRUE, everywhere)]
    IN  [zone EXCEPT
            !.dsTtl = IF LongestDsTtl \/ ~asked THEN Max({@, view.ttl}) ELSE view.ttl,
            !.age   = CASE zone.stage = "starting" -> Since(@, everywhere, TRUE, everywhere)
                        [] zone.stage = "ending"   -> Since(@, asked, hasNone, everywhere)
                        [] OTHER                   -> @,
            !.seen  = IF asked THEN Seen(view.some) ELSE @,
            !.second.age = CASE zone.second.phase = "none"     -> @
                             [] zone.second.phase = "replaced" -> Since(@, asked, hasNext, everywhere)
                             [] OTHER                          -> Since(@, everywhere, TRUE, everywhere),
            !.zsk   = Own([@ EXCEPT !.ttl = IF notesTtl THEN Max({@, ttl}) ELSE @]),
            !.ksk   = IF @.switched THEN [@ EXCEPT !.age = Since(@, asked, hasNext, everywhere)]
                      ELSE Own(@)]

Waited(age, rule, ttl) == age >= (IF rule THEN ttl ELSE 0)

\* The next key is switched on when all caches have it, and the old one goes when none needs it.
Stepped(role, oldKeyIsFree) ==
    CASE ~role.switched /\ Waited(role.age, KeyFirst, KeysCached(zone)) ->
            [role EXCEPT !.switched = TRUE, !.age = -1]
      [] role.switched /\ oldKeyIsFree -> Role(role.next)
      [] OTHER -> role

\* Both algorithms sign the records for as long as a cache can have keys of both.
SteppedAlgorithm(z, dsIsFree) ==
    LET phase == z.second.phase
        age   == z.second.age
    IN  CASE phase = "signing" /\ Waited(age, AlgorithmSignsFirst, RecordsCached(z)) -> InPhase(z, "published")
          [] phase = "published" /\ Waited(age, KeyFirst, KeysCached(z))             -> Exchanged(z)
          [] phase = "replaced" /\ dsIsFree                                          -> InPhase(z, "withdrawn")
          [] phase = "withdrawn" /\ Waited(age, AlgorithmSignsLast, KeysCached(z))   ->
                [z EXCEPT !.second = NoSecond]
          [] OTHER -> z

(* The store takes the next step of signing, if its waiting time is over.  *)
(* `ttl` is the longest TTL that the zone's records have or had.           *)
AdvanceSigning(everywhere, answered, ttl) ==
    LET byHand == answered = NotAsked /\ zone.confirmed
        view == IF byHand THEN [all |-> Awaited(zone), some |-> Awaited(zone), ttl |-> zone.dsTtl]
                ELSE answered
        z == [Noted(everywhere, view, ttl) EXCEPT !.confirmed = byHand]
        dsTtl == IF UnknownTtlIsLong /\ z.dsTtl = 0 /\ z.stated = 0 THEN UnknownTtl
                 ELSE Max({z.dsTtl, z.stated})
        recordTtl == IF z.zsk.ttl \in 1..RecordsCached(z) THEN z.zsk.ttl ELSE RecordsCached(z)
        trusted == IF TrustEnds THEN KeysCached(z) ELSE 0
        DsIsFree(age) == /\ everywhere /\ view # NotAsked
                         /\ Waited(age, OldDsEnds, Max({dsTtl, KeysCached(z)}))
    IN  /\ zone.stage # "unsigned"
        /\ UNCHANGED made
        /\ Becomes(
            CASE z.stage = "starting" /\ Waited(z.age, SignaturesFirst, z.earlierTtl) ->
                    [z EXCEPT !.stage = "signed", !.age = -1, !.earlierTtl = 0]
              [] z.stage = "ending" /\ DsIsFree(z.age - trusted) -> Ended(z)
              [] z.stage = "signed" /\ z.second.phase # "none" ->
                    SteppedAlgorithm(z, DsIsFree(z.second.age))
              [] z.stage = "signed" /\ z.second.phase = "none" ->
                    [z EXCEPT !.zsk = Stepped(@, Waited(@.age, OldSignaturesEnd, recordTtl)),
                              !.ksk = Stepped(@, DsIsFree(@.age))]
              [] OTHER -> z)

Older(age) == IF age \in {-1, Oldest} THEN age ELSE age + 1

(* One tick passes.                                                        *)
TimePasses ==
    /\ zone' = [zone EXCEPT !.age = Older(@), !.zsk.age = Older(@), !.ksk.age = Older(@),
                            !.second.age = Older(@)]
    /\ UNCHANGED made

-----------------------------------------------------------------------------
(* Every step with every report, for the comparison with the code.         *)
StepsInit == zone = Unsigned /\ made = 0

\* The key for the parent is at all of its servers, at some, or at none; another one may be there.
Views == {NotAsked, [all |-> {}, some |-> {}, ttl |-> 0]} \cup
    {[all |-> seen[1], some |-> seen[2], ttl |-> ttl] : ttl \in DsTtls,
        seen \in UNION {{<<{}, {k}>>, <<{k}, {k}>>} : k \in 1..Keys}}

\* The command of the store that carries these changes.
ChangeKeys ==
    \/ \E ttl \in RecordTtls : SignZone(ttl)
    \/ \E ttl \in RecordTtls : SetSigning(ttl)
    \/ SetValidity
    \/ \E ksk \in BOOLEAN : RollKey(ksk)
    \/ \E ttl \in RecordTtls : Hurry(ttl)
    \/ \E oneKey \in BOOLEAN : RollAlgorithm(oneKey)
    \/ \E ksk \in BOOLEAN : CancelRollover(ksk)
    \/ \E ttl \in {0} \cup DsTtls : ConfirmDs(ttl)
    \/ UnsignZone
    \/ UnsignAtOnce
    \/ \E everywhere \in BOOLEAN, view \in Views, ttl \in RecordTtls :
        AdvanceSigning(everywhere, view, ttl)

StepsNext == ChangeKeys \/ TimePasses

Steps == StepsInit /\ [][StepsNext]_<<zone, made>>

(* What the code must agree on.  The earlier TTL counts only while the     *)
(* zone is starting.                                                       *)
Compared ==
    IF zone.stage = "unsigned" THEN "unsigned"
    ELSE [field \in DOMAIN zone \ {"seen", "algorithm"} |->
             IF field = "earlierTtl" /\ zone.stage # "starting" THEN 0 ELSE zone[field]]

(* These hold when a command is within the bounds of the model.  The code  *)
(* must then refuse the command unless it is a step.                       *)
SendsRollKey(ksk)          == "roll" \in Commands /\ made < Keys /\ (OneKey => ksk)
SendsRollAlgorithm(oneKey) == "algorithm" \in Commands /\ made + (IF oneKey THEN 1 ELSE 2) <= Keys
SendsCancelRollover(ksk)   == "cancel" \in Commands
SendsUnsignAtOnce          == "now" \in Commands

(* One _bug_ configuration puts this in the place of BackTo.  It drops the *)
(* new key even if that key is already in use.                             *)
DropsNewKey(role, old) == [role EXCEPT !.next = 0]

(* A zone that is not unsigned must have a key for its records and a key   *)
(* for its keys.                                                           *)
SignedZonesHaveKeys == zone.stage # "unsigned" => Active(zone.zsk) # 0 /\ Active(zone.ksk) # 0
=============================================================================
