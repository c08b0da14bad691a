package dev.holdfast.agents.planner;

import dev.holdfast.agents.health.TargetResolver;
import dev.holdfast.agents.planfile.contents.DefinitionMessages;
import dev.holdfast.agents.planfile.contents.EndpointMessages;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.contents.PoolMessages;
import dev.holdfast.client.BrokenException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.HoldfastException;
import dev.holdfast.client.InvalidInputException;
import dev.holdfast.client.NotFoundException;
import dev.holdfast.client.NotPermittedException;
import dev.holdfast.client.OverLimitException;
import dev.holdfast.client.RefusedException;
import dev.holdfast.client.ThrottledException;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.drift.Drift;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.reports.EndpointStatus;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.source.Offer;
import dev.holdfast.v1.Consistency;
import dev.holdfast.v1.DefinedName;
import dev.holdfast.v1.DriftCause;
import dev.holdfast.v1.FollowDefinitionsRequest;
import dev.holdfast.v1.FollowDefinitionsResponse;
import dev.holdfast.v1.GetPlanRequest;
import dev.holdfast.v1.InspectEndpointsRequest;
import dev.holdfast.v1.InspectEndpointsResponse;
import dev.holdfast.v1.ListPlansRequest;
import dev.holdfast.v1.OpenPlanRequest;
import dev.holdfast.v1.OpenPlanResponse;
import dev.holdfast.v1.Plan;
import dev.holdfast.v1.PlanSource;
import dev.holdfast.v1.PlanState;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.ReadOptions;
import dev.holdfast.v1.ReportPlannerRequest;
import dev.holdfast.v1.ReportedDrift;
import dev.holdfast.v1.ReportedZone;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.WaitingPlan;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Intent;
import io.grpc.Status;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The [PlannerStore] that calls a cluster.
public final class ClusterStore implements PlannerStore {

  /// How long a planner may add nothing to an open plan until others stop leaving the work to it.
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

  private static final Logger log = LoggerFactory.getLogger(ClusterStore.class);

  private final HoldfastClient client;
  private final StoreWatch watch;

  private volatile boolean storesSources;

  /// By generation, how far the open plans of other planners were when they last grew.
  private final Map<Long, Progress> progress = new HashMap<>();

  private record Progress(long endpoints, long sinceNanos) {}

  public ClusterStore(HoldfastClient client) {
    this.client = client;
    this.watch = new StoreWatch(client);
  }

  /// Resolves names in this store, and at `resolvers` if they are outside it.
  static TargetResolver resolver(HoldfastClient client, List<InetSocketAddress> resolvers) {
    ClusterStore store = new ClusterStore(client);
    return new TargetResolver(
        names -> {
          try {
            return store.inspect(names, 0);
          } catch (HoldfastException | NotAcceptedException failed) {
            throw new IOException("the store cannot be read. " + failed.getMessage(), failed);
          }
        },
        resolvers);
  }

  @Override
  public long revision() {
    return inspect(List.of(DomainName.ROOT), ReadOptions.getDefaultInstance())
        .getHeader()
        .getRevision();
  }

  @Override
  public Map<DomainName, EndpointStatus> inspect(List<DomainName> owners, long revision) {
    ReadOptions read =
        revision == 0
            ? ReadOptions.getDefaultInstance()
            : ReadOptions.newBuilder()
                .setConsistency(Consistency.CONSISTENCY_LOCAL)
                .setMinRevision(revision)
                .build();
    Map<DomainName, EndpointStatus> found = new HashMap<>();
    int done = 0;
    while (done < owners.size()) {
      InspectEndpointsResponse response = inspect(owners.subList(done, owners.size()), read);

      for (var status : response.getEndpointsList()) {
        DomainName owner = owners.get(done++);
        if (!status.getNotPermitted()) {
          found.put(owner, status(owner, status));
        }
      }
    }
    return found;
  }

