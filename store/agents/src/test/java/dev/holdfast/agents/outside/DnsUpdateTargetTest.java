package dev.holdfast.agents.outside;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agents.outside.TargetZone.Endpoint;
import dev.holdfast.dns.message.DnsjavaRecords;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.lab.NameServer;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Update;

/// Updates of real servers. It needs `named` and `knotd` on the PATH.
@Tag("thorough")
class DnsUpdateTargetTest {

  private static final TargetChange ADOPTION = Samples.write(Samples.ZONE, 0, 1, RecordSets.NONE);

  @TempDir Path directory;

  private NameServer server;

  @AfterEach
  void stop() {
    if (server != null) {
      server.close();
    }
  }

  private DnsUpdateTarget start(NameServer.Kind kind) throws IOException, InterruptedException {
    server = NameServer.start(kind, directory, List.of("example."), "old A 192.0.2.77");
    return target(NameServer.KEY);
  }

  private DnsUpdateTarget target(String key) throws IOException {
    Path file = Files.writeString(directory.resolve("key"), key);
    return new DnsUpdateTarget("edge-1", server.address(), TsigKey.read(file));
  }

  private static TargetChange api(long expected, long generation, String address) {
    return Samples.write(Samples.API, expected, generation, Samples.address(address));
  }

  @ParameterizedTest
  @EnumSource
  void theServerRefusesALateWriteOfAnOlderPlan(NameServer.Kind kind) throws Exception {
    DnsUpdateTarget target = start(kind);
    target.requireFence(Samples.ZONE);
    target.write(Samples.ZONE, List.of(ADOPTION, api(0, 15, "192.0.2.15")));
    DnsUpdateTarget late = target(NameServer.KEY);
    late.read(Samples.ZONE);

    Target.Result newer = target.write(Samples.ZONE, List.of(api(15, 17, "192.0.2.17")));
    Target.Result older = late.write(Samples.ZONE, List.of(api(15, 16, "192.0.2.16")));

    assertThat(newer.overtaken()).isFalse();
    assertThat(older.overtaken()).isTrue();
    assertThat(target.read(Samples.ZONE).at(Samples.API))
        .isEqualTo(new Endpoint(17, Samples.address("192.0.2.17")));
  }

  @ParameterizedTest
  @EnumSource
  void oneOvertakenEndpointRefusesItsWholeBatch(NameServer.Kind kind) throws Exception {
    DnsUpdateTarget target = start(kind);
    target.write(Samples.ZONE, List.of(ADOPTION, api(0, 17, "192.0.2.17")));
    DomainName other = DomainName.of("other.example.");

    Target.Result result =
        target.write(
            Samples.ZONE,
            List.of(
                Samples.write(other, 0, 16, Samples.address("192.0.2.1")),
                api(0, 16, "192.0.2.16")));

    assertThat(result.overtaken()).isTrue();
    assertThat(target.read(Samples.ZONE).at(other)).isEqualTo(new Endpoint(0, RecordSets.NONE));
  }

  @ParameterizedTest
  @EnumSource
  void splitsALargePlanIntoSeveralMessages(NameServer.Kind kind) throws Exception {
    DnsUpdateTarget target = start(kind);
    target.write(Samples.ZONE, List.of(ADOPTION));
    List<TargetChange> changes =
        IntStream.range(0, 2_000)
            .mapToObj(i ->
                Samples.write(
                    DomainName.of("e%d.example.".formatted(i)), 0, 5, Samples.address("192.0.2.1")))
            .toList();

    Target.Result result = target.write(Samples.ZONE, changes);

    assertThat(result.overtaken()).isFalse();
    assertThat(result.refused()).isEmpty();
    assertThat(result.written()).containsExactlyInAnyOrderElementsOf(changes);
    TargetZone held = target.read(Samples.ZONE);
    assertThat(held.endpoints()).hasSize(2_002);
    assertThat(held.markerNames()).hasSizeLessThan(100);
    assertThat(target.release(held)).isTrue();
    assertThat(target.read(Samples.ZONE).markerNames()).isEmpty();
  }

