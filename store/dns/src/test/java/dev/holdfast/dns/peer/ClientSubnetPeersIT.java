package dev.holdfast.dns.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.dns.responder.Messages;
import dev.holdfast.dns.responder.ResponseOptions;
import dev.holdfast.dns.responder.ServerCookies;
import dev.holdfast.dns.server.DnsServer;
import dev.holdfast.dns.server.DnsServerListener;
import dev.holdfast.dns.server.DnsServerOptions;
import dev.holdfast.dns.subnet.GeoIpFile;
import dev.holdfast.dns.subnet.InternalNetworks;
import dev.holdfast.dns.subnet.Varied;
import dev.holdfast.dns.zonefile.TestZones;
import dev.holdfast.lab.FreePorts;
import dev.holdfast.lab.ZoneFileServer;
import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.Program;
import dev.holdfast.record.RecordType;
import dev.holdfast.testing.dns.GeoIpDatabaseFile;
import dev.holdfast.zone.Zones;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Address;
import org.xbill.DNS.ClientSubnetOption;
import org.xbill.DNS.Message;

/// gdnsd gives the same answers for the same subnets and locations, and an unbound that caches by
/// subnet never returns the answer for another one.
///
/// Needs `gdnsd` and `unbound` on the PATH.
@Tag("thorough")
class ClientSubnetPeersIT {
  private static final String ZONE =
      "$ORIGIN example.\n$TTL 600\n@ SOA ns.test. host 1 7200 900 1209600 300\n@ NS ns.test.\n";

  /// The rules with subnets. Those with locations follow them.
  private static final int OF_SUBNETS = 6;

  private static final List<String> RULED_LOCATIONS = List.of("NA-US-KY", "NA-US", "EU");
  private static final List<String> LOCATIONS =
      List.of("NA-US-KY", "NA-US-CA", "NA-CA", "EU-DE", "EU-FR", "AS-JP");

  private static final String GEOIP =
      """
      plugins => { geoip => {
        maps => { rules => {
          geoip2_db => "%s"
          datacenters => [v0, v1, v2, v3, v4, v5, v6, v7, v8, v9]
          map => { NA => { US => { KY => [v7], default => [v8] } }, EU => [v9], default => [v0] }
          nets => { %s }
        } }
        resources => { www => { map => rules, service_types => up, dcmap => { %s } } }
      } }
      """;

  /// The source address keeps unbound from sending anything to other machines.
  private static final String UNBOUND =
      """
      server:
        interface: 127.0.0.1
        port: %1$d
        outgoing-interface: 127.0.0.1
        do-ip6: no
        do-not-query-localhost: no
        use-syslog: no
        chroot: ""
        username: ""
        pidfile: ""
        directory: "%2$s"
        module-config: "subnetcache iterator"
        qname-minimisation: no
        send-client-subnet: 127.0.0.1
        max-ecs-tree-size-ipv4: 100000
        max-ecs-tree-size-ipv6: 100000
      remote-control:
        control-enable: no
      stub-zone:
        name: "."
        stub-addr: 127.0.0.1@%3$d
      stub-zone:
        name: "example."
        stub-addr: 127.0.0.1@%3$d
      """;

  private final Random random = new Random(56);
  private final List<Set<String>> subnets = new ArrayList<>();
  private final AtomicLong queries = new AtomicLong();
  @TempDir Path directory;
  private Path geoIp;
  private DnsServer holdfast;
  private DatagramSocket socket;
  private int id;

