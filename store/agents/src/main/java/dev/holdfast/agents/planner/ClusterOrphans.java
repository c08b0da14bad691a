package dev.holdfast.agents.planner;

import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.RefusedException;
import dev.holdfast.drift.Orphans;
import dev.holdfast.protocol.state.Reply;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.ListLiveNamesRequest;
import dev.holdfast.v1.ListLiveNamesResponse;
import dev.holdfast.v1.OrphanList;
import dev.holdfast.v1.ReportOrphansRequest;
import dev.holdfast.v1.ReportOrphansResponse;
import dev.holdfast.v1.RequestHeader;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The [OrphanReport.Store] that calls a cluster.
public record ClusterOrphans(HoldfastClient client) implements OrphanReport.Store {

  @Override
  public Page plannedNames(DomainName zone, Optional<DomainName> after) {
    ListLiveNamesResponse page =
        client
            .retirements()
            .liveNames(
                ListLiveNamesRequest.newBuilder()
                    .setZone(zone.toString())
                    .setAfter(after.map(DomainName::toString).orElse(""))
                    .build());
    return new Page(
        names(page.getPlannedList()),
        page.getHasOrphans(),
        Optional.of(page.getLast()).filter(it -> !it.isEmpty()).map(DomainName::of));
  }

  @Override
  public Optional<Reply> report(String planner, Orphans.Report orphans) {
    try {
      ReportOrphansResponse response =
          client
              .retirements()
              .report(
                  ReportOrphansRequest.newBuilder()
                      .setHeader(
                          RequestHeader.newBuilder().setReason("no longer in the plan files"))
                      .setPlanner(planner)
                      .setOrphans(message(orphans))
                      .build());
      return Optional.of(
          new Reply(
              names(response.getRetiredList()),
              names(response.getSettledList()),
              Optional.of(response.getNextDueIn())
                  .filter(_ -> response.hasNextDueIn())
                  .map(it -> Duration.ofSeconds(it.getSeconds(), it.getNanos()))));
    } catch (RefusedException refusal) {
      if (refusal.names(Rule.NO_SUCH_PLANNER)) {
        return Optional.empty();
      }
      throw refusal;
    }
  }

  public static OrphanList message(Orphans.Report orphans) {
    return OrphanList.newBuilder()
        .setZone(orphans.zone().toString())
        .addAllNames(orphans.names().stream().map(DomainName::toString).toList())
        .setUnlistedCount(orphans.unlisted())
        .setFilesEmpty(orphans.areFilesEmpty())
        .build();
  }

  private static List<DomainName> names(List<String> texts) {
    return texts.stream().map(DomainName::of).toList();
  }
}
