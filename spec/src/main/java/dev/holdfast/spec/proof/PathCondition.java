package dev.holdfast.spec.proof;

import java.util.List;
import java.util.stream.Stream;

/// What is known where an expression stands: the quantifiers around it, and the conditions before
/// it. In `\A n \in Names : n \in live => fence[n] > 0`, the path of `fence[n]` says that `n` is in
/// both sets.
///
/// @param premises the outermost one first
record PathCondition(List<Premise> premises) {

  static final PathCondition EMPTY = new PathCondition(List.of());

  /// A formula, with the binders of the variables that it introduces.
  record Premise(List<String> binders, String formula) {
    String always(String body) {
      return Smt.quantified("forall", binders, Smt.implies(formula, body));
    }

    String sometimes(String body) {
      return Smt.quantified("exists", binders, Smt.and(formula, body));
    }
  }

  PathCondition and(Premise premise) {
    return new PathCondition(Stream.concat(premises.stream(), Stream.of(premise)).toList());
  }

  /// The formula that `body` is true on every way along this path.
  String always(String body) {
    String formula = body;
    for (Premise premise : premises.reversed()) {
      formula = premise.always(formula);
    }
    return formula;
  }

  /// The formula that `body` is true on some way along this path.
  String sometimes(String body) {
    String formula = body;
    for (Premise premise : premises.reversed()) {
      formula = premise.sometimes(formula);
    }
    return formula;
  }
}
