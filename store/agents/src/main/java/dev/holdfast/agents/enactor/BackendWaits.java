package dev.holdfast.agents.enactor;

import dev.holdfast.guard.Guards;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.v1.Refusal;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.stream.Gatherers;

/// The names at which plans wait for their backends, or for other new names. The enactor previews a
/// few of them between its passes.
///
/// No event ends such a wait, because it depends on health states, drains and the answers of other
/// names. An event for each of these would let one flapping backend start passes without end.
final class BackendWaits {
  static final Duration PAUSE = Duration.ofSeconds(2);
  static final int NAMES_PER_BATCH = 100;
  static final int BATCHES_PER_TURN = 5;

  record Batch(long generation, List<String> names) {}

  private final SequencedSet<Batch> batches = new LinkedHashSet<>();

  /// Whether the refusal ends without an event, when backends work or another name goes live.
  static boolean isWait(Refusal refusal) {
    return isForBackends(refusal) || refusal.getRule().equals(Rule.NAME_ORDER);
  }

  static boolean isForBackends(Refusal refusal) {
    return refusal.getRule().equals(Rule.UNCHECKED) || refusal.getRule().equals(Guards.DEAD_ANSWER);
  }

  static boolean hasWait(List<Refusal> refusals) {
    return refusals.stream().anyMatch(BackendWaits::isWait);
  }

  void add(long generation, List<String> names) {
    names.stream()
        .gather(Gatherers.windowFixed(NAMES_PER_BATCH))
        .forEach(some -> batches.add(new Batch(generation, some)));
  }

  boolean isEmpty() {
    return batches.isEmpty();
  }

  void clear() {
    batches.clear();
  }

  /// The batches to preview next. They take turns, so the cost is the same however many names wait.
  List<Batch> nextTurn() {
    List<Batch> turn = batches.stream().limit(BATCHES_PER_TURN).toList();
    turn.forEach(batches::addLast);
    return turn;
  }
}
