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
import java.nio.file.StandardOpenOption;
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
/// The directory `released` has the union of the surfaces of all releases. Each line stands once,
/// below the commit of the first release that had it. The exception is `demands.txt`: it has what a
/// command has required in every release that had the command. With `-Dgolden.rewrite=true`, this
/// test adds the present surface if `.ci/releases` has a new commit.
class ReleasedSurfaceTest {

  private static final String HEADING = "# ";
  private static final Path TREE = Path.of("../..");
  private static final Path RELEASED = Path.of("src/test/resources/dev/holdfast/cli/released");

  private static Map<String, SortedSet<String>> today;
  private static List<String> releases;

  @TempDir Path directory;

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
    releases = Files.readAllLines(TREE.resolve(".ci/releases"));
    if (Boolean.getBoolean("golden.rewrite") && !recordedReleases().contains(releases.getLast())) {
      addRelease(releases.getLast());
    }
  }

  /// Removes no released line and accepts no new demand, so that it cannot hide a failure.
  private static void addRelease(String commit) throws IOException {
    List<String> forbidden = newDemandsOfReleasedCommands();
    for (var file : today.entrySet()) {
      Path path = RELEASED.resolve(file.getKey());
      SortedSet<String> lines = new TreeSet<>(file.getValue());
      if (file.getKey().equals("demands.txt")) {
        forbidden.forEach(lines::remove);
        Files.write(path, lines);
      } else {
        released(file.getKey()).forEach(lines::remove);
        Files.write(path, List.of(HEADING + commit), StandardOpenOption.APPEND);
        Files.write(path, lines, StandardOpenOption.APPEND);
      }
    }
  }

  private static List<String> recordedReleases() throws IOException {
    return Files.readAllLines(RELEASED.resolve("api.txt")).stream()
        .filter(line -> line.startsWith(HEADING))
        .map(line -> line.substring(HEADING.length()))
        .toList();
  }

  private static List<String> released(String file) throws IOException {
    List<String> lines =
        Files.readAllLines(RELEASED.resolve(file)).stream()
            .filter(line -> !line.startsWith(HEADING))
            .toList();
    assertThat(lines).as(file).isNotEmpty();
    return lines;
  }

  private static List<String> newDemandsOfReleasedCommands() throws IOException {
    List<String> commands = released("commands.txt");
    List<String> demands = released("demands.txt");
    return today.get("demands.txt").stream()
        .filter(line -> commands.contains(line.substring(0, line.indexOf(": "))))
        .filter(line -> !demands.contains(line))
        .toList();
  }

  private static void keeps(String file) throws IOException {
    assertThat(released(file)).filteredOn(line -> !today.get(file).contains(line)).isEmpty();
  }

  /// They bind-mount this path, so without it they could not start again after `git pull`.
  @Test
  void theContainersOfReleaseFiveFindTheirSettingsInAClone() {
    assertThat(TREE.resolve("docs/deploy/compose-node.yaml"))
        .hasSameTextualContentAs(TREE.resolve("docs/deploy/config/node.yaml"));
  }

  @Test
  void unionContainsEveryRelease() throws IOException {
    assertThat(recordedReleases())
        .as("after a release, run this test with -Dgolden.rewrite=true")
        .isEqualTo(releases);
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
    assertThat(newDemandsOfReleasedCommands()).isEmpty();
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
            directory.resolve("n1.yaml"),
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
