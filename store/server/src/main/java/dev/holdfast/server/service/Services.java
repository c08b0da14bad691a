package dev.holdfast.server.service;

import dev.holdfast.dns.signer.ClusterSecret;
import dev.holdfast.dns.subnet.GeoIpTable;
import dev.holdfast.dns.traffic.TrafficLists;
import dev.holdfast.dns.transfer.Secondary;
import dev.holdfast.record.DomainName;
import dev.holdfast.replica.Applied;
import dev.holdfast.replica.Replica;
import dev.holdfast.replica.membership.Configuration;
import dev.holdfast.server.backend.BackendHistory;
import dev.holdfast.server.backend.BackendService;
import dev.holdfast.server.call.Lanes;
import dev.holdfast.server.call.MemberReports;
import dev.holdfast.server.call.Peers;
import dev.holdfast.server.call.RequiredAccess;
import dev.holdfast.server.change.Changes;
import dev.holdfast.server.change.OutcomeService;
import dev.holdfast.server.change.Reviews;
import dev.holdfast.server.change.SecondaryLimits;
import dev.holdfast.server.cluster.BackupService;
import dev.holdfast.server.cluster.ClusterService;
import dev.holdfast.server.cluster.MembershipService;
import dev.holdfast.server.cluster.TrafficService;
import dev.holdfast.server.config.DnsClients;
import dev.holdfast.server.config.HostPort;
import dev.holdfast.server.control.AccessService;
import dev.holdfast.server.control.ActionPreviews;
import dev.holdfast.server.control.DrainService;
import dev.holdfast.server.control.FreezeService;
import dev.holdfast.server.control.GuardService;
import dev.holdfast.server.control.OverrideService;
import dev.holdfast.server.control.RollOutService;
import dev.holdfast.server.drift.DriftMonitor;
import dev.holdfast.server.drift.WaitingNames;
import dev.holdfast.server.expiry.ExpiryMonitor;
import dev.holdfast.server.explain.ExplainService;
import dev.holdfast.server.journal.AuditService;
import dev.holdfast.server.journal.Journal;
import dev.holdfast.server.journal.JournalCopy;
import dev.holdfast.server.journal.JournalPages;
import dev.holdfast.server.journal.JournalReader;
import dev.holdfast.server.overview.LostPlanners;
import dev.holdfast.server.overview.OverviewService;
import dev.holdfast.server.plan.CleanUpService;
import dev.holdfast.server.plan.PlanService;
import dev.holdfast.server.plan.TargetService;
import dev.holdfast.server.planner.PlannerService;
import dev.holdfast.server.planner.RetirementService;
import dev.holdfast.server.planner.SourceService;
import dev.holdfast.server.privatezone.PrivateZoneMonitor;
import dev.holdfast.server.read.Reads;
import dev.holdfast.server.read.ResponseHeaders;
import dev.holdfast.server.read.WatchStarter;
import dev.holdfast.server.refresh.ConditionService;
import dev.holdfast.server.refresh.Refresher;
import dev.holdfast.server.reload.RunningConfig;
import dev.holdfast.server.signing.ExternalParents;
import dev.holdfast.server.signing.KeyEncryption;
import dev.holdfast.server.signing.SigningService;
import dev.holdfast.server.update.UpdateReports;
import dev.holdfast.server.watch.AuditSignal;
import dev.holdfast.server.watch.RecentChanges;
import dev.holdfast.server.watch.WatchRegistry;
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
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// All services of a node.
public final class Services {

  private final List<BindableService> all;
  private final Reads reads;

  private Services(List<BindableService> all, Reads reads) {
    this.all = all;
    this.reads = reads;
  }

