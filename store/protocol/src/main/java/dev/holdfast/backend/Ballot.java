package dev.holdfast.backend;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The vote on one check, for the names at which the same callers may plan.
///
/// @param callers who may vote, in ascending order
/// @param votes in the order of their planners. Without any, the verdict stays as it is
/// @param revision at which the backend last went up or down, or a planner last lost its vote
public record Ballot(List<String> callers, List<Vote> votes, Verdict verdict, long revision) {

  public Ballot {
    callers = List.copyOf(callers);
    votes = List.copyOf(votes);
  }

  /// A ballot that its first vote decides.
  public static Ballot first(List<String> callers, Vote vote, Instant now, long revision) {
    return new Ballot(
        callers,
        List.of(vote),
        new Verdict(vote.problem(), vote.weight(), vote.found(), now),
        revision);
  }

  public Optional<Vote> voteOf(String planner) {
    return votes.stream().filter(it -> it.planner().equals(planner)).findFirst();
  }

  /// Whether `next` counts. A result that may change the verdict must come from a full series of
  /// checks, which began after what it contradicts. So a planner that starts or wakes up changes
  /// nothing. Planners of earlier releases do not say when they have checked, and always count.
  public boolean admits(Vote next, boolean isTentative) {
    Optional<Vote> own = voteOf(next.planner());
    if (own.isPresent()
        ? own.get().isDown() == next.isDown() || verdict.isDown() == next.isDown()
        : next.agreesWith(verdict)) {
      return true;
    }
    return !isTentative
        && (next.checkedAfter() == 0
            || next.checkedAfter() >= own.map(Vote::checkedAfter).orElse(revision));
  }

  /// This ballot with `cast` in the place of its planner's vote, and without the votes that
  /// `isLost` accepts. It is the same object if nothing changes.
  ///
  /// @param step the revision of this change
  public Ballot recounted(Optional<Vote> cast, Predicate<Vote> isLost, Instant now, long step) {
    boolean losesVote = votes.stream().anyMatch(isLost);
    if (!losesVote && cast.map(votes::contains).orElse(true)) {
      return this;
    }
    SortedMap<String, Vote> remaining = new TreeMap<>();
    votes.stream().filter(isLost.negate()).forEach(it -> remaining.put(it.planner(), it));
    cast.ifPresent(it -> remaining.put(it.planner(), it));
    Ballot uncounted = new Ballot(callers, List.copyOf(remaining.values()), verdict, revision);
    Verdict next = remaining.isEmpty() ? verdict : uncounted.majority(now);
    return new Ballot(
        callers,
        uncounted.votes,
        next,
        losesVote || next.isDown() != verdict.isDown() ? step : revision);
  }

  private Verdict majority(Instant now) {
    Votes count = count();
    return new Verdict(
        count.isDown()
            ? votes.stream().filter(Vote::isDown).findFirst().orElseThrow().problem()
            : "",
        count.weight() > 0 ? count.weight() : verdict.weight(),
        count.found().or(verdict::found),
        count.isDown() == verdict.isDown() ? verdict.since() : now);
  }

  /// The current votes, for the rule of the majority.
  public Votes count() {
    SortedMap<String, CheckResult> results = new TreeMap<>();
    votes.forEach(it ->
        results.put(
            it.planner(),
            new CheckResult(it.problem(), it.weight(), List.of(), verdict.since(), it.found())));
    return new Votes(results);
  }

  /// Whether none of its planners still reports `check`.
  public boolean isOld(String check, BackendReports reports, Instant now) {
    return votes.stream()
        .noneMatch(vote ->
            reports
                .find(vote.planner())
                .filter(it -> !it.isExpired(now) && it.results().containsKey(check))
                .isPresent());
  }
}
