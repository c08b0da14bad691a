package dev.holdfast.chaos.history;

import dev.holdfast.v1.RecordSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// An endpoint as a client received it.
///
/// @param generation live there; 0 if there never was one
/// @param revision of its last change
/// @param sets by type, the TTL and the sorted values; empty if the endpoint is retired
public record Endpoint(
    String name, long generation, long revision, SortedMap<String, String> sets) {

  /// Record sets of the API in the form of a history.
  public static SortedMap<String, String> sets(List<RecordSet> sets) {
    SortedMap<String, String> texts = new TreeMap<>();
    sets.forEach(set -> texts.put(set.getType(), Messages.set(set)));
    return texts;
  }

  @Override
  public String toString() {
    return "%s: generation %d of revision %d, %s".formatted(name, generation, revision, sets);
  }
}
