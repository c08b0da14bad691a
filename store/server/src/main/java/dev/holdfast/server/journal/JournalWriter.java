package dev.holdfast.server.journal;

import dev.holdfast.replica.Replica;
import dev.holdfast.server.journal.Block.Position;
import dev.holdfast.server.journal.BlockEncoder.Encoded;
import dev.holdfast.v1.AuditEntry;
import dev.holdfast.v1.JournalGap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Appends lines to the newest segment, inserts copied segments, and deletes old ones. One thread
/// uses it, and opens a new one after any failure.
///
/// It never syncs what it appends, so that it cannot delay the syncs of the log. After a crash, the
/// replay of the log brings the lost entries again.
///
/// The age of a segment comes from the times of the later entries, which are the store's, and from
/// the monotonic clock since the newest one. Neither the wall clock nor the times of files count.
/// Even the store's time can leap, because nodes trust their clocks at startup. Such a leap looks
/// like a pause between two entries, so a pause counts for at most an eighth of the maximum age.
/// With 90 days, a restart with a clock that is a year ahead thus ages the journal by 11 days.
final class JournalWriter {
  private static final int MAX_AGE_TIMES_MAX_PAUSE = 8;

  private final Journal.Options options;
  private final List<Segment> segments;
  private final BlockEncoder encoder;
  private boolean isWithinEntry;
  private long totalBytes;
  private long appendedNanos;

  /// Repairs the end of the journal, and continues there.
  JournalWriter(Journal.Options options) throws IOException {
    this.options = options;
    if (!Files.isDirectory(options.directory())) {
      Files.createDirectory(options.directory());
    }
    segments = new ArrayList<>(Segment.allIn(options.directory()));
    Optional<Position> last = Optional.empty();
    while (!segments.isEmpty() && last.isEmpty()) {
      last = segments.getLast().repair();
      if (last.isEmpty()) {
        segments.removeLast();
      }
    }
    encoder = new BlockEncoder(last.orElse(Position.START), this::append);
    appendedNanos = options.nanos().getAsLong();
    countBytes();
  }

  /// The last entry that was added or lies in a marked gap.
  Position last() {
    return encoder.last();
  }

  long totalBytes() {
    return totalBytes;
  }

  /// @param step one that has added an entry to the audit log
  void add(Replica.Step step) throws IOException {
    Optional<PlainPut> plain = PlainPut.of(step);
    if (plain.isEmpty()) {
      Entries.write(step, this);
    } else {
      encoder.add(Position.lastOf(step.after().audit()), plain.get());
    }
  }

  /// @param isWhole false if another line of the same entry follows
  void add(AuditEntry line, boolean isWhole) throws IOException {
    encoder.add(line, isWhole);
  }

  /// Marks the entries after the last one, up to and including `end`, as missing.
  void skipTo(Position end, JournalGap.Cause cause) throws IOException {
    encoder.add(last().next().gapTo(end, cause), cause == JournalGap.Cause.CAUSE_RESTORED);
  }

  void flush() throws IOException {
    encoder.flush();
  }

  private void append(Encoded block) throws IOException {
    if (segments.isEmpty() || (!isWithinEntry && isFinished(segments.getLast(), block.last()))) {
      segments.add(new Segment(options.directory(), block.first()));
    }
    Segment segment = segments.getLast();
    byte[] record = block.at(segment.data().toFile().length()).encoded();
    append(segment.data(), block.bytes());
    append(segment.index(), record);
    isWithinEntry = block.kind() == Block.Kind.PART;
    appendedNanos = options.nanos().getAsLong();
    trimToSize();
  }

  private boolean isFinished(Segment segment, Position next) {
    return segment.bytes() >= options.segmentBytes()
        || next.millis() - segment.first().millis() > options.segmentMillis()
        || !Files.exists(segment.data());
  }

  private void append(Path file, byte[] bytes) throws IOException {
    Files.write(file, bytes, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    totalBytes += bytes.length;
  }

  /// Puts `copy` in the place of the end of a gap, or of a whole gap.
  ///
  /// The segment that has the gap is split. Its blocks behind the gap become a segment of their
  /// own, then the copy appears, and only then is the old segment cut. A segment ends where the
  /// next one begins, whatever else it contains, so a crash between the steps loses nothing.
  ///
  /// @return whether the journal's limits leave room for entries before `copy`
  boolean insert(StagedSegment copy) throws IOException {
    flush();
    long first = copy.first().sequence();
    long last = copy.last().sequence();
    List<Segment> present = Segment.allIn(options.directory());
    int count = (int) present.stream().filter(it -> it.first().sequence() <= first).count();
    if (count == 0) {
      return false;
    }
    Segment split = present.get(count - 1);
    long end =
        count == present.size() ? last().sequence() : present.get(count).first().sequence() - 1;
    List<Block> blocks =
        split.blocks().stream().filter(it -> it.first().sequence() <= end).toList();
    List<Block> head = blocks.stream().filter(it -> it.first().sequence() < first).toList();
    List<Encoded> tail = new ArrayList<>();
    for (Block block : blocks) {
      if (block.first().sequence() > last) {
        tail.add(split.encoded(block));
      }
    }
    if (!tail.isEmpty()) {
      try (StagedSegment rest = StagedSegment.write(options.directory(), "split", tail)) {
        rest.publish();
      }
    }
    Segment inserted = copy.publish();
    if (!head.isEmpty()) {
      split.cutBehind(head);
    } else if (!split.equals(inserted)) {
      split.delete();
    }
    segments.clear();
    segments.addAll(Segment.allIn(options.directory()));
    countBytes();
    trimToSize();
    trim();
    return !segments.isEmpty() && segments.getFirst().first().sequence() < first;
  }

  private void trimToSize() throws IOException {
    while (totalBytes > options.maxBytes() && segments.size() > 1) {
      deleteOldest();
    }
  }

  /// Deletes the segments that are too old, and as many more as the store needs space for.
  ///
  /// @return whether there is space for the journal
  boolean trim() throws IOException {
    for (int expired = countExpired(); expired > 0; expired--) {
      deleteOldest();
    }
    // Some file systems report freed space late, so it is not measured again after each deletion.
    long allowed = totalBytes + options.spareBytes().getAsLong();
    while (!segments.isEmpty() && totalBytes > allowed) {
      deleteOldest();
    }
    return allowed >= 0;
  }

  /// The number of segments whose last entry is older than the maximum age.
  private int countExpired() {
    long maxMillis = options.maxAge().toMillis();
    long ageMillis = TimeUnit.NANOSECONDS.toMillis(options.nanos().getAsLong() - appendedNanos);
    long endMillis = last().millis();
    int count = segments.size();
    while (count > 0 && ageMillis <= maxMillis) {
      count--;
      long beginMillis = segments.get(count).first().millis();
      if (beginMillis > 0) {
        ageMillis += Math.clamp(endMillis - beginMillis, 0, maxMillis / MAX_AGE_TIMES_MAX_PAUSE);
        endMillis = beginMillis;
      }
    }
    return count;
  }

  private void deleteOldest() throws IOException {
    segments.removeFirst().delete();
    countBytes();
  }

  /// Counts anew, because an operator may have deleted files too.
  private void countBytes() {
    totalBytes = segments.stream().mapToLong(Segment::bytes).sum();
  }
}