  private InspectEndpointsResponse inspect(List<DomainName> owners, ReadOptions read) {
    try {
      InspectEndpointsResponse response =
          client
              .planners()
              .inspect(
                  InspectEndpointsRequest.newBuilder()
                      .addAllNames(texts(owners))
                      .setRead(read)
                      .setWithDefinitions(true)
                      .build());
      // A format is never lowered, but a node may be behind.
      if (response.getStoresSources()) {
        storesSources = true;
      }
      return response;
    } catch (BrokenException failure) {
      if (failure.code() == Status.Code.UNIMPLEMENTED) {
        throw new NotAcceptedException(
            "A node runs an older release than this planner. Upgrade all nodes before the planners.",
            false);
      }
      throw failure;
    }
  }

  private static EndpointStatus status(DomainName owner, dev.holdfast.v1.EndpointStatus status) {
    FilesVersion files = files(status.getFilesVersion(), status.getPlannedBySource());
    Provenance provenance =
        status.hasFilesVersion() ? new Provenance.Planned(files) : Provenance.UNKNOWN;
    if (status.getInDoubt()) {
      // The name gets a plan in any case, so only the store needs the types.
      provenance = new Provenance.InDoubt(List.of());
    } else if (status.hasByHand()) {
      RecordSets planned = EndpointMessages.contents(status.getByHand().getPlannedList());
      provenance =
          new Provenance.ByHand(
              files,
              planned,
              types(status.getByHand().getTypesList()),
              DefinitionMessages.definition(status.getByHand().getDefinition()));
    }
    return new EndpointStatus(
        owner,
        status.getGeneration(),
        status.getRevision(),
        EndpointMessages.contents(status.getRecordSetsList()),
        provenance,
        status.hasWaiting() ? Optional.of(waiting(status.getWaiting())) : Optional.empty(),
        status.getRemovableAddresses(),
        types(status.getTypesOwnedByNodesList()),
        status.getApex(),
        PoolMessages.pools(status.getPoolsList()),
        status.getLeastAddresses(),
        status.hasZoneLabelCount()
            ? Optional.of(owner.plain().ancestor(status.getZoneLabelCount()))
            : Optional.empty(),
        status.getStaged(),
        PoolMessages.pools(status.getRestorablePoolsList()),
        DefinitionMessages.definition(status.getDefinition()),
        status.getCountsPlans(),
        status.getSource(),
        VersionMessages.instant(status.getEditedAt()));
  }

  private static EndpointStatus.Waiting waiting(WaitingPlan plan) {
    boolean isHealth = plan.getSource() == PlanSource.PLAN_SOURCE_HEALTH;
    return new EndpointStatus.Waiting(
        plan.getGeneration(),
        plan.getOpenedRevision(),
        new PlanOrigin(
            isHealth ? PlanOrigin.Source.HEALTH : PlanOrigin.Source.FILES,
            plan.getPlanner(),
            files(plan.getFilesVersion(), plan.hasFiles()),
            plan.getKeepsHandEdits(),
            plan.getStatesDefinitions(),
            Optional.of(plan.getFiles()).filter(_ -> plan.hasFiles()).map(VersionMessages::files)),
        EndpointMessages.contents(plan.getRecordSetsList()),
        PoolMessages.pools(plan.getPoolsList()),
        plan.getHeld(),
        new Intent(
            DefinitionMessages.definition(plan.getDefinition()),
            types(plan.getKeptTypesList()),
            plan.getEndsHandEdit()));
  }

  private static FilesVersion files(dev.holdfast.v1.FilesVersion version, boolean hasSource) {
    return new FilesVersion(version.getDigest(), version.getSinceRevision(), hasSource);
  }

  private static List<RecordType> types(List<String> types) {
    return types.isEmpty() ? List.of() : types.stream().map(TypeText::parse).toList();
  }

  static List<String> texts(List<DomainName> names) {
    return names.stream().map(DomainName::toString).toList();
  }

