package dev.holdfast.agents.planfile.contents;

import dev.holdfast.mapping.EndpointMessages;
import dev.holdfast.plan.PlanDigest;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.wanted.HealthCheck;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// The contents of plan files in the forms that tests compare.
public final class PlannedViews {

  private PlannedViews() {}

  /// The checks that decide over the addresses in these contents.
  public static Set<HealthCheck> checks(PlannedContents contents) {
    return contents.pools().values().stream()
        .flatMap(List::stream)
        .flatMap(set -> set.definition().checks().stream())
        .collect(Collectors.toSet());
  }

  /// The digest that the store computes for a plan with these contents, if they are staged in
  /// canonical order.
  public static Digest digest(PlannedContents contents) {
    Digest digest = PlanDigest.EMPTY;
    for (Map.Entry<DomainName, RecordSets> endpoint : contents.endpoints().entrySet()) {
      digest = PlanDigest.extend(digest, endpoint.getKey(), endpoint.getValue());
    }
    return digest;
  }

  /// The contents as API messages in canonical order.
  public static Iterable<PlannedEndpoint> messages(PlannedContents contents) {
    return () ->
        contents.endpoints().entrySet().stream()
            .map(endpoint -> EndpointMessages.planned(endpoint.getKey(), endpoint.getValue()))
            .iterator();
  }
}
