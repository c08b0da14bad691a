package dev.holdfast.agents.outside;

import dev.holdfast.agents.outside.TargetZone.Endpoint;
import dev.holdfast.record.DomainName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/// An endpoint that differs between a target and the store.
///
/// @param target what the target holds
/// @param store what is live in the store, read after the target
record Difference(DomainName owner, Kind kind, Endpoint target, Endpoint store) {

  enum Kind {
    /// The store has a newer generation.
    BEHIND,

    /// The generations are equal but the records differ, so the target was changed manually.
    EDITED,

    /// The target has a newer generation than the store. It stays as it is.
    AHEAD
  }

  /// All differences, in canonical order of names. A name that only the target has, and that has no
  /// generation there, does not belong to Holdfast and is ignored.
  static List<Difference> between(TargetZone target, TargetZone store) {
    TreeSet<DomainName> owners = new TreeSet<>(store.endpoints().keySet());
    target
        .endpoints()
        .forEach((owner, held) -> {
          if (held.generation() > 0) {
            owners.add(owner);
          }
        });
    List<Difference> differences = new ArrayList<>();
    for (DomainName owner : owners) {
      Endpoint held = target.at(owner);
      Endpoint live = target.writable(owner, store.at(owner));
      if (live.generation() == 0 && held.contents().isEmpty()) {
        // The store has forgotten this deleted name, and only its marker is left at the target.
        continue;
      }
      if (held.generation() != live.generation() || !held.contents().equals(live.contents())) {
        differences.add(new Difference(owner, kind(held, live), held, live));
      }
    }
    return differences;
  }

  private static Kind kind(Endpoint held, Endpoint live) {
    int order = Long.compare(held.generation(), live.generation());
    return order < 0 ? Kind.BEHIND : order == 0 ? Kind.EDITED : Kind.AHEAD;
  }

  boolean changesRecords() {
    return !target.contents().equals(store.contents());
  }

  TargetChange change() {
    return new TargetChange(
        owner,
        target,
        store.generation(),
        changesRecords() ? Optional.of(store.contents()) : Optional.empty());
  }
}
