package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.spec.Resources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A visitor breaks one line of the front model, sees `holdfast check --prove` fail, and gets TLC's
/// counterexample with the command that it prints.
class ProveCommandTest {

  @TempDir Path directory;

  @Test
  void aBrokenRuleFailsTheProofAndLeadsToAPicture() throws IOException {
    String module = Resources.module("Holdfast").orElseThrow();
    String broken = module.replaceFirst("(?m)^(PassesFence\\(.*?\\) +==).*", "$1 TRUE");
    assertThat(broken).isNotEqualTo(module);
    Path file = Files.writeString(directory.resolve("Holdfast.tla"), broken);
    // One property is enough for this test, and saves half of its time.
    String settings = Resources.model("Holdfast").orElseThrow();
    Path configuration =
        Files.writeString(
            directory.resolve("Holdfast.cfg"),
            settings.replaceFirst(
                "(?s)INVARIANT.*", "PROPERTY ForwardOnly\nCHECK_DEADLOCK FALSE\n"));

    Path obligations = directory.resolve("obligations");
    Cli proof = Cli.run("check", "--prove", file.toString(), "--smt-lib", obligations.toString());

    assertThat(proof.exitCode()).as("%s", proof).isEqualTo(1);
    assertThat(proof.out())
        .startsWith("Using " + file)
        .containsPattern("\nEnactPlan +NOT PROVED ")
        .contains("EnactPlan breaks ForwardOnly (Holdfast.tla, line ")
        .contains("holdfast check %s --html counterexample.html".formatted(configuration))
        .contains("proof obligations to " + obligations);
    assertThat(obligations).isDirectoryContaining("glob:**-EnactPlan-ForwardOnly.smt2");

    Path page = directory.resolve("counterexample.html");
    Cli tlc = Cli.run("check", configuration.toString(), "--html", page.toString());

    assertThat(tlc.exitCode()).as("%s", tlc).isEqualTo(1);
    assertThat(page).content().contains("EnactPlan");
  }

  @Test
  void obligationsNeedAProofAndADirectoryWithoutEarlierOnes() throws IOException {
    Path earlier = Files.writeString(directory.resolve("001-Init.smt2"), "earlier");

    Cli alone = Cli.run("check", "--smt-lib", directory.toString());
    Cli used = Cli.run("check", "--prove", "--smt-lib", directory.toString());
    Cli file = Cli.run("check", "--prove", "--smt-lib", earlier.toString());

    assertThat(alone.err()).contains("--smt-lib needs --prove");
    assertThat(used.err()).contains("has .smt2 files already");
    assertThat(file.err()).contains("is not a directory");
    assertThat(List.of(alone, used, file)).extracting(Cli::exitCode).containsExactly(2, 1, 1);
    assertThat(earlier).hasContent("earlier");
  }

  @Test
  void refusesAModelWithoutAnInductionInvariant() throws IOException {
    Files.writeString(directory.resolve("Mine.tla"), "---- MODULE Mine ----\n====\n");
    Files.writeString(directory.resolve("Mine.cfg"), "SPECIFICATION Spec\n");

    Cli run = Cli.run("check", "--prove", directory.resolve("Mine.cfg").toString());

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains("an induction invariant with the name Inductive");
  }

  @Test
  void refusesAnUnknownNameAndTheOptionsOfTlc() {
    Cli unknown = Cli.run("check", "--prove", "Nothing");
    Cli bounds = Cli.run("check", "--prove", "Holdfast", "--set", "MaxPlan=9");
    Cli picture = Cli.run("check", "--prove", "--html", directory.resolve("a.html").toString());

    assertThat(unknown.err()).contains("There is no configuration Nothing");
    assertThat(bounds.err()).contains("--prove and --set cannot be combined");
    assertThat(picture.err()).contains("A proof has no counterexample");
    assertThat(picture.exitCode()).isEqualTo(2);
  }
}
