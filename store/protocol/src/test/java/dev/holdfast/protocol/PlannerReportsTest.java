package dev.holdfast.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.drift.Drift;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.record.DomainName;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Goal: the report of a planner stays until its zones have another planner, and all reports
/// together stay within their limits. The script `golden/planners.txt` shows the usual course.
class PlannerReportsTest {
  private static final DomainName EU = DomainName.of("eu.example.");
  private static final DomainName API = DomainName.of("api.eu.example.");
  private static final PlannerStatus.Summary FINE = new PlannerStatus.Summary("", 0, 0);

  private final StoreFixture store = new StoreFixture();

  @Test
  void aFullReportReplacesTheLastOneAndKeepsTheTimeOfWhatLasts() {
    store.apply(whole("bad file", API, EU));
    Instant first = store.state().clock();
    store.pass(Duration.ofSeconds(20));

    store.apply(whole("another bad file", API));

    assertThat(status().names()).containsOnlyKeys(API);
    assertThat(status().names().get(API).since()).isEqualTo(first);
    assertThat(status().zones().get(EU))
        .isEqualTo(new PlannerStatus.ZoneFiles("another bad file", first, Optional.empty()));
  }

  @Test
  void aProblemThatReturnsHasANewTime() {
    store.apply(whole("bad file", API));
    store.apply(whole(""));
    store.pass(Duration.ofSeconds(20));

    store.apply(whole("bad file", API));

    assertThat(List.of(status().zones().get(EU).since(), status().names().get(API).since()))
        .containsOnly(store.state().clock());
  }

  @Test
  void aPartRemovesZonesThatHaveNoFilesAnyMore() {
    store.apply(zones("planner-1", "eu.example.", "us.example."));

    store.apply(
        new Command.ReportPlanner(
            "planner-1", FINE, true, List.of(), List.of(EU), List.of(), List.of()));

    assertThat(status().zones()).containsOnlyKeys(DomainName.of("us.example."));
  }

  @Test
  void aPlannerIsReplacedOnlyOnceItIsSilent() {
    store.apply(zones("planner-1", "eu.example."));
    store.pass(PlannerStatus.SILENT_AFTER.minusSeconds(1));
    store.apply(zones("planner-2", "eu.example."));
    assertThat(planners()).containsExactly("planner-1", "planner-2");

    store.pass(Duration.ofSeconds(1));
    store.apply(zones("planner-2", "eu.example."));

    assertThat(planners()).containsExactly("planner-2");
  }

  @Test
  void aPlannerWithoutTheRoleForAZoneDoesNotEndTheAlertOfAnotherCaller() {
    store.apply(
        new Command.GrantRole(
            new Grant(new Principal("root"), Role.ADMIN, new Scope.WholeStore())));
    store.apply(
        new Command.GrantRole(new Grant(new Principal("ada"), Role.PLANNER, new Scope.Suffix(EU))));
    store.apply(
        new Command.GrantRole(
            new Grant(new Principal("bob"), Role.PLANNER, new Scope.Suffix(API))));
    store.apply("root", "", new Command.EnableAccess());
    store.apply("root", "", zones("old (root)", "eu.example."));
    store.pass(PlannerStatus.SILENT_AFTER);

    store.apply("bob", "", zones("new (bob)", "eu.example."));
    assertThat(planners()).containsExactly("new (bob)", "old (root)");

    store.apply("ada", "", zones("new (ada)", "eu.example."));
    assertThat(planners()).containsExactly("new (ada)", "new (bob)");
  }

  @Test
  void atTheLimitTheLongestSilentPlannerMakesRoom() {
    store.limit(Limit.REPORTING_PLANNERS, 2);
    store.apply(zones("planner-2", "two.example."));
    store.pass(Duration.ofSeconds(1));
    store.apply(zones("planner-1", "one.example."));
    Command third = zones("planner-3", "three.example.");
    assertThat(store.refusals(third)).containsExactly("too-many-planner-reports the store");

    store.pass(PlannerStatus.SILENT_AFTER);

    assertThat(store.refusals(third)).isEmpty();
    assertThat(planners()).containsExactly("planner-1", "planner-3");
  }

  @Test
  void refusesAReportAboveTheLimitOfEntriesAndKeepsTheLastOne() {
    store.limit(Limit.PLANNER_ENTRIES, 2);
    assertThat(store.refusals(whole("", API))).isEmpty();

    assertThat(store.refusals(whole("", API, EU)))
        .containsExactly("too-many-planner-reports the store");

    assertThat(status().names()).containsOnlyKeys(API);
  }

  @Test
  void theAuditLogHasTheRemovalOfAReportButNoReport() {
    store.apply(whole("", API));
    assertThat(store.state().audit().entries()).isEmpty();

    store.apply(new Command.ForgetPlanner("planner-1"));

    assertThat(store.state().audit().entries()).hasSize(1);
  }

  @Test
  void aTextIsCutToOneLine() {
    String detail = new Drift(Drift.Cause.FILE_ERROR, "a\nb\033" + "c".repeat(600)).detail();

    assertThat(detail).startsWith("a b c").hasSize(Drift.TEXT_CHARACTERS);
  }

  private PlannerStatus status() {
    return store.state().planners().byKey().get("planner-1");
  }

  private Set<String> planners() {
    return store.state().planners().byKey().keySet();
  }

  /// The full report of `planner-1`, which has the zone `eu.example.`
  private static Command whole(String problem, DomainName... drifting) {
    Drift drift = new Drift(Drift.Cause.CHANGED_BY_HAND, "");
    return new Command.ReportPlanner(
        "planner-1",
        FINE,
        false,
        List.of(new Command.ReportedZone(EU, problem)),
        List.of(),
        Arrays.stream(drifting).map(owner -> new Command.ReportedDrift(owner, drift)).toList(),
        List.of());
  }

  private static Command zones(String planner, String... zones) {
    return new Command.ReportPlanner(
        planner,
        FINE,
        false,
        Arrays.stream(zones)
            .map(zone -> new Command.ReportedZone(DomainName.of(zone), ""))
            .toList(),
        List.of(),
        List.of(),
        List.of());
  }
}
