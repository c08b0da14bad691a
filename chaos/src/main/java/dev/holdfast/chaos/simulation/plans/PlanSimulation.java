package dev.holdfast.chaos.simulation.plans;

import dev.holdfast.chaos.simulation.Scenario;
import dev.holdfast.chaos.simulation.ScenarioReport;
import dev.holdfast.chaos.simulation.SimulationOptions;
import java.util.function.Consumer;

/// The simulation of atomic plans and of the order of new names, with enactors of two releases.
public final class PlanSimulation implements Scenario<Situation> {

  private PlanSimulation() {}

  /// See [ScenarioReport#run].
  public static ScenarioReport<Situation> run(
      SimulationOptions options, Consumer<ScenarioReport<Situation>> progress) {
    return ScenarioReport.run(new PlanSimulation(), options, progress);
  }

  @Override
  public String option() {
    return "--plans";
  }

  @Override
  public Class<Situation> situations() {
    return Situation.class;
  }

  @Override
  public Play<Situation> begin(long seed, boolean isLogged) {
    return new Run(seed, isLogged);
  }
}
