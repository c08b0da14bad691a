package dev.holdfast.cli.plan;

import dev.holdfast.agents.planfile.EndpointMessages;
import dev.holdfast.agents.planfile.PlannedContents;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.contract.Limits;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.v1.DiffPlanResponse;
import dev.holdfast.v1.EndpointDiff;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.GetRecordSetsResponse;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.ReadOptions;
import dev.holdfast.v1.Verdict;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;

/// Compares plan files with the live records. It makes no plan, because an enactor would enact a
/// sealed one. So it cannot show what the store's rules would refuse.
final class FileDiff {

  private FileDiff() {}

  /// @param listsAll whether the result also lists the endpoints that would not change
  /// @return a comparison in which endpoints without a change count as live already
  static DiffPlanResponse of(
      PlannedContents files, boolean listsAll, ReadOptions read, HoldfastClient client) {
    DiffPlanResponse.Builder diff = DiffPlanResponse.newBuilder();
    for (List<DomainName> owners :
        files.endpoints().keySet().stream()
            .gather(Gatherers.windowFixed(Limits.NAMES_PER_CALL))
            .toList()) {
      GetRecordSetsResponse response =
          client
              .recordSets()
              .read(
                  GetRecordSetsRequest.newBuilder()
                      .addAllNames(owners.stream().map(DomainName::toString).toList())
                      .setRead(read)
                      .build());
      diff.setHeader(response.getHeader());
      Map<DomainName, LiveEndpoint> live = new HashMap<>();
      response
          .getEndpointsList()
          .forEach(one -> live.put(DomainName.ofEndpoint(one.getName()), one));
      for (DomainName owner : owners) {
        EndpointDiff endpoint = endpoint(owner, files.endpoints().get(owner), live.get(owner));
        if (endpoint.getChangesContent()) {
          diff.setWouldEnactCount(diff.getWouldEnactCount() + 1);
        } else {
          diff.setAlreadyLiveCount(diff.getAlreadyLiveCount() + 1);
        }
        if (listsAll || endpoint.getChangesContent()) {
          diff.addEndpoints(endpoint);
        }
      }
    }
    return diff.build();
  }

  /// @param live null if the store has no such endpoint
  private static EndpointDiff endpoint(DomainName owner, RecordSets planned, LiveEndpoint live) {
    EndpointDiff.Builder diff =
        EndpointDiff.newBuilder()
            .setName(owner.toString())
            .setPlanned(EndpointMessages.planned(owner, planned));
    if (live != null) {
      diff.setLive(live);
    }
    boolean changes =
        !EndpointMessages.contents(diff.getLive().getRecordSetsList()).equals(planned);
    return diff.setChangesContent(changes)
        .setOutcome(
            changes ? Verdict.Outcome.OUTCOME_ENACTED : Verdict.Outcome.OUTCOME_ALREADY_LIVE)
        .build();
  }
}
