package dev.holdfast.mapping;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import dev.holdfast.protocol.state.Command;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Goal: no mapping loses a field, including one that is added later.
class RoundTripTest {

  private record Trip(Object sample, Message message, Object readBack) {}

  private static <T, M extends Message> Trip trip(
      T sample, Function<T, M> writer, Function<M, T> reader) {
    M message = writer.apply(sample);
    return new Trip(sample, message, reader.apply(message));
  }

  private static List<Trip> trips() {
    return IntStream.range(0, Samples.COUNT)
        .mapToObj(Samples::new)
        .flatMap(it ->
            Stream.of(
                requests(it),
                responses(it),
                bothWays(it, Field.of("sent")),
                bothWays(it, Field.FROM_NODE)))
        .flatMap(List::stream)
        .toList();
  }

  private static List<Trip> requests(Samples samples) {
    return List.of(
        trip(
            samples.desired(),
            EndpointMessages::planned,
            it -> EndpointMessages.desired(List.of(it)).getFirst()),
        trip(
            samples.origin(),
            it -> PlannerMessages.request(it).build(),
            it -> PlannerMessages.open(it).stated().orElseThrow()),
        trip(samples.report(), PlannerMessages::request, it -> PlannerMessages.report(it, "")),
        trip(samples.offer(), HeadMessages::message, it -> HeadMessages.offer(it, "")),
        trip(samples.files(), VersionMessages::message, VersionMessages::sample));
  }

  private static List<Trip> responses(Samples samples) {
    return List.of(
        trip(
            new Command.Desired(
                Samples.WWW, Samples.contents(60), samples.desired().intent().orElseThrow()),
            it ->
                EndpointMessages.plannedWithNames(
                    it.owner(), it.contents(), it.intent().orElseThrow()),
            it -> EndpointMessages.desired(List.of(it)).getFirst()),
        trip(
            samples.status(true),
            it -> EndpointStatusMessages.message(it, true),
            it -> EndpointStatusMessages.status(Samples.WWW, it)),
        trip(
            samples.status(false),
            it -> EndpointStatusMessages.message(it, false),
            it -> EndpointStatusMessages.status(Samples.WWW, it)),
        trip(samples.branch(), HeadMessages::message, it -> HeadMessages.branch(it).orElseThrow()),
        trip(samples.head(), HeadMessages::message, HeadMessages::head));
  }

  private static List<Trip> bothWays(Samples samples, Field field) {
    return List.of(
        trip(
            samples.version(-1),
            VersionMessages::message,
            it -> VersionMessages.version(field, it)),
        trip(
            samples.guards(),
            GuardSettingsMessages::message,
            it -> GuardSettingsMessages.settings(field, it)),
        trip(samples.soa(), SoaMessages::message, it -> SoaMessages.soa(field, it)));
  }

  @Test
  void eachRecordReadsBackFromItsMessage() {
    trips().forEach(trip -> assertThat(trip.readBack()).isEqualTo(trip.sample()));
  }

  @Test
  void theSamplesUseEveryComponentOfTheRecords() {
    UnusedFields unused = new UnusedFields();
    trips().forEach(trip -> unused.visit(trip.sample()));

    assertThat(unused.names())
        .as("components that need a value in Samples")
        .containsExactlyInAnyOrder(
            // A name in doubt gets a plan in any case, so only the store needs the types.
            "dev.holdfast.endpoint.Provenance$InDoubt.types",
            // Only the lookup of an ALIAS has this protocol, and no definition states it.
            "dev.holdfast.wanted.HealthCheck$Protocol.DNS");
  }

  @Test
  void theMappingWritesEveryFieldOfTheMessages() {
    UnusedFields unused = new UnusedFields();
    trips().forEach(trip -> unused.visit(trip.message()));

    assertThat(unused.names())
        .as("fields that the mapping writes for no sample")
        .containsExactlyInAnyOrder(
            // The client adds the headers.
            "holdfast.v1.OpenPlanRequest.header",
            "holdfast.v1.ReportPlannerRequest.header",
            // This field replaces the whole status.
            "holdfast.v1.EndpointStatus.not_permitted",
            // These fields are for operators. A planner reads only its own copy, and ignores them.
            "holdfast.v1.PlannerCopy.caller",
            "holdfast.v1.PlannerCopy.drifting",
            "holdfast.v1.PlannerCopy.reporting");
  }
}
