package dev.holdfast.agents.outside;

import dev.holdfast.agents.retry.Backoff;
import dev.holdfast.agents.retry.Interruption;
import dev.holdfast.client.HistoryGoneException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.HoldfastException;
import dev.holdfast.client.Watch;
import dev.holdfast.contract.RepeatedWork;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.WatchRecordSetsRequest;
import dev.holdfast.v1.WatchRecordSetsResponse;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps zones of a target equal to those in the store. It writes each change of the store, and
/// regularly compares whole zones to find manual changes.
public final class TargetEnactor {

  private static final Logger log = LoggerFactory.getLogger(TargetEnactor.class);

  /// Changes that follow each other within this time are written together.
  private static final Duration PAUSE = Duration.ofMillis(20);

  /// No change waits longer than this for others.
  private static final Duration MAX_COLLECTION = Duration.ofMillis(200);

  /// How often to ask whether a change has reached the target's name servers.
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

  private final HoldfastClient client;
  private final Target target;
  private final Map<DomainName, TargetPass> passes = new TreeMap<>();
  private final Duration recheck;
  private final Backoff backoff = new Backoff();
  private final Backlog backlog = new Backlog();
  private final Map<DomainName, Set<String>> logged = new HashMap<>();

  /// @param repair whether records that were changed manually are put back
  /// @param recheck how often all zones are compared when nothing changes in the store
  public TargetEnactor(
      HoldfastClient client,
      Target target,
      List<DomainName> zones,
      boolean repair,
      Duration recheck) {
    this.client = client;
    this.target = target;
    this.recheck = recheck;
    zones.forEach(zone -> passes.put(zone, new TargetPass(client, target, zone, repair)));
  }

  /// Works until its thread is interrupted.
  ///
  /// @throws TargetException if, at the start, the target lacks compare-and-swap or refuses access,
  ///   or a zone is not adopted
  public void run() throws InterruptedException {
    for (DomainName zone : passes.keySet()) {
      while (!isStarted(zone)) {
        Thread.sleep(backoff.next());
      }
    }
    new RepeatedWork("The enactor", this::follow).runUntilInterrupted();
  }

  private void follow() throws InterruptedException {
    try (Watch<WatchRecordSetsResponse> watch =
        client.recordSets().watch(WatchRecordSetsRequest.getDefaultInstance())) {
      work(watch);
    } catch (HistoryGoneException _) {
      // The next pass compares everything.
    } catch (HoldfastException trouble) {
      Interruption.check();
      log.warn("Cannot watch the store. {}", trouble.getMessage());
      Thread.sleep(backoff.next(trouble.retryAfter()));
    }
  }

  private boolean isStarted(DomainName zone) throws InterruptedException {
    try {
      target.requireFence(zone);
      passes.get(zone).requireAdoption();
      return true;
    } catch (TargetException trouble) {
      Interruption.check();
      if (!trouble.isUnreachable()) {
        throw trouble;
      }
      log.warn("{} It will be tried again.", trouble.getMessage());
      return false;
    }
  }

  private void work(Watch<WatchRecordSetsResponse> watch) throws InterruptedException {
    DueChanges due = new DueChanges(passes.keySet());
    due.addAll();
    long nextCheck = System.nanoTime() + recheck.toNanos();
    while (!watch.isClosed()) {
      for (DomainName zone : due.zones()) {
        if (tryPass(zone, due.changed(zone))) {
          due.remove(zone);
        }
      }
      boolean turnWritten = writeTurn(due);
      if (due.zones().isEmpty()) {
        backoff.reset();
      }
      long wait = Math.max(1, nextCheck - System.nanoTime());
      if (reportServed()) {
        wait = Math.min(wait, POLL_INTERVAL.toNanos());
      }
      if (turnWritten) {
        wait = PAUSE.toNanos();
      } else if (!due.zones().isEmpty()) {
        wait = Math.min(wait, backoff.next().toNanos());
      }
      collect(watch, Duration.ofNanos(wait), due);
      if (System.nanoTime() >= nextCheck) {
        due.addAll();
        nextCheck = System.nanoTime() + recheck.toNanos();
      }
    }
  }

  /// Writes one turn of the changes that wait for a target with limits, if there are any.
  ///
  /// @return whether it has written a turn, so that more changes may wait
  private boolean writeTurn(DueChanges due) throws InterruptedException {
    Map<DomainName, Collection<TargetChange>> waiting = new TreeMap<>();
    passes.forEach((zone, pass) -> waiting.put(zone, pass.waiting()));
    if (waiting.values().stream().allMatch(Collection::isEmpty)) {
      return false;
    }
    Backlog.Turn turn = backlog.next(waiting);
    DomainName zone = turn.zone();
    try {
      log(zone, passes.get(zone).writeTurn(turn.changes()), logged.getOrDefault(zone, Set.of()));
      return true;
    } catch (TargetException | HoldfastException trouble) {
      Interruption.check();
      log.warn("{} It will be tried again.", trouble.getMessage());
      due.addWhole(zone);
      return false;
    }
  }

