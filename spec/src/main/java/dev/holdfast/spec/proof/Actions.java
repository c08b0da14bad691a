package dev.holdfast.spec.proof;

import dev.holdfast.spec.proof.PathCondition.Premise;
import dev.holdfast.spec.proof.Value.SetValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.LevelNode;

/// Finds the next states of an action, in the way in which TLC does.
///
/// The conjuncts are read from left to right. The first `x' = e`, `x' \in S` or `UNCHANGED x` gives
/// `x'` its value, and everything else is a guard. A disjunction or an `IF` makes *branches*. Each
/// branch is a [Context], whose path has the guards and whose next state has the values. For
/// example, `n < Max /\ n' = n + 1` has one branch, with the guard `n < Max` and the value `n + 1`.
///
/// It would be shorter to declare `x'` as an unknown of the type of `x`, and to translate the
/// action as a formula. But an action that forgets `x'` allows any value in TLA+, and the proof
/// would cover only those of that type.
///
/// An initial predicate is read as an action in a primed context.
final class Actions {

  /// A disjunct of the next-state relation.
  ///
  /// @param name of the innermost definition around it
  /// @param context has the quantifiers around it
  record Action(String name, Expression body, Context context) {}

  private final Translator translator;
  private final Values values;

  /// Whether the choices of an action are bound by quantifiers. Otherwise they are declared, which
  /// is easier for Z3.
  private final boolean bindsChoices;

  Actions(Translator translator, Values values) {
    this(translator, values, false);
  }

  private Actions(Translator translator, Values values, boolean bindsChoices) {
    this.translator = translator;
    this.values = values;
    this.bindsChoices = bindsChoices;
  }

  /// The formula `ENABLED action`.
  static String enabled(Expression action, Context context, Translator translator, Values values) {
    return Smt.or(
        new Actions(translator, values, true)
            .branches(action, context.forOtherStep()).stream()
                .map(branch -> branch.path().sometimes(Smt.TRUE))
                .toList());
  }

  /// Splits the next-state relation at its disjunctions and existential quantifiers.
  List<Action> split(Expression next, Context context) {
    Expression e = next.unfolded();
    if (e.isDisjunction()) {
      return e.arguments().stream().flatMap(part -> split(part, context).stream()).toList();
    }
    if (e.operator().equals("$BoundedExists")) {
      Translator.Range range = translator.range(e, context);
      Values.Member choice = e.placing(() -> choice(range.set()));
      return split(range.body().apply(choice.value()), context.given(choice.premise()));
    }
    return List.of(new Action(Expression.name(e.callers().getLast()), e, context));
  }

  List<Context> branches(List<Expression> conjuncts, Context context) {
    List<Context> branches = List.of(context);
    for (Expression conjunct : conjuncts) {
      branches = branches.stream().flatMap(it -> branches(conjunct, it).stream()).toList();
    }
    return branches;
  }

  private List<Context> branches(Expression action, Context context) {
    Expression e = action.unfolded();
    return e.placing(
        () -> e.isConjunction() ? branches(e.arguments(), context) : other(e, context));
  }

  /// Checks that a branch gives each variable a value of its type, and returns the branch with
  /// exactly these types.
  static Context completed(Expression action, Context branch, Map<String, Type> types) {
    Context complete = branch;
    for (String variable : types.keySet()) {
      Type type = types.get(variable);
      Value value = branch.next().get(variable);
      if (value == null) {
        throw action.refusal("it gives the variable %s no value".formatted(variable));
      }
      if (!action.placing(() -> type.join(value.type())).equals(type)) {
        throw action.refusal(
            "it gives %s a value that is no '%s'".formatted(variable, type.text()));
      }
      complete = complete.assigned(variable, value.as(type));
    }
    return complete;
  }

  /// The branch in which `UNCHANGED e` is true.
  Context unchanged(Expression expression, Context context) {
    Expression e = expression.unfolded();
    if (e.operator().equals("$Tuple")) {
      Context branch = context;
      for (Expression part : e.arguments()) {
        branch = unchanged(part, branch);
      }
      return branch;
    }
    return unassigned(e, context.primed())
        .map(variable -> context.assigned(variable, translator.value(e, context)))
        .orElseGet(() -> context.given(translator.unchanged(e, context)));
  }

  private List<Context> other(Expression e, Context context) {
    if (e.operator().equals("UNCHANGED")) {
      return List.of(unchanged(e.argument(0), context));
    }
    boolean isEquation = e.operator().equals("=");
    Optional<String> variable =
        isEquation || e.operator().equals("\\in")
            ? unassigned(e.argument(0), context)
            : Optional.empty();
    if (variable.isEmpty()) {
      return alternatives(e, context);
    }
    if (isEquation) {
      return List.of(context.assigned(variable.get(), translator.value(e.argument(1), context)));
    }
    Values.Member choice = choice(translator.set(e.argument(1), context));
    return List.of(context.given(choice.premise()).assigned(variable.get(), choice.value()));
  }

  private List<Context> alternatives(Expression e, Context context) {
    // A guard could be split too, but each of its disjunctions would double the branches.
    int assigning = context.isPrimed() ? LevelConstants.VariableLevel : LevelConstants.ActionLevel;
    String operator = ((LevelNode) e.node()).getLevel() < assigning ? "" : e.operator();
    return switch (operator) {
      case "$DisjList", "\\lor" ->
          e.arguments().stream().flatMap(part -> branches(part, context).stream()).toList();
      case "$BoundedExists" -> {
        Translator.Range range = translator.range(e, context);
        Values.Member choice = choice(range.set());
        yield branches(range.body().apply(choice.value()), context.given(choice.premise()));
      }
      case "$IfThenElse" -> {
        String test = translator.formula(e.argument(0), context);
        yield Stream.concat(
                branches(e.argument(1), context.given(test)).stream(),
                branches(e.argument(2), context.given(Smt.not(test))).stream())
            .toList();
      }
      default -> List.of(context.given(translator.formula(e, context)));
    };
  }

  /// The variable, if this expression is a primed one that has no value yet.
  private static Optional<String> unassigned(Expression expression, Context context) {
    Expression e = expression.unfolded();
    if (e.operator().equals("'")) {
      return unassigned(e.argument(0), context.primed());
    }
    return e.variable().filter(name -> context.isPrimed() && context.variable(name).isEmpty());
  }

  private Values.Member choice(SetValue set) {
    Symbols.Unknown x =
        bindsChoices
            ? values.symbols().bound(set.element())
            : new Symbols.Unknown(values.symbols().declared(set.element()), List.of());
    return new Values.Member(x.value(), new Premise(x.binders(), values.member(x.value(), set)));
  }
}
