package dev.holdfast.server.metrics;

import dev.holdfast.record.DomainName;
import dev.holdfast.replica.Replica;
import dev.holdfast.rollout.Gate;
import dev.holdfast.rollout.GateAnswer;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.zone.Zone;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleBiFunction;

/// Measures the rollouts of the zones that have a policy, with one row for each such zone.
public final class RollOutMeter {

  private record OfZones(MultiGauge gauge, ToDoubleBiFunction<RollOut, RollOutPolicy> value) {}

  private final Replica replica;
  private final MeterRegistry registry;
  private final List<OfZones> gauges = new ArrayList<>();

  private RollOutMeter(Replica replica, MeterRegistry registry) {
    this.replica = replica;
    this.registry = registry;
  }

  public static void bind(Replica replica, Metrics metrics) {
    RollOutMeter meter = new RollOutMeter(replica, metrics.registry());
    meter.gauge(
        "holdfast.rollout.stage",
        "Stage of the zone's running rollout, counted from 1, or 0 if none is running",
        (it, _) -> it.isRunning() ? it.stage().index() + 1 : 0);
    meter.gauge(
        "holdfast.rollout.live.endpoints",
        "Names that the running rollout has changed, or that its abort could not restore",
        (it, _) -> it.copies().size());
    meter.gauge(
        "holdfast.rollout.aborted",
        "1 if the zone holds its plans because a rollout was aborted. Otherwise 0",
        (it, _) -> it.isAborted() ? 1 : 0);
    meter.gauge(
        "holdfast.rollout.gate.passing",
        "1 if the gate's last answer in the running rollout was a pass. Otherwise 0",
        (it, _) -> it.isRunning() && isPassing(it) ? 1 : 0);
    meter.gauge(
        "holdfast.rollout.gate.overdue.seconds",
        "Time for which a stage has been due without a result from its URL or query, or 0",
        (it, policy) -> policy.gate().kind() == Gate.Kind.APPROVAL ? 0 : meter.overdue(it, policy));
    meter.gauge(
        "holdfast.rollout.approval.overdue.seconds",
        "Time for which a stage has been due without an operator's approval, or 0",
        (it, policy) -> policy.gate().kind() == Gate.Kind.APPROVAL ? meter.overdue(it, policy) : 0);
    metrics.beforeScrape(meter::read);
  }

  private static boolean isPassing(RollOut rollOut) {
    return rollOut
        .progress()
        .answer()
        .filter(answer -> answer.verdict() == GateAnswer.Verdict.PASSED)
        .isPresent();
  }

  private double overdue(RollOut rollOut, RollOutPolicy policy) {
    long seconds = Duration.between(rollOut.dueAt(policy), replica.clock().now()).toSeconds();
    return rollOut.isRunning() ? Math.max(0, seconds) : 0;
  }

  private void gauge(
      String name, String description, ToDoubleBiFunction<RollOut, RollOutPolicy> value) {
    gauges.add(
        new OfZones(MultiGauge.builder(name).description(description).register(registry), value));
  }

  private synchronized void read() {
    List<DomainName> staged =
        replica.applied().state().zones().all().stream()
            .filter(Zone::isStaged)
            .map(Zone::name)
            .toList();
    for (OfZones one : gauges) {
      List<MultiGauge.Row<?>> rows = new ArrayList<>();
      for (DomainName apex : staged) {
        rows.add(MultiGauge.Row.of(Tags.of("zone", apex.toString()), () -> value(one, apex)));
      }
      one.gauge().register(rows);
    }
  }

  private double value(OfZones gauge, DomainName apex) {
    Optional<Zone> zone = replica.applied().state().zones().find(apex);
    Optional<RollOutPolicy> policy = zone.flatMap(it -> it.settings().rollOutPolicy());
    return zone.flatMap(Zone::rollOut)
        .map(rollOut -> gauge.value().applyAsDouble(rollOut, policy.orElseThrow()))
        .orElse(0.0);
  }
}
