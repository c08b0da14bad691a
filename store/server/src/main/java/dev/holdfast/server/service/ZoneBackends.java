package dev.holdfast.server.service;

import dev.holdfast.access.Area;
import dev.holdfast.access.Role;
import dev.holdfast.backend.BackendReports;
import dev.holdfast.backend.CheckResult;
import dev.holdfast.backend.Reporter;
import dev.holdfast.backend.Votes;
import dev.holdfast.contract.Failure;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Rdata;
import dev.holdfast.server.translation.BackendMessages;
import dev.holdfast.v1.Backend;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.zone.Zone;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/// The backends of one zone, without the pools and planners of other zones.
final class ZoneBackends {
  private final ReadState moment;
  private final DomainName apex;

  /// By check, the first pools of the zone that have it. A report lists only a few pools of a
  /// shared backend, and these may all be in other zones.
  private final Map<String, SortedSet<String>> defined = new HashMap<>();

  ZoneBackends(ReadState moment, DomainName apex) {
    this.moment = moment;
    this.apex = apex;
    Zone zone =
        moment
            .state()
            .zones()
            .find(apex)
            .orElseThrow(() ->
                new Failure.NotFound(
                        Rule.NO_SUCH_ZONE,
                        "There is no zone %s; list the zones to see which exist".formatted(apex))
                    .toException());
    Map<Definition, Integer> uses = new IdentityHashMap<>();
    zone.endpoints()
        .forEach((owner, endpoint) -> {
          Definition definition = endpoint.live().definition();
          if (uses.merge(definition, 1, Integer::sum) <= Limits.POOLS_OF_BACKEND) {
            add(owner, definition);
          }
        });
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
    defined.computeIfAbsent(check.key(), _ -> new TreeSet<>()).add(pool);
  }

  /// Empty if no planner of the zone reports this check for it.
  Optional<Backend.Builder> backend(String check, BackendReports reports) {
    SortedMap<String, CheckResult> results = reports.results(check, moment.now());
    SortedSet<String> all =
        new TreeSet<>(defined.getOrDefault(check, Collections.emptySortedSet()));
    results.values().forEach(result -> all.addAll(result.pools()));
    List<String> pools =
        all.stream()
            .filter(pool -> owner(pool).isPresent())
            .limit(Limits.POOLS_OF_BACKEND)
            .toList();
    results
        .keySet()
        .removeIf(key ->
            pools.stream()
                .noneMatch(pool -> plans(Reporter.of(key).caller(), owner(pool).orElseThrow())));
    return results.isEmpty()
        ? Optional.empty()
        : Optional.of(
            BackendMessages.backend(check, new Votes(results), reports)
                .clearPools()
                .addAllPools(pools));
  }

  private boolean plans(String caller, DomainName owner) {
    return caller.isEmpty()
        || Permissions.judge(moment.state(), caller, Role.PLANNER, new Area.Name(owner)).isEmpty();
  }

  /// The name with which a pool begins, if that is in the zone.
  private Optional<DomainName> owner(String pool) {
    try {
      DomainName owner = DomainName.of(pool.split(" ", 2)[0]);
      return moment
          .state()
          .zones()
          .enclosing(owner)
          .filter(zone -> zone.name().equals(apex))
          .map(_ -> owner);
    } catch (InvalidRecordException _) {
      return Optional.empty();
    }
  }
}
