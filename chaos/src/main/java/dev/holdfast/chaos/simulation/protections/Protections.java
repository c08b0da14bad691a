package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.chaos.simulation.Scenario;
import dev.holdfast.chaos.simulation.ScenarioReport;
import dev.holdfast.chaos.simulation.SimulationOptions;
import java.util.function.Consumer;

/// The simulation of all protections together.
public final class Protections implements Scenario<Situation> {

  /// The multiples of this number are the seeds whose runs concentrate on undo.
  public static final int UNDO_EVERY = 10;

  /// The other multiples of this number are the seeds whose runs concentrate on resolvers.
  public static final int RESOLVERS_EVERY = 4;

  private Protections() {}

  /// See [ScenarioReport#run].
  public static ScenarioReport<Situation> run(
      SimulationOptions options, Consumer<ScenarioReport<Situation>> progress) {
    return ScenarioReport.run(new Protections(), options, progress);
  }

  @Override
  public String option() {
    return "--protections";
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
