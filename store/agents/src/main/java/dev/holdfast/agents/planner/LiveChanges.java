package dev.holdfast.agents.planner;

import dev.holdfast.client.HistoryGoneException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.NotPermittedException;
import dev.holdfast.client.OverLimitException;
import dev.holdfast.client.ThrottledException;
import dev.holdfast.client.Watch;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.Selection;
import dev.holdfast.v1.WatchRecordSetsRequest;
import dev.holdfast.v1.WatchRecordSetsResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/// What becomes live at the endpoints of plan files: at first all that is live there, then the
/// changes.
final class LiveChanges implements AutoCloseable {

  private static final Duration PAUSE_AFTER_REFUSAL = Duration.ofMinutes(1);

  /// How long large changes come with contents after one of them concerned the files.
  private static final Duration WITH_CONTENTS = Duration.ofMinutes(1);

  private final HoldfastClient client;
  private final Duration withContents;
  private long retryNanos = System.nanoTime();
  private Optional<LiveWatch> watch = Optional.empty();

  /// The watch covers all endpoints at and below this name.
  private DomainName top = DomainName.ROOT;

  private volatile SortedTable<DomainName, RecordSets> covered = SortedTable.empty();

  LiveChanges(HoldfastClient client) {
    this(client, WITH_CONTENTS);
  }

  LiveChanges(HoldfastClient client, Duration withContents) {
    this.client = client;
    this.withContents = withContents;
  }

  /// The contents that became live since the last call. None for a planner that may not read
  /// everything below the common parent of its names.
  ///
  /// @param all whether to wait for those up to this call
  List<StoredContents> next(SortedTable<DomainName, RecordSets> endpoints, boolean all) {
    if (endpoints.isEmpty() || System.nanoTime() - retryNanos < 0) {
      return List.of();
    }
    List<StoredContents> changes = new ArrayList<>();
    try {
      long revision = all ? revision(endpoints.keySet().iterator().next()) : 0;
      takeChanges(endpoints, revision, changes);
    } catch (HistoryGoneException _) {
      // The next call reads all endpoints again.
    } catch (NotPermittedException | OverLimitException | ThrottledException _) {
      // What this planner has planned itself is known nevertheless.
      retryNanos = System.nanoTime() + PAUSE_AFTER_REFUSAL.toNanos();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return changes;
  }

  private void takeChanges(
      SortedTable<DomainName, RecordSets> endpoints, long revision, List<StoredContents> changes)
      throws InterruptedException {
    try {
      if (watch.isEmpty() || !covers(endpoints)) {
        close();
        top = top(endpoints);
        covered = endpoints;
        readCurrent(changes);
      }
      changes.addAll(watch.orElseThrow().take(revision));
    } catch (RuntimeException ended) {
      close();
      throw ended;
    }
  }

  /// The watch of changes begins at once: reading a large zone may take longer than nodes keep
  /// them.
  private void readCurrent(List<StoredContents> changes) throws InterruptedException {
    try (Watch<WatchRecordSetsResponse> current =
        client.recordSets().watch(request().setCurrentFirst(true).build())) {
      WatchRecordSetsResponse page = LiveWatch.await(current);
      WatchRecordSetsRequest later = request().setAfterRevision(page.getRevision()).build();
      watch = Optional.of(new LiveWatch(client, later, () -> covered, withContents));
      while (page.getCurrent()) {
        changes.addAll(LiveWatch.contents(page, covered));
        page = LiveWatch.await(current);
      }
    }
  }

  /// The revision of the store.
  private long revision(DomainName anyName) {
    GetRecordSetsRequest request =
        GetRecordSetsRequest.newBuilder().addNames(anyName.plain().toString()).build();
    return client.recordSets().read(request).getHeader().getRevision();
  }

  private boolean covers(SortedTable<DomainName, RecordSets> endpoints) {
    List<DomainName> outside = new ArrayList<>();
    covered.differences(
        endpoints,
        (owner, _, _) -> {
          if (!owner.isWithin(top)) {
            outside.add(owner);
          }
        });
    covered = endpoints;
    return outside.isEmpty();
  }

  /// The name at or below which all these endpoints are.
  private static DomainName top(SortedTable<DomainName, RecordSets> endpoints) {
    Iterator<DomainName> names = endpoints.keySet().iterator();
    DomainName top = names.next();
    while (names.hasNext() && !top.isRoot()) {
      top = top.sharedAncestor(names.next());
    }
    return top;
  }

  private WatchRecordSetsRequest.Builder request() {
    return WatchRecordSetsRequest.newBuilder()
        .setSelection(Selection.newBuilder().setUnder(top.isRoot() ? "" : top.toString()));
  }

  /// Ends the watch; the next call begins another.
  @Override
  public void close() {
    watch.ifPresent(LiveWatch::close);
    watch = Optional.empty();
  }
}
