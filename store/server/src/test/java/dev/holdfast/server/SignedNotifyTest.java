package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.holdfast.lab.FreePorts;
import dev.holdfast.testing.dns.SecondaryServer;
import dev.holdfast.v1.AccessServiceGrpc;
import dev.holdfast.v1.AddTokenRequest;
import dev.holdfast.v1.AddTokenResponse;
import dev.holdfast.v1.ListSecondariesRequest;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.RevokeTokenRequest;
import dev.holdfast.v1.TsigAlgorithm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Secondaries that accept NOTIFY only with their key. Their zone has a refresh time of two hours.
@Tag("thorough")
class SignedNotifyTest {

  private static final int SECONDARY = FreePorts.next();
  private static final byte[] SECRET =
      "a secret that has all 32 octets!".getBytes(StandardCharsets.US_ASCII);
  private static final RequestHeader REASON =
      RequestHeader.newBuilder().setReason("a test needs it").build();

  @RegisterExtension
  private final OneNode one =
      new OneNode(file ->
          file.withTransfers().with("dns.notify", "127.0.0.1:%d key ns2".formatted(SECONDARY)));

  @TempDir private Path directory;

  @Test
  void knotAcceptsNotify() throws IOException {
    follow(
        SecondaryServer.Kind.KNOT,
        """
        key:
          - id: ns2
            algorithm: hmac-sha256
            secret: %2$s
        acl:
          - id: signed
            key: ns2
            action: notify
        remote:
          - id: holdfast
            address: 127.0.0.1@%1$d
            key: ns2
        zone:
          - domain: example.
            master: holdfast
            acl: signed
            zonefile-sync: -1
        """);
  }

  @Test
  void nsdAcceptsNotify() throws IOException {
    follow(
        SecondaryServer.Kind.NSD,
        """
        key:
          name: ns2
          algorithm: hmac-sha256
          secret: "%2$s"
        zone:
          name: example.
          allow-notify: 127.0.0.1 ns2
          request-xfr: 127.0.0.1@%1$d ns2
        """);
  }

  private void follow(SecondaryServer.Kind kind, String configuration) throws IOException {
    addKey();
    one.planner().importZone(Planner.address("www.example.", "192.0.2.1"));
    try (SecondaryServer _ =
        SecondaryServer.start(
            kind,
            directory,
            SECONDARY,
            configuration.formatted(
                one.config().self().dns().port(), Base64.getEncoder().encodeToString(SECRET)))) {
      awaitAddress("192.0.2.1");
      put("192.0.2.2");
      awaitAddress("192.0.2.2");

      access()
          .revokeToken(RevokeTokenRequest.newBuilder().setHeader(REASON).setTokenId("ns2").build());
      put("192.0.2.3");
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> problem().equals("key ns2 is unknown, expired or revoked"));
    }
  }

  private AccessServiceGrpc.AccessServiceBlockingStub access() {
    return AccessServiceGrpc.newBlockingStub(one.node().channel());
  }

  @Test
  void aNodeWithoutASecretWarnsThatItCannotEncryptTheKey() {
    assertThat(addKey().getHeader().getWarningsList())
        .singleElement()
        .asString()
        .contains("without encryption");
  }

  private AddTokenResponse addKey() {
    return access()
        .addToken(
            AddTokenRequest.newBuilder()
                .setHeader(REASON)
                .setTokenId("ns2")
                .setPrincipal("secondaries")
                .setSecretSha256(ByteString.copyFrom(SECRET))
                .setTsigAlgorithm(TsigAlgorithm.TSIG_ALGORITHM_HMAC_SHA256)
                .build());
  }

  private void put(String address) {
    one.node()
        .recordSets()
        .putRecordSets(
            PutRecordSetsRequest.newBuilder()
                .addRecordSets(Planner.set("www.example.", "A", address))
                .build());
  }

  private String problem() {
    return one.node()
        .zones()
        .listSecondaries(ListSecondariesRequest.getDefaultInstance())
        .getSecondaries(0)
        .getProblem();
  }

  private static void awaitAddress(String address) {
    await()
        .atMost(Duration.ofSeconds(60))
        .ignoreExceptions()
        .untilAsserted(() ->
            assertThat(new Dig(SECONDARY).values("www.example.", "A")).containsExactly(address));
  }
}
