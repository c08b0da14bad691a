package dev.holdfast.dns.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import dev.holdfast.dns.responder.AnswerPolicy;
import dev.holdfast.dns.responder.Client;
import dev.holdfast.dns.responder.Messages;
import dev.holdfast.dns.responder.RateLimit;
import dev.holdfast.dns.server.DnsClient.Connection;
import dev.holdfast.dns.subnet.Varied;
import dev.holdfast.dns.traffic.TrafficSampler;
import dev.holdfast.dns.view.ZoneViews;
import dev.holdfast.dns.zonefile.TestZones;
import dev.holdfast.record.Network;
import dev.holdfast.record.RecordType;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.zone.Zones;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.CookieOption;
import org.xbill.DNS.EDNSOption;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;

/// Goal: the address in a proxy's header is the client, and a proxy gets no response without a
/// valid header.
class ProxyProtocolTest {
  private static final Zones ZONES =
      Zones.NONE.with(
          TestZones.enact(
              TestZones.zone("$ORIGIN example.\n$TTL 60\n@ SOA ns host 1 1 1 1 1\n@ NS ns.test.\n"),
              "www.example.",
              Varied.set(
                  RecordType.A,
                  "192.0.2.9",
                  "10.0.0.0/8 -> 192.0.2.1",
                  "fd00::/8 -> 192.0.2.2",
                  "127.0.0.0/8 -> 192.0.2.3")));
  private final DnsServerOptions.Builder options =
      DnsServerOptions.builder(new InetSocketAddress("127.0.0.1", 0))
          .connections(new ConnectionLimits(8, 8, Duration.ofMinutes(5)))
          .proxies(Proxied.LOOPBACK);

  private final Message query = Messages.query("www.example. A");
  private final CountingListener counts = new CountingListener();

  private DnsServer start(DnsServerOptions.Builder options) {
    return DnsServer.start(options.build(), () -> ZONES, AnswerPolicy.ALWAYS, counts);
  }

  private static byte[] octets(String hex) {
    return HexFormat.of().parseHex(hex.replace("S", Proxied.SIGNATURE).replace(" ", ""));
  }

