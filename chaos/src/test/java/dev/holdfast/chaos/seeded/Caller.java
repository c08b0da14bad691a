package dev.holdfast.chaos.seeded;

import dev.holdfast.chaos.cluster.EmptyZone;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.HoldfastException;
import dev.holdfast.v1.CleanUpRequest;
import dev.holdfast.v1.Consistency;
import dev.holdfast.v1.CreateZoneRequest;
import dev.holdfast.v1.EnactMode;
import dev.holdfast.v1.EnactPlanRequest;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.GetRecordSetsResponse;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.ReadOptions;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.RequestHeader;
import java.util.List;
import java.util.stream.Stream;

/// Short calls for scenarios. Refusals and lost responses are ignored here, because the history has
/// the results.
record Caller(HoldfastClient client) {

  void createZone(String zone) {
    CreateZoneRequest request = EmptyZone.named(zone);
    attempt(() -> client.zones().create(request));
  }

  private static RecordSet addresses(String name, String... addresses) {
    return RecordSet.newBuilder()
        .setName(name)
        .setType("A")
        .setTtlSeconds(60)
        .addAllValues(List.of(addresses))
        .build();
  }

  /// @return whether the write was acknowledged
  boolean put(String name, String... addresses) {
    return putAs("", name, addresses);
  }

  /// @param request its id; empty for a new one
  boolean putAs(String request, String name, String... addresses) {
    return attempt(() ->
        client
            .recordSets()
            .put(
                PutRecordSetsRequest.newBuilder()
                    .setHeader(RequestHeader.newBuilder().setRequestId(request))
                    .addRecordSets(addresses(name, addresses))
                    .build()));
  }

  /// @return the plan's generation
  long plan(String address, String... names) {
    List<PlannedEndpoint> endpoints =
        Stream.of(names)
            .map(name ->
                PlannedEndpoint.newBuilder()
                    .setName(name)
                    .addRecordSets(addresses(name, address))
                    .build())
            .toList();
    return client.plans().submit("seeded", () -> endpoints).getGeneration();
  }

  void enact(long generation) {
    attempt(() ->
        client
            .plans()
            .enact(
                EnactPlanRequest.newBuilder()
                    .setGeneration(generation)
                    .setAllEndpoints(true)
                    .setMode(EnactMode.ENACT_MODE_INDEPENDENT)
                    .build()));
  }

  void cleanUp() {
    attempt(() -> client.cleanUp(CleanUpRequest.newBuilder().setKeepNewest(1).build()));
  }

  void read(String... names) {
    attempt(() -> get(Consistency.CONSISTENCY_LINEARIZABLE, names));
  }

  void readLocal(String... names) {
    attempt(() -> get(Consistency.CONSISTENCY_LOCAL, names));
  }

  /// The store's revision, by a linearizable read.
  long revision(String name) {
    return get(Consistency.CONSISTENCY_LINEARIZABLE, name).getHeader().getRevision();
  }

  private GetRecordSetsResponse get(Consistency consistency, String... names) {
    return client
        .recordSets()
        .read(
            GetRecordSetsRequest.newBuilder()
                .addAllNames(List.of(names))
                .setRead(ReadOptions.newBuilder().setConsistency(consistency))
                .build());
  }

  private static boolean attempt(Runnable call) {
    try {
      call.run();
      return true;
    } catch (HoldfastException recorded) {
      // The recorder has the result.
      return false;
    }
  }
}
