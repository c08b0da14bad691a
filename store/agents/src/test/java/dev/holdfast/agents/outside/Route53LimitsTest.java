package dev.holdfast.agents.outside;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.testing.TestSize;
import dev.holdfast.testing.dns.HostedZoneServer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The limits of the service: what exceeds one costs only its own endpoint, and few requests.
@Tag("long")
class Route53LimitsTest {

  private final SimulatedClock clock = new SimulatedClock();

  private HostedZoneServer server;
  private Route53Target target;

  @BeforeEach
  void start() throws IOException {
    server = HostedZoneServer.start("example.");
    target = Samples.route53(server, Map.of(), clock);
    target.read(Samples.ZONE);
    target.write(Samples.ZONE, List.of(Samples.write(Samples.ZONE, 0, 1, RecordSets.NONE)));
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private static DomainName name(int number) {
    return DomainName.of("e%d.example.".formatted(number));
  }

  private static List<TargetChange> create(int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> Samples.write(name(i), 0, 5, Samples.address("192.0.2.1")))
        .toList();
  }

  @Test
  void aTextThatIsTooLongStopsNoOtherName() {
    String value = ("\"" + "x".repeat(250) + "\" ").repeat(20).strip();
    RecordSets text =
        RecordSets.of(RecordSet.of(RecordType.TXT, 60, RdataText.parse(RecordType.TXT, value)));
    List<TargetChange> changes = new ArrayList<>(create(3));
    changes.add(1, Samples.write(Samples.API, 0, 5, text));

    Target.Result result = target.write(Samples.ZONE, changes);

    assertThat(result.written()).hasSize(3);
    assertThat(result.refused().get(Samples.API)).contains("5059 characters", "4000");
  }

  /// Holdfast does not know this limit beforehand.
  @Test
  void aSetThatTheServiceRefusesStopsNoOtherName() {
    List<Rdata> values =
        IntStream.range(0, 401)
            .mapToObj(i -> RdataText.parse(RecordType.A, "192.0.%d.%d".formatted(i / 250, i % 250)))
            .toList();
    List<TargetChange> changes = new ArrayList<>(create(100));
    changes.add(
        50,
        Samples.write(Samples.API, 0, 5, RecordSets.of(new RecordSet(RecordType.A, 60, values))));

    Target.Result result = target.write(Samples.ZONE, changes);

    assertThat(result.written()).hasSize(100);
    assertThat(result.refused()).containsOnlyKeys(Samples.API);
    assertThat(result.refused().get(Samples.API)).contains("more than 400 records");
  }

  @Test
  void aFullZoneIsFoundWithFewRequestsAndTakesOtherChanges() {
    target.write(Samples.ZONE, create(10));
    server.records().limit(400);
    List<TargetChange> changes = new ArrayList<>(create(1_000).subList(10, 1_000));
    changes.add(
        new TargetChange(
            name(3),
            target.read(Samples.ZONE).at(name(3)),
            6,
            Optional.of(Samples.address("192.0.2.9"))));
    int before = server.requests();

    Target.Result result = target.write(Samples.ZONE, changes);

    assertThat(result.written())
        .hasSizeGreaterThan(350)
        .extracting(TargetChange::owner)
        .contains(name(3));
    assertThat(result.refused()).hasSize(991 - result.written().size());
    assertThat(result.refused().values()).allMatch(cause -> cause.contains("full"));
    assertThat(server.requests() - before).isLessThan(25);
  }

  /// Each endpoint takes two records of a request: its address before and after.
  @Test
  void changesThousandsOfEndpointsInTheTimeThatTheLimitsAskFor() {
    int endpoints = TestSize.choose(1_600, 10_000);
    server.records().limit(endpoints + 600);
    target.write(Samples.ZONE, create(endpoints));
    List<TargetChange> changes =
        Difference.between(target.read(Samples.ZONE), Samples.zone(Map.of())).stream()
            .filter(difference -> !difference.owner().equals(Samples.ZONE))
            .map(difference ->
                new TargetChange(
                    difference.owner(),
                    difference.target(),
                    6,
                    Optional.of(Samples.address("192.0.2.2"))))
            .toList();
    int before = server.requests();
    Duration start = clock.passed();

    Target.Result result = target.write(Samples.ZONE, changes);

    int requests = server.requests() - before;
    assertThat(result.written()).hasSize(endpoints);
    assertThat(requests).isLessThanOrEqualTo(endpoints / 400);
    // Two changes for each endpoint and those of the markers, at 100 a second on the simulated
    // clock, after a burst of up to 1 500.
    long seconds = 2 * endpoints / 100;
    assertThat(clock.passed().minus(start))
        .isBetween(Duration.ofSeconds(seconds - 15), Duration.ofSeconds(seconds * 9 / 8));
    assertThat(server.throttled()).isZero();
  }
}
