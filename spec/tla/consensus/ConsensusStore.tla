---------------------------- MODULE ConsensusStore ----------------------------
(***************************************************************************)
(* Seen from outside, a cluster behaves like a single Store.               *)
(*                                                                         *)
(* Each entry holds a command.  Each node applies the committed entries,   *)
(* one after the other, to its own copy of the store.  Clients get the     *)
(* result of a command from the first node that has applied it.            *)
(***************************************************************************)
EXTENDS Consensus

CONSTANTS
    Endpoint,       \* the one name that all commands concern
    Callers         \* all clients together: what they have seen is a copy too

VARIABLES
    commands,       \* what entries hold, by term and index
    applied,        \* up to which index the log is applied, by copy
    store           \* the copies: one for each node, and one for the clients

Copies      == Nodes \cup {Callers}
clusterVars == <<vars, commands, applied, store>>

(* The store begins with the sealed plans 1 and 2, so that two entries are *)
(* enough for a late enactor, or for a cleanup before or after an          *)
(* enactment.                                                              *)
Plans       == {1, 2}
Generations == 1 .. Cardinality(Plans) + Entries

(* The steps of Store at one copy.                                         *)
At(copy) == INSTANCE Commands WITH
    lastGeneration <- store[copy].lastGeneration,
    endpoints      <- store[copy].endpoints,
    plans          <- store[copy].plans,
    Endpoints      <- {Endpoint},
    MaxGeneration  <- Cardinality(Generations),
    zone           <- [exists |-> TRUE, floor |-> 0],
    frozen         <- {},
    frozenByUndo   <- {},
    rejections     <- {},
    guards         <- <<>>,
    historyLimit   <- 0,
    lastOverride   <- 0,
    overrides      <- <<>>,
    claims         <- {},
    held           <- <<>>,
    HistoryLength  <- 0,
    Keeps          <- {0},
    Targets        <- {},
    MaxOverrides   <- 0,
    Without        <- {}

(* A copy in which generation `live` is live, or none if it is 0, and in   *)
(* which cleanup has deleted the plans `cleaned`.                          *)
Copy(last, live, cleaned) ==
    [lastGeneration |-> last,
     endpoints |-> IF live = 0 THEN <<>>
                   ELSE Endpoint :> [live |-> [generation |-> live, content |-> live],
                                     history |-> <<>>, changedBy |-> live],
     plans |-> [g \in Plans |-> IF g \in cleaned THEN [status |-> "cleaned", content |-> <<>>]
                                ELSE [status |-> "sealed", content |-> Endpoint :> g]]]

FirstStore == Copy(Cardinality(Plans), 0, {})

(* All states that a copy can have.                                        *)
Stores ==
    UNION {{Copy(last, live, cleaned) : live \in 0 .. last, cleaned \in SUBSET Plans}
           : last \in Generations \ {1}}

(* The commands that an entry can hold.                                    *)
AnyCommand == {<<"put">>, <<"clean up">>} \cup {<<"enact", g>> : g \in Plans}

(* The copy of node n accepts the command, and the copies `reach` take     *)
(* over the result.                                                        *)
CarryOut(n, command, reach) ==
    \E after \in Stores :
        /\ store' = [c \in Copies |-> IF c \in reach THEN after ELSE store[c]]
        /\ CASE command[1] = "put"      -> At(n)!PutRecordSets(Endpoint)
             [] command[1] = "enact"    -> At(n)!EnactPlan(command[2], {Endpoint}, "atomic")
             [] command[1] = "clean up" -> At(n)!CleanUp(0, 0)

-----------------------------------------------------------------------------
(* A node applies its next committed entry, which is a put, an enactment   *)
(* or a cleanup.  A command that the store refuses leaves the node's copy  *)
(* as it is.  Nothing depends on the content of an entry before it is      *)
(* applied, so the model chooses the content at that moment.               *)
Apply(n) ==
    LET i     == applied[n] + 1
        at    == <<TermAt(log[n], i), i>>
        reach == {n} \cup (IF i >= applied[Callers] THEN {Callers} ELSE {})
    IN  /\ i <= commit[n]
        /\ \E command \in IF at \in DOMAIN commands THEN {commands[at]} ELSE AnyCommand :
              /\ commands' = (at :> command) @@ commands
              /\ IF ENABLED CarryOut(n, command, reach) THEN CarryOut(n, command, reach)
                 ELSE store' = [c \in Copies |-> IF c \in reach THEN store[n] ELSE store[c]]
        /\ applied' = [c \in Copies |-> IF c \in reach THEN i ELSE applied[c]]
        /\ UNCHANGED vars

(* The nodes take a step of the consensus.  No such step depends on what   *)
(* is applied, so the model lets the nodes apply all their entries first.  *)
(* After a restart, a node begins with the first state of the store.       *)
Agreement ==
    /\ \A n \in Nodes : applied[n] = commit[n]
    /\ Next
    /\ LET restarted == {n \in Nodes : commit'[n] < commit[n]}
       IN  /\ applied' = [c \in Copies |-> IF c \in restarted THEN -1 ELSE applied[c]]
           /\ store' = [c \in Copies |-> IF c \in restarted THEN FirstStore ELSE store[c]]
    /\ UNCHANGED commands

ClusterInit ==
    /\ Init
    /\ commands = <<>>
    /\ applied = [c \in Copies |-> -1]
    /\ store = [c \in Copies |-> FirstStore]

ClusterSpec == ClusterInit /\ [][Agreement \/ \E n \in Nodes : Apply(n)]_clusterVars

-----------------------------------------------------------------------------
(* Clients must see a single run of Store, whichever nodes they call.      *)
RefinesStore == [][At(Callers)!StoreNext]_(store[Callers])

ClusterView == <<View, commands, applied, store>>

(* The following properties are not promises.  Each one is false on        *)
(* purpose, so that its counterexample shows that the model reaches the    *)
(* state which its comment describes.                                      *)

(* One leader has enacted plan 2, and the store has refused plan 1 under   *)
(* the next leader.                                                        *)
NoneIsLate ==
    ~ /\ commands = (<<1, 0>> :> <<"enact", 2>>) @@ (<<2, 1>> :> <<"enact", 1>>)
      /\ store[Callers] = Copy(2, 2, {})

(* One leader has enacted a plan, and cleanup has deleted that plan under  *)
(* the next leader.                                                        *)
NoneOutlivesItsPlan == ~(<<2, 1>> \in DOMAIN commands /\ store[Callers] = Copy(2, 2, Plans))
=============================================================================
