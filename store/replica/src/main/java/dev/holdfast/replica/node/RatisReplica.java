package dev.holdfast.replica.node;

import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.protocol.traits.Traits;
import dev.holdfast.protocol.write.OldPlanners;
import dev.holdfast.replica.AlarmException;
import dev.holdfast.replica.Applied;
import dev.holdfast.replica.AppliedFormats;
import dev.holdfast.replica.Committed;
import dev.holdfast.replica.FailedEntry;
import dev.holdfast.replica.FatalErrorHandler;
import dev.holdfast.replica.HeapShortageException;
import dev.holdfast.replica.Members;
import dev.holdfast.replica.NotLeaderException;
import dev.holdfast.replica.Replica;
import dev.holdfast.replica.ReplicaConfig;
import dev.holdfast.replica.ReplicaStatus;
import dev.holdfast.replica.RequestTooLargeException;
import dev.holdfast.replica.SnapshotCounts;
import dev.holdfast.replica.apply.AppliedStates;
import dev.holdfast.replica.apply.Applier;
import dev.holdfast.replica.apply.DurableIndex;
import dev.holdfast.replica.apply.EntryAttempts;
import dev.holdfast.replica.clock.MemberClocks;
import dev.holdfast.replica.clock.StoreClock;
import dev.holdfast.replica.codec.EncodedRequest;
import dev.holdfast.replica.consistency.Alarm;
import dev.holdfast.replica.consistency.ConsistencyCheck;
import dev.holdfast.replica.consistency.LocalAlarms;
import dev.holdfast.replica.consistency.MemoryUse;
import dev.holdfast.replica.consistency.StateSums;
import dev.holdfast.replica.format.FormatGate;
import dev.holdfast.replica.format.FormatRaiser;
import dev.holdfast.replica.format.FormatRounds;
import dev.holdfast.replica.heap.HeapBudget;
import dev.holdfast.replica.heap.HeapForecast;
import dev.holdfast.replica.port.NodeChannels;
import dev.holdfast.replica.port.PeerChannels;
import dev.holdfast.replica.queue.LogBatcher;
import dev.holdfast.replica.queue.PendingRequest;
import dev.holdfast.replica.queue.ProposalQueue;
import dev.holdfast.replica.queue.Repeats;
import dev.holdfast.replica.ratis.EmbeddedRaft;
import dev.holdfast.replica.ratis.LeaderContact;
import dev.holdfast.replica.ratis.LogCache;
import dev.holdfast.replica.ratis.LogSyncTime;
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
import dev.holdfast.replica.status.ClockWatch;
import dev.holdfast.replica.status.ConsistencyCheckRounds;
import dev.holdfast.replica.status.MemberProgressWatch;
import dev.holdfast.replica.status.MemberStatusService;
import dev.holdfast.replica.storage.DirectoryState;
import dev.holdfast.replica.storage.LogPosition;
import dev.holdfast.replica.storage.NodeDirectory;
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
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;

/// A replica that Apache Ratis keeps equal to the others, inside this process.
///
/// [#submit] checks a request against the alarms, the format version and the heap budget.
/// [LogBatcher] then puts it into a log entry, and Ratis replicates the entry to a majority.
/// [Applier] applies it, [AppliedStates] publishes the new state, and the reply returns the same
/// way. A read does not use the log: [ReadConfirmer] asks the other voters whether this node still
/// leads.
public final class RatisReplica implements Replica {

  /// A system property that limits the node to an older format, as if it ran an older release.
  /// Tests of rolling upgrades use it.
  private static final String NEWEST_FORMAT = "holdfast.newest-format";

  /// For how many comparisons of the copies a member may be behind without advancing. Members
  /// report their index with each comparison, and in a quiet cluster with every third one.
  private static final int STALLED_ROUNDS = 15;