  @Override
  public Opened open(PlanOrigin origin, String reason) {
    OpenPlanRequest.Builder request =
        OpenPlanRequest.newBuilder()
            .setHeader(RequestHeader.newBuilder().setReason(reason))
            .setSource(
                switch (origin.source()) {
                  case FILES -> PlanSource.PLAN_SOURCE_FILES;
                  case HEALTH -> PlanSource.PLAN_SOURCE_HEALTH;
                  case OTHER -> PlanSource.PLAN_SOURCE_OTHER;
                })
            .setPlanner(origin.planner())
            .setFilesVersion(
                dev.holdfast.v1.FilesVersion.newBuilder()
                    .setDigest(origin.files().digest())
                    .setSinceRevision(origin.files().since()))
            .setStatesDefinitions(origin.statesDefinitions());
    origin.sourceFiles().map(VersionMessages::message).ifPresent(request::setFiles);
    OpenPlanResponse opened = accepted(() -> client.plans().open(request.build()));
    return new Opened(opened.getGeneration(), opened.getHeader().getRevision());
  }

  @Override
  public boolean storesSources() {
    return storesSources;
  }

  @Override
  public Definitions definitions(String planner, String position) {
    var request =
        FollowDefinitionsRequest.newBuilder().setPlanner(planner).setPosition(position).build();
    try {
      return definitions(accepted(() -> client.planners().definitions(request)));
    } catch (BrokenException failure) {
      // While a node of an earlier release runs, the format of the store has no definitions.
      if (failure.code() == Status.Code.UNIMPLEMENTED) {
        return new Definitions(List.of(), List.of(), "", false, false, OptionalLong.empty());
      }
      throw failure;
    }
  }

  private static Definitions definitions(FollowDefinitionsResponse response) {
    List<Definition> all =
        response.getDefinitionsList().stream().map(DefinitionMessages::definition).toList();
    List<Defined> names = new ArrayList<>();
    for (DefinedName name : response.getNamesList()) {
      DomainName owner = DomainName.ofEndpoint(name.getName());
      names.add(
          new Defined(
              owner,
              owner.plain().ancestor(name.getZoneLabelCount()),
              name.getDefinitionsList().stream().map(all::get).toList()));
    }
    return new Definitions(
        names,
        response.getReportedZonesList().stream().map(DomainName::of).toList(),
        response.getPosition(),
        response.getFromStart(),
        response.getMore(),
        OptionalLong.of(response.getHeader().getRevision()));
  }

  @Override
  public SourceStore sources() {
    return new ClusterSources(client);
  }

  @Override
  public long seal(long generation, List<Command.Desired> endpoints, String reason, Offer offer) {
    Iterable<PlannedEndpoint> messages =
        () -> endpoints.stream().map(DefinitionMessages::planned).iterator();
    return accepted(() -> {
      try {
        return client
            .plans()
            .seal(
                reason, client.plans().stage(generation, messages), VersionMessages.message(offer))
            .getHeader()
            .getRevision();
      } catch (RefusedException refusal) {
        throw refusal.names(Rule.STALE_FILES) || refusal.names(Rule.OTHER_SOURCE)
            ? new OvertakenException(refusal.getMessage())
            : refusal;
      }
    });
  }

  @Override
  public void abandon(long generation, String reason) {
    accepted(() -> client.plans().abandon(generation, reason));
  }

  /// A refusal concerns only one plan, so it becomes another exception than a failure of the store.
  static <T> T accepted(Supplier<T> call) {
    try {
      return call.get();
    } catch (InvalidInputException | NotPermittedException ofNames) {
      throw new NotAcceptedException(ofNames.getMessage(), true);
    } catch (RefusedException refusal) {
      throw new NotAcceptedException(refusal.getMessage(), refusal.names(Rule.PLAN_SIZE));
    } catch (OverLimitException | ThrottledException | NotFoundException refusal) {
      throw new NotAcceptedException(refusal.getMessage(), false);
    }
  }

