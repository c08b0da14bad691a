-------------------------------- MODULE Signing --------------------------------
(***************************************************************************)
(* No order of steps, delays, crashes or wrong TTLs makes a signed zone    *)
(* bogus.                                                                  *)
(*                                                                         *)
(* One server has every step at once.  Another one, a node without quorum  *)
(* or a secondary, may answer with an earlier step for any time.  So may   *)
(* one of the parent's.  A resolver may have cached any answer of any of   *)
(* them.  A leader that crashes sends no report, or a late one.            *)
(*                                                                         *)
(* Assumed: the parent publishes what a CDS asks for, or falls back to a   *)
(* key that is still there; and the leader sees a TTL or a fall-back       *)
(* before the parent changes it.                                           *)
(***************************************************************************)
EXTENDS SigningSteps

CONSTANT Unsigns    \* whether the operator also unsigns the zone

VARIABLES
    ttl,          \* of the zone's records: now, and the longest so far
    late,         \* what the late server answers
    report,       \* whether the leader has reported that all servers have the last step
    parent,       \* its DS, that of its late server, their TTL, and whether it has fallen back
    cached        \* answers that no server gives any more, each with the ticks that it has left

vars == <<zone, made, ttl, late, report, parent, cached>>

\* The CDS is the set of keys that the parent should have; {0} asks for no change.
Published(z) ==
    [keys    |-> KeysOf(z.zsk) \cup KeysOf(z.ksk),
     signers |-> KeysOf(z.ksk),
     signer  |-> Active(z.zsk),
     cds     |-> CASE z.stage = "signed" -> {Active(z.ksk)} [] z.stage = "ending" -> {} [] OTHER -> {0}]

Served == [zone |-> Published(zone), ttl |-> ttl.now]

\* An answer is <<kind, content, TTL>>.  Records are known by the key that signed them.
AnswersOf(server) ==
    LET z == server.zone
        cut == z.signer # 0 /\ TtlsCapped /\ server.ttl > LongestTtl
    IN  {<<"keys", <<z.keys, z.signers>>, KeyTtl>>,
         <<"records", z.signer, IF cut THEN LongestTtl ELSE server.ttl>>}

Answers == AnswersOf(Served) \cup AnswersOf(late)
    \cup {<<"ds", ds, parent.ttl>> : ds \in {parent.ds, parent.late} \ {{}}}

\* Of equal answers, the one that lasts longest stands for all.
Longest(answers) ==
    {a \in answers : \A b \in answers : a[1] = b[1] /\ a[2] = b[2] => b[3] <= a[3]}

Cache ==
    \E before \in {Answers}, after \in {Answers'} :
        cached' = IF before = after THEN cached ELSE Longest(cached \cup before \cup after) \ after

-----------------------------------------------------------------------------
\* An outdated report is as good as none.
Outdates == report' = IF ThisVersion /\ Published(zone') # Published(zone) THEN FALSE ELSE report

ByOperator == Outdates /\ UNCHANGED <<ttl, late, parent>> /\ Cache

(* The operator signs the zone.                                            *)
Sign   == SignZone(IF PastTtlsCount THEN ttl.longest ELSE ttl.now) /\ ByOperator

(* The operator cancels the unsigning of the zone.                         *)
Resume == SetSigning(ttl.longest) /\ ByOperator

(* The operator starts the roll-over of a key.                             *)
Roll   == \E ksk \in BOOLEAN : RollKey(ksk) /\ ByOperator

(* The operator starts to unsign the zone.                                 *)
Unsign == Unsigns /\ UnsignZone /\ ByOperator

(* The TTL of the zone's records changes.                                  *)
ChangeTtl ==
    /\ \E t \in RecordTtls \ {ttl.now} : ttl' = [now |-> t, longest |-> Max({t, ttl.longest})]
    /\ UNCHANGED <<zone, made, late, report, parent>>
    /\ Cache

(* The late server gets the current state of the zone.                     *)
CatchUp == late # Served /\ late' = Served /\ UNCHANGED <<zone, made, ttl, report, parent>> /\ Cache

(* The leader reports that all servers have the last step.                 *)
Report ==
    /\ zone.stage # "unsigned" /\ ~report
    /\ AllServersFirst => late.zone = Published(zone)
    /\ report' = TRUE
    /\ UNCHANGED <<zone, made, ttl, late, parent, cached>>

View == [all |-> parent.ds \cap parent.late, some |-> parent.ds \cup parent.late,
         ttl |-> IF parent.ds \cup parent.late = {} THEN 0 ELSE parent.ttl]

(* The store takes the next step of signing, if its waiting time is over.  *)
Advance(asks) ==
    /\ AdvanceSigning(report, IF asks THEN View ELSE NotAsked)
    /\ Outdates
    /\ parent' = [parent EXCEPT !.unseen = @ /\ ~asks]
    /\ UNCHANGED <<ttl, late>>
    /\ Cache

ByParent(next) ==
    /\ next # parent
    /\ parent' = next
    /\ UNCHANGED <<zone, made, ttl, late, report>>
    /\ Cache

HasSeenTtl == zone.dsTtl >= parent.ttl

(* The parent publishes the DS records for which a CDS asks.               *)
ParentFollows ==
    \E cds \in {Published(zone).cds, late.zone.cds} \ {{0}} :
        /\ ~parent.unseen
        /\ parent.ds # {} => HasSeenTtl
        /\ ByParent([parent EXCEPT !.ds = cds])

(* The parent's late server gets the current DS records.                   *)
ParentCatchesUp ==
    /\ ~parent.unseen
    /\ parent.late # {} => HasSeenTtl
    /\ ByParent([parent EXCEPT !.late = parent.ds])

(* The parent lowers the TTL of the DS records.                            *)
ParentLowersTtl ==
    \E t \in DsTtls : t < parent.ttl /\ HasSeenTtl /\ ByParent([parent EXCEPT !.ttl = t])

(* The parent returns to the DS of the old key.                            *)
ParentFallsBack ==
    /\ zone.ksk.switched /\ zone.stage = "signed"
    /\ parent.ds = {zone.ksk.next}
    /\ ByParent([parent EXCEPT !.ds = {zone.ksk.key}, !.unseen = TRUE])

(* One tick passes, and cached answers get older.                          *)
Tick ==
    /\ TimePasses
    /\ \E now \in {Answers}, older \in {{<<a[1], a[2], a[3] - 1>> : a \in cached}} :
        cached' = Longest(now \cup {a \in older : a[3] > 0}) \ now
    /\ UNCHANGED <<ttl, late, report, parent>>

(* The clocks of all nodes jump ahead, but no cached answer gets older.    *)
ClocksJump ==
    /\ IF SteadyTimeCounts THEN UNCHANGED <<zone, made>> ELSE TimePasses
    /\ UNCHANGED <<ttl, late, report, parent, cached>>

Init ==
    /\ StepsInit
    /\ \E t \in RecordTtls : ttl = [now |-> t, longest |-> t]
    /\ late = Served
    /\ report = FALSE
    /\ parent = [ds |-> {}, late |-> {}, ttl |-> Max(DsTtls), unseen |-> FALSE]
    /\ cached = {}

Next ==
    \/ Sign \/ Resume \/ Roll \/ Unsign \/ ChangeTtl
    \/ CatchUp \/ Report \/ \E asks \in BOOLEAN : Advance(asks)
    \/ ParentFollows \/ ParentCatchesUp \/ ParentLowersTtl \/ ParentFallsBack
    \/ Tick \/ ClocksJump

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
Held(answers, kind) == {a[2] : a \in {b \in answers : b[1] = kind}}

(* A resolver that has a DS must be able to validate all keys and records  *)
(* that it can get or have cached at the same time.                        *)
NeverBogus ==
    \A all \in {cached \cup Answers} : \A ds \in Held(all, "ds"), keys \in Held(all, "keys") :
        ds \cap keys[2] # {} /\ Held(all, "records") \subseteq keys[1]

-----------------------------------------------------------------------------
(* The following properties are not promises.  Each one is false on        *)
(* purpose, so that its counterexample shows that the model reaches the    *)
(* state which its comment describes.                                      *)

(* The key-signing key and its DS have been replaced.                      *)
NoKskRolled == zone.ksk.key <= 1 \/ parent.ds # {zone.ksk.key} \/ zone.zsk.key # 2

(* The zone-signing key has been replaced while the parent has a DS.       *)
NoZskRolled == zone.zsk.key <= 2 \/ zone.ksk.key # 1 \/ parent.ds = {}

(* A zone that was signed is unsigned again.                               *)
NeverUnsigned == made = 0 \/ zone.stage # "unsigned"
=============================================================================
