package dev.holdfast.chaos.simulation.sources;

import dev.holdfast.access.Scope;
import dev.holdfast.chaos.simulation.single.Store;
import dev.holdfast.format.Feature;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.drift.DriftScan;
import dev.holdfast.server.drift.Merged;
import dev.holdfast.server.drift.WaitingNames;
import dev.holdfast.server.refresh.NameConditions;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// At rest, each zone is as the newest files that a running planner has, or the drift lists what
/// differs.
final class RestJudge {
  private final World world;
  private final Store store;
  private final Judges judges;

  RestJudge(World world, Store store, Judges judges) {
    this.world = world;
    this.store = store;
    this.judges = judges;
  }

  void judge(List<Machine> machines) {
    world.count(Situation.REST);
    if (!store.state().has(Feature.SOURCES)) {
      return;
    }
    List<Machine> running =
        machines.stream()
            .filter(it -> !it.caller().isPaused() && !it.isOfEarlierRelease())
            .toList();
    running.forEach(it -> judges.readings().rested(it.caller().name));
    if (judges.branches().isPresent()) {
      running.forEach(
          it -> judges.branches().get().delivered(it.files(), judges.zonesOf(it.files())));
      return;
    }
    for (Repository repository : running.stream().map(it -> it.repository).distinct().toList()) {
      Machine newest =
          running.stream()
              .filter(it -> it.repository.equals(repository))
              .max(Comparator.comparing(Machine::position))
              .orElseThrow();
      repository.team.layout().zones.forEach(zone -> judge(newest.files(), zone));
    }
  }

  private void judge(Snapshot files, DomainName zone) {
    Optional<Snapshot> head = judges.ledger().head(new Ledger.Part(files.repository, zone));
    boolean isHead = head.filter(it -> it.looksLike(files, zone)).isPresent();
    if (!isHead
        && !world.exempts(Situation.NEWER_FILES_WAIT, mayWait(files, zone))
        && !world.exempts(Situation.OUTDATED_IN_OTHER_ZONE, isOutdated(files))) {
      throw Property.NEWEST_OR_LISTED.broken(
          "the store does not take newer files", zone, files, head);
    }
    List<DomainName> differences = files.differences(store.state(), zone);
    Set<DriftScan.Key> drift = differences.isEmpty() ? Set.of() : drift();
    for (DomainName owner : differences) {
      if (drift.stream().anyMatch(it -> it.name().equals(owner))) {
        world.count(Situation.NAME_LISTED);
      } else if (!isHead && drift.stream().anyMatch(it -> it.isZone() && it.name().equals(zone))) {
        world.count(Situation.ZONE_LISTED);
      } else {
        throw Property.NEWEST_OR_LISTED.broken(
            "the drift lacks a name that differs from the newest files", owner, files, head);
      }
    }
  }

  /// Whether the head of some zone descends from the files. They are then behind in every zone.
  private boolean isOutdated(Snapshot files) {
    return files.checkout.isOrdered()
        && files.team().layout().zones.stream()
            .flatMap(zone -> judges.ledger().head(new Ledger.Part(files.repository, zone)).stream())
            .anyMatch(head -> !head.equals(files) && head.contains(files));
  }

  /// Whether the files may wait for an operator. They must pass if they descend from the head, or
  /// if the zone has none, unless people have gone back from them.
  boolean mayWait(Snapshot files, DomainName zone) {
    boolean isOrdered = files.checkout.isOrdered();
    return judges
        .ledger()
        .head(new Ledger.Part(files.repository, zone))
        .map(head ->
            !head.looksLike(files, zone)
                && (!isOrdered || !files.contains(head) || haveGoneBackFrom(files, zone)))
        .orElseGet(() -> isOrdered && haveGoneBackFrom(files, zone));
  }

  private boolean haveGoneBackFrom(Snapshot files, DomainName zone) {
    return judges.ledger().known().stream()
        .anyMatch(it ->
            it.files().team().equals(files.team())
                && it.files().number >= files.number
                && (it.zone().equals(zone)
                    || !it.files()
                        .equals(
                            judges
                                .ledger()
                                .head(new Ledger.Part(files.repository, it.zone()))
                                .orElseThrow())));
  }

  private DriftScan survey() {
    return new DriftScan(
        new WaitingNames(), NameConditions.NONE, store.state(), world.now(), Optional.empty());
  }

  private List<String> details(DomainName owner) {
    DriftScan survey = survey();
    return survey.byCause(List.of(new Scope.Suffix(owner))).values().stream()
        .flatMap(Merged::stream)
        .filter(it -> it.name().equals(owner))
        .map(it -> survey.message(it).getDetail())
        .toList();
  }

  private Set<DriftScan.Key> drift() {
    Set<DriftScan.Key> keys = new HashSet<>();
    survey().entries(Optional.empty()).forEachRemaining(entry -> keys.add(entry.key()));
    return keys;
  }

  /// Once nothing is in the way, the store has the last push of a team.
  void judgeArrival(Snapshot tip) {
    for (DomainName zone : tip.team().layout().zones) {
      List<DomainName> differences = tip.differences(store.state(), zone);
      if (!differences.isEmpty()) {
        throw Property.PROGRESS.broken("the newest files do not arrive", tip, differences);
      }
    }
  }

  /// After the delay, the names that have left all files are gone.
  void judgeRetirements(boolean isUpgrade) {
    for (DomainName owner : Layout.ALL) {
      if (!store.state().zones().contents(owner).isEmpty()
          && !judges.ledger().isInAHead(owner)
          && !world.exempts(Situation.LEFT_BEFORE_UPGRADE, isUpgrade)
          && !world.exempts(
              Situation.LEFT_WHILE_UNCERTAIN,
              !judges.ledger().isOfferedWithCertainty().getOrDefault(owner, true))) {
        throw Property.PROGRESS.broken(
            "a name that has left the files is not retired", owner, details(owner));
      }
    }
  }
}
