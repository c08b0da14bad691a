package dev.holdfast.server.backend;

import dev.holdfast.access.Area;
import dev.holdfast.contract.Failure;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.server.read.ReadState;
import dev.holdfast.server.translation.health.BackendVerdicts;
import dev.holdfast.v1.Backend;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.Zone;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/// The backends of the whole store, of one zone or of one name, each with its health state and its
/// pools.
final class BackendList {
  private final State state;
  private final Instant now;
  private final BackendVerdicts verdicts;

  BackendList(ReadState moment) {
    this.state = moment.state();
    this.now = moment.now();
    this.verdicts = new BackendVerdicts(state, now);
  }

  Iterator<String> checksAfter(String check) {
    return verdicts.checksAfter(check).iterator();
  }

  /// Finds the backend of each check. Definitions are read only where reports may omit a health
  /// state.
  Function<String, Optional<Backend.Builder>> ofStore(DefinedPools.Cache cache) {
    return check -> {
      boolean reportsSuffice =
          state.backends().has(check, now) && state.verdicts().ballots(check).size() < 2;
      SortedSet<String> pools =
          new TreeSet<>(reportsSuffice ? Set.of() : cache.of(state.zones()).of(check));
      Backend.Builder backend =
          verdicts
              .ballot(check, pools)
              .map(ballot -> verdicts.message(check, ballot))
              .orElseGet(() -> Backend.newBuilder().setCheck(check).setUnchecked(true));
      pools.addAll(backend.getPoolsList());
      return Optional.of(backend.clearPools().addAllPools(pools));
    };
  }

  /// Finds the backends with a health state in one zone, without the pools and planners of other
  /// zones.
  Function<String, Optional<Backend.Builder>> ofZone(DomainName apex) {
    Zone zone =
        state
            .zones()
            .find(apex)
            .orElseThrow(() ->
                new Failure.NotFound(
                        Rule.NO_SUCH_ZONE,
                        "There is no zone %s; list the zones to see which exist".formatted(apex))
                    .toException());
    return ofOwners(
        new DefinedPools(List.of(zone)),
        owner -> state.zones().enclosing(owner).filter(it -> it.name().equals(apex)).isPresent());
  }

  /// Finds the backends with a health state at `owner`, and at the names to which its aliases lead,
  /// as far as `caller` may read those.
  Function<String, Optional<Backend.Builder>> ofName(DomainName owner, String caller) {
    Map<DomainName, Definition> reached = new HashMap<>();
    Deque<DomainName> left = new ArrayDeque<>(List.of(owner));
    while (!left.isEmpty()) {
      DomainName name = left.remove();
      if (!reached.containsKey(name) && Permissions.mayRead(state, caller, new Area.Name(name))) {
        Wanted wanted = state.zones().at(name).wanted();
        reached.put(name, wanted.definition());
        left.addAll(wanted.definition().targets());
        wanted.contents().find(RecordType.CNAME).stream()
            .flatMap(set -> set.rdata().stream())
            .forEach(target -> left.add(DomainName.fromWire(target.toBytes())));
      }
    }
    return ofOwners(new DefinedPools(reached), reached::containsKey);
  }

  private Function<String, Optional<Backend.Builder>> ofOwners(
      DefinedPools defined, Predicate<DomainName> isListed) {
    return check -> {
      SortedSet<String> all = new TreeSet<>(defined.of(check));
      state.backends().results(check, now).values().forEach(it -> all.addAll(it.pools()));
      List<String> pools =
          all.stream()
              .filter(it -> BackendVerdicts.owner(it).filter(isListed).isPresent())
              .limit(Limits.POOLS_OF_BACKEND)
              .toList();
      return verdicts
          .ballotOfPools(check, pools)
          .map(ballot -> verdicts.message(check, ballot).clearPools().addAllPools(pools));
    };
  }
}
