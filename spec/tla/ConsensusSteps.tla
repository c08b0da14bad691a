---------------------------- MODULE ConsensusSteps ----------------------------
(***************************************************************************)
(* How the nodes of a cluster agree on one log: Raft as Apache Ratis runs  *)
(* it, with what Holdfast replaces or adds.  One action is one step of the *)
(* running code; spec/README.md names the code.                            *)
(*                                                                         *)
(* There are no messages.  A step reads the node's own state and facts     *)
(* that never go away: who voted for whom, what a leader sent, who         *)
(* acknowledged what.  So a message can be late, repeated or out of order, *)
(* and a lost one is a step that does not happen.  In the same way a node  *)
(* that is down, paused or cut off is one that takes no steps.             *)
(*                                                                         *)
(* Elections can begin at any time: timeouts, refused connections and      *)
(* leaders that hand over decide when, and nothing may depend on it.       *)
(***************************************************************************)
EXTENDS Runs, FiniteSets, TLC, ConsensusRules

CONSTANTS
    Nodes,          \* all that are members at some time
    FirstVoters,    \* the members of the new cluster with a vote,
    FirstLearners,  \* and those without
    Nobody,
    Terms,          \* the bounds of a model: the last term,
    Entries,        \* how many entries a log may have,
    Parts           \* and what it has besides elections, entries and power cuts

VARIABLES
    (* On the disk of each node                                            *)
    term,           \* the newest term it knows, synced before others learn of it
    vote,           \* whom it voted for in that term, synced with it
    log,            \* its log, together with what a snapshot has replaced
    synced,         \* up to this index the log survives a power cut
    durable,        \* up to this index the node answers DNS
    (* In its memory                                                       *)
    role,           \* "follower", "candidate", "leader", "down"; "lost" without its folder
    commit,         \* up to this index it knows the log as committed
    pending,        \* up to which index it still has to acknowledge entries, by leader's term
    (* Facts that stay, whatever becomes of the node                       *)
    asked,          \* the log of each candidate, by term and node
    votes,          \* votes that were given: <<term, voter, candidate>>
    sent,           \* the log that the leader of a term has sent, by term
    acked,          \* up to which index nodes have acknowledged entries, by term and node
    members,        \* the configurations that the leader of a term has logged, by index
    acknowledged    \* the longest log that a leader has known as committed

diskVars   == <<term, vote, log, synced, durable>>
memoryVars == <<role, commit, pending>>
factVars   == <<asked, votes, sent, acked, members, acknowledged>>
vars       == <<diskVars, memoryVars, factVars>>

-----------------------------------------------------------------------------
(* Members.  A configuration has the voters, those before while a change   *)
(* is under way, the learners, and the learner that is becoming a voter.   *)

FirstMembers ==
    [voters |-> FirstVoters, old |-> {}, learners |-> FirstLearners, promoting |-> {}]

(* Where run r of log l has configurations.                                *)
LoggedIn(l, r) ==
    IF l[r].term \in DOMAIN members THEN {i \in DOMAIN members[l[r].term] : i <= l[r].last} ELSE {}

(* A node goes by the newest one in its log, committed or not; the index   *)
(* is -1 where there is none.                                              *)
ConfigurationIndex(l) ==
    LET runs   == {r \in DOMAIN l : LoggedIn(l, r) # {}}
        newest == LoggedIn(l, CHOOSE r \in runs : \A other \in runs : other <= r)
    IN  IF runs = {} THEN -1 ELSE CHOOSE i \in newest : \A j \in newest : j <= i

Configuration(l) ==
    LET i == ConfigurationIndex(l)
    IN  IF i = -1 THEN FirstMembers ELSE members[TermAt(l, i)][i]

MembersWith(t, i, configuration) ==
    LET ofTerm == IF t \in DOMAIN members THEN members[t] ELSE <<>>
    IN  (t :> ((i :> configuration) @@ ofTerm)) @@ members

Members(n) == Configuration(log[n])

VotersOf(c) == c.voters \cup c.old

IsMajorityOf(ns, voters) == 2 * Cardinality(ns \cap voters) > Cardinality(voters)

(* While a change is under way it takes a majority before and after it.    *)
IsMajority(ns, c) ==
    /\ IsMajorityOf(ns, c.voters)
    /\ c.old = {} \/ IsMajorityOf(ns, c.old)

-----------------------------------------------------------------------------
(* Terms, votes and leaders                                                *)

IsUp(n) == role[n] \in {"follower", "candidate", "leader"}

(* Term and vote are on the disk before anyone learns of them.             *)
Save(n, t, candidate, newRole, given) ==
    /\ IsUp(n)
    /\ term' = [term EXCEPT ![n] = t]
    /\ vote' = [vote EXCEPT ![n] = candidate]
    /\ role' = [role EXCEPT ![n] = newRole]
    /\ votes' = votes \cup given
    /\ UNCHANGED <<log, synced, durable, commit, pending, sent, acked, members, acknowledged>>

(* n stands for election in a new term.                                    *)
Stand(n, t) ==
    /\ t > term[n]
    /\ n \in VotersOf(Members(n))
    /\ Save(n, t, n, "candidate", {<<t, n, n>>})
    /\ asked' = (<<t, n>> :> log[n]) @@ asked

(* n hears of a newer term: from a candidate, a leader or a voter.         *)
LearnTerm(n, t) ==
    /\ t > term[n]
    /\ \E at \in DOMAIN asked : at[1] >= t
    /\ Save(n, t, Nobody, "follower", {})
    /\ UNCHANGED asked

(* Whether n may vote for a candidate with this log.                       *)
Supports(n, candidate, itsLog) ==
    /\ candidate \in VotersOf(Members(n))
    /\ n \notin Members(n).learners
    /\ LongestLogWins => IsAsNew(itsLog, log[n])

(* Ratis alone does not count a voter without entries where the candidate  *)
(* knows of a committed one: that voter's folder might have been lost.     *)
IsCounted(n, candidate) == NewNodesCount \/ log[n] # <<>> \/ commit[candidate] = -1

(* n answers a candidate's request.                                        *)
Vote(n, t, candidate) ==
    /\ <<t, candidate>> \in DOMAIN asked
    /\ t > term[n] \/ (t = term[n] /\ vote[n] = Nobody /\ role[n] = "follower")
    /\ Supports(n, candidate, asked[<<t, candidate>>])
    /\ Save(n, t, candidate, "follower",
            IF IsCounted(n, candidate) THEN {<<t, n, candidate>>} ELSE {})
    /\ UNCHANGED asked

SaveVote(n, t, candidate) ==
    CASE candidate = n      -> Stand(n, t)
      [] candidate = Nobody -> LearnTerm(n, t)
      [] OTHER              -> Vote(n, t, candidate)

HasMajority(n, t) == IsMajority({m \in Nodes : <<t, m, n>> \in votes}, Members(n))

(* Ratis cannot lead while a member is voter and learner.                  *)
IsFitToLead(c) == VotersOf(c) \cap c.learners = {}

(* A leader writes an entry of its own before it sends anything.  That     *)
(* entry ends a change of the members that was under way.                  *)
BecomeLeader(n, t) ==
    /\ role[n] = "candidate"
    /\ term[n] = t
    /\ HasMajority(n, t)
    /\ IsFitToLead(Members(n))
    /\ role' = [role EXCEPT ![n] = "leader"]
    /\ log' = [log EXCEPT ![n] = Extend(@, t, LastIndex(@) + 1)]
    /\ members' = IF Members(n).old = {} THEN members
                  ELSE MembersWith(t, LastIndex(log'[n]), [Members(n) EXCEPT !.old = {}])
    /\ sent' = (t :> log'[n]) @@ sent
    /\ acked' = (t :> [m \in Nodes |-> -1]) @@ acked
    /\ UNCHANGED <<term, vote, synced, durable, commit, pending, asked, votes, acknowledged>>

-----------------------------------------------------------------------------
(* The log *)

AppendAtLeader(n, last) ==
    /\ role[n] = "leader"
    /\ last > LastIndex(log[n])
    /\ log' = [log EXCEPT ![n] = Extend(@, term[n], last)]
    /\ sent' = [sent EXCEPT ![term[n]] = log'[n]]
    /\ UNCHANGED <<term, vote, synced, durable, memoryVars, asked, votes, acked, members,
                   acknowledged>>

(* What n still has to acknowledge, where its log is cut behind i.         *)
PendingUpTo(n, i) == [t \in DOMAIN pending[n] |-> Least(pending[n][t], i)]

(* n acknowledges entries up to i: what each leader sent, and no more.     *)
Acknowledge(n, owed, i) ==
    /\ acked' = [t \in DOMAIN acked |->
           IF t \notin DOMAIN owed THEN acked[t]
           ELSE [acked[t] EXCEPT ![n] = Greatest(@, Least(owed[t], i))]]
    /\ pending' = [pending EXCEPT ![n] =
           [t \in {t \in DOMAIN owed : owed[t] > i} |-> owed[t]]]

(* n gets entries behind `previous`, up to `last`, from the leader of term *)
(* t.  It keeps those that it has and cuts off what differs, but takes     *)
(* none in place of committed ones.  It acknowledges what is synced.  No   *)
(* other call changes its term in between.                                 *)
AcceptEntries(n, t, previous, last) ==
    /\ IsUp(n)
    /\ role[n] # "leader"
    /\ IF OneCallAtATime THEN t = term[n] ELSE t <= term[n]
    /\ t \in DOMAIN sent
    /\ previous <= last
    /\ last <= LastIndex(sent[t])
    /\ previous < last => commit[n] <= previous
    /\ LET same  == AgreeUpTo(log[n], sent[t])
           isNew == last > same
           kept  == IF isNew THEN same ELSE LastIndex(log[n])
           owed  == PendingUpTo(n, kept)
           all   == IF t \in DOMAIN owed THEN Greatest(last, owed[t]) ELSE last
       IN
        /\ previous <= same
        /\ log' = IF isNew THEN [log EXCEPT ![n] = Prefix(sent[t], last)] ELSE log
        /\ synced' = [synced EXCEPT ![n] = Least(@, kept)]
        /\ Acknowledge(n, (t :> all) @@ owed, IF SyncedCounts THEN synced'[n] ELSE last)
    /\ role' = [role EXCEPT ![n] = "follower"]
    /\ UNCHANGED <<term, vote, durable, commit, asked, votes, sent, members, acknowledged>>

Sync(n, i) ==
    /\ IsUp(n)
    /\ synced[n] < i
    /\ i <= LastIndex(log[n])
    /\ synced' = [synced EXCEPT ![n] = i]
    /\ Acknowledge(n, pending[n], i)
    /\ UNCHANGED <<term, vote, log, durable, role, commit, asked, votes, sent, members,
                   acknowledged>>

(* A leader counts itself and the voters that acknowledged the entry.      *)
(* Entries of older terms are committed with one of its own behind them.   *)
IsOnMajority(n, i) ==
    LET c       == Members(n)
        holders == {n} \cup {m \in Nodes : acked[term[n]][m] >= i}
    IN  /\ OwnTermCommits => TermAt(log[n], i) = term[n]
        /\ IF VotersCount THEN IsMajority(holders, c)
           ELSE 2 * Cardinality(holders) > Cardinality(c.voters)

(* Followers learn from a leader what is committed.                        *)
AdvanceCommit(n, i) ==
    /\ IsUp(n)
    /\ commit[n] < i
    /\ i <= synced[n]
    /\ IF role[n] = "leader" THEN IsOnMajority(n, i) ELSE Agree(log[n], acknowledged, i)
    /\ commit' = [commit EXCEPT ![n] = i]
    /\ acknowledged' =
           IF i > LastIndex(acknowledged) /\ Agree(log[n], acknowledged, LastIndex(acknowledged))
           THEN Prefix(log[n], i) ELSE acknowledged
    /\ UNCHANGED <<diskVars, role, pending, asked, votes, sent, acked, members>>

(* DNS answers come from state that is applied, and whose index is synced. *)
RecordDurable(n, i) ==
    /\ IsUp(n)
    /\ durable[n] < i
    /\ i <= commit[n]
    /\ durable' = [durable EXCEPT ![n] = i]
    /\ UNCHANGED <<term, vote, log, synced, memoryVars, factVars>>

(* A leader is ready once an entry of its own term is committed: then it   *)
(* knows of all that earlier leaders committed.                            *)
IsReady(n) == role[n] = "leader" /\ TermAt(log[n], commit[n]) = term[n]

-----------------------------------------------------------------------------
(* Changes of the members                                                  *)

(* What may follow configuration c, where the nodes in `known` are or were *)
(* members.  One voter comes or goes at a time, and the majorities before  *)
(* and after it decide together until the next entry ends the change.  A   *)
(* learner becomes a voter in two steps.  A node that was removed does not *)
(* come back.                                                              *)
ChangesOf(c, known) ==
    LET voters(vs, ps) == [c EXCEPT !.voters = vs, !.old = c.voters, !.promoting = ps]
    IN  IF c.old # {} THEN {[c EXCEPT !.old = {}]}
        ELSE UNION {
            {[c EXCEPT !.learners = @ \cup {m}] : m \in Nodes \ known},
            {[c EXCEPT !.learners = @ \ {m}] : m \in c.learners},
            IF c.promoting # {} THEN {voters(c.voters \cup c.promoting, {}), [c EXCEPT !.promoting = {}]}
            ELSE {[c EXCEPT !.learners = @ \ {m}, !.promoting = {m}] : m \in c.learners}
                 \cup {voters(c.voters \ {m}, {}) : m \in c.voters},
            IF TwoSteps THEN {} ELSE {voters(c.voters \cup {m}, {}) : m \in c.learners},
            IF OneAtATime THEN {} ELSE {voters(Nodes, {})} }

KnownTo(n) ==
    LET ofRun(r) == {members[log[n][r].term][i] : i \in LoggedIn(log[n], r)}
        cs       == {FirstMembers} \cup UNION {ofRun(r) : r \in DOMAIN log[n]}
    IN  UNION {VotersOf(c) \cup c.learners \cup c.promoting : c \in cs}

(* A ready leader logs the next configuration once the one before is       *)
(* committed.  It does not remove itself.  The same configuration again    *)
(* changes nothing.                                                        *)
ChangeMembers(n, i, configuration) ==
    /\ IsReady(n)
    /\ i = LastIndex(log[n]) + 1
    /\ ConfigurationIndex(log[n]) <= commit[n]
    /\ configuration = Members(n) \/ configuration \in ChangesOf(Members(n), KnownTo(n))
    /\ n \in configuration.voters \/ n \notin Members(n).voters
    /\ log' = [log EXCEPT ![n] = Extend(@, term[n], i)]
    /\ sent' = [sent EXCEPT ![term[n]] = log'[n]]
    /\ members' = MembersWith(term[n], i, configuration)
    /\ UNCHANGED <<term, vote, synced, durable, memoryVars, asked, votes, acked, acknowledged>>

-----------------------------------------------------------------------------
(* Reads *)

(* n notes its term t and then its commit index i, and asks the voters for *)
(* their terms.  One that answers t afterwards knew of no newer term when  *)
(* n began, so the whole round is one step at its beginning.  A follower   *)
(* asks the leader for i and reads its own state once it has reached i.    *)
CanConfirm(n) ==
    /\ IF ReadyLeaderReads THEN IsReady(n) ELSE role[n] = "leader"
    /\ ReadsAreConfirmed =>
          IsMajority({m \in Nodes : role[m] # "lost" /\ term[m] <= term[n]}, Members(n))

ConfirmRead(n, t, i) ==
    /\ CanConfirm(n)
    /\ term[n] = t
    /\ commit[n] = i
    /\ UNCHANGED vars

-----------------------------------------------------------------------------
(* Snapshots *)

(* n has fetched a snapshot that ends with the entry of term t at i, and   *)
(* synced it.  It replaces the log, unless the log has that entry.         *)
InstallSnapshot(n, i, t) ==
    /\ IsUp(n)
    /\ role[n] # "leader"
    /\ commit[n] < i
    /\ i <= LastIndex(acknowledged)
    /\ t = TermAt(acknowledged, i) /\ t <= term[n]
    /\ IF Agree(log[n], acknowledged, i) /\ LongerLogStays
       THEN UNCHANGED <<log, pending>>
       ELSE /\ log' = [log EXCEPT ![n] = Prefix(acknowledged, i)]
            /\ pending' = [pending EXCEPT
                   ![n] = PendingUpTo(n, AgreeUpTo(log[n], acknowledged))]
    /\ synced' = [synced EXCEPT ![n] = Greatest(Least(@, LastIndex(log'[n])), i)]
    /\ commit' = [commit EXCEPT ![n] = i]
    /\ UNCHANGED <<term, vote, durable, role, factVars>>

