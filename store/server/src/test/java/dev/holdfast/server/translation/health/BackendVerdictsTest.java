package dev.holdfast.server.translation.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.backend.PlannerReport;
import dev.holdfast.backend.Reporter;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Backend;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.PlannerResult;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Goal: a backend that the planners of two zones share is shown as it counts in each zone.
class BackendVerdictsTest {
  private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");
  private static final String EU = "www.eu.example. A main";
  private static final String US = "www.us.example. A main";

  private State state = State.EMPTY;

  @BeforeEach
  void grantRoles() {
    apply("ada", new Command.GrantRole(new Grant(new Principal("ada"), Role.ADMIN, Scope.STORE)));
    for (String caller : List.of("eu", "us")) {
      Scope zone = new Scope.OneZone(DomainName.of(caller + ".example."));
      apply("ada", new Command.GrantRole(new Grant(new Principal(caller), Role.PLANNER, zone)));
    }
    apply("ada", new Command.EnableAccess());
    report("eu", "", EU);
  }

  @Test
  void aZoneShowsNeitherTheVerdictNorThePlannersOfAnother() {
    report("us", "refused", US);

    for (Instant at : List.of(NOW, NOW.plus(PlannerReport.VALID_FOR))) {
      BackendVerdicts verdicts = new BackendVerdicts(state, at);
      var shown = verdicts.message("web", verdicts.ballotOfPools("web", List.of(EU)).orElseThrow());

      assertThat(shown.getDown()).isFalse();
      assertThat(shown.getOld()).isEqualTo(at.isAfter(NOW));
      assertThat(shown.getResultsList()).extracting(PlannerResult::getCaller).containsExactly("eu");
      assertThat(shown.getNotCountedList()).isEmpty();
      assertThat(verdicts.isDown("web")).as("in the whole store").isTrue();
    }
  }

  @Test
  void aReportOnThePoolsOfAnotherZoneIsNotShownAsItsVerdict() {
    report("us", "refused", EU);

    assertThat(new BackendVerdicts(state, NOW).isDown("web")).isFalse();
  }

  private void report(String caller, String problem, String pool) {
    apply(
        caller,
        new Command.ReportBackends(
            new Reporter("one", caller).key(),
            List.of(new Backend("web", problem, List.of(pool)))));
  }

  private void apply(String caller, Command command) {
    var step = Protocol.apply(state, Request.of(caller, command), NOW);
    assertThat(step.state().revision()).isGreaterThan(state.revision());
    state = step.state();
  }
}
