package dev.holdfast.agents.outside;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agents.outside.TargetZone.Endpoint;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.testing.dns.HostedZoneServer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Change batches against a local server that follows the public API reference.
@Tag("thorough")
class Route53TargetTest {

  private final SimulatedClock clock = new SimulatedClock();

  private HostedZoneServer server;
  private Route53Target target;

  @BeforeEach
  void start() throws IOException {
    server = HostedZoneServer.start("example.");
    target = target();
    target.read(Samples.ZONE);
    TargetChange adoption = Samples.write(Samples.ZONE, 0, 1, RecordSets.NONE);
    assertThat(target.write(Samples.ZONE, List.of(adoption)).written()).hasSize(1);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private Route53Target target() {
    return Samples.route53(server, Map.of(), clock);
  }

  private static TargetChange api(long expected, long generation, String address) {
    return Samples.write(Samples.API, expected, generation, Samples.address(address));
  }

  @Test
  void aLateWriterChangesNothing() {
    Route53Target late = target();
    target.requireFence(Samples.ZONE);
    target.write(Samples.ZONE, List.of(api(0, 15, "192.0.2.15")));
    late.read(Samples.ZONE);

    Target.Result newer = target.write(Samples.ZONE, List.of(api(15, 17, "192.0.2.17")));
    Target.Result older = late.write(Samples.ZONE, List.of(api(15, 16, "192.0.2.16")));

    assertThat(newer.overtaken()).isFalse();
    assertThat(older.overtaken()).isTrue();
    assertThat(late.refresh(late.read(Samples.ZONE)).at(Samples.API))
        .isEqualTo(new Endpoint(17, Samples.address("192.0.2.17")));
  }

  @Test
  void weightsBecomeWeightedRecordSets() {
    RecordSet weighted =
        new RecordSet(
            RecordType.A,
            60,
            List.of(
                RdataText.parse(RecordType.A, "192.0.2.1"),
                RdataText.parse(RecordType.A, "192.0.2.2"),
                RdataText.parse(RecordType.A, "192.0.2.3")),
            List.of(0, 1, 1_000));
    RecordSets expressible = target.expressible(RecordSets.of(weighted));

    target.write(Samples.ZONE, List.of(Samples.write(Samples.API, 0, 2, expressible)));
    Endpoint held = target.read(Samples.ZONE).at(Samples.API);
    target.write(Samples.ZONE, List.of(api(2, 3, "192.0.2.9")));

    assertThat(held).isEqualTo(new Endpoint(2, expressible));
    assertThat(held.contents().find(RecordType.A).orElseThrow().weights())
        .containsExactly(0, 1, 255);
    assertThat(target.read(Samples.ZONE).at(Samples.API).contents())
        .isEqualTo(Samples.address("192.0.2.9"));
  }

  /// A batch has at most 1 000 records and 32 000 characters, and a page 100 record sets.
  @Test
  void splitsALargePlanIntoBatches() {
    List<TargetChange> changes =
        IntStream.range(0, 700)
            .mapToObj(i ->
                Samples.write(
                    DomainName.of("e%d.example.".formatted(i)), 0, 5, Samples.address("192.0.2.1")))
            .toList();

    Target.Result result = target.write(Samples.ZONE, changes);

    assertThat(result.overtaken()).isFalse();
    assertThat(result.written()).containsExactlyInAnyOrderElementsOf(changes);
    assertThat(target().read(Samples.ZONE)).isEqualTo(target.refresh(target.read(Samples.ZONE)));
    assertThat(target.read(Samples.ZONE).endpoints()).hasSize(701);
  }

  @Test
  void repeatsACallToABusyService() {
    server.refuse("Throttling", "PriorRequestNotComplete", "ServiceUnavailable", "InternalFailure");
    int before = server.requests();
    Duration start = clock.passed();

    Target.Result result = target.write(Samples.ZONE, List.of(api(0, 2, "192.0.2.2")));

    assertThat(result.written()).hasSize(1);
    assertThat(server.requests() - before).isEqualTo(5);
    assertThat(clock.passed().minus(start))
        .isBetween(Duration.ofSeconds(2), Duration.ofSeconds(25));
  }

  private static List<TargetChange> create(int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> DomainName.of("e%d.example.".formatted(i)))
        .map(name -> Samples.write(name, 0, 5, Samples.address("192.0.2.1")))
        .toList();
  }

  @Test
  void staysWithinTheAccountsChangesAndRequestsPerSecond() {
    assertThat(target.write(Samples.ZONE, create(1_800)).written()).hasSize(1_800);
    for (int i = 0; i < 4; i++) {
      target.read(Samples.ZONE);
    }

    assertThat(server.requests()).isGreaterThan(60);
    assertThat(server.throttled()).isZero();
  }

  @Test
  void waitsLongerWhenAnotherProgramHasUsedUpTheChanges() {
    server.exhaustChanges();

    assertThat(target.write(Samples.ZONE, create(300)).written()).hasSize(300);
    assertThat(server.throttled()).isEqualTo(1);
  }

  @Test
  void repeatsTheFirstCallToo() {
    server.refuse("ServiceUnavailable", "Throttling");

    target().requireFence(Samples.ZONE);
  }

  @Test
  void oneUnsupportedTypeDoesNotStopOtherEndpoints() {
    RecordSets host =
        RecordSets.of(
            RecordSet.of(
                RecordType.of(13), 60, RdataText.parse(RecordType.of(13), "\"cpu\" \"os\"")));

    Target.Result result =
        target.write(
            Samples.ZONE,
            List.of(
                Samples.write(DomainName.of("host.example."), 0, 2, host), api(0, 2, "192.0.2.2")));

    assertThat(result.refused()).containsOnlyKeys(DomainName.of("host.example."));
    assertThat(result.written()).extracting(TargetChange::owner).containsExactly(Samples.API);
  }

  @Test
  void aZoneThatTheAccountDoesNotHaveIsRefused() {
    assertThatThrownBy(() -> target.requireFence(DomainName.of("other.")))
        .hasMessageContaining("Target edge-1 (Route 53), zone other.: the account has no");
  }
}
