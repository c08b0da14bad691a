package dev.holdfast.spec.replay;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import tla2sany.semantic.OpDefNode;
import tlc2.tool.ITool;
import tlc2.tool.ToolGlobals;
import tlc2.util.Context;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.Value;

/// Finds the values for which a property fails in a counterexample.
///
/// The search follows the reason why the property is false: the first false conjunct, the first
/// value for which `\A` is false or `\E` is true, and the first position at which `[]` is false. In
///
///     [][\A n \in Names : answer'[n] \cap dead = {}]_vars
///
/// it finds `n`, and the address that is in both sets. It stops where all operands share the
/// blame, as those of a false disjunction do.
final class Witness {

  private static final int TEMPORAL = 3;

  private final Behaviour behaviour;
  private final Roles roles;
  private final List<Binding> found = new ArrayList<>();

  private Witness(ITool tool, Behaviour behaviour) {
    this.behaviour = behaviour;
    this.roles = new Roles(tool);
  }

  /// Empty if the property is true at this position of the behaviour.
  static Optional<Explanation> find(ITool tool, String name, Behaviour behaviour, int position) {
    OpDefNode named = tool.getRootModule().getOpDef(name);
    OpDefNode definition = tool.lookup(named) instanceof OpDefNode used ? used : named;
    Formula property = Formula.of(tool, definition.getBody(), Context.Empty);
    Witness witness = new Witness(tool, behaviour);
    if (witness.holds(property, position)) {
      return Optional.empty();
    }
    witness.explain(property, position, false);
    List<String> variables =
        Arrays.stream(behaviour.states().getFirst().getVars())
            .map(variable -> variable.getName().toString())
            .filter(property.identifiers()::contains)
            .toList();
    witness.addChangedAddresses(variables);
    return Optional.of(new Explanation(Definition.of(definition), witness.found, variables));
  }

  /// TLC's evaluator knows no temporal operators, so they are evaluated here.
  private boolean holds(Formula formula, int at) {
    if (formula.level() < TEMPORAL) {
      return formula.isTrue(behaviour.at(at));
    }
    if (formula.definition().isPresent()) {
      return holds(formula.expanded(), at);
    }
    List<Formula> operands = formula.operands();
    Formula first = operands.getFirst();
    return switch (formula.operator()) {
      case ToolGlobals.OPCODE_lnot -> !holds(first, at);
      case ToolGlobals.OPCODE_cl, ToolGlobals.OPCODE_land ->
          operands.stream().allMatch(it -> holds(it, at));
      case ToolGlobals.OPCODE_dl, ToolGlobals.OPCODE_lor ->
          operands.stream().anyMatch(it -> holds(it, at));
      case ToolGlobals.OPCODE_implies -> !holds(first, at) || holds(operands.getLast(), at);
      case ToolGlobals.OPCODE_ite -> holds(formula.branch(behaviour.at(at)), at);
      case ToolGlobals.OPCODE_bf -> instance(formula, at, false).isEmpty();
      case ToolGlobals.OPCODE_be -> instance(formula, at, true).isPresent();
      case ToolGlobals.OPCODE_box -> position(first, at, false).isEmpty();
      case ToolGlobals.OPCODE_diamond -> position(first, at, true).isPresent();
      case ToolGlobals.OPCODE_leadto -> unanswered(first, operands.getLast(), at).isEmpty();
      // Such a formula, for example fairness, can only be the reason if no other part is.
      default -> false;
    };
  }

  private Optional<Formula.Instance> instance(Formula quantifier, int at, boolean truth) {
    return quantifier.instances(behaviour.at(at)).stream()
        .filter(it -> holds(it.body(), at) == truth)
        .findFirst();
  }

  private OptionalInt position(Formula formula, int from, boolean truth) {
    return behaviour.from(from).filter(at -> holds(formula, at) == truth).findFirst();
  }

  /// The first position at which `cause` is true, and after which `effect` never is.
  private OptionalInt unanswered(Formula cause, Formula effect, int from) {
    return behaviour
        .from(from)
        .filter(at -> holds(cause, at) && position(effect, at, true).isEmpty())
        .findFirst();
  }

  /// Collects the values that give `formula` its `truth`.
  private void explain(Formula formula, int at, boolean truth) {
    if (formula.definition().isPresent()) {
      explain(formula.expanded(), at, truth);
      return;
    }
    switch (formula.operator()) {
      case ToolGlobals.OPCODE_lnot -> explain(formula.operands().getFirst(), at, !truth);
      case ToolGlobals.OPCODE_ite -> explain(formula.branch(behaviour.at(at)), at, truth);
      case ToolGlobals.OPCODE_bf, ToolGlobals.OPCODE_be -> quantifier(formula, at, truth);
      default -> {
        if (truth) {
          explainTrue(formula, at);
        } else {
          explainFalse(formula, at);
        }
      }
    }
  }

