package dev.holdfast.chaos.simulation.cluster;

import dev.holdfast.chaos.simulation.disk.Disk;
import dev.holdfast.chaos.simulation.disk.DiskFullException;
import dev.holdfast.chaos.simulation.disk.LogRecord;
import dev.holdfast.chaos.simulation.disk.SnapshotRecord;
import dev.holdfast.chaos.simulation.engine.CoverageGoal;
import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.storage.DirectoryState;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// One node: running, paused or stopped, with a clock of its own that may be wrong.
public final class Member {

  private final Cluster cluster;
  private final int id;
  private final SeededRandom random;
  private Disk disk = new Disk();
  private Consensus consensus;
  private StateReplica copy;
  private RequestHandler handler;
  private NodeStoreClock time;
  private Heap heap;
  private DnsService dns;
  private final WallClock clock;
  private final NodeSpeed pace;
  private final ProcessLifetime life;
  private boolean wiped;

  Member(Cluster cluster, int id, SeededRandom random) {
    this.cluster = cluster;
    this.id = id;
    this.random = random;
    this.clock = new WallClock(this, cluster.timeline(), cluster.audience());
    this.pace = new NodeSpeed(random, cluster.syncMostMicros());
    this.life = new ProcessLifetime(cluster.timeline(), this::diskFull);
    begin();
  }

  public int id() {
    return id;
  }

  public String name() {
    return name(id);
  }

  static String name(int of) {
    return "node-" + (of + 1);
  }

  // Starting and ending.

  private void begin() {
    disk.countStart("%d-%d".formatted(id, life.begin()));
    time = new NodeStoreClock(this);
    heap = new Heap(this, cluster.smallestHeap());
    copy = new StateReplica(this);
    copy.recover(disk);
    consensus = new Consensus(this, disk, cluster.size(), copy.index());
    handler = new RequestHandler(this);
    dns = new DnsService(this);
  }

  public boolean isUp() {
    return life.isUp();
  }

  /// Whether it runs and is not paused.
  public boolean isAwake() {
    return life.isAwake();
  }

  /// Kills the process. Everything it had written reaches the disk.
  public void kill() {
    if (isUp()) {
      tally(CoverageGoal.NODE_KILLED);
      log(() -> "is killed");
      life.end();
      disk.settle();
    }
  }

  /// Cuts the power: unsynced data may be lost.
  public void cutPower() {
    if (isUp()) {
      tally(CoverageGoal.POWER_CUT);
      log(() -> "loses power");
      life.end();
      disk.cutPower(random);
    }
  }

  /// Starts, unless the disk is too full for the files that a start writes.
  public void start() {
    if (!isUp() && !disk.isFull()) {
      new DirectoryCopy(this, disk, epoch()).requireNewest();
      begin();
      log(() -> "starts again at entry %d of %d in its log".formatted(copy.index(), disk.last()));
      cluster.audience().restarted(this, wiped);
      wiped = false;
    }
  }

  /// Deletes its disk. It returns without a vote, until it holds all it had acknowledged.
  public void wipe() {
    if (isUp() && cluster.allHaveVotes()) {
      tally(CoverageGoal.NODE_WIPED);
      log(() -> "loses its disk");
      life.end();
      replaceDisk();
    }
  }

  private void replaceDisk() {
    cluster.withdrawVote(id, disk.term());
    disk = new Disk();
    wiped = true;
  }

  /// Replaces the node's directory with an earlier copy and starts the node, which has to refuse
  /// and then continues with an empty disk. The copy cannot be recognised as old just after it was
  /// made and while the other nodes are away; then nothing is done.
  public void restore(DirectoryCopy copy) {
    if (isUp() && cluster.allHaveVotes() && copy.isSeenToBeOld()) {
      tally(CoverageGoal.COPY_RESTORED);
      log(() -> "is put back to an old copy of its directory");
      life.end();
      if (copy.isRefused()) {
        replaceDisk();
      } else {
        disk = copy.disk();
      }
      start();
    }
  }

  public DirectoryCopy copyDirectory() {
    return new DirectoryCopy(this, disk.copy(), epoch());
  }

  List<Member> reachable() {
    return cluster.reachableFrom(this);
  }

  Disk disk() {
    return disk;
  }

  int epoch() {
    return cluster.voteEpoch(id);
  }

  /// Pauses the process like SIGSTOP; incoming messages wait.
  public void pause() {
    if (isAwake()) {
      tally(CoverageGoal.NODE_PAUSED);
      log(() -> "is held");
      life.pause();
    }
  }

  public void resume() {
    if (isUp() && !isAwake()) {
      log(() -> "goes on");
      life.resume();
    }
  }

  /// Schedules an action, which is dropped if the node restarts before.
  void after(long delayMicros, String label, Runnable action) {
    life.after(delayMicros, label, action);
  }

