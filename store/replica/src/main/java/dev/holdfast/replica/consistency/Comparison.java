package dev.holdfast.replica.consistency;

import dev.holdfast.record.Digest;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// The result of comparing members' checksums at one log index. All have applied the same entries,
/// so the sums should be equal. Where they differ, the majority of all voting members is right;
/// without a majority it is undecided.
public sealed interface Comparison {

  /// All that answered agree.
  record Agreed(SortedSet<String> nodes) implements Comparison {}

  /// This node is with the majority, and these are not.
  record OthersDiffer(SortedSet<String> others) implements Comparison {}

  /// A majority agrees on something else than this node.
  record Outvoted(SortedSet<String> majority) implements Comparison {}

  /// Copies differ, and too few members answered for a majority.
  record Undecided(SortedSet<String> nodes) implements Comparison {}

  /// @param self the id of this node
  /// @param sums of the members that reported one, this node's among them
  /// @param voters ids of all voting members, silent ones included; the sums of others do not count
  static Comparison of(String self, Map<String, Digest> sums, SortedSet<String> voters) {
    Map<Digest, SortedSet<String>> nodesBySum =
        new TreeMap<>((one, other) -> one.toString().compareTo(other.toString()));
    sums.forEach((node, sum) -> nodesBySum.computeIfAbsent(sum, _ -> new TreeSet<>()).add(node));
    if (nodesBySum.size() == 1) {
      return new Agreed(new TreeSet<>(sums.keySet()));
    }
    for (Map.Entry<Digest, SortedSet<String>> group : nodesBySum.entrySet()) {
      if (group.getValue().stream().filter(voters::contains).count() > voters.size() / 2) {
        return group.getValue().contains(self)
            ? new OthersDiffer(without(sums, group.getValue()))
            : new Outvoted(group.getValue());
      }
    }
    return new Undecided(new TreeSet<>(sums.keySet()));
  }

  private static SortedSet<String> without(Map<String, Digest> sums, SortedSet<String> group) {
    SortedSet<String> others = new TreeSet<>(sums.keySet());
    others.removeAll(group);
    return others;
  }
}
