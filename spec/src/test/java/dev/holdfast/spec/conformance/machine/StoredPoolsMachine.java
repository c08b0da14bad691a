package dev.holdfast.spec.conformance.machine;

import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.refresh.AnswerIndex;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.InheritedSets;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.spec.conformance.Counterpart;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.NameCondition;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.wanted.Pools;
import dev.holdfast.zone.NameState;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The state machine in the terms of `StoredPools.tla`, after an upgrade from the format of release
/// 0.2.0.
final class StoredPoolsMachine implements Counterpart<StoredPoolsMachine.World> {

  /// @param previous the store before the last step
  record World(Sender sender, Sender previous) {}

  private static final int FORMAT_OF_0_2_0 = 6;
  private static final DomainName NAME = WantedValues.owner("a");
  private static final Definition LIVE = WantedValues.definition("usual");
  private static final Definition EDIT = WantedValues.definition("moved");

  @Override
  public World start() {
    Command.Desired entry =
        new Command.Desired(
            NAME,
            WantedValues.desired(NAME, LIVE).contents(),
            Optional.of(Pools.of(LIVE)),
            Optional.empty());
    Sender old =
        new Sender(State.begunIn(FORMAT_OF_0_2_0), Numbers.BEGINNING)
            .withZone(Numbers.APEX)
            .withPlan(PlanOrigin.Source.FILES, List.of(entry));
    Sender upgraded = new Sender(Protocol.reaching(old.state(), Formats.NEWEST), old.now());
    return new World(WantedValues.reporting(upgraded, Map.of(4, true)), old);
  }

  @Override
  public World after(World world, String action, List<Object> arguments) {
    Sender sender = world.sender();
    Sender next =
        switch (action) {
          case "Plan" ->
              sender.withSealedPlan(
                  WantedValues.origin("moved"), List.of(WantedValues.desired(NAME, EDIT)));
          case "EnactPlan" -> sender.enactingNewestPlan();
          case "SetVerdict" ->
              WantedValues.reporting(
                  sender, Map.of((Integer) arguments.getFirst(), arguments.getLast().equals("up")));
          case "Refresh" -> sender.with(new Command.Refresh(List.of(NAME)));
          default -> throw new IllegalArgumentException("StoredPools has no action " + action);
        };
    return new World(next, sender);
  }

  @Override
  public Object compared(World world) {
    AnswerIndex index = WantedValues.index(List.of(world.previous(), world.sender()));
    NameState name = world.sender().state().zones().at(NAME);
    String has =
        name.definition()
            .pooled(RecordType.A)
            .map(StoredPoolsMachine::inSpec)
            .orElse("stored pools");
    boolean isUnchecked =
        Optional.ofNullable(index.abnormal().get(NAME))
            .filter(it -> it.kind() == NameCondition.Kind.UNCHECKED)
            .isPresent();
    return Map.of(
        "has",
        has,
        "answer",
        WantedValues.answer(name.contents()),
        "isListed",
        isUnchecked && name.definition().checks().isEmpty(),
        "isDue",
        index.dueCount() > 0);
  }

  private static String inSpec(PooledSet set) {
    if (InheritedSets.lacksCheck(set)) {
      return "no check";
    }
    return InheritedSets.isInherited(set) ? "what is live" : "the edit";
  }
}