  private final ReplicaConfig config;
  private final NodeComponents parts = new NodeComponents();
  private final StoreClock storeClock;
  private final AppliedStates publication;
  private final DurableIndex durable;
  private final RaftServer.Division division;
  private final RatisMembers members;
  private final LogBatcher batcher;
  private final Repeats repeats = new Repeats(() -> applied().state());
  private final LeaderContact contact;
  private final ReadConfirmer confirmer;
  private final RecordedReads reads;
  private final SnapshotTaker snapshotTaker;
  private final ConsistencyCheckRounds checkups;
  private final HeapBudget heap;
  private final FormatGate formats;
  private final FormatRounds formatRounds;
  private final EntryAttempts attempts;
  private final MemberProgressWatch progress;

  /// Starts this node's replica. It returns when the node takes part in Raft, which may be before
  /// there is a leader.
  ///
  /// @param memory the process's memory in use
  /// @param listener receives every step from the first on: the steps since the newest snapshot are
  ///   applied again before this returns
  /// @throws dev.holdfast.replica.storage.StorageException if the data on the disk cannot be used
  /// @throws IllegalArgumentException if the configuration is invalid
  public static RatisReplica start(
      ReplicaConfig config, Supplier<MemoryUse> memory, Consumer<Step> listener) {
    return new RatisReplica(
        config, FatalErrorHandler.process(), InstantSource.system(), memory, listener);
  }

  public static RatisReplica start(
      ReplicaConfig config, FatalErrorHandler halt, InstantSource clock) {
    return new RatisReplica(config, halt, clock, () -> MemoryUse.UNKNOWN, _ -> {});
  }

  // Writing.

  @Override
  public CompletableFuture<Committed> submit(Request request) {
    return submit(request, config.timing().submit());
  }

  @Override
  public CompletableFuture<Committed> submit(Request request, Duration wantedFor) {
    Optional<CompletableFuture<Committed>> repeat =
        division.getInfo().isLeaderReady()
            ? repeats.outcomeOf(request, wantedFor)
            : Optional.empty();
    return repeat.orElseGet(() -> admit(request, wantedFor));
  }

  private CompletableFuture<Committed> admit(Request request, Duration wantedFor) {
    EncodedRequest encoded = EncodedRequest.of(request);
    if (encoded.size() > ProposalQueue.MAX_REQUEST_BYTES) {
      return CompletableFuture.failedFuture(
          new RequestTooLargeException(
              "the request has %d bytes in the log, and at most %d are allowed; send it in smaller pieces"
                  .formatted(encoded.size(), ProposalQueue.MAX_REQUEST_BYTES)));
    }
    Optional<Alarm> alarm = alarmAgainst(request, encoded);
    if (alarm.isPresent()) {
      return CompletableFuture.failedFuture(new AlarmException(alarm.get()));
    }
    return formatRefusal(request, encoded).isEmpty()
        ? writeIfHeapAllows(request, encoded, wantedFor)
        : formatRounds
            .now(config.timing().submit())
            .thenCompose(_ ->
                formatRefusal(request, encoded)
                    .map(CompletableFuture::completedFuture)
                    .orElseGet(() -> writeIfHeapAllows(request, encoded, wantedFor)));
  }

  /// Writes the request, unless some voter's heap is too small for it.
  private CompletableFuture<Committed> writeIfHeapAllows(
      Request request, EncodedRequest encoded, Duration wantedFor) {
    if (!division.getInfo().isLeaderReady() || hasUsedId(request)) {
      return write(request, encoded, wantedFor);
    }
    boolean isRepair =
        !traits(request).admission().addsData()
            || OldPlanners.isForHealthPlan(request, applied().state());
    return switch (heap.admit(request, encoded.size(), isRepair)) {
      case HeapBudget.Room.Lacking lacking -> refuse(request, lacking);
      case HeapBudget.Room.Taken taken -> {
        // A dependent future wraps its failure, so callers get the original one.
        CompletableFuture<Committed> written = write(request, encoded, wantedFor);
        written.whenComplete((_, _) -> heap.applied(taken));
        yield written;
      }
    };
  }

  private Traits traits(Request request) {
    return Traits.of(request.command(), applied().state());
  }

