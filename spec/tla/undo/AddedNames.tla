----------------------------- MODULE AddedNames -----------------------------
(***************************************************************************)
(* The rollback of a plan deletes the names that the plan has added below  *)
(* a wildcard. The first records of a name are no edit in its history, so  *)
(* the rules of Undo.tla do not find them.                                 *)
(*                                                                         *)
(* Plan 2 adds some names with a wrong A record. Plan 3 has the same       *)
(* records, and a correct change of another name. Operators put other      *)
(* record sets at the new names.                                           *)
(***************************************************************************)
EXTENDS UndoRules

CONSTANT Names

VARIABLES
    sets,           \* the types that each name has
    creator,        \* the plan that has created each name, or 0
    isRolledBack

vars == <<sets, creator, isRolledBack>>

Wrong == 2
Later == 3

(* An enactor creates a name with one of the two plans.                    *)
EnactPlan(p, n) ==
    /\ ~isRolledBack /\ creator[n] = 0
    /\ sets' = [sets EXCEPT ![n] = {"A"}] /\ creator' = [creator EXCEPT ![n] = p]
    /\ UNCHANGED isRolledBack

(* An operator puts another record set at a new name.                      *)
Put(n, t) ==
    /\ ~isRolledBack /\ creator[n] # 0 /\ t \notin sets[n]
    /\ sets' = [sets EXCEPT ![n] = @ \cup {t}] /\ UNCHANGED <<creator, isRolledBack>>

Found ==
    {n \in Names :
        /\ creator[n] = Wrong \/ (creator[n] = Later /\ CarriedNameIsDeleted)
        /\ sets[n] = {"A"} \/ FirstSetsAreEdits}

(* A TXT record alone would hide the wildcard, so never-empty refuses.     *)
Refused == {n \in Found : sets[n] = {"A", "TXT"}}

(* An operator rolls the wrong plan back.                                  *)
RollBackPlan ==
    LET undone == IF Refused = {} \/ AddedGoSingly THEN Found \ Refused ELSE {}
    IN  /\ ~isRolledBack /\ isRolledBack' = TRUE
        /\ sets' = [n \in Names |-> IF n \in undone THEN sets[n] \ {"A"} ELSE sets[n]]
        /\ UNCHANGED creator

Init == sets = [n \in Names |-> {}] /\ creator = [n \in Names |-> 0] /\ isRolledBack = FALSE

Next ==
    \/ RollBackPlan
    \/ \E n \in Names : \E p \in {Wrong, Later} : EnactPlan(p, n)
    \/ \E n \in Names : \E t \in {"AAAA", "TXT"} : Put(n, t)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* After the rollback, the wrong record stays only where the name would    *)
(* have no address without it.                                             *)
AddedRecordsAreUndone ==
    isRolledBack => \A n \in Names : "A" \in sets[n] => sets[n] = {"A", "TXT"}

-----------------------------------------------------------------------------
(* For the comparison with the code, as in Drains.tla.                     *)

Compared == [sets |-> sets]
=============================================================================
