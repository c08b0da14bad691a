package dev.holdfast.agents.planner;

import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.NotFoundException;
import dev.holdfast.client.NotPermittedException;
import dev.holdfast.client.OverLimitException;
import dev.holdfast.client.ThrottledException;
import dev.holdfast.client.Watch;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.contract.DaemonThreads;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.Selection;
import dev.holdfast.v1.WatchRecordSetsRequest;
import dev.holdfast.v1.WatchRecordSetsResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Collects the names of the plan files that change in the store. It reads in threads of its own,
/// because nodes keep only the last changes and the planner may be busy for a while.
///
/// One watch covers everything below the common parent of the names. A planner whose roles do not
/// reach that far watches each of its zones.
final class StoreWatch implements AutoCloseable {

  /// Each watch takes a stream at a node and a thread here.
  static final int MAX_ZONES = 100;

  private static final Duration PAUSE_AFTER_REFUSAL = Duration.ofMinutes(1);

  private static final Logger log = LoggerFactory.getLogger(StoreWatch.class);

  private final HoldfastClient client;
  private final Set<DomainName> changed = ConcurrentHashMap.newKeySet();
  private volatile SortedTable<DomainName, RecordSets> names = SortedTable.empty();
  private volatile List<Follower> followers = List.of();

  /// The common parent of all names that the files have had.
  private Optional<DomainName> top = Optional.empty();

  /// The zones, if they are watched one by one.
  private Optional<Set<DomainName>> watchedZones = Optional.empty();

  private boolean isOutdated;
  private boolean hasGap;
  private boolean isRefused;
  private long retryNanos;

  StoreWatch(HoldfastClient client) {
    this.client = client;
  }

  /// See [PlannerStore#changes].
  PlannerStore.Changes changes(SortedTable<DomainName, RecordSets> files, Set<DomainName> zones) {
    if (files != names) {
      Optional<DomainName> before = top;
      names.differences(files, (owner, _, _) -> widen(owner.plain()));
      names = files;
      isOutdated |= watchedZones.map(them -> !them.containsAll(zones)).orElse(!top.equals(before));
    }
    hasGap |= followers.stream().anyMatch(follower -> !follower.thread.isAlive());
    if (isRefused ? System.nanoTime() - retryNanos >= 0 : isOutdated || hasGap) {
      restart(zones);
    }
    Set<DomainName> taken = new HashSet<>(changed);
    taken.forEach(changed::remove);
    boolean isComplete = !hasGap;
    hasGap = false;
    return new PlannerStore.Changes(taken, isComplete, !isRefused);
  }

  private void widen(DomainName owner) {
    if (top.filter(owner::isWithin).isEmpty()) {
      top = Optional.of(top.map(owner::sharedAncestor).orElse(owner));
    }
  }

  /// New watches continue where the old ones were.
  private void restart(Set<DomainName> zones) {
    List<Follower> old = followers;
    Optional<Long> position =
        old.stream().map(follower -> follower.revision).min(Long::compare).filter(_ -> !hasGap);
    try {
      followers = open(zones, position);
      hasGap |= isRefused;
      isRefused = false;
    } catch (NotPermittedException
        | NotFoundException
        | OverLimitException
        | ThrottledException refusal) {
      if (!isRefused) {
        log.warn(
            "The planner cannot watch its names, and finds changes by others only by a full comparison. {}",
            refusal.getMessage());
      }
      followers = List.of();
      isRefused = true;
      retryNanos = System.nanoTime() + PAUSE_AFTER_REFUSAL.toNanos();
    }
    isOutdated = false;
    old.forEach(Follower::close);
  }

  private List<Follower> open(Set<DomainName> zones, Optional<Long> position) {
    DomainName under = top.orElseThrow();
    try {
      Selection all =
          Selection.newBuilder().setUnder(under.isRoot() ? "" : under.toString()).build();
      List<Follower> one = List.of(new Follower(all, position));
      watchedZones = Optional.empty();
      return one;
    } catch (NotPermittedException refusal) {
      if (zones.size() > MAX_ZONES) {
        throw refusal;
      }
    }
    List<Follower> each = new ArrayList<>();
    try {
      for (DomainName zone : zones) {
        each.add(new Follower(Selection.newBuilder().setZone(zone.toString()).build(), position));
      }
    } catch (RuntimeException failure) {
      each.forEach(Follower::close);
      throw failure;
    }
    watchedZones = Optional.of(Set.copyOf(zones));
    return each;
  }

  @Override
  public void close() {
    followers.forEach(Follower::close);
  }

  /// One watch, and the thread that reads it.
  private final class Follower {

    private final Watch<WatchRecordSetsResponse> watch;
    private final Thread thread = new DaemonThreads("watching the store").newThread(this::follow);

    /// The revision up to which all changes have been collected.
    private volatile long revision;

    Follower(Selection selection, Optional<Long> position) {
      var request =
          WatchRecordSetsRequest.newBuilder()
              .setSelection(selection)
              .setNamesOnlyFrom(1)
              .setEditsOnly(true);
      position.ifPresent(request::setAfterRevision);
      this.watch = client.recordSets().watch(request.build());
      this.revision = position.orElseGet(watch::revision);
      thread.start();
    }

    private void follow() {
      try {
        watch.forEach(event -> {
          event.getEndpointsList().forEach(this::collect);
          revision = watch.revision();
        });
      } catch (InterruptedException _) {
        // The planner is being closed.
      } catch (RuntimeException ended) {
        log.info("A watch has ended, so all names are compared again. {}", ended.getMessage());
      }
    }

    /// At a zone cut the files can have two endpoints of one name.
    private void collect(LiveEndpoint endpoint) {
      DomainName name = DomainName.of(endpoint.getName());
      if (names.containsKey(name)) {
        changed.add(name);
      }
      DomainName zone = DomainName.of(endpoint.getZone());
      if (name.isBelow(zone) && names.containsKey(name.in(zone))) {
        changed.add(name.in(zone));
      }
    }

    void close() {
      watch.close();
    }
  }
}
