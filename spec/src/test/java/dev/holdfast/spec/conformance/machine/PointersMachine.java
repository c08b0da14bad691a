package dev.holdfast.spec.conformance.machine;

import dev.holdfast.guard.Retirement;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.record.ReverseNames;
import dev.holdfast.source.HeadProgress;
import dev.holdfast.source.Offer;
import dev.holdfast.spec.conformance.Counterpart;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The state machine in the terms of `Pointers.tla`.
final class PointersMachine implements Counterpart<Sender> {

  private static final DomainName HOST = DomainName.of("mail." + Numbers.APEX);
  private static final DomainName OTHER = DomainName.of("x." + Numbers.APEX);
  private static final DomainName POINTER = pointerOf(1);
  private static final DomainName REVERSE = POINTER.parent().orElseThrow();
  private static final List<String> HOSTS = List.of("none", "old", "new");

  private static DomainName pointerOf(int address) {
    return ReverseNames.of(
        Sender.contents(List.of(address)).find(RecordType.A).orElseThrow().rdata().getFirst());
  }

  /// The further names keep the files from looking truncated.
  @Override
  public Sender start() {
    Retirement.Terms terms = new Retirement.Terms(Sender.window(1), 100, Sender.window(1));
    Sender empty =
        Sender.EMPTY
            .withZone(Numbers.APEX)
            .withZone(REVERSE)
            .with(SourceCommands.join("", SourceCommands.SOURCE))
            .with(new Command.SetRetirement(Numbers.APEX, Optional.of(terms)))
            .with(new Command.SetRetirement(REVERSE, Optional.of(terms)));
    Sender forward =
        SourceCommands.withLivePlan(
            empty,
            1,
            Stream.of("mail", "x", "y", "z")
                .map(label -> address(DomainName.of(label + "." + Numbers.APEX), 1))
                .toList());
    RecordSets pointer =
        RecordSets.of(RecordSet.of(RecordType.PTR, Sender.TTL_SECONDS, Rdata.of(HOST.toWire())));
    Sender opened = forward.with(SourceCommands.open(1));
    return SourceCommands.sealing(
            opened,
            opened.state().lastGeneration(),
            Stream.of(1, 7, 8, 9).map(it -> new Command.Desired(pointerOf(it), pointer)).toList(),
            SourceCommands.offer(
                forward.state(), SourceCommands.SOURCE, REVERSE, 1, SourceCommands.SAME_NAMES))
        .enactingNewestPlan();
  }

  private static Command.Desired address(DomainName owner, int address) {
    return new Command.Desired(owner, Sender.contents(List.of(address)));
  }

  @Override
  public Sender after(Sender before, String action, List<Object> arguments) {
    return switch (action) {
      case "Commit" ->
          without(
              forward(before, (String) arguments.getFirst(), (Boolean) arguments.getLast()),
              REVERSE,
              List.of(POINTER));
      case "Freeze" -> before.with(before.freezeOrUnfreeze(HOST));
      case "EnactPlan" -> enacting(before, HOST);
      case "EnactRest" -> enacting(before, OTHER);
      case "RollBack" -> before.with(SourceCommands.rollBack(HOST));
      case "MoveBack" ->
          SourceCommands.withSealedPlan(before, 3, List.of(address(HOST, 1))).enactingNewestPlan();
      case "RetireHost" -> retiring(before, Numbers.APEX);
      case "RetirePointer" -> retiring(before, REVERSE);
      default -> throw new IllegalArgumentException("the store has no action " + action);
    };
  }

  private static Sender forward(Sender before, String kind, boolean editsOther) {
    Sender offered =
        without(before, Numbers.APEX, kind.equals("remove") ? List.of(HOST) : List.of());
    List<Command.Desired> edits =
        Stream.of(HOST, OTHER)
            .filter(owner -> owner.equals(HOST) ? kind.equals("move") : editsOther)
            .map(owner -> address(owner, 2))
            .toList();
    return edits.isEmpty() ? offered : SourceCommands.withSealedPlan(offered, 2, edits);
  }

  private static Sender enacting(Sender before, DomainName owner) {
    long plan = before.state().plans().sealedNewestFirst().getFirst().generation();
    return before.with(
        new Command.EnactPlan(
            plan, new Command.Scope.Named(List.of(owner)), Command.Mode.INDEPENDENT, List.of()));
  }

  private static Sender without(Sender before, DomainName zone, List<DomainName> left) {
    Offer.Move move = new Offer.Move(HeadProgress.Extent.PLANNED, List.of(), left);
    return before.with(
        new Command.OfferVersions(
            SourceCommands.offer(before.state(), SourceCommands.SOURCE, zone, 2, move)));
  }

  /// The first command starts the delay.
  private static Sender retiring(Sender before, DomainName zone) {
    Command retire = new Command.Retire(SourceCommands.SOURCE, zone);
    return before.with(retire).later(Sender.TICK).with(retire);
  }

  @Override
  public Object compared(Sender store) {
    return Map.of(
        "host", HOSTS.get(store.addressesAt(HOST).stream().findFirst().orElse(0)),
        "hasPointer", !store.state().zones().contents(POINTER).isEmpty());
  }
}
