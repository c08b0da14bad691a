package dev.holdfast.chaos.judge.audit;

import dev.holdfast.v1.AuditEntry;
import dev.holdfast.v1.JournalGap;
import dev.holdfast.v1.ReadJournalRequest;
import dev.holdfast.v1.ReadJournalResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// The audit log after some sequence, as one node has served it.
///
/// @param gaps the entries that the node says it lacks
/// @param newest the sequence of the last entry that the node has applied
public record ServedLog(String node, List<AuditEntry> entries, List<JournalGap> gaps, long newest) {

  private static final int PAGE = 1_000;

  /// @param journal reads one page at that node
  public static ServedLog read(
      String node, long afterSequence, Function<ReadJournalRequest, ReadJournalResponse> journal) {
    List<AuditEntry> entries = new ArrayList<>();
    List<JournalGap> gaps = new ArrayList<>();
    ReadJournalRequest.Builder request =
        ReadJournalRequest.newBuilder().setLimit(PAGE).setAfterSequence(afterSequence);
    ReadJournalResponse page;
    do {
      page = journal.apply(request.build());
      entries.addAll(page.getEntriesList());
      gaps.addAll(page.getGapsList());
      request.setAfterSequence(page.getContinueFrom());
    } while (page.getContinueFrom() != 0);
    return new ServedLog(node, entries, gaps, page.getNewestSequence());
  }
}
