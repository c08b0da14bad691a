package dev.holdfast.spec.story;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// One step of a story.
///
/// @param actor who takes the step; each actor has a lane
/// @param arguments by the names of the parameters, in order
/// @param note what such a step does, or where it was recorded; may be empty
/// @param sentence this step in words, such as "A installs plan 1 at api"; may be empty
public record Step(
    String actor,
    String action,
    Map<String, Value> arguments,
    String note,
    String sentence,
    Status status,
    List<Change> changes) {

  public Step {
    arguments = Collections.unmodifiableMap(new LinkedHashMap<>(arguments));
    changes = List.copyOf(changes);
  }

  /// A step without a sentence.
  public Step(
      String actor,
      String action,
      Map<String, Value> arguments,
      String note,
      Status status,
      List<Change> changes) {
    this(actor, action, arguments, note, "", status, changes);
  }

  /// What the check has done with a step.
  public enum Status {
    /// It has compared the step with the specification, or has found it there.
    JUDGED,
    /// It has taken the step from a trace, without a judgement.
    FOLLOWED,
    /// It has stopped before this step.
    UNCHECKED
  }

  /// The action with its arguments, such as `Install(n = A, e = api)`.
  String call() {
    return arguments.isEmpty()
        ? action
        : arguments.entrySet().stream()
            .map(argument -> argument.getKey() + " = " + argument.getValue())
            .collect(Collectors.joining(", ", action + "(", ")"));
  }

  /// Every change, as `variable.key before → now`.
  List<String> changeLines() {
    return changes.stream().flatMap(change -> change.lines().stream()).toList();
  }
}
