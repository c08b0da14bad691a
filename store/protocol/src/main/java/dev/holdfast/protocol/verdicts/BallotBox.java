package dev.holdfast.protocol.verdicts;

import dev.holdfast.backend.Ballot;
import dev.holdfast.backend.Verdicts;
import dev.holdfast.backend.Vote;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.protocol.state.State;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// The ballots of all checks, while one command changes them.
final class BallotBox {

  private final Instant now;
  private final long revision;
  private final ReporterGroups groups;
  private SortedTable<String, List<Ballot>> stored;

  /// The changes that are not in `stored` yet. An empty list removes its check.
  private final SortedMap<String, List<Ballot>> changed = new TreeMap<>();

  /// The checks of one report mostly get equal ballots, which then take memory only once.
  private final Map<List<Ballot>, List<Ballot>> shared = new HashMap<>();

  private int turned;

  /// @param revision of the change
  BallotBox(State state, long revision) {
    this.now = state.clock();
    this.revision = revision;
    this.groups = new ReporterGroups(state);
    this.stored = state.verdicts().byCheck();
  }

  List<Ballot> of(String check) {
    return changed.containsKey(check) ? changed.get(check) : stored.getOrDefault(check, List.of());
  }

  void put(String check, List<Ballot> ballots) {
    if (!ballots.equals(of(check))) {
      changed.put(check, shared.computeIfAbsent(List.copyOf(ballots), same -> same));
    }
  }

  /// Gives a vote to each ballot of its caller that `admits` it.
  ///
  /// @param isLost accepts the votes that end where this one counts
  void cast(String check, Vote vote, Predicate<Ballot> admits, Predicate<Vote> isLost) {
    List<Ballot> before = of(check);
    String caller = vote.caller();
    SortedSet<String> callers = Verdicts.callersOf(before);
    callers.add(caller);
    List<Ballot> after = new ArrayList<>();
    for (List<String> group : groups.of(callers)) {
      Optional<Ballot> ballot = continued(before, group);
      if (!group.contains(caller)) {
        ballot.ifPresent(after::add);
      } else if (ballot.isEmpty()) {
        after.add(Ballot.first(group, vote, now, revision));
      } else {
        after.add(
            admits.test(ballot.get())
                ? ballot.get().recounted(Optional.of(vote), isLost, now, revision)
                : ballot.get());
      }
    }
    put(check, after);
  }

  /// Adds those of the `offered` ballots that share no caller with the ballots of the check. Their
  /// names have no verdict on it yet, and all other names keep theirs.
  ///
  /// @return the added ballots
  List<Ballot> adopt(String check, List<Ballot> offered) {
    List<Ballot> before = of(check);
    SortedSet<String> callers = Verdicts.callersOf(before);
    List<Ballot> added =
        offered.stream().filter(it -> Collections.disjoint(it.callers(), callers)).toList();
    if (before.isEmpty()) {
      put(check, added);
    } else if (!added.isEmpty()) {
      callers.addAll(Verdicts.callersOf(added));
      put(
          check,
          groups.of(callers).stream()
              .flatMap(it -> continued(before, it).or(() -> continued(added, it)).stream())
              .toList());
    }
    return added;
  }

  /// Removes votes from the ballots of a check.
  void remove(String check, BiPredicate<Ballot, Vote> isLost) {
    List<Ballot> after = new ArrayList<>();
    for (Ballot ballot : of(check)) {
      Ballot next =
          ballot.recounted(Optional.empty(), vote -> isLost.test(ballot, vote), now, revision);
      turned += next.verdict().isDown() == ballot.verdict().isDown() ? 0 : 1;
      after.add(next);
    }
    put(check, after);
  }

  /// Fits all ballots to the present roles of the callers that `stays` accepts.
  ///
  /// @param moved the callers whose roles have changed
  void regroup(Predicate<String> stays, List<String> moved) {
    all()
        .forEach((check, before) -> {
          SortedSet<String> callers = Verdicts.callersOf(before);
          callers.removeIf(stays.negate());
          put(
              check,
              groups.of(callers).stream()
                  .flatMap(it -> continued(ofSameNames(before, it, moved), it).stream())
                  .toList());
        });
  }

  /// The ballots that differ from `group` only by moved callers, or all if there is none. Otherwise
  /// a planner that gains a role in a zone could bring along the verdict of its own zone.
  private static List<Ballot> ofSameNames(
      List<Ballot> before, List<String> group, List<String> moved) {
    UnaryOperator<List<String>> unmoved =
        callers -> callers.stream().filter(it -> !moved.contains(it)).toList();
    List<String> staying = unmoved.apply(group);
    List<Ballot> same =
        before.stream().filter(it -> unmoved.apply(it.callers()).equals(staying)).toList();
    return same.isEmpty() ? before : same;
  }

  /// The ballot of `group`. A new one goes on from the ballot that has most of its callers and the
  /// fewest others.
  private Optional<Ballot> continued(List<Ballot> before, List<String> group) {
    return before.stream()
        .filter(it -> !Collections.disjoint(it.callers(), group))
        .max(
            Comparator.comparingLong(
                    (Ballot it) -> it.callers().stream().filter(group::contains).count())
                .thenComparingInt(it -> -it.callers().size()))
        .map(it ->
            it.callers().equals(group)
                ? it
                : new Ballot(group, it.votes(), it.verdict(), it.revision())
                    .recounted(
                        Optional.empty(), vote -> !group.contains(vote.caller()), now, revision));
  }

  /// How many verdicts have gone up or down by [#remove].
  int turned() {
    return turned;
  }

  SortedTable<String, List<Ballot>> all() {
    stored = stored.plusAll(List.copyOf(changed.keySet()), List.copyOf(changed.values()));
    changed.forEach((check, ballots) -> stored = ballots.isEmpty() ? stored.minus(check) : stored);
    changed.clear();
    return stored;
  }
}
