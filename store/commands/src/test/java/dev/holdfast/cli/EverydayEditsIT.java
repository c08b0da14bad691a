package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.client.HoldfastClient;
import dev.holdfast.server.TestCluster;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.ListDriftRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: under the recommended guards, no everyday edit needs more than one command beside git, and
/// `holdfast drift` prints that command.
///
/// A real planner follows a repository, and a real enactor enacts its plans. The zone is small,
/// because a share of a zone is hardest to live with there.
@Tag("thorough")
class EverydayEditsIT {

  private static final String EU = "eu.example.";
  private static final String US = "us.example.";
  private static final Pattern PRINTED =
      Pattern.compile("'(holdfast (?:override grant|zone create) [^']*)'");

  @AutoClose private final TestCluster cluster = TestCluster.start();
  @AutoClose private final HoldfastClient client = cluster.client("test");
  private final ExecutorService agents = Executors.newVirtualThreadPerTaskExecutor();

  /// The type and the values that the files have for each name, such as `A 192.0.2.1`.
  private final Map<String, String> files = new TreeMap<>();

  private final Set<String> removed = new HashSet<>();
  private final List<String> edits = new ArrayList<>();
  private final List<String> neededCommand = new ArrayList<>();
  private PlanRepository repository;
  @TempDir Path directory;

  @AfterEach
  void stopAgents() {
    agents.shutdownNow();
    agents.close();
  }

  @Test
  void noneOfTwentyFiveEditsNeedsMoreThanTheOneCommandThatIsPrinted() throws Exception {
    start();

    edit("add a host", "build A 192.0.2.40");
    edit("add an alias", "docs CNAME www.eu.example.");
    edit("add an address", "www A 192.0.2.1 192.0.2.2 192.0.2.3");
    edit("remove that address", "www A 192.0.2.1 192.0.2.2");
    edit("give two hosts other addresses", "mail A 192.0.2.21", "vpn A 192.0.2.31");
    edit("revert that", "mail A 192.0.2.20", "vpn A 192.0.2.30");
    nextDay();
    edit("rename a host", "build", "ci A 192.0.2.40");
    edit("change a text", "note TXT second");
    edit("move a site of two addresses", "www A 198.51.100.1 198.51.100.2");
    edit("revert the move", "www A 192.0.2.1 192.0.2.2");
    edit("move another site", "api A 198.51.100.10 198.51.100.11");
    nextDay();
    edit("turn a host into an alias", "vpn CNAME mail.eu.example.");
    edit("turn an alias into a host", "docs A 192.0.2.50");
    edit("point an alias to a provider", "shop CNAME shops.example.net.");
    edit("delete an alias", "blog");
    edit("delete a text", "note");
    nextDay();
    edit("add a zone", "www.us.example. A 203.0.113.1", "api.us.example. A 203.0.113.2");
    edit("change the new zone", "www.us.example. A 203.0.113.3");
    edit("add three hosts", "a A 192.0.2.61", "b A 192.0.2.62", "c A 192.0.2.63");
    edit("move those three", "a A 192.0.2.71", "b A 192.0.2.72", "c A 192.0.2.73");
    edit("delete a host at once", "c nothing");
    nextDay();
    edit("replace one of two addresses", "api A 198.51.100.10 198.51.100.12");
    edit("replace the other one too", "api A 198.51.100.12 198.51.100.13");
    edit(
        "move most of the zone",
        "a A 203.0.113.61",
        "b A 203.0.113.62",
        "ci A 203.0.113.40",
        "docs A 203.0.113.50",
        "mail A 203.0.113.20",
        "www A 203.0.113.1 203.0.113.2");
    edit("add a host after the move", "status A 203.0.113.80");

    assertThat(edits).hasSize(25);
    assertThat(neededCommand)
        .containsExactly(
            "move a site of two addresses",
            "move another site",
            "turn an alias into a host",
            "add a zone",
            "delete a host at once",
            "replace the other one too",
            "move most of the zone");
    // The delay of retirement runs only after the leader has noticed that the head is fully
    // applied, so a day that is skipped before that does not count.
    await()
        .atMost(TestTimeouts.WAIT)
        .pollInterval(Duration.ofSeconds(2))
        .until(() -> {
          nextDay();
          return removed.stream().map(this::live).allMatch("nothing"::equals);
        });
  }

