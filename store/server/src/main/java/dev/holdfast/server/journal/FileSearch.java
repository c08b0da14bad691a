package dev.holdfast.server.journal;

import com.google.protobuf.util.JsonFormat;
import dev.holdfast.contract.Limits;
import dev.holdfast.server.journal.Block.Position;
import dev.holdfast.v1.AuditEntry;
import dev.holdfast.v1.JournalGap;
import dev.holdfast.v1.ReadJournalRequest;
import dev.holdfast.v1.ReadJournalResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads one page from the files of this node, while they may grow or be deleted. Every sequence
/// that it cannot read becomes a gap.
final class FileSearch {
  private static final Logger LOG = LoggerFactory.getLogger(FileSearch.class);
  private static final JsonFormat.Parser PARSER = JsonFormat.parser().ignoringUnknownFields();

  /// A page ends after the work of scanning this many characters, even if nothing has matched.
  private static final long MAX_WORK = 64 << 20;

  private static final int PARSING_TIMES_SCANNING = 16;

  private final Query query;
  private final Page page;
  private final JournalGap.Cause causeAtEnd;
  private final int line;
  private long work;

  private FileSearch(Journal journal, ReadJournalRequest request) {
    causeAtEnd =
        journal.isOff() ? JournalGap.Cause.CAUSE_NOT_KEPT : JournalGap.Cause.CAUSE_NOT_WRITTEN;
    line = request.getLine();
    query = new Query(request);
    page = new Page(request);
  }

  /// @param request has its `before_sequence` set
  static ReadJournalResponse page(Journal journal, ReadJournalRequest request) {
    return journal.betweenInserts(() -> search(journal, request));
  }

  private static ReadJournalResponse search(Journal journal, ReadJournalRequest request) {
    FileSearch search = new FileSearch(journal, request);
    if (request.getBeforeSequence() - 1 > request.getAfterSequence()) {
      search.searchDirectory(journal.directory(), new Position(request.getBeforeSequence() - 1, 0));
    }
    return search.page.response();
  }

  private void searchDirectory(Path directory, Position end) {
    List<Segment> segments;
    try {
      segments = Segment.allIn(directory);
    } catch (IOException failed) {
      unreadable(directory, Position.START.next(), end, failed);
      return;
    }
    List<Runnable> steps = new ArrayList<>();
    steps.add(() ->
        gap(
            Position.START.next(),
            segments.isEmpty() ? end : segments.getFirst().first().previous(),
            JournalGap.Cause.CAUSE_NOT_KEPT));
    for (int i = 0; i < segments.size(); i++) {
      Segment segment = segments.get(i);
      boolean isNewest = i == segments.size() - 1;
      Position last = isNewest ? end : segments.get(i + 1).first().previous();
      if (query.overlaps(segment.first(), last)) {
        steps.add(() ->
            searchSegment(segment, last, isNewest ? causeAtEnd : JournalGap.Cause.CAUSE_DAMAGED));
      }
    }
    page.run(steps);
  }

  /// @param end where the segment should end
  /// @param ifShort the cause of the gap if it ends earlier
  private void searchSegment(Segment segment, Position end, JournalGap.Cause ifShort) {
    List<Block> blocks;
    try {
      blocks = segment.blocksUpTo(end);
    } catch (IOException failed) {
      unreadable(segment.index(), segment.first(), end, failed);
      return;
    }
    List<Runnable> steps = new ArrayList<>();
    List<Block> candidates = new ArrayList<>();
    Position reached = segment.first().previous();
    for (Block block : blocks) {
      if (block.first().sequence() > reached.sequence() + 1) {
        Position missing = reached.next();
        steps.add(() -> gap(missing, block.first().previous(), JournalGap.Cause.CAUSE_DAMAGED));
      }
      reached = block.last();
      if (query.overlaps(block.first(), block.last())
          && (block.kind() == Block.Kind.GAP || query.mayBeIn(block))) {
        candidates.add(block);
      }
      if (block.kind() != Block.Kind.PART && !candidates.isEmpty()) {
        List<Block> together = List.copyOf(candidates);
        steps.add(() -> searchBlocks(segment, together));
        candidates.clear();
      }
    }
    Position rest = reached.next();
    steps.add(() -> gap(rest, end, ifShort));
    page.run(steps);
  }

  /// @param blocks one block, or several with the lines of one entry
  private void searchBlocks(Segment segment, List<Block> blocks) {
    Block block = blocks.getFirst();
    try {
      switch (block.kind()) {
        case ENTRIES -> searchEntries(segment, block);
        case PART -> {
          if (line == 0) {
            searchParts(segment, blocks);
          } else if (line <= blocks.size()) {
            select(segment.read(blocks.get(line - 1)))
                .map(it -> it.toBuilder().setNamesLeftOut(line < blocks.size()).build())
                .ifPresent(page::add);
          }
        }
        case GAP -> query.select(segment.readGap(block)).ifPresent(page::add);
      }
    } catch (IOException failed) {
      unreadable(segment.data(), block.first(), block.last(), failed);
    }
    if (work > MAX_WORK) {
      page.endBehind(block.first().sequence(), block.last().sequence());
    }
  }

  private void searchEntries(Segment segment, Block block) throws IOException {
    List<String> lines = segment.read(block).lines().toList();
    for (int i : query.ordered(IntStream.range(0, lines.size()).boxed().toList())) {
      long sequence = block.first().sequence() + i;
      if (!page.isFull() && query.covers(sequence, sequence)) {
        select(lines.get(i)).ifPresent(page::add);
      }
    }
  }

  /// Joins the lines that have the requested names. Without names, the first match stands for the
  /// entry.
  private void searchParts(Segment segment, List<Block> blocks) throws IOException {
    List<AuditEntry> found = new ArrayList<>();
    for (Block block : blocks) {
      if (found.stream().mapToInt(AuditEntry::getSerializedSize).sum()
          > (query.hasNames() ? Limits.RESPONSE_OCTETS : 0)) {
        found.set(0, found.getFirst().toBuilder().setNamesLeftOut(true).build());
        break;
      }
      select(segment.read(block)).ifPresent(found::add);
    }
    found.stream()
        .reduce((all, more) ->
            all.toBuilder()
                .addAllChanges(more.getChangesList())
                .addAllMentions(more.getMentionsList())
                .addAllSoaChanges(more.getSoaChangesList())
                .build())
        .ifPresent(page::add);
  }

  private Optional<AuditEntry> select(String json) throws IOException {
    work += json.length();
    if (!query.mayBeIn(json)) {
      return Optional.empty();
    }
    work += (long) PARSING_TIMES_SCANNING * json.length();
    AuditEntry.Builder entry = AuditEntry.newBuilder();
    PARSER.merge(json, entry);
    return query.select(entry.build());
  }

  private void unreadable(Path file, Position first, Position last, IOException failed) {
    LOG.warn(
        "Entries {} to {} cannot be read from {}: {}",
        first.sequence(),
        last.sequence(),
        file,
        failed.toString());
    gap(first, last, JournalGap.Cause.CAUSE_DAMAGED);
  }

  private void gap(Position first, Position last, JournalGap.Cause cause) {
    query.select(first.gapTo(last, cause)).ifPresent(page::add);
  }
}
