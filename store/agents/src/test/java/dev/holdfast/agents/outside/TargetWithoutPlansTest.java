package dev.holdfast.agents.outside;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agents.live.LiveZone;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.lab.NameServer;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.TestCluster;
import dev.holdfast.server.TestNodeFile;
import dev.holdfast.v1.CreateZoneRequest;
import dev.holdfast.v1.DeleteRecordSetsRequest;
import dev.holdfast.v1.DeleteZoneRequest;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.GrantOverrideRequest;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.ReadOptions;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.RecordSetKey;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.SetHistoryLimitRequest;
import dev.holdfast.v1.SignZoneRequest;
import dev.holdfast.v1.SigningSettings;
import dev.holdfast.v1.Soa;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A real BIND that gets only direct changes, so that the store has no record of it. The node is
/// this test's own, because the open plans and claims of other tests would keep deleted names.
@Tag("thorough")
class TargetWithoutPlansTest {
  @AutoClose
  private static final TestCluster cluster = TestCluster.start(TestNodeFile.single().withSecret());

  @AutoClose private static final HoldfastClient client = cluster.client("target");

  private final LiveZone live = LiveZone.create(client);
  private final DomainName zone = DomainName.of(live.name());
  private NameServer server;
  private Target target;

  @BeforeEach
  void adopt(@TempDir Path directory) throws Exception {
    server = NameServer.start(NameServer.Kind.BIND, directory, List.of(live.name()), "");
    Path key = Files.writeString(directory.resolve("key"), NameServer.KEY);
    target = new DnsUpdateTarget("edge", server.address(), TsigKey.read(key));
    put("shop");
    new Adoption(client, target, zone).adopt();
  }

  @AfterEach
  void stopServer() {
    server.close();
  }

  private void put(String label) {
    put(label, "A", "192.0.2.7");
  }

  private void put(String label, String type, String value) {
    client
        .recordSets()
        .put(
            PutRecordSetsRequest.newBuilder()
                .addRecordSets(
                    RecordSet.newBuilder()
                        .setName(live.endpoint(label))
                        .setType(type)
                        .setTtlSeconds(60)
                        .addValues(value))
                .build());
  }

  private long override(String rule, String name) {
    return client
        .overrides()
        .grant(
            GrantOverrideRequest.newBuilder()
                .setHeader(RequestHeader.newBuilder().setReason("a test"))
                .addRules(rule)
                .addEndpoints(name)
                .setExpiresIn(com.google.protobuf.Duration.newBuilder().setSeconds(600))
                .build())
        .getOverride()
        .getId();
  }

  private void deleteAndForget(String label) {
    String name = live.endpoint(label);
    client
        .recordSets()
        .delete(
            DeleteRecordSetsRequest.newBuilder()
                .addKeys(RecordSetKey.newBuilder().setName(name))
                .addOverrideIds(override("never-empty", name))
                .build());
    client
        .zones()
        .setHistoryLimit(
            SetHistoryLimitRequest.newBuilder().setZone(live.name()).setContents(0).build());
    assertThat(
            client
                .recordSets()
                .read(GetRecordSetsRequest.newBuilder().addNames(name).build())
                .getMissingList())
        .containsExactly(name);
  }

  private TargetPass.Summary pass() {
    return new TargetPass(client, target, zone, false).run();
  }

  private boolean holds(String label) {
    return !target.read(zone).at(DomainName.of(live.endpoint(label))).contents().isEmpty();
  }

  @Test
  void writesCapitalsAndSeesNoDifferenceInThem() {
    put("alias", "CNAME", "Shop.Other.");
    assertThat(pass()).isEqualTo(new TargetPass.Summary(1, List.of()));
    var held = target.read(zone).at(DomainName.of(live.endpoint("alias"))).contents();
    assertThat(DnsRecords.text(held)).isEqualTo("60 CNAME Shop.Other.");

    put("alias", "CNAME", "SHOP.other.");

    assertThat(pass().notices()).isEmpty();
    assertThat(pass()).isEqualTo(new TargetPass.Summary(0, List.of()));
    assertThat(new Adoption(client, target, zone).compare().getEndpointsList()).isEmpty();
  }

  @Test
  void deletesANameWhoseDeletionTheStoreHasForgotten() {
    deleteAndForget("shop");

    assertThat(pass()).isEqualTo(new TargetPass.Summary(1, List.of()));
    assertThat(holds("shop")).isFalse();
    assertThat(pass()).isEqualTo(new TargetPass.Summary(0, List.of()));

    put("shop");
    pass();
    assertThat(holds("shop")).isTrue();
  }

  @Test
  void keepsANameThatWasLostWithAnEarlierZone() {
    Soa soa =
        client
            .zones()
            .list(ReadOptions.getDefaultInstance())
            .filter(it -> it.getName().equals(live.name()))
            .findFirst()
            .orElseThrow()
            .getSoa();
    client
        .zones()
        .delete(
            DeleteZoneRequest.newBuilder()
                .setName(live.name())
                .addOverrideIds(override("zone-not-empty", live.name()))
                .build());
    client
        .zones()
        .create(
            CreateZoneRequest.newBuilder()
                .setName(live.name())
                .setSoa(soa)
                .addApex(
                    RecordSet.newBuilder().setName(live.name()).setType("NS").addValues("ns.test."))
                .build());
    put("other");
    deleteAndForget("other");

    assertThat(pass().notices()).singleElement().asString().contains("shop.", "stale-generation");
    assertThat(holds("shop")).isTrue();
  }

  @Test
  void warnsOfASignedZoneUnlessItIgnoresTargets() {
    SignZoneRequest.Builder sign = SignZoneRequest.newBuilder().setZone(live.name());

    client.signing().sign(sign.build());
    assertThat(pass().notices()).singleElement().asString().contains("gets no signatures");

    client
        .signing()
        .sign(sign.setSettings(SigningSettings.newBuilder().setIgnoreTargets(true)).build());
    assertThat(pass().notices()).isEmpty();
  }
}
