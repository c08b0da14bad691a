package dev.holdfast.spec.trace.consensus;

import dev.holdfast.spec.trace.Fields;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/// Translates the records of one node.
final class NodeSteps {

  /// What a node found on its disk.
  ///
  /// @param log the end of each term in it, in order
  record Found(long term, String vote, List<LogEnd> log, long applied) {

    static Found of(Fields start) {
      return new Found(
          start.number("term"),
          start.text("vote"),
          start.list("log").stream()
              .map(run -> new LogEnd(run.number("term"), run.number("index")))
              .toList(),
          start.number("applied"));
    }

    LogEnd end() {
      return log.isEmpty() ? LogEnd.NONE : log.getLast();
    }
  }

  private final String node;
  private final Facts facts;
  private final Found first;
  private final List<Step> steps = new ArrayList<>();
  private long term;
  private String vote;
  private String leader = "";
  private LogEnd end;
  private long synced;
  private long committed;
  private long durable;

  /// Terms whose leader was refused without a newer one.
  private final List<Long> early = new ArrayList<>();

  /// Up to which index the next start finds the log.
  private long onDisk = Long.MAX_VALUE;

  /// Whether the node has voted for itself since its last start, and has not been elected yet. A
  /// leader that starts again has its own vote on its disk too, but cannot lead that term again.
  private boolean isCandidate;

  /// The end of the log when the node was elected last.
  private long electedAt = Long.MAX_VALUE;

  private NodeSteps(String node, Found first, Facts facts) {
    this.node = node;
    this.facts = facts;
    this.first = first;
    begin(first);
  }

  static NodeSteps of(NodeFile file, Facts facts) {
    List<Fields> records = file.records();
    NodeSteps steps = new NodeSteps(file.node(), Found.of(records.getFirst()), facts);
    for (int i = 1; i < records.size(); i++) {
      steps.add(i, records.get(i));
    }
    steps.addLost(Optional.empty());
    steps.addRefused();
    return steps;
  }

  String node() {
    return node;
  }

  Found first() {
    return first;
  }

  List<Step> steps() {
    return steps;
  }

  private void begin(Found found) {
    term = found.term();
    vote = found.vote();
    isCandidate = false;
    leader = "";
    end = found.end();
    synced = end.index();
    committed = found.applied();
    durable = found.applied();
    early.clear();
  }

  private void add(int number, Fields record) {
    switch (record.text("record")) {
      case "start" -> {
        Found found = Found.of(record);
        addLost(Optional.of(found));
        syncLast(found.end().index());
        steps.add(new Step.Start(number, found.term(), found.vote(), found.end(), found.applied()));
        begin(found);
      }
      case "vote" -> vote(number, record.number("term"), record.text("vote"));
      case "leader" -> lead(number);
      case "progress" -> progress(number, record);
      case "snapshot" -> {
        LogEnd at = new LogEnd(record.number("term"), record.number("index"));
        steps.add(new Step.Snapshot(number, term, at));
        end = at.compareTo(end) > 0 ? at : end;
        synced = Math.max(synced, at.index());
        committed = Math.max(committed, at.index());
      }
      case "read" -> lateRead(number, record);
      case "members", "end" -> {
        // Facts has the members, and an end says nothing of the consensus.
      }
      default -> throw record.problem("'%s' is no record".formatted(record.text("record")));
    }
  }

  private void vote(int number, long newTerm, String candidate) {
    term = newTerm;
    vote = candidate;
    isCandidate = candidate.equals(node);
    leader = "";
    steps.add(new Step.Vote(number, term, vote));
    addRefused();
  }

  private void lead(int number) {
    leader = node;
    isCandidate = false;
    electedAt = end.index();
    steps.add(new Step.Elected(number, term));
  }

  /// Entries may be recorded a moment before the leader who sent them.
  private void progress(int number, Fields record) {
    boolean follows = record.number("last_term") == term;
    leader = follows ? facts.leader(term) : record.text("leader");
    // A new leader logs an entry, which may come a moment after its election.
    boolean isFirst = leader.equals(node) && !follows && record.number("last") == electedAt;
    progress(
        number,
        isFirst
            ? new LogEnd(term, electedAt + 1)
            : new LogEnd(record.number("last_term"), record.number("last")),
        record.number("synced"),
        record.number("committed"),
        record.number("durable"),
        record.list("commits").stream().map(this::held).toList(),
        record.list("reads"),
        refused(record));
  }

  /// A node refuses a leader as soon as it stands for election, and records that once its vote is
  /// on disk. So a refusal without a newer term waits for the vote.
  private List<Long> refused(Fields record) {
    List<Long> refused = new ArrayList<>();
    for (Fields message : record.list("refused")) {
      long of = message.number("term");
      (of < term ? refused : early).add(of);
    }
    return refused;
  }

