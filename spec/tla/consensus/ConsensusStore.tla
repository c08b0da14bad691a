---------------------------- MODULE ConsensusStore ----------------------------
(***************************************************************************)
(* The log refines Store: seen from outside, a cluster is one store.       *)
(*                                                                         *)
(* Each entry holds a command.  Each node applies the committed entries,   *)
(* one after the other, to its own copy of the store.  Callers get the     *)
(* result of a command from the first node that has applied it.            *)
(***************************************************************************)
EXTENDS Consensus

CONSTANTS
    Endpoints,
    Callers         \* all callers together: what they have seen is a copy too

VARIABLES
    commands,       \* what entries hold, by term and index
    applied,        \* up to which index the log is applied, by copy
    store           \* the copies: one for each node, and one for the callers

Copies      == Nodes \cup {Callers}
clusterVars == <<vars, commands, applied, store>>

(* The steps of Store at one copy.                                         *)
At(copy) == INSTANCE Commands WITH
    lastGeneration <- store[copy].lastGeneration,
    endpoints      <- store[copy].endpoints,
    MaxGeneration  <- Entries,
    zone           <- [exists |-> TRUE, floor |-> 0],
    plans          <- <<>>,
    frozen         <- {},
    guards         <- <<>>,
    historyLimit   <- 0,
    lastOverride   <- 0,
    overrides      <- <<>>,
    claims         <- {},
    held           <- <<>>,
    HistoryLength  <- 0,
    Keeps          <- {},
    Targets        <- {},
    MaxOverrides   <- 0,
    Without        <- {}

EmptyStore == [lastGeneration |-> 0, endpoints |-> <<>>]

(* All states that a copy can have.                                        *)
Stores ==
    LET generations == 1 .. Entries
        live        == {[live |-> put, history |-> <<>>, changedBy |-> put.generation]
                        : put \in [generation : generations, content : generations]}
    IN  [lastGeneration : generations, endpoints : UNION {[es -> live] : es \in SUBSET Endpoints}]

-----------------------------------------------------------------------------
(* A node applies its next committed entry.  Each entry is a put here, and *)
(* the generations show the order of the puts.  Nothing depends on the     *)
(* content of an entry before it is applied, so the model chooses the      *)
(* content at that moment.                                                 *)
Apply(n) ==
    LET i     == applied[n] + 1
        at    == <<TermAt(log[n], i), i>>
        reach == {n} \cup (IF i >= applied[Callers] THEN {Callers} ELSE {})
    IN  /\ i <= commit[n]
        /\ \E e \in Endpoints, after \in Stores :
              /\ at \in DOMAIN commands => e = commands[at]
              /\ commands' = (at :> e) @@ commands
              /\ applied' = [c \in Copies |-> IF c \in reach THEN i ELSE applied[c]]
              /\ store' = [c \in Copies |-> IF c \in reach THEN after ELSE store[c]]
              /\ At(n)!PutRecordSets(e)
        /\ UNCHANGED vars

(* The nodes take a step of the consensus.  No such step depends on what   *)
(* is applied, so the model lets the nodes apply all their entries first.  *)
(* After a restart, a node begins with an empty copy.                      *)
Agreement ==
    /\ \A n \in Nodes : applied[n] = commit[n]
    /\ Next
    /\ LET restarted == {n \in Nodes : commit'[n] < commit[n]}
       IN  /\ applied' = [c \in Copies |-> IF c \in restarted THEN -1 ELSE applied[c]]
           /\ store' = [c \in Copies |-> IF c \in restarted THEN EmptyStore ELSE store[c]]
    /\ UNCHANGED commands

ClusterInit ==
    /\ Init
    /\ commands = <<>>
    /\ applied = [c \in Copies |-> -1]
    /\ store = [c \in Copies |-> EmptyStore]

ClusterSpec == ClusterInit /\ [][Agreement \/ \E n \in Nodes : Apply(n)]_clusterVars

-----------------------------------------------------------------------------
(* Callers must see a single run of Store, whichever nodes they call.      *)
RefinesStore == At(Callers)!StoreInit /\ [][At(Callers)!StoreNext]_(store[Callers])

ClusterView     == <<View, commands, applied, store>>
ClusterSymmetry == Symmetry \cup Permutations(Endpoints)
=============================================================================
