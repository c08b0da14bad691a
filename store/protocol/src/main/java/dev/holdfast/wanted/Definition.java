package dev.holdfast.wanted;

import dev.holdfast.record.Clients;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The record sets of a name whose values depend on facts. Each type occurs at most once.
public record Definition(List<PooledSet> pooled, List<Alias> aliases) {
  public static final Definition NONE = new Definition(List.of(), List.of());

  private static final int OVERHEAD_OCTETS = 8;
  private static final int CONDITION_OCTETS = 24;

  /// See [#shared]. No result depends on what this map holds.
  private static final Map<Definition, WeakReference<Definition>> IN_USE = new WeakHashMap<>();

  public Definition {
    pooled = byType(pooled, PooledSet::type);
    aliases = byType(aliases, Alias::type);
    List<RecordType> types = types(pooled, aliases);
    if (types.size() > 1
        && (types.contains(RecordType.CNAME) || Set.copyOf(types).size() < types.size())) {
      throw new InvalidRecordException(
          "pools and ALIAS records of the types %s cannot stand together".formatted(types));
    }
  }

  private static <T> List<T> byType(List<T> all, Function<T, RecordType> type) {
    return List.copyOf(
        all.size() < 2 ? all : all.stream().sorted(Comparator.comparing(type)).toList());
  }

  private static List<RecordType> types(List<PooledSet> pooled, List<Alias> aliases) {
    List<RecordType> types = new ArrayList<>(2);
    pooled.forEach(set -> types.add(set.type()));
    aliases.forEach(alias -> types.add(alias.type()));
    return types;
  }

  public List<RecordType> types() {
    return types(pooled, aliases);
  }

  /// The one object for all equal definitions. Many names have the same backends.
  public Definition shared() {
    if (isEmpty()) {
      return NONE;
    }
    synchronized (IN_USE) {
      Definition known = IN_USE.computeIfAbsent(this, WeakReference::new).get();
      return known == null ? this : known;
    }
  }

  public boolean isEmpty() {
    return pooled.isEmpty() && aliases.isEmpty();
  }

  /// Whether some record set has the policy `fail-closed`.
  public boolean failsClosed() {
    for (PooledSet set : pooled) {
      if (set.policy().action() == FailurePolicy.Action.FAIL_CLOSED) {
        return true;
      }
    }
    return false;
  }

  public boolean has(RecordType type) {
    return pooled(type).isPresent() || alias(type).isPresent();
  }

  public Optional<PooledSet> pooled(RecordType type) {
    for (PooledSet set : pooled) {
      if (set.type().equals(type)) {
        return Optional.of(set);
      }
    }
    return Optional.empty();
  }

  public Optional<Alias> alias(RecordType type) {
    for (Alias alias : aliases) {
      if (alias.type().equals(type)) {
        return Optional.of(alias);
      }
    }
    return Optional.empty();
  }

  public Definition withTtl(RecordType type, int seconds) {
    return new Definition(
            pooled.stream().map(it -> it.type().equals(type) ? it.withTtl(seconds) : it).toList(),
            aliases.stream()
                .map(it -> it.type().equals(type) ? new Alias(type, seconds, it.target()) : it)
                .toList())
        .shared();
  }

  /// This definition with only the types that `isKept` accepts.
  public Definition only(Predicate<RecordType> isKept) {
    return taking(isKept.negate(), NONE);
  }

  /// This definition, but as in `other` at the types that `isTaken` accepts.
  Definition taking(Predicate<RecordType> isTaken, Definition other) {
    if (equals(other)) {
      return this;
    }
    return new Definition(
            mixed(pooled, other.pooled, it -> isTaken.test(it.type())),
            mixed(aliases, other.aliases, it -> isTaken.test(it.type())))
        .shared();
  }

  static <T> List<T> mixed(List<T> own, List<T> others, Predicate<T> isTaken) {
    return Stream.concat(own.stream().filter(isTaken.negate()), others.stream().filter(isTaken))
        .toList();
  }

  /// What planners have to check and look up for this name.
  public Set<HealthCheck> checks() {
    Set<HealthCheck> checks = new LinkedHashSet<>();
    pooled.forEach(set -> checks.addAll(set.checks().values()));
    aliases.forEach(alias -> checks.add(alias.lookup()));
    return checks;
  }

  /// The addresses that the pools may answer with.
  public List<Rdata> addresses() {
    return pooled.stream()
        .filter(set -> set.type().isAddress())
        .flatMap(set -> set.values().stream())
        .toList();
  }

  /// Whether the answer depends on other names, through an ALIAS or a pool of CNAMEs.
  public boolean hasTargets() {
    return !aliases.isEmpty() || pooled(RecordType.CNAME).isPresent();
  }

  public List<DomainName> targets() {
    return Stream.concat(
            aliases.stream().map(Alias::target),
            pooled(RecordType.CNAME).stream()
                .flatMap(set -> set.values().stream())
                .map(value -> DomainName.fromWire(value.toBytes())))
        .distinct()
        .toList();
  }

  /// What the definition adds to the size of a plan.
  public long octets() {
    long octets = 0;
    for (Alias alias : aliases) {
      octets += OVERHEAD_OCTETS + alias.target().wireLength();
    }
    for (PooledSet set : pooled) {
      octets +=
          octets(set.lastResort().rdata())
              + set.check().host().length()
              + set.check().path().length()
              + set.check().probeOptions().octets();
      for (int variant = 0; variant <= set.rules().size(); variant++) {
        for (Pool pool : set.poolsOf(variant)) {
          octets += pool.name().length() + octets(Pool.valuesOf(pool.members()));
        }
      }
      for (Clients clients : set.conditions()) {
        octets += (long) CONDITION_OCTETS * clients.size();
      }
    }
    return octets;
  }

  private static long octets(List<Rdata> values) {
    long octets = OVERHEAD_OCTETS;
    for (Rdata value : values) {
      octets += OVERHEAD_OCTETS + value.length();
    }
    return octets;
  }
}
