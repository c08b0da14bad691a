package dev.holdfast.replica.ratis;

import dev.holdfast.file.AtomicFile;
import dev.holdfast.replica.storage.LogPosition;
import dev.holdfast.replica.storage.StorageException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks Raft's log before Ratis reads it, and removes the entries of a write that a power cut has
/// interrupted.
///
/// The defect is that `LogSegment.readSegmentFile` does not distinguish an interrupted write from
/// other damage. Depending on its `CorruptionPolicy`, it either refuses the whole log or drops
/// everything after the damage.
///
/// Ratis writes entries into space that it has filled with zeros, and acknowledges them when their
/// sync has returned. Until then, the disk may store their sectors in any order. A sector that
/// still has its zeros therefore shows that the sync never returned, so that neither the broken
/// entry nor any later one was acknowledged. This class then keeps a copy of the file and cuts
/// these entries off.
///
/// A faulty disk can produce zeros too. So the node refuses to start if anything shows that the
/// broken entry was synced: the applied index, the [SyncedMark], or entries of a later sync.
/// Without a valid mark, only a last entry is cut off.
public final class LogCheck {

  private static final Logger LOG = LoggerFactory.getLogger(LogCheck.class);

  private static final String REJOIN = "; it cannot be trusted; " + StorageException.RECOVERY_HINT;

  private final long applied;
  private final OptionalLong synced;
  private final List<LogPosition> terms = new ArrayList<>();

  private LogCheck(long applied, OptionalLong synced) {
    this.applied = applied;
    this.synced = synced;
  }

  /// Checks the log in `directory`, and repairs it if its last write was interrupted.
  ///
  /// @param applied the last position that this node is known to have applied
  /// @param synced the [SyncedMark] of the last run
  /// @return the entries in the log, if any
  /// @throws StorageException if the log is damaged
  static Optional<Extent> run(Path directory, Optional<LogPosition> applied, OptionalLong synced) {
    try {
      LogSegments segments = LogSegments.in(directory);
      segments.requireNoGap();
      LogCheck check = new LogCheck(applied.map(LogPosition::index).orElse(-1L), synced);
      long last = -1;
      for (LogSegments.Segment closed : segments.closed()) {
        last = check.requireWhole(closed);
      }
      for (LogSegments.Segment open : segments.open()) {
        last = check.repair(open);
      }
      return segments.all().isEmpty() || last < segments.all().getFirst().first()
          ? Optional.empty()
          : Optional.of(new Extent(segments.all().getFirst().first(), check.terms));
    } catch (IOException e) {
      throw new StorageException(
          "the Raft log in %s cannot be read: %s".formatted(directory, e), e);
    }
  }

  /// The last entry that a start would keep of an open log file with this content. The simulation
  /// calls this after its power cuts.
  ///
  /// @param first the index of the file's first entry
  /// @throws StorageException if a node would refuse to start
  public static long lastKept(byte[] content, long first, long applied, long synced) {
    var segment = new LogSegments.Segment(Path.of("log_inprogress_" + first), first, first - 1);
    return new LogCheck(applied, OptionalLong.of(synced)).scan(segment, content).last();
  }

  /// A closed segment was synchronised before it was closed: nothing in it can be torn.
  private long requireWhole(LogSegments.Segment segment) throws IOException {
    LogFrames frames = new LogFrames(Files.readAllBytes(segment.file()));
    int at = LogFrames.HEADER.length;
    for (long index = segment.first(); index <= segment.last(); index++) {
      Optional<LogFrames.Frame> frame = frames.hasHeader() ? frames.at(at) : Optional.empty();
      if (frame.isEmpty() || frame.get().index() != index) {
        throw damaged(segment, at, "entry %d is broken or missing".formatted(index));
      }
      reached(frame.get());
      at = frame.get().end();
    }
    return segment.last();
  }

  private void reached(LogFrames.Frame entry) {
    if (!terms.isEmpty() && terms.getLast().term() == entry.term()) {
      terms.removeLast();
    }
    terms.add(new LogPosition(entry.term(), entry.index()));
  }

  /// Returns the index of the last entry that stays in an open segment.
  ///
  /// The file is synced in any case. A killed process can leave entries that are only in the
  /// operating system's cache, and Ratis takes all entries that it reads at its start as synced.
  private long repair(LogSegments.Segment segment) throws IOException {
    Scan scan = scan(segment, Files.readAllBytes(segment.file()));
    if (scan.tornAt().isPresent()) {
      cutOff(segment, scan.tornAt().getAsInt(), scan.last() + 1);
    }
    try (FileChannel channel = FileChannel.open(segment.file(), StandardOpenOption.WRITE)) {
      channel.force(true);
    }
    AtomicFile.syncDirectory(segment.file().getParent());
    return scan.last();
  }

