package dev.holdfast.spec.story;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The lines of text in the box of one step.
final class StepLabel {

  static final int MAX_CHARS = 24;

  private static final int MIN_CHARS = 10;
  private static final int USUAL_LINES = 4;
  private static final int MAX_LINES = 7;
  private static final int MAX_CALL_LINES = 5;

  private StepLabel() {}

  /// A sentence is as narrow as its usual number of lines allows, so that many steps fit side by
  /// side. A recorded event has no sentence, and shows its command.
  static List<String> of(Step step) {
    if (step.sentence().isEmpty()) {
      return limited(call(step), MAX_CALL_LINES);
    }
    int chars = MIN_CHARS;
    while (chars < MAX_CHARS && wrapped(step.sentence(), chars).size() > USUAL_LINES) {
      chars++;
    }
    return limited(wrapped(step.sentence(), chars), MAX_LINES);
  }

  /// Breaks a text at spaces. A number stays with the word before it, as in "plan 3".
  static List<String> wrapped(String text, int chars) {
    List<String> lines = new ArrayList<>();
    for (String word : text.split(" (?![\\d=])", -1)) {
      if (lines.isEmpty() || lines.getLast().length() + 1 + word.length() > chars) {
        lines.add(word);
      } else {
        lines.add(lines.removeLast() + " " + word);
      }
    }
    return lines;
  }

  /// The action and its arguments, without the one that the lane's name gives.
  private static List<String> call(Step step) {
    List<String> lines = new ArrayList<>(List.of(step.action()));
    boolean hasSkipped = false;
    for (Map.Entry<String, Value> argument : step.arguments().entrySet()) {
      if (!hasSkipped && step.actor().endsWith(" " + argument.getValue())) {
        hasSkipped = true;
      } else {
        lines.add(argument.getKey() + " = " + argument.getValue());
      }
    }
    return lines;
  }

  static List<String> limited(List<String> lines, int max) {
    return lines.size() <= max
        ? lines
        : Stream.concat(lines.stream().limit(max - 1L), Stream.of("…")).toList();
  }
}
