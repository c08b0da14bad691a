package dev.holdfast.spec.conformance.machine;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.HeadProgress;
import dev.holdfast.source.Offer;
import dev.holdfast.spec.conformance.Counterpart;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The state machine in the terms of `Reverts.tla`.
final class RevertsMachine implements Counterpart<Sender> {

  private static final DomainName NAME = DomainName.of("shop." + Numbers.APEX);
  private static final DomainName WILDCARD = Numbers.APEX.wildcard();

  /// The further names keep the files from looking truncated.
  @Override
  public Sender start() {
    return SourceCommands.withLivePlan(
        Sender.EMPTY.withZone(Numbers.APEX).with(SourceCommands.join("", SourceCommands.SOURCE)),
        1,
        Stream.of("x", "y", "z")
            .map(label -> desired(DomainName.of(label + "." + Numbers.APEX), 9))
            .toList());
  }

  private static Command.Desired desired(DomainName owner, int address) {
    return new Command.Desired(owner, Sender.contents(List.of(address)));
  }

  @Override
  public Sender after(Sender before, String action, List<Object> arguments) {
    return switch (action) {
      case "AddName" -> {
        Command.Desired name = desired(NAME, Math.max(1, address(before)));
        yield plan(
            before,
            (Boolean) arguments.getFirst() ? List.of(desired(WILDCARD, 9), name) : List.of(name));
      }
      case "EditName" -> plan(before, List.of(desired(NAME, 2)));
      case "RemoveName" -> without(before, NAME);
      case "AddWildcard" -> plan(before, List.of(desired(WILDCARD, 9)));
      case "RemoveWildcard" -> without(before, WILDCARD);
      case "Put" -> before.putting(List.of(NAME), List.of(3));
      case "Retire" -> before.with(new Command.Retire(SourceCommands.SOURCE, Numbers.APEX));
      case "Tick" -> before.later(Sender.TICK);
      default -> throw new IllegalArgumentException("the store has no action " + action);
    };
  }

  private static Sender plan(Sender before, List<Command.Desired> edits) {
    return SourceCommands.withLivePlan(before, nextVersion(before), edits);
  }

  private static Sender without(Sender before, DomainName owner) {
    Offer.Move move = new Offer.Move(HeadProgress.Extent.PLANNED, List.of(), List.of(owner));
    return before.with(
        new Command.OfferVersions(
            SourceCommands.offer(
                before.state(), SourceCommands.SOURCE, nextVersion(before), move)));
  }

  private static int nextVersion(Sender store) {
    return SourceCommands.headVersion(store.state()) + 1;
  }

  private static int address(Sender store) {
    return store.addressesAt(NAME).stream().findFirst().orElse(0);
  }

  @Override
  public Object compared(Sender store) {
    return Map.of(
        "address", address(store),
        "isMarked", SourceCommands.stored(store.state()).marks().containsKey(NAME));
  }
}
