------------------------------ MODULE Verdicts ------------------------------
(***************************************************************************)
(* The true health of backends, the planners that check them, and the      *)
(* answer of one name.  The store never sees the truth.  Each planner can  *)
(* be blind, paused, restarted or gone by itself, and its report expires   *)
(* by itself.                                                              *)
(*                                                                         *)
(* The main property is AnswerHasCause.  Release 0.3.0 breaks it, because  *)
(* it counts whichever reports have not expired.  Here the answer follows  *)
(* the health states in the same step; Wanted.tla has the delay of a       *)
(* refresh, and the other causes of a new answer.                          *)
(***************************************************************************)
EXTENDS Ballots

CONSTANTS
    Planners,         \* numbers
    Definition,       \* of the name
    Backends,         \* its members that have a check
    DeadAtFirst,
    BlindAtFirst,
    Disturbances,     \* the kinds of disturbance in this model
    MaxDisturbances

ASSUME Disturbances \subseteq
    {"health", "relapse", "weight", "blindness", "pause", "stop", "exclusion", "role", "last role",
     "late report", "outage", "restore", "schedule", "upgrade"}

VARIABLES
    dead,             \* the backends that are truly dead
    capacity,         \* the weight that living backends report of themselves
    blind,            \* the planners that find every backend down
    excluded,         \* the planners that only check other backends
    status,           \* planner -> "running", "paused" or "stopped"
    results,          \* planner -> check -> its newest result, and whether that is sent
    disturbed,        \* the number of disturbances so far

    roles,            \* the planners that may plan at the name
    schedules,        \* of the name's checks; {1, 2} while an edit of `rise` waits
    isUpgraded,       \* whether the format has health states
    reports,          \* planner -> check -> finding, for the reports that have not expired
    voters,           \* see "Silence" in Ballots.tla
    ballots,          \* check -> ballot
    answer,

    missed,           \* planner -> the regular reports of others since its own: a witness
    knownDead         \* the backends that have left the answer, and not lived since: a witness

worldVars    == <<dead, capacity, blind, excluded, status>>
settingsVars == <<roles, schedules, isUpgraded>>
storeVars    == <<settingsVars, reports, voters, ballots, answer>>
vars         == <<worldVars, results, disturbed, storeVars, missed, knownDead>>

(* A check is <<address, schedule>>.                                       *)
Schedules  == {1} \cup If("schedule" \in Disturbances, {2})
Checks     == Backends \X Schedules
LiveChecks == Backends \X {Min(schedules)}

ReportOf(p) == IF p \in DOMAIN reports THEN reports[p] ELSE <<>>
Reported(c) == [p \in {p \in DOMAIN reports \cap roles : c \in DOMAIN reports[p]} |-> reports[p][c]]

(* A check with an edited schedule begins with the votes of its sibling.   *)
Ballot(c) == IF ballots[c] = NoBallot /\ SiblingIsInherited THEN ballots[<<c[1], 1>>] ELSE ballots[c]
Voting(c) == DOMAIN Ballot(c).votes

FromReports(c) == Recounted([NoBallot EXCEPT !.callers = DOMAIN Reported(c)], Reported(c))

HasVerdicts == VerdictsStay /\ isUpgraded
Deciding(c) == IF HasVerdicts THEN Ballot(c) ELSE FromReports(c)
IsOld(c)    == Deciding(c) # NoBallot /\ DOMAIN Deciding(c).votes \cap DOMAIN Reported(c) = {}

Health(ballot) == IF ballot = NoBallot THEN "unchecked" ELSE IF ballot.verdict.isDown THEN "down" ELSE "up"
Verdicts       == [a \in Backends |-> Health(Deciding(<<a, Min(schedules)>>))]

(* Without drains, the age of a health state does not matter to the        *)
(* selection.                                                              *)
Selected(verdicts, previous) ==
    LET facts == TLCEval([health |-> verdicts @@ [a \in Addresses |-> "no check"],
                          old    |-> {},
                          drain  |-> [a \in Addresses |-> NoDrain]])
        both  == [client \in Clients |-> previous]
    IN  IF HasNoVerdict(Definition, facts, both, {}) THEN previous
        ELSE Choice(Definition, "others", facts, both, previous).addresses

