package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static dev.holdfast.protocol.StoreFixture.only;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.access.Area;
import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.backend.BackendReports;
import dev.holdfast.backend.Reporter;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.drift.Orphans;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.guard.Retirement;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.reports.BackendHealth;
import dev.holdfast.protocol.state.Backend;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.PlannerScope;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.verdicts.ReporterRoles;
import dev.holdfast.record.DomainName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What a caller with a role over a part of the store may learn, and where its reports count.
class ScopedCallersTest {
  private final StoreFixture store = StoreFixture.withZone();

  ScopedCallersTest() {
    store.zone("eu.example.");
    grant("someone", Role.ADMIN, Scope.STORE);
    grant("eu", Role.PLANNER, new Scope.OneZone(DomainName.of("eu.example.")));
    grant("apps", Role.PLANNER, new Scope.Suffix(DomainName.of("apps.example.")));
    store.apply(new Command.EnableAccess());
  }

  @Test
  void aRefusalNamesOnlyAnAreaThatTheRequestHasNamed() {
    Command put = store.put("secret.example.", a(1));
    Command enact = store.enact(store.plan("secret.example.", only(a(1))), Command.Mode.ATOMIC);

    assertThat(disclosedArea(put)).contains(new Area.Name(DomainName.of("secret.example.")));
    assertThat(disclosedArea(enact)).isEmpty();
  }

  @Test
  void onlyAReaderOfTheWholeStoreGetsTheStoredTextOfARefusal() {
    store.apply(store.put("www.example.", a(1)));
    store.format(5);
    store.applyOnce("first", store.delete("www.example."));
    Outcome stored = store.applyOnce("first", store.delete("www.example."));

    assertThat(Permissions.disclosed(stored, store.state(), "someone")).isEqualTo(stored);
    assertThat(Permissions.disclosed(stored, store.state(), "eu").refusals())
        .containsExactly(new Refusal.Withheld("never-empty", "www.example."));
  }

  @ParameterizedTest
  @CsvSource({
    "eu, a.eu.example. b.eu.example.,",
    "eu, a.eu.example. www.example., www.example.",
    "eu, a.eu.example. b.eu.example.@example. c.eu.example., b.eu.example.@example.",
    "'', a.eu.example., a.eu.example."
  })
  void findsTheFirstOfManyNamesAtWhichARoleIsMissing(String caller, String names, String first) {
    SortedMap<DomainName, String> owners = new TreeMap<>();
    Stream.of(names.split(" ")).forEach(name -> owners.put(DomainName.ofEndpoint(name), name));
    var table = SortedTable.copyOf(owners);

    assertThat(
            Permissions.judge(store.state(), caller, Role.PLANNER, table)
                .flatMap(it -> ((Refusal.RoleMissing) it).area())
                .map(Area::toString))
        .isEqualTo(Optional.ofNullable(first));
    assertThat(Permissions.judge(store.state().withoutAccess(), caller, Role.PLANNER, table))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "eu, eu.example., true, true",
    "eu, example., false, false",
    "apps, example., true, false",
    "apps, eu.example., false, false",
    "apps, ., false, false",
    "stranger, example., false, false"
  })
  void aPlannerCountsWhereItsCallerMayPlan(
      String caller, String zone, boolean reaches, boolean coversApex) {
    PlannerScope scope = PlannerScope.ofCaller(store.state(), caller);

    assertThat(scope.reaches(DomainName.of(zone))).isEqualTo(reaches);
    assertThat(scope.covers(DomainName.of(zone))).isEqualTo(coversApex);
    assertThat(scope.isWholeStore()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "www.eu.example., timeout, true, false",
    "www.eu.example., '', false, true",
    "www.example., '', false, false"
  })
  void aVoteAgainstABackendCountsOnlyAtTheCallersNames(
      String name, String otherResult, boolean down, boolean disputed) {
    report("eu", new Backend("web", "timeout", List.of(name + " A main")));
    report(
        "someone",
        new Backend("web", otherResult, List.of(name + " A main")),
        new Backend("db", "", List.of()));
    BackendHealth health = new BackendHealth(store.state(), store.now());

    assertThat(health.votes("web").isDown()).isEqualTo(down);
    assertThat(health.votes("web").isDisputed()).isEqualTo(disputed);
    assertThat(health.isReportedDown("web")).isTrue();
    assertThat(health.isReportedDown("db")).isFalse();
  }

  @Test
  void listsEachCheckOfAllCallersOnce() {
    report("eu", new Backend("a", "", List.of()), new Backend("c", "", List.of()));
    report("apps", new Backend("b", "", List.of()), new Backend("c", "", List.of()));
    BackendReports reports = store.state().backends();

    assertThat(reports.checksAfter("a")).containsExactly("b", "c");
    assertThat(reports.has("b")).isTrue();
    assertThat(reports.has("d")).isFalse();
  }

  @Test
  void aNewRoleChangesTheVoters() {
    ReporterRoles before = ReporterRoles.of(store.state());

    grant("eu", Role.PLANNER, Scope.STORE);

    assertThat(ReporterRoles.of(store.state())).isNotEqualTo(before);
  }

  @Test
  void aPlannerKeepsNoOrphanAliveThatItsCallerMayNotPlan() {
    DomainName zone = DomainName.of("example.");
    Stream.of("a.example.", "b.example.").forEach(name -> store.apply(store.put(name, a(1))));
    store.apply(
        new Command.SetRetirement(
            zone,
            Optional.of(new Retirement.Terms(Duration.ofSeconds(1), 1, Duration.ofHours(1)))));
    for (String caller : List.of("someone", "apps")) {
      store.apply(
          caller,
          "",
          new Command.ReportPlanner(
              new Reporter("planner", caller).key(),
              new PlannerStatus.Summary("", 0, 0),
              false,
              List.of(new Command.ReportedZone(zone, "")),
              List.of(),
              List.of(),
              List.of()));
    }
    Command report =
        new Command.ReportOrphans(
            new Reporter("planner", "someone").key(),
            Orphans.Report.of(zone, List.of(DomainName.of("a.example.")), false));

    store.apply(report);
    store.pass(Duration.ofSeconds(1));
    store.apply(report);

    assertThat(store.state().planners().byKey()).hasSize(2);
    assertThat(store.contents("a.example.")).isEmpty();
  }

  @Test
  void onlyItsOpenerMayAbandonAPlanWithoutAFurtherRole() {
    store.apply("eu", "", new Command.OpenPlan());
    long plan = store.state().lastGeneration();
    store.apply(
        new Command.RevokeRole(
            new Grant(
                new Principal("eu"),
                Role.PLANNER,
                new Scope.OneZone(DomainName.of("eu.example.")))));

    assertThat(Permissions.judge(store.state(), "eu", new Command.AbandonPlan(plan))).isEmpty();
    assertThat(Permissions.judge(store.state(), "stranger", new Command.AbandonPlan(plan)))
        .isPresent();
  }

  private void report(String caller, Backend... backends) {
    store.apply(
        caller,
        "",
        new Command.ReportBackends(new Reporter("planner", caller).key(), List.of(backends)));
  }

  private Optional<Area> disclosedArea(Command command) {
    Refusal refusal = Permissions.judge(store.state(), "eu", command).orElseThrow();
    return ((Refusal.RoleMissing) Permissions.disclosed(refusal, command)).area();
  }

  private void grant(String caller, Role role, Scope scope) {
    store.apply(new Command.GrantRole(new Grant(new Principal(caller), role, scope)));
  }
}
