package dev.holdfast.spec.conformance.machine;

import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.VelocityLimit;
import dev.holdfast.plan.PlanOrigin.Source;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.spec.conformance.Counterpart;
import dev.holdfast.wanted.Pools;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/// The state machine in the terms of `FailBack.tla`.
final class FailBackMachine implements Counterpart<Sender> {
  private static final DomainName NAME = Numbers.owner("name");
  private static final DomainName ALIAS = Numbers.owner("alias");

  private final DomainName guarded;
  private final VelocityLimit limit;
  private final List<Integer> primaries;
  private final List<Integer> spares;

  FailBackMachine(Map<String, Object> constants) {
    this.guarded = Numbers.owner((String) constants.get("GuardAt"));
    this.limit =
        new VelocityLimit(
            (Integer) constants.get("Percent"), Sender.window((Integer) constants.get("Window")));
    this.primaries = Sender.members(constants.get("Primaries"), Integer.class);
    this.spares = Sender.members(constants.get("Spares"), Integer.class);
  }

  @Override
  public Sender start() {
    Pools pools = new Pools(List.of(pool(primaries), pool(spares)));
    RecordSets alias =
        RecordSets.of(RecordSet.of(RecordType.CNAME, Sender.TTL_SECONDS, Rdata.of(NAME.toWire())));
    GuardSettings velocity =
        new GuardSettings(
            OptionalInt.empty(),
            OptionalInt.empty(),
            Optional.of(limit),
            OptionalInt.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    return Sender.EMPTY
        .withZone(Numbers.APEX)
        .withPlan(
            Source.FILES, List.of(new Command.Desired(NAME, Sender.contents(primaries), pools)))
        .withPlan(Source.FILES, List.of(new Command.Desired(ALIAS, alias)))
        .withGuards(Optional.of(guarded), velocity);
  }

  private static Pools.Pool pool(List<Integer> addresses) {
    return new Pools.Pool(RecordType.A, Sender.TTL_SECONDS, Sender.values(addresses), 0);
  }

  @Override
  public Sender after(Sender before, String action, List<Object> arguments) {
    return switch (action) {
      case "FailOver" ->
          before.withPlan(
              Source.HEALTH, List.of(new Command.Desired(NAME, Sender.contents(next(arguments)))));
      case "Put" -> before.putting(List.of(NAME), next(arguments));
      case "TimePasses" -> before.later(Sender.TICK);
      default -> throw new IllegalArgumentException("FailBack has no action " + action);
    };
  }

  private static List<Integer> next(List<Object> arguments) {
    return Sender.members(arguments.getFirst(), Integer.class);
  }

  @Override
  public Object compared(Sender machine) {
    var removals = machine.state().zones().at(guarded).endpoint().orElseThrow().removals();
    return Map.of(
        "addresses", machine.addressesAt(NAME),
        "removed", removals.within(limit.window(), machine.now()));
  }
}
