package dev.holdfast.protocol.verdicts;

import dev.holdfast.backend.Ballot;
import dev.holdfast.backend.CheckResult;
import dev.holdfast.backend.Reporter;
import dev.holdfast.backend.ReporterSession;
import dev.holdfast.backend.Verdicts;
import dev.holdfast.backend.Vote;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.state.Backend;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.PlannerScope;
import dev.holdfast.protocol.state.State;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;

/// Turns the health reports of planners into the stored health state of each backend. The code
/// calls that state a verdict. One instance handles one event: a report, a change of roles, the end
/// of a check's use, or the upgrade to [Feature#VERDICTS].
///
/// ## State
///
/// [Verdicts] has two tables, and nothing in them expires by the clock.
///
/// - Each health check has a [Ballot] with the last accepted [Vote] of each planner, and the
///   resulting verdict. If principals may plan at different names, the check has one ballot for
///   each group of them ([ReporterGroups]).
/// - Each planner has a [ReporterSession], which records for how long that planner has been
///   reporting while each of its peers was silent.
///
/// ## Rules
///
/// 1. A backend is down if more than half of the principals with a vote say so. A tie leaves it up,
///    and a ballot without votes keeps its verdict.
/// 2. A result that could change the verdict counts only if it comes from a full series of probes
///    that began after the state which it contradicts ([Ballot#admits]).
/// 3. A silent planner loses its vote only when a peer that votes in the same ballot has been
///    reporting without it for [ReporterSession#SESSION_TIMEOUT]. Time in which nobody reports does
///    not count, and a gap between two reports counts for at most 20 seconds.
/// 4. A planner also loses its vote when it stops checking the backend, or loses its role.
/// 5. A check whose interval, rise or fall was edited inherits the ballots of the earlier check.
///
/// ## Example
///
/// Planner `good` reaches 192.0.2.1, and planner `blind` does not. The golden script
/// `verdicts-silence.txt` plays these steps:
///
/// | event | votes | verdict |
/// |---|---|---|
/// | Both report. | blind down, good up | up, by the tie |
/// | Both stop for an hour, `blind` last. | blind down, good up | up |
/// | `blind` returns, and reports alone. | blind down, good up | up |
/// | Its time alone adds up to a minute. | blind down | down |
/// | `good` wakes up, and sends an old result. | blind down | down |
/// | `good` completes a new series of probes. | blind down, good up | up |
///
/// ## Why the reports alone are not enough
///
/// Reports expire after a minute. If only unexpired reports counted, the report of `blind` would be
/// the last one left in the second step, and would take a healthy backend out of DNS. And once all
/// reports had expired, as during a long election, the store would forget which backends are dead.
/// `Verdicts.tla` specifies the rules.
public final class Voting {

  /// Enough for as many planners as may report, and for as many that they have replaced.
  public static final long MAX_REPORTERS = 2 * Limit.PLANNERS.usual();

  /// @param turned how many verdicts have gone up or down because votes were lost
  public record Result(State state, int turned) {}

  private final State state;
  private final BallotBox box;
  private SortedTable<String, ReporterSession> sessions;

  private Voting(State state, long revision) {
    this.state = state;
    this.box = new BallotBox(state, revision);
    this.sessions = state.verdicts().voters();
  }

  private Voting(State state) {
    this(state, state.revision() + 1);
  }

  private State concluded() {
    SortedTable<String, List<Ballot>> ballots = box.all();
    return ballots == state.verdicts().byCheck() && sessions == state.verdicts().voters()
        ? state
        : state.with(new Verdicts(ballots, sessions));
  }

  /// Counts a report.
  ///
  /// @param state has stored the report
  /// @param earlier the results of the planner's last report; none if that has expired
  public static Result afterReport(
      State state, Command.ReportBackends report, SortedTable<String, CheckResult> earlier) {
    if (!state.has(Feature.VERDICTS)) {
      return new Result(state, 0);
    }
    Voting voting = new Voting(state);
    SortedTable<String, CheckResult> results = state.backends().resultsOf(report.planner());
    if (!results.isEmpty()) {
      voting.processReport(report, earlier.isEmpty());
    }
    for (String check :
        report.isPart() || report.unchanged() ? report.removed() : earlier.keySet()) {
      if (!results.containsKey(check)) {
        voting.box.remove(check, (_, vote) -> vote.planner().equals(report.planner()));
      }
    }
    return new Result(voting.concluded(), voting.box.turned());
  }

  private void processReport(Command.ReportBackends report, boolean hadNoReport) {
    String planner = report.planner();
    Optional<ReporterSession> known = Optional.ofNullable(sessions.get(planner));
    ReporterSession session =
        known
            .orElseGet(() -> ReporterSession.first(state.clock()))
            .renewed(state.clock(), sessions.minus(planner));
    sessions =
        sessions.plus(
            planner,
            known.isPresent() && hadNoReport
                ? session.withUnconfirmedFor(Optional.of(Duration.ZERO))
                : session);
    List<String> expiredPeers = session.expiredPeers();
    report.backends().forEach(backend -> cast(planner, backend, expiredPeers));
    if (sessions
        .get(planner)
        .unconfirmedFor()
        .equals(Optional.of(ReporterSession.SESSION_TIMEOUT))) {
      removeUnconfirmedVotes(planner);
    }
    if (!known.map(ReporterSession::expiredPeers).orElse(List.of()).containsAll(expiredPeers)) {
      removeSilentVotes(planner, expiredPeers);
    }
    dismissReplacedBy(planner);
    if (sessions.size() > MAX_REPORTERS) {
      evictOneReporter();
    }
  }

