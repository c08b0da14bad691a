package dev.holdfast.server.journal;

import dev.holdfast.server.journal.Block.Position;
import dev.holdfast.v1.JournalGap;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Finds the gaps in this node's files for which the members have not all been asked yet. The
/// entries before the oldest segment are not among them, because the node has deleted those to stay
/// within its limits.
final class MissingEntries {
  /// A segment as long as its index and its end are unchanged.
  private record Version(Segment segment, long endSequence, long indexBytes, long modifiedMillis) {}

  private static final Position NO_END = new Position(Long.MAX_VALUE, 0);

  private final Path directory;
  private Map<Version, List<JournalGap>> known = Map.of();

  MissingEntries(Path directory) {
    this.directory = directory;
  }

  /// The gaps, oldest first. Only the first call reads all indexes.
  List<JournalGap> find() throws IOException {
    List<Segment> segments = Segment.allIn(directory);
    Map<Version, List<JournalGap>> found = new HashMap<>();
    List<JournalGap> all = new ArrayList<>();
    for (int i = 0; i < segments.size(); i++) {
      Segment segment = segments.get(i);
      Position end = i + 1 < segments.size() ? segments.get(i + 1).first().previous() : NO_END;
      File index = segment.index().toFile();
      Version version = new Version(segment, end.sequence(), index.length(), index.lastModified());
      List<JournalGap> gaps = known.containsKey(version) ? known.get(version) : in(segment, end);
      found.put(version, gaps);
      all.addAll(gaps);
    }
    known = found;
    return all;
  }

  private static List<JournalGap> in(Segment segment, Position end) throws IOException {
    List<JournalGap> gaps = new ArrayList<>();
    Position reached = segment.first().previous();
    for (Block block : segment.blocksUpTo(end)) {
      reached = block.last();
      if (block.kind() == Block.Kind.GAP && !KeyFilter.mayHave(block.keys(), KeyFilter.FINAL_GAP)) {
        gaps.add(block.first().gapTo(block.last(), cause(segment, block)));
      }
    }
    if (!end.equals(NO_END) && reached.sequence() < end.sequence()) {
      gaps.add(reached.next().gapTo(end, JournalGap.Cause.CAUSE_DAMAGED));
    }
    return gaps;
  }

  private static JournalGap.Cause cause(Segment segment, Block gap) {
    try {
      return segment.readGap(gap).getCause();
    } catch (IOException _) {
      return JournalGap.Cause.CAUSE_DAMAGED;
    }
  }
}
