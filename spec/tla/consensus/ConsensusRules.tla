---------------------------- MODULE ConsensusRules ----------------------------
(***************************************************************************)
(* The rules of Consensus, each with a switch, as in Rules.                *)
(***************************************************************************)
CONSTANT Without    \* the rules switched off; {} is the product as it is

ASSUME Without \subseteq
    { "longest log wins", "synced counts", "own term commits", "voters count",
      "reads confirmed", "ready leader reads", "new nodes count", "two steps", "one at a time",
      "directories checked", "votes stay", "damage repaired", "one call at a time",
      "longer log stays", "answers durable", "previous entry checked",
      "commit limited", "truncation counts", "newcomers vote", "any candidate",
      "ties broken", "only ties" }

\* A node votes only for a candidate whose log is as new as its own.
LongestLogWins == "longest log wins" \notin Without

\* The vote of a node that never had an entry counts.
NewNodesCount == "new nodes count" \notin Without

\* A node does not start without what it has promised: with an empty directory, or
\* an old copy.
DirectoriesAreChecked == "directories checked" \notin Without

\* A vote is synced and never replaced by an older one.
VotesStay == "votes stay" \notin Without

\* A damaged vote counts as one in a term that the node cannot have known.
DamageIsRepaired == "damage repaired" \notin Without

\* A node checks a leader's term and stores its entries in one step.
OneCallAtATime == "one call at a time" \notin Without

\* A snapshot does not replace a log that has its last entry.
LongerLogStays == "longer log stays" \notin Without

\* DNS answers come from state that the node finds again after a power cut.
AnswersAreDurable == "answers durable" \notin Without

\* A node acknowledges an entry once it is synced.
SyncedCounts == "synced counts" \notin Without

\* An entry that has replaced another one is not synced, even while the truncation is still queued.
TruncationCounts == "truncation counts" \notin Without

\* A follower accepts a message only if it has the entry that the message names as the previous one.
PreviousEntryChecked == "previous entry checked" \notin Without

\* A follower commits no entry beyond the last one that the leader's message names.
CommitIsLimited == "commit limited" \notin Without

\* A leader commits by counting only entries of its own term.
OwnTermCommits == "own term commits" \notin Without

\* A learner is not counted.
VotersCount == "voters count" \notin Without

\* A leader asks a majority before it answers a read.
ReadsAreConfirmed == "reads confirmed" \notin Without

\* It answers none before an entry of its own term is committed.
ReadyLeaderReads == "ready leader reads" \notin Without

\* A learner stops being one before it becomes a voter.
TwoSteps == "two steps" \notin Without

\* A newcomer votes from the first step of its promotion on.
NewcomersVote == "newcomers vote" \notin Without

\* A node also votes for a candidate that is not yet a voter in its own log.
AnyCandidate == "any candidate" \notin Without

\* The node that joins or leaves may vote for a log that is shorter than its own.
TiesAreBroken == "ties broken" \notin Without

\* It does so only if the number of voters, with that node, is even.
OnlyTiesAreBroken == "only ties" \notin Without

\* One voter comes or goes at a time.
OneAtATime == "one at a time" \notin Without
=============================================================================
