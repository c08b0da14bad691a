package dev.holdfast.chaos.simulation.programs;

import dev.holdfast.chaos.simulation.Scenario;
import dev.holdfast.chaos.simulation.ScenarioReport;
import dev.holdfast.chaos.simulation.SimulationOptions;
import java.util.function.Consumer;

/// The simulation of an ACME client, a DHCP server, Terraform, ExternalDNS and a faulty script.
public final class ProgramSimulation implements Scenario<Situation> {

  private ProgramSimulation() {}

  /// See [ScenarioReport#run].
  public static ScenarioReport<Situation> run(
      SimulationOptions options, Consumer<ScenarioReport<Situation>> progress) {
    return ScenarioReport.run(new ProgramSimulation(), options, progress);
  }

  @Override
  public String option() {
    return "--programs";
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
