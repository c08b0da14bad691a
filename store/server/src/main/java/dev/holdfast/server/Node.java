package dev.holdfast.server;

import dev.holdfast.contract.RepeatedWork;
import dev.holdfast.dns.dnstap.DnstapWriter;
import dev.holdfast.dns.responder.RateLimit;
import dev.holdfast.dns.responder.ResponseOptions;
import dev.holdfast.dns.server.DnsServer;
import dev.holdfast.dns.server.DnsServerOptions;
import dev.holdfast.dns.server.DnsServerTls;
import dev.holdfast.dns.subnet.GeoIpFile;
import dev.holdfast.dns.traffic.TrafficLists;
import dev.holdfast.dns.traffic.TrafficSampler;
import dev.holdfast.dns.transfer.ExposedCopies;
import dev.holdfast.dns.transfer.SecondaryNotifier;
import dev.holdfast.dns.transfer.TransferResponder;
import dev.holdfast.dns.transfer.ZoneHistory;
import dev.holdfast.dns.tsig.TsigKeys;
import dev.holdfast.dns.tsig.TsigVerifier;
import dev.holdfast.dns.view.ZoneViews;
import dev.holdfast.replica.FailedEntry;
import dev.holdfast.replica.Replica;
import dev.holdfast.replica.ReplicaStatus;
import dev.holdfast.server.backend.BackendHistory;
import dev.holdfast.server.call.AccessInterceptor;
import dev.holdfast.server.call.Authentication;
import dev.holdfast.server.call.CallLimits;
import dev.holdfast.server.call.CallLogContext;
import dev.holdfast.server.call.CallerInterceptor;
import dev.holdfast.server.call.FailureInterceptor;
import dev.holdfast.server.call.Forwarding;
import dev.holdfast.server.call.Peers;
import dev.holdfast.server.call.RateLimiter;
import dev.holdfast.server.config.DnsClients;
import dev.holdfast.server.config.DnsLimits;
import dev.holdfast.server.config.HostPort;
import dev.holdfast.server.config.MemberConfig;
import dev.holdfast.server.config.NodeConfig;
import dev.holdfast.server.config.Reload;
import dev.holdfast.server.console.Console;
import dev.holdfast.server.drift.DriftMonitor;
import dev.holdfast.server.drift.WaitingNames;
import dev.holdfast.server.expiry.ExpiryMonitor;
import dev.holdfast.server.expiry.RecentCallers;
import dev.holdfast.server.http.HttpPort;
import dev.holdfast.server.http.Pages;
import dev.holdfast.server.journal.AuditService;
import dev.holdfast.server.journal.Journal;
import dev.holdfast.server.journal.JournalCopy;
import dev.holdfast.server.memory.MemoryRelease;
import dev.holdfast.server.metrics.BackendMeter;
import dev.holdfast.server.metrics.CallMeter;
import dev.holdfast.server.metrics.CertificateMeter;
import dev.holdfast.server.metrics.ConditionMeter;
import dev.holdfast.server.metrics.DnsMeter;
import dev.holdfast.server.metrics.DnstapMeter;
import dev.holdfast.server.metrics.DriftMeter;
import dev.holdfast.server.metrics.ExpiryMeter;
import dev.holdfast.server.metrics.GeoIpMeter;
import dev.holdfast.server.metrics.JournalMeter;
import dev.holdfast.server.metrics.Metrics;
import dev.holdfast.server.metrics.PlannerMeter;
import dev.holdfast.server.metrics.ReplicaMeter;
import dev.holdfast.server.metrics.RollOutMeter;
import dev.holdfast.server.metrics.SecondaryMeter;
import dev.holdfast.server.metrics.SigningMeter;
import dev.holdfast.server.metrics.StoreMeter;
import dev.holdfast.server.metrics.UpdateMeter;
import dev.holdfast.server.overview.LostPlanners;
import dev.holdfast.server.privatezone.PrivateZoneMonitor;
import dev.holdfast.server.refresh.Refresher;
import dev.holdfast.server.refresh.Retirer;
import dev.holdfast.server.reload.ClientViews;
import dev.holdfast.server.reload.RunningConfig;
import dev.holdfast.server.service.Services;
import dev.holdfast.server.signing.KeyManager;
import dev.holdfast.server.signing.NodeKeys;
import dev.holdfast.server.tracing.Tracing;
import dev.holdfast.server.transfer.CatalogZone;
import dev.holdfast.server.transfer.CatchUp;
import dev.holdfast.server.transfer.Secondaries;
import dev.holdfast.server.transfer.TransferRules;
import dev.holdfast.server.translation.refusal.Refusals;
import dev.holdfast.server.update.DnsUpdates;
import dev.holdfast.server.update.LeaderCalls;
import dev.holdfast.server.update.UpdateQueue;
import dev.holdfast.server.update.UpdateReports;
import dev.holdfast.server.update.UpdateTransaction;
import dev.holdfast.server.watch.AuditSignal;
import dev.holdfast.server.watch.RecentChanges;
import dev.holdfast.server.watch.WatchRegistry;
import dev.holdfast.zone.Zones;
import io.grpc.BindableService;
import io.grpc.ServerInterceptor;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A running node.
public final class Node implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(Node.class);

  /// Half of the interval that the API promises, so that a bookmark is never late.
  private static final Duration BOOKMARK_INTERVAL = Duration.ofSeconds(5);

  /// A transfer of leadership takes one round of messages. The timeout is short, because when a
  /// whole cluster stops, no node is left to take over.
  private static final Duration LEADERSHIP_TRANSFER_TIMEOUT = Duration.ofSeconds(1);

  /// The history for incremental zone transfers holds one changed name for this many bytes of heap.
  private static final int HEAP_BYTES_PER_CHANGED_NAME = 1 << 13;

  private static final Duration GEO_IP_POLL_INTERVAL = Duration.ofSeconds(2);

  /// The configuration at the start. Reloadable settings must come from [#running].
  private final NodeConfig config;

  private final RunningConfig running;
  private final OwnAddresses addresses;
  private final PortShares shares;
  private final GeoIpFile places;
  private final Closer closing = new Closer();
  private final CountDownLatch closed = new CountDownLatch(1);
  private Runnable dropCaches = () -> {};
  private Runnable updateReadiness = () -> {};

  private Node(NodeConfig config, OwnAddresses addresses) {
    this.addresses = addresses;
    this.config = config;
    this.running = new RunningConfig(config);
    this.shares = PortShares.of(config);
    this.places = GeoIpFile.of(config.dns().places());
  }

  /// Opens a node's replica.
  @FunctionalInterface
  interface Replicating {

    /// @param listener receives every step that the replica applies, from the first on
    Replica open(NodeConfig config, NodeTls nodeTls, Consumer<Replica.Step> listener);
  }

  /// Checks the files that `config` names, without starting anything.
  ///
  /// @throws dev.holdfast.tls.UnusableTlsException if one cannot be used
  public static void checkFiles(NodeConfig config) {
    NodeTls.of(config).close();
  }

  /// Starts the node that `config` describes. On return it listens on all its ports; it may not
  /// have found its cluster yet.
  public static Node start(NodeConfig config) {
    NativeLibraries.prepare(config.dataDirectory());
    CarrierThreads.prepare();
    OwnAddresses addresses = OwnAddresses.of(config);
    return start(
        new Node(config, addresses),
        (_, tls, listener) ->
            Replication.open(Replication.replicaConfig(config), addresses.raft(), tls, listener));
  }

  static Node start(NodeConfig config, Replicating replication) {
    return start(new Node(config, OwnAddresses.of(config)), replication);
  }

  private static Node start(Node node, Replicating replication) {
    try {
      node.open(replication);
      return node;
    } catch (RuntimeException | Error failed) {
      node.close();
      throw failed;
    }
  }

  private void open(Replicating replication) {
    NodeTls nodeTls = closing.add(NodeTls.of(config));
    NodeConfig.Limits limits = config.limits();
    Tracing tracing = closing.add(Tracing.of(config.tracing(), "holdfast-node", config.node()));
    Metrics metrics = closing.add(new Metrics(Version.TEXT));
    CallMeter calls = new CallMeter(metrics.registry());
    RecentChanges changes = new RecentChanges(limits.watchRevisions(), limits.watchEntries());
    ZoneHistory history =
        new ZoneHistory(
            Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_CHANGED_NAME,
            apex -> running.get().dns().transfers().hasSecondaries(apex));
    BackendHistory backends = new BackendHistory();
    LostPlanners lostPlanners = new LostPlanners();
    Journal journal = closing.add(new Journal(Journal.Options.of(config)));
    Replica replica =
        closing.add(
            replication.open(
                config,
                nodeTls,
                step -> {
                  changes.add(step);
                  journal.add(step);
                  backends.add(step);
                  lostPlanners.add(step.after().planners());
                  history.add(step.delta().zones());
                }));
    dropCaches = replica::dropCaches;
    changes.beginAt(replica.applied().state().revision());
    closing.add(changes::end);
    journal.begin(replica.applied().state());
    WatchRegistry watches = closing.add(WatchRegistry.of(changes));
    ReplicaMeter.bind(replica, metrics.registry());
    StoreMeter.bind(replica, metrics.registry());
    Refresher refresher = closing.add(new Refresher(config.node(), replica));
    closing.add(replica.listen(refresher::notice));
    closing.add(new Retirer(config.node(), replica));
    WaitingNames waiting = new WaitingNames();
    DriftMonitor drift = closing.add(DriftMonitor.of(config.node(), replica, waiting, refresher));
    DriftMeter.bind(drift, metrics);
    PlannerMeter.bind(replica, metrics);
    ConditionMeter.bind(replica, refresher, metrics);
    BackendMeter.bind(replica, metrics);
    watchGeoIpDatabase(metrics);
    nodeTls.tls().ifPresent(tls -> CertificateMeter.bind(tls, metrics.registry()));
    AuditSignal audit = closing.add(AuditSignal.of(replica));
    CurrentMembers currentMembers = new CurrentMembers(replica.members(), config);
    Peers peers =
        closing.add(
            new Peers(
                currentMembers::addresses,
                nodeTls.toNodes(),
                Map.of(config.self().grpc().toString(), addresses.grpcFromHere())));
    JournalCopy journalCopy =
        closing.add(
            new JournalCopy(
                journal,
                () -> AuditService.peersToCopyFrom(replica.standing(), currentMembers.get(), peers),
                () -> replica.applied().state().audit()));
    JournalMeter.bind(journal, journalCopy, metrics.registry());
    journalCopy.start();
    RateLimit rateLimit = config.dns().limits().rateLimit();
    Optional<CatalogZone> catalog = config.dns().transfers().catalog().map(CatalogZone::new);
    Supplier<Zones> zones = Secondaries.zones(catalog, replica);
    Optional<TrafficLists> traffic =
        config.traffic().lists()
            ? Optional.of(new TrafficLists(zones, System::nanoTime))
            : Optional.empty();
    DnsMeter queries = new DnsMeter(metrics.registry(), rateLimit, samplers(traffic, metrics));
    ClientViews views =
        new ClientViews(
            config,
            () -> replica.durable().state(),
            zones,
            history,
            () -> catalog.ifPresent(it -> it.renew(replica.durable().state())));
    PrivateZoneMonitor privateZones =
        closing.add(
            PrivateZoneMonitor.start(() -> clients().privateZones(), views, metrics.registry()));
    running.bind(metrics.registry());
    NodeKeys keys = new NodeKeys(config.keys(), replica);
    SigningMeter.bind(keys.signer(), replica, metrics.registry());
    RollOutMeter.bind(replica, metrics);
    ExpiryMonitor expiries = new ExpiryMonitor(config, nodeTls.tls(), replica, peers);
    ExpiryMeter.bind(expiries, metrics);
    SecondaryNotifier secondaries =
        closing.add(Secondaries.notifier(running, addresses.dns(), replica, zones, keys::tsigKey));
    ExposedCopies exposedCopies =
        closing.add(Secondaries.exposedCopies(config, addresses.dns(), replica, zones));
    SecondaryMeter.bind(secondaries, metrics.registry());
    UpdateReports updateReports = new UpdateReports(replica.clock()::now);
    // The readiness needs the services, and exists before any port takes calls.
    CompletableFuture<NodeReadiness> readinessOfServices = new CompletableFuture<>();
    Services.Dependencies dependencies =
        new Services.Dependencies(
            replica,
            peers,
            changes,
            watches,
            audit,
            journal,
            journalCopy,
            backends,
            lostPlanners,
            updateReports,
            waiting,
            drift,
            expiries,
            refresher,
            secondaries::secondaries,
            exposedCopies::secondaries,
            config.keys().resolver(),
            config.cluster(),
            currentMembers,
            Version.TEXT,
            Version.COMMIT,
            BOOKMARK_INTERVAL,
            calls::refused,
            calls::targetAnswered,
            queries::repliesByRcode,
            queries::repliesByZone,
            traffic,
            () -> readinessOfServices.join().answersDns(),
            config.dns().transfers().catalog(),
            privateZones,
            running,
            keys::secret,
            places,
            this::clients);
    Services services = Services.on(dependencies);
    closing.add(
        new KeyManager(running, replica, keys, dependencies::askMembers, secondaries::secondaries));
    NodeReadiness readiness =
        new NodeReadiness(
                replica::standing, services::upToDate, replica::durable, config, System::nanoTime)
            .withChecks(keys::check)
            .withChecks(() -> replica.failedEntry().map(FailedEntry::toString).stream().toList());
    readinessOfServices.complete(readiness);
    HealthReporter health = new HealthReporter(readiness);
    Authentication authentication = authentication(nodeTls, replica, expiries.callers());
    Optional<DnsServerTls> dnsTls = dnsTls(nodeTls, authentication);
    DnsUpdates updates = updates(dependencies, services, keys::tsigKey, metrics);
    DnsServer dns =
        closing.add(
            dns(
                replica,
                views.get(),
                services,
                updates,
                history,
                dnsTls,
                readiness,
                rateLimit,
                queries,
                keys));
    running.onChange(next -> {
      views.reconfigure(next, dns);
      privateZones.reconfigure();
      Secondaries.reconfigure(secondaries, next);
      Secondaries.reconfigure(exposedCopies, next);
    });
    AccessInterceptor gate = gate(nodeTls, replica, authentication);
    List<ServerInterceptor> interceptors =
        interceptors(replica, peers, calls, tracing, new CallerInterceptor(authentication), gate);
    closing.add(
        HttpPort.open(
            addresses.http(),
            nodeTls.openToAll(),
            shares.http(),
            new Pages(
                new HttpPages.PageAccess(authentication, gate)::refusal,
                HttpPages.of(metrics, readiness),
                Map.of(
                    Console.PATH,
                    console(nodeTls, replica, authentication, peers, services, interceptors)),
                Console.PATH)));
    closing.add(grpc(nodeTls, services, health, interceptors));
    closing.add(watches::close);
    closing.add(audit::endStreams);
    closing.add(health).begin();
    updateReadiness = health::update;
    closing.add(new LeadershipTransfer(replica, LEADERSHIP_TRANSFER_TIMEOUT));
    addresses.remember();
    logAddresses();
  }

  private DnsClients clients() {
    return running.get().dns().clients();
  }

  /// Starts the output of dnstap, and returns the factory of the answering threads' samplers.
  private Supplier<TrafficSampler> samplers(Optional<TrafficLists> lists, Metrics metrics) {
    Optional<DnstapWriter> dnstap =
        config
            .traffic()
            .dnstapOutput()
            .map(output ->
                closing.add(DnstapWriter.start(output, config.node(), "Holdfast " + Version.TEXT)));
    DnstapMeter.bind(dnstap, metrics.registry());
    Optional<TrafficSampler.Tap> tap =
        dnstap.map(writer -> new TrafficSampler.Tap(config.traffic().dnstapOneIn(), writer::offer));
    return () -> new TrafficSampler(lists.map(it -> it::add), tap);
  }

  private void watchGeoIpDatabase(Metrics metrics) {
    GeoIpMeter.bind(places, metrics.registry());
    if (config.dns().places().isPresent()) {
      AtomicBoolean open = new AtomicBoolean(true);
      closing.add(() -> open.set(false));
      RepeatedWork.start(
          "places",
          open::get,
          () -> {
            places.reload();
            Thread.sleep(GEO_IP_POLL_INTERVAL);
          });
    }
  }

  private Console console(
      NodeTls nodeTls,
      Replica replica,
      Authentication authentication,
      Peers peers,
      Services services,
      List<ServerInterceptor> interceptors) {
    return Console.on(
        new Console.Ground(
            config.node(),
            config.self().http().host(),
            nodeTls.tls().isPresent(),
            authentication,
            () -> replica.applied().state(),
            peers,
            services.all(),
            interceptors));
  }

  private DnsServer dns(
      Replica replica,
      ZoneViews views,
      Services services,
      DnsUpdates updates,
      ZoneHistory history,
      Optional<DnsServerTls> tls,
      NodeReadiness readiness,
      RateLimit rateLimit,
      DnsMeter queries,
      NodeKeys nodeKeys) {
    TsigKeys keys = nodeKeys::tsigKey;
    DnsLimits limits = config.dns().limits();
    return DnsServer.start(
        DnsServerOptions.builder(addresses.dns().toArray(InetSocketAddress[]::new))
            .addressesMayComeLater(!config.listen().dns().isEmpty())
            .threads(config.dns().threads())
            .connections(shares.dns())
            .responses(
                new ResponseOptions(
                    Optional.of(config.node()),
                    limits.cookies(),
                    places,
                    () -> clients().internalNetworks()))
            .rateLimit(rateLimit)
            .updates(updates)
            .transfers(
                new TransferResponder(
                    new TsigVerifier(keys),
                    readiness::answersDns,
                    new TransferRules(
                        () -> running.get().dns().transfers().to(),
                        () -> replica.applied().state(),
                        new CatchUp(services::upToDate, replica::durable)),
                    history,
                    nodeKeys.signer()))
            .proxies(config.dns().clients().proxies())
            .identity(config.dns().identity().resolved(config.node(), "Holdfast " + Version.TEXT))
            .tls(tls)
            .build(),
        views,
        readiness::answersDns,
        keys,
        nodeKeys.signer(),
        queries);
  }

  private Optional<DnsServerTls> dnsTls(NodeTls nodeTls, Authentication authentication) {
    return config
        .dns()
        .tls()
        .map(address ->
            new DnsServerTls(
                addresses.resolved(address),
                nodeTls.openToAll().orElseThrow(),
                authentication::caller));
  }

  private DnsUpdates updates(
      Services.Dependencies node, Services services, TsigKeys keys, Metrics metrics) {
    Replica replica = node.replica();
    UpdateQueue queue = new UpdateQueue(Executors.newVirtualThreadPerTaskExecutor());
    UpdateMeter.bind(queue, node.updates().refusals(), metrics);
    return new DnsUpdates(
        new TsigVerifier(keys),
        client ->
            config.dns().localUpdates()
                && client.address().isLoopbackAddress()
                && !replica.applied().state().access().enabled(),
        () -> clients().privateZones(),
        new UpdateTransaction(
            services::upToDate,
            replica::durable,
            new LeaderCalls(replica::standing, node.peers()),
            node.updates().lostAddresses(),
            System::nanoTime),
        queue,
        node.updates().refusals());
  }

  private GrpcPort grpc(
      NodeTls nodeTls,
      Services services,
      HealthReporter health,
      List<ServerInterceptor> interceptors) {
    List<BindableService> all = new ArrayList<>(services.all());
    all.add(health.healthService());
    return GrpcPort.open(
        addresses.grpc(), nodeTls.ofCalls(), all, interceptors, config.limits(), shares.grpc());
  }

  /// The interceptors of every call, from the outermost to the innermost.
  private List<ServerInterceptor> interceptors(
      Replica replica,
      Peers peers,
      CallMeter calls,
      Tracing tracing,
      CallerInterceptor caller,
      AccessInterceptor gate) {
    NodeConfig.Limits limits = config.limits();
    CallLimits callLimits =
        new CallLimits(Services.lanes(), limits.calls(), limits.streams(), limits.requestOctets());
    calls.watch(callLimits);
    List<ServerInterceptor> all = new ArrayList<>(tracing.ofServer());
    all.addAll(
        List.of(
            calls,
            new FailureInterceptor(),
            caller,
            new CallLogContext(),
            // A second time, so that a failure inside is logged with the call's names.
            new FailureInterceptor(),
            gate,
            new RateLimiter(Services.lanes(), limits.ratePerCaller(), System::nanoTime),
            callLimits,
            new Forwarding(Services.lanes(), replica::standing, peers, tracing.ofClient())));
    return all;
  }

  private Authentication authentication(NodeTls nodeTls, Replica replica, RecentCallers callers) {
    return new Authentication(
        nodeTls.tls(),
        config.cluster(),
        replica.members().removed(),
        () -> replica.applied().state().access(),
        replica.clock(),
        callers);
  }

  private static AccessInterceptor gate(
      NodeTls nodeTls, Replica replica, Authentication authentication) {
    return new AccessInterceptor(
        Services.needs(),
        () -> replica.applied().state(),
        authentication,
        nodeTls.tls().isPresent(),
        Refusals::denied);
  }

  private void logAddresses() {
    MemberConfig self = config.self();
    log.info(
        "Node {} of cluster {} takes calls at {}, answers DNS at {}{} and HTTP at {};"
            + " its data is in {}",
        self.id(),
        config.cluster(),
        text(self.grpc(), config.listen().grpc()),
        text(self.dns(), config.listen().dns()),
        config.dns().tls().map(address -> ", over TLS at %s,".formatted(address)).orElse(""),
        text(self.http(), config.listen().http()),
        config.dataDirectory());
  }

  private static String text(HostPort advertised, List<HostPort> listen) {
    return advertised + (listen.isEmpty() ? "" : " (listening at %s)".formatted(listen));
  }

  /// Checks the node's readiness at once, for a caller that does not want to wait for the regular
  /// check.
  void updateReadiness() {
    updateReadiness.run();
  }

  /// Applies the result of reading the configuration again, and reports it.
  public void reload(Reload reload) {
    running.apply(reload);
  }

  /// Returns memory to the operating system after each load. The node must be alone in its process.
  public void releaseMemoryAtRest() {
    MemoryRelease.start(dropCaches);
  }

  /// Waits until the node has been closed.
  public void awaitClosed() throws InterruptedException {
    closed.await();
  }

  /// Transfers the leadership, ends the watches, answers the calls under way, and closes all parts
  /// in the reverse order of their start. So DNS is answered until shortly before the replica
  /// closes.
  @Override
  public synchronized void close() {
    closing.close();
    closed.countDown();
  }

  /// Closes the started parts in reverse order. A part that fails to close does not stop the rest.
  private static final class Closer implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Closer.class);

    private final Deque<AutoCloseable> started = new ArrayDeque<>();

    <C extends AutoCloseable> C add(C closeable) {
      started.push(closeable);
      return closeable;
    }

    @Override
    public void close() {
      while (!started.isEmpty()) {
        AutoCloseable last = started.pop();
        try {
          last.close();
        } catch (InterruptedException _) {
          Thread.currentThread().interrupt();
        } catch (Exception failed) {
          log.warn("{} could not be closed", last, failed);
        }
      }
    }
  }

  /// Transfers the leadership before a leader stops, so that the other nodes need not wait for an
  /// election timeout. The node still accepts calls meanwhile, and forwards changes.
  private static final class LeadershipTransfer implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(LeadershipTransfer.class);

    private final Replica replica;
    private final Duration timeout;

    /// @param timeout how long the transfer may take; the node stops afterwards in any case
    LeadershipTransfer(Replica replica, Duration timeout) {
      this.replica = replica;
      this.timeout = timeout;
    }

    @Override
    public void close() {
      if (replica.standing().role() != ReplicaStatus.Role.LEADER
          || replica.members().configuration().voters().size() < 2) {
        return;
      }
      try {
        String successor =
            replica
                .members()
                .transfer(Optional.empty(), timeout)
                .orTimeout(2 * timeout.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        log.info("Transferred leadership to {} before stopping", successor);
      } catch (CompletionException kept) {
        log.info(
            "Leadership was not transferred before stopping; the others will elect a leader: {}",
            kept.getCause().getMessage());
      }
    }
  }
}
