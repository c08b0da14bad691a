package dev.holdfast.replica.queue;

import dev.holdfast.protocol.traits.Priority;
import dev.holdfast.replica.OverloadedException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// The requests that wait for a log entry, in one bounded queue for each [Priority]. Each queue
/// keeps its order, and a full queue refuses a request at once.
///
/// An entry is *in flight* from when it is taken until it has been applied or has failed. Entries
/// are committed in order, so an urgent request has to wait for all entries in flight. To keep that
/// wait short, only a limited amount of bulk and large requests may be in flight.
public final class ProposalQueue {

  /// The largest encoded request: a message of 1 MiB, plus the fields that the log adds to it.
  public static final int MAX_REQUEST_BYTES = (1 << 20) + 4096;

  private static final String STOPPING = "this node is stopping";

  /// This leaves room for two requests of the largest size.
  private static final long BULK_BYTES_IN_FLIGHT = 2L * MAX_REQUEST_BYTES;

  /// One entry with bulk requests is being committed while a second one is written and sent.
  /// Allowing more entries would only make each of them smaller.
  ///
  /// The second entry waits until it has as many requests as the first, because many small entries
  /// cost more than a few large ones. At the longest, it waits until the first entry has finished.
  private static final int BULK_ENTRIES_IN_FLIGHT = 2;

  /// One entry with a large request is being applied while a second one is committed.
  private static final int LARGE_ENTRIES_IN_FLIGHT = 2;

  private final Map<Priority, Queue> queues = new EnumMap<>(Priority.class);
  private long bulkBytesInFlight;
  private int bulkEntriesInFlight;
  private int bulkRequestsInFlight;
  private int largeInFlight;
  private boolean largeIsNext;
  private boolean closed;

  ProposalQueue() {
    for (Priority priority : Priority.values()) {
      queues.put(priority, new Queue(capacityBytes(priority)));
    }
  }

  /// The total size of the requests that may wait with one priority.
  private static long capacityBytes(Priority priority) {
    return switch (priority) {
      case FAST, REFRESH -> 8L << 20;
      case REPORT -> 32L << 20;
      case BULK, LARGE -> 64L << 20;
    };
  }

  synchronized void add(PendingRequest request) {
    if (closed) {
      request.notDone(STOPPING);
    } else if (queues.get(request.priority()).add(request) && mayTake()) {
      // Under load, most requests arrive while no entry may be taken. Waking the batcher for them
      // would be wasted, and finished() wakes it later.
      notifyAll();
    }
  }

  /// Waits for requests and takes those of the next entry, which is in flight until [#finished] is
  /// called.
  ///
  /// An entry has either fast requests, refreshes, reports and bulk requests, or a single large
  /// request. Large and bulk requests take turns. Requests that have timed out are left out,
  /// because their callers have received the error that nothing was done.
  synchronized List<PendingRequest> take(int maxRequests, long bytes) throws InterruptedException {
    while (!mayTake()) {
      wait();
    }
    if (mayTakeLarge() && !hasUrgent() && (largeIsNext || !mayTakeBulk())) {
      return takeLarge(bytes);
    }
    largeIsNext = true;
    Batch batch = new Batch(maxRequests, bytes);
    queues.get(Priority.FAST).moveTo(batch);
    queues.get(Priority.REFRESH).moveTo(batch);
    queues.get(Priority.REPORT).moveTo(batch);
    if (mayTakeBulk()) {
      queues.get(Priority.BULK).moveTo(batch);
    }
    bulkBytesInFlight += bulkBytes(batch.taken);
    bulkEntriesInFlight += bulkEntries(batch.taken);
    bulkRequestsInFlight += bulkRequests(batch.taken);
    return batch.taken;
  }

  private List<PendingRequest> takeLarge(long bytes) {
    largeIsNext = false;
    Batch batch = new Batch(1, bytes);
    queues.get(Priority.LARGE).moveTo(batch);
    largeInFlight += batch.taken.size();
    return batch.taken;
  }

