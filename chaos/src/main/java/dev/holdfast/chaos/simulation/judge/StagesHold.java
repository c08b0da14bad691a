package dev.holdfast.chaos.simulation.judge;

import dev.holdfast.chaos.simulation.engine.CoverageGoal;
import dev.holdfast.chaos.simulation.engine.Tally;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// In a staged zone, plans change at most one stage's names between two gates, and none between an
/// abort and the resume. An abort restores what they changed, and no stage refuses a fail-over.
///
/// The judge follows the zones' contents and the outcomes of commands, and reads none of the
/// store's own counts. No plan uses an override of the stages here.
final class StagesHold implements Promise {

  private static final String PROMISE = "the stages hold";

  private static final class Seen {
    private final Map<DomainName, RecordSets> before = new HashMap<>();
    private int passes;
    private int sinceGate;
    private boolean isAborted;
  }

  private final Map<DomainName, Seen> zones = new HashMap<>();
  private final Tally tally;

  StagesHold(Tally tally) {
    this.tally = tally;
  }

  @Override
  public void judge(State before, Request request, Step step) {
    if (step.reply().repeat()) {
      return;
    }
    Command command = request.command();
    for (Refusal refusal : step.reply().outcome().refusals()) {
      if (refusal.rule().equals(RollOutPolicy.RULE) && command instanceof Command.EnactPlan enact) {
        judgeRefusal(before, enact, refusal);
      }
    }
    for (Zone zone : before.zones().all()) {
      Optional<Zone> next = step.state().zones().find(zone.name()).filter(Zone::isStaged);
      if (next.isEmpty()) {
        zones.remove(zone.name());
      } else if (zone.isStaged() && next.get() != zone) {
        Seen seen = zones.computeIfAbsent(zone.name(), _ -> new Seen());
        if (step.reply().outcome() instanceof Outcome.RollOutMoved moved) {
          follow(seen, moved, next.get());
        } else {
          judgeWrites(seen, before, command, zone, next.get());
        }
      }
    }
  }

  private void judgeRefusal(State before, Command.EnactPlan enact, Refusal why) {
    tally.count(CoverageGoal.STAGE_REFUSED);
    NameState name = before.zones().at(why.endpoint().orElseThrow());
    Plan.Sealed plan = (Plan.Sealed) before.plans().find(enact.generation()).orElseThrow();
    if (enact.mode() == Command.Mode.INDEPENDENT
        && FailOvers.is(before, enact, name, plan.contents().endpoints().get(name.owner()))) {
      throw new BreachException(PROMISE, "a fail-over is refused: " + why.message());
    }
  }

  private void follow(Seen seen, Outcome.RollOutMoved moved, Zone zone) {
    if (moved.hasPassed()) {
      tally.count(CoverageGoal.STAGE_PASSED);
      seen.passes++;
      seen.sinceGate = 0;
    }
    seen.isAborted = moved.phase() == RollOut.Phase.ABORTED;
    if (seen.isAborted) {
      tally.count(CoverageGoal.ROLL_OUT_ABORTED);
      seen.before.entrySet().removeIf(it -> zone.contents(it.getKey()).equals(it.getValue()));
      if (seen.before.size() > moved.notRestored()) {
        throw new BreachException(PROMISE, "an abort has not restored " + seen.before);
      }
    } else if (moved.phase() != RollOut.Phase.RUNNING) {
      zones.remove(zone.name());
    }
  }

  private static void judgeWrites(Seen seen, State before, Command command, Zone zone, Zone next) {
    for (DomainName owner : next.endpoints().keySet()) {
      NameState name = before.zones().at(owner);
      RecordSets contents = next.contents(owner);
      if (name.contents().equals(contents) || FailOvers.is(before, command, name, contents)) {
        continue;
      }
      if (!(command instanceof Command.EnactPlan)) {
        seen.before.remove(owner);
      } else if (seen.isAborted) {
        throw new BreachException(
            PROMISE, "%s changes %s after an abort".formatted(command, owner));
      } else if (!name.contents().isEmpty()) {
        seen.before.putIfAbsent(owner, name.contents());
        seen.sinceGate++;
      }
    }
    List<Integer> percents = zone.settings().rollOutPolicy().orElseThrow().percents();
    int percent = percents.get(Math.min(seen.passes, percents.size() - 1));
    int whole = next.rollOut().map(it -> it.progress().whole()).orElse(0);
    if (percent < 100 && seen.sinceGate > Math.max(1, percent * whole / 100)) {
      throw new BreachException(
          PROMISE,
          "%d names of %s have changed after %d passes of its gate"
              .formatted(seen.sinceGate, zone.name(), seen.passes));
    }
  }
}
