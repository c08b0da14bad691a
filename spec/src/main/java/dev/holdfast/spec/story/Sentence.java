package dev.holdfast.spec.story;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Says one step in words, from the line `\* Step: ...` above its action.
///
/// | the line has | the sentence gets |
/// |---|---|
/// | `{e}` | the argument `e`, or else the variable `e` before the step |
/// | `{newest'}` | a variable after the step |
/// | `{enactors[n].plan}` | a part of a value; the key `n` is an argument |
/// | `[commit: from commit {commit}]` | the text, unless `commit` is 0, `FALSE` or empty |
final class Sentence {

  private static final String PATH = "\\w+'?(?:\\.\\w+|\\[\\w+])*";
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{(" + PATH + ")}");
  private static final Pattern OPTIONAL = Pattern.compile("\\[(\\w+): ([^\\[\\]]*)]");
  private static final Pattern KEY = Pattern.compile("\\.(\\w+)|\\[(\\w+)]");
  private static final Set<String> ABSENT = Set.of("0", "FALSE", "{}");

  private final Map<String, Value> values;

  Sentence(Map<String, Value> arguments, TraceState before, TraceState after) {
    values = new HashMap<>(before.variables());
    after.variables().forEach((variable, value) -> values.put(variable + "'", value));
    values.putAll(arguments);
  }

  /// Empty if the template names a value that this step does not have.
  Optional<String> of(String template) {
    String chosen =
        OPTIONAL
            .matcher(template)
            .replaceAll(it -> isPresent(it.group(1)) ? Matcher.quoteReplacement(it.group(2)) : "")
            .replaceAll(" +", " ")
            .strip();
    if (PLACEHOLDER.matcher(chosen).results().anyMatch(it -> value(it.group(1)).isEmpty())) {
      return Optional.empty();
    }
    return Optional.of(
        PLACEHOLDER
            .matcher(chosen)
            .replaceAll(it -> Matcher.quoteReplacement(words(value(it.group(1)).orElseThrow()))));
  }

  /// For an action without a template: what its comment says, with the arguments of this step.
  static String general(String note, Map<String, Value> arguments) {
    String sentence = note.replaceFirst("\\.$", "");
    return sentence.isEmpty() || arguments.isEmpty()
        ? sentence
        : "%s (%s)".formatted(sentence, words(new Value.Mapping(arguments)));
  }

  private boolean isPresent(String name) {
    return value(name).filter(it -> !ABSENT.contains(it.toString())).isPresent();
  }

  private Optional<Value> value(String path) {
    Optional<Value> value = Optional.ofNullable(values.get(path.replaceFirst("[.\\[].*", "")));
    for (Matcher part = KEY.matcher(path); part.find(); ) {
      String key =
          part.group(1) != null ? part.group(1) : String.valueOf(values.get(part.group(2)));
      value = value.flatMap(whole -> whole.at(key));
    }
    return value;
  }

  /// For example `a, b and c` for a set, and `www = a; api = none` for a function.
  static String words(Value value) {
    return switch (value) {
      case Value.Atom(String text) -> text;
      case Value.SetOf(List<Value> members) -> listed(members);
      case Value.Tuple(List<Value> elements) -> listed(elements);
      case Value.Mapping(Map<String, Value> entries) ->
          entries.entrySet().stream()
              .map(entry -> entry.getKey() + " = " + nested(entry.getValue()))
              .collect(Collectors.joining("; "));
    };
  }

  private static String nested(Value value) {
    return value instanceof Value.Mapping ? "(" + words(value) + ")" : words(value);
  }

  private static String listed(List<Value> values) {
    List<String> words = values.stream().map(Sentence::words).toList();
    if (words.size() < 2) {
      return words.isEmpty() ? "none" : words.getFirst();
    }
    return String.join(", ", words.subList(0, words.size() - 1)) + " and " + words.getLast();
  }
}
