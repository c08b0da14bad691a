package dev.holdfast.spec.replay;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The action of a step with its arguments, or a broken property with the values for which it
/// fails.
///
/// @param variables those that a property reads; none for an action
public record Explanation(Definition definition, List<Binding> bindings, List<String> variables) {

  private static final String MARK = "replayed";

  /// TLC prints a tab in a string as an escape sequence.
  private static final String SEPARATOR = "\t";

  public Explanation {
    bindings = List.copyOf(bindings);
    variables = List.copyOf(variables);
  }

  /// The values with this role, as TLC prints them.
  public List<String> values(Role role) {
    return bindings.stream()
        .filter(binding -> binding.has(role))
        .map(Binding::value)
        .distinct()
        .toList();
  }

  /// @param subject the number of a step, counted from 1, or the name of a property
  String line(String subject) {
    List<Object> words =
        new ArrayList<>(
            List.of(
                MARK,
                subject,
                definition.name(),
                definition.module(),
                definition.firstLine(),
                definition.lastLine(),
                String.join(" ", variables)));
    for (Binding binding : bindings) {
      words.addAll(
          List.of(binding.name(), binding.value(), binding.role().map(Role::name).orElse("")));
    }
    return words.stream().map(Object::toString).collect(Collectors.joining(SEPARATOR));
  }

  /// Finds the [#line] about `subject` in TLC's output.
  public static Optional<Explanation> find(List<String> output, String subject) {
    return output.stream()
        .filter(line -> line.startsWith(MARK + SEPARATOR + subject + SEPARATOR))
        .map(line -> parse(line.split(SEPARATOR, -1)))
        .findFirst();
  }

  private static Explanation parse(String... words) {
    List<Binding> bindings = new ArrayList<>();
    for (int i = 7; i < words.length; i += 3) {
      Optional<Role> role =
          Optional.of(words[i + 2]).filter(it -> !it.isEmpty()).map(Role::valueOf);
      bindings.add(new Binding(words[i], words[i + 1], role));
    }
    return new Explanation(
        new Definition(words[2], words[3], Integer.parseInt(words[4]), Integer.parseInt(words[5])),
        bindings,
        Arrays.stream(words[6].split(" ", -1)).filter(name -> !name.isEmpty()).toList());
  }
}
