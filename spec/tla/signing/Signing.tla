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
(* key that is still there.  The leader sees a fall-back, and a TTL before *)
(* the parent lowers it; it may never see a TTL that stays.  An operator   *)
(* confirms and states only what is true and stays so, and unsigns at once *)
(* only if the leader has seen every DS that can be in a cache.            *)
(***************************************************************************)
EXTENDS SigningSteps

VARIABLES
    ttl,          \* of the zone's records: now, and the longest so far
    late,         \* what the late server answers
    report,       \* whether the leader has reported that all servers have the last step
    parent,       \* its DS, that of its late server, their TTL, and whether it has fallen back
    cached        \* answers that no server gives any more, each with the ticks that it has left

vars == <<zone, made, ttl, late, report, parent, cached>>

\* The CDS is the set of keys that the parent should have; {0} asks for no change.
Published(z) ==
    [keys    |-> KeysOf(z.zsk) \cup KeySigners(z) \cup (IF IsPublished(z.second) THEN {z.second.zsk} ELSE {}),
     signers |-> KeySigners(z),
     validity |-> z.validity,
     signer  |-> {Active(z.zsk), z.second.zsk} \ {0},
     keyAlgorithms    |-> IF IsPublished(z.second) THEN {1, 2} ELSE {z.algorithm},
     recordAlgorithms |-> IF z.second.phase # "none" THEN {1, 2} ELSE {z.algorithm},
     cds     |-> CASE z.stage = "signed" -> {Active(z.ksk)} [] z.stage = "ending" -> {} [] OTHER -> {0}]

Served == [zone |-> Published(zone), ttl |-> ttl.now]

\* An answer is <<kind, content, TTL>>.  Records are known by the keys that signed them.
AnswersOf(server) ==
    LET z == server.zone
        longest == z.validity * LongestTtl
        cut == z.signer # {} /\ TtlsCapped /\ server.ttl > longest
    IN  {<<"keys", <<z.keys, z.signers, z.keyAlgorithms>>, z.validity * KeyTtl>>,
         <<"records", <<z.signer, z.recordAlgorithms>>, IF cut THEN longest ELSE server.ttl>>}

\* A resolver can validate the keys in the last moment of a cached DS, and then trusts them for
\* their own TTL. That matters only where signing can end.
Trust == IF parent.ds \cup parent.late = {} \/ Commands \cap {"unsign", "now"} = {} THEN {}
         ELSE {<<"trust", {}, parent.ttl + zone.longestValidity * KeyTtl>>}

Answers == AnswersOf(Served) \cup AnswersOf(late) \cup Trust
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

(* The operator starts the rollover of a key.                              *)
Roll   == \E ksk \in BOOLEAN : RollKey(ksk) /\ ByOperator

(* The operator starts to unsign the zone.                                 *)
Unsign == UnsignZone /\ ByOperator

(* The operator shortens the rollover of a compromised key.                *)
Compromised == Hurry(ttl.longest) /\ ByOperator

(* The operator starts to replace all keys.                                *)
ChangeAlgorithm == \E oneKey \in BOOLEAN : RollAlgorithm(oneKey) /\ ByOperator

(* The operator changes the validity of signatures, and with it the TTLs.  *)
ChangeValidity == SetValidity /\ ByOperator

(* The operator turns a rollover back.                                     *)
Cancel == \E ksk \in BOOLEAN : CancelRollover(ksk) /\ ByOperator

(* The operator confirms what the parent's servers have.                   *)
Confirm ==
    /\ parent.ds = Awaited(zone) /\ parent.late = Awaited(zone)
    /\ \E t \in {0, Max(DsTtls)} : ConfirmDs(t)
    /\ ByOperator

(* The operator removes all keys and signatures without waiting.           *)
UnsignNow ==
    /\ UnsignAtOnce
    /\ \/ KnowsOfDs
       \/ /\ \A a \in cached \cup Answers : a[1] \notin {"ds", "trust"}
          /\ {Published(zone).cds, late.zone.cds} \subseteq {{0}, {}}
    /\ ByOperator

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
    /\ AdvanceSigning(report, IF asks THEN View ELSE NotAsked, ttl.longest)
    /\ Outdates
    /\ parent' = [parent EXCEPT !.unseen = @ /\ ~asks]
    /\ UNCHANGED <<ttl, late>>
    /\ Cache

ByParent(next) ==
    /\ next # parent
    /\ ~zone.confirmed
    /\ parent' = next
    /\ UNCHANGED <<zone, made, ttl, late, report>>
    /\ Cache

HasSeenTtl == zone.dsTtl >= parent.ttl

(* The parent publishes the DS records for which a CDS asks.               *)
ParentFollows ==
    \E cds \in {Published(zone).cds, late.zone.cds} \ {{0}} :
        /\ ~parent.unseen
        /\ ByParent([parent EXCEPT !.ds = cds])

(* The parent's late server gets the current DS records.                   *)
ParentCatchesUp ==
    /\ ~parent.unseen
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
    \/ Compromised \/ ChangeAlgorithm \/ ChangeValidity \/ Cancel \/ Confirm \/ UnsignNow
    \/ CatchUp \/ Report \/ \E asks \in BOOLEAN : Advance(asks)
    \/ ParentFollows \/ ParentCatchesUp \/ ParentLowersTtl \/ ParentFallsBack
    \/ Tick \/ ClocksJump

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
Held(answers, kind) == {a[2] : a \in {b \in answers : b[1] = kind}}

(* A resolver that has a DS must be able to validate all keys and records  *)
(* that it can get or have cached at the same time.  It may demand a       *)
(* signature of every algorithm among the keys (RFC 6781, section 4.1.4).  *)
(* A resolver that still trusts the keys must get only signed records.     *)
NeverBogus ==
    \A all \in {cached \cup Answers} :
        /\ \A ds \in Held(all, "ds"), keys \in Held(all, "keys") :
            /\ ds \cap keys[2] # {}
            /\ \A records \in Held(all, "records") : records[1] \cap keys[1] # {} /\ keys[3] \subseteq records[2]
        /\ Held(all, "trust") # {} => \A records \in Held(all, "records") : records[1] # {}

-----------------------------------------------------------------------------
(* The following properties are not promises.  Each one is false on        *)
(* purpose, so that its counterexample shows that the model reaches the    *)
(* state which its comment describes.                                      *)

(* The key-signing key and its DS have been replaced.                      *)
NoKskRolled == zone.ksk.key <= 1 \/ parent.ds # {zone.ksk.key} \/ zone.zsk.key # 2

(* The zone-signing key has been replaced while the parent has a DS.       *)
NoZskRolled == zone.zsk.key <= 2 \/ zone.ksk.key # 1 \/ parent.ds = {}

(* All keys and the DS have been replaced by those of another algorithm.   *)
NoAlgorithmRolled == zone.algorithm = 1 \/ zone.second # NoSecond \/ parent.ds # {zone.ksk.key}

(* A zone that was signed is unsigned again.                               *)
NeverUnsigned == made = 0 \/ zone.stage # "unsigned"
=============================================================================
