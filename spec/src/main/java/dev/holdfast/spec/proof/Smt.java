package dev.holdfast.spec.proof;

import java.util.List;

/// Writes formulas in SMT-LIB, the input language of Z3.
final class Smt {

  static final String TRUE = "true";
  static final String FALSE = "false";

  private Smt() {}

  static String call(String operator, String... arguments) {
    return call(operator, List.of(arguments));
  }

  static String call(String operator, List<String> arguments) {
    return arguments.isEmpty()
        ? operator
        : "(" + operator + " " + String.join(" ", arguments) + ")";
  }

  /// The text that asks a solver whether a formula can be true.
  static String question(String declarations, String formula) {
    return declarations + call("assert", formula);
  }

  static String and(String... parts) {
    return and(List.of(parts));
  }

  static String and(List<String> parts) {
    return junction("and", TRUE, parts);
  }

  static String or(String... parts) {
    return or(List.of(parts));
  }

  static String or(List<String> parts) {
    return junction("or", FALSE, parts);
  }

  static String not(String formula) {
    return call("not", formula);
  }

  static String implies(String hypothesis, String conclusion) {
    return call("=>", hypothesis, conclusion);
  }

  /// @param quantifier `forall` or `exists`
  /// @param binders each has the form `(name sort)`
  static String quantified(String quantifier, List<String> binders, String body) {
    return binders.isEmpty() ? body : call(quantifier, "(" + String.join(" ", binders) + ")", body);
  }

  private static String junction(String operator, String neutral, List<String> parts) {
    List<String> needed = parts.stream().filter(part -> !part.equals(neutral)).toList();
    if (needed.isEmpty()) {
      return neutral;
    }
    return needed.size() == 1 ? needed.getFirst() : call(operator, needed);
  }
}
