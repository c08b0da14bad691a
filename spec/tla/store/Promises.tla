------------------------------- MODULE Promises -------------------------------
(***************************************************************************)
(* The promises of the store.  Some of them refer to the past, so this     *)
(* module adds two witness variables that record it.  The store never      *)
(* reads a witness.                                                        *)
(***************************************************************************)
EXTENDS State

VARIABLES
    highest,    \* endpoint -> the greatest generation ever live there
    owed        \* the endpoints that answered and were not retired on purpose

witnessVars == <<highest, owed>>

WitnessInit ==
    /\ highest = [e \in Endpoints |-> 0]
    /\ owed = {}

(* Every command updates the witnesses with this action.  `retired` are    *)
(* the names that the command was allowed to empty, by an override of the  *)
(* guard never-empty.                                                      *)
Witness(retired) ==
    /\ highest' = [e \in Endpoints |->
          IF e \in DOMAIN endpoints' /\ endpoints'[e].live.generation > highest[e]
          THEN endpoints'[e].live.generation ELSE highest[e]]
    /\ owed' = (owed \ retired) \cup {e \in Endpoints : Answer(e)' # NoAddress}

-----------------------------------------------------------------------------
TypeOK ==
    /\ StoreTypeOK
    /\ highest \in [Endpoints -> 0..MaxGeneration]
    /\ owed \subseteq Endpoints

(* Promise 1 is that a name never goes back to an older generation, even   *)
(* after the name or its zone was deleted.                                 *)
ForwardOnly ==
    \A e \in DOMAIN endpoints : endpoints[e].live.generation >= highest[e]

(* Promise 1 for single steps is that each step either raises the          *)
(* generation of a name, or leaves its generation and content as they are. *)
StepsForward ==
    [][\A e \in DOMAIN endpoints \cap DOMAIN endpoints' :
          \/ endpoints'[e].live.generation > endpoints[e].live.generation
          \/ endpoints'[e].live = endpoints[e].live]_storeVars

(* Promise 2 is that a name with an address keeps at least one, unless it  *)
(* is retired on purpose.                                                  *)
NeverEmpty == \A e \in owed : Answer(e) # NoAddress

(* While a plan exists, the content that is live under its generation must *)
(* be the content of that plan, and the plan must be sealed.  Any other    *)
(* live content (from a deleted plan, a put, a rollback or a retirement)   *)
(* must not be newer than its generation.                                  *)
LiveEqualsPlan ==
    \A e \in DOMAIN endpoints :
        LET live == endpoints[e].live IN
        IF live.generation \in Open \cup Sealed
        THEN /\ HasStatus(live.generation, "sealed")
             /\ e \in Covers(live.generation)
             /\ live.content = plans[live.generation].content[e]
        ELSE live.content <= live.generation

(* What a rollback of e can restore: the generation and the content of     *)
(* its live entry and of each entry of its history.                        *)
Restorable(e) ==
    IF e \notin DOMAIN endpoints THEN <<>>
    ELSE LET all == <<endpoints[e].live>> \o endpoints[e].history
         IN  [i \in DOMAIN all |-> <<all[i].generation, Recall(all[i], e)>>]

(* Promise 3 is that a step which deletes plans changes no answer, and     *)
(* nothing that a rollback can restore.  It also leaves every plan that    *)
(* an external provider holds or is getting.                               *)
CleanUpIsSafe ==
    [][(\E g \in DOMAIN plans : plans'[g].status = "cleaned" /\ plans[g].status # "cleaned") =>
          /\ \A e \in Endpoints : Answer(e)' = Answer(e) /\ Restorable(e)' = Restorable(e)
          /\ \A g \in Claimed \cup HeldSomewhere : plans'[g] = plans[g]]_storeVars

(* Two neighbouring entries of a history must have different contents.     *)
HistoryIsOfChanges ==
    \A e \in DOMAIN endpoints :
        LET all == <<endpoints[e].live>> \o endpoints[e].history IN
        \A i \in DOMAIN all : i > 1 => all[i].content # all[i - 1].content

-----------------------------------------------------------------------------
(* The store as DNS clients see it.  A name that was deleted with its zone *)
(* has no address, and keeps the highest generation that was ever live     *)
(* there.                                                                  *)
Seen ==
    [e \in Endpoints |->
        [generation |-> IF e \in DOMAIN endpoints THEN endpoints[e].live.generation
                        ELSE highest[e],
         content    |-> Answer(e),
         owed       |-> e \in owed]]

World == INSTANCE Answers WITH answers <- Seen

(* Every change that DNS clients see must be a step of Answers, which      *)
(* combines promises 1 and 2.                                              *)
RefinesAnswers == World!Spec

(* What DNS answers, for the picture of a counterexample.                  *)
DnsAnswers ==
    [e \in Endpoints |-> IF Answer(e) = NoAddress THEN {} ELSE <<"records of generation", Answer(e)>>]
=============================================================================
