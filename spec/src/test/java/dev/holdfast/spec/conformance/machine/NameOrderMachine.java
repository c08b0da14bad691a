package dev.holdfast.spec.conformance.machine;

import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.rollout.Gate;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.spec.conformance.Counterpart;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The state machine in the terms of `NameOrder.tla`.
final class NameOrderMachine implements Counterpart<Sender> {

  private static final DomainName PARENT = DomainName.of("shop." + Numbers.APEX);
  private static final Map<String, DomainName> OWNERS =
      Map.of(
          "shop",
          PARENT,
          "www",
          DomainName.of("www." + PARENT),
          "challenge",
          DomainName.of("_acme-challenge." + PARENT));

  /// Only a plan that states definitions is staged at the names that a wildcard answers for.
  private static final PlanOrigin SUBMITTED =
      new PlanOrigin(
          PlanOrigin.Source.OTHER, "", FilesVersion.UNKNOWN, false, true, Optional.empty());

  private final boolean delegates;

  NameOrderMachine(Map<String, Object> constants) {
    this.delegates = (Boolean) constants.get("Delegates");
  }

  @Override
  public Sender start() {
    Sender sender = Sender.EMPTY.withZone(Numbers.APEX);
    return delegates ? sender : sender.putting(List.of(Numbers.APEX.wildcard()), List.of(1));
  }

  @Override
  public Sender after(Sender sender, String action, List<Object> arguments) {
    return switch (action) {
      case "SealPlan" ->
          sender.withSealedPlan(
              SUBMITTED,
              names(arguments)
                  .map(it -> new Command.Desired(OWNERS.get(it), contents(it)))
                  .toList());
      case "Freeze" ->
          sender.with(sender.freezeOrUnfreeze(OWNERS.get((String) arguments.getFirst())));
      case "SetRollOutPolicy" ->
          sender.with(
              new Command.SetRollOutPolicy(
                  Numbers.APEX,
                  Optional.of(new RollOutPolicy(List.of(1, 100), Sender.TICK, Gate.APPROVAL))));
      case "EnactPlan" -> {
        long plan =
            sender
                .state()
                .plans()
                .sealedNewestFirst()
                .reversed()
                .get((Integer) arguments.getFirst() - 1)
                .generation();
        Command.Scope slice = new Command.Scope.Named(names(arguments).map(OWNERS::get).toList());
        yield sender.trying(
            Sender.ROOT, new Command.EnactPlan(plan, slice, Command.Mode.INDEPENDENT, List.of()));
      }
      default -> throw new IllegalArgumentException("NameOrder has no action " + action);
    };
  }

  /// In the order of the alphabet, which puts the challenge before its parent.
  private static Stream<String> names(List<Object> arguments) {
    return Sender.members(arguments.getLast(), String.class).stream();
  }

  private RecordSets contents(String name) {
    if (name.equals("challenge")) {
      return RecordSets.of(
          RecordSet.of(RecordType.TXT, Sender.TTL_SECONDS, Rdata.of(new byte[] {1, 'x'})));
    }
    return name.equals("shop") && delegates
        ? InitialState.APEX_CONTENTS
        : Sender.contents(List.of(2));
  }

  @Override
  public Object compared(Sender sender) {
    return OWNERS.keySet().stream()
        .filter(it -> !sender.state().zones().contents(OWNERS.get(it)).isEmpty())
        .collect(Collectors.toSet());
  }
}