-----------------------------------------------------------------------------
(* The end of a process, and its start                                     *)

Crash(n) ==
    /\ IsUp(n)
    /\ role' = [role EXCEPT ![n] = "down"]
    /\ pending' = [pending EXCEPT ![n] = <<>>]
    /\ UNCHANGED <<diskVars, commit, factVars>>

(* What was applied and not recorded as durable may be forgotten.          *)
PowerCut(n) ==
    /\ IsUp(n)
    /\ role' = [role EXCEPT ![n] = "down"]
    /\ pending' = [pending EXCEPT ![n] = <<>>]
    /\ commit' = [commit EXCEPT ![n] = durable[n]]
    /\ UNCHANGED <<diskVars, factVars>>

(* n finds its log up to `last`; what was not synced may be gone.  Without *)
(* asking a leader it applies the log again as far as it had recorded.     *)
Begin(n, last, recorded) ==
    /\ synced[n] <= last
    /\ last <= LastIndex(log[n])
    /\ durable[n] <= recorded
    /\ recorded <= commit[n]
    /\ log' = [log EXCEPT ![n] = Prefix(@, last)]
    /\ synced' = [synced EXCEPT ![n] = last]
    /\ commit' = [commit EXCEPT ![n] = recorded]
    /\ role' = [role EXCEPT ![n] = "follower"]
    /\ pending' = [pending EXCEPT ![n] = <<>>]
    /\ vote' = IF VotesStay THEN vote ELSE [vote EXCEPT ![n] = Nobody]
    /\ UNCHANGED <<term, durable, factVars>>

