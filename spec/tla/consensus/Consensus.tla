------------------------------ MODULE Consensus ------------------------------
(***************************************************************************)
(* How the nodes of a cluster agree on one log.  This is Raft as Apache    *)
(* Ratis runs it, with the parts that Holdfast replaces or adds.  The      *)
(* first half of the module has the steps of a node.  Each action there is *)
(* one step of the running code, which spec/maintaining.md names.  The     *)
(* second half lets these steps happen in any order within the bounds of a *)
(* model, and states the properties.                                       *)
(*                                                                         *)
(* The model keeps no messages.  A step reads the node's own state, and    *)
(* what a message could have carried: a vote, an acknowledgement, or a     *)
(* previous entry, new entries and a commit index.  It takes these from    *)
(* facts that never go away.  So a message can be late, repeated or out of *)
(* order, and a lost message is a step that does not happen.  In the same  *)
(* way, a node that is down, paused or cut off is a node that takes no     *)
(* steps.  Only the properties depend on the witness `acknowledged`.       *)
(*                                                                         *)
(* An election can begin at any time.  In the running code, timeouts,      *)
(* refused connections and leaders that hand over decide when it begins,   *)
(* but safety must not depend on that.                                     *)
(***************************************************************************)
EXTENDS Runs, FiniteSets, TLC, ConsensusRules

CONSTANTS
    Nodes,          \* all nodes that are members at some time
    FirstVoters,    \* the voters of the new cluster
    FirstLearners,  \* the learners of the new cluster
    Nobody,         \* the vote of a node that has not voted
    Terms,          \* the last term of a model
    Entries,        \* how many entries a log may have
    Parts           \* what a model has besides elections, entries and power cuts

VARIABLES
    (* On the disk of each node                                            *)
    term,           \* the newest term it knows, synced before others learn of it
    vote,           \* whom it voted for in that term, synced with it
    log,            \* its log, together with what a snapshot has replaced
    synced,         \* up to this index the log survives a power cut
    durable,        \* up to this index the node answers DNS
    (* In its memory                                                       *)
    role,           \* "follower", "candidate", "leader", "down"; "lost" without its directory
    commit,         \* up to this index it knows the log as committed
    pending,        \* up to which index it still has to acknowledge entries, by leader's term
    (* Facts that stay, whatever becomes of the node                       *)
    asked,          \* the log of each candidate, by term and node
    votes,          \* votes that were given: <<term, voter, candidate>>
    sent,           \* the log that the leader of a term has sent, by term
    announced,      \* the highest commit index that the leader of a term has sent, by term
    acked,          \* up to which index nodes have acknowledged entries, by term and node
    members,        \* the configurations that the leader of a term has logged, by index
    acknowledged    \* the longest log that a leader has known as committed: a witness

diskVars   == <<term, vote, log, synced, durable>>
memoryVars == <<role, commit, pending>>
factVars   == <<asked, votes, sent, announced, acked, members, acknowledged>>
vars       == <<diskVars, memoryVars, factVars>>

-----------------------------------------------------------------------------
(* Members.  A configuration lists the voters, the previous voters while a *)
(* change is under way, the learners, and the learner that is becoming a   *)
(* voter.                                                                  *)

FirstMembers ==
    [voters |-> FirstVoters, old |-> {}, learners |-> FirstLearners, promoting |-> {}]

(* This is F(value).  When TLC checks liveness, it computes the argument   *)
(* of an operator again at each use, but a bound variable only once.       *)
Once(value, F(_)) == CHOOSE result \in {F(v) : v \in {value}} : TRUE

(* The indices at which run r of log l has a configuration.                *)
LoggedIn(l, r) ==
    IF l[r].term \in DOMAIN members THEN {i \in DOMAIN members[l[r].term] : i <= l[r].last} ELSE {}

(* The index of the newest configuration in a log, or -1 if it has none.   *)
(* A node uses that configuration whether it is committed or not.          *)
ConfigurationIndex(l) ==
    Once({-1} \cup UNION {LoggedIn(l, r) : r \in DOMAIN l},
         LAMBDA logged : CHOOSE i \in logged : \A j \in logged : j <= i)

Configuration(l) ==
    Once(ConfigurationIndex(l), LAMBDA i : IF i = -1 THEN FirstMembers ELSE members[TermAt(l, i)][i])

MembersWith(t, i, configuration) ==
    LET ofTerm == IF t \in DOMAIN members THEN members[t] ELSE <<>>
    IN  (t :> ((i :> configuration) @@ ofTerm)) @@ members

Members(n) == Configuration(log[n])

VotersOf(c) == c.voters \cup c.old

IsMajorityOf(ns, voters) == 2 * Cardinality(ns \cap voters) > Cardinality(voters)

(* While a change is under way, a decision needs a majority of the new     *)
(* voters and a majority of the previous ones.                             *)
IsMajority(ns, c) ==
    /\ IsMajorityOf(ns, c.voters)
    /\ c.old = {} \/ IsMajorityOf(ns, c.old)

-----------------------------------------------------------------------------
(* Terms, votes and leaders                                                *)

IsUp(n) == role[n] \in {"follower", "candidate", "leader"}

(* A node writes its term and its vote to disk before any other node       *)
(* learns of them.                                                         *)
Save(n, t, candidate, newRole, given) ==
    /\ IsUp(n)
    /\ term' = [term EXCEPT ![n] = t]
    /\ vote' = [vote EXCEPT ![n] = candidate]
    /\ role' = [role EXCEPT ![n] = newRole]
    /\ votes' = votes \cup given
    /\ UNCHANGED <<log, synced, durable, commit, pending, sent, announced, acked, members,
                   acknowledged>>

(* Node n stands for election in a new term.                               *)
Stand(n, t) ==
    /\ t > term[n]
    /\ n \in VotersOf(Members(n))
    /\ Save(n, t, n, "candidate", {<<t, n, n>>})
    /\ asked' = (<<t, n>> :> log[n]) @@ asked

(* Node n learns of a newer term from a candidate, a leader or a voter.    *)
LearnTerm(n, t) ==
    /\ t > term[n]
    /\ \E at \in DOMAIN asked : at[1] >= t
    /\ Save(n, t, Nobody, "follower", {})
    /\ UNCHANGED asked

JoinsOrLeaves(n, c) == c.old # {} /\ (n \in c.voters) # (n \in c.old)

(* A newcomer votes once its log has the first step of its promotion,      *)
(* because a candidate may already have the second one.  In Ratis alone,   *)
(* it votes only when its log has the end of the change.                   *)
HasVote(n, c) ==
    IF NewcomersVote THEN n \in VotersOf(c) \cup c.promoting
    ELSE n \in (IF c.old = {} THEN c.voters ELSE c.old)

(* The node that joins or leaves may have the longest log, but Ratis does  *)
(* not let it stand.  If the number of voters with it is even, the others  *)
(* may need its vote.  It then also votes for a shorter log that lacks no  *)
(* configuration before this change.  Any two majorities of an even number *)
(* share a second node, which compares the logs.                           *)
BreaksTie(n, c, itsLog) ==
    /\ TiesAreBroken
    /\ JoinsOrLeaves(n, c)
    /\ OnlyTiesAreBroken => Cardinality(VotersOf(c)) % 2 = 0
    /\ LastTerm(itsLog) = LastTerm(log[n])
    /\ ConfigurationIndex(Prefix(log[n], ConfigurationIndex(log[n]) - 1)) <= LastIndex(itsLog)

(* Whether n may vote for a candidate with this log.                       *)
Supports(n, candidate, itsLog) ==
    LET c == Members(n)
    IN  /\ HasVote(n, c)
        /\ ~AnyCandidate => candidate \in c.voters
        /\ (LongestLogWins /\ ~IsAsNew(itsLog, log[n])) => BreaksTie(n, c, itsLog)

(* Ratis alone does not count the vote of a node without entries if the    *)
(* candidate knows of a committed entry, because that node might have lost *)
(* its data directory.  Holdfast counts the vote, and checks directories at the *)
(* start instead.                                                          *)
IsCounted(n, candidate) == NewNodesCount \/ log[n] # <<>> \/ commit[candidate] = -1

(* Node n grants a candidate's request for its vote.                       *)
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

(* A leader in Ratis cannot work with a configuration in which one member  *)
(* is both a voter and a learner.                                          *)
IsFitToLead(c) == VotersOf(c) \cap c.learners = {}

(* A new leader writes an entry of its own before it sends anything.  If a *)
(* change of the members was under way, that entry completes it.           *)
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
    /\ announced' = (t :> commit[n]) @@ announced
    /\ acked' = (t :> [m \in Nodes |-> -1]) @@ acked
    /\ UNCHANGED <<term, vote, synced, durable, commit, pending, asked, votes, acknowledged>>

-----------------------------------------------------------------------------
(* The log *)

(* The leader appends entries up to the index `last`.                      *)
AppendAtLeader(n, last) ==
    /\ role[n] = "leader"
    /\ last > LastIndex(log[n])
    /\ log' = [log EXCEPT ![n] = Extend(@, term[n], last)]
    /\ sent' = [sent EXCEPT ![term[n]] = log'[n]]
    /\ UNCHANGED <<term, vote, synced, durable, memoryVars, asked, votes, announced, acked, members,
                   acknowledged>>

(* The entries that n still has to acknowledge after its log was truncated *)
(* behind index i.                                                         *)
PendingUpTo(n, i) == [t \in DOMAIN pending[n] |-> Least(pending[n][t], i)]

(* Node n acknowledges entries up to index i.  To each leader, it          *)
(* acknowledges only entries that this leader has sent.                    *)
Acknowledge(n, owed, i) ==
    /\ acked' = [t \in DOMAIN acked |->
           IF t \notin DOMAIN owed THEN acked[t]
           ELSE [acked[t] EXCEPT ![n] = Greatest(@, Least(owed[t], i))]]
    /\ pending' = [pending EXCEPT ![n] =
           [t \in {t \in DOMAIN owed : owed[t] > i} |-> owed[t]]]

