package dev.holdfast.spec.story;

/// The description of a counterexample.
public sealed interface CounterexampleText {

  /// A counterexample was found.
  ///
  /// @param ending what is wrong with its end, for a terminal
  record Found(Story story, String ending) implements CounterexampleText {

    /// The whole text, for a terminal.
    public String text() {
      StringBuilder text = new StringBuilder(story.title() + ": " + story.about() + "\n\n");
      if (story.steps().isEmpty()) {
        text.append("  The initial state has these values:\n");
        story.start().forEach((place, value) -> text.append(line(place + " " + value.shown())));
      }
      int number = 1;
      for (Step step : story.steps()) {
        text.append("%3d. %s%n".formatted(number++, (step.call() + ". " + step.note()).strip()));
        step.changeLines().forEach(change -> text.append(line(change)));
      }
      return text.append('\n').append(ending).append('\n').toString();
    }

    private static String line(String detail) {
      return "       " + detail + "\n";
    }
  }

  /// There is no counterexample.
  ///
  /// @param why in a sentence
  record Missing(String why) implements CounterexampleText {}
}
