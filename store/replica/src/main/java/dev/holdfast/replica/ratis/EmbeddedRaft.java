package dev.holdfast.replica.ratis;

import dev.holdfast.replica.FatalErrorHandler;
import dev.holdfast.replica.ReplicaConfig;
import dev.holdfast.replica.membership.Configuration;
import dev.holdfast.replica.membership.Member;
import dev.holdfast.replica.membership.RemovedNodes;
import dev.holdfast.replica.storage.NodeDirectory;
import dev.holdfast.replica.storage.StorageException;
import dev.holdfast.replica.trace.ConsensusRecorder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The Raft server of this process. This class starts it with all patches installed, and stops it.
public final class EmbeddedRaft implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(EmbeddedRaft.class);

  private final ReplicaConfig config;
  private final NodeDirectory directory;
  private final BooleanSupplier lostNothing;
  private final LongConsumer quiet;
  private final FatalErrorHandler halt;
  private final RaftGroup group;
  private final RaftThreads threads;
  private final ClientId client = ClientId.randomId();
  private final CommitNotifier commits;
  private final RaftPortThreads portThreads;
  private final RaftCallSerializer serializer = new RaftCallSerializer();
  private final RatisInternals internals = new RatisInternals();
  private final ConsensusObserver observer;
  private final RemovedNodes removed = new RemovedNodes();
  private volatile RaftServer server;
  private volatile Optional<RaftServer.Division> division = Optional.empty();
  private Optional<LogSync> logSync = Optional.empty();
  private Optional<ConnectionRenewal> renewal = Optional.empty();

  /// @param known the members this node begins with
  /// @param lostNothing whether this node's directory is known to be complete
  /// @param recorder receives what this node does and agrees to
  /// @param quiet receives each applied index that no further entry is expected to follow soon
  public EmbeddedRaft(
      ReplicaConfig config,
      NodeDirectory directory,
      Configuration known,
      BooleanSupplier lostNothing,
      ConsensusRecorder recorder,
      LongConsumer quiet,
      FatalErrorHandler halt) {
    this.quiet = quiet;
    this.config = config;
    this.directory = directory;
    this.lostNothing = lostNothing;
    this.halt = halt;
    this.group = RaftSettings.group(config.cluster(), config.node(), known);
    this.threads = new RaftThreads(config.node(), halt);
    this.commits = new CommitNotifier(config.node(), this::isLast, quiet);
    this.portThreads = new RaftPortThreads(config.node());
    this.observer = new ConsensusObserver(config.node(), recorder, commits::lastViews);
    removed.add(known);
  }

  /// Starts the server.
  ///
  /// @param offered the services that the port offers to other nodes besides Raft
  public RaftServer.Division start(RaftStateMachine machine, List<ServerServiceDefinition> offered)
      throws IOException {
    for (InetSocketAddress address : config.bound()) {
      requireLoopbackUnlessAllowed(address);
    }
    requireSpace();
    ProcessExits.keepToOurselves();
    MonotonicTimer.install();
    machine.report(observer, removed);
    LogSync sync =
        new LogSync(directory, () -> division.map(RaftServer.Division::getRaftLog), halt);
    logSync = Optional.of(sync);
    machine.useLogHooks(sync);
    ConfirmedRemoval removal =
        new ConfirmedRemoval(() -> division, internals, config.timing().electionMax());
    LoggedMembers loggedMembers = new LoggedMembers(internals);
    Parameters parameters = new Parameters();
    GrpcConfigKeys.Server.setServicesCustomizer(
        parameters,
        new RaftPortFilter(
            portThreads,
            config.bound().subList(1, config.bound().size()),
            offered,
            new LeaderFailureDetector(() -> division),
            serializer,
            sync,
            lostNothing,
            machine::mayVote,
            observer,
            new TransitionVotes(
                () -> division, internals, lostNothing, config.timing().electionMin()),
            removal,
            loggedMembers,
            new RaftPortLockout(config.cluster(), removed)));
    config
        .tls()
        .map(tls -> new GrpcTlsConfig(tls.key(), tls.trust(), true))
        .ifPresent(tls -> GrpcConfigKeys.TLS.setConf(parameters, tls));
    commits.collectThrough(parameters);
    server =
        RaftServer.newBuilder()
            .setServerId(RaftPeerId.valueOf(config.node()))
            .setGroup(group)
            .setStateMachine(machine)
            .setOption(RaftStorage.StartupOption.RECOVER)
            .setProperties(RaftSettings.properties(config, directory.raft()))
            .setParameters(parameters)
            .setThreadGroup(threads)
            .build();
    RaftServer.Division started = server.getDivision(group.getGroupId());
    observer.watch(started);
    loggedMembers.watch(started);
    ProcessExits.start(server, RaftSettings.text(config.bound().getFirst()));
    // The file with the known members may be missing or older than Raft's own.
    removed.add(RaftPeers.irrevocable(started.getRaftConf()));
    PauseMonitor.stop(server);
    requireOwnAddress(started);
    division = Optional.of(started);
    removal.check();
    sync.started();
    renewal = Optional.of(new ConnectionRenewal(server, started, commits::followers));
    return started;
  }

  private void requireLoopbackUnlessAllowed(InetSocketAddress address) throws UnknownHostException {
    String host = address.getHostString();
    if (!config.beyondLoopback() && !InetAddress.getByName(host).isLoopbackAddress()) {
      throw new IllegalArgumentException(
          ("node '%s' would listen at %s, which is not loopback, and anyone who reaches that port"
                  + " can change the store; set beyondLoopback to accept that")
              .formatted(config.node(), RaftSettings.text(address)));
    }
  }

  private void requireSpace() throws IOException {
    long free = Files.getFileStore(directory.raft()).getUsableSpace();
    if (free < config.retention().freeBytes()) {
      throw new StorageException(
          "the disk of %s has %d bytes free and a node needs %d to start; free some disk space"
              .formatted(directory.raft(), free, config.retention().freeBytes()));
    }
  }

  /// The other members connect to the address in the cluster's configuration, so this node must be
  /// reachable there.
  private void requireOwnAddress(RaftServer.Division division) {
    Configuration known = RaftPeers.configuration(division.getRaftConf());
    String configured = RaftSettings.text(config.address());
    known
        .member(config.node())
        .map(Member::raft)
        .filter(address -> !address.equals(configured))
        .ifPresent(address -> {
          throw new StorageException(
              ("the cluster knows node '%s' at %s, and the configuration says %s; correct the"
                      + " configuration: a member keeps its addresses, and one that has to move is"
                      + " replaced by a new member")
                  .formatted(config.node(), address, configured));
        });
  }

  public RatisMembers members(Executor completions) {
    return new RatisMembers(
        config, server, division.orElseThrow(), commits, internals, removed, client, completions);
  }

  /// The newest term this node knows; empty before it has started.
  public Optional<Long> term() {
    return division.map(it -> it.getInfo().getCurrentTerm());
  }

  /// The Raft addresses of the other voters, by id, from Raft's current configuration.
  public Map<String, String> others() {
    return division
        .map(it ->
            it.getRaftConf().getAllPeers().stream()
                .filter(peer -> !peer.getId().equals(it.getId()))
                .collect(Collectors.toMap(peer -> peer.getId().toString(), RaftPeer::getAddress)))
        .orElse(Map.of());
  }

  public Proposals proposals(Executor completions) {
    return new Proposals(server, client, group.getGroupId(), completions);
  }

  /// Called when the entry at `index` has been applied here. The leader informs the followers,
  /// unless a later entry on its way to them will.
  public void spreadCommit(long index) {
    observer.applied(index);
    if (!isLast(index)) {
      return;
    }
    if (division.orElseThrow().getInfo().isLeader()) {
      commits.spread(index);
    } else {
      // A heartbeat has committed the entry, so the leader expects no successor.
      quiet.accept(index);
    }
  }

  private boolean isLast(long index) {
    return division.filter(it -> it.getRaftLog().getNextIndex() == index + 1).isPresent();
  }

  /// Deletes the files of the log that a snapshot has replaced. The newest of them are kept up to
  /// the configured size, for nodes that are behind.
  ///
  /// @param needless the last entry that may be deleted
  public void dropLog(long needless) {
    try {
      long old =
          LogSegments.in(directory.raftCurrent()).lastEntryBefore(config.retention().logBytes());
      division.ifPresent(it -> it.getRaftLog().purge(Math.min(needless, old)));
    } catch (IOException e) {
      LOG.warn("The log is kept until the next snapshot, since its directory cannot be read", e);
    }
  }

  @Override
  public void close() throws IOException {
    threads.expectEnd();
    serializer.close();
    commits.close();
    renewal.ifPresent(ConnectionRenewal::close);
    portThreads.close(() -> {
      if (server != null) {
        server.close();
      }
    });
    if (logSync.isPresent()) {
      logSync.get().close();
    }
  }
}
