package dev.holdfast.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.backend.PlannerReport;
import dev.holdfast.backend.Votes;
import dev.holdfast.protocol.reports.BackendHealth;
import dev.holdfast.protocol.state.Backend;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BackendReportsTest {

  private final StoreFixture store = new StoreFixture();

  @Test
  void backendIsDownOnlyIfMostPlannersThatCheckItReportSo() {
    report("planner-1", "web=timeout");
    assertThat(isDown("web")).isTrue();
    report("planner-2", "web=");
    assertThat(isDown("web")).isFalse();
    report("planner-3", "web=timeout", "api=");
    assertThat(isDown("web")).isTrue();
    report("planner-4", "api=refused");
    assertThat(isDown("web")).isTrue();
    assertThat(isDown("api")).isFalse();
    assertThat(isDown("unknown")).isFalse();
  }

  @Test
  void reportCountsUntilItExpires() {
    report("planner-1", "web=timeout");
    store.pass(PlannerReport.VALID_FOR.minusSeconds(1));
    report("planner-2", "web=");
    assertThat(isDown("web")).isFalse();
    report("planner-3", "web=timeout");
    assertThat(isDown("web")).isTrue();
    store.pass(Duration.ofSeconds(1));
    report("planner-2", "web=");
    assertThat(isDown("web")).isFalse();
    assertThat(store.state().backends().byPlanner()).containsOnlyKeys("planner-2", "planner-3");
  }

  @Test
  void storesTheTimeWhenABackendWentUpOrDown() {
    report("planner-1", "web=timeout");
    Instant first = store.state().clock();
    store.pass(Duration.ofSeconds(20));
    report("planner-1", "web=refused");
    assertThat(since("web")).isEqualTo(first);
    store.pass(Duration.ofSeconds(20));
    report("planner-1", "web=");
    assertThat(since("web")).isEqualTo(store.state().clock());
  }

  @Test
  void auditLogHasOnlyReportsOfBackendsThatWentUpOrDown() {
    report("planner-1", "web=");
    report("planner-1", "web=timeout");
    report("planner-1", "web=refused");
    report("planner-1", "web=");
    assertThat(store.state().audit().entries().values()).hasSize(2);
  }

  @Test
  void refusesPlannersAboveLimitUntilReportsExpire() {
    store.limit(Limit.PLANNERS, 1);
    report("planner-1", "web=");
    Backend backend = new Backend("web", "", List.of());
    Command second = new Command.ReportBackends("planner-2", List.of(backend));
    assertThat(store.refusals(second)).containsExactly("too-many-planners the store");
    store.pass(PlannerReport.VALID_FOR);
    assertThat(store.refusals(second)).isEmpty();
  }

  @Test
  void unchangedReportCountsAgainUntilItHasExpired() {
    Command unchanged = new Command.ReportBackends("planner-1", List.of(), true);
    report("planner-1", "web=timeout");
    store.pass(PlannerReport.VALID_FOR.minusSeconds(1));
    assertThat(store.refusals(unchanged)).isEmpty();
    store.pass(PlannerReport.VALID_FOR.minusSeconds(1));
    report("planner-2", "api=");
    assertThat(isDown("web")).isTrue();
    store.pass(Duration.ofSeconds(1));
    assertThat(store.refusals(unchanged)).containsExactly("no-backend-report planner planner-1");
  }

  @Test
  void usesTheWeightOfTheFirstPlannerThatReportsOne() {
    reportWeight("planner-1", 0);
    reportWeight("planner-3", 30);
    assertThat(votes("web").weight()).isEqualTo(30);
    reportWeight("planner-2", 20);
    assertThat(votes("web").weight()).isEqualTo(20);
  }

  private void reportWeight(String planner, int weight) {
    store.apply(
        new Command.ReportBackends(planner, List.of(new Backend("web", "", weight, List.of()))));
  }

  @Test
  void partChangesOnlyItsBackendsAndRenewsTheOthers() {
    report("planner-1", "web=timeout", "api=", "old=");
    store.pass(PlannerReport.VALID_FOR.minusSeconds(1));

    store.apply(part(List.of("old", "unknown"), "api=refused", "new="));
    store.pass(PlannerReport.VALID_FOR.minusSeconds(1));
    report("planner-2", "other=");

    assertThat(checks()).containsExactly("api", "new", "web");
    assertThat(List.of(isDown("api"), isDown("new"), isDown("web")))
        .containsExactly(true, false, true);
  }

  @Test
  void partDoesNotBringBackAnExpiredReport() {
    report("planner-1", "web=timeout");
    store.pass(PlannerReport.VALID_FOR);

    store.apply(part(List.of(), "api="));

    assertThat(checks()).containsExactly("api");
  }

  @Test
  void refusesAPartThatMakesTheReportTooLarge() {
    store.limit(Limit.CHECKS, 1);
    store.apply(part(List.of(), "web="));

    assertThat(store.refusals(part(List.of(), "api=")))
        .containsExactly("too-many-checks planner planner-1");
    assertThat(store.refusals(part(List.of("web"), "api="))).isEmpty();
  }

  @Test
  void rejectsAPartThatChangesAndRemovesOneBackend() {
    assertThatThrownBy(() -> part(List.of("web"), "web=")).hasMessageEndingWith("each once");
  }

  private Set<String> checks() {
    return store.state().backends().resultsOf("planner-1").keySet();
  }

  private static Command part(List<String> removed, String... backends) {
    return new Command.ReportBackends("planner-1", backends(backends), false, true, removed);
  }

  private static List<Backend> backends(String... backends) {
    return Arrays.stream(backends)
        .map(backend -> backend.split("=", -1))
        .map(parts -> new Backend(parts[0], parts[1], List.of("www main")))
        .toList();
  }

  @Test
  void plannerWithoutBackendsHasNoReport() {
    report("planner-1", "web=timeout");
    report("planner-1");
    assertThat(store.state().backends().byPlanner()).isEmpty();
  }

  @Test
  void rejectsReportsThatAreTooLarge() {
    assertThatThrownBy(() -> new Command.ReportBackends("", List.of()))
        .hasMessage(
            "the name of a planner has 0 characters; it must have 1 to 255, without control"
                + " characters");
    assertThatThrownBy(() -> report("planner-1", "web=", "web=timeout"))
        .hasMessage("a report has 2 backends; it must name at most 10000, each once");
    assertThatThrownBy(() -> report("planner-1", "web=" + "x".repeat(201)))
        .hasMessageStartingWith("the problem of a backend has 201 characters");
  }

  private Votes votes(String check) {
    return new BackendHealth(store.state(), store.state().clock()).votes(check);
  }

  private boolean isDown(String check) {
    return votes(check).isDown();
  }

  private Instant since(String check) {
    return store.state().backends().find("planner-1").orElseThrow().results().get(check).since();
  }

  /// @param backends check and problem of each
  private void report(String planner, String... backends) {
    Command report = new Command.ReportBackends(planner, backends(backends));
    assertThat(store.apply(report)).isInstanceOf(Outcome.BackendsReported.class);
  }
}
