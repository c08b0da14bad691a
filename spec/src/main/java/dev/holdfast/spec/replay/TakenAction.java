package dev.holdfast.spec.replay;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tla2sany.semantic.ExprNode;
import tla2sany.semantic.OpDefNode;
import tlc2.tool.Action;
import tlc2.tool.EvalException;
import tlc2.tool.ITool;
import tlc2.tool.ToolGlobals;
import util.Assert;

/// Finds the action that leads from one state to the next, and its arguments.
///
/// The search goes down the next-state relation through its disjunctions and existential
/// quantifiers, until it finds a formula that is true of the two states. The action is the first
/// definition after the last disjunction on that way. So with
///
///     Next  == Propose \/ Fleet
///     Fleet == \E n \in Enactors : Crash(n) \/ \E e \in Names : Install(n, e)
///     Install(n, e) == \E p \in plans : Write(e, p)
///
/// a step is `Install(n = A, e = api, p = 3)`: the parameters, and what the action itself chooses.
/// Unlike TLC's own list of actions, this also works if the range of a quantifier is a variable.
/// If several actions or arguments explain a step, the result is the first, as in TLC's search.
final class TakenAction {

  /// The way from the next-state relation to a formula.
  ///
  /// @param action the definition that names the step so far
  /// @param chosen the variables of all quantifiers on the way
  private record Way(
      Optional<OpDefNode> action,
      List<Binding> arguments,
      List<Binding> chosen,
      Position position) {

    Way at(Position other) {
      return new Way(action, arguments, chosen, other);
    }

    Way choosing(List<Binding> bindings) {
      List<Binding> own = position == Position.IN_HELPER ? arguments : joined(arguments, bindings);
      return new Way(action, own, joined(chosen, bindings), position);
    }
  }

  private enum Position {
    /// In the definition of the next-state relation itself.
    IN_NEXT,
    /// After a disjunction, so that the next definition is an action.
    AT_CHOICE,
    IN_ACTION,
    /// In a definition that the action uses.
    IN_HELPER
  }

  private final ITool tool;
  private final Transition step;

  private TakenAction(ITool tool, Transition step) {
    this.tool = tool;
    this.step = step;
  }

  static Optional<Explanation> find(ITool tool, Transition step) {
    Action next = tool.getNextStateSpec();
    Formula relation = Formula.of(tool, next.pred, next.con);
    Optional<OpDefNode> name = relation.definition().or(() -> Optional.ofNullable(next.getOpDef()));
    return new TakenAction(tool, step)
        .search(
            relation.definition().isPresent() ? relation.expanded() : relation,
            new Way(name, List.of(), List.of(), Position.IN_NEXT))
        .flatMap(way ->
            way.action()
                .map(action -> new Explanation(Definition.of(action), way.arguments(), List.of())));
  }

  private Optional<Way> search(Formula formula, Way way) {
    if (formula.definition().isPresent()) {
      return search(formula.expanded(), entering(formula, way));
    }
    return switch (formula.operator()) {
      case ToolGlobals.OPCODE_dl, ToolGlobals.OPCODE_lor ->
          first(formula.operands().stream().map(it -> search(it, atChoice(way))));
      case ToolGlobals.OPCODE_be ->
          first(
              formula.instances(step).stream()
                  .map(it -> search(it.body(), way.choosing(it.bindings()))));
      case ToolGlobals.OPCODE_ite -> search(formula.branch(step), way);
      case ToolGlobals.OPCODE_cl, ToolGlobals.OPCODE_land ->
          isTrue(formula) ? Optional.of(inConjunction(formula, way)) : Optional.empty();
      default -> isTrue(formula) ? Optional.of(way) : Optional.empty();
    };
  }

  private static Way atChoice(Way way) {
    return way.position() == Position.IN_NEXT ? way : way.at(Position.AT_CHOICE);
  }

  /// `Next` may join an action with a guard, or with `UNCHANGED` for further variables. And an
  /// action may do the same with the whole `Next` of another module, whose own action then says
  /// more.
  private Way inConjunction(Formula conjunction, Way way) {
    Way inNext = way.at(Position.IN_NEXT);
    return first(
            conjuncts(conjunction)
                .filter(it -> it.level() == 2 && (way.position() == Position.IN_NEXT || isNext(it)))
                .map(
                    it -> search(it, inNext).filter(found -> found.position() != Position.IN_NEXT)))
        .orElse(way);
  }

  /// The parser nests `a /\ b /\ c` as `(a /\ b) /\ c`.
  private static Stream<Formula> conjuncts(Formula formula) {
    return formula.operator() == ToolGlobals.OPCODE_cl
            || formula.operator() == ToolGlobals.OPCODE_land
        ? formula.operands().stream().flatMap(TakenAction::conjuncts)
        : Stream.of(formula);
  }

  private static boolean isNext(Formula formula) {
    return formula.definition().filter(it -> it.getName().toString().endsWith("Next")).isPresent();
  }

  private Way entering(Formula call, Way way) {
    if (way.position() == Position.IN_ACTION || way.position() == Position.IN_HELPER) {
      return way.at(Position.IN_HELPER);
    }
    OpDefNode action = call.definition().orElseThrow();
    List<Formula> operands = call.operands();
    List<Binding> arguments = new ArrayList<>();
    for (int i = 0; i < operands.size(); i++) {
      argument(action.getParams()[i].getName().toString(), operands.get(i), way)
          .ifPresent(arguments::add);
    }
    return new Way(call.definition(), arguments, way.chosen(), Position.IN_ACTION);
  }

  /// An operator or an action as an argument has no value. Neither has an argument that makes sense
  /// only in the states in which its action is enabled, if this is not one of them.
  private Optional<Binding> argument(String parameter, Formula operand, Way way) {
    if (!(operand.node() instanceof ExprNode) || operand.level() > 1) {
      return Optional.empty();
    }
    try {
      Binding argument = new Roles(tool).bind(parameter, operand.value(step), Set.of());
      Set<String> identifiers = operand.identifiers();
      Optional<Role> role =
          way.chosen().reversed().stream()
              .filter(it -> identifiers.contains(it.name()) && it.value().equals(argument.value()))
              .findFirst()
              .flatMap(Binding::role);
      return Optional.of(new Binding(parameter, argument.value(), role.or(argument::role)));
    } catch (Assert.TLCRuntimeException | EvalException _) {
      return Optional.empty();
    }
  }

  /// TLC refuses to compare values of different types, as `x' = 1` does if `x'` is a record.
  private boolean isTrue(Formula formula) {
    try {
      return formula.isTrue(step);
    } catch (Assert.TLCRuntimeException | EvalException _) {
      return false;
    }
  }

  private static Optional<Way> first(Stream<Optional<Way>> results) {
    return results.flatMap(Optional::stream).findFirst();
  }

  private static List<Binding> joined(List<Binding> first, List<Binding> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
