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

(* All that a copy can become.                                             *)
Stores ==
    LET generations == 1 .. Entries
        live        == {[live |-> put, history |-> <<>>, changedBy |-> put.generation]
                        : put \in [generation : generations, content : generations]}
    IN  [lastGeneration : generations, endpoints : UNION {[es -> live] : es \in SUBSET Endpoints}]

-----------------------------------------------------------------------------
(* n applies its next entry.  Here each is a put, and the generations tell *)
(* in which order.  Before an entry is applied nothing depends on what it  *)
(* holds, so that is chosen then.                                          *)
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

(* A step of the consensus.  None depends on what is applied, so the nodes *)
(* apply everything first.  After a restart a node begins with an empty    *)
(* copy.                                                                   *)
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
(* What callers see is a run of Store, whichever nodes they ask.           *)
RefinesStore == At(Callers)!StoreInit /\ [][At(Callers)!StoreNext]_(store[Callers])

ClusterView     == <<View, commands, applied, store>>
ClusterSymmetry == Symmetry \cup Permutations(Endpoints)
=============================================================================
