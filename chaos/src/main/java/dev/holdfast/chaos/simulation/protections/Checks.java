package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.protocol.state.Backend;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.HealthCheck;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Runs the checks and lookups of one planner against the [World].
final class Checks {

  /// What does not change about a check, for all runs.
  private record Prepared(World.Probe probe, Backend up, Backend down) {}

  private static final Map<HealthCheck, Prepared> PREPARED = new ConcurrentHashMap<>();

  private final String planner;
  private final World world;
  private final Store store;
  private Map<World.Probe, Boolean> results = Map.of();

  Checks(String planner, World world, Store store) {
    this.planner = planner;
    this.world = world;
    this.store = store;
  }

  List<Backend> run(List<HealthCheck> checks) {
    results = new HashMap<>();
    return checks.stream().map(this::run).toList();
  }

  private Backend run(HealthCheck check) {
    Prepared prepared = PREPARED.computeIfAbsent(check, Checks::prepare);
    boolean isUp =
        check.target() instanceof HealthCheck.Target.Lookup || world.passes(prepared.probe);
    results.put(prepared.probe, isUp);
    Backend result = isUp ? prepared.up : prepared.down;
    if (check.target() instanceof HealthCheck.Target.Address) {
      return result;
    }
    RecordType family =
        check.target() instanceof HealthCheck.Target.Lookup lookup ? lookup.type() : RecordType.A;
    List<Rdata> found =
        world
            .resolve(store.view(), prepared.probe.value(), family, Stated.Client.ELSEWHERE)
            .stream()
            .map(Catalogue::bytes)
            .toList();
    return new Backend(result.check(), result.problem(), 0, List.of(), Optional.of(found));
  }

  private static Prepared prepare(HealthCheck check) {
    String value =
        switch (check.target()) {
          case HealthCheck.Target.Address(var address) ->
              Network.addressText(Rdata.of(address.getAddress()));
          case HealthCheck.Target.Name(DomainName name) -> name.toString();
          case HealthCheck.Target.Lookup lookup -> lookup.name().toString();
        };
    return new Prepared(
        new World.Probe(value, check.options().path()),
        new Backend(check.key(), "", List.of()),
        new Backend(check.key(), "no answer", List.of()));
  }

  /// The store has accepted the results of the last checks.
  void reported() {
    world.reported(planner, results);
  }
}