(* The end of each step of the store: the answer follows, and news make    *)
(* the results of the planners stale.                                      *)
Conclude(all) ==
    /\ \E verdicts \in {TLCEval(Verdicts')} :
          answer' = IF verdicts = Verdicts THEN answer ELSE Selected(verdicts, answer)
    /\ knownDead' = (knownDead \cup (answer \ answer')) \cap dead
    /\ \E news \in {{c \in If(~UNCHANGED <<ballots, isUpgraded>>, Checks) :
                        isUpgraded' # isUpgraded \/ HasNews(Ballot(c), Ballot(c)')}} :
          results' = IF news = {} THEN all
                     ELSE [p \in Planners |-> [c \in DOMAIN all[p] |->
                              IF c \in news THEN [all[p][c] EXCEPT !.began = "before the news"] ELSE all[p][c]]]
    /\ UNCHANGED worldVars

-----------------------------------------------------------------------------
(* The store receives a report *)

(* The ballot of c after a report in which planner p has `sent` some       *)
(* results.                                                                *)
Counted(c, p, sent) ==
    LET isSent     == c \in DOMAIN sent
        isReported == c \in DOMAIN reports'[p]
        ballot     == IF isSent THEN [Ballot(c) EXCEPT !.callers = @ \cup {p}] ELSE ballots[c]
        votes      == IF isSent /\ Admits(Ballot(c), p, sent[c]) THEN p :> sent[c].finding @@ ballot.votes
                      ELSE ballot.votes
        givesUp    == \/ RemovalEndsVote /\ c \in DOMAIN ReportOf(p)
                      \/ UnconfirmedVoteEnds /\ voters'[p].unconfirmed = Minute
        lost       == If(~isReported /\ givesUp, {p})
                      \cup If(OnlyVotersOutlast => isReported /\ p \in DOMAIN votes, Outlasted(voters'[p]))
    IN  IF ~isSent /\ lost = {} THEN ballot ELSE Recounted(ballot, TLCEval(Except(votes, lost)))

(* The stored report of p gets the `sent` results, and keeps those of the  *)
(* checks `kept`.                                                          *)
Receive(p, sent, kept) ==
    /\ reports' = p :> ([c \in DOMAIN sent |-> sent[c].finding] @@ Only(ReportOf(p), kept)) @@ reports
    /\ \E heard \in {TLCEval(Heard(voters, p, p \in DOMAIN reports))},
          heirs \in {UNION {If(ballots[c] = NoBallot, Voting(c)) : c \in DOMAIN sent}} :
          voters' = [q \in heirs |-> [heard[q] EXCEPT !.unconfirmed = 0]] @@ heard
    /\ ballots' = [c \in Checks |-> Counted(c, p, sent)]
    /\ missed' = [q \in Planners |-> IF q = p THEN 0
                                     ELSE Later(missed[q], IF voters[p].age \in 1..(Minute - 1) THEN 1 ELSE 0)]
    /\ UNCHANGED settingsVars

-----------------------------------------------------------------------------
(* The work of the programs *)

Active     == {p \in roles : status[p] = "running"}
ToCheck(p) == If(p \notin excluded, Backends \X schedules)

Sight(p, a) == IF a \in dead \/ p \in blind THEN Finding(TRUE, 0) ELSE Finding(FALSE, capacity)

Unsent(p) == {c \in DOMAIN results[p] : ~results[p][c].isSent \/ c \notin DOMAIN ReportOf(p)}

HasCounted(p, c) == p \in Voting(c) /\ Ballot(c).votes[p].isDown = results[p][c].finding.isDown

NeedsCheck(p, c) ==
    IF c \notin DOMAIN results[p] THEN TRUE
    ELSE \/ results[p][c].finding # Sight(p, c[1]) \/ results[p][c].isTentative
         \/ RefusedResultIsRepeated /\ ~HasCounted(p, c) /\ c \notin Unsent(p)

Result(finding, isTentative) ==
    [finding |-> finding, isTentative |-> isTentative, began |-> "after the news", isSent |-> FALSE]

Finds(p, c, result) ==
    /\ results' = [results EXCEPT ![p] = c :> result @@ @]
    /\ UNCHANGED <<worldVars, disturbed, storeVars, missed, knownDead>>

(* A planner completes its `rise` or `fall` checks of a backend.           *)
Check(p, c) ==
    /\ p \in Active /\ c \in ToCheck(p) /\ NeedsCheck(p, c) = TRUE
    /\ Finds(p, c, Result(Sight(p, c[1]), FALSE))

(* A failing backend passes the first check of a planner that has started. *)
PassOnce(p, c) ==
    /\ p \in Active \ blind /\ c \in ToCheck(p) \ DOMAIN results[p] /\ c[1] \in dead
    /\ Finds(p, c, Result(Finding(FALSE, capacity), TRUE))

NeedsReport(p) ==
    voters[p].age > 0 \/ p \notin DOMAIN reports \/ Unsent(p) # {} \/ DOMAIN ReportOf(p) \ ToCheck(p) # {}

(* A planner reports what the store lacks, or renews its report.  After a  *)
(* restart, the results of its last run stay until it has new ones.        *)
\* Step: Planner {p} reports to the store
Report(p) ==
    /\ p \in Active /\ NeedsReport(p) = TRUE
    /\ \E sent \in {TLCEval(Only(results[p], Unsent(p)))} :
          Receive(p, sent, IF RestartKeepsVotes THEN ToCheck(p) ELSE DOMAIN results[p])
    /\ Conclude([results EXCEPT ![p] = [c \in DOMAIN @ |-> [@[c] EXCEPT !.isSent = TRUE]]])
    /\ UNCHANGED disturbed

CanEnact == schedules = {1, 2} /\ \A c \in Backends \X {2} : ballots[c] # NoBallot /\ ~IsOld(c)

(* The edit of the schedule goes live.                                     *)
EnactPlan ==
    /\ CanEnact /\ schedules' = {2}
    /\ UNCHANGED <<disturbed, roles, isUpgraded, reports, voters, ballots, missed>>
    /\ Conclude([p \in Planners |-> Except(results[p], Backends \X {1})])

Unused ==
    {c \in If(UnusedVerdictsGo, Checks \ If(UsedVerdictsStay, LiveChecks)) :
        ballots[c] # NoBallot /\ \A p \in DOMAIN reports : c \notin DOMAIN reports[p]}

(* The leader forgets the health states that no name uses and no planner   *)
(* reports.                                                                *)
Forget ==
    /\ Unused # {} /\ ballots' = [c \in Unused |-> NoBallot] @@ ballots
    /\ UNCHANGED <<disturbed, settingsVars, reports, voters, missed>>
    /\ Conclude(results)

Elapse(ticks) ==
    /\ voters' = [p \in Planners |-> [voters[p] EXCEPT !.age = Later(@, ticks)]]
    /\ reports' = Only(reports, {p \in Planners : voters'[p].age < Minute})
    /\ UNCHANGED <<settingsVars, ballots, missed>>
    /\ Conclude(results)

