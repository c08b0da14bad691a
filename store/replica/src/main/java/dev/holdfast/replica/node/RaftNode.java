package dev.holdfast.replica.node;

import dev.holdfast.protocol.Formats;
import dev.holdfast.replica.Applied;
import dev.holdfast.replica.FatalErrorHandler;
import dev.holdfast.replica.NodeStanding;
import dev.holdfast.replica.NotLeaderException;
import dev.holdfast.replica.Replica;
import dev.holdfast.replica.ReplicaConfig;
import dev.holdfast.replica.apply.AppliedStates;
import dev.holdfast.replica.apply.Applier;
import dev.holdfast.replica.apply.DurableIndex;
import dev.holdfast.replica.checkup.MemoryUse;
import dev.holdfast.replica.checkup.OwnAlarms;
import dev.holdfast.replica.checkup.StateSums;
import dev.holdfast.replica.clock.MemberClocks;
import dev.holdfast.replica.clock.StoreClock;
import dev.holdfast.replica.format.FormatGate;
import dev.holdfast.replica.format.FormatRaiser;
import dev.holdfast.replica.format.FormatRounds;
import dev.holdfast.replica.heap.HeapBudget;
import dev.holdfast.replica.heap.HeapForecast;
import dev.holdfast.replica.port.NodeChannels;
import dev.holdfast.replica.port.PeerChannels;
import dev.holdfast.replica.queue.LogBatcher;
import dev.holdfast.replica.ratis.EmbeddedRaft;
import dev.holdfast.replica.ratis.LeaderContact;
import dev.holdfast.replica.ratis.Proposal;
import dev.holdfast.replica.ratis.Proposals;
import dev.holdfast.replica.ratis.RaftStateMachine;
import dev.holdfast.replica.ratis.RatisMembers;
import dev.holdfast.replica.ratis.Replay;
import dev.holdfast.replica.read.PeerTerms;
import dev.holdfast.replica.read.ReadConfirmer;
import dev.holdfast.replica.read.RecordedReads;
import dev.holdfast.replica.read.TermAnswers;
import dev.holdfast.replica.read.TermService;
import dev.holdfast.replica.snapshot.SnapshotFetcher;
import dev.holdfast.replica.snapshot.SnapshotLeases;
import dev.holdfast.replica.snapshot.SnapshotService;
import dev.holdfast.replica.snapshot.SnapshotTaker;
import dev.holdfast.replica.status.CheckupRounds;
import dev.holdfast.replica.status.ClockWatch;
import dev.holdfast.replica.status.MemberStatusService;
import dev.holdfast.replica.storage.FolderState;
import dev.holdfast.replica.storage.NodeFolder;
import dev.holdfast.replica.storage.StorageException;
import dev.holdfast.replica.trace.ConsensusRecorder;
import dev.holdfast.replica.trace.ConsensusTrace;
import dev.holdfast.replica.trace.Recorder;
import dev.holdfast.replica.trace.TraceRecorder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;

/// The parts of a running node, put together in the order in which they need each other and taken
/// apart in reverse.
final class RaftNode implements AutoCloseable {

  /// A system property that limits the node to an older format, like an older release: for tests of
  /// an upgrade, node by node.
  private static final String NEWEST_FORMAT = "holdfast.newest-format";

  private final Parts parts = new Parts();
  private final StoreClock storeClock;
  private final AppliedStates publication;
  private final DurableIndex durable;
  private final RaftServer.Division division;
  private final RatisMembers members;
  private final LogBatcher batcher;
  private final LeaderContact contact;
  private final ReadConfirmer confirmer;
  private final RecordedReads reads;
  private final SnapshotTaker snapshotTaker;
  private final CheckupRounds checkups;
  private final HeapBudget heap;
  private final FormatGate formats;
  private final FormatRounds formatRounds;

