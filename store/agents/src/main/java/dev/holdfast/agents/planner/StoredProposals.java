package dev.holdfast.agents.planner;

import dev.holdfast.agents.planfile.Delegations;
import dev.holdfast.agents.planfile.EndpointMessages;
import dev.holdfast.agents.planfile.PlannedContents;
import dev.holdfast.client.BrokenException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.InvalidInputException;
import dev.holdfast.client.OverLimitException;
import dev.holdfast.client.RefusedException;
import dev.holdfast.client.ThrottledException;
import dev.holdfast.protocol.Rule;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.v1.BackendReport;
import dev.holdfast.v1.Consistency;
import dev.holdfast.v1.ListPlansRequest;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.Plan;
import dev.holdfast.v1.PlanState;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.ReadOptions;
import dev.holdfast.v1.ReportBackendsRequest;
import dev.holdfast.v1.ReportBackendsResponse;
import io.grpc.Status;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// [Proposals] that calls a cluster.
///
/// Used by one planner, since it keeps what it has read of the store. A second thread may report
/// backends.
public final class StoredProposals implements Proposals {

  /// The refusal until every node of the cluster has been upgraded.
  private static final String FORMAT_NOT_YET = "format-not-yet";

  /// How long after a report its revision stands for the present.
  private static final Duration RECENT = Duration.ofMillis(250);

  private final HoldfastClient client;
  private final String caller;
  private final String planner;
  private final LiveChanges live;
  private final OtherPlansReader plans;
  private final Delegations delegations = new Delegations();
  private volatile long reportedRevision;
  private volatile long recentUntilNanos = System.nanoTime();

  /// How long a planner may add nothing to an open plan until others stop waiting for it.
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

  /// @param caller the name the client calls under, by which a planner knows its own plans
  /// @param planner the name in its reports of backends, which no other planner has
  public StoredProposals(HoldfastClient client, String caller, String planner) {
    this(client, caller, planner, LONGEST_PAUSE);
  }

  StoredProposals(HoldfastClient client, String caller, String planner, Duration longestPause) {
    this.client = client;
    this.caller = caller;
    this.planner = planner;
    this.live = new LiveChanges(client);
    this.plans = new OtherPlansReader(client, longestPause);
  }

  /// A planner that reports under the name of the caller.
  public StoredProposals(HoldfastClient client, String caller) {
    this(client, caller, caller);
  }

  @Override
  public Optional<Digest> lastSealed() {
    return lastPlan().map(StoredProposals::digest);
  }

  /// Earlier releases made plans of all endpoints, without a version. Record sets that the files
  /// leave as they are live count as such a plan has them, so that a later change of them by hand
  /// makes no new plan, which could undo others.
  @Override
  public boolean hasSealed(PlannedContents contents, String version) {
    return lastPlan()
        .filter(plan ->
            plan.getReason().endsWith(version)
                || digest(plan).equals(completedAsIn(plan, contents).digest()))
        .isPresent();
  }

  @Override
  public PlannedContents besideZones(PlannedContents files) {
    return KeptRecordSets.besideZones(client, files, delegations.toOtherZones(files));
  }

  @Override
  public List<StoredContents> changes(PlannedContents files, boolean all) {
    return live.next(files.endpoints(), all);
  }

  @Override
  public void stopWatching() {
    live.close();
  }

  @Override
  public List<StoredContents> live(Collection<DomainName> owners) {
    return live(owners, ReadOptions.getDefaultInstance());
  }

  private List<StoredContents> live(Collection<DomainName> owners, ReadOptions read) {
    Map<DomainName, Long> generations = new HashMap<>();
    Map<DomainName, RecordSets> contents = new HashMap<>();
    for (LiveEndpoint endpoint : KeptRecordSets.endpoints(client, owners, read)) {
      DomainName owner = DomainName.ofEndpoint(endpoint.getName());
      generations.put(owner, endpoint.getGeneration());
      contents.put(owner, EndpointMessages.contents(endpoint.getRecordSetsList()));
    }
    return owners.stream()
        .map(owner ->
            new StoredContents(
                owner,
                generations.getOrDefault(owner, 0L),
                contents.getOrDefault(owner, RecordSets.NONE),
                true))
        .toList();
  }

  @Override
  public OtherPlans otherPlans(
      PlannedContents files, Supplier<PlannedContents> expected, long generation)
      throws IOException {
    return plans.look(files, expected, generation);
  }

  @Override
  public boolean isSealed(long generation) {
    return plans.isSealed(generation);
  }

  @Override
  public boolean isPlan(long generation) {
    return client.plans().find(generation).isPresent();
  }