(* Twenty seconds pass, and the reports expire that are then a minute old. *)
(* The running programs have done their work before.                       *)
Tick ==
    /\ \A p \in Active : ~NeedsReport(p)
    /\ \A p \in Active : \A c \in ToCheck(p) : ~NeedsCheck(p, c)
    /\ ~CanEnact /\ Unused = {}
    /\ Elapse(1) /\ UNCHANGED disturbed

-----------------------------------------------------------------------------
(* Disturbances *)

Disturb == disturbed < MaxDisturbances /\ disturbed' = disturbed + 1

Switched(set, member) == IF member \in set THEN set \ {member} ELSE set \cup {member}

(* A voter has found that a has recovered, and has not reported that yet.  *)
HasUnsentRecovery(a) ==
    \E c \in {a} \X schedules : \E p \in Voting(c) :
        c \in Unsent(p) /\ Ballot(c).votes[p].isDown /\ ~results[p][c].finding.isDown

(* A backend dies or recovers.  If it dies before its recovery has been    *)
(* reported, that is a relapse.                                            *)
ChangeHealth(a) ==
    /\ ("relapse" \in Disturbances \/ a \in dead \/ ~HasUnsentRecovery(a)) = TRUE
    /\ Disturb /\ dead' = Switched(dead, a) /\ knownDead' = knownDead \ {a}
    /\ UNCHANGED <<capacity, blind, excluded, status, results, storeVars, missed>>

