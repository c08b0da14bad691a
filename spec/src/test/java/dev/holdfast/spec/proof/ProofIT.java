package dev.holdfast.spec.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.spec.Check;
import dev.holdfast.spec.Checks;
import dev.holdfast.spec.Expectation;
import dev.holdfast.spec.Model;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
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
        .contains("ForwardOnly", "NeverEmpty", "SafeCleanup", "NoDeadlock", "WholePlans")
        .contains("PlannedOrManual", "OnlyOperatorsPermit", "NoBlockedChange", "SealedPlansStay");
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
    assertThat(flaws).hasSizeGreaterThan(20).allMatch(check -> check.set() == Check.Set.FAST);
    return flaws.stream()
        .map(check -> DynamicTest.dynamicTest(check.configuration(), () -> refutes(check)));
  }

  /// One gap is enough to fail a proof, so the test saves the time for the others.
  private static void refutes(Check flaw) {
    String property = ((Expectation.Breaks) flaw.expected()).breach().property();
    Model model = Model.builtIn(flaw.configuration()).orElseThrow();
    List<Proof.Gap> gaps = new ArrayList<>();
    Prover.Listener untilTheFirstGap =
        new Prover.Listener() {
          @Override
          public void started(String action) {}

          @Override
          public void found(Proof.Gap gap) {
            gaps.add(gap);
            throw new CancellationException();
          }
        };

    assertThatThrownBy(() -> Prover.prove(model, untilTheFirstGap))
        .isInstanceOf(CancellationException.class);

    assertThat(gaps.getFirst().kind()).isEqualTo(Proof.Kind.BROKEN);
    assertThat(gaps.getFirst().isRefuted()).isTrue();
    assertThat(gaps.getFirst().property().orElseThrow()).isIn(property, Theorem.INVARIANT);
  }
}
