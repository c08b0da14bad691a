package dev.holdfast.spec.conformance.machine;

import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.spec.conformance.Counterpart;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The state machine in the terms of `AtomicPlans.tla`.
final class AtomicPlansMachine implements Counterpart<AtomicPlansMachine.World> {

  /// @param plan the generation of the plan; 0 until it is opened
  record World(Sender sender, long plan, boolean isOfImport) {}

  private static final List<String> NAMES = List.of("app", "db");
  private static final RecordSets PLANNED = Sender.contents(List.of(2));

  private static DomainName owner(Object label) {
    return DomainName.of(label + "." + Numbers.APEX);
  }

  @Override
  public World start() {
    List<DomainName> owners = NAMES.stream().map(AtomicPlansMachine::owner).toList();
    return new World(Sender.EMPTY.withZone(Numbers.APEX).putting(owners, List.of(1)), 0, false);
  }

  @Override
  public World after(World world, String action, List<Object> arguments) {
    Sender sender = world.sender();
    if (action.equals("OpenPlan")) {
      return opened(sender, arguments.getFirst().equals("import"));
    }
    Sender next =
        switch (action) {
          case "Put" -> sender.putting(List.of(owner(arguments.getFirst())), List.of(3));
          case "SealNewerPlan" ->
              sender.withSealedPlan(
                  PlanOrigin.OTHER,
                  List.of(
                      new Command.Desired(
                          owner(arguments.getFirst()), Sender.contents(List.of(4)))));
          default -> sender.trying(Sender.ROOT, command(world, action, arguments));
        };
    return new World(next, world.plan(), world.isOfImport());
  }

  private static World opened(Sender before, boolean isOfImport) {
    Sender sender =
        before.with(new Command.OpenPlan(Optional.of(PlanOrigin.OTHER.atomicIf(!isOfImport))));
    long plan = sender.state().lastGeneration();
    List<Command.Desired> names =
        NAMES.stream().map(it -> new Command.Desired(owner(it), PLANNED)).toList();
    return new World(sender.with(new Command.StageRecordSets(plan, 0, names)), plan, isOfImport);
  }

  private static Command command(World world, String action, List<Object> arguments) {
    long plan = world.plan();
    return switch (action) {
      case "SealPlan" ->
          new Command.SealPlan(
              plan,
              world.sender().state().plans().find(plan).orElseThrow().digest(),
              NAMES.size(),
              NAMES.size(),
              Optional.empty(),
              world.isOfImport());
      case "Freeze" -> world.sender().freezeOrUnfreeze(owner(arguments.getFirst()));
      case "EnactPlan" ->
          new Command.EnactPlan(
              plan,
              new Command.Scope.Named(
                  Sender.members(arguments.getFirst(), String.class).stream()
                      .map(AtomicPlansMachine::owner)
                      .toList()),
              arguments.getLast().equals("atomic") ? Command.Mode.ATOMIC : Command.Mode.INDEPENDENT,
              List.of());
      case "EnactRest" ->
          new Command.EnactPlan(
              plan,
              new Command.Scope.All(),
              Command.Mode.ATOMIC,
              List.of(),
              Optional.empty(),
              true);
      case "ImportZone" ->
          new Command.ImportZone(
              Numbers.APEX, InitialState.SOA, InitialState.SERIAL, plan, List.of());
      case "ClaimEnactment" -> new Command.ClaimEnactment("provider", plan, Sender.TICK);
      default -> throw new IllegalArgumentException("AtomicPlans has no action " + action);
    };
  }

  @Override
  public Object compared(World world) {
    State state = world.sender().state();
    String status =
        switch (state.plans().find(world.plan()).orElse(null)) {
          case null -> "none";
          case Plan.Open _ -> "open";
          case Plan.Sealed _ -> "sealed";
          case Plan.Cleaned _ -> "cleaned";
        };
    Set<String> live =
        NAMES.stream()
            .filter(it -> state.zones().contents(owner(it)).equals(PLANNED))
            .collect(Collectors.toSet());
    return Map.of(
        "status",
        status,
        "live",
        live,
        "claimed",
        state.targets().claim(world.plan(), state.clock()));
  }
}
