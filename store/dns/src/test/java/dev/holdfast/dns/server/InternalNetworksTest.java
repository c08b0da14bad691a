package dev.holdfast.dns.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dns.responder.AnswerPolicy;
import dev.holdfast.dns.responder.Messages;
import dev.holdfast.dns.responder.ResponseOptions;
import dev.holdfast.dns.responder.ServerCookies;
import dev.holdfast.dns.signer.Algorithm;
import dev.holdfast.dns.signer.Signer;
import dev.holdfast.dns.signer.SigningServer;
import dev.holdfast.dns.subnet.GeoIpTable;
import dev.holdfast.dns.subnet.InternalNetworks;
import dev.holdfast.dns.subnet.Varied;
import dev.holdfast.dns.transfer.TransferResponder;
import dev.holdfast.dns.transfer.ZoneHistory;
import dev.holdfast.dns.tsig.TsigKeys;
import dev.holdfast.dns.tsig.TsigVerifier;
import dev.holdfast.dns.view.ZoneViews;
import dev.holdfast.dns.zonefile.TestZones;
import dev.holdfast.protocol.delta.ZonesDelta;
import dev.holdfast.record.Network;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.EDNSOption;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.GenericEDNSOption;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;

/// Goal: no response to an outside sender has the address of an internal variant. All such
/// addresses begin with `10.9.`. The queries come through a proxy, which is itself in an internal
/// network.
class InternalNetworksTest {
  private static final InternalNetworks INTERNAL = internal("10.0.0.0/8 fd00::/8 127.0.0.0/8");
  private static final String APP = "app.example. A";
  private static final String INSIDE = "10.1.2.3";
  private static final String OUTSIDE = "203.0.113.9";

  private final Signer signer = new Signer(() -> SigningServer.SECRET, Instant::now, 1 << 20);
  private final ZoneHistory history = new ZoneHistory(1 << 16, _ -> true);
  private volatile Zones zones = Zones.NONE;

  @AutoClose
  private final DnsServer server =
      DnsServer.start(
          DnsServerOptions.builder(new InetSocketAddress("127.0.0.1", 0))
              .proxies(Proxied.LOOPBACK)
              .responses(
                  new ResponseOptions(
                      Optional.empty(), ServerCookies.random(), GeoIpTable::none, () -> INTERNAL))
              .transfers(
                  new TransferResponder(
                      new TsigVerifier(TsigKeys.NONE),
                      AnswerPolicy.ALWAYS,
                      (_, _, _) -> Optional.empty(),
                      history,
                      signer))
              .build(),
          ZoneViews.single(() -> zones),
          AnswerPolicy.ALWAYS,
          TsigKeys.NONE,
          signer,
          DnsServerListener.NONE);

  private final Proxied inside = new Proxied(server, INSIDE);
  private final Proxied outside = new Proxied(server, OUTSIDE);

  private static InternalNetworks internal(String networks) {
    return new InternalNetworks(Stream.of(networks.split(" ", -1)).map(Network::of).toList());
  }

  private static RecordSets split() {
    return Varied.set(
        RecordType.A,
        "192.0.2.1",
        "10.0.0.0/8 fd00::/8 127.0.0.0/8 -> 10.9.0.1",
        "198.51.100.0/24 -> 192.0.2.2");
  }

  private static Zone zone(boolean isSigned) {
    Zone zone =
        TestZones.zone(
            """
            $ORIGIN example.
            $TTL 60
            @ SOA ns.test. host 1 1 1 1 1
            @ NS app
            link CNAME app
            moved DNAME example.
            mail MX 10 app
            cut NS ns.cut
            """);
    for (String label : List.of("app", "*.wild", "ns.cut")) {
      zone = TestZones.enact(zone, label + ".example.", split());
    }
    zone =
        TestZones.enact(
            zone,
            "inner.example.",
            Varied.set(RecordType.A, "192.0.2.1", "10.0.0.0/8 -> 10.9.0.1"));
    zone =
        TestZones.enact(
            zone,
            "either.example.",
            Varied.set(RecordType.CNAME, "app.example.", "10.0.0.0/8 -> inner.example."));
    return isSigned
        ? SigningServer.signed(zone, SigningServer.signing(Algorithm.ED25519, 1, false))
        : zone;
  }

  private void publish(Zone zone) {
    zones = Zones.NONE.with(zone);
    history.add(ZonesDelta.between(zones, zones));
    signer.check(zones, Optional.empty());
  }

