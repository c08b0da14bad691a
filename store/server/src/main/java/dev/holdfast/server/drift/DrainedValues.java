package dev.holdfast.server.drift;

import dev.holdfast.drain.Drain;
import dev.holdfast.drain.Drains;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.endpoint.Pools;
import dev.holdfast.protocol.refresh.Conditions;
import dev.holdfast.protocol.selection.AliasResolver;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.NameCondition;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.zone.NameState;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Finds the values of names that one drain covers, and how long caches may keep them. For one
/// thread.
final class DrainedValues {

  /// The result for a name that has no such value.
  static final int NO_TTL = -1;

  private final State state;
  private final Drain drain;
  private final DrainedAddresses addresses;
  private final Function<DomainName, Optional<NameCondition>> withAllDrains;
  private final Function<DomainName, Optional<NameCondition>> withThisDrain;
  private final Function<DomainName, Optional<NameCondition>> withOtherDrains;

  /// @param state has the drain
  DrainedValues(State state, Drain drain) {
    this.state = state;
    this.drain = drain;
    this.addresses = new DrainedAddresses(drain.networks());
    this.withAllDrains = Conditions.reader(state, state.clock());
    this.withThisDrain = Conditions.reader(state.with(Drains.NONE.with(drain)), state.clock());
    this.withOtherDrains =
        Conditions.reader(state.with(state.drains().without(drain.id())), state.clock());
  }

  /// A target in a pool of CNAMEs is drained if all its addresses are. That may take two drains,
  /// such as one for each family, and the target then counts for both.
  boolean has(NameState name, RecordType type, Rdata value) {
    if (type.isAddress()) {
      return addresses.has(value);
    }
    DomainName owner = name.owner();
    return name.definition().has(type)
        && isDrained(withAllDrains.apply(owner), value)
        && (isDrained(withThisDrain.apply(owner), value)
            || !isDrained(withOtherDrains.apply(owner), value));
  }

  private static boolean isDrained(Optional<NameCondition> condition, Rdata value) {
    return condition.stream()
        .flatMap(it -> it.values().stream())
        .anyMatch(it -> it.value().equals(value) && it.fact().isDrained());
  }

  /// The drained values that `set` answers with.
  List<Rdata> in(NameState name, RecordSet set) {
    return set.answered().stream().filter(it -> has(name, set.type(), it)).toList();
  }

  private boolean hasAny(NameState name, RecordType type, Collection<Rdata> values) {
    for (Rdata value : values) {
      if (has(name, type, value)) {
        return true;
      }
    }
    return false;
  }

  /// The longest TTL of the record sets in `contents` that answer with a drained value.
  int answeredTtl(NameState name, RecordSets contents) {
    int ttl = NO_TTL;
    for (RecordSet set : contents) {
      if (RecordSet.canVary(set.type()) && hasAny(name, set.type(), set.answered())) {
        ttl = Math.max(ttl, set.ttlSeconds());
      }
    }
    return ttl;
  }

  /// The longest TTL with which the name may have given out a drained value that it no longer has.
  int earlierTtl(NameState name) {
    return Math.max(Math.max(pooledTtl(name), aliasTtl(name)), historyTtl(name));
  }

  private int pooledTtl(NameState name) {
    int ttl = NO_TTL;
    for (PooledSet set : name.definition().pooled()) {
      if (hasAny(name, set.type(), set.values())) {
        ttl = Math.max(ttl, set.lastResort().ttlSeconds());
      }
    }
    for (Pools.Pool pool : name.pools().inOrder()) {
      if (hasAny(name, pool.type(), pool.values())) {
        ttl = Math.max(ttl, pool.ttlSeconds());
      }
    }
    return ttl;
  }

  /// An ALIAS gives out the addresses of its target with a TTL of its own, which may be much
  /// longer. The history is not enough to find that out, because a zone may keep none.
  private int aliasTtl(NameState name) {
    List<Alias> aliases = name.definition().aliases();
    if (aliases.isEmpty()) {
      return NO_TTL;
    }
    Set<DomainName> seen = new HashSet<>();
    Deque<NameState> open = new ArrayDeque<>(List.of(name));
    while (!open.isEmpty()) {
      NameState next = open.pop();
      if (pooledTtl(next) != NO_TTL
          || !next.definition().aliases().isEmpty() && addresses.hasAny(next.basis().drained())) {
        return aliases.stream().mapToInt(Alias::ttlSeconds).max().orElseThrow();
      }
      if (seen.add(next.owner())) {
        open.addAll(targets(state, next));
      }
    }
    return NO_TTL;
  }

  /// Counts the earlier answers that caches could still have when the drain began. The histories of
  /// static names are read only if they have changed since, because there may be millions of them.
  private int historyTtl(NameState name) {
    Endpoint endpoint = name.endpoint().orElseThrow();
    Instant began = drain.by().at();
    Instant replaced = endpoint.live().change().at();
    int longest = NO_TTL;
    if (!name.definition().isEmpty() || !replaced.isBefore(began)) {
      for (Live past : endpoint.history()) {
        int ttl = answeredTtl(name, past.contents());
        if (ttl > longest && !replaced.plusSeconds(ttl).isBefore(began)) {
          longest = ttl;
        }
        replaced = past.change().at();
      }
    }
    return longest;
  }

  /// The endpoints in the store to which the CNAME or the ALIAS of `name` leads.
  static List<NameState> targets(State state, NameState name) {
    return name.endpoint().stream()
        .flatMap(it -> it.live().targets().stream())
        .flatMap(target -> AliasResolver.answering(state.zones(), target).stream())
        .toList();
  }
}