(* A message from the leader of term t names a previous entry by its index *)
(* and its term, or none by the index -1.  This is whether node n has that *)
(* entry.  The node cannot see the rest of the leader's log.               *)
HasPrevious(n, t, previous) ==
    /\ previous <= LastIndex(log[n])
    /\ PreviousEntryChecked => TermAt(log[n], previous) = TermAt(sent[t], previous)

(* Node n receives the entries after `previous` and up to `last` from the  *)
(* leader of term t.  It keeps the entries that it already has, and        *)
(* truncates its log where it differs, but it never replaces committed     *)
(* entries.  It acknowledges only what is synced.  No other call can       *)
(* change its term during this step.                                       *)
AcceptEntries(n, t, previous, last) ==
    /\ IsUp(n)
    /\ role[n] # "leader"
    /\ IF OneCallAtATime THEN t = term[n] ELSE t <= term[n]
    /\ t \in DOMAIN sent
    /\ previous <= last
    /\ last <= LastIndex(sent[t])
    /\ previous < last => commit[n] <= previous
    /\ HasPrevious(n, t, previous)
    /\ LET same  == SameTermsUpTo(log[n], sent[t], previous, last)
           isNew == last > same
           kept  == IF isNew THEN same ELSE LastIndex(log[n])
           owed  == PendingUpTo(n, kept)
           all   == IF t \in DOMAIN owed THEN Greatest(last, owed[t]) ELSE last
       IN
        /\ log' = IF isNew THEN [log EXCEPT ![n] = Splice(@, same, sent[t], last)] ELSE log
        /\ synced' = [synced EXCEPT ![n] = Least(@, kept)]
        /\ Acknowledge(n, (t :> all) @@ owed,
                       CASE ~SyncedCounts     -> last
                         [] ~TruncationCounts -> synced[n]
                         [] OTHER             -> synced'[n])
    /\ role' = [role EXCEPT ![n] = "follower"]
    /\ UNCHANGED <<term, vote, durable, commit, asked, votes, sent, announced, members, acknowledged>>

(* Node n syncs its log up to index i, and sends the acknowledgements that *)
(* waited for that.                                                        *)
Sync(n, i) ==
    /\ IsUp(n)
    /\ synced[n] < i
    /\ i <= LastIndex(log[n])
    /\ synced' = [synced EXCEPT ![n] = i]
    /\ Acknowledge(n, pending[n], i)
    /\ UNCHANGED <<term, vote, log, durable, role, commit, asked, votes, sent, announced, members,
                   acknowledged>>

(* A leader counts itself and the voters that have acknowledged the entry. *)
(* It commits entries of older terms only together with a later entry of   *)
(* its own term.                                                           *)
IsOnMajority(n, i) ==
    LET c       == Members(n)
        holders == {n} \cup {m \in Nodes : acked[term[n]][m] >= i}
    IN  /\ OwnTermCommits => TermAt(log[n], i) = term[n]
        /\ IF VotersCount THEN IsMajority(holders, c)
           ELSE 2 * Cardinality(holders) > Cardinality(c.voters)

(* A leader commits the entries that a majority holds, and sends its new   *)
(* commit index with its next messages.                                    *)
AdvanceCommit(n, i) ==
    /\ role[n] = "leader"
    /\ commit[n] < i
    /\ i <= synced[n]
    /\ IsOnMajority(n, i)
    /\ commit' = [commit EXCEPT ![n] = i]
    /\ announced' = [announced EXCEPT ![term[n]] = i]
    /\ acknowledged' =
           IF i > LastIndex(acknowledged) /\ Agree(log[n], acknowledged, LastIndex(acknowledged))
           THEN Prefix(log[n], i) ELSE acknowledged
    /\ UNCHANGED <<diskVars, role, pending, asked, votes, sent, acked, members>>

(* Node n commits entries because of a message from the leader of term t.  *)
(* The message carries the leader's commit index, and names one entry: the *)
(* last one that it contains, or else its previous entry.  The node        *)
(* commits only up to that entry, because its later entries may be from    *)
(* another leader.  Ratis alone takes a heartbeat that names no entry as   *)
(* proof that entry 0 matches.  The commit may take effect late, when the  *)
(* node has moved on to a newer term.                                      *)
FollowCommit(n, t, named, leaderCommit) ==
    /\ IsUp(n)
    /\ role[n] # "leader"
    /\ t \in DOMAIN announced
    /\ t <= term[n]
    /\ named <= LastIndex(sent[t])
    /\ leaderCommit <= announced[t]
    /\ HasPrevious(n, t, named)
    /\ LET matches == IF CommitIsLimited THEN named ELSE Greatest(named, 0)
           i       == Least(Least(leaderCommit, matches), synced[n])
       IN  /\ commit[n] < i
           /\ commit' = [commit EXCEPT ![n] = i]
    /\ UNCHANGED <<diskVars, role, pending, factVars>>

(* Node n syncs the index up to which it has applied the log.  DNS answers *)
(* come only from the state up to that index.                              *)
RecordDurable(n, i) ==
    /\ IsUp(n)
    /\ durable[n] < i
    /\ i <= commit[n]
    /\ durable' = [durable EXCEPT ![n] = i]
    /\ UNCHANGED <<term, vote, log, synced, memoryVars, factVars>>

(* A leader is ready once an entry of its own term is committed.  From     *)
(* then on, its commit index includes everything that earlier leaders have *)
(* committed.                                                              *)
IsReady(n) == role[n] = "leader" /\ TermAt(log[n], commit[n]) = term[n]

-----------------------------------------------------------------------------
(* Changes of the members                                                  *)

(* The configurations that may follow c, where `known` are the nodes that  *)
(* are or were members.  Only one voter joins or leaves at a time, and the *)
(* old and new majorities decide together until the next entry completes   *)
(* the change.  A learner becomes a voter in two steps.  A node that was   *)
(* removed never comes back.                                               *)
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

(* The nodes that appear in any configuration in the log of n.             *)
KnownTo(n) ==
    LET ofRun(r) == {members[log[n][r].term][i] : i \in LoggedIn(log[n], r)}
        cs       == {FirstMembers} \cup UNION {ofRun(r) : r \in DOMAIN log[n]}
    IN  UNION {VotersOf(c) \cup c.learners \cup c.promoting : c \in cs}

(* A ready leader logs the next configuration once the previous one is     *)
(* committed.  It never removes itself.  Logging the same configuration    *)
(* again changes nothing.                                                  *)
ChangeMembers(n, i, configuration) ==
    /\ IsReady(n)
    /\ i = LastIndex(log[n]) + 1
    /\ ConfigurationIndex(log[n]) <= commit[n]
    /\ configuration = Members(n) \/ configuration \in ChangesOf(Members(n), KnownTo(n))
    /\ n \in configuration.voters \/ n \notin Members(n).voters
    /\ log' = [log EXCEPT ![n] = Extend(@, term[n], i)]
    /\ sent' = [sent EXCEPT ![term[n]] = log'[n]]
    /\ members' = MembersWith(term[n], i, configuration)
    /\ UNCHANGED <<term, vote, synced, durable, memoryVars, asked, votes, announced, acked,
                   acknowledged>>

-----------------------------------------------------------------------------
(* Reads *)

(* To confirm a read, leader n notes its term t and then its commit index  *)
(* i, and asks the voters for their terms.  A voter that answers t         *)
(* afterwards had no newer term when n began, so the model treats the      *)
(* whole round as one step at its beginning.  A follower asks the leader   *)
(* for i, and reads its own state once it has applied the log up to i.     *)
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

(* Node n has fetched and synced a snapshot that ends with the entry of    *)
(* term t at index i.  A snapshot contains entries that some leader has    *)
(* announced as committed.  It replaces the log, unless the log already    *)
(* has an entry of that term at that index.                                *)
InstallSnapshot(n, i, t) ==
    /\ IsUp(n)
    /\ role[n] # "leader"
    /\ commit[n] < i
    /\ t <= term[n]
    /\ \E snapshot \in {Prefix(sent[u], i) : u \in {u \in DOMAIN announced : i <= announced[u]}} :
          /\ t = LastTerm(snapshot)
          /\ IF TermAt(log[n], i) = t /\ LongerLogStays
             THEN UNCHANGED <<log, pending>>
             ELSE /\ log' = [log EXCEPT ![n] = snapshot]
                  /\ pending' = [pending EXCEPT ![n] = PendingUpTo(n, AgreeUpTo(log[n], snapshot))]
    /\ synced' = [synced EXCEPT ![n] = Greatest(Least(@, LastIndex(log'[n])), i)]
    /\ commit' = [commit EXCEPT ![n] = i]
    /\ UNCHANGED <<term, vote, durable, role, factVars>>

