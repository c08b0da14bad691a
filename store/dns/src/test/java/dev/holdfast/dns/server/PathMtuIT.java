package dev.holdfast.dns.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dns.responder.AnswerPolicy;
import dev.holdfast.dns.responder.Messages;
import dev.holdfast.dns.zonefile.TestZones;
import dev.holdfast.lab.NetworkLab;
import dev.holdfast.process.JavaCommand;
import dev.holdfast.process.Program;
import dev.holdfast.zone.Zones;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Goal: a low path MTU does not make a real kernel fragment the responses to IPv4 clients.
///
/// The server and its client run in a network namespace of their own, where the route to the client
/// has a low MTU. The kernel applies that MTU as it does one that ICMP has reported.
@Tag("thorough")
class PathMtuIT {

  private static final int HOST = 1;
  private static final int PATH_MTU = 576;
  private static final String CLIENT = "127.0.0.2";

  @Test
  void responsesIgnoreThePathMtuAtIpv4AndDualStackAddresses() throws Exception {
    try (NetworkLab lab = NetworkLab.open()) {
      lab.add(HOST);
      String route = "ip route add local %s dev lo mtu %d".formatted(CLIENT, PATH_MTU);
      Program.of(lab.at(HOST, List.of(route.split(" ")))).output();
      List<String> java =
          JavaCommand.of(
              List.of("-Xmx128m", "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED"),
              Exchanges.class,
              List.of("127.0.0.1", "0.0.0.0", "::"));

      assertThat(Program.of(lab.at(HOST, java)).output().lines())
          .contains(
              "fragments from an ordinary socket: 2",
              "fragments from a server at 127.0.0.1: 0",
              "fragments from a server at 0.0.0.0: 0",
              "fragments from a server at ::: 0");
    }
  }

  /// Fetches one large response from a server at each address, and prints the fragments it took.
  static final class Exchanges {

    private static final Zones ZONES =
        TestZones.of(
            """
            $ORIGIN example.
            $TTL 600
            @ SOA ns1.example.org. hostmaster 42 7200 900 1209600 300
            @ NS ns1.example.org.
            $GENERATE 1-60 large A 10.0.0.$
            """);

    public static void main(String[] addresses) throws IOException {
      try (DatagramSocket client = new DatagramSocket(0, InetAddress.ofLiteral(CLIENT))) {
        client.setSoTimeout(DnsClient.TIMEOUT_MILLIS);
        for (String address : addresses) {
          long before = fragments();
          assertThat(fetch(client, address)).isGreaterThan(PATH_MTU);
          System.out.printf("fragments from a server at %s: %d%n", address, fragments() - before);
        }
        long before = fragments();
        client.send(new DatagramPacket(new byte[1_000], 1_000, client.getLocalSocketAddress()));
        System.out.printf("fragments from an ordinary socket: %d%n", fragments() - before);
      }
    }

    /// Returns the size of the response in bytes.
    private static int fetch(DatagramSocket client, String address) throws IOException {
      var options = DnsServerOptions.on(new InetSocketAddress(InetAddress.ofLiteral(address), 0));
      try (DnsServer server =
          DnsServer.start(options, () -> ZONES, AnswerPolicy.ALWAYS, new CountingListener())) {
        byte[] query = Messages.edns("large.example. A", 1232).toWire();
        int port = server.addresses().getFirst().getPort();
        client.send(
            new DatagramPacket(query, query.length, InetAddress.ofLiteral("127.0.0.1"), port));
        DatagramPacket response = new DatagramPacket(new byte[1232], 1232);
        client.receive(response);
        return response.getLength();
      }
    }

    /// The kernel's count of the IPv4 fragments that it has created in this namespace.
    private static long fragments() throws IOException {
      List<List<String>> namesAndValues =
          Files.readAllLines(Path.of("/proc/net/snmp")).stream()
              .filter(line -> line.startsWith("Ip: "))
              .map(line -> List.of(line.split(" ")))
              .toList();
      return Long.parseLong(
          namesAndValues.getLast().get(namesAndValues.getFirst().indexOf("FragCreates")));
    }
  }
}
