package dev.holdfast.replica.heap;

import dev.holdfast.backend.Reporter;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.traits.Admission;
import dev.holdfast.protocol.traits.Traits;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Admits only requests that every voter's heap can hold. The budget is the smallest configured
/// maximum heap of all voters, not the memory that happens to be free at the leader.
///
/// The state counts with its [FailoverReservation], so a failover is admitted [Admission#ALWAYS].
///
/// Each admitted request counts with the most it may need until the state is measured again. That
/// happens in the background, every [#MEASURE_EVERY] and whenever such requests have reserved half
/// of the free heap. A request waits for a measurement only if there has been none yet, or if it
/// would be refused without a new one.
public final class HeapBudget {

  /// The share of a heap that state and requests may use. The collector needs the rest.
  private static final double USABLE = 0.85;

  /// The share for repairs such as rollbacks, which are refused only if they would crash a node.
  private static final double USABLE_IN_NEED = 0.95;

  /// The reports of one caller may take one of this many parts of a heap.
  private static final int PARTS_FOR_REPORTS = 3;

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
  private StateHeap.Measure last = StateHeap.Measure.NONE;
  private int measuredFormat;
  private long known;
  private boolean isKnown;
  private long measuredNanos;

  /// The bytes reserved for requests that were admitted and have not been applied yet.
  private long inFlight;

  /// The chunks of plans among those requests.
  private final Map<Room.Taken, Command.StageRecordSets> chunks = new IdentityHashMap<>();

  /// Ids of those requests.
  private final Set<String> ids = new HashSet<>();

  /// The bytes reserved for all requests that have been applied.
  private long applied;

  /// The part of `applied` that the last measurement includes.
  private long measured;

  /// What the reports of each caller have added since the last measurement.
  private final Map<String, Long> reported = new HashMap<>();

  /// @param state the newest one
  public HeapBudget(Supplier<State> state) {
    this.state = state;
  }

  /// @param maxHeaps bytes by member, as each last reported
  public synchronized void members(Map<String, Long> maxHeaps) {
    heaps = Map.copyOf(maxHeaps);
    smallest = heaps.entrySet().stream().min(Map.Entry.comparingByValue());
  }

  /// Measures the state.
  ///
  /// @return its bytes of heap, with the failover reservation
  public long look() {
    long includes = applied();
    // Without the lock: after large changes this takes a second, and every request would wait.
    State now = state.get();
    StateHeap.Measure measure = heap.measure(now);
    long bytes = measure.used() + (now.has(Feature.FAIL_OVER_ROOM) ? measure.reserved() : 0);
    synchronized (this) {
      if (includes >= measured) {
        measured = includes;
        known = bytes;
        last = measure;
        measuredFormat = now.rules().format();
        reported.clear();
      }
      isKnown = true;
      measuredNanos = System.nanoTime();
    }
    return bytes;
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

  /// Measures ahead of time, so that the state that was measured last can be collected.
  public void dropEarlierState() {
    if (hasMeasured()) {
      look();
    }
  }

  private synchronized boolean hasMeasured() {
    return isKnown;
  }

  private synchronized boolean isDue(boolean leads) {
    if (!isKnown) {
      return leads;
    }
    long free =
        smallest.map(it -> (long) (USABLE * it.getValue())).orElse(Long.MAX_VALUE) - IDLE - known;
    return hasNewFormat()
        || applied - measured > Math.max(0, free / 2)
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
            "its heap of %d MiB limits the size of the store, although another member has %d MiB; start all members with the same -Xmx"
                .formatted(heap >> 20, largest >> 20));
  }

  /// Reserves heap for a request until [#applied] is called, unless some member has too little.
  ///
  /// @param bytes the size of the request in the log
  /// @param inNeed whether the request repairs harm, and may therefore use more of the heap
  public Room admit(Request request, int bytes, boolean inNeed) {
    // The chunks are read first. Otherwise one that is applied meanwhile would be missing from
    // both.
    List<Command.StageRecordSets> unapplied = unappliedChunks();
    State now = state.get();
    Demand demand = demand(request, bytes, now, unapplied);
    if (demand.needsHeap() && (isUnknown() || hasNewFormat())) {
      look();
    }
    Room room = reserve(request, demand, inNeed);
    if (room instanceof Room.Lacking && isOutdated()) {
      look();
      return reserve(request, demand, inNeed);
    }
    return room;
  }

  /// What a request asks for. It is computed without the lock, because a large plan takes long.
  ///
  /// @param bytes of the request in the log
  /// @param growth of the [FailoverReservation]
  private record Demand(int bytes, boolean needsHeap, long growth, Optional<ReportQuota> report) {}

