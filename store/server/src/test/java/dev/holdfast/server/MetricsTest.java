package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Duration;
import dev.holdfast.v1.BackendReport;
import dev.holdfast.v1.BackendServiceGrpc;
import dev.holdfast.v1.FreezeRequest;
import dev.holdfast.v1.FreezeServiceGrpc;
import dev.holdfast.v1.GateKind;
import dev.holdfast.v1.PlannerServiceGrpc;
import dev.holdfast.v1.RecordSetServiceGrpc;
import dev.holdfast.v1.ReportEnactmentRequest;
import dev.holdfast.v1.ReportPlannerRequest;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.RollOutServiceGrpc;
import dev.holdfast.v1.SetRollOutPolicyRequest;
import dev.holdfast.v1.UpdateBackendsRequest;
import dev.holdfast.v1.WatchRecordSetsRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: a node exports its metrics under the documented names.
class MetricsTest {

  private static final PageTable DOCUMENTED =
      new PageTable(
          Path.of("../../docs/reference/metrics.md"), "| name | type | labels | meaning |");
  private static final Pattern LABEL = Pattern.compile("([a-z]+)=\"");

  @RegisterExtension private final OneNode one = new OneNode(TestCertificates.create()::protect);

  private String scrape() {
    return one.node().currentMetrics();
  }

  private long sequence() {
    return one.replica().applied().state().audit().last();
  }

  private void useEverything() {
    Planner planner = one.planner();
    long zone = planner.importZone(address("api.example.", "192.0.2.1"));
    long plan = planner.seal(address("api.example.", "192.0.2.2"));
    planner.enactAll(plan);
    Failures.refusal(() -> planner.enactAll(zone));
    one.node().dig().ask("api.example.", "A");
    Updater.withNewKey(one.node(), "dhcp").send(one.node(), Updater.delete("api.example."));
    var stages = SetRollOutPolicyRequest.newBuilder().setZone("example.");
    stages
        .getPolicyBuilder()
        .addStagePercents(100)
        .setGate(GateKind.GATE_KIND_APPROVAL)
        .getWaitBuilder()
        .setSeconds(1);
    RollOutServiceGrpc.newBlockingStub(one.node().channel()).setRollOutPolicy(stages.build());
    PlannerServiceGrpc.newBlockingStub(one.node().channel())
        .reportPlanner(ReportPlannerRequest.newBuilder().setPlanner("planner-1").build());
    one.node()
        .targets()
        .reportEnactment(
            ReportEnactmentRequest.newBuilder()
                .setTarget("edge-1")
                .setGeneration(plan)
                .addEndpoints("api.example.")
                .setDelay(Duration.newBuilder().setSeconds(34))
                .build());
  }

  @Test
  void countsCallsRefusalsAndQueries() {
    useEverything();

    assertThat(scrape())
        .containsPattern(
            "holdfast_grpc_calls_seconds_count\\{code=\"OK\",method=\"OpenPlan\",service=\"holdfast.v1.PlanService\"}"
                + " 2")
        .containsPattern(
            "holdfast_grpc_calls_seconds_count\\{code=\"FAILED_PRECONDITION\",method=\"EnactPlan\",service=\"holdfast.v1.PlanService\"}"
                + " 1")
        .contains("holdfast_refusals_total{rule=\"stale-generation\"} ")
        .containsPattern(
            "holdfast_dns_replies_seconds_count\\{rcode=\"(NOERROR|SERVFAIL)\",transport=\"udp\"}"
                + " 1")
        .contains("holdfast_role{role=\"leader\"} 1.0")
        .contains("holdfast_target_delay_seconds_sum{target=\"edge-1\"} 34.0")
        .contains(
            "holdfast_revision %.1f".formatted((double) one.replica().applied().state().revision()))
        .contains("holdfast_audit_sequence %.1f".formatted((double) sequence()))
        .contains("holdfast_staged_octets", "holdfast_open_plans 0.0", "holdfast_claims 0.0")
        .contains(
            "holdfast_grpc_failed_total 0.0", "holdfast_dns_failed_total{transport=\"udp\"} 0.0")
        .contains("jvm_memory_used_bytes");
  }

  @Test
  void measuresWaitingPlansAndFreezes() {
    Planner planner = one.planner();
    planner.importZone(address("api.example.", "192.0.2.1"));
    assertThat(scrape())
        .contains("holdfast_plan_waiting_seconds 0.0", "holdfast_freezes{scope=\"endpoint\"} 0.0");

    long plan = planner.seal(address("api.example.", "192.0.2.2"));
    FreezeServiceGrpc.newBlockingStub(one.node().channel())
        .freeze(
            FreezeRequest.newBuilder()
                .setHeader(RequestHeader.newBuilder().setReason("a test needs it"))
                .addEndpoints("other.example.")
                .build());
    assertThat(scrape())
        .containsPattern("holdfast_plan_waiting_seconds (?!0\\.0\\n)")
        .contains("holdfast_freezes{scope=\"endpoint\"} 1.0");

    planner.enactAll(plan);
    assertThat(scrape()).contains("holdfast_plan_waiting_seconds 0.0");
  }

