package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.mapping.OverrideAdvice;
import dev.holdfast.protocol.state.State;
import dev.holdfast.v1.AccessRole;
import dev.holdfast.v1.AccessScope;
import dev.holdfast.v1.AccessServiceGrpc;
import dev.holdfast.v1.EnableAccessRequest;
import dev.holdfast.v1.GrantRoleRequest;
import dev.holdfast.v1.OperatorAction;
import dev.holdfast.v1.OverviewServiceGrpc;
import dev.holdfast.v1.PreviewActionRequest;
import dev.holdfast.v1.PreviewActionResponse;
import dev.holdfast.v1.RequestHeader;
import io.grpc.Channel;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: a preview can assume an override that its client could grant, and grants nothing.
class AssumedOverrideTest {
  private static final String NAME = "www.example.";

  @RegisterExtension
  private static final OneNode ONE = new OneNode(file -> TestCertificates.create().protect(file));

  @BeforeAll
  static void createZoneAndRoles() {
    ONE.planner().importZone(Planner.address(NAME, "192.0.2.1"));
    grant("tester", AccessRole.ACCESS_ROLE_ADMIN);
    grant("reader", AccessRole.ACCESS_ROLE_READER);
    AccessServiceGrpc.newBlockingStub(ONE.node().channel())
        .enableAccess(EnableAccessRequest.getDefaultInstance());
  }

  private static void grant(String principal, AccessRole role) {
    AccessServiceGrpc.newBlockingStub(ONE.node().channel())
        .grantRole(
            GrantRoleRequest.newBuilder()
                .setHeader(RequestHeader.newBuilder().setReason("a test needs it"))
                .setPrincipal(principal)
                .setRole(role)
                .setScope(AccessScope.newBuilder().setStore(true))
                .build());
  }

  private static OperatorAction deletion() {
    OperatorAction.Builder action = OperatorAction.newBuilder();
    action.getDeleteBuilder().addKeysBuilder().setName(NAME).setType("A");
    return action.build();
  }

  private static PreviewActionResponse preview(Channel client, OperatorAction action, String rule) {
    return OverviewServiceGrpc.newBlockingStub(client)
        .previewAction(
            PreviewActionRequest.newBuilder()
                .setAction(action)
                .setAssumedOverride(OverrideAdvice.needed(rule, NAME))
                .build());
  }

  @Test
  void liftsOnlyItsOwnRuleAndChangesNothing() {
    State before = ONE.replica().applied().state();

    assertThat(preview(ONE.node().channel(), deletion(), "never-empty").getChangedCount()).isOne();
    assertThat(preview(ONE.node().channel(), deletion(), "ttl-range").getRefusalsList())
        .extracting(it -> it.getRule())
        .containsExactly("never-empty");
    assertThat(ONE.replica().applied().state().overrides()).isEqualTo(before.overrides());
    assertThat(ONE.replica().applied().state().zones()).isSameAs(before.zones());
  }

  @Test
  void needsTheRoleForTheGrant() {
    try (var reader = ONE.node().connectAs("reader")) {
      assertThatThrownBy(() -> preview(reader.channel(), deletion(), "never-empty"))
          .hasMessageContainingAll("PERMISSION_DENIED", "operator");
    }
  }

  @Test
  void namesTheFieldOfAMistake() {
    OperatorAction.Builder freeze = OperatorAction.newBuilder();
    freeze.getFreezeBuilder().addEndpoints(NAME);

    assertThatThrownBy(() -> preview(ONE.node().channel(), freeze.build(), "never-empty"))
        .hasMessageContainingAll("INVALID_ARGUMENT", "assumed_override", "the action freeze");
    assertThatThrownBy(() -> preview(ONE.node().channel(), deletion(), "never-emtpy"))
        .hasMessageContainingAll("INVALID_ARGUMENT", "assumed_override.rules", "'never-empty'");
  }
}
