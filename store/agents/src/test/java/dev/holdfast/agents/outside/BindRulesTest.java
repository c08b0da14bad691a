package dev.holdfast.agents.outside;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.lab.NameServer;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/// What BIND refuses by default, and zones that it signs. It needs `named` on the PATH.
@Tag("thorough")
class BindRulesTest {

  private static final TargetChange ADOPTION = Samples.write(Samples.ZONE, 0, 1, RecordSets.NONE);

  @TempDir Path directory;

  private NameServer server;
  private DnsUpdateTarget target;

  @BeforeEach
  void start() throws IOException, InterruptedException {
    server = NameServer.start(NameServer.Kind.BIND, directory, List.of("example."), "");
    TsigKey key = TsigKey.read(Files.writeString(directory.resolve("key"), NameServer.KEY));
    target = new DnsUpdateTarget("edge-1", server.address(), key);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private static RecordSets set(String type, String... values) {
    RecordType code = RecordType.of(Type.value(type));
    return RecordSets.of(
        new RecordSet(
            code, 60, List.of(values).stream().map(one -> RdataText.parse(code, one)).toList()));
  }

  private static RecordSets addresses(int count) {
    return set("A", IntStream.range(0, count).mapToObj(i -> "192.0.2." + i).toArray(String[]::new));
  }

  private static TargetChange write(String name, RecordSets contents) {
    return Samples.write(DomainName.of(name), 0, 17, contents);
  }

  @Test
  void aRefusedEndpointStopsNoOtherAndItsReasonIsGiven() {
    Target.Result result =
        target.write(
            Samples.ZONE,
            List.of(
                ADOPTION,
                write("a_b.example.", Samples.address("192.0.2.1")),
                write("mail.example.", set("MX", "10 mail_1.example.")),
                write("many.example.", addresses(101)),
                write("pool.example.", addresses(100)),
                write("_dmarc.example.", set("TXT", "\"v=DMARC1\""))));

    assertThat(result.written())
        .extracting(change -> change.owner().toString())
        .containsExactlyInAnyOrder("example.", "pool.example.", "_dmarc.example.");
    assertThat(result.refused().get(DomainName.of("a_b.example.")))
        .contains("a_b.example. is not a host name", "check-names");
    assertThat(result.refused().get(DomainName.of("mail.example.")))
        .contains("mail_1.example. is not a host name");
    assertThat(result.refused().get(DomainName.of("many.example.")))
        .contains("101 A records", "max-records-per-type");
  }

  /// The chain and the other names need several messages.
  @Test
  void mxRecordsAreWrittenAfterTheAddressesOfTheirHosts() {
    target.write(Samples.ZONE, List.of(ADOPTION));
    List<TargetChange> changes = new ArrayList<>();
    changes.add(write("lost.example.", set("MX", "10 nowhere.example.")));
    for (int i = 0; i < 300; i++) {
      changes.add(write("d%d.example.".formatted(i), set("MX", "10 h%d.example.".formatted(i))));
      changes.add(write("h%d.example.".formatted(i), addresses(1)));
    }
    for (int i = 0; i < 4; i++) {
      RecordSets next = set("MX", "10 %s.example.".formatted(i == 3 ? "h0" : "chain" + (i + 1)));
      changes.add(
          write(
              "chain%d.example.".formatted(i),
              RecordSets.of(addresses(1).asList().getFirst(), next.asList().getFirst())));
    }

    Target.Result result = target.write(Samples.ZONE, changes);

    assertThat(result.refused()).containsOnlyKeys(DomainName.of("lost.example."));
    assertThat(result.refused().get(DomainName.of("lost.example.")))
        .contains("has an address and no CNAME: check nowhere.example.");
    assertThat(result.written()).hasSize(changes.size() - 1);
  }

  @Test
  void aMissingGrantIsNoMatterOfKeysAndClocks() throws Exception {
    server.reconfigure(
        "allow-update { key holdfast; };",
        "update-policy { grant holdfast wildcard *.example. TXT; };");

    Target.Result result =
        target.write(Samples.ZONE, List.of(ADOPTION, write("www.example.", addresses(1))));
    server.reconfigure("wildcard *.example. TXT", "name www.example. A");

    assertThat(result.refused().get(DomainName.of("www.example.")))
        .contains("has the key holdfast", "Let the key change")
        .doesNotContain("clock");
    assertThatThrownBy(() -> target.requireFence(Samples.ZONE))
        .hasMessageContaining("Let the key change")
        .hasMessageNotContaining("clock");
  }

  @Test
  void aZoneThatBindSignsKeepsItsKeysWhenTheTopChanges() throws Exception {
    server.reconfigure(
        "allow-update {", "dnssec-policy default; inline-signing no; allow-update {");
    await().atMost(Duration.ofMinutes(1)).until(() -> top(Type.DNSKEY) > 0);
    target.write(Samples.ZONE, List.of(ADOPTION));

    TargetZone held = target.read(Samples.ZONE);
    target.write(
        Samples.ZONE,
        List.of(
            new TargetChange(
                Samples.ZONE,
                held.at(Samples.ZONE),
                2,
                Optional.of(set("TXT", "\"v=spf1 -all\"")))));
    TargetZone next = target.read(Samples.ZONE);
    target.write(
        Samples.ZONE,
        List.of(
            new TargetChange(Samples.ZONE, next.at(Samples.ZONE), 3, Optional.of(addresses(1)))));

    assertThat(next.at(Samples.ZONE).contents()).isEqualTo(set("TXT", "\"v=spf1 -all\""));
    assertThat(target.read(Samples.ZONE).at(Samples.ZONE).contents()).isEqualTo(addresses(1));
    assertThat(top(Type.DNSKEY)).isPositive();
    assertThat(top(Type.NS)).isPositive();
  }

  /// How many records of a type the top of the zone has.
  private int top(int type) throws IOException {
    SimpleResolver resolver = new SimpleResolver(server.address());
    resolver.setTimeout(TestTimeouts.WAIT);
    resolver.setTCP(true);
    Record question = Record.newRecord(Name.fromString("example."), type, DClass.IN);
    return resolver.send(Message.newQuery(question)).getSection(Section.ANSWER).size();
  }
}
