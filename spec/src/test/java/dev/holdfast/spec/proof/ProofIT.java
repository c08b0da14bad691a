package dev.holdfast.spec.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.spec.Check;
import dev.holdfast.spec.Checks;
import dev.holdfast.spec.Expectation;
import dev.holdfast.spec.Model;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/// The front model is proved for all sizes, and none of its planted flaws is.
class ProofIT {

  /// Half of the usual limit must suffice, so that another platform's build of Z3 has headroom.
  @Test
  void provesTheFrontModel() {
    Solver half = new Solver(Solver.USUAL.resourceLimit() / 2);

    Proof proof = Prover.prove(Model.builtIn("Holdfast").orElseThrow(), half, _ -> {});

    assertThat(proof.isComplete()).as(ProofText.of(proof, "holdfast check Holdfast")).isTrue();
    assertThat(proof.properties())
        .extracting(Proof.Property::name)
        .contains("ForwardOnly", "NeverEmpty", "SafeCleanup", "NoDeadlock", "WholePlans");
    assertThat(proof.extent().anySets()).contains("Names", "Addresses");
    assertThat(proof.extent().anyNumbers()).contains("MaxPlan", "MaxCommit");
    assertThat(proof.extent().fixed()).isEmpty();
    assertThat(proof.extent().assumptions()).isEmpty();
  }

  /// `DefaultSetIT` and `FastSetIT` let TLC find these flaws, because they run every fast check.
  @TestFactory
  @Tag("thorough")
  Stream<DynamicTest> refutesEachFlawThatTlcFinds() {
    List<Check> flaws = Checks.matching("HoldfastWithout");
    assertThat(flaws).hasSizeGreaterThan(10).allMatch(check -> check.set() == Check.Set.FAST);
    return flaws.stream()
        .map(check -> DynamicTest.dynamicTest(check.configuration(), () -> refutes(check)));
  }

  private static void refutes(Check flaw) {
    String property = ((Expectation.Breaks) flaw.expected()).breach().property();

    Proof proof = Prover.prove(Model.builtIn(flaw.configuration()).orElseThrow(), _ -> {});

    assertThat(proof.properties()).extracting(Proof.Property::name).contains(property);
    assertThat(proof.proves(property)).isFalse();
    assertThat(proof.gaps()).anyMatch(gap -> gap.kind() == Proof.Kind.BROKEN && gap.isRefuted());
  }
}
