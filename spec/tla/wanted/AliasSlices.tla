----------------------------- MODULE AliasSlices ----------------------------
(***************************************************************************)
(* A name with more ALIASes than one step may change.  The "first" of them *)
(* follow their "target" in its own step.  The leader's index finds the    *)
(* "rest", which follow in a later refresh.  That index is not replicated, *)
(* so a new leader must find the unfinished work in the state.             *)
(***************************************************************************)
EXTENDS Selection

CONSTANT Backends    \* the addresses that may fail

VARIABLES
    dead,
    answers,         \* of the target, and of each group of ALIASes
    due              \* the names that the leader's index has found

vars  == <<dead, answers, due>>
Names == {"target", "first", "rest"}

Facts == [health |-> [a \in Addresses |-> IF a \in dead THEN "down" ELSE "up"],
          old    |-> {},
          drain  |-> [a \in Addresses |-> NoDrain]]

Selected(n) == IF n = "target" THEN Select("usual", Facts, answers[n], {}) ELSE Follow(answers["target"], Facts)

Behind(names) == {n \in names : answers[n] # Selected(n)}

(* The index looks at these names again.                                   *)
Examine(names) == due' = (due \ names) \cup Behind(names)'

(* A backend fails or recovers.                                            *)
ChangeHealth(a) ==
    /\ dead' = IF a \in dead THEN dead \ {a} ELSE dead \cup {a}
    /\ UNCHANGED answers
    /\ Examine({"target"})

AtOnce == If(AliasFollowsAtOnce, {"first"}) \cup If(~AliasesInSlices, {"rest"})

(* The leader refreshes the target, or a slice of its ALIASes.             *)
Refresh(n) ==
    /\ n \in due
    /\ answers' = n :> Selected(n) @@ [m \in If(n = "target", AtOnce) |-> Follow(Selected(n), Facts)] @@ answers
    /\ UNCHANGED dead
    /\ Examine(IF IndexFindsAliases THEN Names ELSE {n})

(* Another node becomes the leader, with a new index.                      *)
ChangeLeader ==
    /\ due' = If(NewLeaderGoesOn, Behind(Names))
    /\ UNCHANGED <<dead, answers>>

Init == dead = {} /\ answers = [n \in Names |-> Whole("usual")] /\ due = {}

Next == (\E a \in Backends : ChangeHealth(a)) \/ (\E n \in Names : Refresh(n)) \/ ChangeLeader

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* The first ALIASes must always have the answer of their target, and the  *)
(* others once no refresh is due.                                          *)
AllFollow == answers["first"] = answers["target"] /\ (due = {} => answers["rest"] = answers["target"])

(* No step may change all ALIASes, because other writes would have to wait *)
(* for it.                                                                 *)
StepsAreSmall == [][\E n \in Names : answers'[n] = answers[n]]_vars

-----------------------------------------------------------------------------
(* For the comparison with the code. *)

Compared == [answers |-> answers, due |-> due]

SendsRefresh(n) == TRUE
=============================================================================
