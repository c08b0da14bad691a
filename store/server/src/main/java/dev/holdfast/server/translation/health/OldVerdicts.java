package dev.holdfast.server.translation.health;

import dev.holdfast.backend.Ballot;
import dev.holdfast.backend.CheckResult;
import dev.holdfast.backend.Reporter;
import dev.holdfast.backend.Verdict;
import dev.holdfast.backend.Vote;
import dev.holdfast.backend.Votes;
import dev.holdfast.format.Legacy;
import dev.holdfast.protocol.reports.BackendHealth;
import dev.holdfast.protocol.state.State;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Health states that are computed from the present reports, for formats that store none and for
/// planners that select answers themselves.
@Legacy
final class OldVerdicts {

  private final State state;
  private final Instant now;
  private final BackendHealth reported;

  OldVerdicts(State state, Instant now) {
    this.state = state;
    this.now = now;
    this.reported = new BackendHealth(state, now);
  }

  boolean isReportedDown(String check) {
    return reported.isReportedDown(check);
  }

  /// The ballot to show for the whole store.
  Optional<Ballot> ballot(String check) {
    return ballotOf(reported.votes(check));
  }

  /// The ballot of those callers that `mayVote` accepts.
  Optional<Ballot> ballot(String check, Predicate<String> mayVote) {
    SortedMap<String, CheckResult> results = state.backends().results(check, now);
    results.keySet().removeIf(key -> !mayVote.test(Reporter.of(key).caller()));
    return ballotOf(new Votes(results));
  }

  private static Optional<Ballot> ballotOf(Votes count) {
    List<Vote> votes =
        count.results().entrySet().stream().map(it -> Vote.of(it.getKey(), it.getValue())).toList();
    List<String> callers = votes.stream().map(Vote::caller).distinct().sorted().toList();
    return count.results().values().stream()
        .filter(it -> it.isDown() == count.isDown())
        .min(Comparator.comparing(CheckResult::since))
        .map(it -> new Verdict(it.problem(), count.weight(), count.found(), it.since()))
        .map(verdict -> new Ballot(callers, votes, verdict, 0));
  }

  /// The majority of the present reports, from which planners of release 0.2.0 and earlier select
  /// answers by themselves. Other planners' results that have not counted are left out.
  ///
  /// @param reporter the key of a planner whose report has the check
  Votes agreed(String check, String reporter) {
    SortedMap<String, CheckResult> results =
        new TreeMap<>(reported.votes(check, reporter).results());
    results
        .entrySet()
        .removeIf(it ->
            !it.getKey().equals(reporter)
                && !state.verdicts().counts(it.getKey(), check, it.getValue()));
    return new Votes(results);
  }
}
