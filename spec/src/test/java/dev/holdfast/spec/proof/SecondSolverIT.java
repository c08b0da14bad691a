package dev.holdfast.spec.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.process.Program;
import dev.holdfast.spec.Model;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Debian's cvc5 confirms each obligation of the proof, so the theorem does not rest on Z3 alone.
@Tag("thorough")
class SecondSolverIT {

  @TempDir Path directory;

  @Test
  void cvc5ConfirmsEveryObligationOfTheFrontModel() throws Exception {
    Proof proof = prove(Model.builtIn("Holdfast").orElseThrow());

    assertThat(proof.isComplete()).isTrue();
    for (String action : proof.actions().subList(1, proof.actions().size())) {
      for (Proof.Property property : proof.properties()) {
        assertThat(files("-%s-%s.smt2".formatted(action, property.name()))).isNotEmpty();
      }
    }
    for (Path file : files(".smt2")) {
      assertThat(cvc5(file)).as(file.getFileName().toString()).isEqualTo("unsat");
    }
  }

  /// A script that is unsatisfiable whatever the model does would confirm anything.
  @Test
  void cvc5DoesNotConfirmTheObligationThatAFlawBreaks() throws Exception {
    prove(Model.builtIn("HoldfastWithout_bug_fence").orElseThrow());

    assertThat(files("-EnactPlan-ForwardOnly.smt2"))
        .anySatisfy(file -> assertThat(cvc5(file)).matches("sat|unknown"));
  }

  private Proof prove(Model model) {
    ObligationFiles files = ObligationFiles.in(directory);
    return Prover.prove(
        model,
        new Prover.Listener() {
          @Override
          public void started(String action) {}

          @Override
          public void checked(Obligation obligation) {
            files.write(obligation);
          }
        });
  }

  private List<Path> files(String ending) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> file.toString().endsWith(ending)).sorted().toList();
    }
  }

  /// The limit counts the solver's own steps, so a busy machine gets the same answer.
  private static String cvc5(Path file) throws IOException, InterruptedException {
    return Program.of("cvc5", "--enum-inst", "--rlimit-per=30000000", file.toString())
        .output()
        .strip();
  }
}
