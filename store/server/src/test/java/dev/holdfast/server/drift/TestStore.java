package dev.holdfast.server.drift;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.drift.Drift;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.VelocityLimit;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.rollout.Gate;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import dev.holdfast.zone.Zone;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.IntStream;

/// A state machine with a clock, for the tests of the index.
final class TestStore {

  static final DomainName ZONE = DomainName.of("example.");
  private static final DomainName SERVER = DomainName.of("ns.invalid.");

  State state = State.EMPTY;
  Instant now = Instant.parse("2025-01-01T00:00:00Z");

  Outcome apply(Command command) {
    Step step = Protocol.apply(state, Request.of("admin", command), now);
    state = step.state();
    return step.reply().outcome();
  }

  void createZone(DomainName apex) {
    apply(
        new Command.CreateZone(
            apex,
            new Soa(60, SERVER, SERVER, 1, 1, 1, 1),
            Serial.FIRST,
            RecordSets.of(to(RecordType.NS, SERVER))));
  }

  void enableAccess() {
    apply(new Command.GrantRole(new Grant(new Principal("admin"), Role.ADMIN, Scope.STORE)));
    state = state.with(state.access().enabled(true));
  }

  long seal(
      boolean isOfPlanner, List<DomainName> names, Function<DomainName, RecordSets> contents) {
    Optional<PlanOrigin> origin =
        Optional.of(
                new PlanOrigin(
                    PlanOrigin.Source.FILES,
                    "planner",
                    new FilesVersion(state.revision(), state.revision()),
                    true,
                    true))
            .filter(_ -> isOfPlanner);
    long generation = ((Outcome.PlanOpened) apply(new Command.OpenPlan(origin))).generation();
    if (apply(
            new Command.StageRecordSets(
                generation,
                0,
                names.stream().map(it -> new Command.Desired(it, contents.apply(it))).toList()))
        instanceof Outcome.RecordSetsStaged staged) {
      apply(
          new Command.SealPlan(
              generation, staged.digest(), staged.endpoints(), staged.recordSets()));
    } else {
      apply(new Command.AbandonPlan(generation));
    }
    return generation;
  }

  void enact(long generation, List<DomainName> names) {
    apply(
        new Command.EnactPlan(
            generation, new Command.Scope.Named(names), Command.Mode.INDEPENDENT, List.of()));
  }

  Outcome put(DomainName owner, RecordSet set) {
    return apply(
        new Command.PutRecordSets(List.of(new Command.Put(owner, set)), List.of(), List.of()));
  }

  void rollBack(long generation, boolean freezes) {
    apply(
        new Command.RollBack(
            new Command.Selection.LiveFrom(generation),
            new Command.Destination.Previous(),
            List.of(),
            freezes,
            Optional.empty()));
  }

  void report(
      String planner, boolean isPart, DomainName zone, List<DomainName> names, Drift.Cause cause) {
    apply(
        new Command.ReportPlanner(
            planner,
            new PlannerStatus.Summary("", 0, 0),
            isPart,
            List.of(new Command.ReportedZone(zone, "")),
            List.of(),
            names.stream().map(it -> new Command.ReportedDrift(it, new Drift(cause, ""))).toList(),
            List.of()));
  }

  /// A 0 leaves that guard out. Both windows are an hour long.
  void guard(DomainName zone, int minAddresses, int velocityPercent, int budgetPercent) {
    Duration hour = Duration.ofHours(1);
    apply(
        new Command.SetGuards(
            zone,
            Optional.empty(),
            new GuardSettings(
                unlessZero(minAddresses),
                OptionalInt.empty(),
                Optional.of(velocityPercent)
                    .filter(it -> it > 0)
                    .map(it -> new VelocityLimit(it, hour)),
                unlessZero(budgetPercent),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(hour).filter(_ -> budgetPercent > 0))));
  }

  private static OptionalInt unlessZero(int value) {
    return value == 0 ? OptionalInt.empty() : OptionalInt.of(value);
  }

  void stage(DomainName zone) {
    apply(
        new Command.SetRollOutPolicy(
            zone,
            Optional.of(
                new RollOutPolicy(List.of(10, 100), Duration.ofSeconds(1), Gate.APPROVAL))));
  }

  void approve(DomainName zone) {
    state
        .zones()
        .find(zone)
        .flatMap(Zone::rollOut)
        .ifPresent(it -> apply(new Command.ApproveStage(zone, it.stage().step(), List.of())));
  }

  static RecordSet addresses(int count) {
    return new RecordSet(
        RecordType.A,
        60,
        IntStream.rangeClosed(1, count)
            .mapToObj(it -> Rdata.of(new byte[] {10, 0, 0, (byte) it}))
            .toList());
  }

  static RecordSet to(RecordType type, DomainName target) {
    return RecordSet.of(type, 60, Rdata.of(target.toWire()));
  }
}
