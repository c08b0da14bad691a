package dev.holdfast.protocol.selection;

import dev.holdfast.format.Feature;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.Aliases;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Decides which members of pools are private: the private addresses, and the CNAME targets that
/// lead to one in the store.
///
/// Only the default rule of a target counts. A load balancer with an internal answer for the office
/// is public to all other clients, so it may stand in for a public target, and its own clients must
/// not be taken for insiders.
final class PrivateValues {

  private record Visit(Rdata target, int hop) {}

  private final State state;
  private final Map<Visit, Boolean> visited = new HashMap<>();

  PrivateValues(State state) {
    this.state = state;
  }

  Predicate<Rdata> of(RecordType type) {
    return state.has(type.isAddress() ? Feature.PRIVATE_ADDRESSES : Feature.PRIVATE_TARGETS)
        ? value -> isPrivate(type, value, 1)
        : _ -> false;
  }

  private boolean isPrivate(RecordType type, Rdata value, int hop) {
    if (type.isAddress()) {
      return Network.isPrivate(type, value);
    }
    Visit visit = new Visit(value, hop);
    Boolean found = visited.get(visit);
    if (found == null) {
      found =
          hop <= Aliases.MAX_CHAIN
              && AliasResolver.answering(state.zones(), DomainName.fromWire(value.toBytes()))
                  .filter(target -> hasPrivateValue(target.wanted(), hop))
                  .isPresent();
      visited.put(visit, found);
    }
    return found;
  }

  private boolean hasPrivateValue(Wanted target, int hop) {
    return Stream.of(RecordType.A, RecordType.AAAA, RecordType.CNAME)
        .anyMatch(type -> ofDefaultRule(target, type).anyMatch(it -> isPrivate(type, it, hop + 1)));
  }

  /// All pools count, so that a failover of the target does not change the result.
  private static Stream<Rdata> ofDefaultRule(Wanted target, RecordType type) {
    Optional<Stream<Rdata>> pooled =
        target
            .definition()
            .pooled(type)
            .map(set ->
                Stream.concat(
                    set.pools().stream().flatMap(pool -> pool.values().stream()),
                    set.lastResort().rdata().stream()));
    return pooled.orElseGet(
        () -> target.contents().find(type).stream().flatMap(set -> set.rdata().stream()));
  }
}
