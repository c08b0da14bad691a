package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.awaitility.Awaitility.await;

import dev.holdfast.contract.Failure;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.AccessRole;
import dev.holdfast.v1.AccessScope;
import dev.holdfast.v1.AccessServiceGrpc;
import dev.holdfast.v1.EnableAccessRequest;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.GrantRoleRequest;
import dev.holdfast.v1.ReadTrafficRequest;
import dev.holdfast.v1.ReadTrafficResponse;
import dev.holdfast.v1.RecordSetServiceGrpc;
import dev.holdfast.v1.ReferenceList;
import dev.holdfast.v1.StatusRequest;
import dev.holdfast.v1.TrafficCount;
import dev.holdfast.v1.TrafficServiceGrpc;
import dev.holdfast.v1.TrafficState;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

/// Goal: the lists show a flood, cover all nodes that answer, and contain only what the caller may
/// read.
@Tag("thorough")
class TrafficTest {
  private static final ReadTrafficRequest ALL = ReadTrafficRequest.getDefaultInstance();

  private static ReadTrafficResponse read(
      RunningNode node, String caller, ReadTrafficRequest request) {
    try (RunningNode.Connection connection = node.connectAs(caller)) {
      return TrafficServiceGrpc.newBlockingStub(connection.channel()).readTraffic(request);
    }
  }

  /// Reads again if a pause of the machine has let a member miss its timeout.
  private static ReadTrafficResponse readAll(
      RunningNode node, String caller, ReadTrafficRequest request) {
    return await()
        .atMost(TestTimeouts.WAIT)
        .until(
            () -> read(node, caller, request),
            it ->
                it.getNodesList().stream()
                    .noneMatch(
                        member -> member.getState() == TrafficState.TRAFFIC_STATE_NO_ANSWER));
  }

  private static Map<String, Long> counts(List<TrafficCount> list) {
    return list.stream().collect(Collectors.toMap(TrafficCount::getKey, TrafficCount::getQueries));
  }

  private static void awaitDns(TestCluster cluster) {
    StatusRequest status = StatusRequest.getDefaultInstance();
    long revision = cluster.leader().cluster().status(status).getRevision();
    await()
        .atMost(TestTimeouts.WAIT)
        .until(() ->
            cluster.all().stream()
                .allMatch(node -> node.cluster().status(status).getDnsRevision() >= revision));
  }

  private static void send(DatagramSocket socket, String name) throws IOException {
    byte[] query =
        Message.newQuery(Record.newRecord(Name.fromString(name), Type.A, DClass.IN)).toWire();
    socket.send(new DatagramPacket(query, query.length));
  }

  @Test
  void showsTheNetworkAndZoneOfRandomNamesThatTheRateLimitDrops() throws IOException {
    try (TestCluster cluster = TestCluster.start(TestNodeFile.single().with("dns.rate_limit", 1));
        DatagramSocket flood = new DatagramSocket(new InetSocketAddress("127.0.7.9", 0));
        DatagramSocket pace = new DatagramSocket(new InetSocketAddress("127.0.0.1", 0))) {
      RunningNode node = cluster.leader();
      new Planner(node).importZone(address("api.example.", "192.0.2.1"));
      awaitDns(cluster);
      flood.connect(node.config().self().dns().toSocketAddress());
      pace.connect(flood.getRemoteSocketAddress());
      pace.setSoTimeout((int) TestTimeouts.WAIT.toMillis());

      flood.send(new DatagramPacket(new byte[3], 3));
      for (int i = 1; i <= 33_000; i++) {
        send(flood, Integer.toHexString(i * 0x9e3779b9) + ".example.");
        if (i % 100 == 0) {
          // A bare header gets FORMERR despite the limit. Waiting for it keeps the socket's buffer
          // from overflowing.
          pace.send(new DatagramPacket(new byte[12], 12));
          pace.receive(new DatagramPacket(new byte[512], 512));
        }
      }

      ReadTrafficResponse traffic = read(node, "tester", ALL);
      assertThat(traffic.getClientNetworks(0).getKey()).isEqualTo("127.0.7.0/24");
      assertThat(traffic.getClientNetworks(0).getQueries()).isBetween(30_000L, 34_000L);
      assertThat(traffic.getZones(0).getKey()).isEqualTo("example.");
      assertThat(traffic.getZones(0).getQueries()).isBetween(30_000L, 34_000L);
      assertThat(traffic.getResponseCodesList().subList(0, 2))
          .extracting(TrafficCount::getKey)
          .containsExactlyInAnyOrder("DROPPED", "TRUNCATED");
      assertThat(counts(traffic.getResponseCodesList()))
          .containsEntry("IGNORED", 1L)
          .containsKey("NXDOMAIN");
      assertThat(counts(traffic.getNamesList()).values()).hasSize(10).containsOnly(1L);
    }
  }