-----------------------------------------------------------------------------
(* Crashes and starts *)

Crash(n) ==
    /\ IsUp(n)
    /\ role' = [role EXCEPT ![n] = "down"]
    /\ pending' = [pending EXCEPT ![n] = <<>>]
    /\ UNCHANGED <<diskVars, commit, factVars>>

(* After a power cut, the node may have forgotten entries that it had      *)
(* applied but not recorded as durable.                                    *)
PowerCut(n) ==
    /\ IsUp(n)
    /\ role' = [role EXCEPT ![n] = "down"]
    /\ pending' = [pending EXCEPT ![n] = <<>>]
    /\ commit' = [commit EXCEPT ![n] = durable[n]]
    /\ UNCHANGED <<diskVars, factVars>>

(* At its start, node n finds its log up to the index `last`, because      *)
(* entries that were not synced may be gone.  It applies the log again up  *)
(* to the index that it had recorded, without asking a leader.             *)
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

(* The file with the term and the vote is damaged.  Node n starts in a     *)
(* term far beyond any that it can have seen, and behaves as if it had     *)
(* already voted in that term.                                             *)
RepairVote(n, t) ==
    /\ IsUp(n)
    /\ t > term[n]
    /\ role' = [role EXCEPT ![n] = "follower"]
    /\ term' = [term EXCEPT ![n] = IF DamageIsRepaired THEN t ELSE LastTerm(log[n])]
    /\ vote' = [vote EXCEPT ![n] = IF DamageIsRepaired THEN n ELSE Nobody]
    /\ pending' = [pending EXCEPT ![n] = <<>>]
    /\ asked' = (<<t, n>> :> log[n]) @@ asked
    /\ UNCHANGED <<log, synced, durable, commit, votes, sent, announced, acked, members, acknowledged>>

