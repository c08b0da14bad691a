package dev.holdfast.agents.planner;

import dev.holdfast.agents.health.TargetResolver;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.client.BrokenException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.HoldfastException;
import dev.holdfast.client.InvalidInputException;
import dev.holdfast.client.NotFoundException;
import dev.holdfast.client.NotPermittedException;
import dev.holdfast.client.OverLimitException;
import dev.holdfast.client.RefusedException;
import dev.holdfast.client.ThrottledException;
import dev.holdfast.mapping.DefinitionMessages;
import dev.holdfast.mapping.EndpointMessages;
import dev.holdfast.mapping.EndpointStatusMessages;
import dev.holdfast.mapping.HeadMessages;
import dev.holdfast.mapping.Names;
import dev.holdfast.mapping.PlannerMessages;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.reports.EndpointStatus;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.Offer;
import dev.holdfast.v1.Consistency;
import dev.holdfast.v1.DefinedName;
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
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.wanted.Definition;
import io.grpc.Status;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The [PlannerStore] that calls a cluster.
public final class ClusterStore implements PlannerStore {

  /// How long a planner may add nothing to an open plan until others stop leaving the work to it.
  private static final Duration MAX_PAUSE = Duration.ofSeconds(30);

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
          found.put(owner, EndpointStatusMessages.status(owner, status));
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
                      .addAllNames(Names.texts(owners))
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

  @Override
  public Opened open(PlanOrigin origin, String reason) {
    OpenPlanRequest.Builder request =
        PlannerMessages.request(origin).setHeader(RequestHeader.newBuilder().setReason(reason));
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
        FollowDefinitionsRequest.newBuilder()
            .setPlanner(planner)
            .setPosition(position)
            .setKnowsProbeOptions(true)
            .setKnowsHostHeader(true)
            .build();
    try {
      return definitions(accepted(() -> client.planners().definitions(request)));
    } catch (BrokenException failure) {
      // While a node of an earlier release runs, the format of the store has no routing policies.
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
        () -> endpoints.stream().map(EndpointMessages::planned).iterator();
    return accepted(() -> {
      try {
        return client
            .plans()
            .seal(reason, client.plans().stage(generation, messages), HeadMessages.message(offer))
            .getHeader()
            .getRevision();
      } catch (RefusedException refusal) {
        if (refusal.names(Rule.FORMAT_NOT_YET)) {
          // Only some names use what the cluster cannot store yet, and the others need not wait.
          throw new NotAcceptedException(refusal.getMessage(), true);
        }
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
        .anyMatch(plan -> now - plan.sinceNanos() < MAX_PAUSE.toNanos());
  }

  @Override
  public Changes changes(PlannedContents files, Set<DomainName> zones) {
    return watch.changes(files.endpoints(), zones);
  }

  @Override
  public boolean report(Command.ReportPlanner report) {
    try {
      client.planners().report(PlannerMessages.request(report));
      return true;
    } catch (RefusedException refusal) {
      if (refusal.names(Rule.NO_SUCH_PLANNER)) {
        return false;
      }
      throw refusal;
    }
  }

  @Override
  public void close() {
    watch.close();
  }
}
