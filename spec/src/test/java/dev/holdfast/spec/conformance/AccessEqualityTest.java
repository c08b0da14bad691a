package dev.holdfast.spec.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.state.Rule;
import org.junit.jupiter.api.Test;

/// Every step of `Access.tla` is one of the state machine, and the state machine has no others.
class AccessEqualityTest {

  @Test
  void specAndMachineTakeTheSameSteps() {
    AccessComparison.Result result = AccessComparison.run(AccessSpec.load("Access_commands"));

    assertThat(result.states()).as("states compared").isGreaterThan(500);
    assertThat(result.steps().keySet())
        .containsExactlyInAnyOrder(
            "EnableAccess",
            "DisableAccess",
            "GrantRole",
            "RevokeRole",
            "AddToken",
            "RevokeToken",
            "NoteMembers",
            "ReportBackup",
            "Write");
    assertThat(result.refusals().keySet())
        .containsExactlyInAnyOrder(
            Rule.NOT_PERMITTED,
            Rule.ENABLER_NOT_ADMIN,
            Rule.LAST_ADMIN,
            Rule.ROLE_NOT_GRANTED,
            Rule.TOKEN_EXISTS,
            Rule.NO_SUCH_TOKEN);
  }
}
