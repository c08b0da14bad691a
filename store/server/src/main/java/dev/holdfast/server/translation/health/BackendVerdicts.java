package dev.holdfast.server.translation.health;

import dev.holdfast.backend.Ballot;
import dev.holdfast.backend.CheckResult;
import dev.holdfast.backend.PlannerReport;
import dev.holdfast.backend.Reporter;
import dev.holdfast.backend.Verdict;
import dev.holdfast.backend.Vote;
import dev.holdfast.backend.Votes;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.state.PlannerScope;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.v1.Backend;
import dev.holdfast.v1.PlannerResult;
import dev.holdfast.v1.VoteState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The health states of one state as operators see them: one for each backend.
///
/// The store has several ballots on a backend if its planners have roles for different names. Only
/// those at the names of its pools are considered, and one that is down is preferred. In a format
/// without stored health states, the reports that have not expired stand in for them.
public final class BackendVerdicts {
  private final State state;
  private final Instant now;
  private final OldVerdicts reported;
  private final Map<String, PlannerScope> scopes = new HashMap<>();

  public BackendVerdicts(State state, Instant now) {
    this.state = state;
    this.now = now;
    this.reported = new OldVerdicts(state, now);
  }

  /// The checks with a health state or a report that follow `check`, in their order.
  public Stream<String> checksAfter(String check) {
    return Stream.iterate(next(check), Optional::isPresent, last -> next(last.orElseThrow()))
        .map(Optional::orElseThrow);
  }

  private Optional<String> next(String check) {
    Iterator<String> stored = state.verdicts().byCheck().tailMap(check, false).keySet().iterator();
    return Stream.concat(
            stored.hasNext() ? Stream.of(stored.next()) : Stream.empty(),
            state.backends().withoutExpired(now).checksAfter(check).findFirst().stream())
        .min(Comparator.naturalOrder());
  }

  /// Whether any health state, vote or report has the backend down. This is false for most
  /// backends, and needs no roles.
  public boolean isDownAnywhere(String check) {
    return state.has(Feature.VERDICTS)
        ? state.verdicts().ballots(check).stream()
            .anyMatch(it -> it.verdict().isDown() || it.votes().stream().anyMatch(Vote::isDown))
        : reported.isReportedDown(check);
  }

  public boolean isDown(String check) {
    return isDownAnywhere(check)
        && ballot(check, List.of()).filter(it -> it.verdict().isDown()).isPresent();
  }

  /// Whether the votes differ, and some voter still reports.
  public boolean isDisputed(String check) {
    return isDownAnywhere(check)
        && ballot(check, List.of())
            .filter(it -> it.count().isDisputed() && !it.isOld(check, state.backends(), now))
            .isPresent();
  }

  /// The ballot to show for the whole store.
  ///
  /// @param definedPools pools with this backend, beside those that the reports name
  public Optional<Ballot> ballot(String check, Collection<String> definedPools) {
    if (!state.has(Feature.VERDICTS)) {
      return reported.ballot(check);
    }
    List<Ballot> all = state.verdicts().ballots(check);
    SortedMap<String, CheckResult> results = state.backends().results(check, now);
    if (results.isEmpty() && definedPools.isEmpty()) {
      return worst(all.stream());
    }
    List<Ballot> used = new ArrayList<>(ballotsAt(check, owners(definedPools)));
    results.forEach((planner, result) -> {
      List<DomainName> owners = owners(result.pools());
      (owners.isEmpty() ? all : ballotsAt(check, owners))
          .stream().filter(it -> mayVote(planner, it)).forEach(used::add);
    });
    return worst(used.stream());
  }

  /// The ballot to show for these pools alone.
  public Optional<Ballot> ballotOfPools(String check, Collection<String> pools) {
    List<DomainName> owners = owners(pools);
    return state.has(Feature.VERDICTS)
        ? worst(ballotsAt(check, owners).stream())
        : reported.ballot(check, caller -> owners.stream().anyMatch(it -> plans(caller, it)));
  }

  private List<Ballot> ballotsAt(String check, List<DomainName> owners) {
    return owners.stream()
        .flatMap(owner -> state.verdicts().ballot(check, caller -> plans(caller, owner)).stream())
        .toList();
  }