  private void start() throws Exception {
    run("holdfast zone create eu.example. --name-server ns1.example.net.");
    RecommendedZone.recommendedSettings().lines().forEach(this::run);
    repository = PlanRepository.init(directory.resolve("dns"));
    commit(
        "the first names",
        "www A 192.0.2.1 192.0.2.2",
        "api A 192.0.2.10 192.0.2.11",
        "mail A 192.0.2.20",
        "vpn A 192.0.2.30",
        "shop CNAME mail.eu.example.",
        "blog CNAME blogs.example.net.",
        "note TXT first");
    agents.execute(TestAgents.enactor(cluster));
    agents.execute(TestAgents.planner(cluster, repository));
    await().atMost(TestTimeouts.WAIT).until(this::isLive);
  }

  /// Commits the changes, and runs the command that `drift` prints if they do not go live.
  private void edit(String subject, String... changes) throws Exception {
    edits.add(subject);
    commit(subject, changes);
    await(subject).atMost(TestTimeouts.WAIT).until(() -> isLive() || isRefused());
    List<String> commands = isLive() ? List.of() : printed();
    if (!commands.isEmpty()) {
      assertThat(commands).as(subject).hasSize(1);
      neededCommand.add(subject);
      // The store's clock is days ahead, so it could take an id with today's date for an old one.
      run(filledIn(commands.getFirst()) + " --request-id edit-" + edits.size());
    }
    await(subject)
        .atMost(TestTimeouts.WAIT)
        .untilAsserted(() ->
            assertThat(files)
                .allSatisfy((name, wanted) -> assertThat(live(name)).isEqualTo(wanted)));
  }

  private static String filledIn(String command) {
    return command
        .replace("TEXT", "intended")
        .replace("ZONE", US)
        .replace("SERVER", "ns1.example.net.");
  }

  /// @param changes each a name with its new entry, or only a name, which then leaves the files
  private void commit(String subject, String... changes) throws Exception {
    for (String change : changes) {
      String[] parts = change.split(" ", 2);
      String name = parts[0].endsWith(".") ? parts[0] : parts[0] + "." + EU;
      if (parts.length == 1) {
        files.remove(name);
        removed.add(name);
      } else {
        files.put(name, parts[1]);
      }
    }
    for (String zone : List.of(EU, US)) {
      String entries =
          files.entrySet().stream()
              .filter(it -> it.getKey().endsWith(zone))
              .map(it -> it.getKey().replace("." + zone, ": ") + yaml(it.getValue()) + "\n")
              .collect(Collectors.joining());
      if (!entries.isEmpty()) {
        repository.write(zone, entries);
      }
    }
    repository.commit(subject);
  }

  private static String yaml(String entry) {
    String[] parts = entry.split(" ", 2);
    return switch (parts[0]) {
      case "nothing" -> "[]";
      case "A" -> "{type: A, ttl: 60, values: [%s]}".formatted(parts[1].replace(" ", ", "));
      default -> "{type: %s, ttl: 60, value: %s}".formatted(parts[0], parts[1]);
    };
  }

  /// Ends the windows of the guards and the delay of retirement.
  private void nextDay() {
    cluster.leader().skip(Duration.ofDays(1));
  }

  private boolean isLive() {
    return files.entrySet().stream().allMatch(it -> live(it.getKey()).equals(it.getValue()));
  }

  private String live(String name) {
    return client
        .recordSets()
        .read(GetRecordSetsRequest.newBuilder().addNames(name).build())
        .getEndpointsList()
        .stream()
        .flatMap(endpoint -> endpoint.getRecordSetsList().stream())
        .map(set -> set.getType() + " " + String.join(" ", set.getValuesList()).replace("\"", ""))
        .reduce((one, other) -> one + "; " + other)
        .orElse("nothing");
  }

  /// Asks the API, because a command line costs too much to be polled.
  private boolean isRefused() {
    return client.planners().drift(ListDriftRequest.getDefaultInstance()).getEntriesList().stream()
        .anyMatch(entry -> PRINTED.matcher(entry.getNextStep()).find());
  }

  private List<String> printed() {
    return PRINTED
        .matcher(run("holdfast drift").out())
        .results()
        .map(it -> it.group(1))
        .distinct()
        .toList();
  }

  private Cli run(String line) {
    return Cli.at(cluster.grpcAddresses(), RecommendedZone.arguments(line).toArray(String[]::new))
        .succeeded();
  }
}
