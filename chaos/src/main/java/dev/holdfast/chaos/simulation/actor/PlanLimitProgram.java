package dev.holdfast.chaos.simulation.actor;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Rules;
import dev.holdfast.record.DomainName;
import java.util.List;

/// Seals plans up to the limit of sealed plans, and opens plans up to the limits of open ones.
/// Limits that the run has not lowered are too high to reach, and every second run goes without it.
final class PlanLimitProgram {

  private static final int CALLERS = 4;
  private static final double ABSENT = 0.5;

  private final Process me;
  private final Client client;
  private final Rules rules;

  PlanLimitProgram(Process me, Client client) {
    this.me = me;
    this.client = client;
    this.rules = me.environment().cluster().rules();
  }

  void fill() {
    if (me.random().happens(ABSENT)) {
      return;
    }
    List<DomainName> names = SimulatedNames.planned();
    for (int i = 0; i < lowered(Limit.SEALED_PLANS); i++) {
      DomainName owner = names.get(i % names.size());
      Command.Desired desired =
          new Command.Desired(owner, SimulatedNames.contents(owner, me.random()));
      if (client.call(new Command.OpenPlan(), "").outcome() instanceof Outcome.PlanOpened opened) {
        SubmitterProgram.submit(client, opened.generation(), List.of(desired), me.random());
      }
    }
    for (int i = 0; i < CALLERS * lowered(Limit.OPEN_PLANS_OF_CALLER); i++) {
      client.callAs("crowd-" + i % CALLERS, new Command.OpenPlan());
    }
    for (int i = 0; i < lowered(Limit.OPEN_PLANS); i++) {
      client.callAs("crowd-" + i, new Command.OpenPlan());
    }
  }

  private long lowered(Limit limit) {
    return rules.lowered().getOrDefault(limit, 0L);
  }
}
