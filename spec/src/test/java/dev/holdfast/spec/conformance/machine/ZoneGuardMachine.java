package dev.holdfast.spec.conformance.machine;

import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.MaxEndpointsChanged;
import dev.holdfast.guard.NeverEmpty;
import dev.holdfast.plan.PlanOrigin.Source;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.spec.conformance.Counterpart;
import dev.holdfast.wanted.Pools;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;

/// The state machine in the terms of `ZoneGuard.tla`.
final class ZoneGuardMachine implements Counterpart<Sender> {
  private static final DomainName UNGUARDED = DomainName.of("elsewhere.test.");
  private static final int PRIMARY = 1;
  private static final int SPARE = 2;
  private static final int WRONG = 3;

  /// Every enactment names this override, because the module has no guard `never-empty`.
  private static final long MAY_DELETE = 1;

  private static final long LIFTS_GUARD = 2;

  private final Map<String, DomainName> owners = new TreeMap<>();
  private final Optional<Duration> window;
  private final Sender start;

  ZoneGuardMachine(Map<String, Object> constants) {
    List<Command.Desired> first = new ArrayList<>();
    for (String group : List.of("Existing", "New", "Elsewhere")) {
      for (String name : Sender.members(constants.get(group), String.class)) {
        DomainName zone = group.equals("Elsewhere") ? UNGUARDED : Numbers.APEX;
        owners.put(name, DomainName.of(name + "." + zone));
        if (!group.equals("New")) {
          first.add(desired(owners.get(name), "right"));
        }
      }
    }
    int ticks = (Integer) constants.get("Window");
    this.window = ticks == 0 ? Optional.empty() : Optional.of(Sender.window(ticks));
    this.start =
        Sender.EMPTY
            .withZone(Numbers.APEX)
            .withZone(UNGUARDED)
            .withPlan(Source.FILES, first)
            .with(override(NeverEmpty.RULE, List.copyOf(owners.values())))
            .with(override(MaxEndpointsChanged.RULE, List.of(Numbers.APEX)))
            .withGuards(
                Optional.empty(),
                guards((Integer) constants.get("Percent"), (Integer) constants.get("Floor")));
  }

  private static Command override(String rule, List<DomainName> at) {
    return new Command.GrantOverride(List.of(rule), at, InitialState.LASTING, Integer.MAX_VALUE);
  }

  private GuardSettings guards(int percent, int floor) {
    return new GuardSettings(
        OptionalInt.empty(),
        OptionalInt.empty(),
        Optional.empty(),
        OptionalInt.of(percent),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        window,
        floor == 1 ? OptionalInt.empty() : OptionalInt.of(floor));
  }

  @Override
  public Sender start() {
    return start;
  }

  @Override
  public Sender after(Sender before, String action, List<Object> arguments) {
    return switch (action) {
      case "Propose" -> propose(before, (String) arguments.get(0), owners(arguments.get(1)));
      case "Enact" -> before.trying(Sender.ROOT, enact(arguments));
      case "Put" -> before.putting(owners(arguments.getFirst()), Set.of(WRONG));
      case "RollBack" ->
          before.trying(
              Sender.ROOT,
              new Command.RollBack(
                  new Command.Selection.Endpoints(owners(arguments.getFirst())),
                  new Command.Destination.Previous(),
                  List.of(),
                  false));
      case "Freeze" -> before.with(new Command.Freeze(held(arguments)));
      case "Unfreeze" -> before.with(new Command.Unfreeze(held(arguments)));
      case "TimePasses" -> before.later(Sender.TICK);
      default -> throw new IllegalArgumentException("ZoneGuard has no action " + action);
    };
  }

  private static Sender propose(Sender before, String wish, List<DomainName> names) {
    Source source = Set.of("spare", "stray").contains(wish) ? Source.HEALTH : Source.FILES;
    return before.withSealedPlan(source, names.stream().map(name -> desired(name, wish)).toList());
  }

  /// The operator `Wish` of the module.
  private static Command.Desired desired(DomainName owner, String wish) {
    return switch (wish) {
      case "wrong" -> pooled(owner, WRONG, Set.of(WRONG));
      case "right" -> pooled(owner, PRIMARY, Set.of(PRIMARY, SPARE));
      case "widen" -> pooled(owner, PRIMARY, Set.of(PRIMARY, SPARE, WRONG));
      case "delete" -> new Command.Desired(owner, Sender.contents(Set.of()));
      case "spare" -> new Command.Desired(owner, Sender.contents(Set.of(SPARE)));
      // The store must ignore the pools that a health plan brings.
      case "stray" -> pooled(owner, WRONG, Set.of(WRONG));
      default -> throw new IllegalArgumentException("ZoneGuard has no wish " + wish);
    };
  }

  private static Command.Desired pooled(DomainName owner, int address, Set<Integer> pool) {
    Pools.Pool only = new Pools.Pool(RecordType.A, Sender.TTL_SECONDS, Sender.values(pool), 0);
    return new Command.Desired(owner, Sender.contents(Set.of(address)), new Pools(List.of(only)));
  }

  private Command enact(List<Object> arguments) {
    return new Command.EnactPlan(
        start.state().lastGeneration() + (Integer) arguments.get(0),
        new Command.Scope.Named(owners(arguments.get(1))),
        arguments.get(2).equals("atomic") ? Command.Mode.ATOMIC : Command.Mode.INDEPENDENT,
        (Boolean) arguments.get(3) ? List.of(MAY_DELETE, LIFTS_GUARD) : List.of(MAY_DELETE));
  }

  private Command.Held held(List<Object> arguments) {
    return new Command.Held.Endpoints(owners(Set.copyOf(arguments)));
  }

  private List<DomainName> owners(Object names) {
    return Sender.members(names, String.class).stream().map(owners::get).toList();
  }

  @Override
  public Object compared(Sender machine) {
    Map<String, Object> live = new HashMap<>();
    owners.forEach((name, owner) -> live.put(name, live(machine, owner)));
    Zone zone = machine.state().zones().find(Numbers.APEX).orElseThrow();
    int spent = window.map(time -> zone.spent().within(time, machine.now())).orElse(0);
    return Map.of("live", live, "spent", spent);
  }

  private Map<String, Object> live(Sender machine, DomainName owner) {
    NameState name = machine.state().zones().at(owner);
    return Map.of(
        "generation",
        Math.toIntExact(Math.max(0, name.generation() - start.state().lastGeneration())),
        "address",
        machine.addressesAt(owner).stream().findAny().orElse(0),
        "pool",
        Sender.numbers(
            name.pools().inOrder().stream().flatMap(pool -> pool.values().stream()).toList()));
  }
}
