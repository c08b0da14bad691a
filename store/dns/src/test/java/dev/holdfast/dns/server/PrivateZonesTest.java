package dev.holdfast.dns.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dns.responder.AnswerPolicy;
import dev.holdfast.dns.responder.Messages;
import dev.holdfast.dns.signer.Algorithm;
import dev.holdfast.dns.signer.Signer;
import dev.holdfast.dns.signer.SigningServer;
import dev.holdfast.dns.subnet.Varied;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.transfer.TransferResponder;
import dev.holdfast.dns.transfer.ZoneHistory;
import dev.holdfast.dns.tsig.TsigKeys;
import dev.holdfast.dns.tsig.TsigVerifier;
import dev.holdfast.dns.view.ParentRecords;
import dev.holdfast.dns.view.PrivateZones;
import dev.holdfast.dns.view.ZoneView;
import dev.holdfast.dns.view.ZoneViews;
import dev.holdfast.dns.zonefile.TestZones;
import dev.holdfast.endpoint.Basis;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Live;
import dev.holdfast.protocol.delta.ZonesDelta;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.signing.Signing;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.Definition;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;

/// Goal: clients outside the networks of a private zone get the responses of a server that never
/// had the zone and its delegation.
class PrivateZonesTest {
  private static final String PUBLIC =
      """
      www A 192.0.2.1
      link CNAME db.corp
      moved DNAME corp
      mail MX 10 ns.corp
      *.wild CNAME db.corp
      text TXT "stays"
      corp A 192.0.2.3
      _acme-challenge.db.corp TXT "token"
      ns.corp TXT "no glue"
      """;
  private static final String DELEGATION =
      "corp NS ns.corp\nns.corp A 10.0.0.53\ncorp DS 1 13 2 %s\n".formatted("ab".repeat(32));
  private static final DomainName PARENT = DomainName.of("example.");
  private static final PrivateZones PRIVATE =
      new PrivateZones(
          Map.of(
              DomainName.of("corp.example."),
                  List.of(Network.of("10.0.0.0/8"), Network.of("fd00::/8")),
              DomainName.of("lab."),
                  List.of(Network.of("10.1.0.0/16"), Network.of("127.0.0.1/32"))));

  private final Signer signer = new Signer(() -> SigningServer.SECRET, Instant::now, 1 << 20);
  private final ZoneHistory history = new ZoneHistory(1 << 16, _ -> true);
  private final Zone child = zone("open.corp.example.", "www A 192.0.2.2\n");
  private volatile Zones zones =
      Zones.NONE
          .with(child)
          .with(zone("corp.example.", "db A 10.0.0.1\nopen NS ns.test.\n"))
          .with(zone("lab.", "db A 10.1.0.1\n"));
  private volatile ParentRecords parentRecords = ParentRecords.PUBLISH;
  private final ZoneViews views =
      new ZoneViews(() -> zones, PRIVATE, Optional.empty(), () -> parentRecords);
  @AutoClose private final DnsServer server = start(views, Proxied.LOOPBACK);
  private final Proxied inside = new Proxied(server, "10.1.2.3");
  private final Proxied outside = new Proxied(server, "192.0.2.9");

  private static Zone zone(String apex, String records) {
    return TestZones.zone(
        "$ORIGIN %s\n$TTL 60\n@ SOA ns.test. host 1 1 1 1 1\n@ NS ns.test.\n%s"
            .formatted(apex, records));
  }

  private DnsServer start(ZoneViews served, List<Network> proxies) {
    return DnsServer.start(
        DnsServerOptions.builder(new InetSocketAddress("127.0.0.1", 0))
            .proxies(proxies)
            .transfers(
                new TransferResponder(
                    new TsigVerifier(TsigKeys.NONE),
                    AnswerPolicy.ALWAYS,
                    (_, _, _) -> Optional.empty(),
                    history,
                    signer))
            .build(),
        served,
        AnswerPolicy.ALWAYS,
        TsigKeys.NONE,
        signer,
        DnsServerListener.NONE);
  }

  private void publish(Zone zone) {
    zones = Zones.of(zones.with(zone).byName());
    history.add(ZonesDelta.between(zones, zones));
    signer.check(zones, Optional.empty());
  }

  private void put(String name, RecordType type, String value) {
    publish(
        TestZones.enact(zones.find(PARENT).orElseThrow(), name, Varied.set(type, value))
            .nextVersion());
  }

  /// Adds an ALIAS that has copied the address 10.0.0.1.
  private static Zone withAlias(Zone zone, String label, String target) {
    RecordSet copy = RecordSet.of(RecordType.A, 60, RdataText.parse(RecordType.A, "10.0.0.1"));
    return withAlias(zone, label, target, RecordSets.of(copy));
  }

