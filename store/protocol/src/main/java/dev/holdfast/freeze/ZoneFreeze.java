package dev.holdfast.freeze;

import dev.holdfast.endpoint.Change;
import java.util.Optional;

/// The freeze of a whole zone.
///
/// @param by who froze the zone, when, and why
/// @param purpose is absent if the caller stated none, and in formats before 6
public record ZoneFreeze(Change by, Optional<Purpose> purpose) {

  /// The store treats all freezes alike. The purpose lets a program recognise its own freeze, so
  /// that it never ends that of an operator.
  public enum Purpose {
    /// A person or another program has frozen the zone.
    OTHER,
    /// The zone is a copy of another primary's zone, and only its follower changes it.
    FOLLOWING,
    /// Only the next import changes the zone.
    IMPORT
  }
}
