package dev.holdfast.chaos.simulation.cluster;

import dev.holdfast.chaos.simulation.disk.LogRecord;
import dev.holdfast.chaos.simulation.engine.CoverageGoal;
import dev.holdfast.chaos.simulation.engine.EventLog;
import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.chaos.simulation.engine.Tally;
import dev.holdfast.chaos.simulation.engine.Timeline;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Rules;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The nodes, their shared settings, and which of them have a vote.
///
/// A node that lost its disk does not know its votes and the entries it acknowledged. In a real
/// cluster an operator removes it and adds it again. The simulation keeps the relevant part: the
/// node has no vote until it holds everything that was committed when it lost its disk, in a term
/// at least as high as the one it knew.
public final class Cluster {

  /// The share of runs with large plans in which memory is short.
  private static final double LITTLE_MEMORY = 0.2;

  private static final long SMALL_HEAP = 60L << 20;

  private final Timeline timeline;
  private final Network network;
  private final Tally tally;
  private final EventLog eventLog;
  private final ClusterListener audience;
  private final Rules rules;
  private final int snapshotAfter;
  private final long syncMostMicros;
  private final Optional<Long> smallestHeap;
  private final boolean[] withoutVote;
  private final long[] voteFromIndex;
  private final long[] voteFromTerm;
  private final int[] voteEpoch;
  private final List<Member> members;
  private Set<String> voters;
  private long committed;

  /// @param rules of the protocol, limits above all
  /// @param snapshotAfter how many requests a node applies before it takes a snapshot
  public Cluster(
      int size,
      Timeline timeline,
      Network network,
      Tally tally,
      EventLog eventLog,
      ClusterListener audience,
      Rules rules,
      int snapshotAfter,
      SeededRandom random) {
    this.timeline = timeline;
    this.network = network;
    this.tally = tally;
    this.eventLog = eventLog;
    this.audience = audience;
    this.rules = rules;
    this.snapshotAfter = snapshotAfter;
    this.syncMostMicros = random.happens(0.5) ? 4_000 : random.between(4_000, 500_000);
    this.smallestHeap =
        plansMayBeLarge(rules) && random.fork("heap").happens(LITTLE_MEMORY)
            ? Optional.of(SMALL_HEAP)
            : Optional.empty();
    this.withoutVote = new boolean[size];
    this.voteFromIndex = new long[size];
    this.voteFromTerm = new long[size];
    this.voteEpoch = new int[size];
    this.voters = namesOfVoters();
    this.members =
        IntStream.range(0, size)
            .mapToObj(id -> new Member(this, id, random.fork("node " + id)))
            .toList();
  }

  public List<Member> members() {
    return members;
  }

  public Member member(int id) {
    return members.get(id);
  }

  public int size() {
    return withoutVote.length;
  }

  private static boolean plansMayBeLarge(Rules rules) {
    return !rules.lowered().containsKey(Limit.STAGED_OCTETS)
        && !rules.lowered().containsKey(Limit.STAGED_OCTETS_OF_CALLER);
  }

  /// Bytes of heap at the smallest node, if memory is short.
  public Optional<Long> smallestHeap() {
    return smallestHeap;
  }

  /// The other nodes that this one can reach.
  List<Member> reachableFrom(Member node) {
    return members.stream()
        .filter(other -> other != node && other.isAwake())
        .filter(other -> !network.isCut(node.id(), other.id()))
        .filter(other -> !network.isCut(other.id(), node.id()))
        .toList();
  }

  /// Sends a call from `networkId` to a node, and the answer back. Either may be lost.
  public void call(int networkId, int node, Call call, Consumer<Answer> caller) {
    network.send(
        networkId,
        node,
        "call",
        () ->
            member(node)
                .take(
                    call,
                    answer ->
                        network.send(node, networkId, "answer", () -> caller.accept(answer))));
  }

  Timeline timeline() {
    return timeline;
  }

  public Network network() {
    return network;
  }

  Tally tally() {
    return tally;
  }

  EventLog eventLog() {
    return eventLog;
  }

  ClusterListener audience() {
    return audience;
  }

  public Rules rules() {
    return rules;
  }

  private Set<String> namesOfVoters() {
    return IntStream.range(0, size())
        .filter(this::hasVote)
        .mapToObj(Member::name)
        .collect(Collectors.toUnmodifiableSet());
  }

  /// The names of the nodes that have a vote.
  Set<String> voters() {
    return voters;
  }

  int snapshotAfter() {
    return snapshotAfter;
  }

  /// The longest time of a sync.
  long syncMostMicros() {
    return syncMostMicros;
  }

  boolean hasVote(int id) {
    return !withoutVote[id];
  }

  /// The node without a vote after the loss of its disk, if there is one.
  public Optional<Member> withoutVote() {
    return members.stream().filter(member -> !hasVote(member.id())).findFirst();
  }

  /// While one node has no vote, no other may lose its disk: the others hold the only copies.
  boolean allHaveVotes() {
    return withoutVote().isEmpty();
  }

  /// How often a node has lost its disk, which voids its earlier votes.
  int voteEpoch(int id) {
    return voteEpoch[id];
  }

  void withdrawVote(int id, long term) {
    withoutVote[id] = true;
    voters = namesOfVoters();
    voteFromIndex[id] = committed;
    voteFromTerm[id] = Math.max(voteFromTerm[id], term);
    voteEpoch[id]++;
    members.forEach(member -> member.forget(id));
  }

  /// A leader reports the last log index on a node's disk.
  void caughtUp(int id, long match, long term) {
    if (withoutVote[id] && match >= voteFromIndex[id] && term >= voteFromTerm[id]) {
      withoutVote[id] = false;
      voters = namesOfVoters();
      eventLog.log(member(id).name(), () -> "has a vote again");
    }
  }

  void committed(Member leader, LogRecord record) {
    committed = Math.max(committed, record.index());
    tally.count(CoverageGoal.ENTRY_COMMITTED);
    timeline.mark(record.index());
    timeline.mark(Arrays.hashCode(record.bytes()));
    audience.committed(leader, record);
  }
}
