package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `holdfast check --html` writes one page, or says why it does not.
class CheckPictureTest {

  private static final String COUNTER =
      """
      ---- MODULE Counter ----
      EXTENDS Naturals
      CONSTANT Max
      VARIABLE count
      Init == count = 0
      Add(n) == count + n <= Max /\\ count' = count + n
      Next == \\E n \\in {1, 2} : Add(n)
      Even == count % 2 = 0
      ====
      """;

  @TempDir private Path directory;

  @Test
  void refusesAFileThatCannotBeWrittenBeforeAnyCheck() {
    Map<String, String> causes =
        Map.of(
            directory.resolve("missing/run.html").toString(),
            "there is no directory",
            directory.toString(),
            "it is a directory",
            directory.resolve("x".repeat(300)).toString(),
            "no file can be created",
            directory.resolve("Mine.tla").toString(),
            "names something to check",
            "Incident_empty",
            "names something to check");

    causes.forEach((file, cause) -> {
      Cli run = Cli.run("check", "Incident_backward", "--html", file);

      assertThat(run.exitCode()).as("%s", run).isEqualTo(2);
      assertThat(run.err()).contains("--html cannot write " + file, cause);
      assertThat(run.out()).isEmpty();
    });
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void neverOverwritesTheTraceThatItReads() throws IOException {
    Path trace = Files.writeString(directory.resolve("trace"), "recorded");

    Cli run = Cli.run("check", "--trace-file", trace.toString(), "--html", trace.toString());

    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(trace).hasContent("recorded");
  }

  @Test
  void refusesAPageOfAList() {
    Cli run = Cli.run("check", "--list", "--html", directory.resolve("run.html").toString());

    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains("--html has nothing to draw");
  }

  @Test
  @Tag("thorough")
  void drawsTheUsersOwnCounterexampleAndKeepsThatPageIfTheModelHolds() throws IOException {
    Files.writeString(directory.resolve("Counter.tla"), COUNTER);
    String model =
        Files.writeString(
                directory.resolve("Counter.cfg"),
                "INIT Init NEXT Next CONSTANT Max = 2 INVARIANT Even CHECK_DEADLOCK FALSE")
            .toString();
    Path page = directory.resolve("run.html");

    Cli broken = Cli.run("check", model, "--html", page.toString());
    Cli held = Cli.run("check", model, "--set", "Max=0", "--html", page.toString());

    assertThat(broken.exitCode()).as("%s", broken).isEqualTo(1);
    assertThat(broken.out()).contains("1. Add(n = 1).", "Wrote the steps of Counter to " + page);
    assertThat(held.exitCode()).as("%s", held).isZero();
    assertThat(held.out()).contains("no counterexample to draw", "keeps its earlier content");
    assertThat(page).content().contains("<h1>Even is broken.</h1>", "Counter.tla, line 8");
  }

  @Test
  @Tag("thorough")
  void drawsTheFirstOfSeveralCounterexamplesAndSaysSo() {
    Path page = directory.resolve("run.html");

    Cli run = Cli.run("check", "--all", "Returns", "--html", page.toString());

    String first = run.out().replaceFirst("(?s).*?\n(Returns_\\w+) +breaks.*", "$1");
    assertThat(run.exitCode()).as("%s", run).isZero();
    assertThat(run.out())
        .contains("Wrote the steps of " + first, "2 configurations have a counterexample");
    assertThat(page).content().contains("<title>" + first + ": ");
  }
}