  /// @param last the last entry before any damage, or the index before the segment
  /// @param tornAt the offset at which an interrupted write is to be cut off
  private record Scan(long last, OptionalInt tornAt) {}

  private Scan scan(LogSegments.Segment segment, byte[] bytes) {
    LogFrames frames = new LogFrames(bytes);
    long last = segment.last();
    if (!frames.hasHeader()) {
      requireOnlyPartialHeader(segment, bytes);
      return new Scan(last, OptionalInt.empty());
    }
    int at = LogFrames.HEADER.length;
    while (!frames.isZeroFrom(at)) {
      Optional<LogFrames.Frame> frame = frames.at(at);
      if (frame.isEmpty()) {
        Optional<String> evidence = evidenceOfDamage(frames, at, last + 1);
        if (evidence.isPresent()) {
          throw damaged(
              segment, at, "entry %d is broken, and %s".formatted(last + 1, evidence.get()));
        }
        return new Scan(last, OptionalInt.of(at));
      }
      if (frame.get().index() != last + 1) {
        throw damaged(
            segment,
            at,
            "entry %d stands where %d belongs".formatted(frame.get().index(), last + 1));
      }
      reached(frame.get());
      at = frame.get().end();
      last++;
    }
    return new Scan(last, OptionalInt.empty());
  }

  /// Why the broken entry `index` at the offset `at` may have been acknowledged; empty if its write
  /// was interrupted.
  private Optional<String> evidenceOfDamage(LogFrames frames, int at, long index) {
    if (index <= applied) {
      return Optional.of("this node had already applied it");
    }
    if (index <= synced.orElse(-1)) {
      return Optional.of("this node had already synced it");
    }
    OptionalLong highest = frames.highestIndexBehind(at);
    if (highest.orElse(index) - index >= RaftSettings.MAX_ENTRIES_PER_SYNC) {
      return Optional.of("entries of a later sync follow it");
    }
    boolean unwritten = frames.hasUnwrittenSector(at);
    if (unwritten && synced.isPresent()) {
      return Optional.empty();
    }
    if (highest.isPresent()) {
      return Optional.of("whole ones follow it");
    }
    if (!frames.declaredEnd(at).map(frames::isZeroFrom).orElse(true)) {
      return Optional.of("is not the last");
    }
    return unwritten || frames.endsWithin(at)
        ? Optional.empty()
        : Optional.of("all parts of it were written");
  }

  /// Ratis deletes a segment that has only the beginning of a header. Any other content without a
  /// header is damage.
  private static void requireOnlyPartialHeader(LogSegments.Segment segment, byte[] bytes) {
    int same = Math.max(0, Arrays.mismatch(bytes, LogFrames.HEADER));
    if (!new LogFrames(bytes).isZeroFrom(same)) {
      throw damaged(segment, 0, "it does not begin as a log segment");
    }
  }

  private static void cutOff(LogSegments.Segment segment, int at, long index) throws IOException {
    Path copy = segment.file().resolveSibling("torn-" + segment.file().getFileName());
    Files.copy(segment.file(), copy, StandardCopyOption.REPLACE_EXISTING);
    try (FileChannel channel = FileChannel.open(segment.file(), StandardOpenOption.WRITE)) {
      channel.truncate(at);
    }
    LOG.warn(
        "The last write of the Raft log was interrupted at byte {} of {}. The entries from {} on"
            + " had not been acknowledged, and were cut off. The file as it was is kept as {}",
        at,
        segment.file(),
        index,
        copy);
  }

  private static StorageException damaged(LogSegments.Segment segment, int at, String how) {
    return new StorageException(
        "the Raft log %s is damaged at byte %d: %s%s".formatted(segment.file(), at, how, REJOIN));
  }

  /// The entries that the log on disk holds, from `first` on, without a gap.
  ///
  /// @param terms the last entry of each term in it, in order; never empty
  record Extent(long first, List<LogPosition> terms) {
    Extent {
      terms = List.copyOf(terms);
    }

    long last() {
      return end().index();
    }

    /// The last entry.
    LogPosition end() {
      return terms.getLast();
    }
  }
}
