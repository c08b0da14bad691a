package dev.holdfast.spec.proof;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A claim on which a proof rests, in a form that any SMT solver can check.
public final class Obligation {

  private final Proof.Kind kind;
  private final Optional<String> action;
  private final Optional<String> property;
  private final String question;
  private final Solver.Answer answer;

  /// @param question the text that Z3 was given, which asserts the opposite of the claim
  Obligation(
      Proof.Kind kind,
      Optional<String> action,
      Optional<String> property,
      String question,
      Solver.Answer answer) {
    this.kind = kind;
    this.action = action;
    this.property = property;
    this.question = question;
    this.answer = answer;
  }

  /// For example `EnactPlan-ForwardOnly`. Several obligations can have the same name.
  String name() {
    Optional<String> domains = Optional.of("domains").filter(_ -> kind != Proof.Kind.BROKEN);
    return Stream.of(action, property, domains)
        .flatMap(Optional::stream)
        .collect(Collectors.joining("-"))
        .replaceAll("[^\\w-]", "_");
  }

  /// A complete script in SMT-LIB 2.6. Z3's answer is only a comment, so it cannot sway a solver.
  String script() {
    return """
    ; Claim: %s
    ; The claim is true if this script is unsatisfiable (unsat). Z3's result: %s.
    (set-logic ALL)
    %s
    (check-sat)
    """
        .formatted(claim(), answer.name().toLowerCase(Locale.ROOT), question);
  }

  private String claim() {
    if (kind == Proof.Kind.BROKEN) {
      return "%s satisfies %s.".formatted(action.orElseThrow(), property.orElseThrow());
    }
    return "%s applies no function outside its domain%s."
        .formatted(
            property.or(() -> action).orElse("The module"),
            property.flatMap(_ -> action).map(" in a step of "::concat).orElse(""));
  }
}
