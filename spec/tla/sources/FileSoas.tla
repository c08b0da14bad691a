------------------------------ MODULE FileSoas ------------------------------
(***************************************************************************)
(* A zone follows the SOA record of its zone file. The SOA belongs to no   *)
(* name, so no plan has it. It is part of the version of the files, and    *)
(* the store applies the head's SOA once, as soon as nothing holds it.     *)
(*                                                                         *)
(* Late planners and repeated jobs may offer any version at any time. The  *)
(* `number` of a version is its true age. Without commits, the store does  *)
(* not see it. One `field` stands for all fields beside the serial, and    *)
(* each plan changes both names.                                           *)
(***************************************************************************)
EXTENDS SourceRules, Naturals

CONSTANT HasCommits    \* FALSE for files without an order

File(n, r, s, f) == [number |-> n, records |-> r, serial |-> s, field |-> f]

First == File(1, 1, 10, 1)

Files ==
    { First,
      File(2, 1, 10, 2),    \* edits the field, and forgets the serial
      File(3, 2, 12, 1),    \* reverts that edit, and changes the records
      File(5, 2, 20, 1) }   \* only raises the serial
    \cup IF HasCommits THEN {File(4, 2, 12, 1)} ELSE {}    \* changes other files

Names == {"a", "b"}
ManualField == 3

VARIABLES
    head,        \* the version that the store has accepted last
    former,      \* the SOAs of earlier heads with the same records
    isDirty,     \* whether its plan was abandoned or overtaken since the last offer
    planned,     \* the version of the last plan
    plan,        \* by name: "waits", "live", "overtaken" or "abandoned"
    taken,       \* the version whose SOA the store has applied last
    field,       \* of the zone's SOA
    serial,      \* of the zone
    isFrozen,
    done         \* the manual changes so far; each happens once

ofHead == <<head, former, isDirty>>
ofPlan == <<planned, plan>>
soa == <<taken, field, serial>>
vars == <<ofHead, ofPlan, soa, isFrozen, done>>

Soa(v) == <<v.serial, v.field>>
Max(a, b) == IF a > b THEN a ELSE b
Somewhere(state) == \E n \in Names : plan[n] = state

-----------------------------------------------------------------------------
(* Without an order, only the store's memory and the serial show that a    *)
(* version is old. In Files, lower records are those of a former head.     *)
LooksOld(v) ==
    IF HasCommits THEN v.number < head.number
    ELSE IF v.records # head.records THEN v.records < head.records
    ELSE /\ SoaIsInVersion /\ Soa(v) # Soa(head)
         /\ \/ FormerSoasCount /\ Soa(v) \in former
            \/ LowerSerialIsOld /\ v.serial < head.serial

Accepts(v) == OnlyNewerPlans => ~LooksOld(v)

NeedsPlan(v) == v.records # head.records \/ Somewhere("abandoned")

MoveHead(v) ==
    /\ Accepts(v) /\ head' = v /\ isDirty' = FALSE
    /\ former' = IF v = head THEN former
                 ELSE IF v.records = head.records THEN former \cup {Soa(head)} ELSE {}

(* The head's SOA came with the last plan, and not by a later edit.        *)
CameWithPlan ==
    \/ planned = head
    \/ LaterCommitWaits /\ former \subseteq {Soa(head)}
    \/ ~SoaEditPassesPlan

HasPlanStarted ==
    \/ OneNameFreesSoa /\ Somewhere("live")
    \/ ~OvertakenHoldsSoa /\ Somewhere("overtaken")
    \/ ~Somewhere("waits")

IsHeld ==
    \/ FreezeHoldsSoa /\ isFrozen
    \/ DirtyHoldsSoa /\ isDirty
    \/ PlanHoldsSoa /\ CameWithPlan /\ ~HasPlanStarted

(* Ends a command that may free the head's SOA. The command itself has     *)
(* left the serial at `s`.                                                 *)
Publish(s) ==
    IF Soa(head') = Soa(taken) \/ IsHeld'
    THEN serial' = s /\ UNCHANGED <<taken, field>>
    ELSE /\ taken' = head'
         /\ field' = IF OnlyEditsAreTaken /\ head'.field = taken.field THEN field ELSE head'.field
         /\ LET own == IF FieldRaisesSerial /\ field' # field THEN serial + 1 ELSE s
            IN serial' = IF SerialOnlyRises THEN Max(own, head'.serial) ELSE head'.serial

-----------------------------------------------------------------------------
(* A planner or a job offers a version that needs no new plan.             *)
OfferVersions(v) ==
    /\ ~NeedsPlan(v) /\ MoveHead(v)
    /\ UNCHANGED <<ofPlan, isFrozen, done>> /\ Publish(serial)

(* A planner or a job seals the plan of a version.                         *)
SealPlan(v) ==
    /\ NeedsPlan(v) /\ MoveHead(v)
    /\ planned' = v /\ plan' = [n \in Names |-> "waits"]
    /\ UNCHANGED <<soa, isFrozen, done>>

(* An enactor makes the plan live at one name.                             *)
EnactPlan(n) ==
    /\ ~isFrozen /\ plan[n] = "waits" /\ plan' = [plan EXCEPT ![n] = "live"]
    /\ UNCHANGED <<ofHead, planned, isFrozen, done>> /\ Publish(serial + 1)

(* An operator abandons the plan before it is live anywhere.               *)
AbandonPlan ==
    /\ \A n \in Names : plan[n] = "waits"
    /\ plan' = [n \in Names |-> "abandoned"] /\ isDirty' = TRUE
    /\ UNCHANGED <<head, former, planned, soa, isFrozen, done>>

(* An operator changes a name, which raises the serial and overtakes a     *)
(* plan that waits there.                                                  *)
Put ==
    /\ ~isFrozen /\ "put" \notin done /\ done' = done \cup {"put"} /\ serial' = serial + 1
    /\ IF plan["a"] = "waits"
       THEN plan' = [plan EXCEPT !["a"] = "overtaken"] /\ isDirty' = TRUE
       ELSE UNCHANGED <<plan, isDirty>>
    /\ UNCHANGED <<head, former, planned, taken, field, isFrozen>>

(* An operator changes the field with `zone set-soa`.                      *)
SetSoa ==
    /\ ~isFrozen /\ "set-soa" \notin done /\ done' = done \cup {"set-soa"}
    /\ field' = ManualField /\ serial' = serial + 1
    /\ UNCHANGED <<ofHead, ofPlan, taken, isFrozen>>

(* An operator freezes the zone.                                           *)
Freeze == ~isFrozen /\ isFrozen' = TRUE /\ UNCHANGED <<ofHead, ofPlan, soa, done>>

(* An operator ends the freeze.                                            *)
Unfreeze ==
    /\ isFrozen /\ isFrozen' = FALSE /\ UNCHANGED <<ofHead, ofPlan, done>>
    /\ IF UnfreezeFreesSoa THEN Publish(serial) ELSE UNCHANGED soa

Init ==
    /\ head = First /\ former = {} /\ isDirty = FALSE
    /\ planned = First /\ plan = [n \in Names |-> "live"]
    /\ taken = First /\ field = First.field /\ serial = First.serial
    /\ isFrozen = FALSE /\ done = {}

Next ==
    \/ \E v \in Files : OfferVersions(v) \/ SealPlan(v)
    \/ \E n \in Names : EnactPlan(n)
    \/ AbandonPlan \/ Put \/ SetSoa \/ Freeze \/ Unfreeze

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* The newest SOA was written together with records that are live nowhere. *)
IsAheadOfRecords == Soa(planned) = Soa(head) /\ ~Somewhere("live")

(* The SOA of an older version must never replace that of a newer one.     *)
NoOlderSoa == [][taken'.number >= taken.number]_vars

(* Secondaries ignore a zone whose serial has fallen.                      *)
SerialNeverFalls == [][serial' >= serial]_vars

(* Secondaries transfer a changed field only if the serial rises.          *)
ChangeRaisesSerial == [][field' # field => serial' > serial]_vars

(* The files must not change the SOA of a frozen zone.                     *)
FrozenSoaStays == [][isFrozen' => UNCHANGED <<field, serial>>]_vars

(* The zone must not get a file's serial and fields before the records     *)
(* that were written with them are live at some name.                      *)
SoaFollowsRecords == [][taken' # taken => ~IsAheadOfRecords']_vars

(* A manual change must stay until the files edit the same field.          *)
ManualSoaStays ==
    [][field = ManualField /\ field' # field => head'.field # taken.field]_vars

(* Newer files must pass, and their SOA must be live unless it waits for   *)
(* the end of a freeze, for its records, or for a planner's next offer.    *)
SoaEditGoesLive ==
    /\ \A v \in Files : v.number > head.number => Accepts(v)
    /\ \/ isFrozen \/ IsAheadOfRecords \/ isDirty
       \/ Soa(taken) = Soa(head) /\ serial >= head.serial /\ field \in {head.field, ManualField}

-----------------------------------------------------------------------------
(* For the comparison with the code, as in Drains.tla.                     *)
Compared ==
    [records |-> head.records, stated |-> [serial |-> head.serial, field |-> head.field],
     live |-> [serial |-> serial, field |-> field], isPending |-> Soa(head) # Soa(taken)]

SendsOfferVersions(v) == ~NeedsPlan(v)
SendsSealPlan(v) == NeedsPlan(v)
SendsEnactPlan(n) == plan[n] # "live"
=============================================================================
