---------------------------- MODULE ConsensusTrace ----------------------------
(***************************************************************************)
(* This module checks that the records of all nodes of a cluster, taken    *)
(* together, are a run of Consensus.                                       *)
(*                                                                         *)
(* ConsensusData has the records of each node in their order.  No clock    *)
(* orders the records of different nodes.  A newer term only ever follows  *)
(* from steps in older terms, so all records of a term come before those   *)
(* of the next one.  Within a term, a step waits for its cause, as a vote  *)
(* waits for the candidate's request.  A step reads only its own node and  *)
(* facts that stay.  So it does not matter which of several possible steps *)
(* comes first, and TLC follows a single path.                             *)
(*                                                                         *)
(* A record covers a stretch of time under one leader, and the stretches   *)
(* of different nodes begin and end at different moments.  So each node    *)
(* advances towards the end of its stretch as far as the other nodes       *)
(* allow.                                                                  *)
(***************************************************************************)
EXTENDS Consensus, ConsensusData

LOCAL INSTANCE Sequences

CONSTANT
    TellAt    \* the step at which to print why no further one is possible; 0: none

VARIABLES
    next,     \* node -> its first record that is not yet explained
    taken     \* how many steps

traceVars == <<vars, next, taken>>

(* There is one path, so the number of steps tells its states apart.  TLC  *)
(* would else look at all that has become a fact, at every step.           *)
Place == taken

Left == {n \in Nodes : next[n] <= Len(Records[n])}

Row(n) == Records[n][next[n]]

(* The nodes whose next records have the oldest term.  Only they may take  *)
(* a step.                                                                 *)
Heads ==
    LET oldest == CHOOSE t \in {Row(n).term : n \in Left} : \A n \in Left : t <= Row(n).term
    IN  {n \in Left : Row(n).term = oldest}

-----------------------------------------------------------------------------
(* What node n does next towards its record r.                             *)

Highest(is) == CHOOSE i \in is : \A j \in is : j <= i

(* The next index at which the leader changed the members, or -1 if there  *)
(* is none.                                                                *)
NextChange(n, r) ==
    LET places == IF term[n] \notin DOMAIN Changes THEN {}
                  ELSE {i \in DOMAIN Changes[term[n]] :
                           /\ LastIndex(log[n]) < i /\ i <= r.last
                           /\ Changes[term[n]][i] # Members(n)}
    IN  IF places = {} THEN -1 ELSE CHOOSE i \in places : \A j \in places : i <= j

AppendTo(n, r) ==
    IF r.leader # n THEN -1
    ELSE IF NextChange(n, r) = -1 THEN r.last ELSE NextChange(n, r) - 1

(* How far n can follow the leader of its term, and how far it has.        *)
Sent(n, r) ==
    IF r.leader \in {Nobody, n} \/ term[n] \notin DOMAIN sent THEN <<>> ELSE sent[term[n]]

HasEnd(n, r) == LastIndex(log[n]) = r.last /\ LastTerm(log[n]) = r.lastTerm

CanAccept(n, r) ==
    /\ ~HasEnd(n, r)
    /\ Least(r.last, LastIndex(Sent(n, r))) > AgreeUpTo(log[n], Sent(n, r))

(* A follower may have to acknowledge entries again that it held before    *)
(* this leader was elected.                                                *)
Told(n, r) == Least(Least(r.synced, synced[n]), AgreeUpTo(log[n], Sent(n, r)))

CanAcknowledge(n, r) ==
    /\ Sent(n, r) # <<>>
    /\ acked[term[n]][n] < Told(n, r)

SyncTo(n, r) == Least(r.synced, LastIndex(log[n]))

CommitTo(n, r) ==
    LET most == Least(r.committed, synced[n])
    IN  IF role[n] = "leader"
        THEN Highest({commit[n]} \cup
                     {i \in {most} \cup {acked[term[n]][m] : m \in Nodes} :
                         commit[n] < i /\ i <= most /\ IsOnMajority(n, i)})
        ELSE LET known == Least(most, LastIndex(acknowledged))
             IN  IF known > commit[n] /\ Agree(log[n], acknowledged, known)
                 THEN known ELSE commit[n]

DurableTo(n, r) == Least(r.durable, commit[n])

(* Steps that a fault makes invalid one by one.  The configuration may     *)
(* have changed between the commit of an entry and its being applied, or   *)
(* since a read began.                                                     *)
IsMajorityAfter(first, ns, n) ==
    \/ IsMajority(ns, Members(n))
    \/ \E i \in {first} \cup UNION {LoggedIn(log[n], run) : run \in DOMAIN log[n]} :
           first <= i /\ IsMajority(ns, Configuration(Prefix(log[n], i)))

Misfits(n, r) ==
    (IF \A entry \in r.held : IsMajorityAfter(entry.index, entry.by, n) THEN {} ELSE {"held_by"})
    \cup
    (IF \A read \in r.reads :
            /\ read.missing = 0
            /\ TermAt(log[n], read.from) = r.term
            /\ IsMajorityAfter(Least(read.from, r.before), read.by \cup {n}, n)
     THEN {} ELSE {"reads"})
    \cup
    (IF \A t \in r.refused : t < r.term THEN {} ELSE {"refused"})

OfStretch(n, r) ==
    CASE AppendTo(n, r) > LastIndex(log[n]) -> "append"
      [] CanAccept(n, r)               -> "accept"
      [] SyncTo(n, r) > synced[n]      -> "sync"
      [] CanAcknowledge(n, r)          -> "acknowledge"
      [] CommitTo(n, r) > commit[n]    -> "commit"
      [] DurableTo(n, r) > durable[n]  -> "durable"
      [] ~HasEnd(n, r) /\ r.leader = n -> "members"
      [] ~HasEnd(n, r)                 -> "wait for entries"
      [] r.committed > commit[n]       -> "wait for a majority"
      [] Misfits(n, r) # {}            -> "misfits"
      [] OTHER                         -> "done"

Step(n) ==
    LET r == Row(n)
    IN  CASE r.do = "progress" -> OfStretch(n, r)
          [] r.do = "vote" ->
                 IF r.candidate = n THEN "vote"
                 ELSE IF r.candidate = Nobody
                 THEN IF \E at \in DOMAIN asked : at[1] >= r.term THEN "vote"
                      ELSE "wait for a candidate"
                 ELSE IF <<r.term, r.candidate>> \in DOMAIN asked THEN "vote"
                      ELSE "wait for a candidate"
          [] r.do = "leader" ->
                 IF IsMajority({m \in Nodes : <<r.term, m, n>> \in votes}, Members(n))
                 THEN "leader" ELSE "wait for votes"
          [] r.do = "snapshot" ->
                 IF r.last <= commit[n] THEN "done"
                 ELSE IF r.last <= LastIndex(acknowledged) THEN "snapshot"
                 ELSE "wait for a majority"
          [] r.do = "start" -> IF role[n] = "down" THEN "start" ELSE "crash"

Waits == {"wait for entries", "wait for a majority", "wait for a candidate", "wait for votes",
          "misfits"}

-----------------------------------------------------------------------------

(* The record is explained with this step.                                 *)
Last(n)  == next' = [next EXCEPT ![n] = @ + 1]
Towards(n) == next' = next

(* The records do not contain the messages.  So a follower's commit is     *)
(* explained if some leader can have sent a message that leads to it.      *)
Commit(n, i) ==
    IF role[n] = "leader" THEN AdvanceCommit(n, i)
    ELSE \E t \in {t \in DOMAIN announced : i <= announced[t]} : FollowCommit(n, t, i, i)

Take(n, step) ==
    LET r == Row(n)
    IN  CASE step = "members" ->
                 /\ ChangeMembers(n, NextChange(n, r), Changes[term[n]][NextChange(n, r)])
                 /\ Towards(n)
          [] step = "append"   -> AppendAtLeader(n, AppendTo(n, r)) /\ Towards(n)
          [] step = "accept" ->
                 /\ AcceptEntries(n, r.term, AgreeUpTo(log[n], Sent(n, r)),
                                  Least(r.last, LastIndex(Sent(n, r))))
                 /\ Towards(n)
          [] step = "acknowledge" ->
                 /\ AcceptEntries(n, r.term, Told(n, r), Told(n, r))
                 /\ Towards(n)
          [] step = "sync"     -> Sync(n, SyncTo(n, r)) /\ Towards(n)
          [] step = "commit"   -> Commit(n, CommitTo(n, r)) /\ Towards(n)
          [] step = "durable"  -> RecordDurable(n, DurableTo(n, r)) /\ Towards(n)
          [] step = "done"     -> UNCHANGED vars /\ Last(n)
          [] step = "vote"     -> SaveVote(n, r.term, r.candidate) /\ Last(n)
          [] step = "leader"   -> BecomeLeader(n, r.term) /\ Last(n)
          [] step = "snapshot" -> InstallSnapshot(n, r.last, r.lastTerm) /\ Last(n)
          [] step = "crash"    -> Crash(n) /\ Towards(n)
          [] step = "start" ->
                 (* What was synced is found again.                        *)
                 /\ term[n] = r.term
                 /\ vote[n] = r.candidate
                 /\ TermAt(log[n], r.last) = r.lastTerm
                 /\ Start(n, r.last, r.committed)
                 /\ Last(n)

(* This prints why a record is not explained, with the state of each node  *)
(* that has its turn.                                                      *)
Tell ==
    /\ TLCGet("level") >= TellAt
    /\ PrintT("no step is possible")
    /\ \A n \in Heads :
           PrintT("blocked " \o ToString(<<n, next[n],
               IF Step(n) \notin Waits /\ ENABLED Take(n, Step(n)) THEN "go on" ELSE Step(n),
               IF Row(n).do = "progress" THEN Misfits(n, Row(n)) ELSE {},
               term[n], vote[n], role[n], LastTerm(log[n]), LastIndex(log[n]), synced[n],
               commit[n], durable[n]>>))
    /\ FALSE

(* Members change when nothing else is possible, so that a leader has      *)
(* counted by then what it counted with the members before.                *)
TraceNext ==
    IF Left = {} THEN PrintT("explained all records") /\ FALSE
    ELSE
       \/ LET steps == [n \in Heads |-> Step(n)]
              free  == {n \in Heads : steps[n] \notin Waits \cup {"members"}}
              late  == {n \in Heads : steps[n] = "members"}
              ns    == IF free # {} THEN free ELSE late
          IN  /\ ns # {}
              /\ LET n == CHOOSE n \in ns : TRUE IN Take(n, steps[n])
       \/ TellAt # 0 /\ Tell

(* The entries that were committed before the records begin count as sent  *)
(* and announced in term 0.                                                *)
TraceInit ==
    /\ taken = 0
    /\ next = [n \in Nodes |-> 1]
    /\ term = [n \in Nodes |-> Found[n].term]
    /\ vote = [n \in Nodes |-> Found[n].candidate]
    /\ log = [n \in Nodes |-> Found[n].log]
    /\ synced = [n \in Nodes |-> LastIndex(Found[n].log)]
    /\ durable = [n \in Nodes |-> Found[n].committed]
    /\ role = [n \in Nodes |-> "follower"]
    /\ commit = [n \in Nodes |-> Found[n].committed]
    /\ pending = [n \in Nodes |-> <<>>]
    /\ asked = <<>>
    /\ votes = {}
    /\ acked = <<>>
    /\ members = <<>>
    /\ LET ahead == CHOOSE n \in Nodes : \A m \in Nodes : Found[m].committed <= Found[n].committed
       IN  acknowledged = Prefix(Found[ahead].log, Found[ahead].committed)
    /\ sent = (0 :> acknowledged)
    /\ announced = (0 :> LastIndex(acknowledged))

TraceSpec == TraceInit /\ [][TraceNext /\ taken' = taken + 1]_traceVars

(* The specification has explained all records of the run.  The property   *)
(* is false on purpose, so that TLC reports when it has reached the end.   *)
NotAccepted == Left # {}
=============================================================================