  @Override
  public Set<DomainName> waitingFor(String planner) {
    Set<DomainName> names = new HashSet<>();
    for (Plan plan : plans(PlanState.PLAN_STATE_SEALED).toList()) {
      if (plan.getPlanner().equals(planner)) {
        GetPlanRequest request =
            GetPlanRequest.newBuilder()
                .setGeneration(plan.getGeneration())
                .setNamesOnly(true)
                .setWaitingOnly(true)
                .build();
        try {
          client
              .plans()
              .contents(request)
              .forEach(endpoint -> names.add(DomainName.ofEndpoint(endpoint.getName())));
        } catch (NotFoundException | RefusedException | NotPermittedException unread) {
          log.info("Plan {} is left as it is. {}", plan.getGeneration(), unread.getMessage());
        }
      }
    }
    return names;
  }

  private Stream<Plan> plans(PlanState state) {
    return client.plans().list(ListPlansRequest.newBuilder().addStates(state).build());
  }

  @Override
  public boolean isWriting(long digest, long before) {
    long now = System.nanoTime();
    Map<Long, Progress> earlier = Map.copyOf(progress);
    progress.clear();
    plans(PlanState.PLAN_STATE_OPEN)
        .filter(plan -> plan.getSource() == PlanSource.PLAN_SOURCE_FILES)
        .filter(plan -> plan.getFilesVersion().getDigest() == digest)
        .filter(plan -> plan.getGeneration() < before)
        .forEach(plan -> {
          Progress last = earlier.get(plan.getGeneration());
          boolean hasGrown = last == null || last.endpoints() != plan.getEndpointCount();
          progress.put(
              plan.getGeneration(), hasGrown ? new Progress(plan.getEndpointCount(), now) : last);
        });
    return progress.values().stream()
        .anyMatch(plan -> now - plan.sinceNanos() < LONGEST_PAUSE.toNanos());
  }

  @Override
  public Changes changes(PlannedContents files, Set<DomainName> zones) {
    return watch.changes(files.endpoints(), zones);
  }

  @Override
  public boolean report(Command.ReportPlanner report) {
    ReportPlannerRequest.Builder request =
        ReportPlannerRequest.newBuilder()
            .setPlanner(report.planner())
            .setPart(report.isPart())
            .setTrouble(report.summary().trouble())
            .setUnlistedCount(report.summary().unlisted())
            .setMissedCount(report.summary().missed())
            .setKnowsSources(report.summary().knowsSources())
            .addAllZonesGone(texts(report.zonesGone()))
            .addAllResolved(texts(report.resolved()));
    for (Command.ReportedZone zone : report.zones()) {
      request.addZones(
          ReportedZone.newBuilder().setName(zone.zone().toString()).setProblem(zone.problem()));
    }
    for (Command.ReportedDrift name : report.drifts()) {
      request.addDrifts(
          ReportedDrift.newBuilder()
              .setName(name.owner().toString())
              .setCause(cause(name.drift().cause()))
              .setDetail(name.drift().detail()));
    }
    try {
      client.planners().report(request.build());
      return true;
    } catch (RefusedException refusal) {
      if (refusal.names(Rule.NO_SUCH_PLANNER)) {
        return false;
      }
      throw refusal;
    }
  }

  private static DriftCause cause(Drift.Cause cause) {
    return switch (cause) {
      case CHANGED_BY_HAND -> DriftCause.DRIFT_CAUSE_CHANGED_BY_HAND;
      case NEWER_FILES -> DriftCause.DRIFT_CAUSE_NEWER_FILES;
      case HEALTH_UNKNOWN -> DriftCause.DRIFT_CAUSE_HEALTH_UNKNOWN;
      case REMOVAL_LIMITED -> DriftCause.DRIFT_CAUSE_REMOVAL_LIMITED;
      case FILE_ERROR -> DriftCause.DRIFT_CAUSE_FILE_ERROR;
      case NOT_PROPOSED -> DriftCause.DRIFT_CAUSE_NOT_PROPOSED;
      case LOOKUP_FAILED -> DriftCause.DRIFT_CAUSE_LOOKUP_FAILED;
    };
  }

  @Override
  public void close() {
    watch.close();
  }
}