  /// The parts of the node that the services use.
  ///
  /// @param resolver finds the servers of parent zones
  /// @param cluster the cluster's name
  /// @param members returns the current members
  /// @param version the version of this software
  /// @param commit the commit of its sources
  /// @param bookmarkInterval how long a watch may be silent
  /// @param refusedRules receives the rule of every refusal
  /// @param targetDelays receives how long an external provider took to answer with a change
  /// @param dnsReplies of this node since its start, by response code
  public record Dependencies(
      Replica replica,
      Peers peers,
      RecentChanges changes,
      WatchRegistry watches,
      AuditSignal audit,
      Journal journal,
      JournalCopy journalCopy,
      BackendHistory backends,
      LostPlanners lostPlanners,
      UpdateReports updates,
      WaitingNames waiting,
      DriftMonitor drift,
      ExpiryMonitor expiries,
      Refresher refresher,
      Supplier<List<Secondary>> secondaries,
      Supplier<List<Secondary>> exposedCopies,
      Optional<HostPort> resolver,
      String cluster,
      Supplier<Configuration> members,
      String version,
      String commit,
      Duration bookmarkInterval,
      Consumer<String> refusedRules,
      BiConsumer<String, Duration> targetDelays,
      Supplier<Map<String, Long>> dnsReplies,
      Supplier<Map<Optional<DomainName>, Map<String, Long>>> zoneReplies,
      Optional<TrafficLists> traffic,
      BooleanSupplier answersDns,
      Optional<DomainName> catalog,
      PrivateZoneMonitor privateZones,
      RunningConfig config,
      Supplier<ClusterSecret> secret,
      Supplier<GeoIpTable> places,
      Supplier<DnsClients> clients) {

    /// Asks all members for their status.
    public MemberReports askMembers() {
      return MemberReports.ask(members.get().members().keySet(), peers);
    }
  }

  public static Services on(Dependencies node) {
    Replica replica = node.replica();
    ResponseHeaders headers = new ResponseHeaders(replica);
    Changes changes =
        new Changes(
            replica,
            headers,
            new Reviews(
                new SecondaryLimits(node.secondaries()),
                node.places(),
                () -> node.clients().get().internalNetworks(),
                () -> node.clients().get().privateZones()),
            node.refusedRules());
    Reads reads = new Reads(replica, node.peers(), node.changes());
    WatchStarter watches =
        new WatchStarter(replica, reads, node.changes(), node.watches(), node.bookmarkInterval());
    Collection<String> enactors = new ConcurrentLinkedQueue<>();
    ClusterService cluster = new ClusterService(reads, statusParts(node), enactors);
    KeyEncryption encryption = new KeyEncryption(node.secret(), node::askMembers);
    JournalPages journal =
        new JournalReader(
            node.journal(),
            () ->
                AuditService.otherMembers(
                    replica.standing().node(), node.members().get(), node.peers()));
    return new Services(
        List.of(
            new ZoneService(changes, reads, headers, node.secondaries(), node.exposedCopies()),
            new SigningService(
                changes, reads, headers, encryption, new ExternalParents(node.resolver())),
            new RecordSetService(changes, reads, headers, watches, node.places()),
            new PlanService(changes, reads, headers, watches, enactors, node.waiting()),
            new OverviewService(
                reads,
                headers,
                overviewParts(node),
                cluster,
                new ActionPreviews(changes, reads, headers)),
            new CleanUpService(changes),
            new OverrideService(changes, reads, headers),
            new FreezeService(changes, reads, headers),
            new DrainService(
                changes,
                reads,
                headers,
                node.replica(),
                node.audit(),
                node.waiting(),
                node.privateZones()::views,
                node.bookmarkInterval()),
            new ConditionService(reads, headers, node.refresher()),
            new TrafficService(node.traffic(), node.replica(), node.members(), node.peers()),
            new ExplainService(
                reads,
                headers,
                journal,
                node.places(),
                node.clients(),
                node.catalog(),
                node.answersDns()),
            new RollOutService(changes, reads, headers),
            new RetirementService(changes, reads, headers),
            new SourceService(changes, reads, headers, node.waiting()),
            new GuardService(changes, reads, headers),
            new TargetService(changes, reads, headers, node.targetDelays()),
            new BackendService(changes, reads, headers, node.backends()),
            new PlannerService(changes, reads, headers, node.waiting(), node.refresher()),
            new AuditService(
                replica, reads, headers, node.audit(), journal, node.bookmarkInterval()),
            new BackupService(
                changes, reads, headers, node.cluster(), node.version(), InstantSource.system()),
            new MembershipService(replica, node.members(), node.refusedRules()),
            new AccessService(changes, reads, headers, encryption),
            new OutcomeService(reads, headers),
            cluster),
        reads);
  }

  private static ClusterService.NodeParts statusParts(Dependencies node) {
    return new ClusterService.NodeParts(
        node.replica(),
        node.members(),
        node.secret(),
        node.version(),
        node.commit(),
        node.journal(),
        node.journalCopy(),
        node.privateZones(),
        node.config(),
        node.clients(),
        node.updates(),
        node.secondaries(),
        node.dnsReplies(),
        node.expiries(),
        node.drift(),
        node.zoneReplies());
  }

  private static OverviewService.NodeParts overviewParts(Dependencies node) {
    return new OverviewService.NodeParts(
        node.expiries(), node::askMembers, node.refresher(), node.waiting(), node.lostPlanners());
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