  /// An enactor of an earlier version requires the marker of the zone's top.
  @ParameterizedTest
  @EnumSource
  void takesOverTheMarkersOfAnEarlierVersion(NameServer.Kind kind) throws Exception {
    DnsUpdateTarget target = start(kind);
    Update earlier = new Update(DnsjavaRecords.name(Samples.ZONE));
    Map.of(Samples.ZONE, 3L, Samples.API, 15L)
        .forEach((owner, generation) ->
            DnsjavaRecords.records(
                    EndpointMarker.of(owner, Samples.ZONE).orElseThrow(),
                    OldMarkerText.recordSet(owner, generation))
                .forEach(earlier::add));
    send(earlier);
    TargetZone held = target.read(Samples.ZONE);

    target.write(
        Samples.ZONE,
        held.endpoints().entrySet().stream()
            .filter(one -> one.getValue().ownMarker().isPresent())
            .map(one -> TargetChange.moveMarker(one.getKey(), one.getValue()))
            .toList());

    TargetZone moved = target.read(Samples.ZONE);
    assertThat(held.isAdopted()).isTrue();
    assertThat(held.at(Samples.API).generation()).isEqualTo(15);
    assertThat(moved.hasOwnMarkers()).isFalse();
    assertThat(moved.at(Samples.API)).isEqualTo(new Endpoint(15, RecordSets.NONE));
    assertThat(moved.at(Samples.ZONE)).isEqualTo(new Endpoint(3, RecordSets.NONE));
  }

  /// Other writers' changes are in it too.
  @ParameterizedTest
  @EnumSource
  void aRefreshedCopyEqualsTheWholeZone(NameServer.Kind kind) throws Exception {
    DnsUpdateTarget target = start(kind);
    DomainName other = DomainName.of("other.example.");
    target.write(Samples.ZONE, List.of(ADOPTION, api(0, 15, "192.0.2.15")));
    TargetZone first = target.read(Samples.ZONE);

    target.write(Samples.ZONE, List.of(api(15, 16, "192.0.2.16")));
    target.write(
        Samples.ZONE,
        List.of(
            api(16, 17, "192.0.2.17"), Samples.write(other, 0, 17, Samples.address("192.0.2.1"))));
    TargetZone second = target.refresh(first);
    target.write(
        Samples.ZONE,
        List.of(new TargetChange(other, second.at(other), 18, Optional.of(RecordSets.NONE))));

    assertThat(second.at(Samples.API)).isEqualTo(new Endpoint(17, Samples.address("192.0.2.17")));
    assertThat(second.serial()).isGreaterThan(first.serial());
    assertThat(target.refresh(second)).isEqualTo(target.read(Samples.ZONE));
    assertThat(target.refresh(second).at(other)).isEqualTo(new Endpoint(18, RecordSets.NONE));
  }

  @ParameterizedTest
  @EnumSource
  void replacesAnEditedMarkerOnlyIfItHasNotChangedAgain(NameServer.Kind kind) throws Exception {
    DnsUpdateTarget target = start(kind);
    target.write(Samples.ZONE, List.of(ADOPTION, api(0, 15, "192.0.2.15")));
    edit("generation=99");
    Endpoint edited = target.read(Samples.ZONE).at(Samples.API);
    TargetChange repair =
        new TargetChange(Samples.API, edited, 17, Optional.of(Samples.address("192.0.2.17")));

    Target.Result first = target.write(Samples.ZONE, List.of(repair));
    Target.Result second = target.write(Samples.ZONE, List.of(repair));

    assertThat(edited.generation()).isZero();
    assertThat(first.overtaken()).isFalse();
    assertThat(second.overtaken()).isTrue();
    assertThat(target.read(Samples.ZONE).at(Samples.API))
        .isEqualTo(new Endpoint(17, Samples.address("192.0.2.17")));
  }

