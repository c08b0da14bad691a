package dev.holdfast.server.refresh;

import dev.holdfast.access.Area;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.refresh.Conditions;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.wanted.Fact;
import dev.holdfast.wanted.NameCondition;
import dev.holdfast.zone.Zone;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The warnings about dead and unchecked backends that a rollback or an abort restores. An edit
/// would wait for such backends, but the undo of an operator never waits.
public final class RestoredBackends {
  private static final int LISTED = 10;

  /// What is wrong with a backend, the worst first.
  private enum Problem {
    DOWN_AND_ANSWERED("are down, and clients get them"),
    DOWN("are down, and stay out of the answers"),
    UNCHECKED("are unchecked, and may be down");

    private final String words;

    Problem(String words) {
      this.words = words;
    }

    static Optional<Problem> of(NameCondition.Value value) {
      Fact fact = value.fact();
      if (fact.isDown()) {
        return Optional.of(value.isAnswered() ? DOWN_AND_ANSWERED : DOWN);
      }
      return Optional.of(UNCHECKED)
          .filter(_ -> fact.isOld() || fact.health() == Fact.Health.UNCHECKED);
    }
  }

  private RestoredBackends() {}

  /// One sentence for each problem at the restored names that `caller` may read.
  ///
  /// @param after the state after the command, or a later one
  public static List<String> warnings(
      Command command, Outcome outcome, State after, String caller) {
    List<DomainName> restored = restored(command, outcome, after);
    if (restored.isEmpty()) {
      return List.of();
    }
    var conditions = Conditions.reader(after, after.clock());
    Map<Problem, Map<String, List<DomainName>>> found = new EnumMap<>(Problem.class);
    for (DomainName owner :
        restored.stream()
            .filter(it -> Permissions.mayRead(after, caller, new Area.Name(it)))
            .toList()) {
      for (NameCondition.Value value :
          conditions.apply(owner).map(NameCondition::values).orElse(List.of())) {
        Problem.of(value)
            .ifPresent(problem ->
                found
                    .computeIfAbsent(problem, _ -> new LinkedHashMap<>())
                    .computeIfAbsent(
                        RdataText.print(value.type(), value.value()), _ -> new ArrayList<>())
                    .add(owner));
      }
    }
    return found.entrySet().stream().map(it -> sentence(it.getKey(), it.getValue())).toList();
  }

  private static List<DomainName> restored(Command command, Outcome outcome, State after) {
    if (command instanceof Command.RollBack back && outcome instanceof Outcome.RolledBack done) {
      return switch (back.selection()) {
        case Command.Selection.Endpoints(var names) ->
            names.stream()
                .filter(owner -> after.zones().at(owner).generation() == done.generation())
                .toList();
        case Command.Selection.LiveFrom _ ->
            after.zones().all().stream()
                .flatMap(zone -> editedBy(done.generation(), zone))
                .toList();
      };
    }
    return command instanceof Command.AbortRollOut abort
            && outcome instanceof Outcome.RollOutMoved done
        ? after.zones().find(abort.zone()).stream()
            .flatMap(zone -> editedBy(done.generation(), zone))
            .toList()
        : List.of();
  }

  private static Stream<DomainName> editedBy(long generation, Zone zone) {
    return zone.endpoints().entrySet().stream()
        .filter(it ->
            it.getValue().live().fence() == generation
                && it.getValue().lastEdit().change().generation() == generation)
        .map(Map.Entry::getKey);
  }

  private static String sentence(Problem problem, Map<String, List<DomainName>> namesByBackend) {
    return "These restored backends %s: %s%s. See 'holdfast conditions'."
        .formatted(
            problem.words,
            namesByBackend.entrySet().stream()
                .limit(LISTED)
                .map(it ->
                    "%s (at %s%s)"
                        .formatted(
                            it.getKey(), it.getValue().getFirst(), more(it.getValue().size() - 1)))
                .collect(Collectors.joining(", ")),
            more(namesByBackend.size() - LISTED));
  }

  private static String more(int count) {
    return count > 0 ? " and %d more".formatted(count) : "";
  }
}
