package dev.holdfast.server.journal;

import dev.holdfast.server.journal.Block.Position;
import dev.holdfast.server.journal.BlockEncoder.Encoded;
import dev.holdfast.v1.AuditEntry;
import dev.holdfast.v1.JournalChange;
import dev.holdfast.v1.NameMention;
import dev.holdfast.v1.ReadJournalRequest;
import dev.holdfast.v1.ReadJournalResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Copies an entry that has several lines, of which a page has only the first. A copy that lacked
/// names would pass for a proof that they have not changed, so the entry comes whole or not at all.
final class LargeEntry {
  private LargeEntry() {}

  /// The blocks of the entry, unless `member` cannot send all of it.
  static Optional<List<Encoded>> read(JournalReader.Member member, long sequence)
      throws IOException {
    ReadJournalRequest.Builder request =
        JournalReader.ofOwnFiles(ReadJournalRequest.newBuilder(), sequence, sequence);
    List<Encoded> blocks = new ArrayList<>();
    BlockEncoder encoder = new BlockEncoder(Position.START, blocks::add);
    for (int line = 1; ; line++) {
      ReadJournalResponse page = member.read(request.setLine(line).build());
      if (page.getLine() != line) {
        return readAtOnce(member, request.clearLine());
      }
      if (page.getEntriesCount() == 0) {
        return Optional.empty();
      }
      AuditEntry entry = page.getEntries(0);
      encoder.add(entry.toBuilder().clearNamesLeftOut().build(), !entry.getNamesLeftOut());
      if (!entry.getNamesLeftOut()) {
        encoder.flush();
        return Optional.of(blocks);
      }
    }
  }

  /// Release 0.4.0 sends no single lines, but joins as many as fit into a response when it is asked
  /// for all names below the root.
  private static Optional<List<Encoded>> readAtOnce(
      JournalReader.Member member, ReadJournalRequest.Builder request) throws IOException {
    ReadJournalResponse page = member.read(request.setUnder(".").build());
    if (page.getEntriesCount() == 0 || page.getEntries(0).getNamesLeftOut()) {
      return Optional.empty();
    }
    List<AuditEntry> lines = lines(page.getEntries(0));
    List<Encoded> blocks = new ArrayList<>();
    BlockEncoder encoder = new BlockEncoder(Position.START, blocks::add);
    for (int i = 0; i < lines.size(); i++) {
      encoder.add(lines.get(i), i == lines.size() - 1);
    }
    encoder.flush();
    return Optional.of(blocks);
  }

  /// No change or mention of the joined lines is larger than a line, so each stays in one piece.
  private static List<AuditEntry> lines(AuditEntry whole) {
    AuditEntry head = whole.toBuilder().clearChanges().clearMentions().build();
    List<AuditEntry.Builder> lines = new ArrayList<>(List.of(head.toBuilder()));
    LineSize size = new LineSize();
    for (JournalChange change : whole.getChangesList()) {
      if (size.overflows(change.getNamesCount(), change.getSerializedSize())) {
        lines.add(head.toBuilder());
      }
      lines.getLast().addChanges(change);
    }
    for (NameMention mention : whole.getMentionsList()) {
      if (size.overflows(mention.getNamesCount(), mention.getSerializedSize())) {
        lines.add(head.toBuilder());
      }
      lines.getLast().addMentions(mention);
    }
    return lines.stream().map(AuditEntry.Builder::build).toList();
  }

  private static final class LineSize {
    private int names;
    private int bytes;

    /// Counts one more change or mention, and returns whether it begins a new line.
    boolean overflows(int moreNames, int moreBytes) {
      boolean overflows =
          names + moreNames > Entries.NAMES_PER_LINE || bytes > Entries.BYTES_PER_LINE;
      names = (overflows ? 0 : names) + moreNames;
      bytes = (overflows ? 0 : bytes) + moreBytes;
      return overflows;
    }
  }
}
