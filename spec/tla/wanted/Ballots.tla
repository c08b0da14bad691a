------------------------------- MODULE Ballots ------------------------------
(***************************************************************************)
(* How the store turns the results of planners into health states.  This   *)
(* module has no variables; Verdicts.tla uses its operators.               *)
(*                                                                         *)
(*   a finding   [isDown, weight], where the weight 0 is unknown           *)
(*   a result    [finding, isTentative, began]; see Admits                 *)
(*   a ballot    [callers, votes, verdict], where each planner's vote      *)
(*               and the verdict are findings                              *)
(*                                                                         *)
(* Each planner has a principal of its own.  Backends.tla has the majority *)
(* among principals that run several planners.                             *)
(***************************************************************************)
EXTENDS Selection

Only(f, keys)   == [key \in DOMAIN f \cap keys |-> f[key]]
Except(f, keys) == [key \in DOMAIN f \ keys |-> f[key]]

Finding(isDown, weight) == [isDown |-> isDown, weight |-> weight]

NoBallot == [callers |-> {}, votes |-> <<>>, verdict |-> Finding(FALSE, 0)]

(* A backend is down if most votes say so.  Its weight comes from the      *)
(* first planner that has one, or else stays.                              *)
Majority(votes, earlier) ==
    LET weighing == {p \in DOMAIN votes : votes[p].weight > 0}
    IN  Finding(2 * Cardinality({p \in DOMAIN votes : votes[p].isDown}) > Cardinality(DOMAIN votes),
                IF weighing # {} THEN votes[Min(weighing)].weight ELSE IF WeightStays THEN earlier.weight ELSE 0)

(* The ballot with other votes.  Without any, the health state stays.      *)
Recounted(ballot, votes) ==
    [callers |-> ballot.callers,
     votes   |-> votes,
     verdict |-> IF DOMAIN votes = {} /\ VerdictOutlivesVotes THEN ballot.verdict
                 ELSE Majority(votes, ballot.verdict)]

(* Whether the finding of planner p is one that the ballot can accept      *)
(* without a further check.                                                *)
Agrees(ballot, p, finding) ==
    \/ ballot = NoBallot
    \/ IF p \in DOMAIN ballot.votes THEN finding.isDown \in {ballot.votes[p].isDown, ballot.verdict.isDown}
       ELSE /\ finding.isDown = ballot.verdict.isDown
            /\ WeightsDisagree => finding.weight \in {0, ballot.verdict.weight}

(* Whether a result of planner p counts.  It is tentative while it rests   *)
(* on fewer checks than `rise`.  Its checks `began` "after the news" of    *)
(* the ballot, "before the news", or even "before the vote" of p.  The     *)
(* store tells these apart by a revision in the result.                    *)
Admits(ballot, p, result) ==
    \/ Agrees(ballot, p, result.finding)
    \/ /\ TentativeWaits => ~result.isTentative
       /\ IF p \in DOMAIN ballot.votes THEN NewerVoteStays => result.began # "before the vote"
          ELSE StaleResultWaits => result.began = "after the news"

(* Whether a step brings news: the backend has gone up or down, or a       *)
(* planner has lost its vote.                                              *)
HasNews(before, after) ==
    \/ before = NoBallot /\ after # NoBallot
    \/ before.verdict.isDown # after.verdict.isDown
    \/ LostVoteIsNews /\ DOMAIN before.votes \ DOMAIN after.votes # {}

(* The ballot once planner p has lost its role.  It goes with its last     *)
(* principal.                                                              *)
WithoutRole(ballot, p) ==
    IF ~RoleEndsVote THEN ballot
    ELSE IF ballot.callers \subseteq {p} /\ BallotNeedsCaller THEN NoBallot
    ELSE [Recounted(ballot, Except(ballot.votes, {p})) EXCEPT !.callers = @ \ {p}]

-----------------------------------------------------------------------------
(* Silence.  Time passes in ticks of 20 seconds, and each planner measures *)
(* it by its own reports.  So the store keeps for each voter:              *)
(*                                                                         *)
(*   age          the ticks since its last report                          *)
(*   silence      how long it has been reporting without each other        *)
(*                planner; NotRunning if that one has reported later       *)
(*   unconfirmed  how long it has been reporting with votes for which it   *)
(*                may have no result; NotRunning if it has no such votes   *)

Minute     == 3
NotRunning == -1

Later(time, ticks) == IF time + ticks < Minute THEN time + ticks ELSE Minute

(* In a gap between two reports, the store may have had no leader.         *)
CountedGap(voter) ==
    IF voter.age = Minute /\ LongGapIsVoid THEN 0
    ELSE IF voter.age > 1 /\ GapIsCapped THEN 1
    ELSE voter.age

(* The voters after a report of planner p.                                 *)
Heard(voters, p, hadReport) ==
    [q \in DOMAIN voters |->
        IF q # p THEN [voters[q] EXCEPT !.silence[p] = NotRunning]
        ELSE LET own == voters[p] IN
             [age         |-> 0,
              silence     |-> [r \in DOMAIN own.silence |->
                                  IF own.silence[r] = NotRunning THEN 0 ELSE Later(own.silence[r], CountedGap(own))],
              unconfirmed |-> IF ~hadReport THEN 0
                              ELSE IF own.unconfirmed \in {NotRunning, Minute} THEN NotRunning
                              ELSE Later(own.unconfirmed, CountedGap(own))]]

(* The planners that lose their votes wherever this voter votes.           *)
Outlasted(voter) == If(SilenceEndsVote, {q \in DOMAIN voter.silence : voter.silence[q] = Minute})
=============================================================================
