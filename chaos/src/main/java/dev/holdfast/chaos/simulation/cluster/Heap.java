package dev.holdfast.chaos.simulation.cluster;

import dev.holdfast.chaos.simulation.disk.LogRecord;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.traits.Traits;
import dev.holdfast.replica.codec.EncodedRequest;
import dev.holdfast.replica.heap.HeapBudget;
import dev.holdfast.replica.heap.StateHeap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// The memory of one node. Production code decides which requests the leader accepts; a node that
/// has no memory for a committed entry ends. Only a few runs have so little memory; the others skip
/// this.
final class Heap {

  /// The heap of a process without the store's data.
  private static final long OWN = 40L << 20;

  /// Smaller entries do not justify measuring the whole state.
  private static final int LARGE = 50_000;

  private final Member member;
  private final Optional<Long> most;
  private final HeapBudget budget;

  /// @param most bytes of heap at the smallest node, if memory is short
  Heap(Member member, Optional<Long> most) {
    this.member = member;
    this.most = most;
    this.budget = new HeapBudget(member::state);
    most.ifPresent(bytes -> budget.members(Map.of(member.name(), bytes)));
  }

  /// Reserves memory for a request until its caller has an answer; empty if there is not enough.
  Optional<Consumer<Answer>> admit(
      Request request, EncodedRequest encoded, Consumer<Answer> caller) {
    if (most.isEmpty()) {
      return Optional.of(caller);
    }
    boolean inNeed = !Traits.of(request.command(), member.state()).admission().addsData();
    return switch (budget.admit(request, encoded.size(), inNeed)) {
      case HeapBudget.Room.Lacking _ -> Optional.empty();
      case HeapBudget.Room.Taken taken ->
          Optional.of(answer -> {
            budget.applied(taken);
            caller.accept(answer);
          });
    };
  }

  /// Measures the state, as production does every second.
  void look() {
    if (most.isPresent() && member.leads()) {
      budget.look();
    }
  }

  /// @throws IllegalStateException if the state exceeds the heap
  void applied(LogRecord record, State state) {
    if (most.isPresent() && record.bytes().length >= LARGE) {
      long needed = OWN + StateHeap.of(state);
      if (needed > most.get()) {
        throw new IllegalStateException(
            "%s runs out of memory: it needs %d MiB".formatted(member.name(), needed >> 20));
      }
    }
  }
}
