package dev.holdfast.server.drift;

import dev.holdfast.drain.Drain;
import dev.holdfast.drain.Drains;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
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
import dev.holdfast.wanted.Pools;
import dev.holdfast.zone.NameState;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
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
  ///
  /// A history keeps only the last failover, and a zone may keep none. So every value that a
  /// definition could have answered with counts.
  int earlierTtl(NameState name) {
    Endpoint endpoint = name.endpoint().orElseThrow();
    Instant began = drain.by().at();
    Instant replaced = endpoint.live().change().at();
    int longest = Math.max(storedPoolsTtl(name), possibleTtl(name, endpoint.live()));
    // The histories of static names are read only if they have changed since the drain began,
    // because there may be millions of them.
    if (!name.definition().isEmpty() || !replaced.isBefore(began)) {
      for (Live past : endpoint.history()) {
        int ttl = Math.max(answeredTtl(name, past.contents()), possibleTtl(name, past));
        if (ttl > longest && !replaced.plusSeconds(ttl).isBefore(began)) {
          longest = ttl;
        }
        replaced = past.change().at();
      }
    }
    return longest;
  }

  private int possibleTtl(NameState name, Live version) {
    return Math.max(pooledTtl(name, version), aliasTtl(version));
  }

  private int pooledTtl(NameState name, Live version) {
    int ttl = NO_TTL;
    for (PooledSet set : version.definition().pooled()) {
      if (hasAny(name, set.type(), set.values())) {
        ttl = Math.max(ttl, set.lastResort().ttlSeconds());
      }
    }
    return ttl;
  }

  private int storedPoolsTtl(NameState name) {
    int ttl = NO_TTL;
    for (Pools.Pool pool : name.pools().inOrder()) {
      if (hasAny(name, pool.type(), pool.values())) {
        ttl = Math.max(ttl, pool.ttlSeconds());
      }
    }
    return ttl;
  }

  /// An ALIAS gives out the addresses of its target with a TTL of its own, which may be much
  /// longer.
  private int aliasTtl(Live version) {
    List<Alias> aliases = version.definition().aliases();
    if (aliases.isEmpty()) {
      return NO_TTL;
    }
    int ttl = aliases.stream().mapToInt(Alias::ttlSeconds).max().orElseThrow();
    return addresses.hasAny(version.basis().drained())
            || hasLedToDrained(version, drain.by().at().minusSeconds(ttl))
        ? ttl
        : NO_TTL;
  }

  /// Whether a name behind `alias` may have answered with a drained value at some time after
  /// `since`.
  private boolean hasLedToDrained(Live alias, Instant since) {
    Set<DomainName> seen = new HashSet<>();
    Deque<NameState> open = new ArrayDeque<>(targets(state, alias));
    while (!open.isEmpty()) {
      NameState next = open.pop();
      if (next.endpoint().isPresent() && seen.add(next.owner())) {
        for (Live version : versionsSince(next.endpoint().orElseThrow(), since)) {
          if (storedPoolsTtl(next) != NO_TTL
              || pooledTtl(next, version) != NO_TTL
              || answeredTtl(next, version.contents()) != NO_TTL
              || !version.definition().aliases().isEmpty()
                  && addresses.hasAny(version.basis().drained())) {
            return true;
          }
          open.addAll(targets(state, version));
        }
      }
    }
    return false;
  }

  private static List<Live> versionsSince(Endpoint endpoint, Instant since) {
    List<Live> versions = new ArrayList<>(List.of(endpoint.live()));
    for (Live past : endpoint.history()) {
      if (versions.getLast().change().at().isBefore(since)) {
        break;
      }
      versions.add(past);
    }
    return versions;
  }

  /// The endpoints in the store to which the CNAME or the ALIAS of `name` leads.
  static List<NameState> targets(State state, NameState name) {
    return name.endpoint().map(it -> targets(state, it.live())).orElse(List.of());
  }

  private static List<NameState> targets(State state, Live version) {
    return version.targets().stream()
        .flatMap(target -> AliasResolver.answering(state.zones(), target).stream())
        .toList();
  }
}
