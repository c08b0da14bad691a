package dev.holdfast.chaos.simulation.sources;

import dev.holdfast.backend.Reporter;
import dev.holdfast.chaos.simulation.single.Store;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.format.Feature;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.sources.HeadLiveness;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.source.HeadProgress;
import dev.holdfast.source.Offer;
import dev.holdfast.source.SourceZone;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Passes every command of a store to the judges of the sources, with the files that its caller
/// works from.
final class Judges {
  private record Backup(State state, Ledger ledger) {}

  private final World world;
  private final Store store;
  private final Readings readings;
  private final Map<Repository, String> sources = new HashMap<>();
  private final Map<String, Snapshot> filesByCaller = new HashMap<>();
  private Ledger ledger;
  private OrderJudge order;
  private NameJudge names;

  /// If present, it judges the heads in place of [#order].
  private Optional<BranchJudge> branches = Optional.empty();

  private Instant changedAt;
  private Optional<Backup> backup = Optional.empty();

  private Judges(World world, Store store) {
    this.world = world;
    this.store = store;
    this.readings = new Readings(world);
    begin(new Ledger());
  }

  static Judges of(World world, Store store) {
    Judges judges = new Judges(world, store);
    store.listen(judges::judge);
    return judges;
  }

  /// The judges for one team that works with branches. Its store is never restored.
  static Judges withBranches(World world, Store store) {
    Judges judges = of(world, store);
    judges.branches = Optional.of(new BranchJudge(world, judges.readings, judges.ledger));
    return judges;
  }

  private void begin(Ledger known) {
    State first = store.state();
    ledger = known;
    order = new OrderJudge(world, readings, known);
    names = new NameJudge(world, known);
    changedAt = first.isEmpty() ? world.now() : first.clock();
  }

  Ledger ledger() {
    return ledger;
  }

  Readings readings() {
    return readings;
  }

  OrderJudge order() {
    return order;
  }

  Optional<BranchJudge> branches() {
    return branches;
  }

  /// The zones of these files that exist.
  List<DomainName> zonesOf(Snapshot files) {
    return files.zones().stream().filter(it -> store.state().zones().find(it).isPresent()).toList();
  }

  /// What the store keeps of a team's files in a zone.
  Optional<SourceZone> stored(Ledger.Part part) {
    return Optional.ofNullable(sources.get(part.repository()))
        .flatMap(source -> store.state().sources().find(source, part.zone()));
  }

  void upgrade() {
    if (!store.state().has(Feature.SOURCES)) {
      world.eventLog().log("store", () -> "reaches the newest format");
      store.upgrade();
    }
  }

  void backUp() {
    world.eventLog().log("store", () -> "is backed up");
    noteTime(store.state());
    backup = Optional.of(new Backup(store.backUp(), ledger.copy()));
  }

  /// Restores the last backup, at most once. The agents keep running.
  void restore() {
    backup.ifPresent(saved -> {
      world.eventLog().log("store", () -> "is restored");
      world.count(Situation.RESTORE);
      store.restore(saved.state, "operator");
      begin(saved.ledger);
      readings.restored();
    });
    backup = Optional.empty();
  }

  private void noteTime(State unchanged) {
    names.lasted(unchanged, Duration.between(changedAt, world.now()));
    changedAt = world.now();
  }

  /// The later commands of `caller` follow from these files, or from none.
  void worksFrom(String caller, Optional<Snapshot> files) {
    files.ifPresentOrElse(it -> filesByCaller.put(caller, it), () -> filesByCaller.remove(caller));
  }

  private void judge(State before, Request request, Step step) {
    String caller = request.caller();
    Command command = request.command();
    Optional<Snapshot> files = Optional.ofNullable(filesByCaller.get(caller));
    Outcome outcome = step.reply().outcome();
    List<DomainName> changed =
        before.zones() == store.state().zones()
            ? List.of()
            : Layout.ALL.stream()
                .filter(owner ->
                    !before.zones().contents(owner).equals(store.state().zones().contents(owner)))
                .toList();
    world.count(Situation.COMMAND);
    if (!changed.isEmpty()
        || !(command instanceof Command.ReportPlanner
            || command instanceof Command.ReportOrphans)) {
      world
          .eventLog()
          .log(
              caller,
              () ->
                  files.map(it -> "with " + it + " ").orElse("")
                      + words(command, outcome, changed));
    }
    boolean hasEffect = !changed.isEmpty() || before.sources() != store.state().sources();
    if (hasEffect) {
      noteTime(before);
    }
    files.ifPresent(it -> judgeFiles(caller, it, before, command, outcome));
    judgeRecords(before, command, changed);
    if (hasEffect || before.plans() != store.state().plans()) {
      ledger.heads().keySet().stream()
          .filter(this::isShownAsLive)
          .forEach(part -> names.shownAsLive(store.state(), part));
    }
  }

