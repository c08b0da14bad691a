package dev.holdfast.spec.story;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// What DNS answers for one name in the course of a story.
///
/// @param answers in words, by the step from which DNS gives them; 0 is the start
public record AnswerLane(String name, NavigableMap<Integer, String> answers) {

  static final String NO_ADDRESS = "no address";

  /// @param states the value of `DnsAnswers` at the start, and after each step
  static List<AnswerLane> of(List<Value> states) {
    Map<String, AnswerLane> lanes = new LinkedHashMap<>();
    states.stream()
        .flatMap(state -> state.parts().keySet().stream())
        .forEach(name -> lanes.putIfAbsent(name, new AnswerLane(name, new TreeMap<>())));
    for (AnswerLane lane : lanes.values()) {
      for (int step = 0; step < states.size(); step++) {
        String answer = states.get(step).at(lane.name).map(AnswerLane::words).orElse(NO_ADDRESS);
        if (step == 0 || !answer.equals(lane.at(step))) {
          lane.answers.put(step, answer);
        }
      }
    }
    return List.copyOf(lanes.values());
  }

  /// The answer after a step.
  public String at(int step) {
    return answers.floorEntry(step).getValue();
  }

  /// Whether the answer after a step shows damage: that step has changed it, or the name has lost
  /// its addresses before.
  boolean standsOut(int step) {
    int since = answers.floorKey(step);
    return since > 0 && (since == step || at(step).equals(NO_ADDRESS));
  }

  /// A set has addresses, a tuple has words, and a function has an answer for each of its keys.
  private static String words(Value answer) {
    return switch (answer) {
      case Value.Atom(String text) -> text;
      case Value.SetOf(List<Value> all) when all.isEmpty() -> NO_ADDRESS;
      case Value.SetOf(List<Value> all) ->
          (all.size() == 1 ? "address " : "addresses ") + Sentence.words(answer);
      case Value.Tuple(List<Value> words) ->
          words.stream().map(Sentence::words).collect(Collectors.joining(" "));
      case Value.Mapping(Map<String, Value> parts) when Set.copyOf(parts.values()).size() == 1 ->
          words(parts.values().iterator().next());
      case Value.Mapping(Map<String, Value> parts) ->
          parts.entrySet().stream()
              .map(part -> part.getKey() + ": " + words(part.getValue()))
              .collect(Collectors.joining("; "));
    };
  }
}
