package dev.holdfast.protocol.zones;

import dev.holdfast.endpoint.Provenance;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.NameState;
import java.util.List;
import java.util.Optional;

/// Decides which pools and ALIAS records outlast a direct write. A caller can change a TTL only by
/// repeating the values, and must not lose the name's failover by that.
final class KeptPools {

  private KeptPools() {}

  /// What the name wants once a direct write has given it the records `next`.
  ///
  /// @param pinned the types that the caller wants static
  static Wanted after(NameState name, RecordSets next, List<RecordType> pinned) {
    Wanted kept =
        name.wanted()
            .overwrittenBy(next, type -> !pinned.contains(type) && isRepeated(name, type, next));
    Definition definition = kept.definition();
    for (RecordType type : definition.types()) {
      Optional<RecordSet> set = next.find(type);
      if (set.isPresent() && !set.equals(name.contents().find(type))) {
        definition = definition.withTtl(type, set.get().ttlSeconds());
      }
    }
    return definition == kept.definition() ? kept : new Wanted(kept.contents(), definition);
  }

  private static boolean isRepeated(NameState name, RecordType type, RecordSets next) {
    Optional<RecordSet> answer = name.contents().find(type);
    return next.find(type)
        .map(put -> answer.filter(it -> repeats(put, it)).isPresent() || setsTtlOfPool(name, put))
        .orElse(answer.isEmpty());
  }

  /// A caller may list the whole pool while a backend is out, and may run that command twice. With
  /// the TTL of the files, such a put can only be meant to bring the backend back.
  private static boolean setsTtlOfPool(NameState name, RecordSet put) {
    boolean isByHand =
        name.provenance() instanceof Provenance.ByHand edit
            && edit.definition()
                .pooled(put.type())
                .filter(it -> it.lastResort().ttlSeconds() != put.ttlSeconds())
                .isPresent();
    return name.definition()
        .pooled(put.type())
        .map(PooledSet::whole)
        .filter(
            whole -> repeats(put, whole) && (isByHand || put.ttlSeconds() != whole.ttlSeconds()))
        .isPresent();
  }

  /// The put may leave out the weights, which a DNS answer does not show.
  private static boolean repeats(RecordSet put, RecordSet set) {
    RecordSet stated = put.withTtl(set.ttlSeconds());
    return stated.equals(set)
        || !set.hasVariants() && set.type().isAddress() && stated.equals(set.flattened());
  }
}
