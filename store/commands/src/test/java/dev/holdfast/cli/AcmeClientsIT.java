package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.lab.FreePorts;
import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.Program;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: lego and certbot get certificates under the manual's settings. The certificate authority
/// is Pebble, which asks the node for the challenges.
@Tag("thorough")
class AcmeClientsIT {

  private final int authority = FreePorts.next();

  @TempDir private Path directory;
  @AutoClose private RecommendedZone zone;

  @Test
  void fourCertificatesLeaveTheWholeBudgetToTheOperator() throws Exception {
    zone = new RecommendedZone(directory);
    zone.follow("Certificates");

    try (ChildProcess _ = pebble().start()) {
      awaitAuthority();
      for (int host = 1; host <= 4; host++) {
        String name = "host%d.eu.example".formatted(host);
        boolean isLego = host % 2 == 1;
        order(isLego ? lego(name) : certbot(name));

        assertThat(
                directory.resolve(
                    (isLego ? "lego/certificates/%s.crt" : "certbot/live/%s/cert.pem")
                        .formatted(name)))
            .isNotEmptyFile();
        assertThat(zone.values("_acme-challenge.%s.".formatted(name), "TXT")).isEmpty();
      }
    }

    assertThat(zone.spendBudget()).isEqualTo(6);
    assertKeyWritesNothingElse();
  }

  @Test
  void legoGetsACertificateThroughThePowerDnsApi() throws Exception {
    zone = new RecommendedZone(directory);
    zone.createPowerDnsToken();
    String name = "host1.eu.example";

    try (ChildProcess _ = pebble().start()) {
      awaitAuthority();
      order(
          lego("pdns", zone.powerDnsConfiguration("lego", "ini"), name)
              .withVariables(Map.of("PDNS_POLLING_INTERVAL", "1")));
    }

    assertThat(directory.resolve("lego/certificates/%s.crt".formatted(name))).isNotEmptyFile();
    assertThat(zone.values("_acme-challenge.%s.".formatted(name), "TXT")).isEmpty();
    assertThat(zone.spendBudget()).isEqualTo(6);
  }

  private void awaitAuthority() {
    await()
        .atMost(TestTimeouts.WAIT)
        .ignoreExceptions()
        .untilAsserted(() -> new Socket("127.0.0.1", authority).close());
  }

  /// Pebble's timeout for DNS is short and fixed, so a pause of the machine can fail one order.
  private void order(Program client) throws Exception {
    Program.Result first = client.run();
    if (first.exitCode() != 0) {
      System.out.println(first.output());
      client.output();
    }
    zone.assertNothingWasRefused();
  }

  private void assertKeyWritesNothingElse() throws Exception {
    Files.writeString(
        directory.resolve("input"),
        "server %s\nzone eu.example.\n".formatted(zone.server().replace(':', ' '))
            + """
            update add new.eu.example. 60 A 192.0.2.1
            send
            update add new.eu.example. 60 TXT text
            send
            update add _acme-challenge.eu.example. 60 CNAME example.net.
            send
            """);
    zone.program("nsupdate", "-v", "-k", "acme.key", "input").run();

    assertThat(zone.run("holdfast status").out())
        .contains("WARNING: 3 DNS updates of acme were refused in the last hour");
  }

  private Program pebble() throws Exception {
    zone.program(
            "openssl req -x509 -newkey rsa:2048 -nodes -keyout tls.key -out tls.pem -subj /CN=127.0.0.1 -addext subjectAltName=IP:127.0.0.1"
                .split(" "))
        .output();
    Files.writeString(
        directory.resolve("pebble.json"),
        """
        {"pebble": {"listenAddress": "127.0.0.1:%d", "managementListenAddress": "127.0.0.1:%d",
          "certificate": "tls.pem", "privateKey": "tls.key", "httpPort": 1, "tlsPort": 1}}
        """
            .formatted(authority, FreePorts.next()));
    // By default Pebble rejects 5 % of all valid nonces, and certbot gives up after two in a row.
    return zone.program("pebble", "-config", "pebble.json", "-dnsserver", zone.server())
        .withVariables(Map.of("PEBBLE_WFE_NONCEREJECT", "0", "PEBBLE_VA_NOSLEEP", "1"))
        .logTo(directory.resolve("pebble.log"));
  }

  private Program lego(String name) throws IOException {
    return lego("rfc2136", zone.configuration("lego", "ini", "acme.key"), name)
        .withVariables(
            Map.of(
                "RFC2136_DNS_TIMEOUT", "60",
                "RFC2136_SEQUENCE_INTERVAL", "0",
                "RFC2136_POLLING_INTERVAL", "1"));
  }

  /// @param variables one assignment in each line
  private Program lego(String provider, String variables, String name) {
    Map<String, String> settings =
        variables
            .lines()
            .map(line -> line.split("=", 2))
            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    String command =
        "lego --accept-tos --email ada@example --server https://127.0.0.1:%d/dir --dns %s"
            + " --dns.resolvers %s --dns.disable-cp --dns-timeout 60 --path lego -d %s -d *.%4$s run";
    return zone.program(command.formatted(authority, provider, zone.server(), name).split(" "))
        .withVariables(settings)
        .withVariables(Map.of("LEGO_CA_CERTIFICATES", "tls.pem"));
  }

  private Program certbot(String name) throws IOException {
    Files.writeString(
        directory.resolve("certbot.ini"), zone.configuration("certbot", "ini", "acme.key"));
    String command =
        "certbot certonly --non-interactive --agree-tos --register-unsafely-without-email"
            + " --server https://127.0.0.1:%d/dir --dns-rfc2136 --dns-rfc2136-credentials certbot.ini"
            + " --dns-rfc2136-propagation-seconds 0 --config-dir certbot --work-dir work"
            + " --logs-dir logs -d %s -d *.%2$s";
    return zone.program(command.formatted(authority, name).split(" "))
        .withVariables(Map.of("REQUESTS_CA_BUNDLE", "tls.pem"));
  }
}
