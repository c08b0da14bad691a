package dev.holdfast.chaos.simulation.sources;

import dev.holdfast.backend.Reporter;
import dev.holdfast.chaos.simulation.judge.SnapshotsAgree;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.format.Feature;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.Restoration;
import dev.holdfast.protocol.sources.HeadLiveness;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Reply;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The state machine with a single copy of the state. It passes every command to the judges.
final class Store {
  private record Backup(State state, Ledger ledger) {}

  private final World world;
  private final Readings readings;
  private final Map<Repository, String> sources = new HashMap<>();
  private final SnapshotsAgree snapshots = new SnapshotsAgree();
  private State state;
  private Ledger ledger;
  private OrderJudge order;
  private NameJudge names;

  /// If present, it judges the heads in place of [#order].
  private Optional<BranchJudge> branches = Optional.empty();

  private Instant changedAt;
  private Optional<Backup> backup = Optional.empty();

  Store(World world, int format) {
    this.world = world;
    this.readings = new Readings(world);
    begin(State.begunIn(format), new Ledger());
  }

  /// A store for one team that works with branches. It is never restored.
  static Store withBranches(World world) {
    Store store = new Store(world, Formats.NEWEST);
    store.branches = Optional.of(new BranchJudge(world, store.readings, store.ledger));
    return store;
  }

  private void begin(State first, Ledger known) {
    state = first;
    ledger = known;
    order = new OrderJudge(world, readings, known);
    names = new NameJudge(world, known);
    changedAt = first.isEmpty() ? world.now() : first.clock();
  }

  State state() {
    return state;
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
    return files.zones().stream().filter(it -> state.zones().find(it).isPresent()).toList();
  }

  /// What the store keeps of a team's files in a zone.
  Optional<SourceZone> stored(Ledger.Part part) {
    return Optional.ofNullable(sources.get(part.repository()))
        .flatMap(source -> state.sources().find(source, part.zone()));
  }

  void upgrade() {
    if (!state.has(Feature.SOURCES)) {
      world.eventLog().log("store", () -> "reaches the newest format");
      state = Protocol.reaching(state, Formats.NEWEST);
    }
  }

  void backUp() {
    world.eventLog().log("store", () -> "is backed up");
    noteTime(state);
    backup = Optional.of(new Backup(state.at(world.now()), ledger.copy()));
  }

  /// Restores the last backup, at most once. The agents keep running.
  void restore() {
    backup.ifPresent(saved -> {
      world.eventLog().log("store", () -> "is restored");
      world.count(Situation.RESTORE);
      begin(
          Protocol.reaching(
              Restoration.of(saved.state, Restoration.USUAL_LEAP, "operator", "simulated"),
              state.rules().format()),
          saved.ledger);
      readings.restored();
    });
    backup = Optional.empty();
  }

  private void noteTime(State unchanged) {
    names.lasted(unchanged, Duration.between(changedAt, world.now()));
    changedAt = world.now();
  }

  /// @param files from which the caller works
  Reply apply(String caller, Optional<Snapshot> files, Command command) {
    State before = state;
    Request request = Request.of(caller, command);
    Step step = Protocol.apply(before, request, world.now());
    state = step.state();
    Outcome outcome = step.reply().outcome();
    List<DomainName> changed =
        before.zones() == state.zones()
            ? List.of()
            : Layout.ALL.stream()
                .filter(
                    owner -> !before.zones().contents(owner).equals(state.zones().contents(owner)))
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
    boolean hasEffect = !changed.isEmpty() || before.sources() != state.sources();
    if (hasEffect) {
      noteTime(before);
    }
    files.ifPresent(it -> judgeFiles(caller, it, before, command, outcome));
    judgeRecords(before, command, changed);
    if (hasEffect || before.plans() != state.plans()) {
      ledger.heads().keySet().stream()
          .filter(this::isShownAsLive)
          .forEach(part -> names.shownAsLive(state, part));
    }
    if (snapshots.judge(before, request, world.now(), step)) {
      world.count(Situation.SNAPSHOT_COPY);
    }
    return step.reply();
  }

  private boolean isShownAsLive(Ledger.Part part) {
    return stored(part).filter(it -> HeadLiveness.obstacle(state, it).isEmpty()).isPresent();
  }

  private void judgeFiles(
      String caller, Snapshot files, State before, Command command, Outcome outcome) {
    names.called(caller, files, command);
    if (outcome instanceof Outcome.SourceJoined joined) {
      sources.put(files.repository, joined.source());
    } else if (outcome instanceof Outcome.PlannerReported
        && state.sources().membershipOf(new Reporter(caller, caller).key()).isPresent()) {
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
        state
            .sources()
            .all()
            .filter(it -> it.head().movedAt() > before.revision())
            .filter(it -> it.extent() != HeadProgress.Extent.NO_FILES)
            .forEach(it -> branches.get().taken(caller, files, it.zone()));
      }
    } else if (outcome instanceof Outcome.VersionsOffered) {
      state
          .sources()
          .all()
          .filter(it -> it.head().movedAt() > before.revision())
          .forEach(it -> order.taken(caller, files, it.zone()));
    } else if (command instanceof Command.SealPlan seal) {
      if (outcome instanceof Outcome.PlanSealed) {
        order.sealed(
            caller, files, (Plan.Sealed) state.plans().find(seal.generation()).orElseThrow());
      } else {
        world.count(Situation.SEAL_REFUSED);
      }
    }
  }

  private void judgeRecords(State before, Command command, List<DomainName> changed) {
    for (DomainName owner : changed) {
      if (command instanceof Command.EnactPlan enact) {
        RecordSets contents = state.zones().contents(owner);
        branches.ifPresentOrElse(
            it -> it.enacted(owner, contents),
            () -> order.enacted(enact.generation(), owner, contents));
      } else if (command instanceof Command.PutRecordSets) {
        ledger.manuallyChanged().add(owner);
      }
    }
    if (!changed.isEmpty()) {
      names.changed(before, state, command, changed);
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
                          state.plans().find(seal.generation()).orElse(null)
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
                .map(owner -> owner + " has " + Layout.text(state.zones().contents(owner))))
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
                            state
                                .sources()
                                .find(offer.source(), zone.zone())
                                .flatMap(it -> it.head().copyOf(offer.planner()))
                                .map(it -> it.standing().name()))
                        .orElse("")))
        .toList()
        .toString();
  }
}