  /// Writes a marker as a person would.
  private void edit(String text) throws IOException {
    Name marker = DnsjavaRecords.name(Markers.root(Samples.ZONE));
    Update update = new Update(DnsjavaRecords.name(Samples.ZONE));
    update.replace(new TXTRecord(marker, DClass.IN, 60, text));
    send(update);
  }

  private void send(Update update) throws IOException {
    SimpleResolver resolver = new SimpleResolver(server.address());
    resolver.setTimeout(TestTimeouts.WAIT);
    resolver.setTCP(true);
    resolver.setTSIGKey(TsigKey.read(directory.resolve("key")).tsig());
    assertThat(resolver.send(update).getRcode()).isEqualTo(Rcode.NOERROR);
  }

  @ParameterizedTest
  @EnumSource
  void nothingIsWrittenToAZoneThatIsNotAdopted(NameServer.Kind kind) throws Exception {
    DnsUpdateTarget target = start(kind);

    assertThat(target.write(Samples.ZONE, List.of(api(0, 17, "192.0.2.17"))).overtaken()).isTrue();
    assertThat(target.read(Samples.ZONE).endpoints())
        .containsOnlyKeys(DomainName.of("old.example."));
  }

  @ParameterizedTest
  @EnumSource
  void aDnameReplacesTheNamesBelowIt(NameServer.Kind kind) throws Exception {
    DnsUpdateTarget target = start(kind);
    DomainName above = DomainName.of("sub.example.");
    DomainName below = DomainName.of("a.sub.example.");
    RecordSets dname =
        RecordSets.of(
            RecordSet.of(
                RecordType.DNAME, 60, RdataText.parse(RecordType.DNAME, "other.example.")));
    target.write(
        Samples.ZONE, List.of(ADOPTION, Samples.write(below, 0, 16, Samples.address("192.0.2.1"))));
    Endpoint held = target.read(Samples.ZONE).at(below);

    target.write(
        Samples.ZONE,
        List.of(
            Samples.write(above, 0, 17, dname),
            new TargetChange(below, held, 17, Optional.of(RecordSets.NONE))));

    assertThat(target.read(Samples.ZONE).at(above)).isEqualTo(new Endpoint(17, dname));
    assertThat(target.read(Samples.ZONE).at(below)).isEqualTo(new Endpoint(17, RecordSets.NONE));
  }

  @ParameterizedTest
  @EnumSource
  void aRefusalNamesTargetZoneAndCause(NameServer.Kind kind) throws Exception {
    DnsUpdateTarget target = start(kind);
    DnsUpdateTarget unknownKey = target(NameServer.KEY.replace("\"holdfast\"", "\"other\""));
    DnsUpdateTarget wrongSecret = target(NameServer.KEY.replace("secret \"aG9", "secret \"aG8"));

    assertThatThrownBy(() -> unknownKey.requireFence(Samples.ZONE))
        .hasMessageStartingWith("Target edge-1 (127.0.0.1:")
        .hasMessageContainingAll("zone example.: the server", "the key other");
    assertThatThrownBy(() -> wrongSecret.requireFence(Samples.ZONE))
        .hasMessageContainingAll("secret", "the key holdfast");
    assertThatThrownBy(() -> target.requireFence(DomainName.of("unknown.")))
        .hasMessageContaining("zone unknown.: the server");
    assertThatThrownBy(() -> unknownKey.read(Samples.ZONE)).hasMessageContaining("the key other");
  }

  @ParameterizedTest
  @EnumSource
  void aPortWithoutAServerIsUnreachable(NameServer.Kind kind) throws Exception {
    start(kind);
    try (Socket bound = new Socket()) {
      bound.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      DnsUpdateTarget target =
          new DnsUpdateTarget(
              "edge-1",
              (InetSocketAddress) bound.getLocalSocketAddress(),
              TsigKey.read(directory.resolve("key")));

      assertThatThrownBy(() -> target.requireFence(Samples.ZONE))
          .hasMessageContaining("no answer")
          .matches(thrown -> ((TargetException) thrown).isUnreachable());
    }
  }
}
