package dev.holdfast.agents.directory;

import static dev.holdfast.agents.directory.DirectoryFixture.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agents.git.TestClone;
import dev.holdfast.agents.planfile.PlanDirectory;
import dev.holdfast.agents.planfile.check.PlanCheck;
import dev.holdfast.agents.planfile.layout.PlanSource;
import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.Commit;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Which commit or number the files of a zone have, in each state in which git can leave a clone.
@Tag("thorough")
class FilesCheckoutTest {
  private static final String A = "plans/a.example.yaml";
  private static final String B = "plans/b.example.yaml";

  @TempDir Path temporary;
  private TestClone origin;

  @BeforeEach
  void commitTwoZones() throws IOException {
    origin = TestClone.init(temporary.resolve("origin"));
    origin.write(A, entry("www", 1)).write(B, entry("www", 1)).commit("one");
  }

  /// The subject or number of the zone's checkout, or else its problem.
  static String text(DirectoryContents.Zone zone) {
    return zone.checkout()
        .map(it ->
            it.commit().map(Commit::subject).orElse(it.isOrdered() ? it.key() : "no order")
                + (zone.isEdited() ? " edited" : ""))
        .or(zone::problem)
        .orElse("unknown");
  }

  private static List<String> read(PlanSource source) throws IOException {
    PlanDirectory directory = PlanDirectory.of(source);
    assertThat(directory.read().ignored()).noneMatch(it -> it.contains("holdfast.version"));
    try (FilesCheckout checkout = FilesCheckout.of(directory, (_, _, _, _) -> false)) {
      return checkout.zones().values().stream().map(FilesCheckoutTest::text).toList();
    }
  }

  private static List<String> read(Path plans) throws IOException {
    return read(PlanSource.of(plans));
  }

  @Test
  void editedFilesKeepTheirCommitAndUntrackedOnesHaveNone() throws IOException {
    assertThat(read(origin.plans())).containsExactly("one", "one");
    origin.write(A, entry("www", 2)).write("plans/c.example.yaml", entry("www", 1));
    assertThat(read(origin.plans())).containsExactly("one edited", "one", "no order");
    origin.git("add", "-A");
    assertThat(read(origin.plans())).containsExactly("one edited", "one", "no order");
    assertThat(read(Path.of("").toAbsolutePath().relativize(origin.root().resolve(B))))
        .containsExactly("one");
  }

  @Test
  void oldFileThatIsCopiedBackAfterAPullIsAnEdit() throws IOException {
    TestClone clone = origin.cloneAs("clone");
    origin.write(A, entry("www", 2)).commit("two");
    clone.git("pull");
    assertThat(read(clone.write(A, entry("www", 1)).plans())).containsExactly("two edited", "two");
  }

