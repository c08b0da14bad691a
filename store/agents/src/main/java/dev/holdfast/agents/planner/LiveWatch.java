package dev.holdfast.agents.planner;

import dev.holdfast.agents.planfile.EndpointMessages;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.Watch;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.contract.DaemonThreads;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.WatchRecordSetsRequest;
import dev.holdfast.v1.WatchRecordSetsResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Collects the changes at the endpoints of plan files, in a thread of its own. Nodes keep only the
/// last changes, and a planner that falls further behind has to read its whole zone again.
///
/// Large changes are usually deployments at other endpoints, so only their names are asked for. If
/// one names an endpoint of the files, the watch starts again before it, with all contents.
final class LiveWatch implements AutoCloseable {

  private static final Duration LONGEST_SILENCE = Duration.ofSeconds(10);

  /// Revisions that change other things than these endpoints are not sent. So a watch that is
  /// silent for this long counts as up to date.
  private static final Duration MOMENT = Duration.ofMillis(5);

  /// Endpoints of a large change.
  private static final int MANY = 100;

  private final HoldfastClient client;
  private final WatchRecordSetsRequest request;
  private final Supplier<SortedTable<DomainName, RecordSets>> endpoints;
  private final Duration withContents;
  private final Thread thread = new DaemonThreads("watching the store").newThread(this::follow);

  private final List<StoredContents> changes = new ArrayList<>();
  private Optional<RuntimeException> failure = Optional.empty();

  /// The newest revision that has arrived, and the newest whose changes have been collected.
  private volatile long received;

  private long collected;

  /// @param request selects the endpoints, and has the revision after which changes count
  /// @param endpoints of the files, at any moment
  /// @param withContents how long large changes come with contents after one concerned the files
  LiveWatch(
      HoldfastClient client,
      WatchRecordSetsRequest request,
      Supplier<SortedTable<DomainName, RecordSets>> endpoints,
      Duration withContents) {
    this.client = client;
    this.request = request;
    this.endpoints = endpoints;
    this.withContents = withContents;
    this.collected = request.getAfterRevision();
    this.received = collected;
    thread.start();
  }

  /// The changes since the last call, oldest first.
  ///
  /// @param revision up to which changes are waited for; 0 to return at once
  /// @throws RuntimeException that has ended the watch
  synchronized List<StoredContents> take(long revision) throws InterruptedException {
    long before = -1;
    while (failure.isEmpty() && collected < revision && collected != before) {
      before = collected;
      TimeUnit.NANOSECONDS.timedWait(this, MOMENT.toNanos());
      if (failure.isEmpty() && collected == before && collected < received) {
        TimeUnit.NANOSECONDS.timedWait(this, LONGEST_SILENCE.toNanos());
      }
    }
    if (failure.isPresent()) {
      throw failure.get();
    }
    List<StoredContents> taken = List.copyOf(changes);
    changes.clear();
    return taken;
  }

  private void follow() {
    try {
      long revision = request.getAfterRevision();
      while (true) {
        revision = followWithContents(followNames(revision));
      }
    } catch (InterruptedException _) {
      // Closed.
    } catch (RuntimeException ended) {
      fail(ended);
    } catch (Error broken) {
      fail(new IllegalStateException("The watch of the store has ended", broken));
    }
  }

  /// @return the revision before a large change that concerns the files
  private long followNames(long after) throws InterruptedException {
    try (Watch<WatchRecordSetsResponse> watch = open(after, MANY)) {
      while (true) {
        WatchRecordSetsResponse event = next(watch);
        if (!event.getNamesOnly()) {
          collect(event.getRevision(), contents(event, endpoints.get()));
        } else if (concerns(event, endpoints.get())) {
          return event.getRevision() - 1;
        } else {
          collect(event.getRevision(), List.of());
        }
      }
    }
  }

  /// @return the last revision that was collected
  private long followWithContents(long after) throws InterruptedException {
    long end = System.nanoTime() + withContents.toNanos();
    try (Watch<WatchRecordSetsResponse> watch = open(after, 0)) {
      while (collected() <= after || System.nanoTime() - end < 0) {
        WatchRecordSetsResponse event = next(watch);
        collect(event.getRevision(), contents(event, endpoints.get()));
      }
      return collected();
    }
  }

  private Watch<WatchRecordSetsResponse> open(long after, int namesOnlyFrom) {
    return client
        .recordSets()
        .watch(request.toBuilder().setAfterRevision(after).setNamesOnlyFrom(namesOnlyFrom).build());
  }

  private WatchRecordSetsResponse next(Watch<WatchRecordSetsResponse> watch)
      throws InterruptedException {
    WatchRecordSetsResponse event = await(watch);
    received = Math.max(received, event.getRevision());
    return event;
  }

  /// The next event, however long that takes. The watch logs when it has to change nodes.
  static WatchRecordSetsResponse await(Watch<WatchRecordSetsResponse> watch)
      throws InterruptedException {
    Optional<WatchRecordSetsResponse> event = Optional.empty();
    while (event.isEmpty()) {
      event = watch.next(LONGEST_SILENCE);
    }
    return event.get();
  }

  private synchronized void collect(long revision, List<StoredContents> more) {
    changes.addAll(more);
    if (revision > collected) {
      collected = revision;
      notifyAll();
    }
  }

  private synchronized long collected() {
    return collected;
  }

  private synchronized void fail(RuntimeException cause) {
    failure = Optional.of(cause);
    notifyAll();
  }

  private static boolean concerns(
      WatchRecordSetsResponse event, SortedTable<DomainName, RecordSets> files) {
    Owners owners = new Owners(files);
    return event.getEndpointsList().stream().map(owners::of).anyMatch(files::containsKey);
  }

  /// What an event has at the endpoints of the files.
  static List<StoredContents> contents(
      WatchRecordSetsResponse event, SortedTable<DomainName, RecordSets> files) {
    Owners owners = new Owners(files);
    List<StoredContents> found = new ArrayList<>();
    for (LiveEndpoint endpoint : event.getEndpointsList()) {
      DomainName owner = owners.of(endpoint);
      RecordSets planned = files.get(owner);
      if (planned != null) {
        RecordSets contents = EndpointMessages.contents(endpoint.getRecordSetsList());
        // Equal contents are kept once.
        found.add(
            new StoredContents(
                owner,
                endpoint.getGeneration(),
                contents.equals(planned) ? planned : contents,
                true));
      }
    }
    return found;
  }

  @Override
  public void close() {
    thread.interrupt();
  }

  /// Finds the owners of endpoints. At a zone cut the files may have two endpoints of one name.
  private static final class Owners {

    private final SortedTable<DomainName, RecordSets> files;
    private String zoneText = ".";
    private DomainName zone = DomainName.ROOT;

    Owners(SortedTable<DomainName, RecordSets> files) {
      this.files = files;
    }

    DomainName of(LiveEndpoint endpoint) {
      if (!zoneText.equals(endpoint.getZone())) {
        zoneText = endpoint.getZone();
        zone = DomainName.of(zoneText);
      }
      DomainName name = DomainName.of(endpoint.getName());
      return name.isBelow(zone) && files.containsKey(name.in(zone)) ? name.in(zone) : name;
    }
  }
}