  private static void grantRoles(RunningNode leader) {
    var access = AccessServiceGrpc.newBlockingStub(leader.channel());
    Map.of(
            "tester",
            AccessScope.newBuilder().setStore(true),
            "team",
            AccessScope.newBuilder().setZone("other."),
            "part",
            AccessScope.newBuilder().setSuffix("api.example."))
        .forEach((caller, scope) ->
            access.grantRole(
                GrantRoleRequest.newBuilder()
                    .setPrincipal(caller)
                    .setRole(
                        caller.equals("tester")
                            ? AccessRole.ACCESS_ROLE_ADMIN
                            : AccessRole.ACCESS_ROLE_READER)
                    .setScope(scope)
                    .build()));
    access.enableAccess(EnableAccessRequest.getDefaultInstance());
  }

  @Test
  void addsUpTheNodesThatAnswerUnderTheRolesOfTheCaller() throws IOException {
    TestCertificates certificates = TestCertificates.create();
    try (TestCluster cluster =
        TestCluster.startThree(
            file -> certificates.protect(file).with("traffic.lists", !file.id().equals("n3")))) {
      new Planner(cluster.leader()).importZone(address("api.example.", "192.0.2.1"));
      new Planner(cluster.leader(), "other.")
          .importZone(Planner.endpoint("app.other.", Planner.set("", "CNAME", "api.example.")));
      grantRoles(cluster.leader());
      awaitDns(cluster);
      for (RunningNode node : cluster.all()) {
        try (DatagramSocket socket = new DatagramSocket(new InetSocketAddress("127.0.7.9", 0))) {
          socket.connect(node.config().self().dns().toSocketAddress());
          for (String name : List.of("api.example.", "API.example.", "www.invalid.")) {
            send(socket, name);
          }
          node.dig().ask("www.other.", "A");
        }
      }
      RunningNode first = cluster.all().getFirst();

      ReadTrafficResponse all = readAll(first, "tester", ALL);
      assertThat(counts(all.getZonesList()))
          .containsOnly(entry("example.", 4L), entry("other.", 2L), entry("", 2L));
      assertThat(counts(all.getNamesList())).containsEntry("api.example.", 4L);
      assertThat(all.getNodes(2).getState()).isEqualTo(TrafficState.TRAFFIC_STATE_SWITCHED_OFF);
      assertThat(List.of(all.getPartial(), all.getEstimated())).containsOnly(false);
      assertRolesApply(first);
      assertRolesApplyToOneName(first);

      cluster.all().subList(1, 3).forEach(cluster::stop);
      ReadTrafficResponse rest = read(first, "tester", ALL);
      assertThat(counts(rest.getNamesList())).containsEntry("api.example.", 2L);
      assertThat(rest.getNodes(1).getProblem()).contains("n2", "did not answer");
    }
  }

  private static void assertRolesApplyToOneName(RunningNode node) {
    ReadTrafficRequest ofName = ALL.toBuilder().setName("api.example.").build();
    assertThat(readAll(node, "part", ofName).getNameQueries()).isEqualTo(4);
    Failures.of(Failure.NotPermitted.class, () -> read(node, "team", ofName));
    try (RunningNode.Connection connection = node.connectAs("part")) {
      GetRecordSetsRequest request =
          GetRecordSetsRequest.newBuilder()
              .addNames("api.example.")
              .setWithReferences(true)
              .build();
      assertThat(
              RecordSetServiceGrpc.newBlockingStub(connection.channel())
                  .getRecordSets(request)
                  .getReferences(0))
          .isEqualTo(ReferenceList.newBuilder().setName("api.example.").setHidden(true).build());
    }
  }

  private static void assertRolesApply(RunningNode node) {
    ReadTrafficResponse ofTeam = readAll(node, "team", ALL);
    assertThat(ofTeam.getPartial()).isTrue();
    for (ReadTrafficResponse other :
        List.of(ofTeam, readAll(node, "team", ALL.toBuilder().setZone("other.").build()))) {
      assertThat(counts(other.getZonesList())).containsOnly(entry("other.", 2L));
      assertThat(counts(other.getNamesList())).containsOnly(entry("www.other.", 2L));
      assertThat(counts(other.getClientNetworksList())).containsOnly(entry("127.0.0.0/24", 2L));
      assertThat(counts(other.getResponseCodesList())).containsOnly(entry("NXDOMAIN", 2L));
      assertThat(other.getNodes(0).getQueries()).isOne();
    }
    ReadTrafficResponse ofPart = readAll(node, "part", ALL);
    assertThat(counts(ofPart.getNamesList())).containsOnly(entry("api.example.", 4L));
    assertThat(ofPart.getClientNetworksList()).isEmpty();
    Failures.of(
        Failure.NotPermitted.class,
        () -> read(node, "team", ALL.toBuilder().setZone("example.").build()));
  }
}
