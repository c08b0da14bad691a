package dev.holdfast.verification.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.process.Program;
import dev.holdfast.spec.Checks;
import dev.holdfast.spec.Model;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/// `holdfast check` accepts every configuration and module of every release. Their paths come from
/// the git history, so this test needs a full clone.
@Tag("thorough")
class ReleasedChecksTest {

  private static final Path TREE = Path.of("../..");
  private static final Set<Path> FILES = new TreeSet<>();

  @BeforeAll
  static void findTheFilesOfAllReleases() throws Exception {
    for (String release : Files.readAllLines(TREE.resolve(".ci/releases"))) {
      Program.of("git", "ls-tree", "-r", "--name-only", release, "spec/tla", "spec/models")
          .in(TREE)
          .output()
          .lines()
          .filter(file -> file.endsWith(".cfg") || file.endsWith(".tla"))
          .forEach(file -> FILES.add(Path.of(file)));
    }
    assertThat(FILES).hasSizeGreaterThan(800);
  }

  /// Most configurations of a release are rows of its tables, and have no file.
  @Test
  void everyRowOfAReleaseStillExistsOrIsReplaced() throws Exception {
    List<String> command =
        new ArrayList<>(List.of("git", "grep", "-hoE", "^(fast|large|long) +[A-Za-z0-9_]+"));
    command.addAll(Files.readAllLines(TREE.resolve(".ci/releases")));
    command.addAll(List.of("--", "spec/*checks.txt"));
    List<String> rows =
        Program.of(command).in(TREE).output().lines().map(row -> row.split(" +")[1]).toList();
    Set<String> known = new TreeSet<>(Checks.replaced().keySet());
    Checks.all().forEach(check -> known.add(check.configuration()));

    assertThat(rows).hasSizeGreaterThan(700);
    assertThat(rows).filteredOn(row -> !known.contains(row)).isEmpty();
  }

  @Test
  void everyPathAndFileNameStandsForItsName() throws Exception {
    for (Path file : FILES) {
      String name = CheckArgument.withoutEnding(file);

      assertThat(CheckArgument.resolve(file.toString())).isEqualTo(name);
      assertThat(CheckArgument.resolve(file.getFileName().toString())).isEqualTo(name);
    }
  }

  @Test
  void everyNameListsSomeChecks() {
    for (String name : FILES.stream().map(CheckArgument::withoutEnding).distinct().toList()) {
      StringWriter out = new StringWriter();
      PrintWriter writer = new PrintWriter(out);

      int exitCode =
          new CommandLine(new RunChecks()).setOut(writer).setErr(writer).execute("--list", name);

      assertThat(exitCode).as("%s: %s", name, out).isZero();
      assertThat(out.toString()).as(name).containsPattern("\n\\w+ +(holds|breaks|reaches) ");
    }
  }

  /// `--set` needs the text, and `--trace` the counterexample. A `_limit_` configuration may lose
  /// its counterexample, because a later release can remove the limit.
  @Test
  void everyConfigurationHasATextAndEveryFlawedOneACounterexample() {
    List<String> names =
        FILES.stream()
            .filter(file -> Model.isFile(file.toString()))
            .map(CheckArgument::withoutEnding)
            .toList();
    for (String name : names) {
      Checks.Replacement replacement = Checks.replaced().get(name);
      String current = replacement == null ? name : replacement.configuration();

      assertThat(Model.builtIn(current)).as(name).isPresent();
      if (name.matches(".*_(bug|reach|weak)_.*")) {
        assertThat(Checks.counterexample(current)).as(name).isPresent();
      }
    }
  }
}
