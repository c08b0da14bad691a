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
    DsTtls        \* that the parent's DS can have

VARIABLES
    zone,         \* the stage and the keys
    made          \* keys so far

Max(S) == CHOOSE n \in S : \A m \in S : m <= n
Oldest == Max({KeyTtl, LongestTtl} \cup RecordTtls \cup DsTtls)

Role(key) == [key |-> key, next |-> 0, switched |-> FALSE, age |-> -1]
Active(role) == IF role.switched THEN role.next ELSE role.key
KeysOf(role) == {role.key, role.next} \ {0}

Unsigned == [stage |-> "unsigned", age |-> -1, earlierTtl |-> 0, dsTtl |-> 0,
             zsk |-> Role(0), ksk |-> Role(0)]

\* What the parent's servers answer: the keys whose DS all of them have, and any.
NotAsked == [all |-> {}, some |-> {}, ttl |-> -1]

-----------------------------------------------------------------------------
\* `ttl` is the longest that the zone's records have or had.
Starting(z, ttl) == [z EXCEPT !.stage = "starting", !.age = -1, !.earlierTtl = Max({ttl, KeyTtl})]

SignZone(ttl) ==
    /\ zone.stage = "unsigned"
    /\ made' = made + (IF OneKey THEN 1 ELSE 2)
    /\ made' <= Keys
    /\ zone' = [Starting(zone, ttl) EXCEPT !.ksk = Role(made + 1), !.zsk = Role(made')]

\* Cancels UnsignZone.
SetSigning(ttl) == zone.stage = "ending" /\ zone' = Starting(zone, ttl) /\ UNCHANGED made

RollKey(ksk) ==
    LET rollsZsk == OneKey \/ ~ksk
        Rolled(role, whether) == IF whether THEN [role EXCEPT !.next = made + 1] ELSE role
    IN  /\ zone.stage = "signed"
        /\ OneKey => ksk
        /\ ksk => zone.ksk.next = 0
        /\ rollsZsk => zone.zsk.next = 0
        /\ made < Keys
        /\ made' = made + 1
        /\ zone' = [zone EXCEPT !.ksk = Rolled(@, ksk), !.zsk = Rolled(@, rollsZsk)]

UnsignZone ==
    /\ zone.stage \in {"starting", "signed"}
    /\ zone' = [zone EXCEPT !.stage = "ending", !.age = -1]
    /\ UNCHANGED made

-----------------------------------------------------------------------------
\* A wait begins when its step is everywhere, and again when the parent falls back.
Since(age, known, holds, everywhere) ==
    CASE ~known                          -> age
      [] known /\ ~holds                 -> IF ParentStays THEN -1 ELSE age
      [] known /\ holds /\ age >= 0      -> age
      [] OTHER                           -> IF everywhere THEN 0 ELSE -1

Noted(everywhere, view) ==
    LET asked   == view # NotAsked
        hasNext == ParentAsked => zone.ksk.next \in (IF EveryParentServer THEN view.all ELSE view.some)
        hasNone == DsGoneFirst => view.some = {}
        Own(role) == IF role.next = 0 THEN role
                     ELSE [role EXCEPT !.age = Since(@, everywhere, TRUE, everywhere)]
    IN  [zone EXCEPT
            !.dsTtl = IF LongestDsTtl \/ ~asked THEN Max({@, view.ttl}) ELSE view.ttl,
            !.age   = CASE zone.stage = "starting" -> Since(@, everywhere, TRUE, everywhere)
                        [] zone.stage = "ending"   -> Since(@, asked, hasNone, everywhere)
                        [] OTHER                   -> @,
            !.zsk   = Own(@),
            !.ksk   = IF @.switched THEN [@ EXCEPT !.age = Since(@, asked, hasNext, everywhere)]
                      ELSE Own(@)]

Waited(age, rule, ttl) == age >= (IF rule THEN ttl ELSE 0)

\* The next key is switched on when all caches have it, and the old one goes when none needs it.
Stepped(role, oldKeyIsFree) ==
    CASE ~role.switched /\ Waited(role.age, KeyFirst, KeyTtl) ->
            [role EXCEPT !.switched = TRUE, !.age = -1]
      [] role.switched /\ oldKeyIsFree -> Role(role.next)
      [] OTHER -> role

AdvanceSigning(everywhere, view) ==
    LET z == Noted(everywhere, view)
        DsIsFree(age) == /\ everywhere /\ view # NotAsked
                         /\ Waited(age, OldDsEnds, Max({z.dsTtl, KeyTtl}))
    IN  /\ zone.stage # "unsigned"
        /\ UNCHANGED made
        /\ zone' =
            CASE z.stage = "starting" /\ Waited(z.age, SignaturesFirst, z.earlierTtl) ->
                    [z EXCEPT !.stage = "signed", !.age = -1, !.earlierTtl = 0]
              [] z.stage = "ending" /\ DsIsFree(z.age) -> Unsigned
              [] z.stage = "signed" ->
                    [z EXCEPT !.zsk = Stepped(@, Waited(@.age, OldSignaturesEnd, LongestTtl)),
                              !.ksk = Stepped(@, DsIsFree(@.age))]
              [] OTHER -> z

Older(age) == IF age \in {-1, Oldest} THEN age ELSE age + 1

TimePasses ==
    /\ zone' = [zone EXCEPT !.age = Older(@), !.zsk.age = Older(@), !.ksk.age = Older(@)]
    /\ UNCHANGED made

-----------------------------------------------------------------------------
(* Every step with every report, for the comparison with the code.         *)
StepsInit == zone = Unsigned /\ made = 0

\* The key for the parent is at all of its servers, at some, or at none; another one may be there.
Views == {NotAsked} \cup
    {[all |-> seen[1], some |-> seen[2], ttl |-> ttl] : ttl \in DsTtls,
        seen \in {<<{}, {}>>} \cup UNION {{<<{}, {k}>>, <<{k}, {k}>>} : k \in 1..Keys}}

\* The command of the store that carries these changes.
ChangeKeys ==
    \/ \E ttl \in RecordTtls : SignZone(ttl)
    \/ \E ttl \in RecordTtls : SetSigning(ttl)
    \/ \E ksk \in BOOLEAN : RollKey(ksk)
    \/ UnsignZone
    \/ \E everywhere \in BOOLEAN, view \in Views : AdvanceSigning(everywhere, view)

StepsNext == ChangeKeys \/ TimePasses

Steps == StepsInit /\ [][StepsNext]_<<zone, made>>

SignedZonesHaveKeys == zone.stage # "unsigned" => Active(zone.zsk) # 0 /\ Active(zone.ksk) # 0
=============================================================================
