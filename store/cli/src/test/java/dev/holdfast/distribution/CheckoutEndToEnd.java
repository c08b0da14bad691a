package dev.holdfast.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.process.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: in a fresh copy of the sources, `./holdfast` builds only what each command needs.
@Tag("full-only")
class CheckoutEndToEnd {

  @TempDir Path tree;

  @Test
  void buildsTheProductThenTheAdditionsAndNothingForAnEditedSpecification() throws Exception {
    copySources();
    Path distribution = tree.resolve(Script.tree().relativize(Distribution.DIRECTORY));

    assertThat(run(0, "config", "keys").out()).contains("dns.threads");
    assertThat(jars(distribution, "lib")).isEqualTo(jars(Distribution.DIRECTORY, "lib"));
    assertThat(tree.resolve("chaos/target")).doesNotExist();
    assertThat(run(0, "up", "--help").err()).doesNotContain("built holdfast");

    Path cache = Files.createDirectories(distribution.resolve("cache"));
    Path jar = distribution.resolve("lib").resolve(jars(distribution, "lib").getFirst());
    Object written = Files.getAttribute(jar, "unix:ctime");
    assertThat(run(0, "check", "Returns").err()).contains("built holdfast");
    assertThat(jars(distribution, "lib/verification"))
        .isEqualTo(jars(Distribution.DIRECTORY, "lib/verification"));
    assertThat(run(0, "--help").out()).contains("incident");
    assertThat(Files.getAttribute(jar, "unix:ctime")).isEqualTo(written);
    assertThat(cache).exists();

    checkEditedSpecification();
  }

  private void checkEditedSpecification() throws Exception {
    Path module = tree.resolve("spec/tla/core/Holdfast.tla");
    Files.writeString(
        module,
        Files.readString(module).replaceFirst("(?m)^PassesFence\\(.*\\) ==", "$0 TRUE \\\\/"));
    Files.copy(
        module.resolveSibling("models/Holdfast.cfg"),
        module.resolveSibling("models/Holdfast_mine.cfg"));

    for (String name : List.of("spec/tla/core/Holdfast.tla", "Holdfast.cfg")) {
      Script.Run run = run(1, "check", name);
      assertThat(run.err()).doesNotContain("built holdfast");
      assertThat(run.out())
          .containsSubsequence("FAILED", "EnactPlan", "Broken: ", "not the expected result");
    }
    assertThat(run(1, "check", "Holdfast_mine.cfg").out()).contains("Broken: ");
    assertThat(run(0, "check", "spec/tla/core/models/Incident_backward.cfg").out())
        .contains("This is the expected result.")
        .doesNotContain("Broken: ");
  }

  private Script.Run run(int exitCode, String... arguments) throws Exception {
    Script.Run run =
        Script.at(tree.resolve("holdfast"))
            .in(tree)
            .with("MAVEN_OPTS", "")
            .with("HOLDFAST_SPEC", "")
            // The other tests need the second CPU.
            .with("MAVEN_ARGS", "--threads=1")
            .run(arguments);
    assertThat(run.exitCode()).as("%s", run).isEqualTo(exitCode);
    return run;
  }

  private void copySources() throws Exception {
    String files =
        Program.of("git", "ls-files", "-z", "--cached", "--others", "--exclude-standard")
            .in(Script.tree())
            .output();
    for (String file : files.split("\0")) {
      Path source = Script.tree().resolve(file);
      if (Files.isRegularFile(source) && !file.contains("/src/test/")) {
        Files.createDirectories(tree.resolve(file).getParent());
        Files.copy(source, tree.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }

  private static List<Path> jars(Path distribution, String directory) throws IOException {
    try (var files = Files.list(distribution.resolve(directory))) {
      return files
          .map(Path::getFileName)
          .filter(it -> it.toString().endsWith(".jar"))
          .sorted()
          .toList();
    }
  }
}
