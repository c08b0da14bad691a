package dev.holdfast.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/// The small size of a large check. TLC checks the properties of the model in a sample of its
/// states, and in all steps from them. The sample is the same in every run.
final class SampledCheck {

  /// TLC searches breadth first. A short queue keeps each level narrow, so that the search gets far
  /// from the start with few states.
  private static final String SAMPLE =
      """
      ---- MODULE Sample ----
      EXTENDS %s, Naturals, TLC
      IsInSample == TLCGet("distinct") < 800 /\\ TLCGet("queue") < RandomElement(15..45)
      ====
      """;

  private SampledCheck() {}

  /// Samples the models that must hold, and completely runs those that must break safety. The
  /// `_reach_` configurations are left out, because they only show that the full bounds suffice.
  static Stream<DynamicTest> tests(List<Check> checks, ProgressListener listener, String report)
      throws IOException, InterruptedException {
    assertThat(checks).isNotEmpty();
    List<Check> breaking = checks.stream().filter(SampledCheck::breaksSafety).toList();
    return Stream.concat(
        breaking.isEmpty() ? Stream.empty() : DefaultSetIT.run(breaking, listener, report),
        checks.stream().filter(SampledCheck::canBeSampled).map(SampledCheck::holds));
  }

  /// TLC stops at such a counterexample. For liveness, it first visits all states.
  private static boolean breaksSafety(Check check) {
    return check.expected() instanceof Expectation.Breaks(Breach breach)
        && breach.kind() != Breach.Kind.LIVENESS;
  }

  /// An induction first lists all its initial states, which a sample does not shorten.
  private static boolean canBeSampled(Check check) {
    return check.expected() instanceof Expectation.Holds && !check.isInduction();
  }

  private static DynamicTest holds(Check check) {
    String model = Resources.model(check.configuration()).orElseThrow();
    return DynamicTest.dynamicTest(
        check.configuration() + " holds in a sample",
        () -> {
          TlcReport report = run(check.module(), model);
          System.out.printf(
              "%s: %d states, depth %d%n",
              check.configuration(), report.distinctStates(), report.depth().orElse(0));
          assertThat(Diagnosis.of(report, Configuration.read(model)))
              .isEqualTo(new TlcResult.Held());
          assertThat(report.distinctStates()).as("states").isGreaterThan(100);
        });
  }

  /// What the sample finds if `rule` is switched off in this configuration.
  static TlcResult without(String rule, String configuration)
      throws IOException, InterruptedException {
    String model =
        Resources.model(configuration)
            .orElseThrow()
            .replace("Without = {}", "Without = {\"%s\"}".formatted(rule));
    String module = Checks.matching(configuration).getFirst().module();
    return Diagnosis.of(run(module, model), Configuration.read(model));
  }

  private static TlcReport run(String module, String model)
      throws IOException, InterruptedException {
    Map<String, String> modules = new HashMap<>(ModuleFamily.of(module).orElseThrow().sources());
    modules.put("Sample", SAMPLE.formatted(module));
    try (TlcDirectory directory =
        TlcDirectory.make(modules, "Sample", model + "\nCONSTRAINT IsInSample\n")) {
      // The random numbers depend on the seed and on the function for fingerprints.
      List<String> arguments = new ArrayList<>(List.of("-seed", "1", "-fp", "0"));
      arguments.addAll(List.of("-tool", "-workers", "1", "-checkpoint", "0", "-lncheck", "final"));
      arguments.addAll(List.of("-metadir", directory.path().resolve("states").toString()));
      arguments.addAll(List.of("-config", directory.path().resolve("Sample.cfg").toString()));
      arguments.add(directory.path().resolve("Sample.tla").toString());
      return SharedTlc.POOL.run(directory.path(), arguments, _ -> {});
    }
  }
}
