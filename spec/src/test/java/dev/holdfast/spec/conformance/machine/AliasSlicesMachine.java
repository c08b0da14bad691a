package dev.holdfast.spec.conformance.machine;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.spec.conformance.Counterpart;
import dev.holdfast.wanted.Definition;
import dev.holdfast.zone.Zones;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.pcollections.PMap;
import org.pcollections.TreePMap;

/// The state machine and the leader's [AnswerIndex] in the terms of `AliasSlices.tla`.
final class AliasSlicesMachine implements Counterpart<AliasSlicesMachine.World> {

  /// @param seen the last states of the store that the present leader has seen
  record World(List<Sender> seen, PMap<Integer, Boolean> isUp) {}

  private static final int AT_ONCE = 100;
  private static final DomainName TARGET = WantedValues.owner("a");
  private static final Map<String, List<DomainName>> GROUPS =
      Map.of(
          "target",
          List.of(TARGET),
          "first",
          aliases(0, AT_ONCE),
          "rest",
          aliases(AT_ONCE, AT_ONCE + 2));

  private static List<DomainName> aliases(int from, int to) {
    return IntStream.range(from, to)
        .mapToObj(it -> WantedValues.owner("alias-%03d".formatted(it)))
        .toList();
  }

  @Override
  public World start() {
    PMap<Integer, Boolean> isUp = TreePMap.from(Map.of(1, true, 2, true, 3, true));
    Sender sender = WantedValues.reporting(Sender.EMPTY.withZone(Numbers.APEX), isUp);
    for (String group : List.of("target", "first", "rest")) {
      Definition definition = WantedValues.definition(group.equals("target") ? "usual" : "alias");
      List<Command.Desired> entries =
          GROUPS.get(group).stream().map(it -> WantedValues.desired(it, definition)).toList();
      sender = sender.withSealedPlan(WantedValues.origin(group), entries).enactingNewestPlan();
    }
    return new World(List.of(sender), isUp);
  }

  @Override
  public World after(World world, String action, List<Object> arguments) {
    Sender sender = world.seen().getLast();
    return switch (action) {
      case "ChangeHealth" -> {
        int address = (Integer) arguments.getFirst();
        PMap<Integer, Boolean> isUp = world.isUp().plus(address, !world.isUp().get(address));
        yield new World(List.of(sender, WantedValues.reporting(sender, isUp)), isUp);
      }
      case "Refresh" -> {
        Command refresh = new Command.Refresh(GROUPS.get((String) arguments.getFirst()));
        yield new World(List.of(sender, sender.with(refresh)), world.isUp());
      }
      case "ChangeLeader" -> new World(List.of(sender), world.isUp());
      default -> throw new IllegalArgumentException("AliasSlices has no action " + action);
    };
  }

  @Override
  public Object compared(World world) {
    Zones zones = world.seen().getLast().state().zones();
    List<DomainName> proposed =
        WantedValues.index(world.seen())
            .nextRefresh()
            .map(Command.Refresh::names)
            .orElse(List.of());
    Map<String, Object> answers = new HashMap<>();
    Set<String> due = new HashSet<>();
    GROUPS.forEach((group, owners) -> {
      List<?> different =
          owners.stream().map(zones::contents).distinct().map(WantedValues::answer).toList();
      answers.put(group, different.size() == 1 ? different.getFirst() : different);
      if (proposed.containsAll(owners)) {
        due.add(group);
      }
    });
    return Map.of("answers", answers, "due", due);
  }
}
