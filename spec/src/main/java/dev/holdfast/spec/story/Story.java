package dev.holdfast.spec.story;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A counterexample or a recorded trace.
///
/// @param title the name of the configuration or of the file
/// @param about what it shows, in sentences
/// @param start the state before the first step
/// @param answers what DNS answers for each name; empty if the model does not say
public record Story(
    String title,
    String about,
    Map<Place, Value> start,
    List<Step> steps,
    List<AnswerLane> answers,
    Ending ending) {

  public Story {
    start = Collections.unmodifiableMap(new LinkedHashMap<>(start));
    steps = List.copyOf(steps);
    answers = List.copyOf(answers);
  }

  /// A story that says nothing of DNS answers.
  public Story(
      String title, String about, Map<Place, Value> start, List<Step> steps, Ending ending) {
    this(title, about, start, steps, List.of(), ending);
  }
}
