package dev.holdfast.server.overview;

import dev.holdfast.contract.TimeMessages;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.MaxEndpointsChanged;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.call.CallerInterceptor;
import dev.holdfast.server.call.MemberReports;
import dev.holdfast.server.call.SerialExecutor;
import dev.holdfast.server.cluster.ClusterService;
import dev.holdfast.server.control.ActionPreviews;
import dev.holdfast.server.drift.WaitingNames;
import dev.holdfast.server.expiry.ExpiryMonitor;
import dev.holdfast.server.read.Pagination;
import dev.holdfast.server.read.ReadState;
import dev.holdfast.server.read.Reads;
import dev.holdfast.server.read.ResponseHeaders;
import dev.holdfast.server.read.UnicodeNames;
import dev.holdfast.server.refresh.Refresher;
import dev.holdfast.server.translation.control.GuardMessages;
import dev.holdfast.server.translation.control.RollOutMessages;
import dev.holdfast.server.translation.zone.SigningMessages;
import dev.holdfast.server.translation.zone.ZoneMessages;
import dev.holdfast.v1.Consistency;
import dev.holdfast.v1.GetOverviewRequest;
import dev.holdfast.v1.GetOverviewResponse;
import dev.holdfast.v1.GuardInForce;
import dev.holdfast.v1.ListZoneSummariesRequest;
import dev.holdfast.v1.ListZoneSummariesResponse;
import dev.holdfast.v1.OverviewServiceGrpc;
import dev.holdfast.v1.PreviewActionRequest;
import dev.holdfast.v1.PreviewActionResponse;
import dev.holdfast.v1.ReadOptions;
import dev.holdfast.v1.StatusRequest;
import dev.holdfast.v1.ZoneSummary;
import dev.holdfast.zone.Zone;
import io.grpc.stub.StreamObserver;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Serves the overview, the summaries of zones, and previews of actions.
public final class OverviewService extends OverviewServiceGrpc.OverviewServiceImplBase {

  private static final ReadOptions LOCAL =
      ReadOptions.newBuilder().setConsistency(Consistency.CONSISTENCY_LOCAL).build();

  /// The parts of the node that the overview reports on.
  public record NodeParts(
      ExpiryMonitor expiries,
      Supplier<MemberReports> memberReports,
      Refresher refresher,
      WaitingNames waiting,
      LostPlanners lostPlanners) {}

  private final Reads reads;
  private final ActionPreviews previews;
  private final ResponseHeaders headers;
  private final NodeParts node;
  private final ClusterService cluster;

  public OverviewService(
      Reads reads,
      ResponseHeaders headers,
      NodeParts node,
      ClusterService cluster,
      ActionPreviews previews) {
    this.previews = previews;
    this.cluster = cluster;
    this.reads = reads;
    this.headers = headers;
    this.node = node;
  }

  private static Viewer viewer(ReadState moment) {
    return new Viewer(moment.state(), moment.now(), CallerInterceptor.name());
  }

  @Override
  public void getOverview(
      GetOverviewRequest request, StreamObserver<GetOverviewResponse> observer) {
    // Other calls must not wait while a node is silent.
    SerialExecutor.pass();
    CompletableFuture<Void> certificates = node.expiries().askMembers();
    MemberReports members =
        node.memberReports().get().with(cluster.status(StatusRequest.getDefaultInstance()));
    certificates.join();
    ReadState moment = reads.evenWithoutData(LOCAL);
    observer.onNext(
        Overview.of(
                viewer(moment),
                members,
                node.refresher().currentConditions(),
                node.waiting(),
                node.lostPlanners(),
                node.expiries().list())
            .setHeader(headers.of(moment))
            .build());
    observer.onCompleted();
  }

  @Override
  public void previewAction(
      PreviewActionRequest request, StreamObserver<PreviewActionResponse> observer) {
    observer.onNext(previews.of(request));
    observer.onCompleted();
  }

  @Override
  public void listZoneSummaries(
      ListZoneSummariesRequest request, StreamObserver<ListZoneSummariesResponse> observer) {
    Pagination page = Pagination.of(request);
    Optional<DomainName> after = page.afterAs(DomainName::of);
    ReadState moment = reads.at(request.getRead());
    Viewer viewer = viewer(moment);
    Predicate<DomainName> hasPart = UnicodeNames.containing(request.getNamePart().strip());
    var zones = moment.state().zones().byName();
    var filled =
        page.fill(
            after.map(last -> zones.tailMap(last, false)).orElse(zones).values().stream()
                .filter(zone -> hasPart.test(zone.name()) && viewer.seesZone(zone.name()))
                .iterator(),
            zone -> zone.name().toString(),
            zone -> Optional.of(summary(zone, moment.state(), moment.now())));
    observer.onNext(
        ListZoneSummariesResponse.newBuilder()
            .setHeader(headers.of(moment))
            .addAllZones(filled.messages())
            .setNextPageToken(filled.nextToken())
            .build());
    observer.onCompleted();
  }

  private static ZoneSummary summary(Zone zone, State state, Instant now) {
    GuardSettings guards = zone.settings().guards();
    var signing = SigningMessages.signing(state, zone.name(), now);
    ZoneSummary.Builder summary =
        ZoneSummary.newBuilder()
            .setZone(ZoneMessages.zone(zone, state.freezes()))
            .setRollout(RollOutMessages.zone(state, zone, now))
            .setSigning(signing.getStage())
            .setSigningProblem(signing.getProblem());
    GuardMessages.inForce(GuardSettings.NONE, guards).stream()
        .filter(guard -> guard.getSource() == GuardInForce.Source.SOURCE_ZONE)
        .forEach(summary::addGuards);
    guards
        .changeWindow()
        .ifPresent(window -> {
          int allowed = MaxEndpointsChanged.budget(guards, zone.answering());
          summary
              .getBudgetBuilder()
              .setAllowed(allowed)
              .setLeft(Math.max(0, allowed - zone.spent().within(window, now)))
              .setWindow(TimeMessages.message(window));
        });
    return summary.build();
  }
}
