---------------------------- MODULE CarriedValues ---------------------------
(***************************************************************************)
(* A planner repeats a value in each later plan until it is live. No       *)
(* enactor needs the first of these plans any more, but its rollback does: *)
(* only the contents of a plan say which values to reject. So cleanup      *)
(* spares that plan, and no other, for a week.                             *)
(*                                                                         *)
(* Commit 2 has a wrong address for one name, at which its plan waits. The *)
(* later commits are about something else. Each plan has the number of its *)
(* commit.                                                                 *)
(***************************************************************************)
EXTENDS Integers, FiniteSets, UndoRules

CONSTANT MaxCommit

VARIABLES
    commit,         \* the newest one
    sealed,         \* the plans that still have their contents
    old,            \* the plans that are older than a week
    isLive,         \* whether the name has the wrong address
    isRejected,
    rollBack        \* "none", "in time" or "late": a witness

vars == <<commit, sealed, old, isLive, isRejected, rollBack>>

Wrong    == 2
IsToCome == ~isLive /\ ~isRejected

(* A planner seals the plan of the next commit, which carries the wrong    *)
(* address too.                                                            *)
Commit ==
    /\ IsToCome /\ commit < MaxCommit
    /\ commit' = commit + 1 /\ sealed' = sealed \cup {commit'}
    /\ UNCHANGED <<old, isLive, isRejected, rollBack>>

(* An enactor makes one of the plans live at the name.                     *)
EnactPlan(p) ==
    /\ p \in sealed /\ IsToCome /\ isLive' = TRUE
    /\ UNCHANGED <<commit, sealed, old, isRejected, rollBack>>

IsSpared(p) ==
    /\ CarriedIsSpared /\ IsToCome
    /\ OnlyFirstIsSpared => \A q \in sealed : q >= p
    /\ SparingEnds => p \notin old

(* Cleanup deletes the plans before the newest, unless it spares them.     *)
CleanUp ==
    /\ sealed' = {p \in sealed : p = commit \/ IsSpared(p)}
    /\ UNCHANGED <<commit, old, isLive, isRejected, rollBack>>

(* An operator rolls the wrong plan back before its address is live.       *)
RollBackPlan ==
    /\ ~isLive /\ rollBack = "none"
    /\ rollBack' = IF Wrong \in old THEN "late" ELSE "in time"
    /\ isRejected' = (Wrong \in sealed)
    /\ UNCHANGED <<commit, sealed, old, isLive>>

(* A week passes.                                                          *)
TimePasses ==
    /\ commit \notin old /\ old' = Wrong..commit
    /\ UNCHANGED <<commit, sealed, isLive, isRejected, rollBack>>

Init ==
    /\ commit = Wrong /\ sealed = {Wrong} /\ old = {}
    /\ isLive = FALSE /\ isRejected = FALSE /\ rollBack = "none"

Next == Commit \/ CleanUp \/ RollBackPlan \/ TimePasses \/ \E p \in Wrong..MaxCommit : EnactPlan(p)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* An address that is rolled back within a week must not go live, however  *)
(* often cleanup has run.                                                  *)
RollBackOutlivesCleanUp == rollBack = "in time" => ~isLive

(* A name that waits must keep at most one plan beside the newest, and     *)
(* none for longer than a week.                                            *)
CleanUpGoesOn ==
    ENABLED (CleanUp /\ Cardinality(sealed' \ {commit}) <= 1 /\ sealed' \cap old \subseteq {commit})

-----------------------------------------------------------------------------
(* For the comparison with the code, as in Drains.tla.                     *)

Compared == [sealed |-> sealed, isLive |-> isLive, isRejected |-> isRejected]

SendsEnactPlan(p) == p <= commit
=============================================================================
