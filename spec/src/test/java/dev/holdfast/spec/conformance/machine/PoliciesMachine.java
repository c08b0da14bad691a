package dev.holdfast.spec.conformance.machine;

import dev.holdfast.backend.PlannerReport;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.guard.Guards;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.AnswerWriter;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.spec.conformance.Counterpart;
import dev.holdfast.wanted.NameCondition;
import dev.holdfast.zone.NameState;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.pcollections.PMap;
import org.pcollections.TreePMap;

/// The state machine in the terms of `Policies.tla`.
final class PoliciesMachine implements Counterpart<PoliciesMachine.World> {

  /// @param previous the store before the last step
  /// @param isUp what the planners still report of each address
  record World(Sender sender, Sender previous, PMap<Integer, Boolean> isUp) {
    World then(Sender next) {
      return new World(next, sender, isUp);
    }

    World reporting(Duration after, PMap<Integer, Boolean> results) {
      return new World(WantedValues.reporting(sender.later(after), results), sender, results);
    }
  }

  private static final DomainName NAME = WantedValues.owner("a");
  private static final DomainName ZONE_ABOVE = Numbers.APEX.ancestor(Numbers.APEX.labelCount() - 1);
  private static final List<Integer> CHECKED = List.of(1, 2, 3, 4);

  private final int least;
  private final List<String> overrides;

  PoliciesMachine(Map<String, Object> constants) {
    this.least = (Integer) constants.get("Least");
    this.overrides = Sender.members(constants.get("Overrides"), String.class);
  }

  @Override
  public World start() {
    Sender sender =
        Sender.EMPTY
            .withZone(ZONE_ABOVE)
            .withZone(Numbers.APEX)
            .putting(List.of(Numbers.APEX.wildcard()), List.of(WantedValues.STATIC_ADDRESS));
    for (String override : overrides) {
      sender = sender.with(grant(override));
    }
    PMap<Integer, Boolean> isUp = TreePMap.empty();
    for (int address : CHECKED) {
      isUp = isUp.plus(address, true);
    }
    return new World(sender, sender, isUp).reporting(Duration.ZERO, isUp);
  }

  private static Command grant(String override) {
    return switch (override) {
      case "fail-closed" -> permission(NAME);
      case "fail-closed at apex" -> permission(Numbers.APEX);
      case "fail-closed above" -> permission(ZONE_ABOVE);
      default ->
          new Command.GrantOverride(
              List.of(override), List.of(NAME), Duration.ofDays(1), 100, true);
    };
  }

  private static Command permission(DomainName owner) {
    return new Command.GrantOverride(
        List.of(Guards.FAIL_CLOSED), List.of(owner), Limits.WITHOUT_END, 1);
  }

  @Override
  public World after(World world, String action, List<Object> arguments) {
    Sender sender = world.sender();
    return switch (action) {
      case "Define" ->
          world.then(
              edit(sender, (String) arguments.getFirst())
                  .withGuards(Optional.of(NAME), Operations.settings(least)));
      case "EnactPlan" -> world.then(edit(sender, (String) arguments.getFirst()));
      case "Refresh" -> world.then(sender.with(new Command.Refresh(List.of(NAME))));
      case "SetVerdict" ->
          world.reporting(
              Duration.ZERO,
              world.isUp().plus((Integer) arguments.getFirst(), arguments.getLast().equals("up")));
      case "ReportExpires" ->
          world.reporting(PlannerReport.VALID_FOR, world.isUp().minus(arguments.getFirst()));
      case "SetDrain" ->
          world.then(
              sender.with(
                  WantedValues.drain(
                      sender.state(),
                      (Integer) arguments.getFirst(),
                      (Integer) arguments.getLast())));
      case "LoseVerdicts" -> {
        Command forget =
            new Command.Refresh(List.of(), CHECKED.stream().map(WantedValues::check).toList());
        yield new World(
            sender.later(PlannerReport.VALID_FOR).with(forget), sender, TreePMap.empty());
      }
      case "Restore" -> new World(sender.restored(), Sender.EMPTY, TreePMap.empty());
      default -> throw new IllegalArgumentException("Policies has no action " + action);
    };
  }

  private static Sender edit(Sender sender, String definition) {
    Command.Desired entry = WantedValues.desired(NAME, WantedValues.definition(definition));
    return sender
        .withSealedPlan(WantedValues.origin(definition), List.of(entry))
        .enactingNewestPlan();
  }

  @Override
  public Object compared(World world) {
    State state = world.sender().state().at(world.sender().now());
    NameState name = state.zones().at(NAME);
    return Map.of(
        "wanted", WantedValues.inSpec(name.wanted()).get("A"),
        "answer", WantedValues.answer(name.contents()),
        "weights", weights(name.contents()),
        "exists", !name.contents().isEmpty(),
        "versions", name.endpoint().map(PoliciesMachine::versions).orElse(Map.of()),
        "steps", steps(state, name),
        "isDue", WantedValues.index(List.of(world.previous(), world.sender())).dueCount() > 0);
  }

  private static Map<Integer, Integer> weights(RecordSets contents) {
    Map<Integer, Integer> weights = new HashMap<>();
    for (RecordSet part : contents.find(RecordType.A).map(RecordSet::split).orElse(List.of())) {
      for (int address : Sender.numbers(part.rdata())) {
        int place = part.rdata().indexOf(Sender.value(address));
        weights.put(address, part.isWeighted() ? part.weights().get(place) : 1);
      }
    }
    return weights;
  }

  private static Map<Integer, String> versions(Endpoint endpoint) {
    Map<Integer, String> versions = new HashMap<>();
    Stream.concat(Stream.of(endpoint.live()), endpoint.history().stream())
        .forEach(
            it -> versions.put(versions.size() + 1, it.change().isRefresh() ? "failover" : "edit"));
    return versions;
  }

  private static Map<String, String> steps(State state, NameState name) {
    if (name.definition().isEmpty()) {
      return Map.of();
    }
    List<NameCondition.Choice> choices = new AnswerWriter(state).condition(name).choices();
    return Map.of(
        "others", choices.getFirst().step().text(), "europe", choices.getLast().step().text());
  }
}
