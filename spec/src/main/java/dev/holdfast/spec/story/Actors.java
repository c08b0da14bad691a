package dev.holdfast.spec.story;

import dev.holdfast.spec.replay.Explanation;
import dev.holdfast.spec.replay.Role;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Names the lane of a counterexample's step.
///
/// TLA+ has no actors, but the comment of an action begins with one, as in "An enactor crashes". An
/// argument from the set `Enactors` then says which enactor it is. Without such a comment, the
/// arguments alone decide, and then the verb of a command such as `SealPlan`. Any other action gets
/// a lane of its own.
final class Actors {

  /// The subject of "A late planner seals its plan" is among this many words.
  private static final int MAX_SUBJECT_WORDS = 3;

  private Actors() {}

  static String of(Explanation action, String comment) {
    return Arrays.stream(comment.toLowerCase(Locale.ROOT).split("[^a-z']+", -1))
        .limit(MAX_SUBJECT_WORDS)
        .flatMap(word -> named(word, action).stream())
        .findFirst()
        .or(() ->
            Stream.of(Role.PLANNER, Role.ENACTOR, Role.NODE, Role.CALLER)
                .flatMap(role -> argument(role, action).stream())
                .findFirst())
        .orElseGet(() -> byVerb(action.definition().name()));
  }

  private static String byVerb(String action) {
    return switch (action.replaceFirst("(?<=.)[A-Z].*", "")) {
      case "Open", "Stage", "Seal" -> "planner";
      case "Enact" -> "enactor";
      case "Put", "Abort" -> "operator";
      case "Clean" -> "cleanup";
      case "Tick", "Time" -> "time";
      default -> action;
    };
  }

  private static Optional<String> named(String word, Explanation action) {
    return switch (word) {
      case "planner" -> argument(Role.PLANNER, action).or(() -> Optional.of(word));
      case "enactor" -> argument(Role.ENACTOR, action).or(() -> Optional.of(word));
      case "node", "leader", "follower", "candidate", "store" ->
          argument(Role.NODE, action).or(() -> Optional.of("store"));
      case "operator", "admin", "administrator", "person", "people", "somebody" ->
          Optional.of("operator");
      case "client", "principal", "script", "program" ->
          argument(Role.CALLER, action).or(() -> Optional.of("client"));
      case "backend", "backends" -> Optional.of("backends");
      case "time", "hour", "minute", "second", "clocks" -> Optional.of("time");
      case "cleanup" -> Optional.of(word);
      default -> Optional.empty();
    };
  }

  private static Optional<String> argument(Role role, Explanation action) {
    return action.values(role).stream()
        .findFirst()
        .map(value -> role.name().toLowerCase(Locale.ROOT) + " " + ValueParser.parseOrKeep(value));
  }
}
