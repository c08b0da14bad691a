package dev.holdfast.chaos.simulation.sources;

import dev.holdfast.chaos.simulation.Scenario;
import dev.holdfast.chaos.simulation.ScenarioReport;
import dev.holdfast.chaos.simulation.SimulationOptions;
import java.util.function.Consumer;

/// The simulation of planners whose copies of the plan files are late.
public final class SourceSimulation implements Scenario<Situation> {

  private SourceSimulation() {}

  /// See [ScenarioReport#run].
  public static ScenarioReport<Situation> run(
      SimulationOptions options, Consumer<ScenarioReport<Situation>> progress) {
    return ScenarioReport.run(new SourceSimulation(), options, progress);
  }

  @Override
  public String option() {
    return "--sources";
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
