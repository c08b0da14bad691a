package dev.holdfast.agents.planfile.contents;

import dev.holdfast.plan.PlanContents;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import java.util.Map;
import java.util.Optional;

/// Checks contents against the store's limits for one plan. This happens before a plan is opened,
/// because the staged part of a refused plan counts against its caller until cleanup.
public final class PlanSize {

  private PlanSize() {}

  /// Returns the reason why `endpoints` are too large for one plan, if they are.
  public static Optional<String> problem(Map<DomainName, RecordSets> endpoints) {
    if (endpoints.size() > Limit.PLAN_ENDPOINTS.usual()) {
      return Optional.of(
          "it has %d names; the limit of a plan is %d; split it"
              .formatted(endpoints.size(), Limit.PLAN_ENDPOINTS.usual()));
    }
    long bytes = 0;
    for (Map.Entry<DomainName, RecordSets> endpoint : endpoints.entrySet()) {
      bytes += PlanContents.octets(endpoint.getKey(), endpoint.getValue());
    }
    return bytes > Limit.STAGED_OCTETS_OF_CALLER.usual()
        ? Optional.of(
            "its record sets have %d bytes; the limit of a plan is %d; split it"
                .formatted(bytes, Limit.STAGED_OCTETS_OF_CALLER.usual()))
        : Optional.empty();
  }
}