  @Test
  void ignoredDirectoryAndUnbornBranchHaveNoOrderWhateverGitDoes() throws IOException {
    origin
        .write(".gitignore", "local\n")
        .write("local/a.example.yaml", entry("www", 1))
        .commit("two");
    origin.write(".git/index.lock", "").write(".git/rebase-merge/onto", "");
    assertThat(read(origin.root().resolve("local"))).containsExactly("no order");
    assertThat(read(TestClone.init(temporary.resolve("new")).write(A, entry("www", 1)).plans()))
        .containsExactly("no order");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--depth=1",
        "--filter=blob:none",
        "--filter=tree:0",
        "--config=core.autocrlf=true",
        "--config=feature.manyFiles=true",
        "--config=core.splitIndex=true",
        "--config=index.sparse=true"
      })
  void readsEachKindOfClone(String option) throws IOException {
    origin.git("config", "uploadpack.allowFilter", "true");
    origin.write(A, entry("www", 2) + "#\n".repeat(70_000)).write("other/file", "").commit("two");
    TestClone clone = origin.cloneAs("clone", option);
    if (option.contains("sparse")) {
      clone.git("sparse-checkout", "set", "--cone", "plans");
    }
    clone.git("gc");
    assertThat(read(clone.plans())).containsExactly("two", "two");
    origin.write(B, entry("www", 3)).commit("three");
    clone.git("fetch");
    clone.git("checkout", "--detach");
    List<String> edited = read(clone.write(B, entry("www", 4)).plans());
    assertThat(edited.getFirst()).isEqualTo("two");
    assertThat(edited.getLast()).contains(option.contains("ndex") ? "not supported" : "two edited");
  }

  @Test
  void noStepOfAPullLooksLikeAnEdit() throws IOException {
    TestClone clone = origin.cloneAs("clone");
    origin.write(A, entry("www", 2)).write("plans/c.example.yaml", entry("www", 2)).commit("two");
    clone.git("fetch");
    clone.write(".git/index.lock", "").write(A, "");
    assertThat(read(clone.plans()).getFirst()).contains("index.lock: git is changing the files");
    Files.delete(clone.write(A, entry("www", 2)).root().resolve(".git/index.lock"));
    assertThat(read(clone.plans()).getFirst()).contains("finish the pull");
    clone.git("read-tree", "--reset", "-u", "origin/main");
    assertThat(read(clone.plans()))
        .map(it -> it.contains("index is not that of HEAD") ? "waits" : it)
        .containsExactly("waits", "one", "waits");
    clone.git("update-ref", "HEAD", "origin/main");
    assertThat(read(clone.plans())).containsExactly("two", "two", "two");
  }

  @Test
  void checkoutThatFailsToMoveHeadIsNoEdit() throws IOException {
    origin.write(A, entry("www", 2)).commit("two");
    origin.write(".git/HEAD.lock", "");
    assertThatThrownBy(() -> origin.git("checkout", "HEAD~")).hasMessageContaining("HEAD.lock");
    Files.delete(origin.root().resolve(".git/HEAD.lock"));
    assertThat(read(origin.plans()).getFirst()).contains("index is not that of HEAD");
  }

  @ParameterizedTest
  @CsvSource({"--soft, index is not that of HEAD", "--mixed, HEAD has moved"})
  void resetWithoutTheFilesDoesNotGiveThemTheNewCommit(String mode, String problem)
      throws IOException {
    TestClone clone = origin.cloneAs("clone");
    origin.write(A, entry("www", 2)).commit("two");
    clone.git("fetch");
    clone.git("reset", mode, "origin/main");
    assertThat(read(clone.plans()).getFirst()).contains(problem);
  }

  @Test
  void commitsOfAnUnfinishedRebaseDoNotCount() throws IOException {
    origin.write(A, entry("www", 2)).commit("two");
    origin.write(A, entry("www", 3)).commit("three");
    assertThatThrownBy(() -> origin.git("rebase", "--exec", "false", "HEAD~2"))
        .isInstanceOf(IOException.class);
    assertThat(read(origin.plans()))
        .hasSize(2)
        .allMatch(it -> it.contains("rebase or bisection is not finished"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"edit include", "add part", "delete part", "turn link"})
  void everyFileOfAZoneCounts(String change) throws IOException {
    origin
        .write("plans/a.example./x.yaml", "x: !include x.inc\n")
        .write("plans/a.example./x.inc", "{type: A, value: 192.0.2.1}")
        .write("y1", entry("y", 1))
        .write("y2", entry("y", 2));
    Path link =
        Files.createSymbolicLink(origin.plans().resolve("a.example./y.yaml"), Path.of("../../y1"));
    origin.commit("two");
    assertThat(read(origin.plans())).containsExactly("two", "two");
    switch (change) {
      case "edit include" -> origin.write("plans/a.example./x.inc", "{type: A, value: 192.0.2.2}");
      case "add part" -> origin.write("plans/a.example./z.yaml", entry("z", 1));
      case "delete part" -> Files.delete(link);
      default -> DirectoryFixture.switchLink(link, "../../y2");
    }
    assertThat(read(origin.plans())).containsExactly("two edited", "two");
  }

  static String configuration(String directory, int ttl) {
    return "providers:\n  files: {class: octodns.provider.yaml.YamlProvider, directory: %s, default_ttl: %d}\nzones:\n  '*': {sources: [files], targets: []}\n"
        .formatted(directory, ttl);
  }

  @Test
  void zonesInASubmoduleHaveTheCommitOfTheirConfiguration() throws IOException {
    TestClone outer = TestClone.init(temporary.resolve("outer"));
    outer.git("submodule", "add", origin.root().toString(), "dns");
    outer.write("config.yaml", configuration("dns/plans", 60)).commit("outer");
    PlanSource source =
        new PlanSource(
            outer.root().resolve("config.yaml"), outer.root(), OptionalInt.empty(), false);
    assertThat(read(source)).containsExactly("outer", "outer");
    assertThat(read(outer.root().resolve("dns/plans"))).containsExactly("one", "one");
    String two = origin.write(A, entry("www", 2)).commit("two");
    outer.git("update-index", "--cacheinfo", "160000," + two + ",dns");
    outer.git("commit", "-m", "moved");
    assertThat(read(source).getFirst()).contains("git submodule update");
    outer.git("submodule", "update");
    assertThat(read(source)).containsExactly("moved", "moved");
    outer.write("config.yaml", configuration("dns/plans", 61));
    assertThat(read(source)).containsExactly("moved edited", "moved edited");
  }

  @ParameterizedTest
  @CsvSource({
    "HEAD, nonsense",
    "HEAD, ''",
    "config, [",
    "refs/heads/main, ''",
    "refs/heads/main, 1234567890123456789012345678901234567890"
  })
  void damagedRepositoryGivesUnversionedFilesUntilANumberReplacesIt(String file, String text)
      throws IOException {
    assertThat(whyUnversioned(origin.write(".git/" + file, text).plans()))
        .contains("origin: the git repository cannot be read; repair it");
    assertThat(read(origin.write("plans/holdfast.version", "7").plans())).containsOnly("#7");
  }

  @Test
  void unsupportedFormatIsNamed() throws IOException {
    TestClone other = TestClone.init(temporary.resolve("other"), "--object-format=sha256");
    other.write(A, entry("www", 1)).commit("one");
    assertThat(whyUnversioned(other.plans())).contains("its object format is sha256");
    origin.git("config", "extensions.future", "true");
    assertThat(read(origin.plans())).as("format 0 has no extensions").containsOnly("one");
    origin.git("config", "core.repositoryformatversion", "1");
    assertThat(whyUnversioned(origin.plans())).contains("its extension future is not supported");
  }

  private static String whyUnversioned(Path plans) throws IOException {
    PlanDirectory directory = PlanDirectory.of(PlanSource.of(plans));
    directory.read();
    try (FilesCheckout checkout = FilesCheckout.of(directory, (_, _, _, _) -> false)) {
      assertThat(checkout.zones().values()).map(FilesCheckoutTest::text).containsOnly("no order");
      return checkout.unreadable().orElseThrow();
    }
  }

  @Test
  void numberFileHasOneNumberAndTheOptionWins() throws IOException {
    Path file = origin.plans().resolve("holdfast.version");
    for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
      Files.writeString(file, "\ufeff 042\t\r\n\r\n", charset);
      assertThat(read(origin.plans())).containsOnly("#42");
      assertThat(PlanCheck.of(PlanSource.of(origin.plans())).errors()).isEmpty();
    }
    for (String bad :
        List.of(
            "",
            "0",
            "-1",
            "+1",
            "1.2",
            "1\n2",
            "9223372036854775808",
            "1" + " ".repeat(2000) + "2")) {
      Files.writeString(file, bad);
      assertThat(PlanCheck.of(PlanSource.of(origin.plans())).errors())
          .map(PlanProblem::file)
          .containsExactly(file.toString());
      assertThat(read(origin.plans()).getFirst())
          .startsWith(file + ": it must contain only a whole number");
    }
    assertThat(
            read(
                new PlanSource(
                    origin.plans(),
                    temporary,
                    OptionalInt.empty(),
                    false,
                    false,
                    OptionalLong.of(9))))
        .containsOnly("#9");
  }

  @Test
  void numberWaitsWhileGitWritesTheFilesBesideIt() throws IOException {
    origin.write("plans/holdfast.version", "2").write(".git/index.lock", "");
    assertThat(read(origin.plans()).getFirst()).contains("git is changing the files");
  }

  @Test
  void commitAfterTheReadingIsNotThatOfTheContents() throws IOException {
    PlanDirectory directory = PlanDirectory.of(PlanSource.of(origin.plans()));
    directory.read();
    origin.write(A, entry("www", 2)).commit("two");
    try (FilesCheckout checkout = FilesCheckout.of(directory, (_, _, _, _) -> false)) {
      assertThat(text(checkout.zones().get(DomainName.of("a.example"))))
          .contains("changed while they were read");
    }
  }
}
