package dev.holdfast.cli.plan;

import dev.holdfast.agents.planfile.DefinitionMessages;
import dev.holdfast.agents.planfile.Delegation;
import dev.holdfast.agents.planfile.PlannedContents;
import dev.holdfast.client.BrokenException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.OverLimitException;
import dev.holdfast.drift.Orphans;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.DiffPlanResponse;
import dev.holdfast.v1.EndpointDiff;
import dev.holdfast.v1.ListLiveNamesRequest;
import dev.holdfast.v1.ListLiveNamesResponse;
import dev.holdfast.v1.OrphanList;
import dev.holdfast.v1.ReadOptions;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Asks the store what plan files would do. Only the endpoints that differ from the live ones are
/// sent.
///
/// @param unjudged why the store's rules were not checked; empty if they were
record FileReview(DiffPlanResponse diff, Optional<String> unjudged) {

  /// The other names of a zone may be all leases of a DHCP server.
  private static final int MOST_UNPLANNED = 1_000;

  /// @param zones those in which to look for live names that the files lack
  /// @param listsAll whether the result also lists the endpoints that would not change
  static FileReview of(
      PlannedContents files,
      List<Command.Desired> endpoints,
      Collection<DomainName> zones,
      boolean listsAll,
      ReadOptions read,
      HoldfastClient client) {
    DiffPlanResponse compared = FileDiff.of(endpoints, listsAll, read, client);
    Set<DomainName> differing =
        compared.getEndpointsList().stream()
            .filter(FileReview::changes)
            .map(it -> DomainName.ofEndpoint(it.getName()))
            .collect(Collectors.toSet());
    List<String> unplanned = new ArrayList<>();
    try {
      List<OrphanList> orphans =
          zones.stream()
              .sorted()
              .map(zone -> orphans(zone, files, unplanned, read, client))
              .toList();
      DiffPlanResponse judged =
          client
              .plans()
              .preview(
                  () ->
                      endpoints.stream()
                          .filter(it -> differing.contains(it.owner()))
                          .map(DefinitionMessages::planned)
                          .iterator(),
                  orphans,
                  read);
      return new FileReview(
          judged.toBuilder()
              .addAllEndpoints(
                  compared.getEndpointsList().stream().filter(it -> !changes(it)).toList())
              .setAlreadyLiveCount(judged.getAlreadyLiveCount() + compared.getAlreadyLiveCount())
              .addAllUnplannedNames(unplanned)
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

  static boolean changes(EndpointDiff endpoint) {
    return endpoint.getChangesContent() || endpoint.getChangesPools();
  }

  private static OrphanList orphans(
      DomainName zone,
      PlannedContents files,
      List<String> unplanned,
      ReadOptions read,
      HoldfastClient client) {
    Predicate<DomainName> isMissing =
        owner ->
            !files.mentions(owner) && Delegation.zoneOf(owner, files).equals(Optional.of(zone));
    SortedSet<DomainName> orphans = new TreeSet<>();
    var request = ListLiveNamesRequest.newBuilder().setZone(zone.toString()).setRead(read);
    do {
      ListLiveNamesResponse page = client.retirements().liveNames(request.build());
      Stream.concat(page.getPlannedList().stream(), page.getSubmittedList().stream())
          .map(DomainName::of)
          .filter(isMissing)
          .forEach(orphans::add);
      page.getOthersList().stream()
          .filter(name -> isMissing.test(DomainName.of(name)))
          .limit(MOST_UNPLANNED - unplanned.size())
          .forEach(unplanned::add);
      request.setAfter(page.getLast());
    } while (!request.getAfter().isEmpty());
    Orphans.Report report = Orphans.Report.of(zone, orphans, !files.hasNamesBelow(zone));
    return OrphanList.newBuilder()
        .setZone(zone.toString())
        .addAllNames(report.names().stream().map(DomainName::toString).toList())
        .setUnlistedCount(report.unlisted())
        .setFilesEmpty(report.areFilesEmpty())
        .build();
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
