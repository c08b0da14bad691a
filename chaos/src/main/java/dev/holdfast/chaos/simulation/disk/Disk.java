package dev.holdfast.chaos.simulation.disk;

import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.replica.storage.DirectoryState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The persistent data of a node: term and vote, the log and its synced part, the newest snapshot,
/// and the applied index.
///
/// Term, vote and snapshot are synced when they are written, as in production. The applied index is
/// written with each entry and synced a moment later, so a power cut may take it back a little.
public final class Disk {

  public static final int NOBODY = -1;

  private static final int SMALL_FILE = 64;

  private final List<LogRecord> log = new ArrayList<>();
  private long base;
  private long baseTerm;
  private long synced;
  private long term;
  private int votedFor = NOBODY;
  private Optional<SnapshotRecord> snapshot = Optional.empty();
  private long mark;
  private long syncedMark;
  private long usedBytes;

  /// The total space for the node's files; other files use the rest.
  private long capacity = Long.MAX_VALUE;

  private DirectoryState directory = new DirectoryState(0, "", 0, -1);
  private final Map<Integer, DirectoryState> seen = new TreeMap<>();

  public Disk() {}

  /// A copy, to be restored later.
  public Disk copy() {
    Disk copy = new Disk();
    copy.log.addAll(log);
    copy.base = base;
    copy.baseTerm = baseTerm;
    copy.synced = synced;
    copy.term = term;
    copy.votedFor = votedFor;
    copy.snapshot = snapshot;
    copy.mark = mark;
    copy.syncedMark = syncedMark;
    copy.usedBytes = usedBytes;
    copy.directory = directory;
    copy.seen.putAll(seen);
    return copy;
  }

  /// Counts a start of the node with this disk.
  public void countStart(String id) {
    directory = new DirectoryState(directory.start() + 1, id, term, last());
  }

  /// Its progress, which the other nodes record.
  ///
  /// @param index up to which the log is known to be committed
  public DirectoryState directory(long index) {
    return new DirectoryState(directory.start(), directory.startId(), term, index);
  }

  public void saw(int node, DirectoryState state) {
    seen.merge(node, state, DirectoryState::and);
  }

  public Optional<DirectoryState> seen(int node) {
    return Optional.ofNullable(seen.get(node));
  }

  /// Another node has a new disk, so earlier records of its directory do not count.
  public void forget(int node) {
    seen.remove(node);
  }

  /// Fills the disk with other files up to this much free space.
  public void leave(long free) {
    capacity = usedBytes + free;
  }

  public void leaveAll() {
    capacity = Long.MAX_VALUE;
  }

  public boolean isFull() {
    return usedBytes + SMALL_FILE > capacity;
  }

  public boolean hasSpaceFor(long more) {
    return usedBytes + more <= capacity;
  }

  private void take(long more) {
    if (!hasSpaceFor(more)) {
      throw new DiskFullException();
    }
    usedBytes += more;
  }

  public long term() {
    return term;
  }

  public int votedFor() {
    return votedFor;
  }

  /// Replaces both, or neither if the disk is full.
  public void write(long newTerm, int vote) {
    if (isFull()) {
      throw new DiskFullException();
    }
    term = newTerm;
    votedFor = vote;
  }

  /// The index before the log's first entry.
  public long base() {
    return base;
  }

  public long last() {
    return base + log.size();
  }

  public long lastTerm() {
    return termAt(last());
  }

  /// The term of the entry at `index`; -1 if it is not in this log.
  public long termAt(long index) {
    if (index == base) {
      return baseTerm;
    }
    return index < base || index > last() ? -1 : at(index).term();
  }

  public LogRecord at(long index) {
    return log.get((int) (index - base - 1));
  }

  /// At most `most` records after `index`.
  public List<LogRecord> after(long index, int most) {
    int from = (int) (index - base);
    return List.copyOf(log.subList(from, Math.min(log.size(), from + most)));
  }

  public void append(LogRecord record) {
    if (record.index() != last() + 1) {
      throw new IllegalStateException(
          "entry %d does not follow %d".formatted(record.index(), last()));
    }
    take(record.bytes().length);
    log.add(record);
  }

  /// Removes the entry at `index` and all after it.
  public void truncateFrom(long index) {
    drop((int) (index - base - 1), log.size());
    synced = Math.min(synced, index - 1);
  }

  private void drop(int from, int to) {
    List<LogRecord> dropped = log.subList(from, to);
    dropped.forEach(record -> usedBytes -= record.bytes().length);
    dropped.clear();
  }

  public long synced() {
    return synced;
  }

  public void synced(long upTo) {
    synced = Math.max(synced, Math.min(upTo, last()));
  }

  public long mark() {
    return mark;
  }

  public void mark(long applied) {
    mark = Math.max(mark, applied);
  }

  public void syncedMark(long applied) {
    syncedMark = Math.max(syncedMark, applied);
  }

  public Optional<SnapshotRecord> snapshot() {
    return snapshot;
  }

  /// Writes a snapshot of this node, and deletes log entries that it covers.
  ///
  /// @param kept how many of them to keep, for followers that are a little behind
  public void write(SnapshotRecord taken, int kept) {
    replace(taken);
    synced = Math.max(synced, taken.index());
    long dropTo = taken.index() - kept;
    if (dropTo > base) {
      baseTerm = termAt(dropTo);
      drop(0, (int) (dropTo - base));
      base = dropTo;
    }
  }

  /// The old snapshot is deleted when the new one is complete.
  private void replace(SnapshotRecord newer) {
    take(newer.bytes().length);
    usedBytes -= snapshot.map(older -> older.bytes().length).orElse(0);
    snapshot = Optional.of(newer);
  }

  /// Installs a snapshot of the leader, which replaces the whole log.
  public void install(SnapshotRecord fetched) {
    replace(fetched);
    drop(0, log.size());
    base = fetched.index();
    baseTerm = fetched.term();
    synced = base;
    mark = base;
    syncedMark = base;
  }

  /// Keeps the synced part of the log, and any sectors of the rest. The log then ends where the
  /// node's next start would cut it off.
  public void cutPower(SeededRandom random) {
    long whole = random.between(synced, last());
    mark = random.between(syncedMark, mark);
    syncedMark = mark;
    if (whole < last()) {
      SeededRandom sectors = random.fork("sectors after entry %d of %d".formatted(whole, last()));
      long kept = InterruptedWrite.lastKept(after(synced, log.size()), whole + 1, mark, sectors);
      drop((int) (kept - base), log.size());
    }
    synced = last();
  }

  /// The process ended but the machine runs, so all written data reaches the disk.
  public void settle() {
    synced = last();
    syncedMark = mark;
  }
}