  /// gdnsd takes the longest matching subnet, so each rule here has longer ones than the next.
  @BeforeEach
  void start() throws IOException {
    List<String> rules = new ArrayList<>();
    for (int rule = 0; rule < OF_SUBNETS; rule++) {
      Set<String> own = new TreeSet<>();
      for (int i = 0; i < 8; i++) {
        own.add(text(subnet(false, 24 - 2 * rule - random.nextInt(2))));
        own.add(text(subnet(true, 48 - 2 * rule - random.nextInt(2))));
      }
      subnets.add(own);
      rules.add(String.join(" ", own) + " -> 192.0.2." + (rule + 1));
    }
    RULED_LOCATIONS.forEach(location -> rules.add(location + " -> 192.0.2." + (rules.size() + 1)));
    Map<String, String> world = new TreeMap<>();
    for (int i = 0; i < 4000; i++) {
      world.put(
          text(subnet(i % 2 == 0, i % 2 == 0 ? 43 : 19)),
          LOCATIONS.get(random.nextInt(LOCATIONS.size())));
    }
    geoIp = GeoIpDatabaseFile.write(directory.resolve("places.mmdb"), 1000, world);
    Zones zones =
        Zones.NONE.with(
            TestZones.enact(
                TestZones.zone(ZONE),
                "www.example.",
                Varied.set(RecordType.A, "192.0.2.0", rules.toArray(String[]::new))));
    holdfast =
        DnsServer.start(
            DnsServerOptions.builder(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .responses(
                    new ResponseOptions(
                        Optional.empty(),
                        ServerCookies.random(),
                        GeoIpFile.of(Optional.of(geoIp)),
                        () -> InternalNetworks.NONE))
                .build(),
            () -> zones,
            () -> queries.incrementAndGet() > 0,
            DnsServerListener.NONE);
    socket = new DatagramSocket(0, InetAddress.getLoopbackAddress());
    socket.setSoTimeout(1000);
  }

  @AfterEach
  void stop() {
    socket.close();
    holdfast.close();
  }

  /// A subnet in 10.0.0.0/8 or 2001:db8::/32.
  private ClientSubnetOption subnet(boolean isV6, int bits) throws IOException {
    byte[] address = new byte[isV6 ? 16 : 4];
    random.nextBytes(address);
    byte[] prefix = isV6 ? new byte[] {0x20, 1, 0xd, (byte) 0xb8} : new byte[] {10};
    System.arraycopy(prefix, 0, address, 0, prefix.length);
    return new ClientSubnetOption(bits, Address.truncate(InetAddress.getByAddress(address), bits));
  }

  private static String text(ClientSubnetOption subnet) {
    return subnet.getAddress().getHostAddress() + "/" + subnet.getSourcePrefixLength();
  }

  /// Repeats the query until its answer arrives, and skips late answers to earlier queries.
  private Message ask(InetSocketAddress server, ClientSubnetOption subnet) throws IOException {
    Message query = Messages.edns("www.example. A", 1232, subnet);
    id = (id + 1) % 65_536;
    query.getHeader().setID(id);
    byte[] wire = query.toWire();
    for (int attempt = 1; ; attempt++) {
      socket.send(new DatagramPacket(wire, wire.length, server));
      try {
        while (true) {
          DatagramPacket packet = new DatagramPacket(new byte[512], 512);
          socket.receive(packet);
          Message response = new Message(Arrays.copyOf(packet.getData(), packet.getLength()));
          if (response.getHeader().getID() == id) {
            return response;
          }
        }
      } catch (SocketTimeoutException late) {
        if (attempt == 60) {
          throw late;
        }
      }
    }
  }

  private void awaitAnswer(InetSocketAddress server) {
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> !Varied.values(ask(server, Varied.option("10.0.0.0/24"))).isEmpty());
  }

  private String plugins() {
    StringBuilder nets = new StringBuilder();
    for (int rule = 0; rule < OF_SUBNETS; rule++) {
      for (String subnet : subnets.get(rule)) {
        nets.append("\"%s\" => [v%d], ".formatted(subnet, rule + 1));
      }
    }
    StringBuilder addresses = new StringBuilder();
    for (int variant = 0; variant <= OF_SUBNETS + RULED_LOCATIONS.size(); variant++) {
      addresses.append("v%1$d => 192.0.2.%1$d, ".formatted(variant));
    }
    return GEOIP.formatted(geoIp, nets, addresses);
  }

  /// gdnsd joins neighbouring networks that have the same answer, so its scope may be shorter.
  @Test
  void gdnsdGivesTheSameAddressesAndNoLongerScope() throws IOException {
    try (ZoneFileServer gdnsd =
        ZoneFileServer.gdnsd(
            directory.resolve("gdnsd"),
            "example.",
            ZONE + "www 600 DYNA geoip!www\n",
            plugins(),
            List.of())) {
      awaitAnswer(gdnsd.address());
      Set<List<String>> seen = new HashSet<>();
      for (int i = 0; i < 100_000; i++) {
        ClientSubnetOption client =
            i % 2 == 0
                ? subnet(true, 24 + random.nextInt(105))
                : subnet(false, 4 + random.nextInt(29));
        Message ours = ask(holdfast.addresses().getFirst(), client);
        Message theirs = ask(gdnsd.address(), client);
        if (!Varied.values(ours).equals(Varied.values(theirs))
            || Varied.echo(ours).getScopePrefixLength()
                < Varied.echo(theirs).getScopePrefixLength()) {
          throw new AssertionError("Holdfast:%n%s%ngdnsd:%n%s".formatted(ours, theirs));
        }
        seen.add(Varied.values(ours));
      }
      assertThat(seen).hasSize(1 + OF_SUBNETS + RULED_LOCATIONS.size());
    }
  }

  @Test
  void unboundNeverReturnsTheAnswerForAnotherSubnet() throws IOException {
    InetSocketAddress resolver =
        new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.next());
    Path file =
        Files.writeString(
            directory.resolve("unbound.conf"),
            UNBOUND.formatted(
                resolver.getPort(), directory, holdfast.addresses().getFirst().getPort()));
    try (ChildProcess unbound =
        Program.of("unbound", "-d", "-c", file.toString())
            .logTo(directory.resolve("log"))
            .start()) {
      awaitAnswer(resolver);
      int cached = 0;
      for (int i = 0; i < 10_000; i++) {
        ClientSubnetOption client = i % 2 == 0 ? subnet(true, 56) : subnet(false, 24);
        long before = queries.get();
        List<String> resolved = Varied.values(ask(resolver, client));
        cached += queries.get() == before ? 1 : 0;
        assertThat(resolved)
            .as(text(client))
            .isEqualTo(Varied.values(ask(holdfast.addresses().getFirst(), client)));
      }
      assertThat(cached).as("answers from the cache; %s", unbound.printed()).isGreaterThan(3000);
    }
  }
}