(* The backends begin to report another weight.                            *)
ChangeWeight(weight) ==
    /\ Disturb /\ weight # capacity /\ capacity' = weight
    /\ UNCHANGED <<dead, blind, excluded, status, results, storeVars, missed, knownDead>>

(* A planner loses its connection to the backends, or regains it.          *)
ChangeSight(p) ==
    /\ Disturb /\ blind' = Switched(blind, p)
    /\ UNCHANGED <<dead, capacity, excluded, status, results, storeVars, missed, knownDead>>

Becomes(p, next, kept) ==
    /\ status' = [status EXCEPT ![p] = next] /\ results' = [results EXCEPT ![p] = kept]
    /\ UNCHANGED <<dead, capacity, blind, excluded, storeVars, missed, knownDead>>

(* A planner is paused, and keeps its results.                             *)
\* Step: Planner {p} is paused
Pause(p) == Disturb /\ status[p] = "running" /\ Becomes(p, "paused", results[p])

(* A planner stops, and loses its results.                                 *)
\* Step: Planner {p} stops
Stop(p) == Disturb /\ status[p] = "running" /\ Becomes(p, "stopped", <<>>)

(* A planner wakes up or starts.  One that never does is gone.             *)
\* Step: Planner {p} goes on
Continue(p) == status[p] # "running" /\ Becomes(p, "running", results[p]) /\ UNCHANGED disturbed

(* An operator limits a planner to other networks.                         *)
Exclude(p) ==
    /\ Disturb /\ p \notin excluded
    /\ excluded' = excluded \cup {p} /\ results' = [results EXCEPT ![p] = <<>>]
    /\ UNCHANGED <<dead, capacity, blind, status, storeVars, missed, knownDead>>

(* An admin revokes the role of a planner.  The health states end with the *)
(* role of their last voter, which is a disturbance of its own while they  *)
(* keep a dead backend out.                                                *)
RevokeRole(p) ==
    /\ Disturb /\ p \in roles /\ roles' = roles \ {p}
    /\ ("last role" \in Disturbances \/ \A c \in LiveChecks : c[1] \in knownDead => Voting(c) # {p}) = TRUE
    /\ ballots' = [c \in Checks |-> WithoutRole(ballots[c], p)]
    /\ UNCHANGED <<schedules, isUpgraded, reports, voters, missed>>
    /\ Conclude(results)

(* An admin grants the role again.  The planner's stored report counts     *)
(* where it agrees with the health state.                                  *)
GrantRole(p) ==
    /\ p \notin roles /\ roles' = roles \cup {p}
    /\ ballots' = [c \in DOMAIN ReportOf(p) |->
          LET ballot == [ballots[c] EXCEPT !.callers = @ \cup {p}] IN
          IF GrantBringsNoNews => Agrees(ballots[c], p, reports[p][c])
          THEN Recounted(ballot, Except(p :> reports[p][c] @@ ballot.votes, Outlasted(voters[p])))
          ELSE ballot] @@ ballots
    /\ UNCHANGED <<disturbed, schedules, isUpgraded, reports, voters, missed>>
    /\ Conclude(results)

(* A report arrives very late, and contradicts its planner's vote and the  *)
(* health state.                                                           *)
LateReport(p, c) ==
    /\ Disturb /\ p \in Voting(c) /\ Ballot(c).votes[p].isDown = Ballot(c).verdict.isDown
    /\ Receive(p, c :> [Result(Finding(~Ballot(c).verdict.isDown, 0), FALSE) EXCEPT !.began = "before the vote"], Checks)
    /\ Conclude(results)

(* The store has no leader for a while, so no report arrives.              *)
Outage(ticks) == Disturb /\ Elapse(ticks)

(* The store is restored from a backup, which has the health states and no *)
(* reports.                                                                *)
Restore ==
    /\ "restore" \in Disturbances /\ Disturb /\ reports' = <<>>
    /\ ballots' = IF VerdictsAreRestored THEN ballots ELSE [c \in Checks |-> NoBallot]
    /\ UNCHANGED <<settingsVars, voters, missed>>
    /\ Conclude(results)

(* Somebody edits `rise` in the files, and the plan waits for its checks.  *)
EditSchedule ==
    /\ "schedule" \in Disturbances /\ schedules = {1} /\ schedules' = {1, 2}
    /\ UNCHANGED <<worldVars, results, disturbed, roles, isUpgraded, reports, voters, ballots, answer, missed, knownDead>>

(* The last node is upgraded from release 0.3.0, and the reports become    *)
(* votes.                                                                  *)
Upgrade ==
    /\ ~isUpgraded /\ isUpgraded' = TRUE
    /\ ballots' = [c \in Checks |-> IF UpgradeMakesVerdicts THEN FromReports(c) ELSE NoBallot]
    /\ voters' = [p \in Planners |-> [voters[p] EXCEPT !.silence = [q \in DOMAIN @ |-> Min({@[q], 0})],
                                                       !.unconfirmed = NotRunning]]
    /\ UNCHANGED <<disturbed, roles, schedules, reports, missed>>
    /\ Conclude(results)

