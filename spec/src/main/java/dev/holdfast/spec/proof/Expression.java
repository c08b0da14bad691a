package dev.holdfast.spec.proof;

import dev.holdfast.spec.CheckException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SymbolNode;
import tla2sany.st.Location;

/// A node of SANY's tree, with the meanings of the names in it.
///
/// As in TLA+, a call of a definition stands for its body with the *expressions* of the arguments.
/// So with `Next(v) == v'`, the call `Next(x)` means `x'`, and not the current value of `x`.
///
/// @param bindings by the node that declares the name
/// @param callers the definitions that were unfolded on the way to this node
record Expression(
    SemanticNode node,
    Definitions definitions,
    Map<SemanticNode, Binding> bindings,
    List<OpDefNode> callers) {

  /// @param replacements what the configuration puts in the place of a definition or a constant
  /// @param ownModules all but TLC's standard modules. The definitions of those are only
  ///   placeholders for Java code, and must not be unfolded
  record Definitions(Map<SymbolNode, OpDefNode> replacements, Set<String> ownModules) {}

  sealed interface Binding {}

  /// The argument for a parameter of a definition.
  record Argument(Expression expression) implements Binding {}

  /// The value of a bound variable.
  record Bound(Value value) implements Binding {}

  /// The value of `@`, and the state in which it was found.
  record OldValue(Value value, Map<String, Value> state) implements Binding {}

  Expression at(SemanticNode other) {
    return new Expression(other, definitions, bindings, callers);
  }

  Expression with(SemanticNode name, Binding binding) {
    Map<SemanticNode, Binding> more = new HashMap<>(bindings);
    more.put(name, binding);
    return new Expression(node, definitions, more, callers);
  }

  Optional<SymbolNode> symbol() {
    return node instanceof OpApplNode call ? Optional.of(call.getOperator()) : Optional.empty();
  }

  /// The operator of an [#unfolded] expression, such as `\in`; empty if it is no call of one.
  String operator() {
    return symbol().filter(OpDefNode.class::isInstance).map(Expression::name).orElse("");
  }

  boolean isConjunction() {
    return operator().equals("$ConjList") || operator().equals("\\land");
  }

  boolean isDisjunction() {
    return operator().equals("$DisjList") || operator().equals("\\lor");
  }

  /// The name of the variable that this expression consists of.
  Optional<String> variable() {
    return symbol()
        .filter(it -> it.getKind() == ASTConstants.VariableDeclKind)
        .map(Expression::name);
  }

  List<Expression> arguments() {
    return Stream.of(((OpApplNode) node).getArgs()).map(this::at).toList();
  }

  Expression argument(int index) {
    return arguments().get(index);
  }

  /// The conjuncts of this expression, also those in the definitions that it calls.
  List<Expression> conjuncts() {
    Expression whole = unfolded();
    return whole.isConjunction()
        ? whole.arguments().stream().flatMap(part -> part.conjuncts().stream()).toList()
        : List.of(whole);
  }

  /// What this expression stands for, if it is a parameter, a `LET` or the call of a definition.
  Expression unfolded() {
    if (node instanceof LetInNode let) {
      return at(let.getBody()).unfolded();
    }
    if (!(node instanceof OpApplNode call)) {
      return this;
    }
    SymbolNode symbol = call.getOperator();
    if (bindings.get(symbol) instanceof Argument(Expression argument) && symbol.getArity() == 0) {
      return argument.unfolded();
    }
    if (definitions.replacements().containsKey(symbol)
        || (symbol instanceof OpDefNode definition && isOwn(definition))) {
      return body(symbol, arguments()).unfolded();
    }
    return this;
  }

  /// The body of a definition, or of its replacement.
  Expression body(SymbolNode symbol, List<Expression> arguments) {
    OpDefNode replacement = definitions.replacements().get(symbol);
    OpDefNode definition = replacement == null ? (OpDefNode) symbol : replacement;
    if (callers.contains(definition)) {
      throw refusal(name(definition) + " is recursive");
    }
    if (!isOwn(definition) || !definition.getSource().equals(definition)) {
      throw refusal(name(definition) + " comes from INSTANCE or from a standard module");
    }
    List<OpDefNode> deeper = new ArrayList<>(callers);
    deeper.add(definition);
    Expression body = new Expression(definition.getBody(), definitions, bindings, deeper);
    for (int i = 0; i < arguments.size(); i++) {
      body = body.with(definition.getParams()[i], new Argument(arguments.get(i)));
    }
    return body;
  }

  private boolean isOwn(OpDefNode definition) {
    return definition.getKind() == ASTConstants.UserDefinedOpKind
        && definitions.ownModules().contains(definition.getBody().getLocation().source());
  }

  /// Does work for this expression, and gives a refusal of it this expression's place.
  <T> T placing(Supplier<T> work) {
    try {
      return work.get();
    } catch (Unsupported cause) {
      throw refusal(cause.getMessage());
    }
  }

  CheckException refusal(String cause) {
    Location place = node.getLocation();
    return new CheckException(
        "%s.tla, line %d, column %d: The prover refuses this expression, because %s."
            .formatted(place.source(), place.beginLine(), place.beginColumn(), cause));
  }

  static String name(SymbolNode symbol) {
    return symbol.getName().toString();
  }
}
