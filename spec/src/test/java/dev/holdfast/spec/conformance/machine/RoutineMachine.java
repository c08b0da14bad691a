package dev.holdfast.spec.conformance.machine;

import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.NeverEmpty;
import dev.holdfast.guard.Retirement;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.spec.conformance.Counterpart;
import dev.holdfast.zone.Zone;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/// The state machine in the terms of `Routine.tla`.
final class RoutineMachine implements Counterpart<Sender> {

  private static final int POOL = 3;
  private static final Duration WINDOW = Sender.window(1);

  private final List<String> types;
  private final DomainName owner;

  RoutineMachine(Map<String, Object> constants) {
    this.types = Sender.members(constants.get("Types"), String.class);
    this.owner =
        DomainName.of(
            ((Boolean) constants.get("AtChallenge") ? "_acme-challenge." : "host.") + Numbers.APEX);
  }

  @Override
  public Sender start() {
    GuardSettings guards =
        new GuardSettings(
            OptionalInt.empty(),
            OptionalInt.of(50),
            Optional.empty(),
            OptionalInt.of(1),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(WINDOW));
    return Sender.EMPTY
        .withZone(Numbers.APEX)
        .withGuards(Optional.empty(), guards)
        .with(
            new Command.SetRetirement(
                Numbers.APEX, Optional.of(new Retirement.Terms(WINDOW, 1, WINDOW))))
        .with(
            new Command.GrantOverride(
                List.of(NeverEmpty.RULE), List.of(Numbers.APEX), Limits.WITHOUT_END, 1));
  }

  @Override
  public Sender after(Sender before, String action, List<Object> arguments) {
    return switch (action) {
      case "Write" ->
          before.trying(
              Sender.ROOT, write((Map<?, ?>) arguments.getFirst(), before.state().lastOverride()));
      case "Tick" -> before.later(Sender.TICK);
      default -> throw new IllegalArgumentException("the store has no action " + action);
    };
  }

  private Command write(Map<?, ?> sets, long override) {
    List<Command.Put> puts =
        types.stream()
            .filter(type -> !sets.get(type).equals(0))
            .map(type -> new Command.Put(owner, recordSet(type, (Integer) sets.get(type))))
            .toList();
    return new Command.Transact(
        List.of(),
        new Command.Branch(puts, List.of(new Command.Deletion(owner, Optional.empty()))),
        new Command.Branch(List.of(), List.of()),
        List.of(override));
  }

  private static RecordSet recordSet(String type, int number) {
    List<Rdata> values =
        switch (type) {
          case "A" -> Sender.values(number == POOL ? List.of(1, 3) : List.of(number));
          case "AAAA" -> List.of(Rdata.of(Arrays.copyOf(new byte[] {(byte) number}, 16)));
          default -> List.of(Rdata.of(new byte[] {3, 0, 0, (byte) number}));
        };
    return new RecordSet(
        type.equals("DHCID") ? RecordType.DHCID : RecordType.of(type), Sender.TTL_SECONDS, values);
  }

  @Override
  public Object compared(Sender machine) {
    Zone zone = machine.state().zones().find(Numbers.APEX).orElseThrow();
    List<RecordSet> live = zone.contents(owner).asList();
    Map<String, Integer> sets = new HashMap<>();
    for (String type : types) {
      sets.put(
          type,
          IntStream.rangeClosed(1, POOL)
              .filter(it -> live.contains(recordSet(type, it)))
              .findFirst()
              .orElse(0));
    }
    return Map.of(
        "sets",
        sets,
        "spent",
        zone.spent().within(WINDOW, machine.now()),
        "retired",
        zone.retirementAt(owner).orElseThrow().spent().within(WINDOW, machine.now()));
  }
}
