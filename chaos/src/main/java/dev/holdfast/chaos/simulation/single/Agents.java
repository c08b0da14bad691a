package dev.holdfast.chaos.simulation.single;

import dev.holdfast.agents.directory.FilesHistory;
import dev.holdfast.agents.enactor.EnactorOptions;
import dev.holdfast.agents.enactor.EnactorPass;
import dev.holdfast.agents.enactor.SealedPlans;
import dev.holdfast.agents.health.PoolHealth;
import dev.holdfast.agents.planner.Planner;
import dev.holdfast.chaos.simulation.actor.SimulatedPlannerStore;
import dev.holdfast.chaos.simulation.actor.SimulatedPlans;
import dev.holdfast.chaos.simulation.actor.StoreCalls;
import dev.holdfast.chaos.simulation.engine.EventLog;
import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.chaos.simulation.judge.BreachException;
import dev.holdfast.protocol.sources.RetirementTransitions;
import dev.holdfast.protocol.state.State;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/// Connects the product's planner, enactor and retirements to a simulated store, and runs agents
/// until they are at rest.
///
/// A simulation disturbs an agent through the [StoreCalls] that it gives to that agent. The
/// simulation of the protections lets others act within a call, and that of the sources pauses the
/// caller or loses its reply.
public final class Agents {

  /// The age at which cleanup deletes a plan that is still open.
  private static final Duration OPEN_OLDER_THAN = Duration.ofHours(1);

  private Agents() {}

  /// When agents count as being at rest.
  ///
  /// @param afterChange the time that passes before a round that follows a change
  /// @param afterQuiet the time that passes after a round without a change. It has to exceed the
  ///   longest interval of the agents' own work
  public record Convergence(int maxRounds, Duration afterChange, Duration afterQuiet) {}

  /// @param name of the planner's caller
  /// @param random decides how plans are divided into calls
  public static Planner planner(
      String name,
      Planner.Identity identity,
      Planner.Directory directory,
      FilesHistory history,
      PoolHealth health,
      StoreCalls calls,
      SeededRandom random) {
    return new Planner(
        identity, directory, history, health, plannerStore(name, calls, random), calls::now);
  }

  /// The store as a planner or `holdfast plan submit --source` sees it.
  public static SimulatedPlannerStore plannerStore(
      String name, StoreCalls calls, SeededRandom random) {
    return new SimulatedPlannerStore(name, random, EventLog.OFF, calls, () -> {});
  }

  /// The store as an enactor sees it.
  public static SimulatedPlans sealedPlans(StoreCalls calls) {
    return new SimulatedPlans(calls, OPEN_OLDER_THAN);
  }

  /// An enactor that runs one pass in each step, and remembers the newest plan of its last pass.
  public static Work enactor(StoreCalls calls, EnactorOptions options) {
    return enactor(sealedPlans(calls), options);
  }

  /// The same on another view of the store, such as an [EnactorView].
  public static Work enactor(SealedPlans plans, EnactorOptions options) {
    EnactorPass pass = new EnactorPass(plans, options, _ -> {});
    long[] newest = {0};
    return () -> newest[0] = pass.run(newest[0]);
  }

  /// Proposes the retirements that are due in each step, as the leader does.
  public static Work retirer(StoreCalls calls) {
    return () ->
        RetirementTransitions.due(calls.read(), calls.now()).forEach(it -> calls.call(it, ""));
  }

  /// Whether a name, a plan or a head has changed, so that an agent may have new work.
  public static boolean haveProgressed(State before, State after) {
    return before.zones() != after.zones()
        || before.plans() != after.plans()
        || before.sources() != after.sources();
  }

  /// Plays rounds until two in a row have changed nothing.
  ///
  /// @param round lets each agent take one step, and returns whether work may be left
  /// @throws BreachException if the agents do not come to rest
  public static void converge(
      RunContext<?> context, Convergence convergence, BooleanSupplier round) {
    for (int rounds = 0, quiet = 0; quiet < 2; rounds++) {
      if (rounds > convergence.maxRounds()) {
        throw new BreachException(
            "progress", "the agents do not converge in %d rounds".formatted(rounds));
      }
      context.pass(quiet == 0 ? convergence.afterChange() : convergence.afterQuiet());
      quiet = round.getAsBoolean() ? 0 : quiet + 1;
    }
  }
}
