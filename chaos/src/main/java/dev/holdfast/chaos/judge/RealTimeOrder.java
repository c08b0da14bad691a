package dev.holdfast.chaos.judge;

import dev.holdfast.chaos.history.Change;
import dev.holdfast.chaos.history.Entry;
import dev.holdfast.chaos.history.Outcome;
import dev.holdfast.chaos.history.Position;
import dev.holdfast.chaos.history.Read;
import dev.holdfast.chaos.history.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/// Compares the order of the log with the clients' clocks: an operation that ended before another
/// began must come before it in the log.
final class RealTimeOrder {

  static final String CHANGES = "the log's order agrees with real time";
  static final String READS = "linearizable reads see what was acknowledged before";

  private RealTimeOrder() {}

  /// An operation at its position in the log: a change at its entry, a read after everything it has
  /// seen.
  ///
  /// @param binds whether a linearizable read that begins later must see it
  /// @param isChange false for a repeat, whose first attempt may have begun at any earlier time
  private record Placed(Entry entry, Span span, Position at, boolean binds, boolean isChange) {

    boolean isStrongRead() {
      return entry instanceof Read && binds;
    }
  }

  /// @param firsts the first position of each request id in the log
  static void judge(
      List<Change> changes,
      List<Read> reads,
      Map<String, Position> firsts,
      JudgeResultBuilder resultBuilder) {
    List<Placed> begun = new ArrayList<>();
    changes.forEach(change -> place(change, firsts, begun));
    reads.forEach(read -> place(read, begun));
    List<Placed> over = new ArrayList<>(begun);
    begun.sort(Comparator.comparing(placed -> placed.span().invoked()));
    over.sort(Comparator.comparing(placed -> placed.span().returned()));
    int next = 0;
    Placed furthest = null;
    Placed binding = null;
    for (Placed now : begun) {
      for (; next < over.size() && over.get(next).span().isBefore(now.span()); next++) {
        Placed earlier = over.get(next);
        furthest = further(furthest, earlier);
        binding = earlier.binds() ? further(binding, earlier) : binding;
      }
      compare(now, furthest, binding, resultBuilder);
    }
  }

  private static void place(Change change, Map<String, Position> firsts, List<Placed> all) {
    switch (change.outcome()) {
      case Outcome.Acknowledged it -> place(change, it.at(), it.repeat(), firsts, all);
      case Outcome.Refused it -> place(change, it.at(), it.repeat(), firsts, all);
      case Outcome.Unknown _, Outcome.TurnedAway _ -> {}
    }
  }

  private static void place(
      Change change,
      Position at,
      boolean isRepeat,
      Map<String, Position> firsts,
      List<Placed> all) {
    if (at.isKnown()) {
      all.add(new Placed(change, change.span(), at, true, true));
    } else if (isRepeat && firsts.containsKey(change.request())) {
      all.add(new Placed(change, change.span(), firsts.get(change.request()), true, false));
    }
  }

  private static void place(Read read, List<Placed> all) {
    if (read.result() instanceof Read.View view) {
      all.add(
          new Placed(
              read,
              read.span(),
              new Position(view.index(), Integer.MAX_VALUE),
              read.consistency() == Read.Consistency.LINEARIZABLE,
              false));
    }
  }

  private static Placed further(Placed one, Placed other) {
    return one == null || other.at().compareTo(one.at()) > 0 ? other : one;
  }

  private static void compare(
      Placed now, Placed furthest, Placed binding, JudgeResultBuilder resultBuilder) {
    if (now.isChange() && furthest != null && furthest.at().compareTo(now.at()) >= 0) {
      resultBuilder.found(
          CHANGES,
          "the first was over before the second began, and stands at %s, not before %s"
              .formatted(furthest.at(), now.at()),
          furthest.entry(),
          now.entry());
    }
    if (now.isStrongRead() && binding != null && binding.at().index() > now.at().index()) {
      resultBuilder.found(
          READS,
          "the read is of log index %d, and what was over before it began is of index %d"
              .formatted(now.at().index(), binding.at().index()),
          binding.entry(),
          now.entry());
    }
  }
}
