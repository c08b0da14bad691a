package dev.holdfast.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.backend.Reporter;
import dev.holdfast.protocol.reports.BackendHealth;
import dev.holdfast.protocol.state.Backend;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Goal: only callers that plan for a backend's names decide about it, each with one vote.
class BackendHealthTest {

  private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");
  private static final String POOL = "www.eu.example. A main";

  private State state = State.EMPTY;

  private void apply(String caller, Command command) {
    Step step = Protocol.apply(state, Request.of(caller, command), NOW);
    assertThat(step.reply().outcome()).isNotInstanceOf(Outcome.Refused.class);
    state = step.state();
  }

  private void grant(String principal, Role role, Scope scope) {
    apply("root", new Command.GrantRole(new Grant(new Principal(principal), role, scope)));
  }

  @BeforeEach
  void enableAccess() {
    Scope europe = new Scope.Suffix(DomainName.of("eu.example."));
    grant("root", Role.ADMIN, Scope.STORE);
    grant("ada", Role.PLANNER, europe);
    grant("ben", Role.PLANNER, europe);
    grant("mallory", Role.PLANNER, new Scope.Suffix(DomainName.of("us.example.")));
    apply("root", new Command.EnableAccess());
  }

  private void report(String caller, String planner, String problem, String pool) {
    apply(
        caller,
        new Command.ReportBackends(
            new Reporter(planner, caller).key(),
            List.of(new Backend("web", problem, List.of(pool)))));
  }

  private boolean isDownFor(String caller, String planner) {
    return new BackendHealth(state, NOW).votes("web", new Reporter(planner, caller).key()).isDown();
  }

  @Test
  void thePlannerOfAnotherZoneHasNoVote() {
    report("ada", "one", "", POOL);
    report("mallory", "x1", "down", POOL);
    report("mallory", "x2", "down", POOL);

    assertThat(isDownFor("ada", "one")).isFalse();
    assertThat(new BackendHealth(state, NOW).votes("web").results()).containsOnlyKeys("one (ada)");
  }

  @Test
  void aPlannerDoesNotVoteAgainstItselfWithAReportFromBeforeAnUpgrade() {
    List<Backend> up = List.of(new Backend("web", "", List.of(POOL)));
    apply("ada", new Command.ReportBackends("one", up));
    report("ada", "one", "down", POOL);
    assertThat(isDownFor("ada", "one")).isTrue();

    apply("ben", new Command.ReportBackends("on", up));
    assertThat(new BackendHealth(state, NOW).votes("web").results())
        .containsOnlyKeys("on", "one (ada)");
  }

  @Test
  void aCallerHasOneVoteUnderAllItsNames() {
    report("ada", "one", "", POOL);
    report("ben", "x1", "down", POOL);
    report("ben", "x2", "down", POOL);
    assertThat(isDownFor("ada", "one")).isFalse();

    report("ada", "one", "down", POOL);
    assertThat(isDownFor("ben", "x1")).isTrue();
  }

  @Test
  void mostPlannersOfACallerDecideItsVote() {
    report("ada", "one", "down", POOL);
    report("ada", "two", "", POOL);
    assertThat(isDownFor("ada", "one")).isFalse();

    report("ada", "three", "down", POOL);
    assertThat(isDownFor("ada", "two")).isTrue();
  }

  @Test
  void callersDoNotReplaceEachOthersReports() {
    report("ada", "one", "", POOL);
    report("mallory", "one", "down", POOL);

    assertThat(isDownFor("ada", "one")).isFalse();
  }

  @Test
  void aPoolWithoutANameTakesPlannersOfTheWholeStore() {
    report("ada", "one", "", "main");
    report("ben", "one", "down", "main");
    assertThat(isDownFor("ada", "one")).isFalse();
    assertThat(isDownFor("ben", "one")).isTrue();

    report("root", "one", "down", "main");
    assertThat(new BackendHealth(state, NOW).votes("web", "one (ada)").results()).hasSize(2);
  }
}
