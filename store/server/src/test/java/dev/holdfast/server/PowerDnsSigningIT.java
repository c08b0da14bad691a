package dev.holdfast.server;

import static dev.holdfast.server.PowerDnsClient.delete;
import static dev.holdfast.server.PowerDnsClient.objects;
import static dev.holdfast.server.PowerDnsClient.replace;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.signing.SigningPolicy;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.GetSigningRequest;
import dev.holdfast.v1.SignZoneRequest;
import dev.holdfast.v1.SigningServiceGrpc;
import dev.holdfast.v1.SigningSettings;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Goal: a tool gets the DS record of a signed zone once it is safe to publish, and learns that it
/// cannot change the records that the nodes maintain.
@Tag("thorough")
class PowerDnsSigningIT {

  private static final String PARENT = "example.";
  private static final String ZONE = "signed.example.";
  private static final String OTHER_DS = "1 13 2 " + "ab".repeat(32);

  @AutoClose
  private final TestCluster cluster =
      TestCluster.start(TestNodeFile.single().withSecret().with("powerdns_api.enabled", true));

  private final PowerDnsClient tool = PowerDnsClient.of(cluster.leader(), "tool");

  @Test
  void theDsAppearsAndNoPatchOfTheNodesRecordsIsDropped() {
    create(PARENT);
    create(ZONE);
    var signing = SigningServiceGrpc.newBlockingStub(cluster.leader().channel());
    signing.signZone(
        SignZoneRequest.newBuilder()
            .setZone(ZONE)
            .setSettings(
                SigningSettings.newBuilder()
                    .setValidity(TimeMessages.message(SigningPolicy.MIN_VALIDITY))
                    .setPropagation(TimeMessages.message(Duration.ofSeconds(1))))
            .build());

    assertRefused(ZONE, replace(ZONE, "CDS", 60, OTHER_DS));
    assertRefused(ZONE, replace("a." + ZONE, "NSEC", 60, ZONE + " A"));
    GetSigningRequest status = GetSigningRequest.newBuilder().setZone(ZONE).build();
    await()
        .atMost(TestTimeouts.WAIT)
        .untilAsserted(
            () -> assertThat(dsValues()).as("%s", signing.getSigning(status)).hasSize(1));

    String ds = dsValues().getFirst();
    assertThat(tool.records(PARENT)).anyMatch(record -> record.endsWith(" DS " + ds));
    assertRefused(PARENT, replace(ZONE, "DS", 60, OTHER_DS));
    assertRefused(PARENT, delete(ZONE, "DS"));
    assertThat(tool.patch(PARENT, replace(ZONE, "NS", 60, "ns2.test.")).error()).isEqualTo("204 ");
  }

  /// The DS waits for the longest TTL of the zone, so the TTLs are short.
  private void create(String zone) {
    List<JsonObject> rrsets =
        List.of(
            replace(zone, "SOA", 1, "ns.test. admin.test. 1 60 60 60 1"),
            replace(zone, "NS", 1, "ns.test."));
    String body = "{\"name\": \"%s\", \"rrsets\": %s}".formatted(zone, rrsets);
    assertThat(tool.send("POST", "zones", body).error()).startsWith("201 ");
  }

  private List<String> dsValues() {
    return objects(tool.get("zones/" + ZONE + "/cryptokeys").json())
        .filter(key -> key.has("ds"))
        .map(key -> key.get("ds").getAsString())
        .toList();
  }

  private void assertRefused(String zone, JsonObject change) {
    assertThat(tool.patch(zone, change).error()).startsWith("422 rrsets[0]: the nodes maintain ");
  }
}