  /// A planner sends new and known checks together. The results of the known ones are written
  /// before the refusal, so that they still lead to failovers.
  private CompletableFuture<Committed> refuse(Request request, HeapBudget.Room.Lacking lacking) {
    HeapShortageException refusal = new HeapShortageException(lacking.shortage());
    if (lacking.knownChecks().isEmpty()) {
      return CompletableFuture.failedFuture(refusal);
    }
    CompletableFuture<Committed> refused = new CompletableFuture<>();
    submit(Request.of(request.caller(), lacking.knownChecks().get()))
        .whenComplete(
            (_, failure) -> refused.completeExceptionally(failure == null ? refusal : failure));
    return refused;
  }

  private CompletableFuture<Committed> write(
      Request request, EncodedRequest encoded, Duration wantedFor) {
    PendingRequest pending =
        new PendingRequest(
            encoded, traits(request).priority(), config.timing().submit(), wantedFor);
    if (division.getInfo().isLeaderReady()) {
      repeats.add(request, pending);
      batcher.add(pending);
    } else {
      pending.notDone(
          failedEntry()
              .map(entry -> "%s accepts no changes, because %s".formatted(config.node(), entry))
              .orElseGet(() -> standing().whyItDoesNotLead()));
    }
    return pending.future();
  }

  /// The refusal of a command that some member cannot read yet. Such a command must not enter the
  /// log.
  private Optional<Committed> formatRefusal(Request request, EncodedRequest encoded) {
    Applied applied = applied();
    return division.getInfo().isLeaderReady()
        ? formats
            .refusal(
                encoded, request.command().getClass().getSimpleName(), applied.state().revision())
            .map(reply -> new Committed(Math.max(0, applied.index()), 0, reply, Duration.ZERO))
        : Optional.empty();
  }

  /// The alarm that refuses the request, if there is one. The alarm of any voter counts, because
  /// all voters must store the log. A request with a used id is exempt, because it changes nothing.
  private Optional<Alarm> alarmAgainst(Request request, EncodedRequest encoded) {
    return hasUsedId(request)
        ? Optional.empty()
        : checkups.gate().refusal(request, encoded.size(), applied().state());
  }

  private boolean hasUsedId(Request request) {
    return request
        .key()
        .filter(key -> applied().state().requests().find(key.id()).isPresent())
        .isPresent();
  }

  // Reading.

  @Override
  public ConsistencyCheck checkup() {
    return checkups.last();
  }

  @Override
  public Optional<String> heapWarning() {
    return heap.warning(config.node());
  }

  @Override
  public CompletableFuture<Long> confirm() {
    return reads.confirm(confirmer::confirm);
  }

  @Override
  public Applied applied() {
    return publication.applied();
  }

  @Override
  public Applied durable() {
    return durable.applied();
  }

  @Override
  public CompletableFuture<Applied> awaitApplied(long index) {
    return publication.await(index);
  }

  @Override
  public ReplicaStatus standing() {
    ReplicaStatus raft = ReplicaStatus.of(config.node(), division, contact.since());
    // A closed Raft server keeps its last role and leader.
    return failedEntry().isEmpty()
        ? raft
        : new ReplicaStatus(
            raft.node(),
            raft.role() == ReplicaStatus.Role.LEARNER ? raft.role() : ReplicaStatus.Role.FOLLOWER,
            raft.term(),
            Optional.empty(),
            raft.sinceLeader(),
            raft.committedIndex());
  }

  @Override
  public Optional<FailedEntry> failedEntry() {
    return attempts.failure();
  }

  /// Only the leader reports them, because a node that is cut off has outdated indexes of the
  /// others.
  @Override
  public Map<String, Duration> stalledMembers() {
    return division.getInfo().isLeaderReady() ? progress.stalled() : Map.of();
  }

  /// This node's Raft server, for tests that inspect or drive it.
  public RaftServer.Division division() {
    return division;
  }

  @Override
  public Members members() {
    return members;
  }

  public RatisMembers raftMembers() {
    return members;
  }

  @Override
  public AppliedFormats formats() {
    return formats.standing();
  }

  @Override
  public SnapshotCounts snapshots() {
    return snapshotTaker.tally();
  }

  @Override
  public Duration logSync() {
    return LogSyncTime.percentile99(division);
  }

  @Override
  public StoreClock clock() {
    return storeClock;
  }

