-------------------------- MODULE ConsensusInduction --------------------------
(***************************************************************************)
(* This module gives evidence that the nodes agree on one log however long *)
(* they run.                                                               *)
(*                                                                         *)
(* TLC starts in states that satisfy Inductive, whether they are reachable *)
(* or not, and takes one step.  If Inductive is always true after that     *)
(* step, no number of steps can break it.  There are too many of these     *)
(* states to visit all, so TLC draws a random sample.  Changes of the      *)
(* members, lost directories and snapshots are left out.                   *)
(***************************************************************************)
EXTENDS Consensus, Randomization
LOCAL INSTANCE Sequences

CONSTANT Draws      \* how often to draw a state; most do not fit

VARIABLE own        \* up to which index a leader had synced its log, by term

-----------------------------------------------------------------------------
(* The entries that leaders have written: <<term, index>>.                 *)
Written ==
    UNION {{<<t, i>> : i \in {i \in Indices : TermAt(sent[t], i) = t}} : t \in DOMAIN sent}

HasEntry(l, e) == TermAt(l, e[2]) = e[1]

(* The entries of l whose terms are older than t.                          *)
Before(l, t) == SelectSeq(l, LAMBDA run : run.term < t)

(* The nodes that have won the election of term t.  The members never      *)
(* change here, so this does not depend on the logs, which are drawn       *)
(* later.                                                                  *)
Winners(t) == {n \in Nodes : IsMajority({m \in Nodes : <<t, m, n>> \in votes}, FirstMembers)}

(* Holds is whether the leader that wrote entry e counts n as a holder of  *)
(* it.  MayHold is also true if n will acknowledge e once it is synced.    *)
Holds(n, e)   == acked[e[1]][n] >= e[2] \/ (n \in Winners(e[1]) /\ own[e[1]] >= e[2])
MayHold(n, e) == Holds(n, e) \/ (e[1] \in DOMAIN pending[n] /\ pending[n][e[1]] >= e[2])

(* Whether a later leader, of a term up to t, lacks e.                     *)
IsDropped(e, t) == \E u \in DOMAIN sent : e[1] < u /\ u <= t /\ ~HasEntry(sent[u], e)

-----------------------------------------------------------------------------
(* The parts of the invariant follow.                                      *)

(* A node votes once a term, and remembers its last vote.                  *)
VotesFit ==
    /\ DOMAIN asked = {<<v[1], v[3]>> : v \in votes}
    /\ \A v \in votes :
          /\ <<v[1], v[3], v[3]>> \in votes
          /\ v[1] <= term[v[2]]
          /\ v[1] = term[v[2]] => vote[v[2]] = v[3]
          /\ \A w \in votes : v[1] = w[1] /\ v[2] = w[2] => v = w

(* A leader has won its term, adds to the log that it asked with, and      *)
(* knows what it has committed.                                            *)
LeadersFit ==
    /\ DOMAIN acked = DOMAIN sent
    /\ DOMAIN own = DOMAIN sent
    /\ DOMAIN announced = DOMAIN sent
    /\ \A t \in DOMAIN sent :
          /\ LastTerm(sent[t]) = t
          /\ Agree(sent[t], acknowledged, announced[t])
          /\ \E n \in Winners(t) : asked[<<t, n>>] = Before(sent[t], t)
    /\ \A n \in Nodes :
          LET t   == term[n]
              won == t \in DOMAIN sent /\ n \in Winners(t)
          IN  /\ role[n] = "candidate" => ~won /\ vote[n] = n /\ log[n] = asked[<<t, n>>]
              /\ role[n] = "leader" =>
                    /\ won /\ log[n] = sent[t] /\ synced[n] = own[t]
                    /\ LastTerm(acknowledged) = t => commit[n] = LastIndex(acknowledged)

(* Each log is the beginning of what the leader of its last term sent.     *)
IsSent(l, t) ==
    l # <<>> => /\ LastTerm(l) \in DOMAIN sent
                /\ LastTerm(l) <= t
                /\ Agree(l, sent[LastTerm(l)], LastIndex(l))

