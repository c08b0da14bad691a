package dev.holdfast.server.translation.refusal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.guard.Guard.Violation;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NeededOverridesTest {

  @Test
  void untilAllNodesAreUpgradedAPlanGetsACommandWithItsGuardAndName() {
    Refusal refusal =
        new Refusal.GuardBroken(
            DomainName.of("*.example."),
            new Violation.TooFewAddresses(2, 1, 2),
            Refusal.SetBy.ZONE,
            Optional.empty());

    assertThat(NeededOverrides.adviceForPlan(refusal, 7, State.begunIn(8)))
        .contains(
            "To allow it, run 'holdfast override grant --rule min-addresses --at \"*.example.\" --for 10m --reason TEXT --for-enactors'");
  }
}
