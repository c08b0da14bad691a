package dev.holdfast.spec;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;

/// The tables of checks. A row begins with a line such as `fast Incident_empty breaks-state
/// NeverEmpty`. If its configuration has no file, indented lines follow with a [Derivation].
final class CheckList {

  private record Row(String file, int line, Check check, Optional<Derivation> derivation) {
    CheckException problem(String what) {
      return problemAt(file, line, what);
    }
  }

  private final Map<String, Row> rows = new LinkedHashMap<>();

  /// @param reader returns the text of one of the `files`
  /// @throws CheckException with the place of the first row that is wrong
  CheckList(List<String> files, Function<String, String> reader) {
    files.forEach(file -> read(file, reader.apply(file).lines().toList()));
  }

  List<Check> checks() {
    return rows.values().stream().map(Row::check).toList();
  }

  /// The checks that one file lists.
  List<Check> checksOf(String file) {
    return rows.values().stream().filter(row -> row.file().equals(file)).map(Row::check).toList();
  }

  /// The text of a configuration, from its row or else from its file.
  ///
  /// @param files returns the text of the `.cfg` file with a name
  Optional<String> configuration(String name, Function<String, Optional<String>> files) {
    Row row = rows.get(name);
    if (row == null || row.derivation().isEmpty()) {
      return files.apply(name);
    }
    if (files.apply(name).isPresent()) {
      throw row.problem(
          "%s.cfg exists too. Delete that file, or the indented lines of this row".formatted(name));
    }
    Derivation derivation = row.derivation().get();
    String base =
        files
            .apply(derivation.base())
            .orElseThrow(() ->
                row.problem(
                    "the base must be a file, and there is no %s.cfg"
                        .formatted(derivation.base())));
    try {
      return Optional.of(derivation.text(base, row.check().expected()));
    } catch (IllegalArgumentException e) {
      throw row.problem(e.getMessage());
    }
  }

  /// The checks that `names` lists, one configuration a line, in the order of these lines.
  static List<Check> select(List<Check> checks, String names) {
    return names
        .lines()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .map(name ->
            checks.stream()
                .filter(check -> check.configuration().equals(name.strip()))
                .findFirst()
                .orElseThrow(() ->
                    new CheckException(
                        "default.txt names %s, which no checks.txt lists."
                            .formatted(name.strip()))))
        .toList();
  }

  private void read(String file, List<String> lines) {
    int number = 0;
    while (number < lines.size()) {
      String line = lines.get(number++);
      if (line.isBlank() || line.startsWith("#")) {
        continue;
      }
      List<String> indented =
          lines.subList(number, lines.size()).stream()
              .takeWhile(next -> !next.isBlank() && Character.isWhitespace(next.charAt(0)))
              .map(String::strip)
              .toList();
      try {
        add(
            new Row(
                file,
                number,
                check(line),
                indented.isEmpty() ? Optional.empty() : Optional.of(Derivation.read(indented))));
      } catch (IllegalArgumentException e) {
        throw problemAt(file, number, e.getMessage());
      }
      number += indented.size();
    }
  }

  private void add(Row row) {
    if (rows.putIfAbsent(row.check().configuration(), row) != null) {
      throw row.problem(row.check().configuration() + " is listed twice");
    }
  }

  private static Check check(String line) {
    List<String> words = List.of(line.trim().split("\\s+"));
    if (words.size() < 3) {
      throw new IllegalArgumentException("a line needs a set, a configuration and an expectation");
    }
    Check.Set set =
        switch (words.getFirst()) {
          case "fast" -> Check.Set.FAST;
          case "large" -> Check.Set.LARGE;
          case "long" -> Check.Set.LONG;
          default ->
              throw new IllegalArgumentException(
                  "the set must be fast, large or long, not " + words.getFirst());
        };
    return new Check(set, words.get(1), expectation(words.subList(2, words.size())));
  }

  private static Expectation expectation(List<String> words) {
    return switch (words.getFirst()) {
      case "holds" -> holds(words.subList(1, words.size()));
      case "breaks-state" -> breaks(Breach.Kind.STATE, words);
      case "breaks-step" -> breaks(Breach.Kind.STEP, words);
      case "breaks-liveness" -> breaks(Breach.Kind.LIVENESS, words);
      case "reaches" -> new Expectation.Reaches(property(words));
      default -> throw new IllegalArgumentException("unknown expectation " + words.getFirst());
    };
  }

  private static Expectation holds(List<String> never) {
    if (never.isEmpty()) {
      return new Expectation.Holds(new TreeSet<>());
    }
    if (!never.getFirst().equals("never") || never.size() == 1) {
      throw new IllegalArgumentException(
          "holds can only be followed by never and the names of actions");
    }
    return new Expectation.Holds(new TreeSet<>(never.subList(1, never.size())));
  }

  private static Expectation breaks(Breach.Kind kind, List<String> words) {
    return new Expectation.Breaks(new Breach(kind, property(words)));
  }

  private static String property(List<String> words) {
    if (words.size() != 2) {
      throw new IllegalArgumentException(
          "%s must be followed by one property".formatted(words.getFirst()));
    }
    return words.getLast();
  }

  private static CheckException problemAt(String file, int line, String what) {
    return new CheckException("%s, line %d: %s".formatted(file, line, what));
  }
}
