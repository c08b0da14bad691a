package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.server.config.ConfigSources;
import dev.holdfast.server.config.EffectiveConfig;
import dev.holdfast.server.config.InvalidConfigException;
import dev.holdfast.server.config.Origin;
import dev.holdfast.server.config.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: whatever was written against a release keeps working.
///
/// The folder `released` has the surface of each commit in `.ci/releases`, and these files never
/// change. With `-Dgolden.rewrite=true`, this test writes the present surface for a commit that has
/// no folder yet.
class ReleasedSurfaceTest {

  private static final Path TREE = Path.of("../..");
  private static final Path RELEASED = Path.of("src/test/resources/dev/holdfast/cli/released");

  private static Map<String, SortedSet<String>> today;
  private static List<Path> releases;

  @TempDir Path folder;

  @BeforeAll
  static void readSurfaces() throws IOException {
    today =
        Map.of(
            "api.txt", Surface.api(),
            "client.txt", Surface.client(),
            "commands.txt", Surface.commands(),
            "demands.txt", Surface.demands(),
            "configuration.txt", Surface.configuration(),
            "metrics.txt", Surface.metrics(TREE.resolve("docs/reference/metrics.md")),
            "variables.txt", Surface.variables(TREE));
    releases =
        Files.readAllLines(TREE.resolve(".ci/releases")).stream()
            .map(commit -> RELEASED.resolve(commit.substring(0, 8)))
            .toList();
    Path last = releases.getLast();
    if (Boolean.getBoolean("golden.rewrite") && Files.notExists(last)) {
      Files.createDirectory(last);
      for (var file : today.entrySet()) {
        Files.write(last.resolve(file.getKey()), file.getValue());
      }
    }
  }

  /// The lines of `file` in all releases.
  private static SortedSet<String> released(String file) throws IOException {
    SortedSet<String> lines = new TreeSet<>();
    for (Path release : releases) {
      List<String> own = Files.readAllLines(release.resolve(file));
      assertThat(own).as("%s of %s", file, release).isNotEmpty();
      lines.addAll(own);
    }
    return lines;
  }

  private static void keeps(String file) throws IOException {
    assertThat(released(file)).filteredOn(line -> !today.get(file).contains(line)).isEmpty();
  }

  @Test
  void apiKeepsEveryMethodFieldAndValue() throws IOException {
    keeps("api.txt");
  }

  @Test
  void javaClientKeepsItsPublicMembers() throws IOException {
    keeps("client.txt");
  }

  @Test
  void commandsKeepTheirFlagsAndExitCodes() throws IOException {
    keeps("commands.txt");
  }

  @Test
  void releasedCommandsRequireNoNewOptions() throws IOException {
    for (Path release : releases) {
      List<String> known = Files.readAllLines(release.resolve("commands.txt"));
      assertThat(today.get("demands.txt"))
          .as("what the commands of %s require", release)
          .filteredOn(line -> known.contains(line.substring(0, line.indexOf(": "))))
          .isSubsetOf(Files.readAllLines(release.resolve("demands.txt")));
    }
  }

  @Test
  void configurationKeepsItsKeysAndDefaults() throws IOException {
    keeps("configuration.txt");
  }

  @Test
  void metricsKeepTheirNames() throws IOException {
    keeps("metrics.txt");
  }

  @Test
  void commandsKeepTheirEnvironmentVariables() throws IOException {
    keeps("variables.txt");
  }

  /// A node takes a variable for a mistake if it resembles a key, so a new key can break this.
  @Test
  void nodeIgnoresTheVariablesOfOtherCommands() throws IOException {
    List<Setting> usual = load(Map.of()).settings();
    for (String variable : today.get("variables.txt")) {
      assertThat(load(Map.of(variable, "x")).settings()).as(variable).isEqualTo(usual);
    }
  }

  @Test
  void everyReleasedKeyKeepsItsEnvironmentVariable() throws IOException {
    for (String line : released("configuration.txt")) {
      String key = line.substring(0, line.indexOf(": ")).replace("[]", "[0]");
      String variable =
          "HOLDFAST_" + key.replace("[0]", "_0").replace('.', '_').toUpperCase(Locale.ROOT);
      // One value cannot be valid for all keys. An error that names the key shows as much.
      try {
        assertThat(load(Map.of(variable, "x")).settings())
            .as(variable)
            .anyMatch(it -> it.key().equals(key) && it.origin() instanceof Origin.Variable);
      } catch (InvalidConfigException invalid) {
        assertThat(invalid.getMessage()).as(variable).doesNotContain("does not match a");
      }
    }
  }

  private EffectiveConfig load(Map<String, String> environment) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("n1.yaml"),
            """
            cluster: demo
            node: n1
            data: data
            members:
              - {id: n1, raft: 127.0.0.1:7101, grpc: 127.0.0.1:7201, dns: 127.0.0.1:5301, http: 127.0.0.1:7301}
            """);
    return EffectiveConfig.load(new ConfigSources(file, environment, List.of()));
  }
}
