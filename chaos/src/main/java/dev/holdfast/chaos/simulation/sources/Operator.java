package dev.holdfast.chaos.simulation.sources;

import dev.holdfast.agents.planner.FilesDigest;
import dev.holdfast.chaos.simulation.actor.SimulatedNames;
import dev.holdfast.chaos.simulation.single.Store;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.Retirement;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.rollout.Gate;
import dev.holdfast.rollout.GateAnswer;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.source.Version;
import dev.holdfast.zone.Zone;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// Sends the commands of an operator. [People] chooses them at random, and scripts in a fixed
/// order.
final class Operator {
  static final Duration RETIREMENT_DELAY = Duration.ofSeconds(20);

  /// The store retires nothing while half of a zone is missing from the files, so the zone has this
  /// many names of no team.
  private static final int OTHER_NAMES = 4;

  private static final int RETIREMENT_BUDGET = 100;

  private final World world;
  private final Store store;
  private final Judges judges;

  Operator(World world, Store store, Judges judges) {
    this.world = world;
    this.store = store;
    this.judges = judges;
  }

  Outcome send(Command command) {
    return store.apply("operator", command).outcome();
  }

  void createZones() {
    Layout.ZONES.forEach(zone -> send(SimulatedNames.creation(zone)));
    for (int i = 0; i < OTHER_NAMES; i++) {
      put(DomainName.of("other" + i + "." + Layout.SHOP), Layout.address(1));
    }
    send(
        new Command.SetRetirement(
            Layout.SHOP,
            Optional.of(
                new Retirement.Terms(RETIREMENT_DELAY, RETIREMENT_BUDGET, Duration.ofMinutes(1)))));
  }

  void put(DomainName owner, RecordSets contents) {
    send(
        new Command.PutRecordSets(
            List.of(new Command.Put(owner, contents.asList().getFirst())), List.of(), List.of()));
  }

  void delete(DomainName owner) {
    send(
        new Command.DeleteRecordSets(
            List.of(new Command.Deletion(owner, Optional.empty())), List.of(), List.of()));
  }

  void rollBack(Command.Selection selection) {
    send(new Command.RollBack(selection, new Command.Destination.Previous(), List.of(), false));
  }

  void freeze(DomainName owner) {
    send(new Command.Freeze(new Command.Held.Endpoints(List.of(owner))));
  }

  /// @param percent of the zone's names that one plan may change
  void guard(OptionalInt percent) {
    send(
        new Command.SetGuards(
            Layout.SHOP,
            Optional.empty(),
            new GuardSettings(
                OptionalInt.empty(),
                OptionalInt.empty(),
                Optional.empty(),
                percent,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty())));
  }

  /// Nothing contacts the gate: [#moveRollOut] makes up its answers.
  void setStages() {
    send(
        new Command.SetRollOutPolicy(
            Layout.SHOP,
            Optional.of(
                new RollOutPolicy(
                    List.of(10, 100), Duration.ofSeconds(10), Gate.http("http://127.0.0.1/")))));
  }

  /// Reports a result of the gate, or resumes an aborted rollout; returns whether there was a
  /// rollout.
  boolean moveRollOut(GateAnswer.Verdict verdict) {
    Optional<RollOut> found =
        store
            .state()
            .zones()
            .find(Layout.SHOP)
            .flatMap(Zone::rollOut)
            .filter(it -> it.isRunning() || it.isAborted());
    found.ifPresent(rollOut -> {
      world.pass(Duration.ofSeconds(Layout.TTL_SECONDS + 1L));
      send(
          rollOut.isAborted()
              ? new Command.ResumeRollOut(Layout.SHOP, rollOut.id())
              : new Command.ReportGate(
                  Layout.SHOP, rollOut.stage().step(), new GateAnswer(verdict, "", world.now())));
    });
    return found.isPresent();
  }

  void liftFreezesAndGuard() {
    store
        .state()
        .freezes()
        .endpoints()
        .keySet()
        .forEach(owner -> send(new Command.Unfreeze(new Command.Held.Endpoints(List.of(owner)))));
    guard(OptionalInt.empty());
  }

  /// Runs `holdfast source accept` for these files.
  void accept(Snapshot files) {
    for (DomainName zone : files.zones()) {
      judges
          .stored(new Ledger.Part(files.repository, zone))
          .ifPresent(stored -> {
            Version version =
                new Version(
                    FilesDigest.of(files.directory.contents()).ofZone(zone),
                    files.checkout,
                    !files.in(zone).equals(files.commit()));
            judges.order().acceptedByOperator(files.in(zone), zone);
            judges.worksFrom("operator", Optional.of(files));
            store.apply(
                "operator",
                new Command.AcceptVersions(
                    stored.source(), List.of(new Command.ZoneVersion(zone, version))));
            judges.worksFrom("operator", Optional.empty());
          });
    }
  }
}