  private boolean mayTake() {
    return hasUrgent() || !queues.get(Priority.REPORT).isEmpty() || mayTakeBulk() || mayTakeLarge();
  }

  private boolean hasUrgent() {
    return !queues.get(Priority.FAST).isEmpty() || !queues.get(Priority.REFRESH).isEmpty();
  }

  private boolean mayTakeLarge() {
    return !queues.get(Priority.LARGE).isEmpty() && largeInFlight < LARGE_ENTRIES_IN_FLIGHT;
  }

  private boolean mayTakeBulk() {
    Queue bulk = queues.get(Priority.BULK);
    return !bulk.isEmpty()
        && bulkEntriesInFlight < BULK_ENTRIES_IN_FLIGHT
        && bulk.count() >= bulkRequestsInFlight
        && bulkBytesInFlight + bulk.first().size() <= BULK_BYTES_IN_FLIGHT;
  }

  /// Called when the entry of the `taken` requests has been applied or has failed.
  synchronized void finished(List<PendingRequest> taken) {
    bulkBytesInFlight -= bulkBytes(taken);
    bulkEntriesInFlight -= bulkEntries(taken);
    bulkRequestsInFlight -= bulkRequests(taken);
    largeInFlight -= taken.getFirst().priority() == Priority.LARGE ? 1 : 0;
    if (mayTake()) {
      notifyAll();
    }
  }

  private static int bulkEntries(List<PendingRequest> taken) {
    return taken.stream().anyMatch(request -> request.priority() == Priority.BULK) ? 1 : 0;
  }

  private static int bulkRequests(List<PendingRequest> taken) {
    return (int) taken.stream().filter(request -> request.priority() == Priority.BULK).count();
  }

  private static long bulkBytes(List<PendingRequest> taken) {
    return taken.stream()
        .filter(request -> request.priority() == Priority.BULK)
        .mapToLong(PendingRequest::size)
        .sum();
  }

  /// Refuses all further requests.
  synchronized void close() {
    closed = true;
  }

  /// Fails all waiting requests.
  synchronized void clear() {
    queues.values().forEach(Queue::clear);
  }

  private static final class Batch {
    private final List<PendingRequest> taken = new ArrayList<>();
    private final int maxRequests;
    private long bytesLeft;

    Batch(int maxRequests, long bytesLeft) {
      this.maxRequests = maxRequests;
      this.bytesLeft = bytesLeft;
    }

    /// The first request always fits, so that no request can block its queue.
    boolean hasRoomFor(PendingRequest request) {
      return taken.isEmpty() || (taken.size() < maxRequests && request.size() <= bytesLeft);
    }

    void add(PendingRequest request) {
      if (request.take()) {
        taken.add(request);
        bytesLeft -= request.size();
      }
    }
  }

  private static final class Queue {
    private final Deque<PendingRequest> waiting = new ArrayDeque<>();
    private final long limitBytes;
    private long bytes;

    Queue(long limitBytes) {
      this.limitBytes = limitBytes;
    }

    boolean isEmpty() {
      return waiting.isEmpty();
    }

    int count() {
      return waiting.size();
    }

    PendingRequest first() {
      return waiting.element();
    }

    /// @return whether there was space
    boolean add(PendingRequest request) {
      if (bytes + request.size() > limitBytes) {
        request.fail(
            new OverloadedException(
                "%d bytes of requests wait for the log and at most %d may; try again shortly"
                    .formatted(bytes, limitBytes)));
        return false;
      }
      bytes += request.size();
      return waiting.add(request);
    }

    void moveTo(Batch batch) {
      while (!waiting.isEmpty() && batch.hasRoomFor(waiting.peek())) {
        PendingRequest next = waiting.poll();
        bytes -= next.size();
        batch.add(next);
      }
    }

    void clear() {
      waiting.forEach(request -> request.notDone(STOPPING));
      waiting.clear();
      bytes = 0;
    }
  }
}
