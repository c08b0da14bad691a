package dev.holdfast.server.backend;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.protocol.delta.ZoneChange;
import dev.holdfast.protocol.delta.ZoneChange.FloorsChanged;
import dev.holdfast.protocol.delta.ZoneChange.GuardsChanged;
import dev.holdfast.protocol.delta.ZoneChange.NamesWritten;
import dev.holdfast.protocol.delta.ZoneChange.OptionsChanged;
import dev.holdfast.protocol.delta.ZoneChange.RollOutChanged;
import dev.holdfast.protocol.delta.ZoneChange.SigningChanged;
import dev.holdfast.protocol.delta.ZoneChange.SoaChanged;
import dev.holdfast.protocol.delta.ZoneChange.UsageCounted;
import dev.holdfast.protocol.delta.ZoneChange.ZoneCreated;
import dev.holdfast.protocol.delta.ZoneChange.ZoneDeleted;
import dev.holdfast.protocol.delta.ZonesDelta;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.lang.ref.SoftReference;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;

/// The first pools that have each check, by the live definitions of some zones. Reports name only a
/// few pools of a shared backend, and a health state names none.
public final class DefinedPools {
  private final Map<String, SortedSet<String>> byCheck = new HashMap<>();

  /// Keeps the pools of the whole store while no definition changes, so that a list does not read
  /// all names again for each of its pages.
  public static final class Cache {
    private record Entry(Zones zones, DefinedPools pools) {}

    /// The reference is soft, because it holds an old state.
    private SoftReference<Entry> last = new SoftReference<>(null);

    public synchronized DefinedPools of(Zones zones) {
      DefinedPools pools =
          Optional.ofNullable(last.get())
              .filter(it ->
                  ZonesDelta.between(it.zones(), zones).changes().stream()
                      .noneMatch(Cache::changesDefinitions))
              .map(Entry::pools)
              .orElseGet(() -> new DefinedPools(zones.all()));
      last = new SoftReference<>(new Entry(zones, pools));
      return pools;
    }

    private static boolean changesDefinitions(ZoneChange change) {
      return switch (change) {
        case ZoneCreated(Zone zone) -> hasDefinitions(zone);
        case ZoneDeleted(Zone zone) -> hasDefinitions(zone);
        case NamesWritten it -> redefines(it);
        case SoaChanged _,
            FloorsChanged _,
            GuardsChanged _,
            SigningChanged _,
            RollOutChanged _,
            OptionsChanged _,
            UsageCounted _ ->
            false;
      };
    }

    private static boolean hasDefinitions(Zone zone) {
      return zone.endpoints().values().stream().anyMatch(it -> !it.live().definition().isEmpty());
    }

    private static boolean redefines(NamesWritten names) {
      AtomicBoolean found = new AtomicBoolean();
      names.forEach((_, was, is) -> {
        if (!definition(was).equals(definition(is))) {
          found.set(true);
        }
      });
      return found.get();
    }

    private static Definition definition(Optional<Endpoint> endpoint) {
      return endpoint.map(it -> it.live().definition()).orElse(Definition.NONE);
    }
  }

  DefinedPools(Iterable<Zone> zones) {
    for (Zone zone : zones) {
      Map<Definition, Integer> uses = new IdentityHashMap<>();
      zone.endpoints()
          .forEach((owner, endpoint) -> {
            Definition definition = endpoint.live().definition();
            if (uses.merge(definition, 1, Integer::sum) <= Limits.POOLS_OF_BACKEND) {
              add(owner, definition);
            }
          });
    }
  }

  DefinedPools(Map<DomainName, Definition> definitions) {
    definitions.forEach(this::add);
  }

  private void add(DomainName owner, Definition definition) {
    definition.aliases().forEach(alias -> add(alias.lookup(), owner + " ALIAS target"));
    for (PooledSet set : definition.pooled()) {
      Map<Rdata, HealthCheck> checks = set.checks();
      for (Pool pool : set.allPools()) {
        pool.values().stream()
            .filter(checks::containsKey)
            .forEach(value -> add(checks.get(value), owner + " " + set.type() + " " + pool.name()));
      }
    }
  }

  private void add(HealthCheck check, String pool) {
    SortedSet<String> pools = byCheck.computeIfAbsent(check.key(), _ -> new TreeSet<>());
    pools.add(pool);
    if (pools.size() > Limits.POOLS_OF_BACKEND) {
      pools.removeLast();
    }
  }

  /// The pools by the key of their check.
  public Map<String, Set<String>> byCheck() {
    return Collections.unmodifiableMap(byCheck);
  }

  Set<String> of(String check) {
    return byCheck.getOrDefault(check, Collections.emptySortedSet());
  }
}
