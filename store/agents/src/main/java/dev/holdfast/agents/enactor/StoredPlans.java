package dev.holdfast.agents.enactor;

import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.NotFoundException;
import dev.holdfast.client.RefusedException;
import dev.holdfast.contract.Limits;
import dev.holdfast.v1.CleanUpRequest;
import dev.holdfast.v1.CleanUpResponse;
import dev.holdfast.v1.Consistency;
import dev.holdfast.v1.DiffPlanRequest;
import dev.holdfast.v1.DiffPlanResponse;
import dev.holdfast.v1.EnactMode;
import dev.holdfast.v1.EnactPlanRequest;
import dev.holdfast.v1.EnactPlanResponse;
import dev.holdfast.v1.EndpointDiff;
import dev.holdfast.v1.GetPlanRequest;
import dev.holdfast.v1.GetPlanResponse;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.ListPlansRequest;
import dev.holdfast.v1.PageRequest;
import dev.holdfast.v1.Plan;
import dev.holdfast.v1.PlanAtomicity;
import dev.holdfast.v1.PlanProgress;
import dev.holdfast.v1.PlanSource;
import dev.holdfast.v1.PlanState;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.ReadOptions;
import dev.holdfast.v1.Refusal;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.ResponseHeader;
import dev.holdfast.v1.Verdict;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Implements [SealedPlans] with calls to a cluster. Each enactor needs its own instance, because
/// it remembers the revision for reads.
public final class StoredPlans implements SealedPlans {

  private final HoldfastClient client;
  private final BackendWaits waits = new BackendWaits();

  /// The sealed plans as they were last listed, newest first.
  private final Map<Long, Plan> sealed = new LinkedHashMap<>();

  /// The least revision of local reads; 0 while the leader confirms each read.
  private long revision;

  public StoredPlans(HoldfastClient client) {
    this.client = client;
  }

  /// Prepares a pass over all plans. The leader confirms each read, and the pass finds the waiting
  /// names anew.
  void startOver() {
    waits.clear();
    revision = 0;
  }

  /// Makes later reads local, at any node that has this revision and this enactor's later writes.
  /// That takes one call, where a confirmed read takes up to four. A stale answer can only cause
  /// delay, because the store checks every write.
  void readFrom(long least) {
    revision = Math.max(revision, least);
  }

  private void wrote(ResponseHeader header) {
    if (revision > 0) {
      readFrom(header.getRevision());
    }
  }

  private ReadOptions read() {
    return revision == 0
        ? ReadOptions.getDefaultInstance()
        : ReadOptions.newBuilder()
            .setConsistency(Consistency.CONSISTENCY_LOCAL)
            .setMinRevision(revision)
            .build();
  }

  @Override
  public List<Long> newestFirst() {
    sealed.clear();
    in(PlanState.PLAN_STATE_SEALED).forEach(plan -> sealed.put(plan.getGeneration(), plan));
    return List.copyOf(sealed.keySet());
  }

  @Override
  public boolean isFailOver(long generation) {
    return sealed.get(generation).getSource() == PlanSource.PLAN_SOURCE_HEALTH;
  }

  @Override
  public PlanAtomicity atomicity(long generation) {
    return sealed.get(generation).getAtomicity();
  }

  private List<Plan> in(PlanState state) {
    ListPlansRequest request =
        ListPlansRequest.newBuilder().addStates(state).setRead(read()).build();
    return client.plans().list(request).toList();
  }

  @Override
  public boolean mayNeedCleanUp(int keepNewest) {
    return newestFirst().size() > keepNewest || !in(PlanState.PLAN_STATE_OPEN).isEmpty();
  }

  @Override
  public Waiting waiting(long generation, String token) {
    GetPlanRequest request =
        GetPlanRequest.newBuilder()
            .setGeneration(generation)
            .setWithContents(true)
            .setNamesOnly(true)
            .setWaitingOnly(true)
            .setPage(page(token))
            .setRead(read())
            .build();
    GetPlanResponse page = unlessGone(() -> client.plans().page(request));
    return new Waiting(
        page.getEndpointsList().stream().map(PlannedEndpoint::getName).toList(),
        page.getNextPageToken(),
        page.getApexesList());
  }