LogsFit ==
    /\ \A n \in Nodes : IsSent(log[n], term[n])
    /\ \A at \in DOMAIN asked : IsSent(asked[at], at[1] - 1)

IndicesFit ==
    \A n \in Nodes :
        /\ durable[n] <= commit[n]
        /\ commit[n] <= synced[n]
        /\ synced[n] <= LastIndex(log[n])
        /\ Agree(log[n], acknowledged, commit[n])
        /\ \A t \in DOMAIN sent : acked[t][n] = -1 \/ t <= term[n]
        /\ \A t \in DOMAIN pending[n] :
              t \in DOMAIN sent /\ t <= term[n] /\ Agree(log[n], sent[t], pending[n][t])

(* A node keeps an entry that it holds, unless a later leader lacks it.    *)
HeldStay ==
    \A e \in Written, n \in Nodes :
        Holds(n, e) => (HasEntry(log[n], e) /\ e[2] <= synced[n]) \/ IsDropped(e, term[n])

(* A node that may hold an entry votes only for candidates that have that  *)
(* entry.                                                                  *)
HeldIsAsked ==
    \A e \in Written, v \in votes :
        (e[1] < v[1] /\ MayHold(v[2], e)) =>
            HasEntry(asked[<<v[1], v[3]>>], e) \/ IsDropped(e, v[1] - 1)

(* A leader lacks an entry only if no majority will ever hold it.          *)
DroppedIsFree ==
    \A e \in Written :
        IsDropped(e, Terms) =>
            IsMajority({n \in Nodes : e[1] < term[n] /\ ~MayHold(n, e)}, FirstMembers)

(* What is committed ends with an entry that a majority holds.             *)
CommittedIsHeld ==
    acknowledged = <<>> \/ \E e \in Written :
        /\ acknowledged = Prefix(sent[e[1]], e[2])
        /\ IsMajority({n \in Nodes : Holds(n, e)}, FirstMembers)

(* This is the invariant without HeldIsAsked, and one step can break it.   *)
WithoutAsked ==
    /\ VotesFit /\ LeadersFit /\ LogsFit /\ IndicesFit
    /\ HeldStay /\ DroppedIsFree /\ CommittedIsHeld

(* The invariant must be true again after every step.                      *)
Inductive == WithoutAsked /\ HeldIsAsked

-----------------------------------------------------------------------------
(* The following definitions draw a random state.  Most states would       *)
(* contradict themselves, so each variable is drawn to fit the earlier     *)
(* ones where that is easy.                                                *)

(* The logs of nodes that follow the leaders who have sent s.              *)
AnyLog(s) == {<<>>} \cup {Prefix(s[t], i) : t \in DOMAIN s, i \in Indices}

(* What the leaders of terms up to t can have sent.                        *)
RECURSIVE SentUpTo(_)
SentUpTo(t) ==
    IF t = 0 THEN {<<>>}
    ELSE UNION {{s} \cup {(t :> Extend(l, t, i)) @@ s : l \in {l \in AnyLog(s) : LastIndex(l) < i}}
                : s \in SentUpTo(t - 1), i \in Indices}

AnySent  == SentUpTo(Terms)
AnyTerm  == 1 .. Terms
AnyIndex == -1 .. Entries - 1

(* A set of one random element.                                            *)
OneOf(S) == RandomSubset(1, S)

(* Up to which index n can hold what the leader of term t sent.            *)
Reach(n, t) ==
    IF t > term[n] THEN -1
    ELSE IF \E e \in Written : e[1] = t /\ IsDropped(e, term[n]) THEN LastIndex(sent[t])
    ELSE Least(synced[n], AgreeUpTo(log[n], sent[t]))

