package dev.holdfast.server.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.access.Area;
import dev.holdfast.access.Role;
import dev.holdfast.contract.LogLimit;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.testing.LogLines;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// Calls without the required role are logged, and cannot fill the disk with log lines.
class DenialLogTest {

  private static final Refusal REFUSAL =
      new Refusal.RoleMissing("bob", Role.PLANNER, Optional.of(new Area.Nowhere()), List.of());

  @AutoClose private final LogLines log = LogLines.of("dev.holdfast.changes");
  private final AtomicLong nanos = new AtomicLong();
  private final DenialLog denials = new DenialLog(nanos::get);

  private void deny() {
    denials.log(Request.of("bob", new Command.OpenPlan()), REFUSAL);
  }

  @Test
  void logsADenialWithCallerCommandAndMissingRole() {
    deny();

    assertThat(log.lines())
        .containsExactly(
            "OpenPlan was denied: bob needs the role planner, and has no role (not-permitted). An"
                + " admin of that scope can grant the role");
  }

  @Test
  void countsDenialsAboveTheLogLimit() {
    for (int i = 0; i < 1_000; i++) {
      deny();
    }
    assertThat(log.lines()).hasSize(LogLimit.LINES_PER_SECOND);

    nanos.addAndGet(Duration.ofSeconds(1).toNanos());
    deny();

    assertThat(log.lines()).hasSize(LogLimit.LINES_PER_SECOND + 1);
    assertThat(log.lines().getLast()).endsWith("; 990 more were denied and not logged");
  }
}
