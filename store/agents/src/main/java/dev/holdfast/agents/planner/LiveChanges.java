package dev.holdfast.agents.planner;

import dev.holdfast.agents.planfile.EndpointMessages;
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
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.Selection;
import dev.holdfast.v1.WatchRecordSetsRequest;
import dev.holdfast.v1.WatchRecordSetsResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/// What becomes live at the endpoints of plan files: at first all that is live there, then the
/// changes.
///
/// Large changes are usually deployments at other endpoints, so only their names are asked for. If
/// one names an endpoint of the files, the watch starts again before it, with all contents.
final class LiveChanges {

  private static final Duration MOMENT = Duration.ofMillis(1);

  /// How long changes that can wait may keep the planner from following health checks.
  private static final Duration LONGEST = Duration.ofMillis(50);

  private static final Duration LONGEST_SILENCE = Duration.ofSeconds(10);

  private static final Duration PAUSE_AFTER_REFUSAL = Duration.ofMinutes(1);

  /// Endpoints of a large change.
  private static final int MANY = 100;

  /// How long large changes come with contents after one of them concerned the files.
  private static final Duration WITH_CONTENTS = Duration.ofMinutes(1);

  private final HoldfastClient client;
  private final Duration withContents;
  private long retryNanos = System.nanoTime();
  private Optional<Watch<WatchRecordSetsResponse>> watch = Optional.empty();

  /// Until when the watch has the contents of large changes; empty if it has only their names.
  private OptionalLong contentsUntilNanos = OptionalLong.empty();

  /// The watch covers all endpoints at and below this name.
  private DomainName top = DomainName.ROOT;

  private SortedTable<DomainName, RecordSets> covered = SortedTable.empty();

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
  /// @param all whether to take in all of them, however long it takes: those up to this call, since
  ///   others may go on for minutes
  List<StoredContents> next(SortedTable<DomainName, RecordSets> endpoints, boolean all) {
    if (endpoints.isEmpty() || System.nanoTime() - retryNanos < 0) {
      return List.of();
    }
    List<StoredContents> changes = new ArrayList<>();
    try {
      if (watch.isEmpty() || watch.get().isClosed() || !covers(endpoints)) {
        top = top(endpoints);
        covered = endpoints;
        open(request().setCurrentFirst(true).setNamesOnlyFrom(MANY));
        readUntil(event -> !event.getCurrent(), endpoints, changes);
      } else if (contentsUntilNanos.stream().anyMatch(until -> System.nanoTime() - until > 0)) {
        open(request().setAfterRevision(watch.get().revision()).setNamesOnlyFrom(MANY));
      }
      long start = System.nanoTime();
      long revision = all ? revision(endpoints.keySet().iterator().next()) : 0;
      Optional<WatchRecordSetsResponse> event = watch.get().next(MOMENT);
      while (event.isPresent()) {
        take(event.get(), endpoints, changes);
        boolean isBefore = event.get().getRevision() < revision || event.get().getMore();
        boolean goesOn = isBefore || System.nanoTime() - start < LONGEST.toNanos();
        event = goesOn ? watch.get().next(MOMENT) : Optional.empty();
      }
    } catch (HistoryGoneException _) {
      watch = Optional.empty();
    } catch (NotPermittedException | OverLimitException | ThrottledException _) {
      // What this planner has planned itself is known nevertheless.
      retryNanos = System.nanoTime() + PAUSE_AFTER_REFUSAL.toNanos();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return changes;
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

  private void open(WatchRecordSetsRequest.Builder request) {
    watch.ifPresent(Watch::close);
    watch = Optional.empty();
    watch = Optional.of(client.recordSets().watch(request.build()));
    contentsUntilNanos =
        request.getNamesOnlyFrom() == 0
            ? OptionalLong.of(System.nanoTime() + withContents.toNanos())
            : OptionalLong.empty();
  }

  private void take(
      WatchRecordSetsResponse event,
      SortedTable<DomainName, RecordSets> endpoints,
      List<StoredContents> changes)
      throws InterruptedException {
    if (!event.getNamesOnly()) {
      add(event, endpoints, changes);
    } else if (event.getEndpointsList().stream()
        .anyMatch(endpoint -> endpoints.containsKey(owner(endpoint, endpoints)))) {
      open(request().setAfterRevision(event.getRevision() - 1));
      readUntil(again -> again.getRevision() >= event.getRevision(), endpoints, changes);
    }
  }

  private void readUntil(
      Predicate<WatchRecordSetsResponse> isLast,
      SortedTable<DomainName, RecordSets> endpoints,
      List<StoredContents> changes)
      throws InterruptedException {
    boolean goesOn = true;
    while (goesOn && !watch.get().isClosed()) {
      Optional<WatchRecordSetsResponse> event = watch.get().next(LONGEST_SILENCE);
      if (event.isPresent()) {
        take(event.get(), endpoints, changes);
      }
      goesOn = event.filter(isLast).isEmpty();
    }
  }

  /// At a zone cut the files may have two endpoints of one name.
  private static DomainName owner(
      LiveEndpoint endpoint, SortedTable<DomainName, RecordSets> endpoints) {
    DomainName name = DomainName.of(endpoint.getName());
    DomainName zone = DomainName.of(endpoint.getZone());
    return name.isBelow(zone) && endpoints.containsKey(name.in(zone)) ? name.in(zone) : name;
  }

  private static void add(
      WatchRecordSetsResponse event,
      SortedTable<DomainName, RecordSets> endpoints,
      List<StoredContents> changes) {
    for (LiveEndpoint endpoint : event.getEndpointsList()) {
      DomainName owner = owner(endpoint, endpoints);
      RecordSets planned = endpoints.get(owner);
      if (planned != null) {
        RecordSets contents = EndpointMessages.contents(endpoint.getRecordSetsList());
        // Equal contents are kept once.
        changes.add(
            new StoredContents(
                owner,
                endpoint.getGeneration(),
                contents.equals(planned) ? planned : contents,
                true));
      }
    }
  }
}
