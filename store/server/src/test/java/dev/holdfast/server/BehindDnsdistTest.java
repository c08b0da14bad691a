package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.lab.FreePorts;
import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.Program;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// A node with a private zone behind the real dnsdist, which reaches it over UDP, TCP and TLS. The
/// proxy's own address is within the zone's networks.
@Tag("thorough")
class BehindDnsdistTest {
  private static final String INSIDE = "127.0.0.2";
  private static final String OUTSIDE = "127.0.1.2";
  private static final TestCertificates CERTIFICATES = TestCertificates.create();
  private static final int NODE_TLS = FreePorts.next();
  private static final int TO_PLAIN = FreePorts.next();
  private static final int TO_TLS = FreePorts.next();
  private static final String DNSDIST =
      """
      setSecurityPollSuffix("")
      setLocal("127.0.0.1:%1$d")
      addLocal("127.0.0.1:%2$d")
      setUDPTimeout(120)
      setTCPRecvTimeout(120)
      newServer({address="127.0.0.1:%3$d", source="127.0.0.9", useProxyProtocol=true, tcpRecvTimeout=120}):setUp()
      newServer({address="127.0.0.1:%4$d", source="127.0.0.9", useProxyProtocol=true, tcpRecvTimeout=120, tcpConnectTimeout=120,
        tcpSendTimeout=120, pool="tls", tls="openssl", caStore="%5$s", subjectName="test.holdfast.internal"}):setUp()
      addAction(DSTPortRule(%2$d), PoolAction("tls"))
      """;

  @RegisterExtension
  private static final OneNode ONE =
      new OneNode(file ->
          CERTIFICATES
              .protect(file)
              .with("dns.tls", "127.0.0.1:" + NODE_TLS)
              .with("dns.idle_timeout", "2m")
              .with("dns.proxies", "127.0.0.9/32")
              .with("dns.private_zones", "corp.example.=127.0.0.0/24")
              .with("dns.transfer_to", "%s/32, %s/32".formatted(INSIDE, OUTSIDE))
              .with("dns.catalog", "catalog.invalid.")
              .with("dns.local_updates", true));

  @TempDir private static Path directory;
  @AutoClose private static ChildProcess dnsdist;

  @BeforeAll
  static void start() throws IOException {
    ONE.planner().importZone(Planner.address("www.example.", "192.0.2.1"));
    new Planner(ONE.node(), "corp.example.")
        .importZone(Planner.address("db.corp.example.", "10.0.0.1"));
    Path config =
        Files.writeString(
            directory.resolve("dnsdist.conf"),
            DNSDIST.formatted(
                TO_PLAIN,
                TO_TLS,
                ONE.config().self().dns().port(),
                NODE_TLS,
                CERTIFICATES.nobody().ca()));
    dnsdist =
        Program.of("dnsdist", "--supervised", "--disable-syslog", "-C", config.toString())
            .logTo(directory.resolve("log"))
            .start();
    await()
        .atMost(TestTimeouts.WAIT)
        .until(() -> dig(INSIDE, TO_TLS, "+tcp www.example.").contains("192.0.2.1"));
  }

  private static String dig(String source, int port, String query)
      throws IOException, InterruptedException {
    return Program.of(
            List.of(
                "dig -r -b %s @127.0.0.1 -p %d +time=60 %s"
                    .formatted(source, port, query)
                    .split(" ")))
        .run()
        .output();
  }

  @ParameterizedTest
  @CsvSource({"+notcp,false", "+tcp,false", "+notcp,true", "+tcp,true"})
  void theClientsAddressDecides(String transport, boolean overTls) throws Exception {
    int port = overTls ? TO_TLS : TO_PLAIN;
    String query = transport + " +subnet=127.0.0.0/24 db.corp.example.";

    assertThat(dig(INSIDE, port, query)).contains("10.0.0.1");
    assertThat(dig(OUTSIDE, port, query)).contains("NXDOMAIN");
  }

  @Test
  void transfersAndTheCatalogFollowTheClient() throws Exception {
    assertThat(dig(INSIDE, TO_PLAIN, "corp.example. AXFR")).contains("10.0.0.1");
    assertThat(dig("127.0.0.3", TO_PLAIN, "+comments corp.example. AXFR")).contains("REFUSED");
    assertThat(dig(OUTSIDE, TO_PLAIN, "+comments corp.example. AXFR")).contains("NOTAUTH");
    assertThat(dig(INSIDE, TO_PLAIN, "catalog.invalid. AXFR")).contains("corp.example.");
    assertThat(dig(OUTSIDE, TO_PLAIN, "catalog.invalid. AXFR"))
        .contains("example.")
        .doesNotContain("corp");
  }

  @Test
  void anUpdateFromOutsideFindsNoZone() throws IOException {
    Message hidden = update(OUTSIDE, "corp.example.");

    assertThat(hidden.getRcode()).isEqualTo(Rcode.NOTAUTH);
    assertThat(hidden.getOPT().toString().replace("corp", "none"))
        .isEqualTo(update(OUTSIDE, "none.example.").getOPT().toString());
    assertThat(ONE.node().dig().values("new.corp.example.", "A")).isEmpty();
    assertThat(update(INSIDE, "corp.example.").getRcode()).isEqualTo(Rcode.NOERROR);
    assertThat(update(OUTSIDE, "example.").getRcode()).isEqualTo(Rcode.NOERROR);
  }

  private static Message update(String source, String zone) throws IOException {
    Update update = new Update(Name.fromString(zone));
    update.add(Name.fromString("new." + zone), Type.A, 60, "192.0.2.7");
    SimpleResolver client = new SimpleResolver(new InetSocketAddress("127.0.0.1", TO_PLAIN));
    client.setLocalAddress(InetAddress.ofLiteral(source));
    client.setTimeout(TestTimeouts.WAIT);
    return client.send(update);
  }
}
