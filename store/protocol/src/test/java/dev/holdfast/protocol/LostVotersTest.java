package dev.holdfast.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.state.Backend;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Goal: a planner that has lost its votes is missed until it returns, is replaced or is forgotten.
class LostVotersTest {
  private State state = State.EMPTY;
  private Instant now = Instant.parse("2026-01-02T03:04:05Z");

  @BeforeEach
  void loseOneOfTwoPlanners() {
    report("peer", "web");
    report("gone", "web");
    for (int i = 0; i < 5; i++) {
      assertThat(lost()).isEmpty();
      report("peer", "web");
    }
    assertThat(lost()).containsExactly("gone");
  }

  @Test
  void aPlannerThatReturnsIsNotLost() {
    report("gone", "web");
    assertThat(lost()).isEmpty();
  }

  @Test
  void onlyANewPlannerWithTheSameBackendReplacesIt() {
    report("peer", "web");
    report("elsewhere", "mail");
    assertThat(lost()).containsExactly("gone");

    report("successor", "web");
    assertThat(lost()).isEmpty();
  }

  @Test
  void itCanBeForgottenWithoutAReportOfDrift() {
    apply(new Command.ForgetPlanner("gone"));
    assertThat(lost()).isEmpty();
  }

  private List<String> lost() {
    var voters = state.verdicts().voters();
    return voters.keySet().stream().filter(it -> voters.get(it).isLost()).toList();
  }

  private void report(String planner, String check) {
    apply(new Command.ReportBackends(planner, List.of(new Backend(check, "", List.of()))));
  }

  private void apply(Command command) {
    now = now.plusSeconds(15);
    state = Protocol.apply(state, Request.of("ada", command), now).state();
  }
}
