package dev.holdfast.server.service;

import dev.holdfast.replica.Applied;
import dev.holdfast.replica.Replica;
import dev.holdfast.server.backend.BackendService;
import dev.holdfast.server.call.Lanes;
import dev.holdfast.server.call.RequiredAccess;
import dev.holdfast.server.change.Changes;
import dev.holdfast.server.change.OutcomeService;
import dev.holdfast.server.change.Reviews;
import dev.holdfast.server.change.SecondaryLimits;
import dev.holdfast.server.cluster.BackupService;
import dev.holdfast.server.cluster.ClusterService;
import dev.holdfast.server.cluster.MembershipService;
import dev.holdfast.server.cluster.TrafficService;
import dev.holdfast.server.control.AccessService;
import dev.holdfast.server.control.ActionPreviews;
import dev.holdfast.server.control.DrainService;
import dev.holdfast.server.control.FreezeService;
import dev.holdfast.server.control.GuardService;
import dev.holdfast.server.control.OverrideService;
import dev.holdfast.server.control.RollOutService;
import dev.holdfast.server.explain.ExplainService;
import dev.holdfast.server.journal.AuditService;
import dev.holdfast.server.journal.JournalPages;
import dev.holdfast.server.journal.JournalReader;
import dev.holdfast.server.overview.OverviewService;
import dev.holdfast.server.parts.ClusterParts;
import dev.holdfast.server.parts.Controllers;
import dev.holdfast.server.parts.DnsParts;
import dev.holdfast.server.parts.NodeContext;
import dev.holdfast.server.parts.NodeParts;
import dev.holdfast.server.parts.StoreParts;
import dev.holdfast.server.plan.CleanUpService;
import dev.holdfast.server.plan.PlanService;
import dev.holdfast.server.plan.TargetService;
import dev.holdfast.server.planner.PlannerService;
import dev.holdfast.server.planner.RetirementService;
import dev.holdfast.server.planner.SourceService;
import dev.holdfast.server.read.Reads;
import dev.holdfast.server.read.ResponseHeaders;
import dev.holdfast.server.read.WatchStarter;
import dev.holdfast.server.refresh.ConditionService;
import dev.holdfast.server.signing.ExternalParents;
import dev.holdfast.server.signing.KeyEncryption;
import dev.holdfast.server.signing.SigningService;
import dev.holdfast.server.zone.RecordSetService;
import dev.holdfast.server.zone.ZoneService;
import dev.holdfast.v1.ClusterServiceGrpc;
import dev.holdfast.v1.OverviewServiceGrpc;
import dev.holdfast.v1.PlanServiceGrpc;
import dev.holdfast.v1.SourceServiceGrpc;
import io.grpc.BindableService;
import io.grpc.MethodDescriptor;
import io.grpc.health.v1.HealthGrpc;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// All services of a node.
public final class Services {

  /// Half of the interval that the API promises, so that a bookmark is never late.
  private static final Duration BOOKMARK_INTERVAL = Duration.ofSeconds(5);

  private final List<BindableService> all;
  private final Reads reads;

  private Services(List<BindableService> all, Reads reads) {
    this.all = all;
    this.reads = reads;
  }