  /// An atomic enactor tries again only if some endpoint would pass by itself, so it asks for that
  /// first.
  @Override
  public Progress progress(long generation, boolean together, BooleanSupplier hasNewPlan) {
    GetPlanResponse found = search(generation, EnactMode.ENACT_MODE_INDEPENDENT, hasNewPlan);
    if (together && found.getProgress() == PlanProgress.PLAN_PROGRESS_DUE) {
      found = search(generation, EnactMode.ENACT_MODE_ATOMIC, hasNewPlan);
    }
    if (found.getProgress() == PlanProgress.PLAN_PROGRESS_BLOCKED) {
      waits.add(generation, found.getWaitingForBackendsList());
    }
    return new Progress(found.getProgress(), found.getNewerGenerationsList());
  }

  private GetPlanResponse search(long generation, EnactMode mode, BooleanSupplier hasNewPlan) {
    // A node of an earlier release ignores the mode. With `waiting_only`, it does not count the
    // endpoints instead.
    GetPlanRequest.Builder request =
        GetPlanRequest.newBuilder()
            .setGeneration(generation)
            .setProgressIn(mode)
            .setWaitingOnly(true)
            .setRead(read());
    while (true) {
      GetPlanResponse found = unlessGone(() -> client.plans().page(request.build()));
      if (found.getNextPageToken().isEmpty() || hasNewPlan.getAsBoolean()) {
        return found;
      }
      request.setPage(page(found.getNextPageToken()));
    }
  }

  private static PageRequest page(String token) {
    return PageRequest.newBuilder().setPageSize(Limits.PAGE_SIZE_MAX).setPageToken(token).build();
  }

  /// Asks the nearest node, which may be a moment behind.
  @Override
  public boolean isLive(long generation, String endpoint) {
    GetRecordSetsRequest request =
        GetRecordSetsRequest.newBuilder()
            .addNames(endpoint)
            .setRead(ReadOptions.newBuilder().setConsistency(Consistency.CONSISTENCY_LOCAL))
            .build();
    return client.recordSets().read(request).getEndpointsList().stream()
        .anyMatch(
            live -> (live.getFence() > 0 ? live.getFence() : live.getGeneration()) == generation);
  }

  @Override
  public Due due(long generation, List<String> endpoints) {
    if (endpoints.size() > Limits.NAMES_PER_CALL
        && atomicity(generation) == PlanAtomicity.PLAN_ATOMICITY_PENDING) {
      return dueAsAWhole(generation, endpoints);
    }
    List<String> due = new ArrayList<>();
    long oldest = Long.MAX_VALUE;
    boolean waitsForChecks = false;
    for (int from = 0; from < endpoints.size(); from += Limits.NAMES_PER_CALL) {
      int end = Math.min(endpoints.size(), from + Limits.NAMES_PER_CALL);
      for (DiffPlanResponse page : diff(generation, endpoints.subList(from, end))) {
        page.getEndpointsList().stream()
            .filter(endpoint -> endpoint.getOutcome() == Verdict.Outcome.OUTCOME_ENACTED)
            .map(EndpointDiff::getName)
            .forEach(due::add);
        List<String> waiting = waitingIn(page);
        waits.add(generation, waiting);
        waitsForChecks |=
            page.getEndpointsList().stream()
                .flatMap(it -> it.getRefusalsList().stream())
                .anyMatch(BackendWaits::isForBackends);
        oldest = Math.min(oldest, page.getHeader().getRevision());
      }
    }
    return new Due(due, oldest, waitsForChecks);
  }

  /// The store refuses every part of an atomic plan, also in a preview. The counts on the first
  /// page of a preview cover the whole plan.
  private Due dueAsAWhole(long generation, List<String> endpoints) {
    DiffPlanRequest request =
        DiffPlanRequest.newBuilder()
            .setGeneration(generation)
            .setPage(PageRequest.newBuilder().setPageSize(1))
            .build();
    DiffPlanResponse whole = unlessGone(() -> client.plans().diff(request));
    boolean isDue =
        whole.getWouldEnactCount() == endpoints.size()
            && whole.getWouldRefuseCount() == 0
            && whole.getChangeRefusalsCount() == 0;
    return new Due(isDue ? endpoints : List.of(), whole.getHeader().getRevision());
  }

