package dev.holdfast.spec.proof;

import dev.holdfast.spec.CheckException;
import dev.holdfast.spec.ParsedModel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.LevelNode;
import tla2sany.semantic.OpDefNode;

/// What a configuration claims: that the behaviors of its specification have its properties.
///
/// The theorem leaves out fairness, `CONSTRAINT`, `SYMMETRY` and `VIEW`. Each of them can only
/// remove behaviors from a search, so a proof without them covers more.
///
/// @param init its conjuncts
/// @param subscript the `vars` of `[][Next]_vars`; empty with `INIT` and `NEXT`
/// @param properties the safety properties, [#INVARIANT] first
/// @param liveness the names of the other properties
record Theorem(
    List<Expression> assumptions,
    List<Expression> init,
    Expression next,
    Optional<Expression> subscript,
    List<Property> properties,
    List<String> liveness) {

  /// The name of the induction invariant.
  static final String INVARIANT = "Inductive";

  /// An invariant, or an action property `[][body]_subscript`.
  record Property(String name, Expression body, Optional<Expression> subscript) {}

  Property invariant() {
    return properties.getFirst();
  }

  static Theorem of(ParsedModel model, Expression.Definitions definitions) {
    Expression module = new Expression(model.root(), definitions, Map.of(), List.of());
    List<Property> properties = new ArrayList<>();
    List<String> liveness = new ArrayList<>();
    for (String name :
        Stream.concat(Stream.of(INVARIANT), model.properties().stream()).distinct().toList()) {
      Expression property = definition(name, model, module);
      if (!name.equals(INVARIANT) && isLiveness(property)) {
        liveness.add(name);
      } else {
        properties.add(property(name, property));
      }
    }
    if (properties.getFirst().subscript().isPresent()) {
      throw properties.getFirst().body().refusal(INVARIANT + " must be a predicate on states");
    }
    List<Expression> assumptions =
        Stream.of(model.root().getAssumptions()).map(it -> module.at(it.getAssume())).toList();
    if (!model.settings().containsKey("SPECIFICATION")) {
      List<Expression> init = List.of(setting("INIT", model, module));
      Expression next = setting("NEXT", model, module);
      return new Theorem(assumptions, init, next, Optional.empty(), properties, liveness);
    }
    Expression specification = setting("SPECIFICATION", model, module);
    List<Expression> init =
        specification.conjuncts().stream().filter(part -> !isTemporal(part)).toList();
    List<Expression> steps =
        specification.conjuncts().stream().flatMap(part -> step(part).stream()).toList();
    if (init.isEmpty() || steps.size() != 1) {
      throw specification.refusal("it does not have the form Init /\\ [][Next]_vars");
    }
    Expression step = steps.getFirst();
    return new Theorem(
        assumptions, init, step.argument(0), Optional.of(step.argument(1)), properties, liveness);
  }

  /// Any other temporal formula is refused when it is translated as an invariant.
  private static Property property(String name, Expression e) {
    return step(e)
        .map(step -> new Property(name, step.argument(0), Optional.of(step.argument(1))))
        .orElseGet(() ->
            new Property(name, e.operator().equals("[]") ? e.argument(0) : e, Optional.empty()));
  }

  /// The `[A]_v` of `[][A]_v`.
  private static Optional<Expression> step(Expression e) {
    return Optional.of(e)
        .filter(it -> it.operator().equals("[]"))
        .map(it -> it.argument(0).unfolded())
        .filter(it -> it.operator().equals("$SquareAct"));
  }

  private static boolean isLiveness(Expression expression) {
    Expression e = expression.unfolded();
    return switch (e.operator()) {
      case "<>", "~>" -> true;
      case "[]", "=>", "$BoundedForall" -> isLiveness(e.arguments().getLast());
      default -> false;
    };
  }

  private static boolean isTemporal(Expression e) {
    return ((LevelNode) e.node()).getLevel() == LevelConstants.TemporalLevel;
  }

  private static Expression setting(String keyword, ParsedModel model, Expression module) {
    if (!model.settings().containsKey(keyword)) {
      throw new CheckException("The configuration needs SPECIFICATION, or INIT and NEXT.");
    }
    return definition(model.settings().get(keyword), model, module);
  }

  private static Expression definition(String name, ParsedModel model, Expression module) {
    OpDefNode definition = model.root().getOpDef(name);
    if (definition == null || definition.getArity() > 0) {
      throw new CheckException(
          "The proof needs %s, but %s.tla does not define it without parameters."
              .formatted(
                  name.equals(INVARIANT) ? "an induction invariant with the name " + name : name,
                  model.root().getName()));
    }
    return module.body(definition, List.of()).unfolded();
  }
}
