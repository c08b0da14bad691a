package dev.holdfast.chaos.history;

import java.util.List;

/// A part of a change that concerns one name, as far as the request shows it.
public sealed interface RequestedChange {

  /// Replaces the record set of one type.
  ///
  /// @param set its TTL and values, as in [Endpoint#sets]
  record Put(String name, String type, String set) implements RequestedChange {}

  /// @param type empty for all record sets of the name
  record Delete(String name, String type) implements RequestedChange {}

  /// Enacts a plan, whose contents are in [StagedChunk]s.
  ///
  /// @param names empty for all names of the plan
  record Enact(long generation, List<String> names) implements RequestedChange {}

  /// A change whose result the request does not show in full.
  record Other(String name) implements RequestedChange {}

  /// A request that may change any name of a zone, such as one that aborts a rollout.
  record OthersIn(String zone) implements RequestedChange {}

  /// A precondition: the live generation of the name.
  record ExpectGeneration(String name, long generation) implements RequestedChange {}

  /// A precondition: whether the name has records.
  record ExpectPresent(String name, boolean present) implements RequestedChange {}
}
