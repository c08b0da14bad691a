package dev.holdfast.backend;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.wanted.CheckKey;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// What the store remembers about backends. Unlike a report, nothing here expires.
///
/// @param byCheck the ballots of each check, by [CheckKey]. A check has several only if its callers
///   may plan at different names
/// @param voters by [Reporter#key]. Each caller of a ballot has at least one
public record Verdicts(
    SortedTable<String, List<Ballot>> byCheck, SortedTable<String, ReporterSession> voters) {

  public static final Verdicts NONE = new Verdicts(SortedTable.empty(), SortedTable.empty());

  public List<Ballot> ballots(String check) {
    return byCheck.getOrDefault(check, List.of());
  }

  /// The ballot that decides at a name.
  ///
  /// @param mayPlan accepts the callers that may plan there
  public Optional<Ballot> ballot(String check, Predicate<String> mayPlan) {
    List<Ballot> ballots = ballots(check);
    List<String> callers = callersOf(ballots).stream().filter(mayPlan).toList();
    return ballots.stream().filter(it -> it.callers().equals(callers)).findFirst();
  }

  public static SortedSet<String> callersOf(List<Ballot> ballots) {
    SortedSet<String> callers = new TreeSet<>();
    ballots.forEach(it -> callers.addAll(it.callers()));
    return callers;
  }

  /// The other checks with ballots that differ from `check` only in interval, `rise` or `fall`, the
  /// most recently changed one first.
  public List<String> siblings(String check) {
    CheckKey key = CheckKey.parse(check);
    String plain = key.withoutSchedule().text();
    String prefix = key.siblingPrefix();
    return Stream.concat(
            Stream.of(plain).filter(byCheck::containsKey),
            byCheck.tailMap(prefix, true).keySet().stream().takeWhile(it -> it.startsWith(prefix)))
        .filter(it -> !it.equals(check))
        .filter(it -> CheckKey.parse(it).withoutSchedule().text().equals(plain))
        .distinct()
        .sorted(Comparator.comparingLong(it -> -ballots(it).getFirst().revision()))
        .toList();
  }

  /// Whether the reported `result` is the planner's vote wherever it may vote. Otherwise the
  /// planner has to check the backend again.
  public boolean counts(String planner, String check, CheckResult result) {
    String caller = Reporter.of(planner).caller();
    return ballots(check).stream()
        .filter(it -> it.callers().contains(caller))
        .allMatch(
            it -> it.voteOf(planner).filter(vote -> vote.isDown() == result.isDown()).isPresent());
  }
}