  private void diskFull(DiskFullException full) {
    tally(CoverageGoal.DISK_FULL);
    log(() -> "ends: " + full.getMessage());
    life.end();
    disk.settle();
  }

  /// Leaves this much of its disk free, until [#freeDisk].
  public void fillDisk(long left) {
    disk.leave(left);
  }

  public void freeDisk() {
    disk.leaveAll();
  }

  // Clock, disk and speed.

  public WallClock clock() {
    return clock;
  }

  long nanos() {
    return cluster.timeline().elapsedNanos();
  }

  Heap heap() {
    return heap;
  }

  NodeStoreClock time() {
    return time;
  }

  public NodeSpeed pace() {
    return pace;
  }

  /// Ends pauses and delays. Its clock stays as it is.
  public void heal() {
    pace.heal();
    freeDisk();
    resume();
  }

  int logEntriesKept() {
    return random.below(cluster.snapshotAfter());
  }

  long nowMicros() {
    return cluster.timeline().nowMicros();
  }

  SeededRandom random() {
    return random;
  }

  // Messages.

  void send(int to, Message message) {
    DirectoryState directory = disk.directory(consensus.committed());
    Envelope letter =
        new Envelope(id, cluster.voteEpoch(id), time.own(), nanos(), directory, message);
    Member receiver = cluster.member(to);
    cluster
        .network()
        .send(
            id,
            to,
            message.getClass().getSimpleName(),
            () -> receiver.life.perform(() -> receiver.read(letter)));
  }

  private void read(Envelope letter) {
    int from = letter.from();
    if (letter.epoch() == cluster.voteEpoch(from)) {
      time.read(from, letter.clock(), letter.sentNanos());
      disk.saw(from, letter.directory());
      consensus.receive(from, letter.message());
    }
  }

  void askTerms(Message.AskTerm ask) {
    for (int other = 0; other < cluster.size(); other++) {
      if (other != id && cluster.hasVote(other)) {
        send(other, ask);
      }
    }
  }

  void readAtLeader(Consumer<Answer> caller) {
    consensus
        .leader()
        .ifPresentOrElse(
            leader -> cluster.call(id, leader, new Call.Read(), caller),
            () -> caller.accept(new Answer.NotHere(OptionalInt.empty())));
  }

  /// Receives a call from the network.
  void take(Call call, Consumer<Answer> caller) {
    life.perform(() -> handler.take(call, caller));
  }

  void tally(CoverageGoal what) {
    cluster.tally().count(what);
  }

  void tally(CoverageGoal what, long more) {
    cluster.tally().count(what, more);
  }

  void log(Supplier<String> what) {
    cluster.eventLog().log(name(), what);
  }

  // For the parts of a node.

  Cluster cluster() {
    return cluster;
  }

  RequestHandler handler() {
    return handler;
  }

  Consensus consensus() {
    return consensus;
  }

  boolean hasVote() {
    return cluster.hasVote(id);
  }

  boolean hasVote(int other) {
    return cluster.hasVote(other);
  }

  void caughtUp(int other, long match, long term) {
    cluster.caughtUp(other, match, term);
  }

  void committed(LogRecord record) {
    cluster.committed(this, record);
  }

  void mayApply() {
    copy.goOn();
  }

  void installed(SnapshotRecord snapshot) {
    tally(CoverageGoal.SNAPSHOT_INSTALLED);
    log(() -> "takes over a snapshot at entry %d".formatted(snapshot.index()));
    copy.load(snapshot);
    cluster.audience().installed(this);
  }

  void applied(StateReplica.Applied applied) {
    cluster
        .audience()
        .applied(this, applied.record(), applied.before(), applied.after(), applied.steps());
    handler.applied(applied);
  }

  void answersAnew() {
    cluster.audience().answersAnew(this);
  }

  // For observers.

  public State state() {
    return copy.state();
  }

  /// The state from which this node answers DNS.
  public State durable() {
    return copy.durable();
  }

  long durableIndex() {
    return copy.durableIndex();
  }

  void checkSelf() {
    dns.look();
    heap.look();
  }

  /// Whether it answers DNS queries, and not with SERVFAIL.
  public boolean answersDns() {
    return dns.answers();
  }

  public long applied() {
    return copy.index();
  }

  public boolean leads() {
    return isUp() && consensus.leads();
  }

  /// Steps down if it leads.
  public void resign() {
    if (isAwake()) {
      consensus.resign();
    }
  }

  /// Another node has lost its disk, and with it all entries it had acknowledged.
  void forget(int other) {
    disk.forget(other);
    if (isUp()) {
      consensus.forget(other);
    }
  }

  public void takeSnapshot() {
    if (isAwake() && copy.index() > 0) {
      copy.snapshot(disk);
    }
  }
}
