package dev.holdfast.endpoint;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The addresses an endpoint lost recently, for the guard `velocity`. Stored only where that guard
/// is set.
///
/// @param oldestFirst at most [#KEPT]
public record Removals(List<Removal> oldestFirst) {

  /// How many removals are stored. Beyond that the two oldest are merged at the later time, which
  /// counts them for longer than necessary, never for a shorter time.
  public static final int KEPT = 64;

  public static final Removals NONE = new Removals(List.of());

  /// @param addresses how many, at least 1
  public record Removal(Instant at, int addresses) {}

  public Removals {
    oldestFirst = List.copyOf(oldestFirst);
  }

  /// The addresses lost in the window of this length that ends at `now`.
  public int within(Duration window, Instant now) {
    Instant start = now.minus(window);
    return oldestFirst.stream()
        .filter(removal -> removal.at().isAfter(start))
        .mapToInt(Removal::addresses)
        .sum();
  }

  /// The first time after `now` at which a removal leaves the window.
  public Optional<Instant> nextExpiry(Duration window, Instant now) {
    return oldestFirst.stream()
        .map(removal -> removal.at().plus(window))
        .filter(now::isBefore)
        .findFirst();
  }

  /// These removals without the latest `addresses`.
  public Removals without(int addresses) {
    List<Removal> kept = new ArrayList<>(oldestFirst);
    int left = addresses;
    while (left > 0 && !kept.isEmpty()) {
      Removal latest = kept.removeLast();
      if (latest.addresses() > left) {
        kept.add(new Removal(latest.at(), latest.addresses() - left));
      }
      left -= latest.addresses();
    }
    return kept.isEmpty() ? NONE : new Removals(kept);
  }

  /// These removals and one more at `now`, less those that the window has left behind.
  public Removals with(int addresses, Duration window, Instant now) {
    Instant start = now.minus(window);
    List<Removal> kept = new ArrayList<>();
    for (Removal removal : oldestFirst) {
      if (removal.at().isAfter(start)) {
        kept.add(removal);
      }
    }
    if (addresses > 0) {
      kept.add(new Removal(now, addresses));
    }
    if (kept.size() > KEPT) {
      Removal oldest = kept.removeFirst();
      Removal next = kept.removeFirst();
      kept.addFirst(new Removal(next.at(), oldest.addresses() + next.addresses()));
    }
    return kept.isEmpty() ? NONE : new Removals(kept);
  }
}
