package dev.holdfast.chaos.bench;

import dev.holdfast.chaos.measure.WrongResultException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.EnactMode;
import dev.holdfast.v1.EnactPlanRequest;
import dev.holdfast.v1.EnactPlanResponse;
import dev.holdfast.v1.ImportZoneRequest;

/// What benchmarks do with a large zone. Each step checks its result.
record LargeZoneSteps(HoldfastClient client) {

  /// @return the sealed plan's generation
  long submit(LargeZone zone) {
    return client.plans().submit("large zone", zone::endpoints).getGeneration();
  }

  /// @return how many endpoints went live
  long importZone(LargeZone zone, long generation) {
    ImportZoneRequest request =
        ImportZoneRequest.newBuilder()
            .setZone(zone.name())
            .setSoa(zone.soa())
            .setGeneration(generation)
            .build();
    return client.zones().importPlan(request).getEnactedCount();
  }

  /// @return how many endpoints went live
  long enact(long generation) {
    EnactPlanRequest request =
        EnactPlanRequest.newBuilder()
            .setGeneration(generation)
            .setAllEndpoints(true)
            .setMode(EnactMode.ENACT_MODE_ATOMIC)
            .build();
    EnactPlanResponse response = client.plans().enact(request);
    if (response.getRefusedCount() > 0 || response.getAlreadyLiveCount() > 0) {
      throw new WrongResultException(
          "plan %d was not enacted everywhere: %s".formatted(generation, response));
    }
    return response.getEnactedCount();
  }
}
