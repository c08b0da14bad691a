package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.Program;
import dev.holdfast.testing.FreePorts;
import dev.holdfast.v1.AccessServiceGrpc;
import dev.holdfast.v1.AddTokenRequest;
import dev.holdfast.v1.TsigAlgorithm;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Signed updates by programs that users have, directly and through forwarders. They have to be on
/// the PATH; Debian has them all.
@Tag("thorough")
class UpdateClientsTest {

  private static final byte[] SECRET = new byte[32];
  private static final String KEY;

  static {
    Arrays.fill(SECRET, (byte) 7);
    KEY = Base64.getEncoder().encodeToString(SECRET);
  }

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @RegisterExtension private static final OneNode one = new OneNode();

  @TempDir private Path folder;

  private final int port = one.config().self().dns().port();
  private Path keyFile;

  @BeforeAll
  static void makeZoneAndKey() {
    one.planner().importZone();
    AccessServiceGrpc.newBlockingStub(one.node().channel())
        .addToken(
            AddTokenRequest.newBuilder()
                .setTokenId("updater")
                .setPrincipal("clients")
                .setSecretSha256(ByteString.copyFrom(SECRET))
                .setTsigAlgorithm(TsigAlgorithm.TSIG_ALGORITHM_HMAC_SHA256)
                .build());
  }

