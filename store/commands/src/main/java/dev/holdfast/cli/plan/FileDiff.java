package dev.holdfast.cli.plan;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.contract.Limits;
import dev.holdfast.endpoint.ManualChanges;
import dev.holdfast.mapping.DefinitionMessages;
import dev.holdfast.mapping.EndpointMessages;
import dev.holdfast.mapping.RecordSetMessages;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.DiffPlanResponse;
import dev.holdfast.v1.EndpointDiff;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.GetRecordSetsResponse;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.ReadOptions;
import dev.holdfast.v1.Verdict;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Wanted;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;

/// Compares plan files with the live records. It finds the endpoints that differ, and [FileReview]
/// lets the store judge those.
final class FileDiff {

  private FileDiff() {}

  /// @param listsAll whether the result also lists the endpoints that would not change
  /// @return a comparison in which endpoints without a change count as live already
  static DiffPlanResponse of(
      List<Command.Desired> files, boolean listsAll, ReadOptions read, HoldfastClient client) {
    DiffPlanResponse.Builder diff = DiffPlanResponse.newBuilder();
    for (List<Command.Desired> some :
        files.stream().gather(Gatherers.windowFixed(Limits.NAMES_PER_CALL)).toList()) {
      GetRecordSetsResponse response =
          client
              .recordSets()
              .read(
                  GetRecordSetsRequest.newBuilder()
                      .addAllNames(some.stream().map(it -> it.owner().toString()).toList())
                      .setRead(read)
                      .build());
      diff.setHeader(response.getHeader());
      Map<DomainName, LiveEndpoint> live = new HashMap<>();
      response
          .getEndpointsList()
          .forEach(one -> live.put(DomainName.ofEndpoint(one.getName()), one));
      for (Command.Desired desired : some) {
        EndpointDiff endpoint = endpoint(desired, live.get(desired.owner()));
        boolean changes = endpoint.getChangesContent() || endpoint.getChangesPools();
        if (changes) {
          diff.setWouldEnactCount(diff.getWouldEnactCount() + 1);
        } else {
          diff.setAlreadyLiveCount(diff.getAlreadyLiveCount() + 1);
        }
        if (listsAll || changes) {
          diff.addEndpoints(endpoint);
        }
      }
    }
    return diff.build();
  }

  /// @param live null if the store has no such endpoint
  private static EndpointDiff endpoint(Command.Desired desired, LiveEndpoint live) {
    DomainName owner = desired.owner();
    EndpointDiff.Builder diff = EndpointDiff.newBuilder().setName(owner.toString());
    if (live != null) {
      diff.setLive(live);
    }
    Wanted before =
        new Wanted(
            RecordSetMessages.contents(diff.getLive().getRecordSetsList()),
            DefinitionMessages.definition(diff.getLive().getDefinition()));
    if (live != null && before.contents().isEmpty()) {
      // The placeholder of a name that has failed closed is no difference from the files.
      diff.getLiveBuilder().clearRecordSets();
    }
    Wanted stated =
        ManualChanges.completed(desired.contents(), desired.intent().orElse(Intent.NONE), before)
            .orElseThrow(() ->
                CommandException.refused(
                    "%s keeps live record sets that the files do not replace, and a CNAME must be alone."
                        .formatted(owner)));
    // A record set whose definition stays also keeps the answer that health and drains have given
    // it.
    Wanted after = before.taking(before.differing(stated), stated).orElseThrow();
    boolean changes = !after.isSameAs(before);
    return diff.setPlanned(
            EndpointMessages.planned(
                new Command.Desired(owner, after.contents(), Intent.of(after.definition()))))
        .setChangesContent(!after.contents().equals(before.contents()))
        .setChangesPools(!after.definition().equals(before.definition()))
        .setOutcome(
            changes ? Verdict.Outcome.OUTCOME_ENACTED : Verdict.Outcome.OUTCOME_ALREADY_LIVE)
        .build();
  }
}
