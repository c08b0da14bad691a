package dev.holdfast.server.journal;

import dev.holdfast.protocol.state.AuditEntry;
import dev.holdfast.protocol.state.AuditLog;
import dev.holdfast.server.journal.Block.Position;
import dev.holdfast.v1.JournalGap;
import java.util.ArrayList;
import java.util.List;

/// The sequences and the span of time that a restore from a backup has lost.
///
/// The old cluster went on after the backup, and nobody knows for how long. The audit entry of the
/// restore has the backup's time, because all nodes must make the same entry. So the span ends only
/// with the next entry, which is the new cluster's first.
///
/// @param first the sequence after the backup's last, with the time of the backup
/// @param last the entry of the restore, with the time of the next entry, or 0 while there is none
record Restore(Position first, Position last) {
  private static final String COMMAND = "Restore";

  /// The restores that `log` still has, oldest first.
  static List<Restore> allIn(AuditLog log) {
    List<Restore> restores = new ArrayList<>();
    long expected = log.oldest().orElse(0L);
    for (AuditEntry entry : log.entries().values()) {
      long next = entry.sequence() + 1;
      if (entry.command().equals(COMMAND)) {
        long untilMillis =
            log.entries().containsKey(next) ? log.entries().get(next).at().toEpochMilli() : 0;
        restores.add(
            new Restore(
                new Position(expected, entry.at().toEpochMilli()),
                new Position(entry.sequence(), untilMillis)));
      }
      expected = next;
    }
    return restores;
  }

  /// Whether the cluster was restored and has made no entry since.
  static boolean isLastIn(AuditLog log) {
    return !log.entries().isEmpty() && log.entries().get(log.last()).command().equals(COMMAND);
  }

  boolean hasEnd() {
    return last.millis() > 0;
  }

  boolean covers(long millis) {
    return first.millis() <= millis && (!hasEnd() || millis <= last.millis());
  }

  /// `gap` in pieces, oldest first, of which those that `restores` have lost get their cause and
  /// their whole span of time.
  static List<JournalGap> split(JournalGap gap, List<Restore> restores) {
    List<JournalGap> pieces = new ArrayList<>();
    Position next = Position.firstOf(gap);
    Position end = Position.lastOf(gap);
    for (Restore restore : restores) {
      long from = Math.max(next.sequence(), restore.first.sequence());
      long to = Math.min(end.sequence(), restore.last.sequence());
      if (from <= to) {
        if (next.sequence() < from) {
          pieces.add(next.gapTo(restore.first.previous(), gap.getCause()));
        }
        Position lost = new Position(from, Math.max(next.millis(), restore.first.millis()));
        Position lastLost = new Position(to, restore.last.millis());
        pieces.add(lost.gapTo(lastLost, JournalGap.Cause.CAUSE_RESTORED));
        next = lastLost.next();
      }
    }
    if (pieces.isEmpty()) {
      return List.of(gap);
    }
    if (next.sequence() <= end.sequence()) {
      pieces.add(next.gapTo(end, gap.getCause()));
    }
    return pieces;
  }
}
