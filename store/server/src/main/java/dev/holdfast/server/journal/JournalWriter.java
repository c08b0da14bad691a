package dev.holdfast.server.journal;

import com.google.protobuf.util.Timestamps;
import dev.holdfast.replica.Replica;
import dev.holdfast.server.journal.Block.Position;
import dev.holdfast.v1.AuditEntry;
import dev.holdfast.v1.JournalGap;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/// Appends lines to the newest segment, and deletes old segments. One thread uses it, and opens a
/// new one after any failure.
///
/// It never syncs, so that it cannot delay the syncs of the log. After a crash, the replay of the
/// log brings the lost entries again.
final class JournalWriter {
  private static final int BLOCK_BYTES = 128 << 10;
  private static final long MAX_SEGMENT_BYTES = 4 << 20;

  /// A segment has at most this part of the size and of the age, because it is deleted as a whole.
  private static final int SEGMENTS = 64;

  private final Journal.Options options;
  private final Deque<Segment> segments;
  private final JsonLines lines = new JsonLines();
  private final Set<String> ancestors = new HashSet<>();
  private LongStream.Builder keys = LongStream.builder();
  private Position firstInBlock = Position.START;
  private Position last = Position.START;
  private boolean isWithinEntry;
  private long totalBytes;

  /// Repairs the end of the journal, and continues there.
  JournalWriter(Journal.Options options) throws IOException {
    this.options = options;
    if (!Files.isDirectory(options.directory())) {
      Files.createDirectory(options.directory());
    }
    segments = new ArrayDeque<>(Segment.allIn(options.directory()));
    while (!segments.isEmpty() && last.equals(Position.START)) {
      segments.getLast().repair().ifPresentOrElse(end -> last = end, segments::removeLast);
    }
    totalBytes = segments.stream().mapToLong(Segment::bytes).sum();
  }

  /// The last entry that was added or lies in a marked gap.
  Position last() {
    return last;
  }

  long totalBytes() {
    return totalBytes;
  }

  /// @param step one that has added an entry to the audit log
  void add(Replica.Step step) throws IOException {
    Optional<PlainPut> plain = PlainPut.of(step);
    if (plain.isEmpty()) {
      Entries.write(step, this);
      return;
    }
    begin(Position.lastOf(step.after().audit()));
    plain.get().print(lines);
    addKeys(List.of(plain.get().name()));
    if (lines.size() >= BLOCK_BYTES) {
      flush();
    }
  }

  /// @param isWhole false if another line of the same entry follows
  void add(AuditEntry line, boolean isWhole) throws IOException {
    if (!isWhole) {
      flush();
    }
    begin(new Position(line.getSequence(), Timestamps.toMillis(line.getAt())));
    lines.add(line);
    line.getChangesList().forEach(it -> addKeys(it.getNamesList()));
    line.getMentionsList().forEach(it -> addKeys(it.getNamesList()));
    if (line.getEnactedPlan() != 0) {
      keys.add(KeyFilter.ofPlan(line.getEnactedPlan()));
    }
    if (!isWhole) {
      write(Block.Kind.PART);
    } else if (isWithinEntry || lines.size() >= BLOCK_BYTES) {
      flush();
    }
  }

  private void begin(Position entry) {
    last = entry;
    if (lines.size() == 0) {
      firstInBlock = entry;
    }
  }

  private void addKeys(List<String> names) {
    for (String name : names) {
      keys.add(KeyFilter.ofName(name));
      for (String above = parent(name); ancestors.add(above); above = parent(above)) {
        keys.add(KeyFilter.ofAncestor(above));
      }
    }
  }

  /// The root is its own parent. An escaped dot only leads to a needless key.
  private static String parent(String name) {
    String rest = name.substring(name.indexOf('.') + 1);
    return rest.isEmpty() ? "." : rest;
  }

  /// Marks the entries after the last one, up to and including `end`, as missing.
  void skipTo(Position end, JournalGap.Cause cause) throws IOException {
    flush();
    firstInBlock = last.next();
    last = end;
    lines.add(firstInBlock.gapTo(end, cause));
    write(Block.Kind.GAP);
  }

  void flush() throws IOException {
    if (lines.size() > 0) {
      write(Block.Kind.ENTRIES);
    }
  }

  private void write(Block.Kind kind) throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream out = new FastGzip(packed)) {
      lines.moveTo(out);
    }
    if (segments.isEmpty() || (!isWithinEntry && isFinished(segments.getLast()))) {
      segments.add(new Segment(options.directory(), firstInBlock));
    }
    Segment segment = segments.getLast();
    Block block =
        new Block(
            kind,
            firstInBlock,
            last,
            segment.data().toFile().length(),
            packed.size(),
            KeyFilter.of(keys.build().toArray()));
    append(segment.data(), packed.toByteArray());
    append(segment.index(), block.encoded());
    keys = LongStream.builder();
    ancestors.clear();
    isWithinEntry = kind == Block.Kind.PART;
    while (totalBytes > options.maxBytes() && segments.size() > 1) {
      deleteOldest();
    }
  }

  private boolean isFinished(Segment segment) {
    return segment.bytes() >= Math.min(MAX_SEGMENT_BYTES, options.maxBytes() / SEGMENTS)
        || last.millis() - segment.first().millis() > options.maxAge().toMillis() / SEGMENTS
        || !Files.exists(segment.data());
  }

  private void append(Path file, byte[] bytes) throws IOException {
    Files.write(file, bytes, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    totalBytes += bytes.length;
  }

  /// Deletes the segments that are too old, and as many more as the store needs space for.
  ///
  /// @return whether there is space for the journal
  boolean trim() throws IOException {
    long oldestMillis = options.clock().millis() - options.maxAge().toMillis();
    while (!segments.isEmpty()
        && segments.getFirst().data().toFile().lastModified() < oldestMillis) {
      deleteOldest();
    }
    // Some file systems report freed space late, so it is not measured again after each deletion.
    long allowed = totalBytes + options.spareBytes().getAsLong();
    while (!segments.isEmpty() && totalBytes > allowed) {
      deleteOldest();
    }
    return allowed >= 0;
  }

  /// Counts the rest anew, because an operator may have deleted files too.
  private void deleteOldest() throws IOException {
    segments.removeFirst().delete();
    totalBytes = segments.stream().mapToLong(Segment::bytes).sum();
  }

  private static final class FastGzip extends GZIPOutputStream {
    private static final int BUFFER_BYTES = 16 << 10;

    FastGzip(OutputStream out) throws IOException {
      super(out, BUFFER_BYTES);
      def.setLevel(Deflater.BEST_SPEED);
    }
  }
}
