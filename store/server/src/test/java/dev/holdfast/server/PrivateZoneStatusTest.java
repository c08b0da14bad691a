package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.client.Credentials;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.AccessRole;
import dev.holdfast.v1.AccessScope;
import dev.holdfast.v1.AccessServiceGrpc;
import dev.holdfast.v1.ClusterServiceGrpc;
import dev.holdfast.v1.EnableAccessRequest;
import dev.holdfast.v1.GetOverviewRequest;
import dev.holdfast.v1.GrantRoleRequest;
import dev.holdfast.v1.OverviewServiceGrpc;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.StatusRequest;
import dev.holdfast.v1.StatusResponse;
import io.grpc.ManagedChannel;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: a misspelt private zone is reported, but only to other nodes and to readers of the whole
/// store.
class PrivateZoneStatusTest {
  @RegisterExtension
  private static final OneNode ONE =
      new OneNode(file ->
          TestCertificates.create()
              .protect(file)
              .with("dns.private_zones", "example.=10.0.0.0/8, misspelt.test.=10.0.0.0/8"));

  @BeforeAll
  static void awaitWarning() {
    ONE.planner().importZone();
    grant("tester", AccessRole.ACCESS_ROLE_ADMIN, AccessScope.newBuilder().setStore(true));
    grant("team", AccessRole.ACCESS_ROLE_READER, AccessScope.newBuilder().setZone("example."));
    AccessServiceGrpc.newBlockingStub(ONE.node().channel())
        .enableAccess(EnableAccessRequest.getDefaultInstance());
    await()
        .atMost(TestTimeouts.WAIT)
        .until(() -> status(ONE.node().channel()).getPrivateZoneWarningsCount() > 0);
  }

  private static void grant(String caller, AccessRole role, AccessScope.Builder scope) {
    AccessServiceGrpc.newBlockingStub(ONE.node().channel())
        .grantRole(
            GrantRoleRequest.newBuilder()
                .setHeader(RequestHeader.newBuilder().setReason("a test needs it"))
                .setPrincipal(caller)
                .setRole(role)
                .setScope(scope)
                .build());
  }

  private static StatusResponse status(ManagedChannel channel) {
    return ClusterServiceGrpc.newBlockingStub(channel).status(StatusRequest.getDefaultInstance());
  }

  private static String overview(ManagedChannel channel) {
    return OverviewServiceGrpc.newBlockingStub(channel)
        .getOverview(GetOverviewRequest.getDefaultInstance())
        .toString();
  }

  @Test
  void reportsAZoneThatTheStoreLacks() {
    assertThat(overview(ONE.node().channel()))
        .contains("zones that the store lacks (misspelt.test.)");
    assertThat(ONE.node().get("/metrics").body())
        .contains("holdfast_dns_private_zones 2.0", "holdfast_dns_private_zone_warnings 1.0");
  }

  @Test
  void nodesGetTheZonesButATeamDoesNot() {
    try (var team = ONE.node().connectAs("team");
        var node =
            new RunningNode.Connection(
                ONE.node().channelWith(Credentials.of(ONE.config().tls().orElseThrow())))) {
      assertThat(status(node.channel()).getPrivateZonesList())
          .containsExactly("example.", "misspelt.test.");
      assertThat(status(team.channel()) + overview(team.channel())).doesNotContain("misspelt");
    }
  }
}
