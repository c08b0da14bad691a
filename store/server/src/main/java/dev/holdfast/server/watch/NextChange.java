package dev.holdfast.server.watch;

/// The result of looking for the change after a revision.
public sealed interface NextChange {

  /// The first change after it.
  record Next(Change change) implements NextChange {}

  /// No change that is watched, up to and including `upTo`.
  record Nothing(long upTo) implements NextChange {}

  /// The changes that follow the revision have been dropped. `oldest` is the oldest revision that a
  /// watch can still get.
  record Forgotten(long oldest) implements NextChange {}

  /// The node is being shut down.
  record Closed() implements NextChange {}
}
