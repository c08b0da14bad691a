package dev.holdfast.zone;

import java.time.Instant;

/// The last search of a zone for deleted names that can be forgotten. It spaces out the next one.
///
/// @param kept how many deleted names remained
public record Sweep(Instant at, int kept) {

  public static final Sweep NEVER = new Sweep(Instant.EPOCH, 0);
}
