package dev.holdfast.upgrade;

import static dev.holdfast.upgrade.UpgradeEndToEnd.NEW;
import static dev.holdfast.upgrade.UpgradeEndToEnd.backend;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.lab.FreePorts;
import dev.holdfast.process.ChildProcess;
import dev.holdfast.v1.ConditionKind;
import dev.holdfast.v1.DrainResponse;
import dev.holdfast.v1.GetRecordSetsResponse;
import dev.holdfast.v1.GetRollOutResponse;
import dev.holdfast.v1.ListConditionsResponse;
import dev.holdfast.v1.ListDriftResponse;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.NameCondition;
import dev.holdfast.v1.RecordSet;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Goal: names at which an edit waits under release 0.2.0 fail over and are drained after the
/// upgrade, and the edit goes on waiting.
///
/// All names begin with the backends 2 and 3. Their labels say what the edit does.
@Tag("full-only")
class WaitingEditsUpgradeEndToEnd {

  private static final String ABORTED = "aborted.test.";
  private static final String STAGED = "staged.test.";
  private static final String GUARDED = "guarded.test.";

  /// Nothing holds the edit back here, and people change some names afterwards.
  private static final String BY_HAND = "by-hand.test.";

  private static final List<String> WAITING = List.of(ABORTED, STAGED, GUARDED);

  /// It is the first name of its zone, and fills the first stage.
  private static final String CANARY = "a-canary";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  private final int port = FreePorts.next();
  private final String unedited = pool("2", "3");
  private final Map<String, String> edits =
      Map.of(
          CANARY,
          pool("2", "4"),
          "added",
          pool("2", "3", "4"),
          "removed",
          pool("2"),
          "replaced",
          pool("4"),
          "ttl",
          unedited.replace("ttl: 5", "ttl: 6"),
          "weights",
          pool("2, weight: 3", "3", "4"),
          "rules",
          unedited
              .replace("pools: {", "pools: {office: {values: [{value: 127.0.0.4}]}, ")
              .replace("rules: [", "rules: [{pool: office, subnets: [10.0.0.0/8]}, "),
          "static",
          "{type: A, ttl: 5, value: 127.0.0.4}");

  /// The answers while all backends are healthy.
  private final Map<String, String> usual = new TreeMap<>();

  private MixedCluster cluster;
  private Api api;

  @Test
  void namesFailOverWhileTheirEditsWait() throws Exception {
    Path old = Release.V0_2.launcher();
    try (MixedCluster started = new MixedCluster(directory);
        ServerSocket _ = backend("127.0.0.2", port);
        ServerSocket _ = backend("127.0.0.4", port)) {
      cluster = started;
      api = cluster.first.api();
      try (ServerSocket _ = backend("127.0.0.3", port)) {
        List<ChildProcess> agents = startOldRelease(old);
        holdEditsBack();
        changeByHand();
        agents.forEach(cluster::stop);
        upgrade();
      }
      // No file has a check for a name that is about to become static.
      awaitAnswers(
          "a failure", name -> name.startsWith("static.") ? usual.get(name) : withoutThird(name));
      abort(STAGED);
      awaitAnswers(
          "an abort", name -> name.startsWith("static.") ? usual.get(name) : withoutThird(name));
      try (ServerSocket _ = backend("127.0.0.3", port)) {
        awaitAnswers("a recovery", usual::get);
        drainAndUndrain();
        takeEditsBack();
      }
      awaitAnswers("a failure without edits", this::withoutThird);
    }
  }

  private List<ChildProcess> startOldRelease(Path old) throws IOException {
    cluster.first.startAlone(old);
    for (String zone : List.of(ABORTED, STAGED, GUARDED, BY_HAND)) {
      api.call(
          "CreateZone",
          new Subjects(api, cluster.dnsAddress())
              .fill("name: '%s' $soa apex {$ns}".formatted(zone)));
      write(zone, _ -> unedited);
      edits.keySet().forEach(label -> usual.put(label + "." + zone, "2 3"));
    }
    List<ChildProcess> agents = startAgents(old);
    awaitAnswers("the first plans", usual::get);
    return agents;
  }

  private List<ChildProcess> startAgents(Path launcher) throws IOException {
    return List.of(
        cluster.start(
            "planner",
            cluster.command(launcher, "planner", "plans", "--name", "one", "--settle", "1s")),
        cluster.start("enactor", cluster.command(launcher, "enactor")));
  }

  private void holdEditsBack() throws IOException {
    // Release 0.2.0 plans a name once its backends have results. This edit brings the result of
    // backend 4, so that each of the other edits becomes one plan.
    write(BY_HAND, label -> label.equals(CANARY) ? edits.get(label) : unedited);
    usual.put(CANARY + "." + BY_HAND, "2 4");
    usual.remove("static." + BY_HAND);
    awaitAnswers("the edit that passes", usual::get);

    api.call(
        "SetGuards", "zone: '%s' settings {max_endpoints_changed_percent: 20}".formatted(GUARDED));
    write(GUARDED, edits::get);
    for (String zone : List.of(ABORTED, STAGED)) {
      api.call(
          "SetRollOutPolicy",
          "zone: '%s' policy {stage_percents: [1, 100] wait {seconds: 3600} gate: GATE_KIND_APPROVAL}"
              .formatted(zone));
      write(zone, edits::get);
      usual.put(CANARY + "." + zone, "2 4");
    }
    awaitAnswers("the first stages", usual::get);
    abort(ABORTED);
    for (String zone : List.of(ABORTED, GUARDED)) {
      cluster.until("all edits wait in " + zone, () -> driftCount(zone) == edits.size());
    }
  }