  private Demand demand(
      Request request, int bytes, State now, List<Command.StageRecordSets> unapplied) {
    Command command = request.command();
    if (command instanceof Command.ReportBackends report) {
      ReportQuota room =
          ReportQuota.of(
              report, now, beyondShare(Reporter.of(report.planner()).caller(), 0).isEmpty());
      // A new result also brings a vote and a verdict, of about its own size.
      return new Demand(bytes, room.needsHeap(), 2 * room.bytes(), Optional.of(room));
    }
    Traits traits = Traits.of(command, now);
    return new Demand(
        bytes,
        traits.admission() != Admission.ALWAYS,
        FailoverReservation.growth(now.zones(), Edits.of(traits.work(), now, unapplied)),
        Optional.empty());
  }

  private synchronized List<Command.StageRecordSets> unappliedChunks() {
    return List.copyOf(chunks.values());
  }

  private synchronized Optional<HeapShortage> beyondShare(String caller, long more) {
    long needed =
        more
            + reported.getOrDefault(caller, 0L)
            + last.reports().entrySet().stream()
                .filter(it -> Reporter.of(it.getKey()).caller().equals(caller))
                .mapToLong(Map.Entry::getValue)
                .sum();
    return smallest
        .map(it ->
            new HeapShortage(
                it.getKey(), it.getValue(), it.getValue() / PARTS_FOR_REPORTS, needed, true))
        .filter(it -> it.needed() > it.limit());
  }

  /// The switch of the format is no request, and yet it can shorten all histories.
  private synchronized boolean hasNewFormat() {
    return isKnown && measuredFormat != state.get().rules().format();
  }

  private synchronized boolean isUnknown() {
    return !isKnown && !heaps.isEmpty();
  }

  private synchronized boolean isOutdated() {
    return applied > measured;
  }

  private synchronized Room reserve(Request request, Demand demand, boolean inNeed) {
    Optional<String> id = request.key().map(Request.Key::id);
    if (id.isPresent() && ids.contains(id.get())) {
      // Sent again while the first is still being applied: it only gets the same reply.
      return new Room.Taken(0, Optional.empty());
    }
    Room room =
        smallest.isEmpty()
            ? new Room.Taken(0, id)
            : reserve(request, demand, inNeed, id, smallest.get());
    if (room instanceof Room.Taken taken) {
      id.ifPresent(ids::add);
      if (request.command() instanceof Command.StageRecordSets chunk) {
        chunks.put(taken, chunk);
      }
    }
    return room;
  }

  private Room reserve(
      Request request,
      Demand demand,
      boolean inNeed,
      Optional<String> id,
      Map.Entry<String, Long> least) {
    State now = state.get();
    Command command = request.command();
    int bytes = demand.bytes();
    HeapNeed need = HeapNeed.of(command, bytes, now).plus(command, demand.growth());
    long most = (long) ((inNeed ? USABLE_IN_NEED : USABLE) * least.getValue());
    long taken = need.now() + (long) need.endpoints() * RefusalCount.OCTETS;
    long other = IDLE + known + (applied - measured) + inFlight + need.later();
    if (other + taken > most && need.endpoints() > 0) {
      taken = need.now() + RefusalCount.count(command, now) * RefusalCount.OCTETS;
    }
    if (demand.needsHeap()) {
      Optional<HeapShortage> shortage =
          demand.report().flatMap(it -> beyondShare(it.caller(), it.bytes()));
      if (other + taken > most) {
        shortage =
            Optional.of(
                new HeapShortage(least.getKey(), least.getValue(), most, other + taken, false));
      }
      if (shortage.isPresent()) {
        return new Room.Lacking(shortage.get(), demand.report().map(ReportQuota::known));
      }
    }
    demand.report().ifPresent(it -> reported.merge(it.caller(), it.bytes(), Long::sum));
    inFlight += taken;
    return new Room.Taken(taken, id);
  }

  /// A request that was admitted has been applied, or will not be.
  public synchronized void applied(Room.Taken room) {
    inFlight -= room.bytes();
    applied += room.bytes();
    room.id().ifPresent(ids::remove);
    chunks.remove(room);
  }

  /// Whether a request may go into the log.
  public sealed interface Room {

    /// @param bytes that it may need
    /// @param id of the request, if it has one
    record Taken(long bytes, Optional<String> id) implements Room {}

    /// @param knownChecks the part of a report of backends that needs no heap
    record Lacking(HeapShortage shortage, Optional<Command.ReportBackends> knownChecks)
        implements Room {}
  }
}