  /// @return whether changes are still on their way to name servers
  private boolean reportServed() throws InterruptedException {
    boolean underWay = false;
    for (TargetPass pass : passes.values()) {
      try {
        underWay |= pass.reportServed();
      } catch (HoldfastException trouble) {
        Interruption.check();
        log.warn("Cannot report to the store. {}", trouble.getMessage());
      }
    }
    return underWay;
  }

  private boolean tryPass(DomainName zone, Optional<Map<DomainName, LiveEndpoint>> changed)
      throws InterruptedException {
    TargetPass pass = passes.get(zone);
    try {
      TargetPass.Summary summary =
          target.limitsChanges()
              ? pass.queue(changed)
              : changed.map(pass::run).orElseGet(pass::run);
      log(zone, summary, changed.isPresent() ? logged.getOrDefault(zone, Set.of()) : Set.of());
      return true;
    } catch (TargetException | HoldfastException trouble) {
      Interruption.check();
      log.warn("{} It will be tried again.", trouble.getMessage());
      return false;
    }
  }

  /// Logs each notice once, and again only if it has disappeared in between.
  ///
  /// @param kept earlier notices that this pass has not checked again
  private void log(DomainName zone, TargetPass.Summary summary, Set<String> kept) {
    if (summary.written() > 0) {
      log.info("{}: {} was updated, names written: {}", target, zone, summary.written());
    }
    Set<String> before = logged.getOrDefault(zone, Set.of());
    summary.notices().stream()
        .filter(notice -> !before.contains(notice))
        .forEach(notice -> log.warn("{}: {}", target, notice));
    Set<String> current = new HashSet<>(kept);
    current.addAll(summary.notices());
    logged.put(zone, current);
  }

  /// Returns soon after the first change, or after `longest` without one.
  private static void collect(
      Watch<WatchRecordSetsResponse> watch, Duration longest, DueChanges due)
      throws InterruptedException {
    long until = System.nanoTime() + longest.toNanos();
    boolean found = false;
    while (!found && !watch.isClosed() && System.nanoTime() < until) {
      found = due.add(watch.next(Duration.ofNanos(Math.max(1, until - System.nanoTime()))));
    }
    until = System.nanoTime() + MAX_COLLECTION.toNanos();
    while (found && System.nanoTime() < until) {
      Optional<WatchRecordSetsResponse> next = watch.next(PAUSE);
      due.add(next);
      found = next.isPresent();
    }
  }

  /// The endpoints and whole zones that the enactor has to compare next.
  private static final class DueChanges {

    private final Map<String, DomainName> zones = new HashMap<>();
    private final Set<DomainName> whole = new TreeSet<>();
    private final Map<DomainName, Map<DomainName, LiveEndpoint>> changed = new TreeMap<>();

    /// @param zones the zones that the enactor writes; changes in others are ignored
    DueChanges(Set<DomainName> zones) {
      zones.forEach(zone -> this.zones.put(zone.toString(), zone));
    }

    void addAll() {
      whole.addAll(zones.values());
    }

    void addWhole(DomainName zone) {
      whole.add(zone);
    }

    /// @return whether there was a change in one of the zones
    boolean add(Optional<WatchRecordSetsResponse> event) {
      boolean found = false;
      for (LiveEndpoint endpoint :
          event.map(WatchRecordSetsResponse::getEndpointsList).orElse(List.of())) {
        DomainName zone = zones.get(endpoint.getZone());
        if (zone != null) {
          changed
              .computeIfAbsent(zone, _ -> new HashMap<>())
              .put(DomainName.ofEndpoint(endpoint.getName()).plain(), endpoint);
          found = true;
        }
      }
      return found;
    }

    List<DomainName> zones() {
      Set<DomainName> due = new TreeSet<>(whole);
      due.addAll(changed.keySet());
      return List.copyOf(due);
    }

    /// The endpoints to compare, as the watch last reported them. Empty if the whole zone is due.
    Optional<Map<DomainName, LiveEndpoint>> changed(DomainName zone) {
      return whole.contains(zone) ? Optional.empty() : Optional.ofNullable(changed.get(zone));
    }

    void remove(DomainName zone) {
      whole.remove(zone);
      changed.remove(zone);
    }
  }
}