  /// @param answersDns whether the node is ready to answer queries
  public static Services on(NodeParts node, BooleanSupplier answersDns) {
    NodeContext context = node.context();
    StoreParts store = node.store();
    Controllers controllers = node.controllers();
    ClusterParts cluster = node.cluster();
    DnsParts dns = node.dns();
    Replica replica = node.replica();
    ResponseHeaders headers = new ResponseHeaders(replica);
    Changes changes =
        new Changes(
            replica,
            headers,
            new Reviews(
                new SecondaryLimits(dns.secondaries()::secondaries),
                dns.geoIp(),
                () -> context.dnsClients().internalNetworks(),
                () -> context.dnsClients().privateZones()),
            context.calls()::refused);
    Reads reads = new Reads(replica, cluster.peers(), store.changes());
    WatchStarter watches =
        new WatchStarter(replica, reads, store.changes(), store.watches(), BOOKMARK_INTERVAL);
    Collection<String> enactors = new ConcurrentLinkedQueue<>();
    ClusterService status = new ClusterService(reads, statusParts(node), enactors);
    KeyEncryption encryption = new KeyEncryption(dns.keys()::secret, cluster::askMembers);
    JournalPages journal =
        new JournalReader(
            store.journal(),
            () ->
                AuditService.otherMembers(
                    replica.standing().node(), cluster.members().get(), cluster.peers()));
    return new Services(
        List.of(
            new ZoneService(
                changes, reads, headers, dns.secondaries(), dns.exposedCopies()::secondaries),
            new SigningService(
                changes,
                reads,
                headers,
                encryption,
                new ExternalParents(context.config().keys().resolver())),
            new RecordSetService(changes, reads, headers, watches, dns.geoIp()),
            new PlanService(changes, reads, headers, watches, enactors, controllers.waiting()),
            new OverviewService(
                reads,
                headers,
                overviewParts(node),
                status,
                new ActionPreviews(changes, reads, headers)),
            new CleanUpService(changes),
            new OverrideService(changes, reads, headers),
            new FreezeService(changes, reads, headers),
            new DrainService(
                changes,
                reads,
                headers,
                replica,
                store.audit(),
                controllers.waiting(),
                dns.privateZones()::views,
                BOOKMARK_INTERVAL),
            new ConditionService(reads, headers, controllers.refresher()),
            new TrafficService(dns.traffic(), replica, cluster.members(), cluster.peers()),
            new ExplainService(
                reads,
                headers,
                journal,
                dns.geoIp(),
                context::dnsClients,
                context.config().dns().transfers().catalog(),
                answersDns),
            new RollOutService(changes, reads, headers),
            new RetirementService(changes, reads, headers),
            new SourceService(changes, reads, headers, controllers.waiting()),
            new GuardService(changes, reads, headers),
            new TargetService(changes, reads, headers, context.calls()::targetAnswered),
            new BackendService(changes, reads, headers, store.backends()),
            new PlannerService(
                changes, reads, headers, controllers.waiting(), controllers.refresher()),
            new AuditService(replica, reads, headers, store.audit(), journal, BOOKMARK_INTERVAL),
            new BackupService(
                changes,
                reads,
                headers,
                context.config().cluster(),
                context.version(),
                InstantSource.system()),
            new MembershipService(replica, cluster.members(), context.calls()::refused),
            new AccessService(changes, reads, headers, encryption),
            new OutcomeService(reads, headers),
            status),
        reads);
  }

  private static ClusterService.NodeParts statusParts(NodeParts node) {
    return new ClusterService.NodeParts(
        node.replica(),
        node.cluster().members(),
        node.dns().keys()::secret,
        node.context().version(),
        node.context().commit(),
        node.store().journal(),
        node.cluster().journalCopy(),
        node.dns().privateZones(),
        node.context().running(),
        node.context()::dnsClients,
        node.dns().updates(),
        node.dns().secondaries()::secondaries,
        node.dns().queries()::repliesByRcode,
        node.cluster().expiries(),
        node.controllers().drift(),
        node.dns().queries()::repliesByZone);
  }

  private static OverviewService.NodeParts overviewParts(NodeParts node) {
    return new OverviewService.NodeParts(
        node.cluster().expiries(),
        node.cluster()::askMembers,
        node.controllers().refresher(),
        node.controllers().waiting(),
        node.store().lostPlanners());
  }

  public List<BindableService> all() {
    return all;
  }

  /// Completes once this node has applied everything that was acknowledged before the call; fails
  /// if it cannot find out.
  public CompletableFuture<Applied> upToDate() {
    return reads.upToDate();
  }

  /// The lanes of all methods.
  public static Lanes lanes() {
    return new Lanes(changingMethods(), fastMethods());
  }

  /// The access that each method requires, by the method's full name.
  public static Map<String, RequiredAccess> needs() {
    return MethodAccess.all();
  }

  static Set<String> changingMethods() {
    return names(
        Stream.of(
            ZoneService.CHANGING,
            SigningService.CHANGING,
            RecordSetService.CHANGING,
            PlanService.CHANGING,
            CleanUpService.CHANGING,
            BackupService.CHANGING,
            FreezeService.CHANGING,
            DrainService.CHANGING,
            RollOutService.CHANGING,
            GuardService.CHANGING,
            RetirementService.CHANGING,
            SourceService.CHANGING,
            OverrideService.CHANGING,
            TargetService.CHANGING,
            BackendService.CHANGING,
            PlannerService.CHANGING,
            AccessService.CHANGING,
            MembershipService.CHANGING));
  }

  private static Set<String> fastMethods() {
    return names(
        Stream.of(
            FreezeService.CHANGING,
            DrainService.CHANGING,
            RollOutService.CHANGING,
            OverrideService.CHANGING,
            AccessService.CHANGING,
            MembershipService.CHANGING,
            List.of(
                PlanServiceGrpc.getRollBackMethod(),
                SourceServiceGrpc.getAcceptVersionsMethod(),
                SourceServiceGrpc.getSetSourceBranchMethod(),
                ClusterServiceGrpc.getStatusMethod(),
                OverviewServiceGrpc.getGetOverviewMethod(),
                ClusterServiceGrpc.getConfirmMethod(),
                HealthGrpc.getCheckMethod())));
  }

  private static Set<String> names(Stream<List<MethodDescriptor<?, ?>>> methods) {
    return methods
        .flatMap(List::stream)
        .map(MethodDescriptor::getFullMethodName)
        .collect(Collectors.toUnmodifiableSet());
  }
}
