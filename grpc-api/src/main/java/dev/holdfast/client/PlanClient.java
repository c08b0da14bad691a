package dev.holdfast.client;

import dev.holdfast.contract.Limits;
import dev.holdfast.v1.AbandonPlanRequest;
import dev.holdfast.v1.AbandonPlanResponse;
import dev.holdfast.v1.DiffPlanRequest;
import dev.holdfast.v1.DiffPlanResponse;
import dev.holdfast.v1.EnactPlanRequest;
import dev.holdfast.v1.EnactPlanResponse;
import dev.holdfast.v1.GetPlanRequest;
import dev.holdfast.v1.GetPlanResponse;
import dev.holdfast.v1.ListPlansRequest;
import dev.holdfast.v1.ListPlansResponse;
import dev.holdfast.v1.OpenPlanRequest;
import dev.holdfast.v1.OpenPlanResponse;
import dev.holdfast.v1.OrphanList;
import dev.holdfast.v1.PageRequest;
import dev.holdfast.v1.Plan;
import dev.holdfast.v1.PlanServiceGrpc;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.PreviewRollBackResponse;
import dev.holdfast.v1.PreviewedFiles;
import dev.holdfast.v1.PreviewedImport;
import dev.holdfast.v1.ReadOptions;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.RollBackRequest;
import dev.holdfast.v1.RollBackResponse;
import dev.holdfast.v1.SealPlanRequest;
import dev.holdfast.v1.SealPlanResponse;
import dev.holdfast.v1.VersionOffer;
import dev.holdfast.v1.WatchPlansRequest;
import dev.holdfast.v1.WatchPlansResponse;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Calls of the plan service.
public final class PlanClient {

  private final Calls calls;

  PlanClient(Calls calls) {
    this.calls = calls;
  }

  /// Opens, stages and seals a plan.
  ///
  /// @param contents supplies the names. It is called after the plan got its generation, so that a
  ///   slow planner's plan is as old as its data. The result must return the same names in the same
  ///   order each time it is iterated
  /// @return the sealed plan
  public Plan submit(String reason, Supplier<? extends Iterable<PlannedEndpoint>> contents) {
    return submitWithGeneration(reason, generation -> contents.get());
  }

  /// Like [#submit], for contents that depend on the plan's generation.
  public Plan submitWithGeneration(
      String reason, LongFunction<? extends Iterable<PlannedEndpoint>> contents) {
    return submit(
        OpenPlanRequest.newBuilder().setHeader(header(reason)).build(),
        opened -> contents.apply(opened.getGeneration()));
  }

  /// Opens a plan with `request`, and stages and seals contents that depend on the response.
  public Plan submit(
      OpenPlanRequest request,
      Function<OpenPlanResponse, ? extends Iterable<PlannedEndpoint>> contents) {
    OpenPlanResponse opened = open(request);
    long generation = opened.getGeneration();
    try {
      return seal(request.getHeader().getReason(), stage(generation, contents.apply(opened)));
    } catch (UnreachableException | OutcomeUnknownException lost) {
      throw lost;
    } catch (RuntimeException broken) {
      abandon(generation, broken);
      throw broken;
    }
  }

  /// Abandons the plan after a failure, so that it does not stay open.
  private void abandon(long generation, RuntimeException because) {
    try {
      abandon(generation, "its planner failed before sealing it");
    } catch (HoldfastException failed) {
      because.addSuppressed(failed);
    }
  }

  /// Abandons an open or sealed plan. Names at which it is live keep their records.
  public AbandonPlanResponse abandon(long generation, String reason) {
    return abandon(
        AbandonPlanRequest.newBuilder()
            .setHeader(header(reason))
            .setGeneration(generation)
            .build());
  }

  public AbandonPlanResponse abandon(AbandonPlanRequest request) {
    return calls.change(PlanServiceGrpc.getAbandonPlanMethod(), request);
  }

  /// Opens a new plan, and returns its generation.
  public long open(String reason) {
    return open(OpenPlanRequest.newBuilder().setHeader(header(reason)).build()).getGeneration();
  }

  /// Opens a new plan. A planner uses this form to state where the contents come from.
  public OpenPlanResponse open(OpenPlanRequest request) {
    return calls.change(PlanServiceGrpc.getOpenPlanMethod(), request);
  }

  /// Stages all contents of an open plan in chunks, and checks that the store has as many names and
  /// record sets as were sent.
  ///
  /// @param endpoints iterated again if the stream breaks, and must then return the same names in
  ///   the same order
  public StagedPlan stage(long generation, Iterable<PlannedEndpoint> endpoints) {
    return new Staging(calls, generation, endpoints, Chunks.OCTETS).run();
  }