-----------------------------------------------------------------------------
(* At first, all planners have reported what they see, in their order.     *)
Init ==
    /\ dead = DeadAtFirst /\ capacity = (IF "weight" \in Disturbances THEN 1 ELSE 0)
    /\ blind = BlindAtFirst /\ excluded = {} /\ status = [p \in Planners |-> "running"] /\ disturbed = 0
    /\ roles = Planners /\ schedules = {1} /\ isUpgraded = ("upgrade" \notin Disturbances)
    /\ results = [p \in Planners |-> [c \in LiveChecks |-> [Result(Sight(p, c[1]), FALSE) EXCEPT !.isSent = TRUE]]]
    /\ reports = [p \in Planners |-> [c \in LiveChecks |-> Sight(p, c[1])]]
    /\ voters = [p \in Planners |-> [age         |-> 0,
                                     silence     |-> [q \in Planners \ {p} |-> IF q < p THEN 0 ELSE NotRunning],
                                     unconfirmed |-> NotRunning]]
    /\ ballots = [c \in Checks |-> FromReports(c)]
    /\ answer = Selected(Verdicts, {})
    /\ missed = [p \in Planners |-> 0] /\ knownDead = dead \ answer

Under(kind, set) == If(kind \in Disturbances, set)

Next ==
    \/ \E p \in Planners, c \in Checks : Check(p, c)
    \/ \E p \in Under("stop", Planners), c \in Checks : PassOnce(p, c)
    \/ \E p \in Planners : Report(p) \/ Continue(p)
    \/ Tick \/ EnactPlan \/ Forget
    \/ \E a \in Under("health", Backends) : ChangeHealth(a)
    \/ \E weight \in Under("weight", {1, 2}) : ChangeWeight(weight)
    \/ \E p \in Under("blindness", Planners) : ChangeSight(p)
    \/ \E p \in Under("pause", Planners) : Pause(p)
    \/ \E p \in Under("stop", Planners) : Stop(p)
    \/ \E p \in Under("exclusion", Planners) : Exclude(p)
    \/ \E p \in Under("role", Planners) : RevokeRole(p) \/ GrantRole(p)
    \/ \E p \in Under("late report", Planners), c \in Checks : LateReport(p, c)
    \/ \E ticks \in Under("outage", {2, Minute}) : Outage(ticks)
    \/ Restore \/ EditSchedule \/ Upgrade

Spec == Init /\ [][Next]_vars

(* Time goes on while a planner runs, and Tick waits for all other work.   *)
FairSpec == Spec /\ ([]<>(Active = {}) \/ []<><<TRUE>>_vars)

-----------------------------------------------------------------------------
(* Properties *)