  private List<DiffPlanResponse> diff(long generation, List<String> endpoints) {
    DiffPlanRequest.Builder request =
        DiffPlanRequest.newBuilder().setGeneration(generation).addAllEndpoints(endpoints);
    List<DiffPlanResponse> pages = new ArrayList<>();
    String token = "";
    do {
      DiffPlanRequest next = request.setPage(page(token)).build();
      pages.add(unlessGone(() -> client.plans().diff(next)));
      token = pages.getLast().getNextPageToken();
    } while (!token.isEmpty());
    return pages;
  }

  private static List<String> waitingIn(DiffPlanResponse page) {
    return page.getEndpointsList().stream()
        .filter(it -> BackendWaits.hasWait(it.getRefusalsList()))
        .map(EndpointDiff::getName)
        .toList();
  }

  boolean waitsForBackends() {
    return !waits.isEmpty();
  }

  /// Previews some of the names that waited for their backends, and returns whether one of them no
  /// longer does.
  boolean hasWaitEnded() {
    try {
      return waits.nextTurn().stream()
          .anyMatch(batch ->
              diff(batch.generation(), batch.names()).stream()
                  .anyMatch(page -> waitingIn(page).size() < page.getEndpointsCount()));
    } catch (PlanGoneException _) {
      return true;
    }
  }

  @Override
  public EnactmentOutcome enact(long generation, List<String> endpoints) {
    EnactPlanRequest request =
        EnactPlanRequest.newBuilder()
            .setHeader(reason("plan " + generation))
            .setGeneration(generation)
            .addAllEndpoints(endpoints)
            .setMode(EnactMode.ENACT_MODE_INDEPENDENT)
            .build();
    return send(request);
  }

  /// A call can list only a limited number of names. For more, the request asks the store to select
  /// the same endpoints itself.
  @Override
  public EnactmentOutcome enactTogether(long generation, List<String> endpoints) {
    boolean isWhole = endpoints.size() == sealed.get(generation).getEndpointCount();
    EnactPlanRequest.Builder request =
        EnactPlanRequest.newBuilder()
            .setHeader(
                reason("plan " + generation + (isWhole ? ", whole" : ", what is left of it")))
            .setGeneration(generation)
            .setMode(EnactMode.ENACT_MODE_ATOMIC);
    if (isWhole || endpoints.size() > Limits.NAMES_PER_CALL) {
      request.setAllEndpoints(true).setWantedOnly(!isWhole);
    } else {
      request.addAllEndpoints(endpoints);
    }
    return send(request.build());
  }

  private EnactmentOutcome send(EnactPlanRequest request) {
    try {
      EnactPlanResponse response = unlessGone(() -> client.plans().enact(request));
      wrote(response.getHeader());
      noteWaits(
          request,
          response.getVerdictsList().stream().flatMap(it -> it.getRefusalsList().stream()));
      return new EnactmentOutcome.Live(response);
    } catch (RefusedException refused) {
      refused.header().ifPresent(this::wrote);
      noteWaits(request, refused.refusals().stream());
      return new EnactmentOutcome.Refused(
          refused.refusals(),
          refused.totalCount(),
          refused.header().map(ResponseHeader::getRevision).orElse(0L));
    }
  }

  private void noteWaits(EnactPlanRequest request, Stream<Refusal> refusals) {
    waits.add(
        request.getGeneration(),
        refusals.filter(BackendWaits::isWait).map(Refusal::getSubject).distinct().toList());
  }

  @Override
  public CleanUpResponse cleanUp(int keepNewest) {
    return client.cleanUp(
        CleanUpRequest.newBuilder()
            .setHeader(reason("after a pass"))
            .setKeepNewest(keepNewest)
            .build());
  }

  private static <T> T unlessGone(Supplier<T> call) {
    try {
      return call.get();
    } catch (NotFoundException forgotten) {
      throw new PlanGoneException(forgotten.getMessage());
    } catch (RefusedException refused) {
      if (refused.names("plan-cleaned") || refused.names("plan-not-found")) {
        throw new PlanGoneException(refused.getMessage());
      }
      throw refused;
    }
  }

  private static RequestHeader reason(String reason) {
    return RequestHeader.newBuilder().setReason(reason).build();
  }
}