  /// Seals exactly what was staged.
  public Plan seal(String reason, StagedPlan staged) {
    return calls
        .change(PlanServiceGrpc.getSealPlanMethod(), sealing(reason, staged).build())
        .getPlan();
  }

  /// Seals the plan of a source, and moves the heads of its zones.
  public SealPlanResponse seal(String reason, StagedPlan staged, VersionOffer offer) {
    return calls.change(
        PlanServiceGrpc.getSealPlanMethod(), sealing(reason, staged).setOffer(offer).build());
  }

  private static SealPlanRequest.Builder sealing(String reason, StagedPlan staged) {
    return SealPlanRequest.newBuilder()
        .setHeader(header(reason))
        .setGeneration(staged.generation())
        .setDigest(staged.digest())
        .setEndpointCount(staged.endpointCount())
        .setRecordSetCount(staged.recordSetCount());
  }

  /// The plan of this generation, without its contents, if it is known.
  public Optional<Plan> find(long generation) {
    try {
      return Optional.of(
          page(GetPlanRequest.newBuilder().setGeneration(generation).build()).getPlan());
    } catch (NotFoundException missing) {
      return Optional.empty();
    }
  }

  /// A plan and, if asked for, one page of its contents.
  public GetPlanResponse page(GetPlanRequest request) {
    return calls.read(PlanServiceGrpc.getGetPlanMethod(), request);
  }

  /// The plan's names with their record sets, in canonical order, fetched page by page.
  public Stream<PlannedEndpoint> contents(long generation) {
    return contents(GetPlanRequest.newBuilder().setGeneration(generation).build());
  }

  /// The names that `request` asks for, fetched page by page.
  public Stream<PlannedEndpoint> contents(GetPlanRequest request) {
    return Paging.stream(
        token -> page(request.toBuilder().setWithContents(true).setPage(largest(token)).build()),
        GetPlanResponse::getEndpointsList,
        GetPlanResponse::getNextPageToken);
  }

  /// All plans that `request` selects, newest first, fetched page by page.
  public Stream<Plan> list(ListPlansRequest request) {
    return Paging.stream(
        token ->
            calls.read(
                PlanServiceGrpc.getListPlansMethod(),
                request.toBuilder().setPage(largest(token)).build()),
        ListPlansResponse::getPlansList,
        ListPlansResponse::getNextPageToken);
  }

  /// One page of what enacting the plan would do now.
  public DiffPlanResponse diff(DiffPlanRequest request) {
    return calls.read(PlanServiceGrpc.getDiffPlanMethod(), request);
  }

  public EnactPlanResponse enact(EnactPlanRequest request) {
    return calls.change(PlanServiceGrpc.getEnactPlanMethod(), request);
  }

  public RollBackResponse rollBack(RollBackRequest request) {
    return calls.change(PlanServiceGrpc.getRollBackMethod(), request);
  }

  /// The rules that would refuse the rollback now.
  public PreviewRollBackResponse previewRollBack(RollBackRequest request) {
    return calls.read(PlanServiceGrpc.getPreviewRollBackMethod(), request);
  }

  /// Watches plans. The watch has begun when this method returns.
  public Watch<WatchPlansResponse> watch(WatchPlansRequest request) {
    return ResumingWatch.open(calls, new WatchSource.OfPlans(), request, ResumingWatch.SILENCE);
  }

  private static RequestHeader header(String reason) {
    return RequestHeader.newBuilder().setReason(reason).build();
  }

  private static PageRequest largest(String token) {
    return PageRequest.newBuilder().setPageSize(Limits.PAGE_SIZE_MAX).setPageToken(token).build();
  }

  /// What a plan of these names would do, and what would become of the orphans. Nothing is stored.
  public DiffPlanResponse preview(
      Iterable<PlannedEndpoint> endpoints, List<OrphanList> orphans, ReadOptions read) {
    return preview(endpoints, orphans, List.of(), read);
  }

  /// The preview of files whose source or versions are known. A node of release 0.3.0 ignores
  /// these.
  ///
  /// @param files in parts that each fit into a request
  public DiffPlanResponse preview(
      Iterable<PlannedEndpoint> endpoints,
      List<OrphanList> orphans,
      List<PreviewedFiles> files,
      ReadOptions read) {
    return new PreviewCall(calls, endpoints, orphans, files, Optional.empty(), read).run();
  }

  /// Tries the import of a zone with these names. Nothing is stored.
  ///
  /// @return false if the node runs release 0.4.0 or an earlier one, and cannot try an import
  /// @throws RefusedException if the store would refuse the import
  public boolean previewImport(PreviewedImport zoneImport, Iterable<PlannedEndpoint> endpoints) {
    ReadOptions read = ReadOptions.getDefaultInstance();
    return new PreviewCall(calls, endpoints, List.of(), List.of(), Optional.of(zoneImport), read)
        .run()
        .getImportAccepted();
  }
}