  @Test
  void countsBackendsAsTheirReportsChange() {
    var backends = BackendServiceGrpc.newBlockingStub(one.node().channel());
    var first = UpdateBackendsRequest.newBuilder().setPlanner("first").build();
    var web = BackendReport.newBuilder().setCheck("web");
    var api = BackendReport.newBuilder().setCheck("api");
    backends.updateBackends(
        first.toBuilder().addBackends(web.clone().setProblem("refused")).addBackends(api).build());
    assertThat(scrape()).contains("holdfast_backends 2.0", "holdfast_backends_down 1.0");

    backends.updateBackends(first.toBuilder().setPlanner("second").addBackends(web).build());
    assertThat(scrape())
        .contains(
            "holdfast_backends 2.0",
            "holdfast_backends_down 0.0",
            "holdfast_backends_disputed 1.0");

    backends.updateBackends(first.toBuilder().addRemoved("web").addRemoved("api").build());
    assertThat(scrape())
        .contains(
            "holdfast_backends 1.0",
            "holdfast_backends_disputed 0.0",
            "holdfast_reporting_planners 1.0");
  }

  @Test
  void measuresLogMemoryAndVersion() {
    useEverything();

    assertThat(scrape())
        .containsPattern("holdfast_log_sync_seconds (?!0\\.0\\n|NaN)")
        .containsPattern("process_resident_memory_bytes [1-9]")
        .containsPattern("holdfast_build_info\\{version=\"[0-9]");
  }

  @Test
  void aCancelledWatchIsCountedAndFreesItsPlace() throws Exception {
    var watch =
        RecordSetServiceGrpc.newBlockingV2Stub(one.node().channel())
            .watchRecordSets(WatchRecordSetsRequest.getDefaultInstance());
    watch.read();
    assertThat(scrape()).contains("holdfast_grpc_open_streams{lane=\"reads\"} 1.0");

    watch.cancel("enough", null);

    await()
        .atMost(1, TimeUnit.MINUTES)
        .untilAsserted(() ->
            assertThat(scrape())
                .contains("holdfast_grpc_open_streams{lane=\"reads\"} 0.0")
                .contains("{code=\"CANCELLED\",method=\"WatchRecordSets\""));
  }

  @Test
  void theReferenceListsEveryMetric() throws IOException {
    useEverything();
    PooledNames names = new PooledNames(one);
    names.down("192.0.2.1");
    names.enact(PooledNames.pooled("web.example.", "192.0.2.1"));
    names.awaitMetric("holdfast_condition_names.*");
    List<String> lines = scrape().lines().toList();
    Map<String, String> types = comments("TYPE", lines);
    List<String> rows =
        comments("HELP", lines).entrySet().stream()
            .filter(help -> !help.getKey().endsWith("_max"))
            .map(help ->
                "| `%s` | %s | %s | %s. |"
                    .formatted(
                        help.getKey(),
                        types.get(help.getKey()),
                        labels(help.getKey(), lines),
                        help.getValue()))
            .toList();

    DOCUMENTED.assertHasRows(rows);
  }

  /// The texts of the lines `# KIND metric text`, sorted by metric.
  private static Map<String, String> comments(String kind, List<String> lines) {
    Map<String, String> texts = new TreeMap<>();
    lines.stream()
        .filter(line -> line.startsWith("# %s holdfast_".formatted(kind)))
        .map(line -> line.split(" ", 4))
        .forEach(words -> texts.put(words[2], words[3]));
    return texts;
  }

  private static String labels(String metric, List<String> lines) {
    return lines.stream()
        .filter(line -> line.matches(metric + "(_count)?\\{.*"))
        .flatMap(line -> LABEL.matcher(line).results().map(label -> "`" + label.group(1) + "`"))
        .distinct()
        .collect(Collectors.joining(", "));
  }

  @Test
  void countsDnsRepliesByZone() {
    one.planner().importZone(address("api.example.", "192.0.2.1"));
    for (String name :
        List.of("api.example.", "API.example.", "missing.example.", "api.invalid.")) {
      one.node().dig().ask(name, "A");
    }

    assertThat(scrape())
        .contains(
            "holdfast_dns_zone_queries_total{rcode=\"NOERROR\",zone=\"example.\"} 2.0",
            "holdfast_dns_zone_queries_total{rcode=\"NXDOMAIN\",zone=\"example.\"} 1.0",
            "holdfast_dns_zone_queries_total{rcode=\"REFUSED\",zone=\"other\"}");
  }
}