(* Planner p casts a vote on c that comes from a complete series of its    *)
(* present checks.  If it had no vote, these began after the last news.    *)
IsNewResult(p, c) ==
    /\ p \in Voting(c)' /\ c \in DOMAIN results[p] /\ Ballot(c)'.votes[p] = results[p][c].finding
    /\ \/ Ballot(c) = NoBallot
       \/ /\ ~results[p][c].isTentative
          /\ IF p \in Voting(c) THEN Ballot(c).votes[p] # results[p][c].finding
             ELSE results[p][c].began = "after the news"

Losing(c) == Voting(c) \ Voting(c)'

(* A planner may lose its vote only with its role, when it no longer       *)
(* checks the backend, or when another voter has reported for a minute     *)
(* without it.                                                             *)
VotesEndRightly ==
    [][isUpgraded /\ ballots' # ballots => \A c \in LiveChecks : \A p \in Losing(c) :
          p \notin roles' \/ p \in excluded \/ (missed'[p] = Minute /\ Voting(c)' # {})]_vars

HasCause == \E c \in LiveChecks : Losing(c) # {} \/ \E p \in Planners : IsNewResult(p, c)

(* Without a drain or a guard, the answer may change only by a new result  *)
(* or a lost vote.  An edit of the schedule alone is no cause.             *)
AnswerHasCause == [][isUpgraded' /\ answer' # answer => isUpgraded /\ HasCause]_vars

(* A health state may change only by a new result or a lost vote, and must *)
(* keep the last weight that was known.                                    *)
VerdictHasCause ==
    [][isUpgraded /\ ballots' # ballots => \A c \in LiveChecks :
          Ballot(c)' # NoBallot /\ Ballot(c)'.verdict # Ballot(c).verdict =>
              HasCause /\ (Ballot(c).verdict.weight > 0 => Ballot(c)'.verdict.weight > 0)]_vars

(* A dead backend that has left the answer must not return before it has   *)
(* lived again.                                                            *)
DeadStaysOut == [][isUpgraded' => (answer' \ answer) \cap knownDead = {}]_vars

(* A planner that has no vote must not replace the true weight with an     *)
(* earlier one.                                                            *)
WeightIsNeverOlder ==
    [][\A c \in LiveChecks : Ballot(c).verdict.weight = capacity /\ Voting(c)' \ Voting(c) # {} /\ Losing(c) = {}
                                 => Ballot(c)'.verdict.weight = capacity]_vars

(* No vote may outlast the role of its planner, and no health state the    *)
(* roles of all planners.                                                  *)
NoVerdictWithoutRole == \A c \in Checks : Voting(c) \subseteq roles /\ (roles = {} => ballots[c] = NoBallot)

(* In the end, the health states must be true and not old, if some planner *)
(* checks the backends and at most half of these planners are blind.       *)
FollowsTruth ==
    <>[](LET checking == Active \ excluded IN
         checking # {} /\ 2 * Cardinality(checking \cap blind) <= Cardinality(checking) =>
             \A c \in LiveChecks : ~IsOld(c) /\ Health(Deciding(c)) = IF c[1] \in dead THEN "down" ELSE "up")

(* In the end, the store must keep no health state of a check that an edit *)
(* has replaced, and no vote of a running planner that has ended the       *)
(* check.                                                                  *)
NothingIsLeftOver ==
    <>[](/\ Active # {} /\ schedules = {2} => \A a \in Backends : ballots[<<a, 1>>] = NoBallot
         /\ \A c \in LiveChecks : Voting(c) \cap Active \cap excluded = {})

-----------------------------------------------------------------------------
(* For the comparison with the code. *)

Compared ==
    [answer    |-> answer,
     schedule  |-> Min(schedules),
     reporting |-> DOMAIN reports,
     unused    |-> Unused,
     ballots   |-> [c \in {c \in Checks : HasVerdicts /\ ballots[c] # NoBallot} |->
                       [votes |-> ballots[c].votes, verdict |-> ballots[c].verdict, isOld |-> IsOld(c)]]]

SendsEnactPlan == schedules = {1, 2}
SendsForget    == Unused = {} /\ schedules = {2}

(* What DNS answers, for the picture of a counterexample.                  *)
DnsAnswers == [www |-> answer]
=============================================================================
