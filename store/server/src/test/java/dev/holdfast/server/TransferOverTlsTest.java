package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.lab.FreePorts;
import dev.holdfast.process.Program;
import dev.holdfast.server.transfer.Secondaries;
import dev.holdfast.testing.LogLines;
import dev.holdfast.testing.dns.SecondaryServer;
import dev.holdfast.tls.TlsFiles;
import dev.holdfast.v1.AccessRole;
import dev.holdfast.v1.AccessScope;
import dev.holdfast.v1.AccessServiceGrpc;
import dev.holdfast.v1.EnableAccessRequest;
import dev.holdfast.v1.GrantRoleRequest;
import dev.holdfast.v1.RequestHeader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Transfers over TLS (RFC 9103) to BIND and its `dig`, which show client certificates.
@Tag("thorough")
class TransferOverTlsTest {

  private static final TestCertificates CERTIFICATES = TestCertificates.create();
  private static final int PORT = FreePorts.next();

  @RegisterExtension
  private static final OneNode ONE =
      new OneNode(file -> CERTIFICATES.protect(file).with("dns.tls", "127.0.0.1:" + PORT));

  @TempDir private Path directory;

  @AutoClose private final LogLines log = LogLines.of(Secondaries.class);

  @BeforeAll
  static void enableAccess() {
    ONE.planner().importZone(Planner.address("www.example.", "192.0.2.1"));
    grant("tester", AccessRole.ACCESS_ROLE_ADMIN, AccessScope.newBuilder().setStore(true));
    access().enableAccess(EnableAccessRequest.getDefaultInstance());
    grant("ns2", AccessRole.ACCESS_ROLE_READER, AccessScope.newBuilder().setZone("example."));
  }

  private static AccessServiceGrpc.AccessServiceBlockingStub access() {
    return AccessServiceGrpc.newBlockingStub(ONE.node().channel());
  }

  private static void grant(String caller, AccessRole role, AccessScope.Builder scope) {
    access()
        .grantRole(
            GrantRoleRequest.newBuilder()
                .setHeader(RequestHeader.newBuilder().setReason("a test needs it"))
                .setPrincipal(caller)
                .setRole(role)
                .setScope(scope)
                .build());
  }

  private static String dig(TlsFiles files) throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(
                "dig",
                "@127.0.0.1",
                "-p",
                Integer.toString(PORT),
                "+tls-ca=" + files.ca(),
                "+tls-hostname=127.0.0.1",
                "example.",
                "AXFR"));
    files
        .own()
        .ifPresent(own ->
            command.addAll(
                List.of("+tls-certfile=" + own.certificate(), "+tls-keyfile=" + own.key())));
    return Program.of(command).run().output();
  }

  @Test
  void theCallerInTheCertificateNeedsARoleOverTheZone() throws Exception {
    assertThat(dig(CERTIFICATES.caller("ns2"))).contains("192.0.2.1", "XFR size");
    assertThat(dig(CERTIFICATES.caller("ada"))).contains("Transfer failed");
    assertThat(dig(CERTIFICATES.nobody())).contains("Transfer failed");

    assertThat(log.lines())
        .containsExactly(
            "refused to transfer example. to 127.0.0.1: ada has no role reader over the zone",
            "refused to transfer example. to 127.0.0.1: no key or valid certificate, and address"
                + " not in dns.transfer_to");
  }

  @Test
  void bindCopiesTheZoneWithItsCertificate() throws IOException {
    TlsFiles files = CERTIFICATES.caller("ns2");
    String zone =
        """
        tls holdfast {
          ca-file "%s";
          remote-hostname "test.holdfast.internal";
          cert-file "%s";
          key-file "%s";
        };
        zone "example." {
          type secondary;
          file "example.zone";
          primaries { 127.0.0.1 port %d tls holdfast; };
        };
        """
            .formatted(
                files.ca(),
                files.own().orElseThrow().certificate(),
                files.own().orElseThrow().key(),
                PORT);
    try (SecondaryServer bind =
        SecondaryServer.start(SecondaryServer.Kind.BIND, directory, FreePorts.next(), zone)) {
      Dig secondary = new Dig(bind.address().getPort());
      await()
          .atMost(Duration.ofSeconds(60))
          .ignoreExceptions()
          .untilAsserted(
              () -> assertThat(secondary.values("www.example.", "A")).containsExactly("192.0.2.1"));
    }
  }
}