  /// @throws StorageException if the data on the disk cannot be used
  RaftNode(
      ReplicaConfig config,
      FatalErrorHandler stop,
      InstantSource clock,
      Supplier<MemoryUse> memory,
      Consumer<Replica.Step> listener) {
    try {
      MemberClocks clocks =
          new MemberClocks(config.node(), clock, System::nanoTime, () -> voters());
      storeClock = new StoreClock(clock, System::nanoTime, clocks);
      PreparedFolder data = PreparedFolder.open(config, clocks, stop, parts);
      ConsensusRecorder steps = parts.add(ConsensusTrace.open(config.node(), config.trace()));
      steps.found(data.found());
      ExecutorService completions = Executors.newVirtualThreadPerTaskExecutor();
      parts.add(completions::shutdownNow);
      formats =
          new FormatGate(
              Integer.getInteger(NEWEST_FORMAT, Formats.NEWEST), data.recovered().formatVersion());

      Applied start = data.start();
      Recorder recorder = parts.add(TraceRecorder.open(config.node(), config.trace()));
      recorder.begin(start.index(), start.state());
      publication = publish(config, start, listener, completions);
      durable =
          parts.add(
              new DurableIndex(config.node(), data.mark(), start, steps::durable, data.halt()));
      StateSums sums = parts.add(new StateSums(config.node(), start.index(), start.state()));

      EmbeddedRaft raft =
          new EmbeddedRaft(
              config, data.folder(), data.known(), data.copies()::lostNothing, steps, data.halt());
      SnapshotLeases lent = new SnapshotLeases(System::nanoTime);
      snapshotTaker =
          parts.add(
              new SnapshotTaker(
                  config, data.snapshots(), lent, data.recovered().snapshot(), raft::dropLog));
      Applier applier =
          new Applier(
              publication,
              data.mark(),
              durable,
              recorder,
              sums,
              formats,
              new HeapForecast(memory.get().maxOctets()),
              raft::spreadCommit);
      NodeChannels ports = new NodeChannels(config.tls());
      RaftStateMachine machine = stateMachine(config, data, applier, ports, completions);
      OwnAlarms alarms =
          new OwnAlarms(
              config.node(),
              config.safeguards().freeSpaceAlarm(),
              config.safeguards().stateQuota());
      parts.add(raft);
      parts.add(machine::expectClose);
      division =
          raft.start(
              machine,
              List.of(
                  SnapshotService.of(config.cluster(), data.snapshots(), lent, formats.newest()),
                  TermService.of(config.cluster(), config.node(), raft::term),
                  MemberStatusService.of(
                      config,
                      sums,
                      alarms,
                      data.acquaintances(),
                      data.seen(),
                      clock,
                      memory.get().maxOctets())));
      members = raft.members(completions);
      follow(data);

      contact =
          new LeaderContact(
              () -> division.getInfo().getRoleInfoProto(),
              id -> members.configuration().isVoter(id),
              Duration.between(data.mark().writtenAt(), Instant.now()));
      PeerChannels channels = parts.add(new PeerChannels(ports, raft::others));
      TermAnswers answers = new TermAnswers();
      reads = new RecordedReads(steps, division, answers);
      confirmer =
          new ReadConfirmer(
              config,
              division,
              new PeerTerms(config.cluster(), channels, answers),
              () -> NodeStanding.of(config.node(), division, contact.since()).whyItDoesNotLead(),
              completions);

      heap = new HeapBudget(() -> publication.applied().state());
      checkups =
          parts.add(
              new CheckupRounds(
                  config,
                  sums,
                  alarms,
                  heap,
                  data.vitals(),
                  data.guarded()::freeOctets,
                  memory,
                  () -> members(config.node()),
                  () -> division.getInfo().getLeaderId() != null,
                  data.guarded()::takeOutOfService));
      // One instance: Ratis identifies requests by the numbers that it gives them.
      Proposals proposals = raft.proposals(completions);
      formatRounds =
          parts.add(
              formatRounds(
                  config,
                  channels,
                  () -> others(raft),
                  version -> proposals.propose(Proposal.raising(version, storeClock.now()))));
      batcher =
          parts.add(
              new LogBatcher(
                  config.node(), proposals::propose, () -> storeClock.stamp(checkups::askNow)));
      parts.add(
          new ClockWatch(config, storeClock, () -> division.getInfo().isLeaderReady(), members));
    } catch (IOException e) {
      close();
      throw new StorageException(
          "node %s cannot start with data folder %s: %s"
              .formatted(config.node(), config.dataFolder(), e.getMessage()),
          e);
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /// Makes applied states known to this process, `listener` among others.
  private AppliedStates publish(
      ReplicaConfig config,
      Applied start,
      Consumer<Replica.Step> listener,
      ExecutorService completions) {
    AppliedStates states = new AppliedStates(start, completions);
    storeClock.reached(start.state().clock());
    states.listen(step -> storeClock.reached(step.after().clock()));
    states.listen(listener);
    parts.add(
        () -> states.close(new NotLeaderException("node %s has stopped".formatted(config.node()))));
    return states;
  }

  private RaftStateMachine stateMachine(
      ReplicaConfig config,
      PreparedFolder data,
      Applier applier,
      NodeChannels ports,
      ExecutorService completions) {
    SnapshotFetcher fetcher =
        new SnapshotFetcher(config.cluster(), data.snapshots(), ports, completions);
    return new RaftStateMachine(
        data.folder(),
        data.snapshots(),
        snapshotTaker,
        applier,
        data.halt(),
        data.recovered().snapshot(),
        data.known(),
        (leader, least) -> fetcher.fetch(leader.getAddress(), least));
  }

  /// Applies the log as far as it was applied before, and keeps the folder up to date from there.
  private void follow(PreparedFolder data) throws IOException {
    data.mark().before().ifPresent(at -> Replay.upTo(at, division.getRaftLog(), publication));
    durable.begin();
    data.vitals().sendFolderState(() -> state(data.folder()));
    data.vitals().listen(it -> data.copies().look(it, data.guarded()::takeOutOfService));
    snapshotTaker.begin();
  }

  private FormatRounds formatRounds(
      ReplicaConfig config,
      PeerChannels channels,
      Supplier<Set<String>> others,
      IntFunction<CompletableFuture<?>> append) {
    return new FormatRounds(
        config,
        channels,
        others,
        new FormatRaiser(config.node(), formats, division.getInfo()::isLeaderReady, append));
  }

  /// All other members, learners included.
  private Set<String> others(EmbeddedRaft raft) {
    Set<String> others = new TreeSet<>(raft.others().keySet());
    division
        .getRaftConf()
        .getAllPeers(RaftPeerRole.LISTENER)
        .forEach(learner -> others.add(learner.getId().toString()));
    return others;
  }

  private CheckupRounds.Members members(String self) {
    RaftConfiguration known = division.getRaftConf();
    Map<String, String> others = new TreeMap<>();
    Stream.concat(known.getAllPeers().stream(), known.getAllPeers(RaftPeerRole.LISTENER).stream())
        .filter(peer -> !peer.getId().toString().equals(self))
        .forEach(peer -> others.put(peer.getId().toString(), peer.getAddress()));
    return new CheckupRounds.Members(others, voters());
  }

  private SortedSet<String> voters() {
    SortedSet<String> voters = new TreeSet<>();
    division.getRaftConf().getCurrentPeers().forEach(peer -> voters.add(peer.getId().toString()));
    return voters;
  }

  private FolderState state(NodeFolder folder) {
    try {
      return folder.state(durable.applied().index());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  HeapBudget heap() {
    return heap;
  }

  CheckupRounds checkups() {
    return checkups;
  }

  StoreClock storeClock() {
    return storeClock;
  }

  AppliedStates publication() {
    return publication;
  }

  DurableIndex durable() {
    return durable;
  }

  RaftServer.Division division() {
    return division;
  }

  RatisMembers members() {
    return members;
  }

  LogBatcher batcher() {
    return batcher;
  }

  /// The index up to which a read that begins now must have applied the log.
  CompletableFuture<Long> confirm() {
    return reads.confirm(confirmer::confirm);
  }

  FormatGate formats() {
    return formats;
  }

  FormatRounds formatRounds() {
    return formatRounds;
  }

  SnapshotTaker snapshotTaker() {
    return snapshotTaker;
  }

  LeaderContact contact() {
    return contact;
  }

  @Override
  public void close() {
    parts.close();
  }
}
