package dev.holdfast.chaos.signed;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// What resolvers can hold, and whether all of it fits together: `NeverBogus` of `Signing.tla`.
/// Keys are known by their tags.
final class ResolverCaches {

  /// @param signers the keys that have signed the set
  record Keys(Set<Integer> tags, Set<Integer> signers) {}

  private final Map<Set<Integer>, Instant> ds = new HashMap<>();
  private final Map<Keys, Instant> keys = new HashMap<>();
  private final Map<Set<Integer>, Instant> records = new HashMap<>();

  synchronized void addDs(Set<Integer> tags, Instant until) {
    ds.merge(tags, until, ResolverCaches::later);
  }

  synchronized void addKeys(Keys set, Instant until) {
    keys.merge(set, until, ResolverCaches::later);
  }

  /// @param signers none for a record set without signatures
  synchronized void addRecords(Set<Integer> signers, Instant until) {
    records.merge(signers, until, ResolverCaches::later);
  }

  private static Instant later(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }

  /// Whether resolvers validate at all.
  synchronized boolean haveDs(Instant now) {
    return ds.values().stream().anyMatch(now::isBefore);
  }

  /// What a resolver would reject at `now`.
  synchronized List<String> bogus(Instant now) {
    for (Map<?, Instant> cache : List.of(ds, keys, records)) {
      cache.values().removeIf(until -> !now.isBefore(until));
    }
    List<String> found = new ArrayList<>();
    for (Set<Integer> trusted : ds.keySet()) {
      for (Keys set : keys.keySet()) {
        if (Collections.disjoint(trusted, set.signers())) {
          found.add("DS of %s, and keys signed by %s".formatted(trusted, set.signers()));
        }
        records.keySet().stream()
            .filter(signers -> Collections.disjoint(signers, set.tags()))
            .forEach(signers ->
                found.add("keys %s, and records signed by %s".formatted(set.tags(), signers)));
      }
    }
    return found;
  }
}
