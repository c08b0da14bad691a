package dev.holdfast.spec.conformance;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Collectors;

/// A command of the specification: an action of `Store.tla`, or one of the further forms in
/// `Commands.tla`, with its arguments.
///
/// @param arguments in the order in which the action declares them; each is a number, a truth
///   value, a name, a sorted set of names, or contents by endpoint
public record SpecCommand(String action, List<Object> arguments) {

  /// The target of a rollback: the previous contents.
  public static final int PREVIOUS = 0;

  /// The modes of an enactment: all endpoints change together, or each by itself.
  public static final List<String> MODES = List.of("atomic", "independent");

  /// Actions that draw a generation if they are accepted and change something.
  private static final Set<String> DRAWING =
      Set.of(
          "OpenPlan",
          "CreateZone",
          "RollBack",
          "RollBackAll",
          "RollBackPlan",
          "RollBackAndFreeze",
          "RollBackAllAndFreeze",
          "RollBackPlanAndFreeze",
          "RollBackBringing",
          "PutRecordSets",
          "PutAll",
          "DeleteRecordSets",
          "DeleteAll",
          "DeleteRecordSetsBringing",
          "Transact");

  /// Actions that always use the override of all guards and of `zone-not-empty`.
  private static final Set<String> OVERRIDING =
      Set.of("EnactPlanOverriding", "DeleteRecordSets", "DeleteZone");

  public static SpecCommand of(String action, Object... arguments) {
    return new SpecCommand(action, List.of(arguments));
  }

  public int number(int index) {
    return (Integer) arguments.get(index);
  }

  public String name(int index) {
    return (String) arguments.get(index);
  }

  /// A set of names.
  @SuppressWarnings("unchecked")
  public SortedSet<String> names(int index) {
    return (SortedSet<String>) arguments.get(index);
  }

  /// Contents by endpoint.
  @SuppressWarnings("unchecked")
  public SortedMap<String, Integer> contents(int index) {
    return (SortedMap<String, Integer>) arguments.get(index);
  }

  /// Whether it draws a generation if it is accepted and changes something.
  boolean draws() {
    return DRAWING.contains(action);
  }

  /// Whether each endpoint has its own result, so that others may change if one is refused.
  boolean isIndependent() {
    return action.equals("ReportEnactment") || arguments.contains(MODES.getLast());
  }

  /// Whether it uses the override of all guards and of `zone-not-empty`, which exists throughout.
  public boolean bringsOverride() {
    return OVERRIDING.contains(action) || arguments.contains(true);
  }

  /// Whether it names no endpoint, or would leave one without an address.
  boolean isUnusual() {
    return arguments.stream()
        .anyMatch(argument ->
            switch (argument) {
              case Set<?> names -> names.isEmpty();
              case Map<?, ?> contents ->
                  contents.isEmpty() || contents.containsValue(SpecState.NO_ADDRESS);
              default -> false;
            });
  }

  /// As the specification writes it.
  @Override
  public String toString() {
    return arguments.isEmpty()
        ? action
        : arguments.stream()
            .map(SpecCommand::text)
            .collect(Collectors.joining(", ", action + "(", ")"));
  }

  private static String text(Object argument) {
    return switch (argument) {
      case Set<?> names ->
          names.stream().map(Object::toString).collect(Collectors.joining(", ", "{", "}"));
      case Map<?, ?> contents ->
          contents.entrySet().stream()
              .map(entry -> entry.getKey() + " :> " + entry.getValue())
              .collect(Collectors.joining(" @@ ", "(", ")"));
      default -> argument.toString();
    };
  }
}
