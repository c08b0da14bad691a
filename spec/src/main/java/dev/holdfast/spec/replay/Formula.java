package dev.holdfast.spec.replay;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.Subst;
import tla2sany.semantic.SubstInNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.BuiltInOPs;
import tlc2.tool.EvalControl;
import tlc2.tool.IContextEnumerator;
import tlc2.tool.ITool;
import tlc2.tool.ToolGlobals;
import tlc2.util.Context;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.LazyValue;
import tlc2.value.impl.Value;

/// An expression of the specification, with the values of the identifiers that are bound around it.
/// It takes expressions apart as TLC's evaluator does, and leaves their evaluation to TLC.
record Formula(ITool tool, SemanticNode node, Context context) {

  /// The body of a quantifier for one choice of its variables.
  record Instance(List<Binding> bindings, Formula body) {}

  /// Skips what only binds identifiers: `LET`, `INSTANCE`, labels, and parameters.
  static Formula of(ITool tool, SemanticNode node, Context context) {
    return switch (node) {
      case LetInNode let -> of(tool, let.getBody(), context);
      case LabelNode label -> of(tool, label.getBody(), context);
      case SubstInNode instance -> {
        Context inner = context;
        for (Subst with : instance.getSubsts()) {
          inner = inner.cons(with.getOp(), tool.getVal(with.getExpr(), context, false));
        }
        yield of(tool, instance.getBody(), inner);
      }
      case OpApplNode name
          when tool.lookup(name.getOperator(), context, false) instanceof LazyValue argument ->
          of(tool, argument.expr, argument.con);
      default -> new Formula(tool, node, context);
    };
  }

  /// One of the codes in [ToolGlobals]; 0 if the outermost operator is not built in.
  int operator() {
    return node instanceof OpApplNode applied
        ? BuiltInOPs.getOpCode(applied.getOperator().getName())
        : 0;
  }

  List<Formula> operands() {
    return Arrays.stream(applied().getArgs()).map(it -> of(tool, it, context)).toList();
  }

  /// 0 for a constant, 1 with variables, 2 with primed variables, and 3 for a temporal formula.
  int level() {
    return ((LevelNode) node).getLevel();
  }

  /// The definition that this formula applies, or the one that the configuration puts in its place.
  Optional<OpDefNode> definition() {
    return node instanceof OpApplNode applied
            && tool.lookup(applied.getOperator(), context, false) instanceof OpDefNode definition
            && definition.getKind() == ASTConstants.UserDefinedOpKind
        ? Optional.of(definition)
        : Optional.empty();
  }

  /// The body of the [#definition], with the operands as its parameters.
  Formula expanded() {
    OpDefNode definition = definition().orElseThrow();
    return of(
        tool,
        definition.getBody(),
        tool.getOpContext(definition, applied().getArgs(), context, false));
  }

  Value value(Transition step) {
    return (Value) tool.eval(node, context, step.before(), step.after(), EvalControl.Clear);
  }

  boolean isTrue(Transition step) {
    return ((BoolValue) value(step)).val;
  }

  /// The branch of an `IF` that applies.
  Formula branch(Transition step) {
    return operands().get(operands().getFirst().isTrue(step) ? 1 : 2);
  }

  /// The instances of a quantifier, in TLC's order.
  List<Instance> instances(Transition step) {
    OpApplNode quantifier = applied();
    List<Set<String>> ranges =
        Arrays.stream(quantifier.getBdedQuantBounds()).map(this::identifiers).toList();
    Roles roles = new Roles(tool);
    IContextEnumerator choices =
        tool.contexts(quantifier, context, step.before(), step.after(), EvalControl.Clear);
    List<Instance> instances = new ArrayList<>();
    for (Context inner = choices.nextElement(); inner != null; inner = choices.nextElement()) {
      List<Binding> bindings = new ArrayList<>();
      for (int i = 0; i < ranges.size(); i++) {
        for (FormalParamNode variable : quantifier.getBdedQuantSymbolLists()[i]) {
          Value value = (Value) inner.lookup(variable);
          bindings.add(roles.bind(variable.getName().toString(), value, ranges.get(i)));
        }
      }
      instances.add(new Instance(bindings, of(tool, quantifier.getArgs()[0], inner)));
    }
    return instances;
  }

  /// The identifiers that this formula uses, directly or through definitions. The variables in the
  /// subscript of `[A]_v` do not count.
  Set<String> identifiers() {
    return identifiers(node);
  }

  private Set<String> identifiers(SemanticNode root) {
    Set<SymbolNode> symbols = new HashSet<>();
    collect(root, symbols);
    Set<String> names = new TreeSet<>();
    symbols.forEach(symbol -> names.add(symbol.getName().toString()));
    return names;
  }

  private void collect(SemanticNode part, Set<SymbolNode> symbols) {
    if (part instanceof OpApplNode applied) {
      SymbolNode symbol = applied.getOperator();
      if (BuiltInOPs.getOpCode(symbol.getName()) == ToolGlobals.OPCODE_sa) {
        collect(applied.getArgs()[0], symbols);
        return;
      }
      // TLC has replaced a constant definition by its value, and some others by their substitutes.
      Object meaning = tool.lookup(symbol) instanceof OpDefNode used ? used : symbol;
      if (symbols.add(symbol) && meaning instanceof OpDefNode definition) {
        collect(definition.getBody(), symbols);
      }
    }
    if (part != null && part.getChildren() != null) {
      Arrays.stream(part.getChildren()).forEach(child -> collect(child, symbols));
    }
  }

  private OpApplNode applied() {
    return (OpApplNode) node;
  }
}
