package dev.holdfast.chaos.simulation.actor;

import dev.holdfast.chaos.simulation.engine.CoverageGoal;
import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.plan.PlanContents;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Reply;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.source.Offer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Submits plans for most names of two zones, like a deployment job. It is slow between opening a
/// plan and writing it, and sometimes leaves the plan open.
public final class SubmitterProgram implements Process.Program {
  private static final int MAX_CHUNK = 4;

  @Override
  public void run(Process me) {
    Client client = new Client(me);
    while (true) {
      me.sleep(me.random().between(10_000, me.environment().behaviour().thinkMicros()));
      try {
        if (client.call(new Command.OpenPlan(), "").outcome() instanceof Outcome.PlanOpened plan) {
          write(me, client, plan.generation());
        }
      } catch (UnreachableException trouble) {
        me.log(() -> "could not submit its plan: " + trouble.getMessage());
      }
    }
  }

  private static void write(Process me, Client client, long generation) {
    ProcessBehaviour behaviour = me.environment().behaviour();
    me.sleep(me.random().skewed(0, 4 * behaviour.thinkMicros()));
    if (me.random().happens(behaviour.abandoning())) {
      me.count(CoverageGoal.PLAN_ABANDONED);
      me.log(() -> "leaves plan %d open".formatted(generation));
    } else {
      submit(client, generation, desired(me), me.random());
    }
  }

  /// Contents for most endpoints; some may be retired.
  private static List<Command.Desired> desired(Process me) {
    SeededRandom random = me.random();
    double naming = random.happens(0.6) ? 1 : 0.3 + 0.7 * random.fraction();
    List<Command.Desired> desired = new ArrayList<>();
    for (DomainName owner : SimulatedNames.ofPlans()) {
      if (random.happens(naming)) {
        boolean retired = random.happens(me.environment().behaviour().retiring());
        desired.add(
            new Command.Desired(
                owner, retired ? RecordSets.NONE : SimulatedNames.contents(owner, random)));
      }
    }
    return desired;
  }

  /// Stages and seals a plan; returns whether it is sealed.
  public static boolean submit(
      StoreCalls client, long generation, List<Command.Desired> desired, SeededRandom random) {
    return stageAndSeal(it -> client.call(it, ""), generation, desired, Optional.empty(), random)
            .outcome()
        instanceof Outcome.PlanSealed;
  }

  /// Stages a plan in chunks of random sizes. Returns the first refusal, or the reply to the seal.
  static Reply stageAndSeal(
      Function<Command, Reply> call,
      long generation,
      List<Command.Desired> desired,
      Optional<Offer> offer,
      SeededRandom random) {
    PlanContents contents = PlanContents.NONE;
    for (Command.Desired one : desired) {
      contents = contents.with(one.owner(), one.contents());
    }
    int chunk = 0;
    for (int from = 0; from < desired.size(); chunk++) {
      int to = Math.min(desired.size(), from + 1 + random.below(MAX_CHUNK));
      Command stage =
          new Command.StageRecordSets(generation, chunk, List.copyOf(desired.subList(from, to)));
      Reply staged = call.apply(stage);
      if (!(staged.outcome() instanceof Outcome.RecordSetsStaged)) {
        return staged;
      }
      from = to;
    }
    return call.apply(
        new Command.SealPlan(
            generation, contents.digest(), desired.size(), contents.recordSets(), offer));
  }
}
