package dev.holdfast.server.journal;

import com.google.protobuf.util.Timestamps;
import dev.holdfast.server.journal.Block.Position;
import dev.holdfast.v1.AuditEntry;
import dev.holdfast.v1.JournalGap;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/// Collects lines in the order of their sequences, and compresses them into blocks.
final class BlockEncoder {
  private static final int BLOCK_BYTES = 128 << 10;

  /// A block with its compressed lines, which has no place in a file yet.
  record Encoded(Block.Kind kind, Position first, Position last, ByteBuffer keys, byte[] bytes) {
    Block at(long offset) {
      return new Block(kind, first, last, offset, bytes.length, keys);
    }
  }

  interface Sink {
    void accept(Encoded block) throws IOException;
  }

  private final Sink sink;
  private final JsonLines lines = new JsonLines();
  private final Set<String> ancestors = new HashSet<>();
  private LongStream.Builder keys = LongStream.builder();
  private Position firstInBlock = Position.START;
  private Position last;
  private boolean isWithinEntry;

  /// @param last the entry before the first line
  BlockEncoder(Position last, Sink sink) {
    this.last = last;
    this.sink = sink;
  }

  /// The last entry that was added or lies in an added gap.
  Position last() {
    return last;
  }

  void add(Position entry, PlainPut put) throws IOException {
    begin(entry);
    put.print(lines);
    addKeys(List.of(put.name()));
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
    line.getSoaChangesList().forEach(it -> addKeys(List.of(it.getZone())));
    if (line.getEnactedPlan() != 0) {
      keys.add(KeyFilter.ofPlan(line.getEnactedPlan()));
    }
    if (!isWhole) {
      encode(Block.Kind.PART);
    } else if (isWithinEntry || lines.size() >= BLOCK_BYTES) {
      flush();
    }
  }

  /// @param isFinal whether no member has the entries, so that [JournalCopy] need not ask for them
  void add(JournalGap gap, boolean isFinal) throws IOException {
    flush();
    firstInBlock = Position.firstOf(gap);
    last = Position.lastOf(gap);
    lines.add(gap);
    if (isFinal) {
      keys.add(KeyFilter.FINAL_GAP);
    }
    encode(Block.Kind.GAP);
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

  void flush() throws IOException {
    if (lines.size() > 0) {
      encode(Block.Kind.ENTRIES);
    }
  }

  private void encode(Block.Kind kind) throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream out = new FastGzip(packed)) {
      lines.moveTo(out);
    }
    ByteBuffer filter = KeyFilter.of(keys.build().toArray());
    keys = LongStream.builder();
    ancestors.clear();
    isWithinEntry = kind == Block.Kind.PART;
    sink.accept(new Encoded(kind, firstInBlock, last, filter, packed.toByteArray()));
  }

  private static final class FastGzip extends GZIPOutputStream {
    private static final int BUFFER_BYTES = 16 << 10;

    FastGzip(OutputStream out) throws IOException {
      super(out, BUFFER_BYTES);
      def.setLevel(Deflater.BEST_SPEED);
    }
  }
}
