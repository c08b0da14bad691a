package dev.holdfast.contract;

import dev.holdfast.v1.AuditEntry;
import dev.holdfast.v1.JournalGap;
import dev.holdfast.v1.ReadJournalResponse;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Merges the two lists of a page of the journal.
public final class JournalOrder {
  private JournalOrder() {}

  /// Passes on the entries and the gaps of `page` in the order of their sequences.
  public static void forEach(
      ReadJournalResponse page,
      boolean newestFirst,
      Consumer<AuditEntry> entries,
      Consumer<JournalGap> gaps) {
    NavigableMap<Long, Runnable> all = new TreeMap<>();
    page.getEntriesList().forEach(it -> all.put(it.getSequence(), () -> entries.accept(it)));
    page.getGapsList().forEach(it -> all.put(it.getFirstSequence(), () -> gaps.accept(it)));
    (newestFirst ? all.descendingMap() : all).values().forEach(Runnable::run);
  }
}