  @ParameterizedTest
  @CsvSource({
    "S 21 11 000c 0a000001 7f000001 3039 0035, 192.0.2.1",
    "S 21 22 0024 fd000000000000000000000000000001 00000000000000000000000000000001 3039 0035, 192.0.2.2",
    "S 20 00 0000, 192.0.2.3",
    "S 20 11 000c 0a000001 7f000001 3039 0035, 192.0.2.3"
  })
  void theHeaderSelectsTheVariant(String header, String address) throws IOException {
    try (DnsServer server = start(options);
        Connection connection = new Connection(server.addresses().getFirst())) {
      byte[] datagram =
          DnsClient.overUdp(
              server.addresses().getFirst(), Proxied.joined(octets(header), query.toWire()));
      assertThat(Varied.values(Messages.read(datagram))).containsExactly(address);

      for (byte octet : octets(header)) {
        connection.sendRaw(new byte[] {octet});
      }
      for (int i = 0; i < 2; i++) {
        connection.send(query.toWire());
        assertThat(Varied.values(connection.receive())).containsExactly(address);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "PROXY TCP4 10.0.0.1 127.0.0.1 12345 53, 192.0.2.1",
    "PROXY TCP6 fd00::1 ::1 12345 53, 192.0.2.2",
    "PROXY TCP6 ::ffff:10.0.0.1 ::ffff:127.0.0.1 12345 53, 192.0.2.1"
  })
  void aLineOfVersion1SelectsTheVariantOverTcp(String line, String address) throws IOException {
    try (DnsServer server = start(options);
        Connection whole = new Connection(server.addresses().getFirst());
        Connection inPieces = new Connection(server.addresses().getFirst())) {
      whole.sendRaw(Proxied.joined(line(line), Connection.framed(query.toWire())));
      for (byte octet : line(line)) {
        inPieces.sendRaw(new byte[] {octet});
      }
      inPieces.send(query.toWire());

      assertThat(Varied.values(whole.receive())).containsExactly(address);
      assertThat(Varied.values(inPieces.receive())).containsExactly(address);
    }
  }

  @Test
  void closesAConnectionWithAnInvalidLineOfVersion1() throws IOException {
    List<String> invalid =
        List.of(
            "PROXY UNKNOWN",
            "PROXY TCP4 fd00::1 ::1 12345 53",
            "PROXY TCP4 10.1 127.0.0.1 12345 53",
            "PROXY TCP4 10.0.0.256 127.0.0.1 12345 53",
            "PROXY TCP6 face ::1 12345 53",
            "PROXY TCP4 10.0.0.1 127.0.0.1 65536 53",
            "PROXY TCP4 10.0.0.1 127.0.0.1 12345",
            "PROXY TCP4 10.0.0.1 " + "1".repeat(ProxyLine.MAX_OCTETS) + " 12345 53");
    try (DnsServer server = start(options)) {
      for (String line : invalid) {
        try (Connection connection = new Connection(server.addresses().getFirst())) {
          connection.sendRaw(Proxied.joined(line(line), Connection.framed(query.toWire())));
          assertThat(connection.isClosedByServer()).as(line).isTrue();
        }
      }
      assertThat(counts.count("TCP ignored")).isEqualTo(invalid.size());
      assertThat(counts.count("TCP A")).isZero();
    }
  }

  private static byte[] line(String text) {
    return (text + "\r\n").getBytes(StandardCharsets.US_ASCII);
  }

  @Test
  void aChangeOfTheProxiesAppliesToUdpAndClosesTheAffectedConnections() throws IOException {
    ZoneViews views = ZoneViews.single(() -> ZONES);
    try (DnsServer server = start(options.proxies(List.of()));
        Connection direct = new Connection(server.addresses().getFirst())) {
      server.reconfigure(views, List.of(Network.of("10.0.0.9/32")));
      direct.send(query.toWire());
      assertThat(Varied.values(direct.receive())).containsExactly("192.0.2.3");

      server.reconfigure(views, Proxied.LOOPBACK);
      assertThat(direct.isClosedByServer()).isTrue();
      assertThat(Varied.values(new Proxied(server, "10.0.0.1").overUdp(query)))
          .containsExactly("192.0.2.1");

      try (Connection ofProxy = new Connection(server.addresses().getFirst())) {
        ofProxy.sendRaw(Proxied.header("10.0.0.1"));
        ofProxy.send(query.toWire());
        assertThat(Varied.values(ofProxy.receive())).containsExactly("192.0.2.1");

        server.reconfigure(views, List.of());
        assertThat(ofProxy.isClosedByServer()).isTrue();
      }
      byte[] datagram = DnsClient.overUdp(server.addresses().getFirst(), query.toWire());
      assertThat(Varied.values(Messages.read(datagram))).containsExactly("192.0.2.3");
    }
  }

  @Test
  void readsAMappedAddressAsIpv4AndRejectsEveryPartOfAHeader() {
    byte[] whole = octets("S 21 22 0024 00000000000000000000ffff0a000001" + "00".repeat(20));
    ProxyHeader header = new ProxyHeader();

    assertThat(header.read(whole, whole.length, new byte[4])).isEqualTo(whole.length);
    assertThat(header.client()).containsExactly(10, 0, 0, 1);
    for (int length = 0; length < whole.length; length++) {
      assertThat(header.read(whole, length, new byte[4])).isNegative();
    }
  }

  /// The headers are missing, of another version, of another command, without an address, too
  /// short, and followed by a valid one.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "S 11 11 000c 0a000001 7f000001 3039 0035",
        "S 22 11 000c 0a000001 7f000001 3039 0035",
        "S 21 00 0000",
        "S 21 11 0004 0a000001",
        "S 21 00 0000 S 20 00 0000"
      })
  void ignoresRequestsWithoutAValidHeader(String header) throws IOException {
    try (DnsServer server = start(options);
        Connection connection = new Connection(server.addresses().getFirst());
        DatagramSocket socket = new DatagramSocket()) {
      connection.sendRaw(Proxied.joined(octets(header), Connection.framed(query.toWire())));
      byte[] datagram = Proxied.joined(octets(header), query.toWire());
      socket.send(new DatagramPacket(datagram, datagram.length, server.addresses().getFirst()));

      assertThat(connection.isClosedByServer()).isTrue();
      await().atMost(TestTimeouts.WAIT).until(() -> counts.count("UDP ignored") == 1);
      assertThat(counts.count("TCP ignored")).isEqualTo(1);
      assertThat(counts.count("TCP A") + counts.count("UDP A")).isZero();
    }
  }

  @Test
  void samplesOfTheTrafficHaveTheAddressAndPortOfTheClient() throws IOException {
    List<Client> clients = new CopyOnWriteArrayList<>();
    DnsServerListener sampling =
        new DnsServerListener() {
          @Override
          public TrafficSampler sampler() {
            return new TrafficSampler(
                Optional.of((exchange, _) -> clients.add(exchange.client())), Optional.empty());
          }
        };
    try (DnsServer server =
        DnsServer.start(options.build(), () -> ZONES, AnswerPolicy.ALWAYS, sampling)) {
      new Proxied(server, "10.0.0.1").overUdp(query);
      new Proxied(server, "fd00::1").overTcp(query);
    }

    assertThat(clients)
        .extracting(client -> new InetSocketAddress(client.address(), client.port()))
        .containsOnly(
            new InetSocketAddress("10.0.0.1", 12345), new InetSocketAddress("fd00::1", 12345));
  }

  @Test
  void closesAConnectionThatSendsNoHeader() throws IOException {
    try (DnsServer server =
            start(options.connections(new ConnectionLimits(8, 8, Duration.ofMillis(100))));
        Connection connection = new Connection(server.addresses().getFirst())) {
      assertThat(connection.isClosedByServer()).isTrue();
    }
  }

  @Test
  void limitsTheConnectionsOfEachClientAndNotOfTheProxy() throws IOException {
    try (DnsServer server =
            start(options.connections(new ConnectionLimits(8, 1, Duration.ofMinutes(5))));
        Connection first = new Connection(server.addresses().getFirst())) {
      first.sendRaw(Proxied.header("10.0.0.1"));
      first.send(query.toWire());
      first.receive();

      assertThat(Varied.values(new Proxied(server, "10.0.0.2").overTcp(query))).hasSize(1);
      assertThatIOException().isThrownBy(() -> new Proxied(server, "10.0.0.1").overTcp(query));
      assertThat(counts.count("connection refused")).isEqualTo(1);
    }
  }

  @Test
  void theRateLimitAndCookiesApplyToTheClient() throws IOException {
    try (DnsServer server = start(options.rateLimit(RateLimit.of(1, 1)))) {
      Proxied one = new Proxied(server, "10.0.0.1");
      Message first =
          one.overUdp(Messages.edns("www.example. A", 1232, new CookieOption(new byte[8])));
      Message withCookie =
          Messages.edns(
              "www.example. A", 1232, first.getOPT().getOptions(EDNSOption.Code.COOKIE).getFirst());

      for (int network = 1; network < 10; network++) {
        assertThat(Varied.values(one.overUdp(withCookie))).hasSize(1);
        assertThat(
                Varied.values(new Proxied(server, "10.0.%d.1".formatted(network)).overUdp(query)))
            .hasSize(1);
      }
      await()
          .atMost(TestTimeouts.WAIT)
          .until(() ->
              new Proxied(server, "10.0.0.2").overUdp(withCookie).getRcode() == Rcode.BADCOOKIE);
    }
  }
}
