package dev.holdfast.server.journal;

import dev.holdfast.contract.Limits;
import dev.holdfast.v1.AuditEntry;
import dev.holdfast.v1.JournalGap;
import dev.holdfast.v1.ReadJournalRequest;
import dev.holdfast.v1.ReadJournalResponse;
import java.util.List;

/// Collects the entries and gaps of one response, in the requested order, until it is full.
final class Page {
  private static final int USUAL_LIMIT = 100;

  private final ReadJournalResponse.Builder response = ReadJournalResponse.newBuilder();
  private final boolean isNewestFirst;
  private int remaining;
  private long bytes;

  Page(ReadJournalRequest request) {
    isNewestFirst = request.getNewestFirst();
    remaining = request.getLimit() == 0 ? USUAL_LIMIT : request.getLimit();
  }

  /// How many more entries and gaps fit.
  int remaining() {
    return remaining;
  }

  boolean isFull() {
    return response.getContinueFrom() != 0;
  }

  void add(AuditEntry entry) {
    if (!isFull()) {
      response.addEntries(entry);
      bytes += entry.getSerializedSize();
      count(entry.getSequence(), entry.getSequence());
    }
  }

  void add(JournalGap gap) {
    if (!isFull()) {
      response.addGaps(gap);
      count(gap.getFirstSequence(), gap.getLastSequence());
    }
  }

  private void count(long first, long last) {
    remaining--;
    if (remaining == 0 || bytes > Limits.RESPONSE_OCTETS) {
      endBehind(first, last);
    }
  }

  /// Lets the next page begin behind these sequences, unless this page has ended earlier.
  void endBehind(long first, long last) {
    if (!isFull()) {
      response.setContinueFrom(isNewestFirst ? first : last);
    }
  }

  /// Runs steps, which are listed oldest first, in the requested order until the page is full.
  void run(List<Runnable> steps) {
    for (Runnable step : isNewestFirst ? steps.reversed() : steps) {
      if (!isFull()) {
        step.run();
      }
    }
  }

  ReadJournalResponse response() {
    return response.build();
  }
}
