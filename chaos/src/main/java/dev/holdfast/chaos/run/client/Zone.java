package dev.holdfast.chaos.run.client;

import dev.holdfast.chaos.answer.PlanAddresses;
import dev.holdfast.chaos.answer.Question;
import dev.holdfast.chaos.answer.Question.Family;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.CreateZoneRequest;
import dev.holdfast.v1.EnactPlanRequest;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.Soa;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The zone of a run. Planners own some names, whose addresses identify the generation. Each other
/// name has one writer, and its address counts the writes.
public final class Zone {

  public static final String NAME = "chaos.example.";
  private static final int TTL_SECONDS = 5;

  public static final List<String> PLANNED = names("plan", 6);

  private static final String FIRST = "first plan";
  private static final String NAME_SERVER = "ns.example.net.";

  private static final CreateZoneRequest CREATE =
      CreateZoneRequest.newBuilder()
          .setName(NAME)
          .setSoa(
              Soa.newBuilder()
                  .setPrimaryNameServer(NAME_SERVER)
                  .setResponsibleMailbox("hostmaster.example.net.")
                  .setRefreshSeconds(3600)
                  .setRetrySeconds(600)
                  .setExpireSeconds(604_800)
                  .setMinimumSeconds(TTL_SECONDS)
                  .setTtlSeconds(TTL_SECONDS))
          .addApex(
              RecordSet.newBuilder()
                  .setType("NS")
                  .setTtlSeconds(TTL_SECONDS)
                  .addValues(NAME_SERVER))
          .build();
  private static final int NAMES_PER_WRITER = 2;

  private Zone() {}

  private static List<String> names(String kind, int count) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(i -> "%s-%d.%s".formatted(kind, i, NAME))
        .toList();
  }

  /// The names of a writer.
  static List<String> written(int writer) {
    return names("write-" + writer, NAMES_PER_WRITER);
  }

  static List<String> written() {
    return IntStream.rangeClosed(1, WorkloadClients.WRITERS)
        .mapToObj(Zone::written)
        .flatMap(List::stream)
        .toList();
  }

  /// All DNS questions of a run. Names with a writer are queried for one family only, because their
  /// other family is deleted now and then.
  static List<Question> questions() {
    return Stream.concat(
            PLANNED.stream()
                .flatMap(name -> Stream.of(Family.values()).map(f -> new Question(name, f))),
            written().stream().map(name -> new Question(name, Family.A)))
        .toList();
  }

  static PlannedEndpoint planned(String name, long number) {
    PlannedEndpoint.Builder endpoint = PlannedEndpoint.newBuilder().setName(name);
    for (Family family : Family.values()) {
      endpoint.addRecordSets(addresses(number, family));
    }
    return endpoint.build();
  }

  static RecordSet.Builder addresses(long number, Family family) {
    return RecordSet.newBuilder()
        .setType(family.name())
        .setTtlSeconds(TTL_SECONDS)
        .addAllValues(PlanAddresses.of(number, family));
  }

  static List<PlannedEndpoint> plan(long number) {
    return PLANNED.stream().map(name -> planned(name, number)).toList();
  }

  /// Creates the zone, with contents at every name.
  public static void create(HoldfastClient client) {
    client.zones().create(CREATE);
    long generation = client.plans().open(FIRST);
    fill(client, generation, generation);
  }

  /// Gives every name the addresses of number 1 again. An address holds only 16 bits, which the
  /// generations of a soak run exceed.
  ///
  /// @return what to subtract from the generation of a later plan to get its number
  public static long renumber(HoldfastClient client) {
    long generation = client.plans().open(FIRST);
    fill(client, generation, 1);
    return generation - 1;
  }

  private static void fill(HoldfastClient client, long generation, long number) {
    List<PlannedEndpoint> contents = new ArrayList<>(plan(number));
    written().forEach(name -> contents.add(planned(name, 1)));
    client.plans().seal(FIRST, client.plans().stage(generation, contents));
    client
        .plans()
        .enact(
            EnactPlanRequest.newBuilder().setGeneration(generation).setAllEndpoints(true).build());
  }
}
