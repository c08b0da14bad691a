------------------------------- MODULE Repairs ------------------------------
(***************************************************************************)
(* An operator repairs one name with puts, rollbacks and freezes, while    *)
(* its backends die and recover.  No repair may end the name's failover    *)
(* unnoticed.                                                              *)
(*                                                                         *)
(* The name had a pool of the backends 1 and 2, and an edit of the files   *)
(* has just added backend 3.  At most one backend is dead at a time.       *)
(* Undo.tla has the values that a rollback rejects.                        *)
(***************************************************************************)
EXTENDS Integers, FiniteSets, UndoRules

CONSTANT MaxActs

VARIABLES
    dead,       \* the backends that are truly dead
    wanted,     \* the addresses: [values, ttl, isPool]
    before,     \* the desired state before the last edit
    answer,
    freeze,     \* "none", "rollback" or "operator"
    hasText,    \* whether a later commit has added its TXT record
    acts,       \* the number of puts and rollbacks so far
    isHeld      \* whether the name was rolled back and not unfrozen since: a witness

vars == <<dead, wanted, before, answer, freeze, hasText, acts, isHeld>>

UsualTtl     == 60
Pool(values) == [values |-> values, ttl |-> UsualTtl, isPool |-> TRUE]

Selected(set) == IF set.isPool THEN set.values \ dead ELSE set.values

Edit(next) ==
    /\ wanted' = next
    /\ IF next = wanted THEN UNCHANGED <<before, answer>> ELSE before' = wanted /\ answer' = Selected(next)

MayAct == acts < MaxActs /\ ~hasText

Passes(rule) == freeze = "none" \/ (rule /\ freeze = "rollback")

Repair == MayAct /\ Passes(RepairPassesFreeze) /\ acts' = acts + 1 /\ UNCHANGED <<dead, hasText>>

-----------------------------------------------------------------------------
(* A backend dies or recovers, and the planner reports that.               *)
ChangeHealth(a) ==
    /\ dead \subseteq {a} /\ dead' = {a} \ dead
    /\ UNCHANGED <<wanted, before, answer, freeze, hasText, acts, isHeld>>

(* The leader lets the answer follow the health of the backends.           *)
Refresh ==
    /\ Passes(FailOverPassesFreeze) /\ answer # Selected(wanted)
    /\ answer' = Selected(wanted)
    /\ UNCHANGED <<dead, wanted, before, freeze, hasText, acts, isHeld>>

(* A commit adds a TXT record, and its plan goes live.                     *)
EnactPlan ==
    /\ Passes(~FreezeStopsPlans) /\ ~hasText /\ hasText' = TRUE
    /\ UNCHANGED <<dead, wanted, before, answer, freeze, acts, isHeld>>

(* A put of the whole pool with the usual TTL can only be meant to bring a *)
(* dead backend back.                                                      *)
KeepsPool(values, ttl) ==
    \/ values = answer /\ (TtlKeepsPool \/ ttl = wanted.ttl)
    \/ values = wanted.values /\ WholePoolIsKept /\ {ttl, wanted.ttl} # {UsualTtl}

(* An operator puts addresses with a TTL.                                  *)
Put(values, ttl, isStatic) ==
    /\ Repair
    /\ Edit(IF wanted.isPool /\ KeepsPool(values, ttl) /\ ~(isStatic /\ StaticPins)
            THEN [wanted EXCEPT !.ttl = ttl]
            ELSE [values |-> values, ttl |-> ttl, isPool |-> FALSE])
    /\ UNCHANGED <<freeze, isHeld>>

(* An operator undoes the last edit, which freezes the name against plans. *)
RollBack == Repair /\ Edit(before) /\ freeze' = "rollback" /\ isHeld' = TRUE

(* An operator rolls the name back to its last failover.  That is no       *)
(* edit, so nothing happens.                                               *)
RollBackToLive ==
    /\ freeze = "none" /\ freeze' = IF NoChangeNoFreeze THEN freeze ELSE "rollback"
    /\ UNCHANGED <<dead, wanted, before, answer, hasText, acts, isHeld>>

(* An operator freezes the name.                                           *)
Freeze ==
    /\ Passes(OwnFreezeReplaces) /\ freeze' = "operator"
    /\ UNCHANGED <<dead, wanted, before, answer, hasText, acts, isHeld>>

(* An operator ends a freeze of either kind.                               *)
Unfreeze ==
    /\ freeze # "none" /\ freeze' = "none" /\ isHeld' = FALSE
    /\ UNCHANGED <<dead, wanted, before, answer, hasText, acts>>

Init ==
    /\ wanted = Pool({1, 2, 3}) /\ before = Pool({1, 2}) /\ answer = {1, 2, 3}
    /\ dead = {} /\ freeze = "none" /\ hasText = FALSE /\ acts = 0 /\ isHeld = FALSE

Puts == {{1, 2, 3}, {2, 3}}
Ttls == {UsualTtl, 5}

Next ==
    \/ \E values \in Puts, ttl \in Ttls, isStatic \in BOOLEAN : Put(values, ttl, isStatic)
    \/ ChangeHealth(1) \/ Refresh \/ EnactPlan \/ RollBack \/ RollBackToLive \/ Freeze \/ Unfreeze

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Whether the name has the condition `static`.                            *)
IsListed == StaticIsListed /\ ~wanted.isPool

(* A dead backend must leave the answer, unless an operator has frozen the *)
(* name on purpose, or the name is listed as static.                       *)
FailsOverOrIsListed == answer \cap dead # {} => freeze = "operator" \/ IsListed \/ ENABLED Refresh

(* A put that repeats the answer or the whole pool with another TTL must   *)
(* change nothing but the TTL.                                             *)
PutOfTtlKeepsPool ==
    [][\A values \in {answer, wanted.values} \cap Puts, ttl \in Ttls \ {wanted.ttl} :
          Put(values, ttl, FALSE) => wanted' = [wanted EXCEPT !.ttl = ttl]]_vars

(* After a static put, the answer must not depend on any health check.     *)
StaticPutPins == [][\A values \in Puts, ttl \in Ttls : Put(values, ttl, TRUE) => ~wanted'.isPool]_vars

(* A rollback must stop neither the next repair nor an operator's own      *)
(* freeze.                                                                 *)
OperatorsGoOn == freeze # "operator" /\ MayAct => ENABLED RollBack /\ ENABLED Freeze

(* Without an operator's own freeze, plans must wait exactly from a        *)
(* rollback that changes the name until the unfreeze.                      *)
PlansWaitForUnfreeze == freeze # "operator" /\ ~hasText => (isHeld <=> ~ENABLED EnactPlan)

-----------------------------------------------------------------------------
(* For the comparison with the code, as in Drains.tla.                     *)

Compared == [wanted |-> wanted, answer |-> answer, freeze |-> freeze, hasText |-> hasText, isListed |-> IsListed]

SendsRefresh                    == TRUE
SendsEnactPlan                  == ~hasText
SendsPut(values, ttl, isStatic) == MayAct
SendsRollBack                   == MayAct

(* What DNS answers, for the picture of a counterexample.                  *)
DnsAnswers == [www |-> answer]
=============================================================================
