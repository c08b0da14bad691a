package dev.holdfast.cli.plan;

import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planner.FoundSource;
import dev.holdfast.client.BrokenException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.OverLimitException;
import dev.holdfast.mapping.EndpointMessages;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.translation.refusal.Refusals;
import dev.holdfast.v1.DiffPlanResponse;
import dev.holdfast.v1.EndpointDiff;
import dev.holdfast.v1.ReadOptions;
import dev.holdfast.v1.SoaDiff;
import dev.holdfast.v1.Verdict;
import io.grpc.Status;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Asks the store what plan files would do. Only the endpoints that differ from the live ones are
/// sent.
///
/// @param unjudged why the store's rules were not checked; empty if they were
record FileReview(DiffPlanResponse diff, Optional<String> unjudged) {

  /// @param awaited the names that wait for a missing zone, each with that zone
  /// @param zones those in which to look for live names that the files lack
  /// @param listsAll whether the result also lists the endpoints that would not change
  static FileReview of(
      PlannedContents files,
      List<Command.Desired> endpoints,
      Map<DomainName, DomainName> awaited,
      Collection<DomainName> zones,
      FoundSource source,
      boolean listsAll,
      ReadOptions read,
      HoldfastClient client) {
    // The store would judge the waiting names as names of the outer zone.
    Map<Boolean, List<Command.Desired>> waits =
        endpoints.stream()
            .collect(Collectors.partitioningBy(it -> awaited.containsKey(it.owner())));
    FileReview review = ofPlanned(files, waits.get(false), zones, source, listsAll, read, client);
    DiffPlanResponse.Builder diff = review.diff.toBuilder();
    for (Command.Desired desired : waits.get(true)) {
      diff.setWouldRefuseCount(diff.getWouldRefuseCount() + 1)
          .addEndpointsBuilder()
          .setName(desired.owner().toString())
          .setPlanned(EndpointMessages.planned(desired))
          .setChangesContent(true)
          .setOutcome(Verdict.Outcome.OUTCOME_REFUSED)
          .addRefusals(Refusals.message(new Refusal.NoSuchZone(awaited.get(desired.owner()))));
    }
    return new FileReview(diff.build(), review.unjudged);
  }

  private static FileReview ofPlanned(
      PlannedContents files,
      List<Command.Desired> endpoints,
      Collection<DomainName> zones,
      FoundSource source,
      boolean listsAll,
      ReadOptions read,
      HoldfastClient client) {
    DiffPlanResponse compared = FileDiff.of(endpoints, listsAll, read, client);
    Set<DomainName> differing =
        compared.getEndpointsList().stream()
            .filter(FileReview::changes)
            .map(it -> DomainName.ofEndpoint(it.getName()))
            .collect(Collectors.toSet());

    try {
      OrphanedNames lacking = OrphanedNames.of(files, zones, source, read, client);
      DiffPlanResponse judged =
          client
              .plans()
              .preview(
                  () ->
                      endpoints.stream()
                          .filter(it -> differing.contains(it.owner()))
                          .map(EndpointMessages::planned)
                          .iterator(),
                  lacking.lists(),
                  source.described(),
                  read);
      return new FileReview(
          judged.toBuilder()
              .addAllEndpoints(
                  compared.getEndpointsList().stream().filter(it -> !changes(it)).toList())
              .setAlreadyLiveCount(judged.getAlreadyLiveCount() + compared.getAlreadyLiveCount())
              .addAllUnplannedNames(lacking.others())
              .addAllUndecidedNames(lacking.undecided())
              .setSourceUncertain(
                  judged.getSourceUncertain()
                      || source.membership().filter(it -> !it.isCertain()).isPresent())
              .build(),
          Optional.empty());
    } catch (OverLimitException tooLarge) {
      return new FileReview(compared, Optional.of(tooLarge.getMessage()));
    } catch (BrokenException failure) {
      if (failure.code() != Status.Code.UNIMPLEMENTED) {
        throw failure;
      }
      return new FileReview(compared, Optional.of("not all nodes are upgraded"));
    }
  }

  FileReview with(List<SoaDiff> soas) {
    return new FileReview(diff.toBuilder().addAllSoas(soas).build(), unjudged);
  }

  static boolean changes(EndpointDiff endpoint) {
    return endpoint.getChangesContent() || endpoint.getChangesPools();
  }

  /// Whether the name would go live by itself, once the earlier stages have passed.
  static boolean waitsForStage(EndpointDiff endpoint) {
    return endpoint.getRefusalsCount() > 0
        && endpoint.getRefusalsList().stream().allMatch(it -> it.getCause().equals("stage-full"));
  }

  /// The files of a new zone are reviewed before that zone is created.
  static boolean waitsForZone(EndpointDiff endpoint) {
    return endpoint.getRefusalsList().stream()
        .anyMatch(it -> it.getRule().equals(Rule.NO_SUCH_ZONE));
  }

  long count(Predicate<EndpointDiff> test) {
    return diff.getEndpointsList().stream().filter(test).count();
  }

  long refusedCount() {
    return diff.getWouldRefuseCount() - count(it -> waitsForStage(it) || waitsForZone(it));
  }
}