(* The data directory of n is lost or replaced by an old copy, so n has    *)
(* forgotten votes and entries.  The other members have recorded that n    *)
(* had more, so n refuses to start, as does a node that was removed.  A    *)
(* new member with another id takes its place.                             *)
LoseDirectory(n, t, last) ==
    /\ IsUp(n)
    /\ t <= term[n]
    /\ last <= LastIndex(log[n])
    /\ pending' = [pending EXCEPT ![n] = <<>>]
    /\ IF DirectoriesAreChecked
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

(* A power cut and the following start in one step.  The models need no    *)
(* separate steps for them, because a node that is down is like a node     *)
(* that takes no steps.                                                    *)
Restart(n, last) ==
    /\ IsUp(n)
    /\ Begin(n, last, durable[n])

-----------------------------------------------------------------------------
(* The model *)

Init ==
    /\ term = [n \in Nodes |-> 0]
    /\ vote = [n \in Nodes |-> Nobody]
    /\ log = [n \in Nodes |-> <<>>]
    /\ synced = [n \in Nodes |-> -1]
    /\ durable = [n \in Nodes |-> -1]
    /\ role = [n \in Nodes |-> "follower"]
    /\ commit = [n \in Nodes |-> -1]
    /\ pending = [n \in Nodes |-> <<>>]
    /\ asked = <<>>
    /\ votes = {}
    /\ sent = <<>>
    /\ announced = <<>>
    /\ acked = <<>>
    /\ members = <<>>
    /\ acknowledged = <<>>