  private static Zone withAlias(Zone zone, String label, String target, RecordSets copy) {
    DomainName name = DomainName.of(label + ".example.");
    Definition alias =
        new Definition(List.of(), List.of(new Alias(RecordType.A, 60, DomainName.of(target))));
    return zone.enact(
        name,
        new Live(
            2,
            zone.contents(name).with(copy.asList().getFirst()),
            new Change("test", "", Instant.EPOCH, 2),
            new Basis(alias, 0, List.of())));
  }

  private static List<String> addresses(Proxied client, String name) throws IOException {
    return Varied.values(client.overUdp(Messages.query(name + " A")));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void outsidersGetTheResponsesOfAServerWithoutTheZone(boolean isSigned) throws IOException {
    Signing signing = SigningServer.signing(Algorithm.ED25519, 1, false);
    UnaryOperator<Zone> sign = zone -> isSigned ? SigningServer.signed(zone, signing) : zone;
    Zone parent = withAlias(zone("example.", PUBLIC + DELEGATION), "text", "x.wild.example.");
    parent = withAlias(parent, "renamed", "db.moved.example.");
    publish(sign.apply(withAlias(parent, "flat", "text.example.")));
    Zones without = Zones.NONE.with(child).with(sign.apply(zone("example.", PUBLIC)));

    try (DnsServer other = start(ZoneViews.single(() -> without), List.of())) {
      for (Message query : queries()) {
        // The insider's queries fill the caches.
        inside.overUdp(query);
        inside.overUdp(query);
        InetSocketAddress address = other.addresses().getFirst();
        assertThat(outside.overTcp(query))
            .hasToString(DnsClient.overTcp(address, query).toString());
        assertThat(outside.overUdp(query))
            .hasToString(DnsClient.overUdp(address, query).toString());
      }
    }
    assertThat(addresses(inside, "db.corp.example.")).containsExactly("10.0.0.1");
    assertThat(addresses(inside, "flat.example.")).containsExactly("10.0.0.1");
    assertThat(inside.overTcp(Messages.query("example. AXFR")).toString()).contains("10.0.0.53");
    assertThat(addresses(inside, "corp.example.")).isEmpty();
    assertThat(addresses(outside, "corp.example.")).containsExactly("192.0.2.3");
    assertThat(addresses(outside, "www.open.corp.example.")).containsExactly("192.0.2.2");
  }

  /// Each query claims a subnet within the private networks.
  private static List<Message> queries() {
    List<Message> queries = new ArrayList<>();
    Stream<String> below =
        Stream.of(
            "corp",
            "db.corp",
            "ns.corp",
            "open.corp",
            "link",
            "db.moved",
            "mail",
            "text",
            "flat",
            "renamed",
            "_acme-challenge.db.corp");
    for (String name :
        Stream.concat(Stream.of("example.", "lab.", "db.lab."), below.map(it -> it + ".example."))
            .toList()) {
      for (String type : List.of("A", "NS", "TXT", "SOA", "MX", "DS", "NSEC", "ANY", "AXFR")) {
        Message query = Messages.query(name + " " + type);
        query.addRecord(
            new OPTRecord(1232, 0, 0, ExtendedFlags.DO, Varied.option("10.1.2.0/24")),
            Section.ADDITIONAL);
        queries.add(query);
      }
      queries.add(Messages.query(name + " SOA"));
      queries.getLast().getHeader().setOpcode(Opcode.NOTIFY);
    }
    return queries;
  }

  @ParameterizedTest
  @CsvSource({"10.1.255.255,1,1", "10.2.0.0,1,0", "fd00::1,1,0", "11.0.0.0,0,0", "a01::,0,0"})
  void eachZoneHasItsOwnNetworks(String address, int ofCorp, int ofLab) throws IOException {
    assertThat(addresses(new Proxied(server, address), "db.corp.example.")).hasSize(ofCorp);
    assertThat(addresses(new Proxied(server, address), "db.lab.")).hasSize(ofLab);
  }

  @Test
  void withoutAProxyTheSourceAddressDecides() throws IOException {
    try (DnsServer direct = start(views, List.of(Network.of("192.0.2.0/24")))) {
      InetSocketAddress address = direct.addresses().getFirst();
      Message hidden = Varied.query("db.corp.example. A", "10.1.2.0/24");

      assertThat(DnsClient.overUdp(address, hidden).getRcode()).isEqualTo(Rcode.REFUSED);
      assertThat(DnsClient.overTcp(address, hidden).getRcode()).isEqualTo(Rcode.REFUSED);
      assertThat(new Proxied(direct, "10.1.2.3").overUdp(hidden).getRcode())
          .isEqualTo(Rcode.NOTIMP);
      assertThat(
              Varied.values(DnsClient.overUdp(address, Varied.query("db.lab. A", "192.0.2.0/24"))))
          .containsExactly("10.1.0.1");
    }
  }

  @Test
  void anAliasAnswersAsSoonAsItsTargetIsPublic() throws IOException {
    publish(zone("example.", PUBLIC));
    assertThat(addresses(outside, "flat.example.")).isEmpty();
    publish(withAlias(zones.find(PARENT).orElseThrow(), "flat", "link.example."));
    assertThat(addresses(outside, "flat.example.")).isEmpty();
    assertThat(views.all().getFirst().hiddenAliases())
        .containsExactly(DomainName.of("flat.example."));

    put("link.example.", RecordType.A, "10.0.0.1");

    assertThat(addresses(outside, "flat.example.")).containsExactly("10.0.0.1");
    assertThat(views.all().getFirst().hiddenAliases()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anAliasOfANameWithAnInternalRuleKeepsItsPublicAddress(boolean isSigned) throws IOException {
    Signing signing = SigningServer.signing(Algorithm.ED25519, 1, false);
    UnaryOperator<Zone> sign = zone -> isSigned ? SigningServer.signed(zone, signing) : zone;
    Zone parent =
        TestZones.enact(
            zone("example.", PUBLIC),
            "link.example.",
            Varied.set(RecordType.CNAME, "www.example.", "10.0.0.0/8 -> db.corp.example."));
    RecordSets copy = Varied.set(RecordType.A, "192.0.2.1", "10.0.0.0/8 -> 10.0.0.1");
    RecordSets plain = Varied.set(RecordType.A, "192.0.2.1");
    publish(sign.apply(withAlias(parent, "flat", "link.example.", copy)));
    Zones without =
        Zones.NONE.with(child).with(sign.apply(TestZones.enact(parent, "flat.example.", plain)));

    try (DnsServer other = start(ZoneViews.single(() -> without), List.of())) {
      for (Message query : queries()) {
        inside.overUdp(query);
        inside.overUdp(query);
        InetSocketAddress address = other.addresses().getFirst();
        assertThat(outside.overTcp(query))
            .hasToString(DnsClient.overTcp(address, query).toString());
        assertThat(outside.overUdp(query))
            .hasToString(DnsClient.overUdp(address, query).toString());
      }
    }
    assertThat(addresses(inside, "flat.example.")).containsExactly("10.0.0.1");
    assertThat(addresses(outside, "flat.example.")).containsExactly("192.0.2.1");
  }

  @Test
  void aViewFollowsChangesAndKeepsItsCache() throws IOException {
    publish(withAlias(zone("example.", PUBLIC + DELEGATION), "flat", "db.lab."));
    assertThat(addresses(outside, "www.example.")).containsExactly("192.0.2.1");
    Supplier<Zones> view = views.all().getFirst().zones();
    Zones before = view.get();

    put("www.example.", RecordType.A, "192.0.2.7");
    assertThat(addresses(outside, "www.example.")).containsExactly("192.0.2.7");
    assertThat(view.get().apexes()).isSameAs(before.apexes());

    zones = zones.without(PARENT, 10);
    assertThat(outside.overUdp(Messages.query("www.example. A")).getRcode())
        .isEqualTo(Rcode.REFUSED);
  }

  @Test
  void incrementalTransfersHaveNoHiddenRecords() throws IOException {
    publish(withAlias(zone("example.", PUBLIC + DELEGATION), "flat", "db.lab."));

    put("www.example.", RecordType.A, "192.0.2.7");
    assertThat(changesSince(1)).contains("192.0.2.7").doesNotContain("stays", "10.0.0.");
    put("ns.corp.example.", RecordType.A, "10.0.0.54");
    assertThat(changesSince(2)).contains("stays").doesNotContain("10.0.0.");
    put("flat.example.", RecordType.A, "192.0.2.8");
    assertThat(changesSince(3)).contains("192.0.2.8").doesNotContain("10.0.0.");
  }

  @Test
  void newViewsReplaceTheCachedAnswers() throws IOException {
    server.reconfigure(ZoneViews.single(() -> zones), Proxied.LOOPBACK);
    assertThat(addresses(outside, "db.lab.")).containsExactly("10.1.0.1");

    server.reconfigure(
        new ZoneViews(() -> zones, PRIVATE, Optional.empty(), () -> parentRecords),
        Proxied.LOOPBACK);

    assertThat(addresses(inside, "db.lab.")).containsExactly("10.1.0.1");
    assertThat(addresses(outside, "db.lab.")).isEmpty();
    assertThat(outside.overTcp(Messages.query("db.lab. A")).getRcode()).isEqualTo(Rcode.REFUSED);
  }

  @Test
  void aClientOfAForgottenVersionGetsTheWholeZoneOnce() throws IOException {
    publish(zone("example.", PUBLIC));
    put("www.example.", RecordType.A, "192.0.2.7");

    history.forget();
    assertThat(changesSince(1)).contains("stays");
    put("www.example.", RecordType.A, "192.0.2.8");
    put("www.example.", RecordType.A, "192.0.2.9");

    assertThat(changesSince(2)).contains("stays");
    assertThat(changesSince(3)).contains("192.0.2.9").doesNotContain("stays");
  }

  @Test
  void aChallengeBelowAPrivateZoneNeedsNoFullTransfer() throws IOException {
    publish(zone("example.", PUBLIC + DELEGATION));

    put("_acme-challenge.db.corp.example.", RecordType.TXT, "next");

    assertThat(changesSince(1)).contains("token", "next").doesNotContain("stays");
  }

  @Test
  void anIncrementalTransferDoesNotDeleteGlueThatTheViewNeverSaw() throws IOException {
    publish(zone("example.", PUBLIC + DELEGATION));

    put("ns.corp.example.", RecordType.TXT, "only");

    assertThat(changesSince(1)).contains("only").doesNotContain("10.0.0.");
  }

  @Test
  void anAddressIsHiddenWhileItIsGlueAndReportedAfterwards() throws IOException {
    publish(zone("example.", PUBLIC + DELEGATION + "new.corp A 10.0.0.54\n"));
    assertThat(views.all().getFirst().exposedNames()).hasToString("[new.corp.example.]");

    put("corp.example.", RecordType.NS, "new.corp.example.");

    assertThat(addresses(outside, "new.corp.example.")).isEmpty();
    assertThat(views.all().getFirst().exposedNames()).hasToString("[ns.corp.example.]");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void hiddenParentRecordsLeaveNoTrace(boolean isSigned) throws IOException {
    parentRecords = ParentRecords.HIDE;
    Signing signing = SigningServer.signing(Algorithm.ED25519, 1, false);
    UnaryOperator<Zone> sign = zone -> isSigned ? SigningServer.signed(zone, signing) : zone;
    Zone parent = zone("example.", PUBLIC + DELEGATION + "db.corp A 10.0.0.7\n");
    publish(sign.apply(withAlias(parent, "open.corp", "db.lab.")));
    String outsideOfCorp = PUBLIC.replaceAll("(?m)^\\S*corp .*\n", "");
    Zones without = Zones.NONE.with(child).with(sign.apply(zone("example.", outsideOfCorp)));

    try (DnsServer other = start(ZoneViews.single(() -> without), List.of())) {
      for (Message query : queries()) {
        assertThat(outside.overTcp(query))
            .hasToString(DnsClient.overTcp(other.addresses().getFirst(), query).toString());
      }
    }
    assertThat(views.all().getFirst().exposedNames()).isEmpty();
    assertThat(views.all().getFirst().hiddenAliases()).isEmpty();
  }

  @Test
  void incrementalTransfersHaveNoHiddenParentRecords() throws IOException {
    parentRecords = ParentRecords.HIDE;
    publish(zone("example.", PUBLIC));

    put("_acme-challenge.db.corp.example.", RecordType.TXT, "next");

    assertThat(changesSince(1)).contains("stays").doesNotContain("token", "next");
  }

  @Test
  void cachedAnswersFollowTheRuleForParentRecordsWithoutAChangeOfTheZones() throws IOException {
    publish(zone("example.", PUBLIC));
    assertThat(addresses(outside, "corp.example.")).containsExactly("192.0.2.3");

    parentRecords = ParentRecords.HIDE;
    assertThat(addresses(outside, "corp.example.")).isEmpty();

    parentRecords = ParentRecords.PUBLISH;
    assertThat(addresses(outside, "corp.example.")).containsExactly("192.0.2.3");
  }

  private String changesSince(int serial) throws IOException {
    Message query = Messages.query("example. IXFR");
    query.addRecord(
        new SOARecord(
            query.getQuestion().getName(), DClass.IN, 0, Name.root, Name.root, serial, 0, 0, 0, 0),
        Section.AUTHORITY);
    return outside.overTcp(query).toString();
  }

  @Test
  void aServerWithoutPrivateZonesReadsTheStoreItself() {
    Supplier<Zones> store = () -> zones;

    assertThat(ZoneViews.single(store).all()).extracting(ZoneView::zones).containsExactly(store);
  }
}
