package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.lab.FreePorts;
import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.Program;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: Kea's DDNS server begins, moves and ends leases under the manual's settings, with a key
/// that BIND has made. The test sends it the requests of Kea's DHCP server.
@Tag("thorough")
class KeaIT {

  /// More than the recommended budget for deletions.
  private static final int LEASES = 25;

  private static final int ADD = 0;
  private static final int REMOVE = 1;

  private final int port = FreePorts.next();

  @TempDir private Path directory;
  @AutoClose private RecommendedZone zone;

  @Test
  void leasesLeaveTheWholeBudgetToTheOperator() throws Exception {
    zone = new RecommendedZone(directory);
    Files.writeString(
        directory.resolve("ddns.key"),
        zone.program("tsig-keygen", "-a", "hmac-sha512", "dhcp1.eu.example").output());
    zone.follow("Kea");

    try (ChildProcess _ = kea().start()) {
      // Requests are lost until Kea listens.
      await()
          .atMost(TestTimeouts.WAIT)
          .pollInterval(Duration.ofSeconds(1))
          .until(() -> {
            request(ADD, 1, 1);
            return !zone.values(name(1), "A").isEmpty();
          });
      changeAll(ADD, 0);
      changeAll(ADD, 100);
      changeAll(REMOVE, 100);
      changeAll(REMOVE, 0);
    } finally {
      zone.assertNothingWasRefused();
    }

    assertThat(zone.spendBudget()).isEqualTo(6);
  }

  private Program kea() throws IOException {
    Files.writeString(
        directory.resolve("kea.conf"),
        zone.configuration("Kea", "json", "ddns.key")
            .replace("\"port\": 53001,", "\"port\": %d,".formatted(port))
            .replace("timeout\": 5000", "timeout\": " + TestTimeouts.WAIT.toMillis()));
    return zone.program("kea-dhcp-ddns", "-c", "kea.conf")
        .withVariables(
            Map.of(
                "KEA_PIDFILE_DIR", directory.toString(), "KEA_LOCKFILE_DIR", directory.toString()))
        .logTo(directory.resolve("kea.log"));
  }

  private static String name(int client) {
    return "pc%d.dhcp.eu.example.".formatted(client);
  }

  /// @param offset is added to a client's number to get the last octet of its address
  private void changeAll(int change, int offset) throws IOException {
    for (int client = 1; client <= LEASES; client++) {
      request(change, client, offset + client);
    }
    await()
        .atMost(TestTimeouts.WAIT)
        .untilAsserted(() -> {
          for (int client = 1; client <= LEASES; client++) {
            assertLease(change == ADD, name(client), offset + client);
          }
        });
  }

  private void assertLease(boolean exists, String name, int octet) throws IOException {
    assertThat(zone.values(name, "A")).isEqualTo(exists ? List.of("192.0.2." + octet) : List.of());
    assertThat(zone.values(name, "DHCID")).hasSize(exists ? 1 : 0);
    assertThat(zone.values(octet + ".2.0.192.in-addr.arpa.", "PTR"))
        .isEqualTo(exists ? List.of(name) : List.of());
  }

  private void request(int change, int client, int octet) throws IOException {
    byte[] json =
        """
        {"change-type": %d, "forward-change": true, "reverse-change": true,
         "fqdn": "%s", "ip-address": "192.0.2.%d", "dhcid": "000101%064X",
         "lease-expires-on": "20400121132405", "lease-length": 1300,
         "use-conflict-resolution": true}
        """
            .formatted(change, name(client), octet, client)
            .getBytes(StandardCharsets.UTF_8);
    byte[] message =
        ByteBuffer.allocate(json.length + 2).putShort((short) json.length).put(json).array();
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.send(
          new DatagramPacket(message, message.length, new InetSocketAddress("127.0.0.1", port)));
    }
  }
}
