package dev.holdfast.replica.heap;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Admits only requests that every voter's heap can hold. The budget is the smallest configured
/// maximum heap of all voters, not the memory that happens to be free at the leader.
///
/// Each admitted request counts with the most it may need until the state is measured again. That
/// happens in the background, every [#MEASURE_EVERY] and whenever such requests have reserved half
/// of the free heap. A request waits for a measurement only if there has been none yet, or if it
/// would be refused without a new one.
public final class HeapBudget {

  /// The share of a heap that state and requests may use. The collector needs the rest.
  private static final double USABLE = 0.85;

  /// The share for repairs such as roll-backs, which are refused only if they would crash a node.
  private static final double USABLE_IN_NEED = 0.95;

  /// The heap of a node without any state: class metadata, the end of the log, open calls.
  private static final long IDLE = 48L << 20;

  /// A heap with at least this share of the largest one counts as equal to it, because different
  /// collectors report different sizes for the same `-Xmx`.
  private static final double ALIKE = 0.9;

  /// A measurement costs in proportion to the names that have changed since the last one. Measuring
  /// rarely is cheaper, because a name that has changed many times counts only once.
  private static final Duration MEASURE_EVERY = Duration.ofMinutes(1);

  private final Supplier<State> state;
  private final StateHeap heap = new StateHeap();
  private Map<String, Long> heaps = Map.of();
  private Optional<Map.Entry<String, Long>> smallest = Optional.empty();
  private long known;
  private boolean isKnown;
  private long measuredNanos;

  /// The octets reserved for requests that were admitted and have not been applied yet.
  private long underWay;

  /// Ids of those requests.
  private final Set<String> ids = new HashSet<>();

  /// The octets reserved for all requests that have been applied.
  private long applied;

  /// The part of `applied` that the last measurement includes.
  private long measured;

  /// @param state the newest one
  public HeapBudget(Supplier<State> state) {
    this.state = state;
  }

  /// @param maxHeaps octets by member, as each last reported
  public synchronized void members(Map<String, Long> maxHeaps) {
    heaps = Map.copyOf(maxHeaps);
    smallest = heaps.entrySet().stream().min(Map.Entry.comparingByValue());
  }

  /// Measures the state.
  ///
  /// @return its octets of heap
  public long look() {
    long includes = applied();
    // Without the lock: after large changes this takes a second, and every request would wait.
    long octets = heap.moveTo(state.get());
    synchronized (this) {
      if (includes >= measured) {
        measured = includes;
        known = octets;
      }
      isKnown = true;
      measuredNanos = System.nanoTime();
    }
    return octets;
  }

  private synchronized long applied() {
    return applied;
  }

  /// Measures the state regularly if this node leads or has led. The state that was measured last
  /// stays in memory until then, with everything that the store has dropped since.
  public void refresh(boolean leads) {
    if (isDue(leads)) {
      look();
    }
  }

  private synchronized boolean isDue(boolean leads) {
    if (!isKnown) {
      return leads;
    }
    long free =
        smallest.map(it -> (long) (USABLE * it.getValue())).orElse(Long.MAX_VALUE) - IDLE - known;
    return applied - measured > Math.max(0, free / 2)
        || System.nanoTime() - measuredNanos >= MEASURE_EVERY.toNanos();
  }

  /// A warning about the heap of `node`: the store nearly fills it, or it is smaller than other
  /// members' and so limits them.
  public synchronized Optional<String> warning(String node) {
    long heap = heaps.getOrDefault(node, Long.MAX_VALUE);
    if (IDLE + known > USABLE * heap) {
      return Optional.of(HeapAdvice.text("the store", IDLE + known, heap));
    }
    long largest = heaps.values().stream().mapToLong(it -> it).max().orElse(heap);
    return heap >= ALIKE * largest
        ? Optional.empty()
        : Optional.of(
            "its heap of %d MiB bounds what the cluster takes, and another member has %d MiB; start all with the same -Xmx"
                .formatted(heap >> 20, largest >> 20));
  }

  /// Reserves heap for a request until [#applied] is called, unless some member has too little.
  ///
  /// @param octets the size of the request in the log
  /// @param inNeed whether the request repairs harm or frees memory, and may therefore use more of
  ///   the heap
  public Room admit(Request request, int octets, boolean inNeed) {
    if (isUnknown()) {
      look();
    }
    Room room = reserve(request, octets, inNeed);
    if (room instanceof Room.Lacking && isOutdated()) {
      look();
      return reserve(request, octets, inNeed);
    }
    return room;
  }

  private synchronized boolean isUnknown() {
    return !isKnown && !heaps.isEmpty();
  }

  private synchronized boolean isOutdated() {
    return applied > measured;
  }

  private synchronized Room reserve(Request request, int octets, boolean inNeed) {
    Optional<String> id = request.key().map(Request.Key::id);
    if (id.isPresent() && ids.contains(id.get())) {
      // Sent again while the first is still being applied: it only gets the same reply.
      return new Room.Taken(0, Optional.empty());
    }
    Room room =
        smallest.isEmpty()
            ? new Room.Taken(0, id)
            : reserve(request.command(), octets, inNeed, id, smallest.get());
    if (room instanceof Room.Taken) {
      id.ifPresent(ids::add);
    }
    return room;
  }

  private Room reserve(
      Command command,
      int octets,
      boolean inNeed,
      Optional<String> id,
      Map.Entry<String, Long> least) {
    State now = state.get();
    HeapNeed need = HeapNeed.of(command, octets, now);
    long most = (long) ((inNeed ? USABLE_IN_NEED : USABLE) * least.getValue());
    long taken = need.now() + (long) need.endpoints() * RefusalCount.OCTETS;
    long other = IDLE + known + (applied - measured) + underWay + need.later();
    if (other + taken > most && need.endpoints() > 0) {
      taken = need.now() + RefusalCount.count(command, now) * RefusalCount.OCTETS;
    }
    if (other + taken > most) {
      return new Room.Lacking(
          new HeapShortage(least.getKey(), least.getValue(), most, other + taken));
    }
    underWay += taken;
    return new Room.Taken(taken, id);
  }

  /// A request that was admitted has been applied, or will not be.
  public synchronized void applied(Room.Taken room) {
    underWay -= room.octets();
    applied += room.octets();
    room.id().ifPresent(ids::remove);
  }

  /// Whether a request may go into the log.
  public sealed interface Room {

    /// @param octets that it may need
    /// @param id of the request, if it has one
    record Taken(long octets, Optional<String> id) implements Room {}

    record Lacking(HeapShortage shortage) implements Room {}
  }
}
