package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.server.update.LostAddresses;
import dev.holdfast.testing.LogLines;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.AccessRole;
import dev.holdfast.v1.AccessScope;
import dev.holdfast.v1.AccessServiceGrpc;
import dev.holdfast.v1.ClusterServiceGrpc;
import dev.holdfast.v1.Concern;
import dev.holdfast.v1.ConcernKind;
import dev.holdfast.v1.EnableAccessRequest;
import dev.holdfast.v1.GetOverviewRequest;
import dev.holdfast.v1.GrantRoleRequest;
import dev.holdfast.v1.OverviewServiceGrpc;
import dev.holdfast.v1.Participant;
import dev.holdfast.v1.Severity;
import dev.holdfast.v1.StatusRequest;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Name;
import org.xbill.DNS.Update;

/// Goal: every node shows the problems with the updates of all nodes, under the reader's roles.
@Tag("thorough")
class UpdateConcernsTest {

  @AutoClose
  private static final TestCluster cluster =
      TestCluster.startThree(TestCertificates.create()::protect);

  private static Updater program;

  @BeforeAll
  static void makeZoneAndRoles() {
    RunningNode leader = cluster.leader();
    new Planner(leader)
        .importZone(
            Planner.address("www.example.", "192.0.2.1"),
            Planner.address("*.apps.example.", "192.0.2.2"));
    grant("tester", AccessRole.ACCESS_ROLE_ADMIN, AccessScope.newBuilder().setStore(true));
    grant("program", AccessRole.ACCESS_ROLE_OPERATOR, AccessScope.newBuilder().setZone("example."));
    grant("web", AccessRole.ACCESS_ROLE_READER, AccessScope.newBuilder().setSuffix("www.example."));
    grant(
        "shop",
        AccessRole.ACCESS_ROLE_READER,
        AccessScope.newBuilder().setSuffix("shop.apps.example."));
    AccessServiceGrpc.newBlockingStub(leader.channel())
        .enableAccess(EnableAccessRequest.getDefaultInstance());
    program = Updater.withNewKey(leader, "program");
    for (RunningNode node : cluster.all()) {
      await()
          .atMost(TestTimeouts.WAIT)
          .until(
              () -> program.send(node, Updater.put("first.example.", "TXT", node.id())),
              "NOERROR"::equals);
    }
  }

  private static void grant(String caller, AccessRole role, AccessScope.Builder scope) {
    AccessServiceGrpc.newBlockingStub(cluster.leader().channel())
        .grantRole(
            GrantRoleRequest.newBuilder()
                .setPrincipal(caller)
                .setRole(role)
                .setScope(scope)
                .build());
  }

  /// The concerns about `name` in an overview for which all nodes have answered in time.
  private static List<Concern> concerns(RunningNode node, String reader, String name) {
    try (var connection = node.connectAs(reader)) {
      var service = OverviewServiceGrpc.newBlockingStub(connection.channel());
      return await()
          .atMost(TestTimeouts.WAIT)
          .until(
              () -> service.getOverview(GetOverviewRequest.getDefaultInstance()),
              overview ->
                  overview.getNodesList().stream().filter(Participant::getWell).count() == 3)
          .getConcernsList()
          .stream()
          .filter(it ->
              it.getKind() == ConcernKind.CONCERN_KIND_UPDATES && it.getNamesList().contains(name))
          .toList();
    }
  }

  private static String status(RunningNode node, String reader) {
    try (var connection = node.connectAs(reader)) {
      return ClusterServiceGrpc.newBlockingStub(connection.channel())
          .status(StatusRequest.getDefaultInstance())
          .toString();
    }
  }

  @Test
  void theThirdRefusalAtAnyNodeNeedsAttention() {
    String name = "www.example.";
    RunningNode leader = cluster.leader();
    RunningNode follower = cluster.follower();
    Update conditional = Updater.delete(name);
    conditional.absent(Name.fromConstantString(name));
    assertThat(program.send(leader, conditional)).isEqualTo("YXDOMAIN");
    cluster
        .followers()
        .forEach(node -> assertThat(program.send(node, Updater.delete(name))).isEqualTo("REFUSED"));
    assertThat(concerns(leader, "tester", name)).isEmpty();

    program.send(follower, Updater.delete(name));

    assertThat(concerns(leader, "tester", name))
        .singleElement()
        .satisfies(concern -> {
          assertThat(concern.getSeverity()).isEqualTo(Severity.SEVERITY_WARNING);
          assertThat(concern.getTitle())
              .isEqualTo("3 DNS updates of program were refused in the last hour");
          assertThat(concern.getCause()).contains("would have no address left");
        });
    assertThat(concerns(leader, "web", name).getFirst().getCause()).endsWith("Z: never-empty");
    assertThat(concerns(leader, "shop", name)).isEmpty();
    assertThat(status(follower, "web")).contains(name);
    assertThat(status(follower, "shop")).doesNotContain(name);
    assertThat(follower.currentMetrics())
        .contains("holdfast_dns_updates_refused{caller=\"program\"} 2.0");
  }

  @Test
  void theNodeThatReceivesAnUpdateLogsItsWarnings() {
    try (LogLines log = LogLines.of("dev.holdfast.server.update.UpdateWarnings")) {
      assertThat(
              program.send(
                  cluster.follower(), Updater.put("alias.example.", "CNAME", "gone.example.")))
          .isEqualTo("NOERROR");

      assertThat(log.lines())
          .singleElement()
          .asString()
          .contains("by program", "missing-target", "leads to gone.example.");
    }
  }

  @Test
  void aNameThatLosesItsWildcardIsReportedUntilItHasAnAddress() {
    String name = "shop.apps.example.";
    RunningNode follower = cluster.follower();
    try (LogLines log = LogLines.of(LostAddresses.class)) {
      program.send(follower, Updater.put("_acme-challenge.www.example.", "TXT", "harmless"));
      program.send(follower, Updater.put("_acme-challenge." + name, "TXT", "proof"));

      assertThat(log.lines())
          .singleElement()
          .asString()
          .contains("by program, " + name, "*.apps.example.");
    }
    assertThat(follower.dig().values(name, "A")).isEmpty();
    for (RunningNode node : List.of(cluster.leader(), follower)) {
      assertThat(concerns(node, "tester", name).getFirst().getCause()).contains("*.apps.example.");
      assertThat(concerns(node, "shop", name).getFirst().getCause()).contains("from a wildcard");
      assertThat(concerns(node, "web", name)).isEmpty();
    }
    assertThat(status(follower, "shop")).contains(name).doesNotContain("*.apps");

    program.send(follower, Updater.put(name, "A", "192.0.2.3"));

    assertThat(concerns(cluster.leader(), "tester", name)).isEmpty();
  }
}