  /// The second query over UDP is answered from the cache.
  @ParameterizedTest
  @CsvSource({
    "10.1.2.3,     10.2.0.0/24,     10.9.0.1,  8",
    "10.1.2.3,     fd00::/56,       10.9.0.1,  8",
    "fd00::1,      10.2.0.0/24,     10.9.0.1,  8",
    "10.1.2.3,     0.0.0.0/0,       10.9.0.1,  0",
    "10.1.2.3,     198.51.100.0/24, 192.0.2.2, 24",
    "203.0.113.9,  198.51.100.0/24, 192.0.2.2, 24",
    "203.0.113.9,  0.0.0.0/0,       192.0.2.1, 0",
    "203.0.113.9,  10.2.0.0/24,     192.0.2.1, 8",
    "203.0.113.9,  10.0.0.0/7,      192.0.2.1, 8",
    "203.0.113.9,  127.0.0.1/32,    192.0.2.1, 8",
    "203.0.113.9,  fd00::/56,       192.0.2.1, 8",
    "a01:203::,    10.2.0.0/24,     192.0.2.1, 8",
    "198.51.100.7, 10.2.0.0/24,     192.0.2.2, 8"
  })
  void onlyAnInternalSenderMayClaimAnInternalSubnet(
      String sender, String subnet, String address, int scope) throws IOException {
    publish(zone(false));
    Proxied client = new Proxied(server, sender);
    Message query = Varied.query(APP, subnet);
    inside.overUdp(Messages.query(APP));

    for (Message response :
        List.of(client.overUdp(query), client.overUdp(query), client.overTcp(query))) {
      assertThat(Varied.values(response)).containsExactly(address);
      assertThat(Varied.echo(response).getScopePrefixLength()).isEqualTo(scope);
    }
  }

  @Test
  void anIpv4MappedClaimSelectsNoInternalVariant() throws IOException {
    publish(zone(false));
    byte[] mapped = HexFormat.of().parseHex("00027800" + "00".repeat(10) + "ffff0a0102");
    Message query =
        Messages.edns(APP, 1232, new GenericEDNSOption(EDNSOption.Code.CLIENT_SUBNET, mapped));

    byte[] response =
        DnsClient.overUdp(
            server.addresses().getFirst(), Proxied.joined(Proxied.header(OUTSIDE), query.toWire()));

    // dnsjava cannot read the echo of this subnet.
    assertThat(response).containsSequence(192, 0, 2, 1);
    assertThat(HexFormat.of().formatHex(response)).doesNotContain("0a090001");
  }

  @Test
  void theScopeOfAnOutsideSubnetExcludesTheInternalNetworks() throws IOException {
    publish(zone(false));
    Message query = Varied.query("inner.example. A", "126.0.0.0/24");

    assertThat(Varied.echo(inside.overUdp(query)).getScopePrefixLength()).isEqualTo(2);
    assertThat(Varied.echo(outside.overUdp(query)).getScopePrefixLength()).isEqualTo(8);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void noAliasWildcardOrAdditionalSectionHasAnInternalAddress(boolean isSigned) throws IOException {
    publish(zone(isSigned));
    for (String label : List.of("app", "link", "app.moved", "x.wild", "either")) {
      assertThat(inside.overUdp(claim(label + ".example. A")).toString()).contains("10.9.0.1");
    }

    for (String question :
        List.of(
            APP,
            "app.example. ANY",
            "link.example. A",
            "app.moved.example. A",
            "x.wild.example. A",
            "either.example. A",
            "x.cut.example. A")) {
      assertThat(responses(question))
          .allSatisfy(it -> assertThat(it).contains("192.0.2.1").doesNotContain("10.9.", "inner"));
    }
    for (String question : List.of("mail.example. MX", "example. NS")) {
      assertThat(responses(question))
          .allSatisfy(it -> assertThat(it).contains("app.example.").doesNotContain("10.9."));
    }
  }

  /// The insider's queries fill the caches.
  private List<String> responses(String question) throws IOException {
    Message query = claim(question);
    inside.overUdp(query);
    inside.overUdp(query);
    return Stream.of(outside.overUdp(query), outside.overUdp(query), outside.overTcp(query))
        .map(Message::toString)
        .toList();
  }

  private static Message claim(String question) {
    Message query = Messages.query(question);
    query.addRecord(
        new OPTRecord(1232, 0, 0, ExtendedFlags.DO, Varied.option("10.1.2.0/24")),
        Section.ADDITIONAL);
    return query;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void noTransferHasAnInternalAddress(boolean isSigned) throws IOException {
    Zone first = zone(isSigned);
    publish(first);
    assertThat(outside.overTcp(claim("example. AXFR")).toString())
        .contains("192.0.2.1")
        .doesNotContain("10.9.");

    publish(
        TestZones.enact(
                first,
                "app.example.",
                Varied.set(RecordType.A, "192.0.2.7", "10.0.0.0/8 -> 10.9.0.2"))
            .nextVersion());
    Message query = claim("example. IXFR");
    query.addRecord(
        new SOARecord(
            query.getQuestion().getName(), DClass.IN, 0, Name.root, Name.root, 1, 0, 0, 0, 0),
        Section.AUTHORITY);

    assertThat(outside.overTcp(query).toString()).contains("192.0.2.7").doesNotContain("10.9.");
  }

  @ParameterizedTest
  @CsvSource({
    "10.0.0.0/8, true",
    "10.0.0.0/7, true",
    "10.0.0.0/9 10.128.0.0/10 10.192.0.0/10, true",
    "10.0.0.0/9 10.192.0.0/10, false",
    "10.0.0.0/32, false",
    "a00::/8, false"
  })
  void aSubnetIsCoveredIfAllItsAddressesAreInternal(String networks, boolean isCovered) {
    assertThat(internal(networks).covers(Network.of("10.0.0.0/8"))).isEqualTo(isCovered);
  }
}