Start(n, last, recorded) ==
    /\ role[n] = "down"
    /\ Begin(n, last, recorded)

(* The file with term and vote is damaged.  n starts in a term far beyond  *)
(* any that it can have known, and as one that has voted in it.            *)
RepairVote(n, t) ==
    /\ IsUp(n)
    /\ t > term[n]
    /\ role' = [role EXCEPT ![n] = "follower"]
    /\ term' = [term EXCEPT ![n] = IF DamageIsRepaired THEN t ELSE LastTerm(log[n])]
    /\ vote' = [vote EXCEPT ![n] = IF DamageIsRepaired THEN n ELSE Nobody]
    /\ pending' = [pending EXCEPT ![n] = <<>>]
    /\ asked' = (<<t, n>> :> log[n]) @@ asked
    /\ UNCHANGED <<log, synced, durable, commit, votes, sent, acked, members, acknowledged>>

(* The folder of n is lost or replaced by an old copy: it has forgotten    *)
(* votes and entries.  The other members have recorded more of it, so n    *)
(* does not start any more, and neither does one that was removed.  A new  *)
(* member under another id takes its place.                                *)
LoseFolder(n, t, last) ==
    /\ IsUp(n)
    /\ t <= term[n]
    /\ last <= LastIndex(log[n])
    /\ pending' = [pending EXCEPT ![n] = <<>>]
    /\ IF FoldersAreChecked
       THEN /\ role' = [role EXCEPT ![n] = "lost"]
            /\ UNCHANGED <<diskVars, commit>>
       ELSE /\ role' = [role EXCEPT ![n] = "follower"]
            /\ term' = [term EXCEPT ![n] = t]
            /\ vote' = [vote EXCEPT ![n] = Nobody]
            /\ log' = [log EXCEPT ![n] = Prefix(@, last)]
            /\ synced' = [synced EXCEPT ![n] = Least(@, last)]
            /\ durable' = [durable EXCEPT ![n] = Least(@, last)]
            /\ commit' = [commit EXCEPT ![n] = Least(durable[n], last)]
    /\ UNCHANGED factVars

(* A power cut and the start after it in one step.  Models need no more,   *)
(* since a node that is down is like one that takes no steps.              *)
Restart(n, last) ==
    /\ IsUp(n)
    /\ Begin(n, last, durable[n])
=============================================================================