  @Override
  public AutoCloseable listen(Consumer<Step> listener) {
    return publication.listen(listener);
  }

  @Override
  public void dropCaches() {
    LogCache.evict(division);
    heap.dropEarlierState();
  }

  @Override
  public void close() {
    parts.close();
  }

  // Starting.

  /// Starts the parts of the node, each after those that it needs. [#close] stops them in reverse
  /// order.
  ///
  /// @throws StorageException if the data on the disk cannot be used
  private RatisReplica(
      ReplicaConfig config,
      FatalErrorHandler stop,
      InstantSource clock,
      Supplier<MemoryUse> memory,
      Consumer<Step> listener) {
    this.config = config;
    try {
      MemberClocks clocks =
          new MemberClocks(config.node(), clock, System::nanoTime, () -> voters());
      storeClock = new StoreClock(clock, System::nanoTime, clocks);
      PreparedDirectory opened = PreparedDirectory.open(config, clocks, stop, parts);
      PreparedDirectory data = opened.withoutState();
      attempts = data.attempts();
      progress =
          new MemberProgressWatch(
              member -> data.seen().of(member).map(DirectoryState::index),
              config.safeguards().compareEvery().multipliedBy(STALLED_ROUNDS));
      ConsensusRecorder consensus = parts.add(ConsensusTrace.open(config.node(), config.trace()));
      consensus.found(data.found());
      ExecutorService completions = Executors.newVirtualThreadPerTaskExecutor();
      parts.add(completions::shutdownNow);
      formats =
          new FormatGate(
              Integer.getInteger(NEWEST_FORMAT, Formats.NEWEST), data.recovered().formatVersion());

      Applied start = opened.start();
      Recorder recorder = parts.add(TraceRecorder.open(config.node(), config.trace()));
      recorder.begin(start.index(), start.state());
      publication = publish(config, start, listener, completions);
      durable =
          parts.add(
              new DurableIndex(config.node(), data.mark(), start, consensus::durable, data.halt()));
      StateSums sums = parts.add(new StateSums(config.node(), start.index(), start.state()));

      EmbeddedRaft raft =
          new EmbeddedRaft(
              config,
              data.directory(),
              data.known(),
              data.copies()::lostNothing,
              consensus,
              durable::syncNow,
              data.halt());
      SnapshotLeases leases = new SnapshotLeases(System::nanoTime);
      snapshotTaker =
          parts.add(
              new SnapshotTaker(
                  config,
                  data.snapshots(),
                  leases,
                  data.recovered().snapshot(),
                  needless -> dropLog(raft, needless)));
      Applier applier =
          new Applier(
              publication,
              data.mark(),
              durable,
              recorder,
              sums,
              formats,
              new HeapForecast(memory.get().maxOctets()),
              attempts);
      NodeChannels ports = new NodeChannels(config.tls());
      RaftStateMachine machine = stateMachine(config, data, applier, raft, ports, completions);
      LocalAlarms alarms =
          new LocalAlarms(
              config.node(),
              config.safeguards().freeSpaceAlarm(),
              config.safeguards().stateQuota());
      parts.add(raft);
      parts.add(machine::expectClose);
      division =
          raft.start(
              machine,
              List.of(
                  SnapshotService.of(config.cluster(), data.snapshots(), leases, formats.newest()),
                  TermService.of(config.cluster(), config.node(), raft::term),
                  MemberStatusService.of(
                      config,
                      sums,
                      alarms,
                      data.knownPeers(),
                      data.seen(),
                      clocks::own,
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
      reads = new RecordedReads(consensus, division, answers);
      confirmer =
          new ReadConfirmer(
              config,
              division,
              new PeerTerms(config.cluster(), channels, answers),
              () -> ReplicaStatus.of(config.node(), division, contact.since()).whyItDoesNotLead(),
              completions);

      heap = new HeapBudget(() -> publication.applied().state());
      checkups =
          parts.add(
              new ConsistencyCheckRounds(
                  config,
                  sums,
                  alarms,
                  heap,
                  data.statusClient(),
                  data::freeOctets,
                  memory,
                  () -> checkedMembers(config.node()),
                  () -> division.getInfo().getLeaderId() != null,
                  data::takeOutOfService));
      // All proposals must share this instance, because it numbers the calls by which Ratis
      // recognises repeated requests.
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
          "node %s cannot start with data directory %s: %s"
              .formatted(config.node(), config.dataDirectory(), e.getMessage()),
          e);
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /// Creates the publisher of applied states, with the store's clock and `listener` as its first
  /// listeners.
  private AppliedStates publish(
      ReplicaConfig config, Applied start, Consumer<Step> listener, ExecutorService completions) {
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
      PreparedDirectory data,
      Applier applier,
      EmbeddedRaft raft,
      NodeChannels ports,
      ExecutorService completions) {
    SnapshotFetcher fetcher =
        new SnapshotFetcher(config.cluster(), data.snapshots(), ports, completions);
    return new RaftStateMachine(
        data.directory(),
        data.snapshots(),
        snapshotTaker,
        applier,
        data.halt(),
        data.recovered().snapshot(),
        data.known(),
        (leader, least) -> fetcher.fetch(leader.getAddress(), least),
        raft::spreadCommit);
  }

  /// Raft has closed its log if an entry has failed.
  private void dropLog(EmbeddedRaft raft, long needless) {
    if (failedEntry().isEmpty()) {
      raft.dropLog(needless);
    }
  }

  /// Applies the log as far as it was applied before the stop, and then starts the tasks that keep
  /// the data directory up to date.
  private void follow(PreparedDirectory data) throws IOException {
    data.mark().before().ifPresent(at -> Replay.upTo(at, division.getRaftLog(), publication));
    attempts.unfinished().ifPresent(this::retry);
    attempts.retried();
    stopIfFaultIsLocal(data);
    durable.begin();
    data.statusClient().sendDirectoryState(() -> state(data.directory()));
    data.statusClient()
        .listen(answers -> {
          data.copies().look(answers, data::takeOutOfService);
          progress.look(
              checkedMembers(config.node()).others().keySet(),
              durable.applied().index(),
              System.nanoTime());
          stopIfFaultIsLocal(data);
        });
    snapshotTaker.begin();
  }

  /// Applies the entry that was unfinished at the last stop. It is committed, so this needs no
  /// leader. If it fails, the node starts with the state before it.
  private void retry(LogPosition unfinished) {
    try {
      Replay.upTo(unfinished, division.getRaftLog(), publication);
    } catch (CompletionException | IllegalStateException stopped) {
      if (failedEntry().isEmpty()) {
        throw stopped;
      }
    }
  }

  /// Stops this node if a majority has applied the entry on which it has given up. The cluster then
  /// continues without this node, whose answers would get ever older. One other member is not
  /// enough: it may be the first with a corrected release, and cannot continue alone.
  private void stopIfFaultIsLocal(PreparedDirectory data) {
    Optional<FailedEntry> failed = failedEntry();
    if (failed.isEmpty()) {
      return;
    }
    SortedSet<String> voters = voters();
    if (progress.countApplied(voters, failed.get().index()) > voters.size() / 2) {
      attempts.allowRetry();
      data.halt()
          .now(
              "a majority of the members has applied an entry that fails here, so check this node's release, heap and hardware; %s"
                  .formatted(failed.get()));
    }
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

  private ConsistencyCheckRounds.Members checkedMembers(String self) {
    RaftConfiguration known = division.getRaftConf();
    Map<String, String> others = new TreeMap<>();
    Stream.concat(known.getAllPeers().stream(), known.getAllPeers(RaftPeerRole.LISTENER).stream())
        .filter(peer -> !peer.getId().toString().equals(self))
        .forEach(peer -> others.put(peer.getId().toString(), peer.getAddress()));
    return new ConsistencyCheckRounds.Members(others, voters());
  }

  private SortedSet<String> voters() {
    SortedSet<String> voters = new TreeSet<>();
    division.getRaftConf().getCurrentPeers().forEach(peer -> voters.add(peer.getId().toString()));
    return voters;
  }

  private DirectoryState state(NodeDirectory directory) {
    try {
      return directory.state(durable.applied().index());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