  private boolean isShownAsLive(Ledger.Part part) {
    return stored(part)
        .filter(it -> HeadLiveness.obstacle(store.state(), it).isEmpty())
        .isPresent();
  }

  /// Whether the command comes from a full clone.
  private static boolean listsAncestors(Command command) {
    Optional<Offer> offer =
        command instanceof Command.SealPlan seal
            ? seal.offer()
            : Optional.of(((Command.OfferVersions) command).offer());
    return offer.filter(it -> !it.ancestors().isEmpty()).isPresent();
  }

  private void judgeFiles(
      String caller, Snapshot files, State before, Command command, Outcome outcome) {
    names.called(before, caller, files, command);
    movedSince(before).forEach(it -> names.offered(before, caller, files, it.zone()));
    if (outcome instanceof Outcome.SourceJoined joined) {
      sources.put(files.repository, joined.source());
    } else if (outcome instanceof Outcome.PlannerReported
        && store.state().sources().membershipOf(new Reporter(caller, caller).key()).isPresent()) {
      readings.reported(caller);
      String branch =
          ((Command.ReportPlanner) command)
              .summary()
              .gitClone()
              .map(PlannerStatus.Clone::branch)
              .orElse("");
      branches.ifPresent(it -> it.reported(caller, branch, files.repository));
    } else if (branches.isPresent()) {
      if (command instanceof Command.OfferVersions || command instanceof Command.SealPlan) {
        movedSince(before)
            .filter(it -> it.extent() != HeadProgress.Extent.NO_FILES)
            .map(SourceZone::zone)
            // An edit that comes in one command with its commit was deployed on top of that commit.
            .sorted(Comparator.comparing(zone -> !files.in(zone).equals(files.commit())))
            .forEach(zone -> branches.get().taken(caller, files, zone, listsAncestors(command)));
      }
    } else if (outcome instanceof Outcome.VersionsOffered) {
      movedSince(before).forEach(it -> order.taken(caller, files, it.zone()));
    } else if (command instanceof Command.SealPlan seal) {
      if (outcome instanceof Outcome.PlanSealed) {
        order.sealed(
            caller,
            files,
            (Plan.Sealed) store.state().plans().find(seal.generation()).orElseThrow(),
            NameJudge.hasReport(before, caller));
      } else {
        world.count(Situation.SEAL_REFUSED);
      }
    }
  }

  private Stream<SourceZone> movedSince(State before) {
    return store.state().sources().all().filter(it -> it.head().movedAt() > before.revision());
  }

  private void judgeRecords(State before, Command command, List<DomainName> changed) {
    for (DomainName owner : changed) {
      ledger.manuallyChanged().remove(owner);
      if (command instanceof Command.EnactPlan enact) {
        RecordSets contents = store.state().zones().contents(owner);
        branches.ifPresentOrElse(
            it -> it.enacted(owner, contents),
            () -> order.enacted(enact.generation(), owner, contents));
      } else if (command instanceof Command.PutRecordSets) {
        ledger.manuallyChanged().add(owner);
      }
    }
    if (!changed.isEmpty()) {
      names.changed(before, store.state(), command, changed);
    }
  }

  private String words(Command command, Outcome outcome, List<DomainName> changed) {
    String what =
        switch (command) {
          case Command.EnactPlan enact -> "enacts " + enact.generation();
          case Command.OfferVersions(Offer offer) -> "offers " + words(offer);
          case Command.SealPlan seal ->
              "seals %d %s "
                      .formatted(
                          seal.generation(),
                          store.state().plans().find(seal.generation()).orElse(null)
                                  instanceof Plan.Sealed plan
                              ? plan.contents().endpoints().keySet()
                              : "")
                  + seal.offer().map(this::words).orElse("");
          case Command.OpenPlan _,
              Command.StageRecordSets _,
              Command.JoinSource _,
              Command.AcceptVersions _ ->
              command.getClass().getSimpleName();
          case Command other -> other.toString();
        };
    return Stream.of(
            Stream.of(what + ": " + outcome.summary()),
            outcome.refusals().stream().map(it -> "refused: " + it),
            changed.stream()
                .map(owner -> owner + " has " + Layout.text(store.state().zones().contents(owner))))
        .flatMap(lines -> lines)
        .collect(Collectors.joining("\n      "));
  }

  private String words(Offer offer) {
    return offer.zones().stream()
        .map(zone ->
            "%s %s"
                .formatted(
                    zone.zone(),
                    zone.move()
                        .map(Object::toString)
                        .or(() ->
                            store
                                .state()
                                .sources()
                                .find(offer.source(), zone.zone())
                                .flatMap(it -> it.head().copyOf(offer.planner()))
                                .map(it -> it.standing().name()))
                        .orElse("")))
        .toList()
        .toString();
  }
}