DrawVotes ==
    /\ sent \in OneOf(AnySent)
    /\ \E to \in OneOf([AnyTerm \X Nodes -> Nodes \cup {Nobody}]) :
          votes = {v \in AnyTerm \X Nodes \X Nodes :
                      to[<<v[1], v[2]>>] = v[3] /\ to[<<v[1], v[3]>>] = v[3]}
    /\ \A t \in DOMAIN sent : Winners(t) # {}
    /\ \E l \in OneOf([AnyTerm \X Nodes -> AnyLog(sent)]) :
          asked = [at \in {<<v[1], v[3]>> : v \in votes} |->
              Before(IF at[1] \in DOMAIN sent /\ at[2] \in Winners(at[1]) THEN sent[at[1]]
                     ELSE l[at], at[1])]

DrawNodes ==
    /\ \E t \in OneOf([Nodes -> 0 .. Terms]) :
          term = [n \in Nodes |->
              LET ts == {t[n]} \cup {v[1] : v \in {v \in votes : v[2] = n}}
              IN  CHOOSE last \in ts : \A other \in ts : other <= last]
    /\ vote = [n \in Nodes |->
          LET to == {m \in Nodes : <<term[n], n, m>> \in votes}
          IN  IF to = {} THEN Nobody ELSE CHOOSE m \in to : TRUE]
    /\ \E active \in OneOf(SUBSET Nodes) :
          role = [n \in Nodes |->
              IF n \notin active \/ vote[n] # n THEN "follower"
              ELSE IF term[n] \in DOMAIN sent /\ n \in Winners(term[n]) THEN "leader"
              ELSE "candidate"]
    /\ \E l \in OneOf([Nodes -> AnyLog(sent)]) :
          log = [n \in Nodes |->
              CASE role[n] = "leader"    -> sent[term[n]]
                [] role[n] = "candidate" -> asked[<<term[n], n>>]
                [] OTHER                 -> Before(l[n], term[n] + 1)]

DrawIndices ==
    /\ \E i \in OneOf([Nodes -> AnyIndex]) :
          synced = [n \in Nodes |-> Least(i[n], LastIndex(log[n]))]
    /\ \E i \in OneOf([AnyTerm \X Nodes -> AnyIndex]) :
          /\ acked = [t \in DOMAIN sent |-> [n \in Nodes |-> Least(i[<<t, n>>], Reach(n, t))]]
          /\ own = [t \in DOMAIN sent |->
                LET n == CHOOSE n \in Winners(t) : TRUE
                IN  IF Leads(n, t) THEN synced[n] ELSE acked[t][n]]
    /\ \E i \in OneOf([AnyTerm \X Nodes -> AnyIndex]) :
          pending = [n \in Nodes |->
              [t \in {t \in DOMAIN sent : t <= term[n] /\ synced[n] < i[<<t, n>>]} |->
                  Least(i[<<t, n>>], AgreeUpTo(log[n], sent[t]))]]
    /\ acknowledged \in OneOf({<<>>} \cup {Prefix(sent[e[1]], e[2]) : e \in Written})
    /\ \E i \in OneOf([Nodes -> AnyIndex]), j \in OneOf([Nodes -> AnyIndex]) :
          /\ commit = [n \in Nodes |->
                Least(i[n], Least(synced[n], AgreeUpTo(log[n], acknowledged)))]
          /\ durable = [n \in Nodes |-> Least(j[n], commit[n])]
    /\ \E i \in OneOf([AnyTerm -> AnyIndex]) :
          announced = [t \in DOMAIN sent |-> Least(i[t], AgreeUpTo(sent[t], acknowledged))]

AnyState ==
    \E draw \in 1 .. Draws : members = <<>> /\ DrawVotes /\ DrawNodes /\ DrawIndices

StartInductive    == AnyState /\ Inductive
StartWithoutAsked == AnyState /\ WithoutAsked

-----------------------------------------------------------------------------
(* TLC takes only one step from each initial state.                        *)
Step ==
    /\ Next
    /\ own' = [t \in DOMAIN sent' |->
          LET leaders == {n \in Nodes : Leads(n, t)'}
          IN  IF leaders = {} THEN own[t] ELSE synced'[CHOOSE n \in leaders : TRUE]]

JustOneStep == TLCGet("level") <= 0
=============================================================================