  private static Optional<Ballot> worst(Stream<Ballot> ballots) {
    return ballots.max(
        Comparator.comparing((Ballot it) -> it.verdict().isDown())
            .thenComparing(it -> it.votes().size()));
  }

  private boolean plans(String caller, DomainName owner) {
    return scopes.computeIfAbsent(caller, it -> PlannerScope.ofCaller(state, it)).covers(owner);
  }

  private static boolean mayVote(String planner, Ballot ballot) {
    return ballot.callers().contains(Reporter.of(planner).caller());
  }

  private static List<DomainName> owners(Collection<String> pools) {
    return pools.stream().flatMap(pool -> owner(pool).stream()).toList();
  }

  /// The name with which the text of a pool begins, as in `www.eu.example. A main`.
  public static Optional<DomainName> owner(String pool) {
    try {
      return Optional.of(pool.split(" ", 2)[0]).filter(it -> it.endsWith(".")).map(DomainName::of);
    } catch (InvalidRecordException _) {
      return Optional.empty();
    }
  }

  /// See [OldVerdicts#agreed].
  public Votes agreed(String check, String reporter) {
    return reported.agreed(check, reporter);
  }

  /// The message for a backend, with only those planners that may vote in `ballot`, and their
  /// pools.
  public Backend.Builder message(String check, Ballot ballot) {
    Verdict verdict = ballot.verdict();
    Backend.Builder message =
        Backend.newBuilder()
            .setCheck(check)
            .setDown(verdict.isDown())
            .setProblem(verdict.problem())
            .setWeight(verdict.weight())
            .setSince(TimeMessages.message(verdict.since()))
            .setOld(ballot.isOld(check, state.backends(), now))
            .setReportsToChange(Math.max(1, ballot.count().reportsToChange()));
    SortedMap<String, CheckResult> results = state.backends().results(check, now);
    results.keySet().removeIf(planner -> !mayVote(planner, ballot));
    results.values().stream()
        .flatMap(it -> it.pools().stream())
        .distinct()
        .sorted()
        .forEach(message::addPools);
    for (Vote vote : ballot.votes()) {
      Optional<CheckResult> result = Optional.ofNullable(results.get(vote.planner()));
      PlannerResult.Builder counted =
          result(
              vote.planner(),
              vote.problem(),
              result.isPresent() ? VoteState.VOTE_STATE_COUNTS : VoteState.VOTE_STATE_SILENT);
      result
          .filter(it -> it.isDown() == vote.isDown())
          .ifPresent(it -> counted.setSince(TimeMessages.message(it.since())));
      message.addResults(counted);
    }
    notCounted(ballot, results).forEach(message::addNotCounted);
    return message;
  }

  private Collection<PlannerResult.Builder> notCounted(
      Ballot ballot, SortedMap<String, CheckResult> results) {
    SortedMap<String, PlannerResult.Builder> byPlanner = new TreeMap<>();
    state
        .verdicts()
        .voters()
        .forEach((planner, voter) -> {
          if (voter.isLost() && mayVote(planner, ballot) && ballot.voteOf(planner).isEmpty()) {
            byPlanner.put(planner, result(planner, "", VoteState.VOTE_STATE_LOST));
          }
        });
    results.forEach((planner, result) -> {
      if (ballot.voteOf(planner).filter(it -> it.isDown() == result.isDown()).isEmpty()) {
        byPlanner.put(
            planner,
            result(planner, result.problem(), VoteState.VOTE_STATE_UNCONFIRMED)
                .setSince(TimeMessages.message(result.since())));
      }
    });
    return byPlanner.values();
  }

  private PlannerResult.Builder result(String planner, String problem, VoteState vote) {
    Reporter reporter = Reporter.of(planner);
    Instant reportedAt =
        state
            .backends()
            .find(planner)
            .map(PlannerReport::at)
            .orElseGet(() -> state.verdicts().voters().get(planner).heardAt());
    return PlannerResult.newBuilder()
        .setPlanner(reporter.planner())
        .setCaller(reporter.caller())
        .setDown(!problem.isEmpty())
        .setProblem(problem)
        .setVote(vote)
        .setSince(TimeMessages.message(reportedAt))
        .setReportedAt(TimeMessages.message(reportedAt));
  }
}
