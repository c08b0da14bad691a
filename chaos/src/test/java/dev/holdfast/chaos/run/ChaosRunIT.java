package dev.holdfast.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.holdfast.chaos.fault.outside.ProviderFault;
import dev.holdfast.testing.TestSize;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A real cluster in its own namespaces keeps every promise under a few faults, and the report
/// shows that they happened.
class ChaosRunIT {

  private static final List<String> FAULTS =
      TestSize.choose(
          List.of("replace-node", "kill-leader", "cut-one-way", "hold-enactor", "hold-plan"),
          List.of(
              "power-cut-all",
              "replace-node",
              "kill-leader",
              "cut-one-way",
              "hold-enactor",
              "hold-planner",
              "hold-plan",
              "old-clone"));
  private static final long SEED = 3;

  @TempDir private Path directory;

  @Test
  @Tag("long")
  void everyCheckHoldsAndEachFaultHappened() throws Exception {
    RunOptions options =
        new RunOptions(
            SEED,
            Duration.ofSeconds(TestSize.choose(46, 74)),
            FAULTS,
            directory.resolve("run.html"),
            false,
            true,
            false,
            Optional.empty());
    List<String> lines = new ArrayList<>();

    boolean passed = ChaosRun.run(options, lines::add);

    String all = String.join("\n", lines);
    System.out.println(all);
    JsonObject json =
        JsonParser.parseString(Files.readString(RunOptions.jsonBeside(options.report())))
            .getAsJsonObject();
    assertThat(passed).as(all).isTrue();
    assertThat(json.get("passed").getAsBoolean()).isTrue();
    assertThat(strings(json, "faults", "name")).containsExactlyInAnyOrderElementsOf(FAULTS);
    assertThat(strings(json, "faults", "where")).doesNotContain("");
    assertThat(strings(json, "checks", "name"))
        .containsExactly(
            "log witness",
            "search",
            "watches",
            "sessions",
            "state sums",
            "DNS answers",
            "commits",
            "DNSSEC",
            "audit log",
            "equal states",
            "convergence",
            "traces",
            "consensus",
            "enough happened");
    assertThat(options.report()).content().contains("Every check held.").contains(FAULTS);
  }

  @Test
  @Tag("full-only")
  void aRegionAndAStagedZoneKeepTheirPromisesWhileEnactorsAreLateAndLeadersDie() throws Exception {
    RunOptions options =
        new RunOptions(
            SEED,
            Duration.ofSeconds(60),
            List.of("hold-enactor", "kill-leader", "hand-over", "duplicate-enactor"),
            directory.resolve("run.html"),
            true,
            false,
            true,
            Optional.empty());
    List<String> lines = new ArrayList<>();

    assertThat(ChaosRun.run(options, lines::add)).as(String.join("\n", lines)).isTrue();
    assertThat(lines).anyMatch(line -> line.contains("completed roll-outs"));
  }

  /// It needs `named` on the PATH. Each fault ends only when the server has a newer plan.
  @Test
  @Tag("full-only")
  void anotherDnsServerIsCurrentAfterEachOfItsFaults() throws Exception {
    RunOptions options =
        new RunOptions(
            5,
            Duration.ofSeconds(50),
            Stream.of(ProviderFault.Kind.values())
                .map(ProviderFault::new)
                .map(ProviderFault::name)
                .toList(),
            directory.resolve("run.html"),
            false,
            false,
            false,
            Optional.empty());
    List<String> lines = new ArrayList<>();

    boolean passed = ChaosRun.run(options, lines::add);

    assertThat(passed).as(String.join("\n", lines)).isTrue();
    assertThat(lines).anyMatch(line -> line.contains("outside server"));
  }

  /// The fault itself measures how long the node takes to be current again.
  @Test
  @Tag("full-only")
  void aNodeIsCurrentSoonAfterTwoMinutesOfLostPackets() throws Exception {
    RunOptions options =
        new RunOptions(
            5,
            Duration.ofSeconds(140),
            List.of("cut-two-minutes"),
            directory.resolve("run.html"),
            false,
            false,
            false,
            Optional.empty());
    List<String> lines = new ArrayList<>();

    assertThat(ChaosRun.run(options, lines::add)).as(String.join("\n", lines)).isTrue();

    assertThat(lines).anyMatch(line -> line.contains("answered like the others"));
  }

  /// A joining node has no log yet that a fault could damage.
  @Test
  @Tag("full-only")
  void aNodeIsReplacedWhileOtherFaultsDamageLogs() throws Exception {
    RunOptions options =
        new RunOptions(
            1,
            Duration.ofSeconds(100),
            List.of("replace-node", "damaged-log"),
            directory.resolve("run.html"),
            false,
            false,
            false,
            Optional.empty());
    List<String> lines = new ArrayList<>();

    assertThat(ChaosRun.run(options, lines::add)).as(String.join("\n", lines)).isTrue();
  }

  /// Each of the four segments starts all clients anew, and is judged from a checkpoint.
  @Test
  @Tag("full-only")
  void aSoakRunJudgesEverySegmentAndMeasuresProcessesThatLast() throws Exception {
    RunOptions options =
        new RunOptions(
            1,
            Duration.ofSeconds(84),
            List.of("replace-node", "target-down"),
            directory.resolve("run.html"),
            true,
            true,
            true,
            true,
            Optional.of(Duration.ofSeconds(21)),
            Optional.empty());
    List<String> lines = new ArrayList<>();

    assertThat(ChaosRun.run(options, lines::add)).as(String.join("\n", lines)).isTrue();
    assertThat(options.report())
        .content()
        .contains(
            "4 segments checked",
            "12 samples, 3 processes compared",
            "3 refusals",
            "heap after collection");
  }

  private static List<String> strings(JsonObject json, String list, String member) {
    return json.getAsJsonArray(list).asList().stream()
        .map(JsonElement::getAsJsonObject)
        .map(each -> each.get(member).getAsString())
        .toList();
  }
}
