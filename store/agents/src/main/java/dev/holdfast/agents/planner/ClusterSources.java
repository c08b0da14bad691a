package dev.holdfast.agents.planner;

import dev.holdfast.client.HoldfastClient;
import dev.holdfast.contract.Limits;
import dev.holdfast.mapping.HeadMessages;
import dev.holdfast.mapping.VersionMessages;
import dev.holdfast.protocol.sources.PlannerHeads;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.FilesSample;
import dev.holdfast.source.Membership;
import dev.holdfast.source.Offer;
import dev.holdfast.source.VersionComparison;
import dev.holdfast.v1.FollowHeadsRequest;
import dev.holdfast.v1.FollowHeadsResponse;
import dev.holdfast.v1.JoinSourceRequest;
import dev.holdfast.v1.JoinSourceResponse;
import dev.holdfast.v1.JudgeVersionsRequest;
import dev.holdfast.v1.ListSourceNamesRequest;
import dev.holdfast.v1.ListSourceNamesResponse;
import dev.holdfast.v1.OfferVersionsRequest;
import dev.holdfast.v1.OfferVersionsResponse;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The [SourceStore] that calls a cluster.
public record ClusterSources(HoldfastClient client) implements SourceStore {

  @Override
  public Membership join(String planner, String source, FilesSample files) {
    JoinSourceResponse joined =
        ClusterStore.accepted(() ->
            client
                .sources()
                .join(
                    JoinSourceRequest.newBuilder()
                        .setPlanner(planner)
                        .setSource(source)
                        .setFiles(VersionMessages.message(files))
                        .build()));
    return new Membership(joined.getSource(), joined.getCertain());
  }

  /// The result has the revision of its first page, so a head that moves between two pages is read
  /// again.
  @Override
  public PlannerHeads heads(String planner, String source, long after) {
    var request =
        FollowHeadsRequest.newBuilder()
            .setPlanner(planner)
            .setSource(source)
            .setAfterRevision(after);
    List<FollowHeadsResponse> pages = new ArrayList<>();
    do {
      request
          .getPageBuilder()
          .setPageSize(Limits.PAGE_SIZE_MAX)
          .setPageToken(pages.isEmpty() ? "" : pages.getLast().getNextPageToken());
      pages.add(ClusterStore.accepted(() -> client.sources().heads(request.build())));
    } while (!pages.getLast().getNextPageToken().isEmpty());
    FollowHeadsResponse first = pages.getFirst();
    return new PlannerHeads(
        Optional.of(new Membership(first.getSource(), first.getCertain()))
            .filter(it -> !it.source().isEmpty()),
        first.getHeader().getRevision(),
        pages.stream().flatMap(it -> it.getHeadsList().stream()).map(HeadMessages::head).toList(),
        first.getHeadCount(),
        first.getZonesOfEarlierPlannersList().stream()
            .map(DomainName::of)
            .collect(Collectors.toSet()),
        HeadMessages.branch(first.getBranch()),
        first.getStoresSoas());
  }

  @Override
  public List<VersionComparison> judge(Offer offer) {
    var request = JudgeVersionsRequest.newBuilder().setOffer(HeadMessages.message(offer)).build();
    return ClusterStore.accepted(() -> client.sources().judge(request)).getStandingsList().stream()
        .map(HeadMessages::standing)
        .toList();
  }

  @Override
  public long offer(Offer offer) {
    var request = OfferVersionsRequest.newBuilder().setOffer(HeadMessages.message(offer)).build();
    OfferVersionsResponse response = ClusterStore.accepted(() -> client.sources().offer(request));
    return response.getRefusedCount() > 0 ? 0 : response.getHeader().getRevision();
  }

  @Override
  public Set<DomainName> names(String source, DomainName zone) {
    return ClusterStore.accepted(() ->
        names(
            ListSourceNamesRequest.newBuilder()
                .setSource(source)
                .setZone(zone.toString())
                .build()));
  }

  /// The names of all pages.
  public Set<DomainName> names(ListSourceNamesRequest first) {
    Set<DomainName> names = new HashSet<>();
    var request = first.toBuilder();
    do {
      ListSourceNamesResponse page = client.sources().names(request.build());
      page.getNamesList().forEach(name -> names.add(DomainName.of(name)));
      request.setAfter(page.getLast());
    } while (!request.getAfter().isEmpty());
    return names;
  }
}
