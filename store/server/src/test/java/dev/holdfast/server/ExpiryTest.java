package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.server.certificate.CertificateAuthority;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.ClusterServiceGrpc;
import dev.holdfast.v1.Concern;
import dev.holdfast.v1.ConcernKind;
import dev.holdfast.v1.Expiry;
import dev.holdfast.v1.ExpiryKind;
import dev.holdfast.v1.GetOverviewRequest;
import dev.holdfast.v1.GetOverviewResponse;
import dev.holdfast.v1.OverviewServiceGrpc;
import dev.holdfast.v1.StatusRequest;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Goal: the overview and the gauges of every node show what runs out.
@Tag("thorough")
class ExpiryTest {
  private final TestCertificates certificates = TestCertificates.create();

  private static GetOverviewResponse overview(ManagedChannel channel) {
    return OverviewServiceGrpc.newBlockingStub(channel)
        .getOverview(GetOverviewRequest.getDefaultInstance());
  }

  private static List<String> warnings(RunningNode node) {
    return overview(node.channel()).getConcernsList().stream()
        .filter(it -> it.getKind() == ConcernKind.CONCERN_KIND_EXPIRY)
        .map(Concern::getTitle)
        .toList();
  }

  private static void call(ManagedChannel channel, String method, String request) {
    assertThat(EveryCall.make(channel, EveryCall.contract().get("holdfast.v1." + method), request))
        .isEqualTo(Status.Code.OK);
  }

  private static void soon(Runnable assertion) {
    await().atMost(TestTimeouts.WAIT).untilAsserted(assertion::run);
  }

  @Test
  void everyNodeWarnsOfAPlannersLastDayAndKeepsTheLastBackup() throws IOException {
    try (TestCluster cluster = TestCluster.startThree(certificates::protect)) {
      List<RunningNode> followers = cluster.followers();
      try (RunningNode.Connection planner = followers.getFirst().connectAs("planner-eu")) {
        call(planner.channel(), "PlannerService/ReportPlanner", "planner: 'one'");
      }
      for (RunningNode node : cluster.all()) {
        soon(() ->
            assertThat(node.get("/metrics").body())
                .contains("holdfast_expiry_warning{kind=\"caller\",name=\"planner-eu\"} 1.0"));
        assertThat(warnings(node))
            .containsExactly("The certificate of client planner-eu expires in 23 hours");
      }

      CertificateAuthority.load(certificates.directory())
          .caller("planner-eu", Duration.ofDays(365))
          .write(certificates.directory(), "renewed");
      try (RunningNode.Connection planner = followers.getLast().connectAs("renewed")) {
        overview(planner.channel());
      }
      cluster.all().forEach(node -> soon(() -> assertThat(warnings(node)).isEmpty()));

      call(cluster.follower().channel(), "BackupService/ReportBackup", "taken_at {seconds: 1000}");
      cluster.stop(cluster.leader());
      cluster.leader();
      cluster.startStopped();
      for (RunningNode node : cluster.all()) {
        soon(() ->
            assertThat(node.get("/metrics").body())
                .contains(
                    "holdfast_backup_timestamp_seconds 1000.0",
                    "holdfast_expiry_warning{kind=\"backup\",name=\"test\"} 1.0"));
      }
    }
  }

  @Test
  void onlyAReportedBackupCountsAndANewClusterHasTimeForItsFirst() {
    MemoryReplica replica = new MemoryReplica("n1");
    try (RunningNode node = RunningNode.start(TestNodeFile.single().load(), _ -> replica)) {
      new Planner(node).importZone();
      replica.skip(Duration.ofHours(35));
      assertThat(warnings(node)).isEmpty();

      replica.skip(Duration.ofHours(2));
      call(node.channel(), "BackupService/SaveBackup", "");
      assertThat(warnings(node)).containsExactly("No backup of this cluster is recorded");

      call(
          node.channel(),
          "BackupService/ReportBackup",
          "taken_at {seconds: %d}".formatted(replica.clock().now().getEpochSecond()));
      assertThat(warnings(node)).isEmpty();

      replica.skip(Duration.ofHours(37));
      assertThat(warnings(node)).containsExactly("The last backup is 37 hours old");
    }
  }

  @Test
  void aReaderOfOneZoneSeesNoCredentialsOfOthers() {
    MemoryReplica replica = new MemoryReplica("n1");
    try (RunningNode node =
            RunningNode.start(certificates.protect(TestNodeFile.single()).load(), _ -> replica);
        RunningNode.Connection bob = node.connectAs("bob")) {
      call(
          node.channel(),
          "AccessService/GrantRole",
          "principal: 'tester' role: ACCESS_ROLE_ADMIN scope {store: true}");
      call(
          node.channel(),
          "AccessService/GrantRole",
          "principal: 'bob' role: ACCESS_ROLE_READER scope {zone: 'example.'}");
      call(
          node.channel(),
          "AccessService/AddToken",
          "token_id: 'dhcp' principal: 'tester' tsig_algorithm: TSIG_ALGORITHM_HMAC_SHA256 expires_in {seconds: 9000000} secret_sha256: '%s'"
              .formatted("s".repeat(32)));
      call(node.channel(), "AccessService/EnableAccess", "");
      replica.skip(Duration.ofHours(20));

      assertThat(warnings(node))
          .containsExactly(
              "The certificate of node n1 expires in 3 hours",
              "The certificate of the CA CN=Holdfast authority,O=test expires in 3 hours");
      assertThat(overview(node.channel()).getExpiriesList())
          .filteredOn(it -> it.getKind() == ExpiryKind.EXPIRY_KIND_KEY)
          .map(Expiry::getName)
          .containsExactly("dhcp");
      assertThat(overview(bob.channel()).getExpiriesList())
          .map(Expiry::getName)
          .contains("n1", "bob")
          .doesNotContain("tester", "dhcp");
      assertThat(
              ClusterServiceGrpc.newBlockingStub(bob.channel())
                  .status(StatusRequest.newBuilder().setWithCertificates(true).build())
                  .getCertificatesList())
          .isEmpty();
    }
  }
}
