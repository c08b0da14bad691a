package dev.holdfast.agents.planner;

import dev.holdfast.agents.folder.FolderContents;
import dev.holdfast.drift.Orphans;
import dev.holdfast.record.DomainName;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds the live names that have left a planner's files, and reports them zone by zone. The store
/// decides whether it retires them.
///
/// A change of the files shows such names at once. A scan of each zone finds those that left while
/// the planner was stopped, or that a late plan has made live.
public final class OrphanReport {

  private static final Duration BETWEEN_SCANS = Duration.ofHours(1);

  /// An unchanged list is sent again after this time, because a permission, a freeze or a budget
  /// may have changed.
  private static final Duration BETWEEN_REPORTS = Duration.ofSeconds(20);

  /// The calls of one step. Only one of them may repeat an unchanged list, so that many zones with
  /// orphans do not fill the log.
  private static final int CALLS = 20;

  private static final Logger log = LoggerFactory.getLogger(OrphanReport.class);

  /// The calls to the store.
  public interface Store {

    /// @param hasOrphans whether the store has a list for the zone, which may be from before a
    ///   restart
    /// @param last empty on the last page
    record Page(List<DomainName> planned, boolean hasOrphans, Optional<DomainName> last) {}

    /// @param settled the reported names that are no orphans
    record Reply(
        List<DomainName> retired, List<DomainName> settled, Optional<Duration> nextDueIn) {}

    Page plannedNames(DomainName zone, Optional<DomainName> after);

    /// @return empty if the store has no report of the planner on this zone yet
    Optional<Reply> report(String planner, Orphans.Report orphans);
  }

  private static final class Zone {
    private final NavigableSet<DomainName> orphans = new TreeSet<>();
    private Optional<DomainName> scannedUpTo = Optional.empty();
    private Instant scanAt = Instant.MIN;
    private Instant repeatAt = Instant.MIN;

    /// Whether the list may differ from the store's.
    private boolean isUnsent;
  }

  private final String planner;
  private final Supplier<FilesInForce> newestFiles;
  private final Store store;
  private final InstantSource clock;
  private final SortedMap<DomainName, Zone> zones = new TreeMap<>();
  private FilesInForce files = FilesInForce.NONE;

  OrphanReport(
      String planner, Supplier<FilesInForce> newestFiles, Store store, InstantSource clock) {
    this.planner = planner;
    this.newestFiles = newestFiles;
    this.store = store;
    this.clock = clock;
  }

  /// Continues the scans, and sends the lists that are due. If the store fails, the next step
  /// continues the work.
  public void step() {
    takeIn(newestFiles.get());
    if (files.folder().problem().isPresent()) {
      return;
    }
    Instant now = clock.instant();
    int calls = CALLS;
    for (Map.Entry<DomainName, Zone> zone : zones.entrySet()) {
      for (; calls > 0 && !zone.getValue().scanAt.isAfter(now); calls--) {
        scan(zone.getKey(), zone.getValue());
      }
    }
    // A list from half a scan could make a truncated file look like a small deletion.
    List<Map.Entry<DomainName, Zone>> complete =
        zones.entrySet().stream().filter(it -> it.getValue().scanAt.isAfter(now)).toList();
    complete.stream()
        .filter(it -> it.getValue().isUnsent)
        .limit(CALLS)
        .forEach(it -> send(it.getKey(), it.getValue()));
    complete.stream()
        .filter(it -> !it.getValue().orphans.isEmpty() && !it.getValue().repeatAt.isAfter(now))
        .min(Comparator.comparing(it -> it.getValue().repeatAt))
        .ifPresent(it -> send(it.getKey(), it.getValue()));
  }

  private void takeIn(FilesInForce next) {
    FilesInForce before = files;
    files = next;
    before
        .folder()
        .zones()
        .differences(
            next.folder().zones(),
            (name, _, is) -> {
              if (is.filter(FolderContents.Zone::isRead).isPresent()) {
                zones.putIfAbsent(name, new Zone());
              } else {
                zones.remove(name);
              }
            });
    before
        .contents()
        .endpoints()
        .differences(next.contents().endpoints(), (owner, _, _) -> compare(owner));
    before.contents().kept().differences(next.contents().kept(), (owner, _, _) -> compare(owner));
  }

  /// Puts the name into the list of its zone if the files lack it, and takes it out of all other
  /// lists.
  private void compare(DomainName owner) {
    boolean isMissing = !files.contents().mentions(owner);
    for (int labels = owner.labelCount(); labels >= 0 && !owner.isOuterSide(); labels--) {
      DomainName above = owner.ancestor(labels);
      Zone zone = zones.get(above);
      if (zone != null) {
        zone.isUnsent |= isMissing ? zone.orphans.add(owner) : zone.orphans.remove(owner);
      }
      isMissing &= !files.folder().zones().containsKey(above);
    }
  }

  private void scan(DomainName name, Zone zone) {
    Store.Page page = store.plannedNames(name, zone.scannedUpTo);
    page.planned().forEach(this::compare);
    zone.isUnsent |= page.hasOrphans();
    zone.scannedUpTo = page.last();
    if (page.last().isEmpty()) {
      zone.scanAt = clock.instant().plus(BETWEEN_SCANS);
    }
  }

  private void send(DomainName name, Zone zone) {
    Orphans.Report report =
        Orphans.Report.of(name, zone.orphans, !files.contents().hasNamesBelow(name));
    Optional<Store.Reply> reply = store.report(planner, report);
    zone.isUnsent = reply.isEmpty();
    zone.repeatAt =
        clock
            .instant()
            .plus(
                reply
                    .flatMap(Store.Reply::nextDueIn)
                    .filter(it -> it.compareTo(BETWEEN_REPORTS) < 0)
                    .orElse(BETWEEN_REPORTS));
    reply.ifPresent(it -> {
      it.retired().forEach(owner -> log.info("{} has left the plan files, and is retired.", owner));
      it.retired().forEach(zone.orphans::remove);
      it.settled().forEach(zone.orphans::remove);
      zone.isUnsent = report.unlisted() > 0 && !it.settled().isEmpty();
    });
  }
}