  @BeforeEach
  void writeKey() throws IOException {
    keyFile =
        write("key", "key \"updater\" { algorithm hmac-sha256; secret \"%s\"; };".formatted(KEY));
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text);
  }

  private ChildProcess start(String... command) throws IOException {
    return Program.of(command).logTo(folder.resolve(command[0] + ".log")).start();
  }

  private void run(Map<String, String> environment, String... command) throws Exception {
    Program.of(command).in(folder).withVariables(environment).output();
  }

  private void update(int server, String name) throws Exception {
    Path input =
        write(
            "input",
            "server 127.0.0.1 %d\nzone example.\nupdate add %s 60 A 192.0.2.7\nsend\n"
                .formatted(server, name));
    run(Map.of(), "nsupdate", "-k", keyFile.toString(), input.toString());
  }

  private static Set<String> values(String name) {
    return one.node().dig().values(name, "A");
  }

  private static void awaitPort(int opened) {
    await()
        .atMost(TIMEOUT)
        .ignoreExceptions()
        .until(() -> {
          new Socket("127.0.0.1", opened).close();
          return true;
        });
  }

  @Test
  void knsupdate() throws Exception {
    Path input =
        write(
            "input",
            "server 127.0.0.1 %d\nzone example.\nupdate add knot.example. 60 A 192.0.2.7\nsend\n"
                .formatted(port));
    run(Map.of(), "knsupdate", "-y", "hmac-sha256:updater:" + KEY, input.toString());
    assertThat(values("knot.example.")).containsExactly("192.0.2.7");
  }

  @Test
  void dnsdistInBetween() throws Exception {
    int front = FreePorts.next();
    Path config =
        write(
            "dnsdist.conf",
            """
            setLocal("127.0.0.1:%d")
            newServer({address="127.0.0.1:%d", healthCheckMode="up"})
            setSecurityPollSuffix("")
            """
                .formatted(front, port));
    try (ChildProcess _ = start("dnsdist", "--supervised", "-C", config.toString())) {
      awaitPort(front);
      update(front, "dnsdist.example.");
      assertThat(values("dnsdist.example.")).containsExactly("192.0.2.7");
    }
  }

  @Test
  void aBindSecondaryThatForwards() throws Exception {
    int secondary = FreePorts.next();
    Path config =
        write(
            "named.conf",
            """
            %s
            options {
              directory "%s"; pid-file none; session-keyfile none; lock-file none;
              listen-on port %d { 127.0.0.1; }; listen-on-v6 { none; }; dnssec-validation no;
            };
            controls { };
            zone "example" {
              type secondary; file "copy"; primaries { 127.0.0.1 port %d key updater; };
              allow-update-forwarding { any; };
            };
            """
                .formatted(Files.readString(keyFile), folder, secondary, port));
    try (ChildProcess named = start("named", "-g", "-n", "1", "-c", config.toString())) {
      await().atMost(TIMEOUT).until(() -> named.printed().contains("Transfer completed"));
      update(secondary, "forwarded.example.");
      assertThat(values("forwarded.example.")).containsExactly("192.0.2.7");
    }
  }

  @Test
  void keaForALease() throws Exception {
    int leases = FreePorts.next();
    Path config =
        write(
            "kea.conf",
            """
            {"DhcpDdns": {
              "ip-address": "127.0.0.1", "port": %d, "dns-server-timeout": 5000,
              "ncr-protocol": "UDP", "ncr-format": "JSON",
              "tsig-keys": [{"name": "updater", "algorithm": "HMAC-SHA256", "secret": "%s"}],
              "forward-ddns": {"ddns-domains": [{"name": "example.", "key-name": "updater",
                "dns-servers": [{"ip-address": "127.0.0.1", "port": %d}]}]},
              "reverse-ddns": {}}}
            """
                .formatted(leases, KEY, port));
    Program kea =
        Program.of("kea-dhcp-ddns", "-c", config.toString())
            .withVariables(
                Map.of("KEA_PIDFILE_DIR", folder.toString(), "KEA_LOCKFILE_DIR", folder.toString()))
            .logTo(folder.resolve("kea.log"));
    try (ChildProcess _ = kea.start();
        DatagramSocket server = new DatagramSocket()) {
      await()
          .atMost(TIMEOUT)
          .pollInterval(Duration.ofSeconds(1))
          .until(() -> {
            server.send(lease(leases));
            return values("lease.example.").equals(Set.of("192.0.2.7"));
          });
    }
  }

  /// What Kea's DHCP server sends for a lease.
  private static DatagramPacket lease(int to) {
    byte[] json =
        """
        {"change-type": 0, "forward-change": true, "reverse-change": false,
         "fqdn": "lease.example.", "ip-address": "192.0.2.7", "dhcid": "000101AABBCCDDEEFF",
         "lease-expires-on": "20400121132405", "lease-length": 1300,
         "use-conflict-resolution": true}
        """
            .getBytes(StandardCharsets.UTF_8);
    byte[] message =
        ByteBuffer.allocate(json.length + 2).putShort((short) json.length).put(json).array();
    return new DatagramPacket(message, message.length, new InetSocketAddress("127.0.0.1", to));
  }

  /// lego and certbot prove to Pebble, a small certificate authority, that they can change the
  /// zone. Pebble asks this node for the proof.
  @Test
  void legoAndCertbotForCertificates() throws Exception {
    int authority = FreePorts.next();
    run(
        Map.of(),
        "openssl",
        "req",
        "-x509",
        "-newkey",
        "rsa:2048",
        "-nodes",
        "-keyout",
        "tls.key",
        "-out",
        "tls.pem",
        "-subj",
        "/CN=127.0.0.1",
        "-addext",
        "subjectAltName=IP:127.0.0.1");
    Path config =
        write(
            "pebble.json",
            """
            {"pebble": {"listenAddress": "127.0.0.1:%d", "managementListenAddress": "127.0.0.1:%d",
              "certificate": "%s/tls.pem", "privateKey": "%s/tls.key", "httpPort": 1, "tlsPort": 1}}
            """
                .formatted(authority, FreePorts.next(), folder, folder));
    // By default Pebble rejects 5 % of all valid nonces, and certbot gives up after two in a row.
    Program pebble =
        Program.of("pebble", "-config", config.toString(), "-dnsserver", "127.0.0.1:" + port)
            .withVariables(Map.of("PEBBLE_WFE_NONCEREJECT", "0"))
            .logTo(folder.resolve("pebble.log"));
    try (ChildProcess _ = pebble.start()) {
      awaitPort(authority);
      String directory = "https://127.0.0.1:%d/dir".formatted(authority);
      lego(directory);
      certbot(directory);
    }
    assertThat(folder.resolve("lego/certificates/lego.example.crt")).exists();
    assertThat(folder.resolve("certbot/live/certbot.example/cert.pem")).exists();
  }

  private void lego(String directory) throws Exception {
    String server = "127.0.0.1:" + port;
    Map<String, String> environment =
        Map.of(
            "RFC2136_NAMESERVER",
            server,
            "RFC2136_TSIG_KEY",
            "updater.",
            "RFC2136_TSIG_ALGORITHM",
            "hmac-sha256.",
            "RFC2136_TSIG_SECRET",
            KEY,
            "LEGO_CA_CERTIFICATES",
            folder.resolve("tls.pem").toString());
    String command =
        "lego --accept-tos --email ada@example --server %s --dns rfc2136 --dns.resolvers %s"
            + " --dns.disable-cp --path lego -d lego.example run";
    run(environment, command.formatted(directory, server).split(" "));
  }

  private void certbot(String directory) throws Exception {
    Path credentials =
        write(
            "certbot.ini",
            """
            dns_rfc2136_server = 127.0.0.1
            dns_rfc2136_port = %d
            dns_rfc2136_name = updater.
            dns_rfc2136_secret = %s
            dns_rfc2136_algorithm = HMAC-SHA256
            """
                .formatted(port, KEY));
    Files.setPosixFilePermissions(credentials, PosixFilePermissions.fromString("rw-------"));
    String command =
        "certbot certonly --non-interactive --agree-tos --register-unsafely-without-email --server"
            + " %s --no-verify-ssl --dns-rfc2136 --dns-rfc2136-credentials %s"
            + " --dns-rfc2136-propagation-seconds 1 --config-dir certbot --work-dir work --logs-dir"
            + " logs -d certbot.example";
    run(Map.of(), command.formatted(directory, credentials).split(" "));
  }
}