  private void abort(String zone) {
    var shown = (GetRollOutResponse) api.call("GetRollOut", "zone: '%s'".formatted(zone));
    api.call(
        "AbortRollOut", "zone: '%s' id: %d".formatted(zone, shown.getZone().getRollout().getId()));
    usual.put(CANARY + "." + zone, "2 3");
  }

  private void changeByHand() {
    api.call("RollBack", "endpoints: '%s.%s' leave_unfrozen: true".formatted(CANARY, BY_HAND));
    usual.put(CANARY + "." + BY_HAND, "2 3");
    String put = "record_sets {name: '%s." + BY_HAND + "' type: '%s' ttl_seconds: 5 values: [%s]}";
    api.call("PutRecordSets", put.formatted("rules", "TXT", "'note'"));
    api.call("PutRecordSets", put.formatted("added", "A", "'127.0.0.2', '127.0.0.3', '127.0.0.9'"));
    usual.put("added." + BY_HAND, "2 3 9");
    api.call("PutRecordSets", put.formatted("replaced", "A", "'127.0.0.9'"));
    usual.put("replaced." + BY_HAND, "9");
    awaitAnswers("the manual changes", usual::get);
  }

  private void upgrade() throws IOException {
    cluster.first.startAlone(NEW);
    cluster.awaitNewestFormat();
    cluster.untilAsserted(
        "names without a definition are listed",
        () ->
            assertThat(unchecked())
                .filteredOn(it -> !it.endsWith(BY_HAND))
                .hasSize(WAITING.size() * edits.size()));
    startAgents(NEW);
    cluster.untilAsserted(
        "all other names are checked",
        () ->
            assertThat(unchecked())
                .hasSameElementsAs(WAITING.stream().map("static."::concat).toList()));
    awaitAnswers("the upgrade", usual::get);
  }

  private void drainAndUndrain() {
    var drained = (DrainResponse) api.call("Drain", "networks: '127.0.0.3' scopes {store: true}");
    awaitAnswers("a drain", this::withoutThird);
    api.call("Undrain", "id: " + drained.getDrain().getId());
    awaitAnswers("the end of the drain", usual::get);
  }

  /// The files want what is live again, so neither the aborts nor the guard hold them back.
  private void takeEditsBack() throws IOException {
    for (String zone : WAITING) {
      write(zone, _ -> unedited);
    }
    for (String zone : WAITING) {
      cluster.until("nothing waits in " + zone, () -> driftCount(zone) == 0);
    }
    cluster.untilAsserted("all names are checked", () -> assertThat(unchecked()).isEmpty());
  }

  private int driftCount(String zone) {
    return ((ListDriftResponse) api.call("ListDrift", "zone: '%s'".formatted(zone)))
        .getEntriesCount();
  }

  private List<String> unchecked() {
    return ((ListConditionsResponse) api.call("ListConditions", ""))
        .getNamesList().stream()
            .filter(it -> it.getKind() == ConditionKind.CONDITION_KIND_UNCHECKED)
            .map(NameCondition::getName)
            .toList();
  }

  private String withoutThird(String name) {
    return usual.get(name).replace(" 3", "");
  }

  private void awaitAnswers(String after, UnaryOperator<String> expected) {
    String request =
        usual.keySet().stream().map("names: '%s' "::formatted).collect(Collectors.joining());
    cluster.untilAsserted(
        "the answers after " + after,
        () ->
            assertThat(
                    ((GetRecordSetsResponse) api.call("GetRecordSets", request)).getEndpointsList())
                .map(it -> it.getName() + " " + answer(it))
                .hasSameElementsAs(
                    usual.keySet().stream().map(it -> it + " " + expected.apply(it)).toList()));
  }

  /// The last octets of the addresses, or the whole record set if it has a trace of an edit.
  private static String answer(LiveEndpoint endpoint) {
    RecordSet set = endpoint.getRecordSets(0);
    return set.getTtlSeconds() == 5 && set.getWeightsCount() == 0 && set.getVariantsCount() == 0
        ? String.join(" ", set.getValuesList()).replace("127.0.0.", "")
        : set.toString();
  }

  private String pool(String... members) {
    return "{type: A, ttl: 5, value: 127.0.0.2, dynamic: {pools: {main: {values: %s}}, rules: [{pool: main}]}, octodns: {healthcheck: {protocol: TCP, port: %d}}, holdfast: {interval: 1s, rise: 1}}"
        .formatted(Stream.of(members).map("{value: 127.0.0.%s}"::formatted).toList(), port);
  }

  private void write(String zone, UnaryOperator<String> entryOfLabel) throws IOException {
    Files.move(
        Files.write(
            directory.resolve("draft"),
            edits.keySet().stream()
                .sorted()
                .map(it -> it + ": " + entryOfLabel.apply(it))
                .toList()),
        Files.createDirectories(directory.resolve("plans")).resolve(zone + "yaml"),
        StandardCopyOption.ATOMIC_MOVE);
  }
}
