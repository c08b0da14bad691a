package dev.holdfast.chaos.simulation.judge;

import dev.holdfast.plan.PlanContents;
import dev.holdfast.plan.Plans;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.protocol.traits.Traits;
import dev.holdfast.protocol.traits.Work;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;

/// No command exceeds a limit of the store.
final class LimitsHold implements Promise {

  @Override
  public void judge(State before, Request request, Step step) {
    State after = step.state();
    if (before.plans() != after.plans()) {
      judge(after, after.plans());
    }
    if (before.zones() != after.zones()
        && Traits.of(request.command(), before).work() instanceof Work.Direct direct) {
      direct.then().puts().forEach(put -> judge(after, put.owner()));
    }
  }

  private static void judge(State state, Plans plans) {
    judge(state, Limit.OPEN_PLANS, plans.totals().open(), "the store");
    // Each open plan was accepted while the limit allowed one more, and may be sealed.
    long mayBeSealed = plans.totals().sealed() + plans.totals().open();
    if (mayBeSealed
        > state.rules().most(Limit.SEALED_PLANS) + state.rules().most(Limit.OPEN_PLANS)) {
      throw new BreachException(
          "limits hold", "%d plans are open or sealed".formatted(mayBeSealed));
    }
    judge(state, Limit.STAGED_OCTETS, plans.totals().octets(), "the store");
  }

  private static void judge(State state, DomainName owner) {
    RecordSets contents = state.zones().at(owner).contents();
    judge(state, Limit.RECORD_SETS, contents.size(), owner);
    judge(state, Limit.ENDPOINT_OCTETS, PlanContents.octets(owner, contents), owner);
  }

  private static void judge(State state, Limit limit, long found, Object where) {
    long most = state.rules().most(limit);
    if (found > most) {
      throw new BreachException(
          "limits hold", "%s of %s is %d, and %d is the most".formatted(limit, where, found, most));
    }
  }
}
