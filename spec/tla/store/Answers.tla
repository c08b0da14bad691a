------------------------------- MODULE Answers -------------------------------
(***************************************************************************)
(* What DNS answers, without plans, programs or requests.  Seen from       *)
(* outside, the store and every external provider must behave like this    *)
(* module.                                                                 *)
(*                                                                         *)
(* Their modules define which answers each of their states gives, and TLC  *)
(* checks that each of their steps is a step of this module or changes no  *)
(* answer.                                                                 *)
(***************************************************************************)
EXTENDS Integers

CONSTANTS
    Endpoints,
    Generations,
    Contents,
    NoAddress     \* the content that is no answer

VARIABLE
    answers       \* endpoint -> [generation, content, owed]

(* An answer is owed if clients rely on it and nobody with the necessary   *)
(* permission has retired it.                                              *)
Answering ==
    [generation : {0} \cup Generations, content : Contents, owed : BOOLEAN]

Unanswered == [generation |-> 0, content |-> NoAddress, owed |-> FALSE]

Init == answers = [e \in Endpoints |-> Unanswered]

(* The name gets a newer generation that has an address.                   *)
Renews(old, new) ==
    /\ new.generation > old.generation
    /\ new.content # NoAddress
    /\ new.owed

(* The name is retired by permission, or it never had an address and gets  *)
(* none.  Its generation stays the same or grows.                          *)
Retires(old, new) ==
    /\ new.generation >= old.generation
    /\ new.content = NoAddress
    /\ ~new.owed

(* The answers of some names change.  One step may change many names,      *)
(* because a plan can go live as a whole.                                  *)
Change ==
    /\ answers' \in [Endpoints -> Answering]
    /\ \A e \in Endpoints :
        \/ answers'[e] = answers[e]
        \/ Renews(answers[e], answers'[e])
        \/ Retires(answers[e], answers'[e])

Spec == Init /\ [][Change]_answers

-----------------------------------------------------------------------------
(* Every module that refines this one keeps the first two promises, which  *)
(* follow here.                                                            *)

(* The generation of an answer must never fall, and its content may change *)
(* only with the generation or by a retirement.                            *)
AnswersForward ==
    [][\A e \in Endpoints :
          /\ answers'[e].generation >= answers[e].generation
          /\ answers'[e].generation = answers[e].generation
             => answers'[e].content \in {answers[e].content, NoAddress}]_answers

(* A name on which clients rely must have an address.                      *)
OwedIsAnswered == \A e \in Endpoints : answers[e].owed => answers[e].content # NoAddress

(* The _bug_ configurations put this in the place of Renews.  It allows    *)
(* any new answer.                                                         *)
Replaces(old, new) == new.owed
=============================================================================
