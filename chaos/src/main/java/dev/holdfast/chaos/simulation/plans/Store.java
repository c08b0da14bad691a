package dev.holdfast.chaos.simulation.plans;

import dev.holdfast.chaos.simulation.actor.StoreCalls;
import dev.holdfast.chaos.simulation.engine.EventLog;
import dev.holdfast.chaos.simulation.engine.Timeline;
import dev.holdfast.chaos.simulation.judge.SnapshotsAgree;
import dev.holdfast.plan.Atomicity;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Event;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Reply;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.zone.Soa;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;

/// The state of one run. Every command passes the judges.
final class Store implements StoreCalls {

  static final DomainName ZONE = DomainName.of("example.");
  static final Soa SOA = new Soa(60, ZONE, ZONE, 60, 60, 60, 60);
  static final RecordSet NAME_SERVER =
      RecordSet.of(RecordType.NS, 60, Rdata.of(DomainName.of("ns.invalid.").toWire()));

  final WholePlanJudge wholePlans = new WholePlanJudge(this::count);
  final NewNameJudge newNames = new NewNameJudge();
  final Map<Situation, Long> counts = new EnumMap<>(Situation.class);
  final EventLog eventLog;

  private final Timeline timeline = new Timeline();
  private final SnapshotsAgree snapshots = new SnapshotsAgree();
  private State state = State.EMPTY;

  Store(boolean isLogged) {
    this.eventLog = new EventLog(timeline, isLogged);
  }

  @Override
  public State read() {
    return state;
  }

  @Override
  public Instant now() {
    return timeline.now();
  }

  @Override
  public Reply call(Command command, String reason) {
    timeline.idle(Duration.ofSeconds(1));
    Request request = Request.of("caller", command);
    Step step = Protocol.apply(state, request, now());
    eventLog.log(reason, () -> command + " -> " + step.reply().outcome());
    if (snapshots.judge(state, request, now(), step)) {
      count(Situation.SNAPSHOT_COPY);
    }
    state = step.state();
    step.reply().outcome().refusals().forEach(this::countRefusal);
    if (step.events().stream()
        .anyMatch(
            it -> it instanceof Event.PlanChanged(Plan plan) && plan.is(Atomicity.OVERTAKEN))) {
      count(Situation.ATOMIC_PLAN_OVERTAKEN);
    }
    wholePlans.judge(command, step.reply().outcome(), state.zones());
    newNames.judge(state.zones());
    return step.reply();
  }

  /// Sends a command of an operator, which may be refused.
  Outcome operate(Command command) {
    return call(command, "operator").outcome();
  }

  private void countRefusal(Refusal refusal) {
    switch (refusal) {
      case Refusal.PartOfAtomicPlan _ -> count(Situation.PART_REFUSED);
      case Refusal.PlanOfImport _ -> count(Situation.IMPORT_NOT_ENACTED);
      case Refusal.WaitsForParent _ -> count(Situation.WAIT_FOR_PARENT);
      case Refusal.WouldHideWildcard _ -> count(Situation.WAIT_FOR_HELD_NAME);
      case Refusal other -> {
        if (other.rule().equals(RollOutPolicy.RULE)) {
          count(Situation.LARGER_THAN_STAGE);
        }
      }
    }
  }

  void count(Situation situation) {
    counts.merge(situation, 1L, Long::sum);
  }
}