  /// A leader commits by an entry of its own term. What it knew before stays as it was recorded
  /// then.
  private void progress(
      int number,
      LogEnd newEnd,
      long newSynced,
      long newCommitted,
      long newDurable,
      List<Step.Held> held,
      List<Fields> reads,
      List<Long> refused) {
    long before = end.index();
    end = newEnd;
    synced = newSynced;
    if (!leader.equals(node) || newCommitted > electedAt) {
      committed = Math.max(committed, newCommitted);
    }
    durable = Math.max(durable, Math.min(newDurable, committed));
    syncLast(synced);
    steps.add(
        new Step.Progress(
            number,
            term,
            leader,
            before,
            end,
            Math.max(synced, committed),
            committed,
            durable,
            held,
            reads.stream().map(NodeSteps::read).toList(),
            refused));
  }

  /// Older files do not name the entry. DNS did not answer from it before it was applied.
  private Step.Held held(Fields commit) {
    return new Step.Held(
        commit.has("index") ? commit.number("index") : durable,
        new TreeSet<>(commit.texts("held_by")));
  }

  private static Step.Read read(Fields read) {
    return new Step.Read(
        read.number("index"), read.number("missing"), new TreeSet<>(read.texts("confirmed_by")));
  }

  /// A read that ended when the node knew a newer term already.
  private void lateRead(int number, Fields record) {
    addUnchanged(number, record.number("term"), List.of(read(record)), List.of());
  }

  private void addRefused() {
    if (!early.isEmpty()) {
      addUnchanged(-1, term, List.of(), List.copyOf(early));
      early.clear();
    }
  }

  /// A stretch in which the log did not change.
  private void addUnchanged(int number, long of, List<Step.Read> reads, List<Long> refused) {
    steps.add(
        new Step.Progress(
            number,
            of,
            "",
            end.index(),
            end,
            synced,
            committed,
            durable,
            List.of(),
            reads,
            refused));
  }

  /// What is on the disk at the end of a stretch may have been synced at the end of the one before:
  /// the leader of that one may have counted it.
  private void syncLast(long index) {
    if (!steps.isEmpty() && steps.getLast() instanceof Step.Progress last) {
      steps.set(steps.size() - 1, last.synced(index));
    }
  }

  /// Adds what the node did in its last moments, as far as its disk and other nodes show it.
  ///
  /// @param found at the next start; empty if there was none
  private void addLost(Optional<Found> found) {
    LogEnd disk = found.map(Found::end).orElse(LogEnd.NONE);
    long applied = found.map(Found::applied).orElse(-1L);
    onDisk = found.map(it -> it.end().index()).orElse(Long.MAX_VALUE);
    lostElection();
    if (leader.equals(node)) {
      lostAsLeader(disk, applied);
    } else if (found.isEmpty()) {
      // The run may have ended before the first entry of this term.
      follow(facts.reached(term) < 0 ? end : new LogEnd(term, facts.reached(term)), committed);
    } else if (disk.term() <= term) {
      follow(disk, applied);
    }
    if (found.filter(this::hasVotedSince).isPresent()) {
      vote(-1, found.get().term(), found.get().vote());
      lostElection();
      if (leader.equals(node)) {
        lostAsLeader(disk, applied);
      } else {
        follow(disk, applied);
      }
    }
  }

  /// Whether the disk has a vote after the last recorded one. An older one is a fault, which the
  /// start shows.
  private boolean hasVotedSince(Found found) {
    return found.term() > term
        || (found.term() == term && vote.isEmpty() && !found.vote().isEmpty());
  }

  private void lostElection() {
    if (leader.isEmpty() && isCandidate && facts.leader(term).equals(node)) {
      lead(-1);
    }
  }

  private void lostAsLeader(LogEnd disk, long applied) {
    long own = Math.max(facts.reached(term), disk.term() == term ? disk.index() : -1);
    LogEnd most = own > end.index() ? new LogEnd(term, own) : end;
    lost(most, Math.max(facts.committed(term), applied));
  }

  private void follow(LogEnd most, long applied) {
    leader = facts.leader(term).equals(node) ? "" : facts.leader(term);
    LogEnd received = mayHaveTruncated() ? new LogEnd(term, facts.reached(term)) : most;
    lost(!leader.isEmpty() && received.compareTo(end) > 0 ? received : end, applied);
  }

  /// A follower truncates entries that conflict with those of a new leader, and may end before it
  /// has synced their replacements. The specification decides whether there was a conflict.
  private boolean mayHaveTruncated() {
    return onDisk < synced && end.term() < term && facts.reached(term) >= 0;
  }

  /// A leader may have sent entries that its own disk has lost.
  private void lost(LogEnd most, long known) {
    long kept = Math.min(most.index(), onDisk);
    if (most.compareTo(end) > 0 || kept > synced || known > committed) {
      progress(-1, most, kept, known, durable, List.of(), List.of(), List.of());
    }
  }
}