(* Whether the nodes ns could elect n in a later term.                     *)
CanWin(n, ns) ==
    /\ n \in ns
    /\ n \in Members(n).voters
    /\ IsFitToLead(Members(n))
    /\ IsMajority({n} \cup {m \in ns : Supports(m, n, log[n]) /\ IsCounted(m, n)}, Members(n))

(* A newcomer stands before the end of its change only if it was started   *)
(* at a certain moment.  Safety must allow for that, but no election may   *)
(* depend on it.                                                           *)
WouldWin(n, ns) == ~JoinsOrLeaves(n, Members(n)) /\ CanWin(n, ns)

Remaining == {n \in Nodes : role[n] # "lost"}

(* The steps of a model follow, restricted to its bounds.  The model       *)
(* leaves out steps that only reduce what a node can do later: votes that  *)
(* decide nothing, terms without a leader, and restarts that lose nothing. *)
MayWin(n, t) == role[n] = "candidate" /\ term[n] = t /\ ~HasMajority(n, t)

Indices == 0 .. Entries - 1

HasRoom(n) == LastIndex(log[n]) < Entries - 1

CanCommit(n, i) ==
    /\ role[n] = "leader"
    /\ commit[n] < i
    /\ i <= synced[n]
    /\ IsOnMajority(n, i)

(* Without the part "overlaps", an election or a commit that has begun     *)
(* finishes before anything else happens.  With three nodes, other orders  *)
(* only lead to states in which fewer entries are known to be committed.   *)
IsDecided ==
    \/ "overlaps" \in Parts
    \/ \A n \in Nodes : role[n] # "candidate" /\ \A i \in Indices : ~CanCommit(n, i)

(* With the part "fast disks", a node also syncs its entries before        *)
(* anything else happens.  That keeps the state space small enough for a   *)
(* fourth node.                                                            *)
IsQuiet ==
    /\ "fast disks" \in Parts => \A n \in Nodes : synced[n] = LastIndex(log[n])
    /\ IsDecided

Has(part) == part \in Parts /\ IsQuiet

(* In a "calm" model, only leaders restart.  With "directories", a minority *)
(* also falls silent for ever, but the last term keeps its leader.  A node *)
(* stands for election only if the others would vote for it, and a leader  *)
(* leaves space in the log for the entries of later leaders.               *)
IsCalm == "calm" \in Parts

MayAppend(n) == LastIndex(log[n]) < Entries - 1 - (IF IsCalm THEN Terms - term[n] ELSE 0)

(* Whether the leader of term t sends its entry i to node n.  It sends to  *)
(* the members of its configuration, and once it is ready, to the node     *)
(* that it promotes.  So a voter never receives the end of its own         *)
(* removal.                                                                *)
IsSentTo(n, t, i) ==
    \E j \in i .. LastIndex(sent[t]) : \E c \in {Once(Prefix(sent[t], j), Configuration)} :
        /\ TermAt(sent[t], j) = t
        /\ n \in VotersOf(c) \cup c.learners \/ (n \in c.promoting /\ t <= LastTerm(acknowledged))

(* A node stands for election in a new term.                               *)
Candidacy(n)   == \E t \in 1 .. Terms :
                      /\ IsQuiet
                      /\ n \in Members(n).voters
                      /\ IsCalm => WouldWin(n, Remaining) /\ \A m \in Nodes : term[m] < t
                      /\ SaveVote(n, t, n)

(* A node learns of a newer term.                                          *)
LaterTerm(n)   == \E t \in 1 .. Terms : IsQuiet /\ t \in DOMAIN sent /\ SaveVote(n, t, Nobody)

(* A node votes for a candidate.                                           *)
Support(n)     == \E m \in Nodes \ {n} :
                      MayWin(m, term[m]) /\ term[n] <= term[m] /\ SaveVote(n, term[m], m)

(* A candidate has a majority, becomes the leader, and writes its first    *)
(* entry.                                                                  *)
Election(n)    == HasRoom(n) /\ BecomeLeader(n, term[n])

(* The leader appends an entry.                                            *)
NewEntry(n)    == /\ IsQuiet /\ MayAppend(n)
                  /\ "members" \in Parts => "writes" \in Parts
                  /\ AppendAtLeader(n, LastIndex(log[n]) + 1)

(* A follower receives entries from a leader.  The message has one entry,  *)
(* or all entries after those that the follower has committed.             *)
Replication(n) == /\ IsQuiet
                  /\ \E t \in DOMAIN sent, last \in Indices :
                        /\ \E previous \in {commit[n], last - 1} : AcceptEntries(n, t, previous, last)
                        /\ "members" \in Parts => IsSentTo(n, t, last) = TRUE

(* A node syncs its log.                                                   *)
WrittenLog(n)  == IsDecided /\ Sync(n, LastIndex(log[n]))

(* The leader commits entries.                                             *)
Commitment(n)  == \E i \in Indices : AdvanceCommit(n, i)

(* A follower learns that entries are committed.                           *)
HeardCommit(n) == /\ Has("answers")
                  /\ \E t \in DOMAIN announced, named \in {-1} \cup Indices :
                        \E leaderCommit \in 0 .. announced[t] : FollowCommit(n, t, named, leaderCommit)

(* A node records entries as durable, and answers DNS from them.           *)
NewAnswer(n)   == \E i \in Indices : Has("answers") /\ ~IsCalm /\ RecordDurable(n, i)

(* A follower installs a snapshot.                                         *)
Snapshot(n)    == Has("snapshots") /\ \E i \in Indices, t \in 1 .. Terms : InstallSnapshot(n, i, t)

(* A node loses power, and starts again with what it had synced.           *)
OutOfPower(n)  == /\ IsQuiet
                  /\ IF IsCalm THEN role[n] = "leader" /\ term[n] < Terms
                     ELSE synced[n] < LastIndex(log[n]) \/ "reboots" \in Parts
                  /\ Restart(n, synced[n])

(* The leader logs a change of the members.  It logs a new voter only when *)
(* that node has the first step of its promotion.                          *)
NewMembers(n)  == /\ Has("members") /\ MayAppend(n) /\ role[n] = "leader"
                  /\ \E c \in ChangesOf(Members(n), KnownTo(n)) :
                        /\ Cardinality(c.voters) > 1 \/ "one voter" \in Parts
                        /\ "no removals" \in Parts => c.voters \cup c.promoting = Nodes
                        /\ IsCalm => term[n] < Terms /\ IsMajority(Remaining, c)
                        /\ \A m \in Members(n).promoting \cap c.voters :
                              acked[term[n]][m] >= ConfigurationIndex(log[n])
                        /\ ChangeMembers(n, LastIndex(log[n]) + 1, c)

(* A node loses its data directory, or gets an old copy of it.             *)
LostDirectory(n) ==
                  /\ Has("directories")
                  /\ IsCalm => /\ \A m \in Nodes : IsMajority(Remaining \ {n}, Members(m))
                               /\ role[n] = "leader" => term[n] < Terms
                  /\ IF DirectoriesAreChecked THEN LoseDirectory(n, 0, -1)
                     ELSE \E t \in 0 .. Terms, last \in {-1} \cup Indices : LoseDirectory(n, t, last)

(* The file with a node's vote is damaged.                                 *)
LostVote(n)    == Has("directories") /\ ~IsCalm /\ term[n] < Terms /\ RepairVote(n, term[n] + 1)

Next ==
    \E n \in Nodes :
        \/ Candidacy(n)  \/ Support(n)     \/ Election(n)    \/ LaterTerm(n)
        \/ NewEntry(n)   \/ Replication(n) \/ WrittenLog(n)  \/ Commitment(n)
        \/ HeardCommit(n) \/ NewAnswer(n)  \/ Snapshot(n)    \/ NewMembers(n)
        \/ OutOfPower(n) \/ LostDirectory(n)  \/ LostVote(n)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Safety *)

(* A term must have at most one leader.                                    *)
OneLeader ==
    [][\A n \in Nodes :
          role'[n] = "leader" /\ role[n] # "leader" => term[n] \notin DOMAIN sent]_vars

(* The nodes must agree on the committed entries, so that they apply the   *)
(* same commands in the same order.                                        *)
CommitsAgree ==
    \A n \in Nodes :
        Agree(log[n], acknowledged, Least(commit[n], LastIndex(acknowledged)))

(* Two logs that have an entry of the same term at the same index must be  *)
(* equal up to that entry.  A follower relies on this when it compares     *)
(* only the previous entry of a message.                                   *)
LogsMatch ==
    \A n, m \in Nodes : \A r \in DOMAIN log[n] :
        LET i == Least(log[n][r].last, LastIndex(log[m]))
        IN  TermAt(log[n], i) = TermAt(log[m], i) => Agree(log[n], log[m], i)

(* Every node that could still win an election must have all entries that  *)
(* were acknowledged.                                                      *)
AcknowledgedStay ==
    \A n \in Nodes :
        Agree(log[n], acknowledged, LastIndex(acknowledged)) \/ ~CanWin(n, Remaining)

(* A majority of nodes that can reach each other must be able to elect a   *)
(* leader, whatever has happened to the other nodes.                       *)
LeaderIsPossible ==
    \A ns \in SUBSET Remaining :
        (ns # {} /\ \A n \in ns : IsMajority(ns, Members(n))) => \E n \in ns : WouldWin(n, ns)

(* A leader that can confirm a read must know of all entries that were     *)
(* acknowledged.                                                           *)
ReadsAreCurrent ==
    \A n \in Nodes : LastIndex(acknowledged) <= commit[n] \/ ~CanConfirm(n)

(* The index from which a node answers DNS.                                *)
Answered(n) == IF AnswersAreDurable THEN durable[n] ELSE commit[n]

(* The DNS answers of a node must never go back to an older state.         *)
AnswersAreKept ==
    [][\A n \in Nodes :
           Answered(n)' >= Answered(n) /\ Agree(log'[n], log[n], Answered(n))]_vars

-----------------------------------------------------------------------------
(* The following properties are not promises.  Each one is false on        *)
(* purpose, so that its counterexample shows that the model reaches the    *)
(* state which its comment describes.                                      *)

(* A leader knows that a majority holds an entry of an older term, but a   *)
(* node with another entry at that index could still win an election.      *)
(* This is figure 8 of the Raft paper.                                     *)
NoFigureEight ==
    \A n, m \in Nodes, i \in Indices :
        ~ /\ role[n] = "leader"
          /\ TermAt(log[n], i) \in 1 .. term[n] - 1
          /\ IsMajority({n} \cup {h \in Nodes : acked[term[n]][h] >= i}, Members(n))
          /\ TermAt(log[m], i) > TermAt(log[n], i)
          /\ CanWin(m, Remaining)

(* A follower can install a snapshot, and its log has another entry where  *)
(* that snapshot ends.                                                     *)
NoSnapshotOverConflict ==
    \A n \in Nodes, i \in Indices, t \in 1 .. Terms :
        TermAt(log[n], i) \notin {0, t} => ~ENABLED (Has("snapshots") /\ InstallSnapshot(n, i, t))

(* One leader has begun a change of the voters, and another node has       *)
(* completed and committed that change as the leader of a later term.      *)
NoChangeAcrossTerms ==
    \A n, m \in Nodes :
        LET begun == Prefix(log[n], ConfigurationIndex(log[n]) - 1) IN
        ~ /\ role[n] = "leader" /\ n # m
          /\ ConfigurationIndex(log[n]) \in 0 .. commit[n]
          /\ Configuration(begun).old # {}
          /\ LastTerm(begun) < term[n]
          /\ <<LastTerm(begun), m>> \in DOMAIN asked /\ <<LastTerm(begun), n>> \notin DOMAIN asked

-----------------------------------------------------------------------------
(* For TLC *)

Symmetry == Permutations(FirstVoters)

Leads(n, t) == role[n] = "leader" /\ term[n] = t

(* TLC distinguishes states only by this view, which leaves out the facts  *)
(* that no later step can read.                                            *)
View ==
    << term, log, synced, durable, memoryVars, members, acknowledged,
       IF Parts \cap {"answers", "snapshots"} = {} THEN <<>> ELSE <<sent, announced>>,
       {n \in Nodes : vote[n] = Nobody /\ \E m \in Nodes \ {n} :
                          term[m] < term[n] \/ (term[m] = term[n] /\ role[m] = "candidate")},
       {v \in votes : role[v[3]] = "candidate" /\ term[v[3]] = v[1]},
       [t \in {t \in DOMAIN sent : \E n \in Nodes : term[n] <= t /\ ~Leads(n, t)} |-> sent[t]],
       [t \in {t \in DOMAIN acked : \E n \in Nodes : Leads(n, t)} |-> acked[t]] >>

-----------------------------------------------------------------------------
(* Liveness assumes that the nodes which can reach each other continue:    *)
(* they vote, store and commit, and stand for election when they have no   *)
(* leader.  It assumes nothing of a silent node.  Fairness is stated on    *)
(* View, so that a step which only adds facts that nobody reads does not   *)
(* count as progress.                                                      *)
MissesLeader(n) == \A m \in Nodes : role[m] = "leader" => term[m] < term[n]

HearsLeader(n)  == \E m \in Nodes : Leads(m, term[n])

GoesOn(n) ==
    \/ MissesLeader(n) /\ Candidacy(n)
    \/ Support(n)    \/ Election(n) \/ LaterTerm(n) \/ WrittenLog(n) \/ Commitment(n)
    \/ HearsLeader(n) /\ (Replication(n) \/ HeardCommit(n))

FairSpec == Spec /\ WF_View(\E n \in Nodes : GoesOn(n))

(* A majority must elect a leader that commits an entry in the end, at     *)
(* whichever step of a change of the members the last leader was lost.     *)
LeaderIsElected == <>[]\E n \in Remaining : IsReady(n) /\ \A m \in Nodes : term[m] <= term[n]

(* If a majority can reach each other, it must elect a leader in the end,  *)
(* and each of its nodes must get all entries, however long it was silent. *)
AllCatchUp ==
    <>[]\E n \in Remaining :
          /\ role[n] = "leader"
          /\ \A m \in Remaining : log[m] = log[n] /\ commit[m] = LastIndex(log[n])
=============================================================================
