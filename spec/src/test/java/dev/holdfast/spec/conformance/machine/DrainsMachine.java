package dev.holdfast.spec.conformance.machine;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.drain.Drain;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.plan.PlanOrigin.Source;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.spec.conformance.Counterpart;
import dev.holdfast.wanted.Pools;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The state machine in the terms of `Drains.tla`.
final class DrainsMachine implements Counterpart<DrainsMachine.Drained> {
  /// @param made all drains that were accepted; the module numbers them from 1
  record Drained(Sender sender, List<Drain> made) {}

  /// The store changes names itself only in a zone whose planner runs.
  private static final Command PLANNER_REPORT =
      new Command.ReportPlanner(
          "planner",
          new PlannerStatus.Summary("", 0, 0),
          false,
          List.of(new Command.ReportedZone(Numbers.APEX, "")),
          List.of(),
          List.of(),
          List.of());

  private final List<String> names;
  private final List<String> teamNames;
  private final List<Integer> pool;

  /// The store's number for generation 0 of the module.
  private long firstGeneration;

  DrainsMachine(Map<String, Object> constants) {
    this.names = Sender.members(constants.get("Names"), String.class);
    this.teamNames = Sender.members(constants.get("TeamNames"), String.class);
    this.pool = Sender.members(constants.get("Pool"), Integer.class);
  }

  @Override
  public Drained start() {
    Sender sender =
        Sender.EMPTY.withZone(Numbers.APEX).with(grant(Sender.ROOT, Role.ADMIN, Scope.STORE));
    for (String name : teamNames) {
      sender = sender.with(grant("team", Role.OPERATOR, scope(name)));
    }
    Pools pools =
        new Pools(
            List.of(new Pools.Pool(RecordType.A, Sender.TTL_SECONDS, Sender.values(pool), 0)));
    sender =
        sender.withPlan(
            Source.FILES,
            names.stream()
                .map(name -> new Command.Desired(Numbers.owner(name), Sender.contents(pool), pools))
                .toList());
    firstGeneration = sender.state().lastGeneration();
    return new Drained(sender.with(new Command.EnableAccess()), List.of());
  }

  private static Command grant(String principal, Role role, Scope scope) {
    return new Command.GrantRole(new Grant(new Principal(principal), role, scope));
  }

  private static Scope scope(String name) {
    return new Scope.Suffix(Numbers.owner(name));
  }

  @Override
  public Drained after(Drained before, String action, List<Object> arguments) {
    Sender sender = before.sender();
    return switch (action) {
      case "Drain" -> drain(before, arguments);
      case "Undrain" -> {
        Command undrain = new Command.Undrain(made(before, arguments.get(1)).id());
        yield new Drained(sender.trying((String) arguments.get(0), undrain), before.made());
      }
      case "Seal" -> {
        RecordSets contents = Sender.contents(Sender.members(arguments.get(1), Integer.class));
        var planned = new Command.Desired(Numbers.owner((String) arguments.getFirst()), contents);
        yield new Drained(sender.withSealedPlan(Source.HEALTH, List.of(planned)), before.made());
      }
      case "Enact" -> {
        Command enact =
            new Command.EnactPlan(
                firstGeneration + (Integer) arguments.getFirst(),
                new Command.Scope.All(),
                Command.Mode.INDEPENDENT,
                List.of());
        yield new Drained(sender.trying(Sender.ROOT, enact), before.made());
      }
      case "DrainExpires" -> {
        Drain drain = made(before, arguments.getFirst());
        yield new Drained(new Sender(sender.state(), drain.until().orElseThrow()), before.made());
      }
      default -> throw new IllegalArgumentException("the store has no action " + action);
    };
  }

  private static Drain made(Drained machine, Object number) {
    return machine.made().get((Integer) number - 1);
  }

  /// Each drain is made a minute after the last, so they expire in their order, one at a time.
  private static Drained drain(Drained before, List<Object> arguments) {
    Command command =
        new Command.Drain(
            Sender.members(arguments.get(1), Integer.class).stream()
                .map(address -> Network.of("192.0.2.%d/32".formatted(address)))
                .toList(),
            Sender.members(arguments.get(2), String.class).stream()
                .map(DrainsMachine::scope)
                .toList(),
            Optional.of(Sender.TICK));
    Sender after =
        before
            .sender()
            .later(Duration.ofMinutes(1))
            .with(PLANNER_REPORT)
            .trying((String) arguments.get(0), command);
    Stream<Drain> stored = after.state().drains().byId().values().stream();
    return new Drained(after, Stream.concat(before.made().stream(), stored).distinct().toList());
  }

  @Override
  public Object compared(Drained machine) {
    Map<Integer, Object> drains = new HashMap<>();
    for (Drain drain : machine.sender().state().drains().inForce(machine.sender().now())) {
      Set<Integer> addresses =
          Sender.numbers(Sender.values(pool).stream().filter(drain::holds).toList());
      Set<String> scope =
          names.stream()
              .filter(name -> drain.scopes().contains(scope(name)))
              .collect(Collectors.toSet());
      drains.put(machine.made().indexOf(drain) + 1, Map.of("addresses", addresses, "scope", scope));
    }
    Map<String, Object> live = new HashMap<>();
    for (String name : names) {
      DomainName owner = Numbers.owner(name);
      int generation =
          (int) (machine.sender().state().zones().at(owner).generation() - firstGeneration);
      live.put(
          name, Map.of("generation", generation, "addresses", machine.sender().addressesAt(owner)));
    }
    return Map.of("drains", drains, "live", live);
  }
}
