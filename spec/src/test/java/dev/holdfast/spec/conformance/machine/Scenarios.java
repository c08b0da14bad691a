package dev.holdfast.spec.conformance.machine;

import dev.holdfast.spec.conformance.Scenario;

/// The scenarios by the golden script of `store/protocol` that tells their story.
public final class Scenarios {
  private Scenarios() {}

  public static Scenario<?> of(String script) {
    return switch (script) {
      case "undo-partial-returns.txt" -> new PartialReturnsScenario();
      case "undo-manual-repeats.txt" -> new ManualRepeatsScenario();
      case "rollouts-dead-backends.txt" -> new GateAbortsScenario();
      case "undo-after-cleanup.txt" -> new CarriedValuesScenario();
      case "undo-added-names.txt" -> new AddedNamesScenario();
      default -> throw new IllegalArgumentException("no scenario has the script " + script);
    };
  }
}
