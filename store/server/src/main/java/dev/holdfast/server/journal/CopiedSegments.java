package dev.holdfast.server.journal;

import com.google.protobuf.util.Timestamps;
import dev.holdfast.server.journal.Block.Position;
import dev.holdfast.server.journal.BlockEncoder.Encoded;
import dev.holdfast.v1.AuditEntry;
import dev.holdfast.v1.JournalGap;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedList;
import java.util.List;

/// Takes the entries of one gap, newest first, and inserts them into the journal segment by
/// segment. It holds at most one segment, compressed.
final class CopiedSegments {
  /// Entries of this size in Protobuf make about one block of JSON.
  private static final int BLOCK_BYTES = 48 << 10;

  private final Journal journal;
  private final List<Encoded> encoded = new ArrayList<>();
  private final BlockEncoder encoder = new BlockEncoder(Position.START, encoded::add);

  /// The entries before `blocks`, which are too few for a block so far.
  private final List<AuditEntry> entries = new LinkedList<>();

  private final List<Encoded> blocks = new LinkedList<>();
  private long entryBytes;
  private long blockBytes;
  private long newestMillis;
  private long next;
  private boolean beginsWithEntry;
  private boolean hasNews;
  private boolean takesMore = true;

  /// @param last the last sequence of the gap
  CopiedSegments(Journal journal, long last) {
    this.journal = journal;
    this.next = last;
  }

  /// The sequence that must come next.
  long next() {
    return next;
  }

  /// False once older entries would exceed the journal's size or age.
  boolean takesMore() {
    return takesMore;
  }

  void add(AuditEntry entry) throws IOException, InterruptedException {
    makeRoom(Timestamps.toMillis(entry.getAt()));
    entries.addFirst(entry);
    entryBytes += entry.getSerializedSize();
    if (entryBytes >= BLOCK_BYTES) {
      encodeEntries();
    }
    addedEntry();
  }

  /// @param lines the blocks of one large entry
  void add(List<Encoded> lines) throws IOException, InterruptedException {
    makeRoom(lines.getFirst().first().millis());
    encodeEntries();
    prepend(lines);
    addedEntry();
  }

  /// @param isFinal whether all members have answered that they lack the entries
  void add(JournalGap gap, boolean isFinal) throws IOException, InterruptedException {
    makeRoom(Position.lastOf(gap).millis());
    encodeEntries();
    encoder.add(gap, isFinal);
    prependEncoded();
    next = gap.getFirstSequence() - 1;
    beginsWithEntry = false;
    hasNews |= isFinal;
  }

  private void addedEntry() {
    next--;
    beginsWithEntry = true;
    hasNews = true;
  }

  /// A segment's first time also bounds the times of the segment before it. Only an entry has an
  /// exact time, so the gap is never cut before anything else.
  private void makeRoom(long millis) throws IOException, InterruptedException {
    Journal.Options options = journal.options();
    if (beginsWithEntry
        && (blockBytes >= options.segmentBytes()
            || newestMillis - millis > options.segmentMillis())) {
      finish();
    }
    if (entries.isEmpty() && blocks.isEmpty()) {
      newestMillis = millis;
    }
  }

  private void encodeEntries() throws IOException {
    for (AuditEntry entry : entries) {
      encoder.add(entry, true);
    }
    encoder.flush();
    entries.clear();
    entryBytes = 0;
    prependEncoded();
  }

  private void prependEncoded() {
    prepend(encoded);
    encoded.clear();
  }

  private void prepend(List<Encoded> older) {
    blocks.addAll(0, older);
    blockBytes += older.stream().mapToLong(it -> it.bytes().length + it.keys().limit()).sum();
  }

  /// Inserts what has been added since the last segment.
  void finish() throws IOException, InterruptedException {
    encodeEntries();
    if (hasNews && takesMore) {
      try (StagedSegment staged = StagedSegment.write(journal.directory(), "copy", blocks)) {
        takesMore = journal.insert(staged);
      }
    }
    blocks.clear();
    blockBytes = 0;
    beginsWithEntry = false;
    hasNews = false;
  }
}