  private void cast(String planner, Backend backend, List<String> expiredPeers) {
    inherit(backend.check(), planner);
    Vote vote =
        new Vote(
            planner,
            backend.problem(),
            backend.weight(),
            backend.found(),
            Math.min(backend.checkedAfter(), state.revision()));
    Reporter reporter = Reporter.of(planner);
    List<Ballot> before = box.of(backend.check());
    box.cast(
        backend.check(),
        vote,
        ballot -> ballot.admits(vote, backend.isTentative()),
        other -> expiredPeers.contains(other.planner()) || reporter.replaces(other.planner()));
    noteLosses(backend.check(), before, expiredPeers);
  }

  /// Marks those of the `silent` planners as lost that have fewer votes on `check` than `before`.
  private void noteLosses(String check, List<Ballot> before, List<String> silent) {
    for (String planner : silent) {
      if (votesOf(planner, box.of(check)) < votesOf(planner, before)
          && sessions.get(planner).liveness().lostCheck().isEmpty()) {
        change(planner, it -> it.lost(check));
      }
    }
  }

  private static long votesOf(String planner, List<Ballot> ballots) {
    return ballots.stream().filter(it -> it.voteOf(planner).isPresent()).count();
  }

  /// A planner often returns under another name. `successor` replaces a lost planner if it began
  /// after that planner's last report, and votes where that planner did, as far as this is known.
  private void dismissReplacedBy(String successor) {
    Instant began = sessions.get(successor).liveness().firstReportAt();
    sessions.forEach((planner, session) -> {
      if (session.isLost() && began.isAfter(session.heardAt())) {
        List<Ballot> left =
            box.of(session.liveness().lostCheck().orElseThrow()).stream()
                .filter(it -> it.callers().contains(callerOf(planner)))
                .toList();
        if (left.isEmpty() || votesOf(successor, left) > 0) {
          change(planner, ReporterSession::dismissed);
        }
      }
    });
  }

  /// `state` in which `planner` does not count as lost, whenever its votes end.
  public static State dismissing(State state, String planner) {
    Voting voting = new Voting(state);
    if (voting.sessions.containsKey(planner)) {
      voting.change(planner, ReporterSession::dismissed);
    }
    return voting.concluded();
  }

  /// A check whose schedule was edited begins with the votes that it had. Otherwise the first
  /// planner to report it would decide alone. The check may be new only to the zones of `planner`.
  private void inherit(String check, String planner) {
    boolean isByZone = state.has(Feature.INHERITED_BALLOTS);
    List<Ballot> own = box.of(check);
    if (!own.isEmpty()
        && (!isByZone || own.stream().anyMatch(it -> it.callers().contains(callerOf(planner))))) {
      return;
    }
    List<String> siblings = state.verdicts().siblings(check);
    for (String sibling : isByZone ? siblings : siblings.stream().limit(1).toList()) {
      box.adopt(check, box.of(sibling)).stream()
          .flatMap(it -> it.votes().stream())
          .forEach(vote ->
              change(vote.planner(), it -> it.withUnconfirmedFor(Optional.of(Duration.ZERO))));
    }
  }

  private void removeUnconfirmedVotes(String planner) {
    SortedTable<String, CheckResult> results = state.backends().resultsOf(planner);
    for (String check : box.all().keySet()) {
      if (!results.containsKey(check)) {
        box.remove(check, (_, vote) -> vote.planner().equals(planner));
      }
    }
    change(planner, it -> it.withUnconfirmedFor(Optional.empty()));
  }

  private void removeSilentVotes(String observer, List<String> silent) {
    BiPredicate<Ballot, Vote> isLost =
        (ballot, vote) -> silent.contains(vote.planner()) && ballot.voteOf(observer).isPresent();
    for (String check : state.backends().resultsOf(observer).keySet()) {
      List<Ballot> before = box.of(check);
      box.remove(check, isLost);
      noteLosses(check, before, silent);
    }
    forgetIdleReporters();
  }

  private void change(String planner, UnaryOperator<ReporterSession> change) {
    sessions = sessions.plus(planner, change.apply(sessions.get(planner)));
  }

  /// Forgets the silent planners that no ballot needs, unless they are lost or `holdfast drift`
  /// lists them.
  private void forgetIdleReporters() {
    SortedSet<String> idle = new TreeSet<>(silentReporters());
    idle.removeIf(it -> sessions.get(it).isLost() || state.planners().byKey().containsKey(it));
    if (idle.isEmpty()) {
      return;
    }
    Set<String> callers = new HashSet<>();
    box.all().values().stream()
        .flatMap(List::stream)
        .forEach(ballot -> {
          callers.addAll(ballot.callers());
          ballot.votes().forEach(vote -> idle.remove(vote.planner()));
        });
    for (String planner : idle) {
      if (!callers.contains(callerOf(planner)) || plannersOf(callerOf(planner)) > 1) {
        sessions = sessions.minus(planner);
      }
    }
  }

