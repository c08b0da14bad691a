package dev.holdfast.dns.zonefile;

import java.util.ArrayList;
import java.util.List;

/// Collects the problems of a zone file. Beyond a limit it only counts, so that the report on a
/// file of another format stays short.
final class Problems {

  static final int LIMIT = 100;

  private final List<Problem> kept = new ArrayList<>();
  private long total;

  void add(FilePosition position, String reason) {
    total++;
    if (kept.size() < LIMIT) {
      kept.add(new Problem(position, reason));
    }
  }

  boolean isEmpty() {
    return total == 0;
  }

  InvalidZoneFileException toException(String file) {
    return new InvalidZoneFileException(file, kept, total);
  }
}