  private void explainTrue(Formula formula, int at) {
    switch (formula.operator()) {
      case ToolGlobals.OPCODE_cl, ToolGlobals.OPCODE_land ->
          formula.operands().forEach(it -> explain(it, at, true));
      case ToolGlobals.OPCODE_dl, ToolGlobals.OPCODE_lor -> firstOperand(formula, at, true);
      case ToolGlobals.OPCODE_noteq -> difference(formula, at, true);
      default -> {}
    }
  }

  private void explainFalse(Formula formula, int at) {
    switch (formula.operator()) {
      case ToolGlobals.OPCODE_cl, ToolGlobals.OPCODE_land -> firstOperand(formula, at, false);
      case ToolGlobals.OPCODE_implies -> causeWithoutEffect(formula, at);
      case ToolGlobals.OPCODE_leadto ->
          unanswered(formula.operands().getFirst(), formula.operands().getLast(), at)
              .ifPresent(later -> causeWithoutEffect(formula, later));
      case ToolGlobals.OPCODE_sa -> explain(formula.operands().getFirst(), at, false);
      case ToolGlobals.OPCODE_diamond ->
          explain(formula.operands().getFirst(), behaviour.last(), false);
      case ToolGlobals.OPCODE_box -> {
        Formula always = formula.operands().getFirst();
        position(always, at, false).ifPresent(later -> explain(always, later, false));
      }
      case ToolGlobals.OPCODE_eq -> difference(formula, at, true);
      case ToolGlobals.OPCODE_subseteq -> difference(formula, at, false);
      default -> {}
    }
  }

  /// Only a false `\A` and a true `\E` have a witness.
  private void quantifier(Formula formula, int at, boolean truth) {
    if (truth == (formula.operator() == ToolGlobals.OPCODE_be)) {
      instance(formula, at, truth)
          .ifPresent(witness -> {
            found.addAll(witness.bindings());
            explain(witness.body(), at, truth);
          });
    }
  }

  private void firstOperand(Formula formula, int at, boolean truth) {
    formula.operands().stream()
        .filter(it -> holds(it, at) == truth)
        .findFirst()
        .ifPresent(it -> explain(it, at, truth));
  }

  private void causeWithoutEffect(Formula formula, int at) {
    explain(formula.operands().getFirst(), at, true);
    explain(formula.operands().getLast(), at, false);
  }

  /// Collects the names and addresses in which two sets differ. The right side of `\subseteq` may
  /// be too large to enumerate.
  private void difference(Formula comparison, int at, boolean inBothDirections) {
    Value left = comparison.operands().getFirst().value(behaviour.at(at));
    Value right = comparison.operands().getLast().value(behaviour.at(at));
    addMissing(left, right);
    if (inBothDirections) {
      addMissing(right, left);
    }
  }

  private void addMissing(Value set, Value other) {
    for (Value member : members(set)) {
      Binding binding = roles.bind("", member, Set.of());
      if (binding.role().isPresent() && other instanceof Enumerable && !other.member(member)) {
        found.add(binding);
      }
    }
  }

  /// An invariant such as "no answer is empty" has no address of its own. Then the address is the
  /// one that the name has lost or gained in the last step.
  private void addChangedAddresses(List<String> variables) {
    Optional<Binding> name = found.stream().filter(it -> it.has(Role.NAME)).findFirst();
    if (name.isEmpty() || behaviour.last() == 0) {
      return;
    }
    Transition step = behaviour.at(behaviour.last() - 1);
    for (String variable : variables) {
      Optional<Value> before = at((Value) step.before().lookup(variable), name.get());
      Optional<Value> after = at((Value) step.after().lookup(variable), name.get());
      if (before.isPresent() && after.isPresent()) {
        addMissing(before.get(), after.get());
        addMissing(after.get(), before.get());
      }
    }
  }

  private static Optional<Value> at(Value variable, Binding key) {
    if (!(variable.toFcnRcd() instanceof FcnRcdValue function)) {
      return Optional.empty();
    }
    return members(function.getDomain()).stream()
        .filter(it -> it.toString().equals(key.value()))
        .map(function::select)
        .findFirst();
  }

  private static List<Value> members(Value value) {
    return value instanceof Enumerable set && value.isFinite() ? set.elements().all() : List.of();
  }
}