  /// Forgets the longest silent planner of the caller that has the most, together with its votes.
  private void evictOneReporter() {
    silentReporters().stream()
        .min(
            Comparator.comparingLong((String it) -> -plannersOf(callerOf(it)))
                .thenComparing(it -> sessions.get(it).heardAt()))
        .ifPresent(planner -> {
          sessions = sessions.minus(planner);
          box.all()
              .keySet()
              .forEach(check -> box.remove(check, (_, vote) -> vote.planner().equals(planner)));
          if (plannersOf(callerOf(planner)) == 0) {
            box.regroup(caller -> !caller.equals(callerOf(planner)), List.of(callerOf(planner)));
          }
        });
  }

  private List<String> silentReporters() {
    return sessions.keySet().stream()
        .filter(
            it -> state.backends().find(it).isEmpty() || sessions.get(it).isSilent(state.clock()))
        .toList();
  }

  private long plannersOf(String caller) {
    return sessions.keySet().stream().filter(it -> callerOf(it).equals(caller)).count();
  }

  private static String callerOf(String planner) {
    return Reporter.of(planner).caller();
  }

  /// `after` with the votes that its roles allow. A planner loses its votes with its role, and its
  /// report counts where it gains one.
  public static State withRoles(State before, State after) {
    if (before.access() == after.access()) {
      return after;
    }
    List<String> moved =
        after.verdicts().voters().keySet().stream()
            .filter(it ->
                !Set.copyOf(PlannerScope.of(before, it).scopes())
                    .equals(Set.copyOf(PlannerScope.of(after, it).scopes())))
            .toList();
    if (moved.isEmpty()) {
      return after;
    }
    Voting voting = new Voting(after);
    voting.box.regroup(_ -> true, moved.stream().map(Voting::callerOf).toList());
    moved.forEach(planner ->
        voting.castReport(
            planner,
            (check, vote) ->
                before.verdicts().ballots(check).stream()
                    .flatMap(it -> it.voteOf(planner).stream())
                    .anyMatch(it -> it.isDown() == vote.isDown() && it.checkedAfter() == 0)));
    return voting.concluded();
  }

  /// Casts the results of a planner's report in the ballots where it has no vote.
  ///
  /// @param hasCounted accepts the results of earlier releases that have counted somewhere. Any
  ///   other may be outdated, and counts only if it agrees with the verdict. Its planner then
  ///   checks again
  private void castReport(String planner, BiPredicate<String, Vote> hasCounted) {
    Reporter reporter = Reporter.of(planner);
    List<String> expiredPeers =
        sessions.get(planner).expiredPeers().stream()
            .filter(it -> sessions.containsKey(it) && sessions.get(it).isSilent(state.clock()))
            .toList();
    state
        .backends()
        .withoutExpired(state.clock())
        .resultsOf(planner)
        .forEach((check, result) -> {
          Vote vote = Vote.of(planner, result);
          List<Ballot> before = box.of(check);
          box.cast(
              check,
              hasCounted.test(check, vote) ? vote : vote.ofUnknownAge(),
              ballot ->
                  ballot.voteOf(planner).isEmpty()
                      && ballot.admits(vote, !hasCounted.test(check, vote)),
              gone -> reporter.replaces(gone.planner()) || expiredPeers.contains(gone.planner()));
          noteLosses(check, before, expiredPeers);
        });
  }

  /// `state` with the verdicts that its reports give, when the format with verdicts begins.
  public static State begun(State state) {
    Voting voting = new Voting(state, state.revision());
    state
        .backends()
        .withoutExpired(state.clock())
        .byPlanner()
        .forEach((planner, report) -> {
          voting.sessions = voting.sessions.plus(planner, ReporterSession.first(report.at()));
          voting.castReport(planner, (_, _) -> true);
        });
    return voting.concluded();
  }

  /// For a preview: `state` as if the passing results of `planner` had confirmed each verdict, and
  /// decided the checks that have none.
  public static State assuming(State state, String planner) {
    Voting voting = new Voting(state);
    state
        .backends()
        .resultsOf(planner)
        .forEach((check, result) -> {
          voting.inherit(check, planner);
          voting.box.cast(
              check, Vote.of(planner, result), it -> !it.verdict().isDown(), _ -> false);
          voting.box.cast(
              check,
              new Vote(planner, "down", 0, Optional.empty(), 0),
              it -> it.verdict().isDown(),
              _ -> false);
        });
    return voting.concluded();
  }

  /// `state` without the verdicts on checks that no name uses. Those that a planner reports stay,
  /// so a late command is harmless.
  public static State forgetting(State state, List<String> checks) {
    Voting voting = new Voting(state);
    checks.stream()
        .filter(check -> !state.backends().has(check, state.clock()))
        .forEach(check -> voting.box.put(check, List.of()));
    voting.forgetIdleReporters();
    return voting.concluded();
  }
}
