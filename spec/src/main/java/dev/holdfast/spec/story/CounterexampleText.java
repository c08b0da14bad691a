package dev.holdfast.spec.story;

import dev.holdfast.spec.Sources;
import java.util.List;

/// The description of a counterexample.
public sealed interface CounterexampleText {

  /// A counterexample was found.
  ///
  /// @param configuration the model
  /// @param module whose actions the steps are
  /// @param about the purpose of the model, from its comment
  /// @param ending what is wrong with its end
  record Found(String configuration, String module, String about, List<Step> steps, String ending)
      implements CounterexampleText {

    public Found {
      steps = List.copyOf(steps);
    }

    /// The whole text, for a terminal.
    public String text() {
      StringBuilder text = new StringBuilder(configuration + ": " + about + "\n\n");
      int number = 1;
      for (Step step : steps) {
        text.append("%3d. %s%n".formatted(number++, named(step)));
        step.changes().forEach(change -> text.append("       ").append(change).append('\n'));
      }
      return text.append('\n').append(ending).append('\n').toString();
    }

    /// The action with the first sentence of its comment, which says what happens in the step.
    private String named(Step step) {
      String comment = Sources.comment(module, step.action());
      int end = comment.indexOf(". ");
      String sentence = end < 0 ? comment : comment.substring(0, end + 1);
      return (step.action() + ". " + sentence).strip();
    }
  }

  /// There is no counterexample.
  ///
  /// @param why in a sentence
  record Missing(String why) implements CounterexampleText {}
}