  private PlannedContents completedAsIn(Plan plan, PlannedContents contents) {
    try {
      return KeptRecordSets.completeFromPlan(client, plan.getGeneration(), contents);
    } catch (RefusedException other) {
      // It names other endpoints than the files, or was cleaned.
      return KeptRecordSets.complete(client, contents);
    }
  }

  private static Digest digest(Plan plan) {
    return Digest.of(plan.getDigest().toByteArray());
  }

  private Optional<Plan> lastPlan() {
    ListPlansRequest request =
        ListPlansRequest.newBuilder()
            .addStates(PlanState.PLAN_STATE_SEALED)
            .addStates(PlanState.PLAN_STATE_CLEANED)
            .build();
    return client
        .plans()
        .list(request)
        .filter(plan -> plan.getAuthor().equals(caller) && plan.hasSealedAt())
        .findFirst();
  }

  @Override
  public Optional<Map<DomainName, RecordSets>> undone(Plan plan, PlannedContents contents) {
    return KeptRecordSets.undone(client, plan, contents);
  }

  @Override
  public GuardedRemovals.Limited withinGuards(PlannedContents contents) {
    return GuardedRemovals.limit(client, recent(), contents);
  }

  @Override
  public Replaced replaced(long generation, PlannedContents contents, String version) {
    List<StoredContents> newer =
        live(contents.endpoints().keySet(), recent()).stream()
            .filter(endpoint -> endpoint.generation() > generation)
            .toList();
    if (newer.isEmpty()) {
      return Replaced.NO;
    }
    StoredEndpoints endpoints = new StoredEndpoints();
    endpoints.add(newer);
    if (contents.endpoints().keySet().stream().allMatch(owner -> endpoints.has(owner, contents))) {
      return Replaced.BY_SAME;
    }
    return client
        .plans()
        .find(endpoints.newest())
        .map(Plan::getReason)
        .filter(reason -> reason.contains(FilesVersion.PREFIX) && !reason.endsWith(version))
        .map(_ -> Replaced.BY_OTHER_FILES)
        .orElse(Replaced.NO);
  }

  /// A cluster with nodes of an older release takes no reports; this planner's own results hold
  /// then.
  @Override
  public Agreement reportBackends(List<BackendReport> backends, boolean unchanged) {
    ReportBackendsRequest.Builder request = ReportBackendsRequest.newBuilder().setPlanner(planner);
    try {
      return report(unchanged ? request.setUnchanged(true) : request.addAllBackends(backends));
    } catch (RefusedException refusal) {
      if (refusal.names(Rule.NO_BACKEND_REPORT)) {
        return reportBackends(backends, false);
      }
      if (refusal.names(FORMAT_NOT_YET)) {
        return Proposals.super.reportBackends(backends, unchanged);
      }
      throw refusal;
    } catch (BrokenException failure) {
      if (failure.code() == Status.Code.UNIMPLEMENTED) {
        return Proposals.super.reportBackends(backends, unchanged);
      }
      throw failure;
    }
  }

  private Agreement report(ReportBackendsRequest.Builder request) {
    ReportBackendsResponse response = client.backends().report(request.build());
    reportedRevision = response.getHeader().getRevision();
    recentUntilNanos = System.nanoTime() + RECENT.toNanos();
    return new Agreement(Set.copyOf(response.getDownList()), response.getWeightsMap());
  }

  /// For reads that only prepare a plan of health checks: the store checks guards and generations
  /// itself. Right after a report, any node that has its revision is recent enough. A confirmed
  /// read would delay the fail-over as much as a write.
  private ReadOptions recent() {
    return System.nanoTime() - recentUntilNanos >= 0
        ? ReadOptions.getDefaultInstance()
        : ReadOptions.newBuilder()
            .setConsistency(Consistency.CONSISTENCY_LOCAL)
            .setMinRevision(reportedRevision)
            .build();
  }

  @Override
  public Plan propose(String reason, Source source) throws IOException {
    try {
      Plan plan =
          client.plans().submitWithGeneration(reason, generation -> read(source, generation));
      plans.addOwn(plan.getGeneration());
      return plan;
    } catch (UncheckedIOException unreadable) {
      throw unreadable.getCause();
    } catch (RefusedException gone) {
      if (gone.names(Rule.PLAN_CLEANED) || gone.names(Rule.PLAN_NOT_FOUND)) {
        // Given up while it was written. The next look makes another.
        throw gone;
      }
      throw new ProposalRefusedException(gone.getMessage());
    } catch (InvalidInputException refused) {
      throw new ProposalRefusedException(refused.getMessage());
    } catch (ThrottledException | OverLimitException full) {
      if (full.retryAfter().isPresent()) {
        throw full;
      }
      throw new ProposalRefusedException(full.getMessage());
    }
  }

  private Iterable<PlannedEndpoint> read(Source source, long generation) {
    try {
      return KeptRecordSets.complete(client, source.read(generation)).messages();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
