package dev.holdfast.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.process.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each test makes a repository whose last release has the specification of this tree, or differs
/// from it in one place.
class RotatingChecksTest {

  private static final List<Check> CHECKS =
      Stream.of("Returns", "AnyCaller", "StoreRefinement")
          .flatMap(module -> Checks.matching(module).stream())
          .toList();

  @TempDir Path tree;

  @BeforeEach
  void copyTheSpecification() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("tla"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path copy = tree.resolve("spec").resolve(file);
        Files.createDirectories(copy.getParent());
        Files.copy(file, copy);
      }
    }
  }

  @Test
  void anUnchangedCheckThatMustFailRunsOnlyInItsTurnAndEveryOtherCheckAlways() throws Exception {
    Check due = failing("AnyCaller").getLast();

    assertThat(release().select(CHECKS, _ -> List.of(due)))
        .isEqualTo(
            CHECKS.stream()
                .filter(it -> it.expected() instanceof Expectation.Holds || it.equals(due))
                .toList());
  }

  /// `AnyCaller` and `StoreRefinement` reach `Rules` only through other modules, and
  /// `StoreRefinement` reaches `Holdfast` through an instance.
  @ParameterizedTest
  @CsvSource({
    "sources/Returns.tla, Returns",
    "store/Rules.tla, AnyCaller StoreRefinement",
    "core/Holdfast.tla, StoreRefinement"
  })
  void allChecksThatUseAChangedModuleRun(String module, String users) throws Exception {
    edit(module, "(?m)^====", "Earlier == 1\n====");

    assertThat(failingOutOfTurn(release())).isEqualTo(failing(users.split(" ", -1))).isNotEmpty();
  }

  @Test
  void theChecksThatAreDerivedFromAChangedFileRun() throws Exception {
    edit("sources/models/Returns.cfg", "CONSTANTS", "CONSTANTS Earlier = 1");

    assertThat(failingOutOfTurn(release())).isEqualTo(failing("Returns"));
  }

  @ParameterizedTest
  @CsvSource({
    "Returns_bug_undone_is_no_return, Returns_bug_earlier",
    "(Returns_bug_undone_is_no_return +\\S+ +)\\w+, $1Earlier",
    "(Returns with Without = .\"undone is no return\".), $1; Earlier = 1"
  })
  void aNewOrChangedRowRunsWithoutTheOtherRowsOfItsTable(String present, String earlier)
      throws Exception {
    edit("sources/checks.txt", present, earlier);

    assertThat(failingOutOfTurn(release()))
        .isEqualTo(Checks.matching("Returns_bug_undone_is_no_return"));
  }

  @Test
  void everyCheckRunsWithoutTheCommitOfTheRelease() throws Exception {
    Path releases = Files.createDirectory(tree.resolve(".ci")).resolve("releases");
    Files.writeString(releases, "1".repeat(40));
    assertThat(new RotatingChecks(tree).select(CHECKS, _ -> List.of())).isEqualTo(CHECKS);

    commit();
    assertThat(new RotatingChecks(tree).select(CHECKS, _ -> List.of())).isEqualTo(CHECKS);
  }

  private static List<Check> failingOutOfTurn(RotatingChecks rotating) {
    return rotating.select(CHECKS, _ -> List.of()).stream()
        .filter(RotatingChecks::mustFail)
        .toList();
  }

  private static List<Check> failing(String... modules) {
    return CHECKS.stream()
        .filter(check -> List.of(modules).contains(check.module()))
        .filter(RotatingChecks::mustFail)
        .toList();
  }

  private void edit(String file, String regex, String replacement) throws IOException {
    Path path = tree.resolve("spec/tla").resolve(file);
    String text = Files.readString(path);
    assertThat(text).containsPattern(regex);
    Files.writeString(path, text.replaceFirst(regex, replacement));
  }

  private RotatingChecks release() throws Exception {
    String commit = commit();
    Path releases = Files.createDirectory(tree.resolve(".ci")).resolve("releases");
    Files.writeString(releases, "1".repeat(40) + "\n" + commit);
    return new RotatingChecks(tree);
  }

  private String commit() throws Exception {
    git("init");
    git("add spec");
    git(
        "-c user.name=test -c user.email=test@example.com commit --no-gpg-sign --no-verify -m first");
    return git("rev-parse HEAD");
  }

  private String git(String arguments) throws Exception {
    return Program.of(("git " + arguments).split(" ", -1)).in(tree).output();
  }
}
