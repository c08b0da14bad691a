package dev.holdfast.spec.proof;

import dev.holdfast.spec.proof.PathCondition.Premise;
import dev.holdfast.spec.proof.Value.FunctionValue;
import dev.holdfast.spec.proof.Value.RecordValue;
import dev.holdfast.spec.proof.Value.SetValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import tla2sany.semantic.AtNode;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.NumeralNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.StringNode;
import tla2sany.semantic.SymbolNode;

/// Translates the expressions of TLA+ into [values][Value].
///
/// The translation has the same meaning as the expression, with one exception. TLA+ does not say
/// what `f[x]` is outside the domain of `f`, while every term of SMT-LIB has a value of its sort.
/// Z3 would thus prove that `fence[n]` is an integer even if `n` is no name. So each application
/// reports the *condition* that its key is in the domain, and the proof has to show that too.
///
/// A condition may rely on its [PathCondition], from left to right as TLC evaluates. So `n \in
/// DOMAIN f /\ f[n] > 0` is accepted, and the same conjuncts in the other order are not.
///
/// The body of `{x \in S : ...}` or `[x \in S |-> ...]` is translated anew for each use. Its
/// conditions are reported only once, for an unknown member of `S`.
final class Translator {

  /// What users call the constructs that SANY has internal names for.
  private static final Map<String, String> REFUSED =
      Map.of(
          "$BoundedChoose", "CHOOSE",
          "$UnboundedChoose", "CHOOSE",
          "$Case", "CASE",
          "$UnboundedForall", "\\A without a set",
          "$UnboundedExists", "\\E without a set",
          "$RecursiveFcnSpec", "a recursive function",
          "$NonRecursiveFcnSpec", "a definition of the form f[x \\in S] == ...");

  private final Values values;
  private final Map<String, Value> constants;

  Translator(Values values, Map<String, Value> constants) {
    this.values = values;
    this.constants = constants;
  }

  /// The set of a quantifier or a constructor. With several variables, its members are tuples.
  ///
  /// @param body gives the inner expression for a member
  record Range(SetValue set, Function<Value, Expression> body) {}

  String formula(Expression e, Context context) {
    return e.placing(() -> value(e, context).term(Type.BOOLEAN));
  }

  SetValue set(Expression e, Context context) {
    return e.placing(() -> value(e, context).set());
  }

  Value value(Expression expression, Context context) {
    Expression e = expression.unfolded();
    return e.placing(() ->
        switch (e.node()) {
          case NumeralNode number when number.useVal() ->
              Value.integer(Integer.toString(number.val()));
          case StringNode text -> values.symbols().string(text.getRep().toString());
          case AtNode at -> oldValue(e.bindings().get(at.getExceptComponentRef()), context);
          case OpApplNode call when e.operator().isEmpty() -> named(e, call.getOperator(), context);
          case OpApplNode _ -> logic(e, context);
          default ->
              throw new Unsupported(
                  "it has no translation of INSTANCE, LAMBDA, labels, and numbers beyond 32 bits");
        });
  }

  Range range(Expression e, Context context) {
    OpApplNode node = (OpApplNode) e.node();
    List<FormalParamNode> names = new ArrayList<>();
    List<SetValue> sets = new ArrayList<>();
    for (int group = 0; group < node.getBdedQuantBounds().length; group++) {
      if (node.isBdedQuantATuple()[group]) {
        throw e.refusal("it binds a tuple of variables");
      }
      SetValue set = set(e.at(node.getBdedQuantBounds()[group]), context);
      for (FormalParamNode name : node.getBdedQuantSymbolLists()[group]) {
        names.add(name);
        sets.add(set);
      }
    }
    boolean isOne = names.size() == 1;
    return new Range(
        isOne ? sets.getFirst() : values.records(numbered(sets)),
        member -> {
          Expression body = e.argument(0);
          for (int i = 0; i < names.size(); i++) {
            Value part = isOne ? member : member.field(component(i + 1));
            body = body.with(names.get(i), new Expression.Bound(part));
          }
          return body;
        });
  }

  private Value named(Expression e, SymbolNode symbol, Context context) {
    String name = Expression.name(symbol);
    if (e.bindings().get(symbol) instanceof Expression.Bound(Value value)) {
      return value;
    }
    if (e.variable().isPresent()) {
      return context
          .variable(name)
          .orElseThrow(
              () -> new Unsupported("%s has no value yet where it is read".formatted(name)));
    }
    if (symbol instanceof FormalParamNode || !constants.containsKey(name)) {
      throw new Unsupported("it has no translation of operators as arguments, such as " + name);
    }
    return constants.get(name);
  }

  private static Value oldValue(Expression.Binding binding, Context context) {
    if (binding instanceof Expression.OldValue(Value value, Map<String, Value> state)
        && state.equals(context.state())) {
      return value;
    }
    throw new Unsupported("it has @ under a prime");
  }

  private Value logic(Expression e, Context context) {
    return switch (e.operator()) {
      case "TRUE" -> Value.bool(Smt.TRUE);
      case "FALSE" -> Value.bool(Smt.FALSE);
      case "$ConjList", "\\land" -> Value.bool(Smt.and(inTurn(e, context, part -> part)));
      case "$DisjList", "\\lor" -> Value.bool(Smt.or(inTurn(e, context, Smt::not)));
      case "=>" -> Value.bool(Smt.call("=>", inTurn(e, context, part -> part)));
      case "\\lnot" -> Value.bool(Smt.not(formula(e.argument(0), context)));
      case "\\equiv" -> Value.bool(Smt.call("=", terms(e, context, Type.BOOLEAN)));
      case "=" -> Value.bool(equal(e, context));
      case "/=" -> Value.bool(Smt.not(equal(e, context)));
      case "$BoundedForall" -> quantified(e, context, true);
      case "$BoundedExists" -> quantified(e, context, false);
      case "$IfThenElse" -> {
        String test = formula(e.argument(0), context);
        yield values.ifThenElse(
            test,
            value(e.argument(1), context.given(test)),
            value(e.argument(2), context.given(Smt.not(test))));
      }
      case "'" -> value(e.argument(0), context.primed());
      case "UNCHANGED" -> Value.bool(unchanged(e.argument(0), context));
      case "ENABLED" -> Value.bool(Actions.enabled(e.argument(0), context, this, values));
      default -> arithmetic(e, context);
    };
  }

  private Value arithmetic(Expression e, Context context) {
    return switch (e.operator()) {
      case "+", "-" -> Value.integer(Smt.call(e.operator(), terms(e, context, Type.INTEGER)));
      case "-." -> Value.integer(Smt.call("-", terms(e, context, Type.INTEGER)));
      case "<", ">" -> Value.bool(Smt.call(e.operator(), terms(e, context, Type.INTEGER)));
      case "\\leq" -> Value.bool(Smt.call("<=", terms(e, context, Type.INTEGER)));
      case "\\geq" -> Value.bool(Smt.call(">=", terms(e, context, Type.INTEGER)));
      case "Int" -> new SetValue(Type.INTEGER, _ -> Smt.TRUE);
      case "Nat" -> new SetValue(Type.INTEGER, x -> Smt.call("<=", "0", x.term(Type.INTEGER)));
      case ".." -> {
        List<String> ends = terms(e, context, Type.INTEGER);
        yield new SetValue(
            Type.INTEGER, x -> Smt.call("<=", ends.get(0), x.term(Type.INTEGER), ends.get(1)));
      }
      default -> sets(e, context);
    };
  }

  private Value sets(Expression e, Context context) {
    return switch (e.operator()) {
      case "BOOLEAN" -> new SetValue(Type.BOOLEAN, _ -> Smt.TRUE);
      case "\\in" -> Value.bool(member(e, context));
      case "\\notin" -> Value.bool(Smt.not(member(e, context)));
      case "\\subseteq" ->
          Value.bool(values.subset(set(e.argument(0), context), set(e.argument(1), context)));
      case "\\union" -> combined(e, context, Smt::or);
      case "\\intersect" -> combined(e, context, Smt::and);
      case "\\" -> combined(e, context, (inLeft, inRight) -> Smt.and(inLeft, Smt.not(inRight)));
      case "SUBSET" -> values.subsets(set(e.argument(0), context));
      case "$SetEnumerate" -> values.setOf(arguments(e, context));
      case "$SubsetOf" -> filtered(range(e, context), context);
      case "$SetOfAll" -> image(range(e, context), context);
      case "UNION" -> union(e.argument(0).unfolded(), context);
      default -> functions(e, context);
    };
  }

  private Value functions(Expression e, Context context) {
    return switch (e.operator()) {
      case "$FcnApply", "$RcdSelect" -> applied(e, context);
      case "DOMAIN" -> value(e.argument(0), context).function().domain();
      case "$FcnConstructor" -> {
        Range range = range(e, context);
        yield values.function(range.set(), bodyType(range, context), body(range, context));
      }
      case "$SetOfFcns" ->
          values.functions(set(e.argument(0), context), set(e.argument(1), context));
      case ":>" -> {
        List<Value> pair = arguments(e, context);
        yield values.function(
            values.setOf(pair.subList(0, 1)), pair.get(1).type(), _ -> pair.get(1));
      }
      case "@@" ->
          values.merged(
              value(e.argument(0), context).function(), value(e.argument(1), context).function());
      case "$Except" -> except(e, context);
      case "$Tuple" ->
          e.arguments().isEmpty()
              ? FunctionValue.empty(Type.NONE, Type.NONE)
              : new RecordValue(numbered(arguments(e, context)));
      case "$CartesianProd" ->
          values.records(numbered(e.arguments().stream().map(it -> set(it, context)).toList()));
      case "$RcdConstructor" -> new RecordValue(fields(e, it -> value(it, context)));
      case "$SetOfRcds" -> values.records(fields(e, it -> set(it, context)));
      default ->
          throw new Unsupported(
              "it has no translation of " + REFUSED.getOrDefault(e.operator(), e.operator()));
    };
  }

  /// Translates each operand with what is known if TLC gets to it.
  ///
  /// @param goesOn gives the formula under which TLC goes on after an operand
  private List<String> inTurn(Expression e, Context context, UnaryOperator<String> goesOn) {
    List<String> parts = new ArrayList<>();
    Context known = context;
    for (Expression operand : e.arguments()) {
      parts.add(formula(operand, known));
      known = known.given(goesOn.apply(parts.getLast()));
    }
    return parts;
  }

  private List<Value> arguments(Expression e, Context context) {
    return e.arguments().stream().map(argument -> value(argument, context)).toList();
  }

  private List<String> terms(Expression e, Context context, Type.Basic type) {
    return arguments(e, context).stream().map(value -> value.term(type)).toList();
  }

  private String equal(Expression e, Context context) {
    return values.equal(value(e.argument(0), context), value(e.argument(1), context));
  }

  String unchanged(Expression e, Context context) {
    return e.placing(() -> values.equal(value(e, context), value(e, context.primed())));
  }

  private String member(Expression e, Context context) {
    return values.member(value(e.argument(0), context), set(e.argument(1), context));
  }

  private SetValue combined(Expression e, Context context, BinaryOperator<String> rule) {
    return values.combined(set(e.argument(0), context), set(e.argument(1), context), rule);
  }

  private Value quantified(Expression e, Context context, boolean isForAll) {
    Range range = range(e, context);
    Optional<Values.Member> member = values.anyMember(range.set());
    if (member.isEmpty()) {
      return Value.bool(isForAll ? Smt.TRUE : Smt.FALSE);
    }
    Premise premise = member.get().premise();
    String body = formula(range.body().apply(member.get().value()), context.given(premise));
    return Value.bool(isForAll ? premise.always(body) : premise.sometimes(body));
  }

  /// Returns the type of the body of a constructor, and reports the conditions of that body.
  private Type bodyType(Range range, Context context) {
    return values
        .anyMember(range.set())
        .map(x -> value(range.body().apply(x.value()), context.given(x.premise())).type())
        .orElse(Type.NONE);
  }

  private Function<Value, Value> body(Range range, Context context) {
    return member -> value(range.body().apply(member), context.silent());
  }

  /// `{x \in S : test}`.
  private SetValue filtered(Range range, Context context) {
    if (bodyType(range, context) instanceof Type.None) {
      return range.set();
    }
    Function<Value, Value> test = body(range, context);
    return new SetValue(
        range.set().element(),
        x -> Smt.and(values.member(x, range.set()), test.apply(x).term(Type.BOOLEAN)));
  }

  /// `{body : x \in S}`.
  private SetValue image(Range range, Context context) {
    Function<Value, Value> body = body(range, context);
    return new SetValue(
        bodyType(range, context),
        y -> values.exists(range.set(), x -> values.equal(y, body.apply(x))));
  }

  /// `UNION {body : x \in S}`. Any other `UNION` would need a quantifier over sets.
  private SetValue union(Expression sets, Context context) {
    if (!sets.operator().equals("$SetOfAll")) {
      throw new Unsupported("it translates UNION only in the form UNION {... : x \\in S}");
    }
    Range range = range(sets, context);
    Function<Value, Value> body = body(range, context);
    Type.SetOf type = (Type.SetOf) new Type.SetOf(Type.NONE).join(bodyType(range, context));
    return new SetValue(
        type.element(),
        y -> values.exists(range.set(), x -> values.member(y, body.apply(x).set())));
  }

  /// `f[key]` or `r.field`.
  private Value applied(Expression e, Context context) {
    Value whole = value(e.argument(0), context);
    if (whole instanceof RecordValue) {
      return whole.field(fieldName(e.argument(1)));
    }
    Value key = value(e.argument(1), context);
    context.require(e, values.member(key, whole.function().domain()));
    return whole.apply(key);
  }

  /// Each clause of `EXCEPT` changes the result of the clause before it.
  private Value except(Expression e, Context context) {
    Value result = value(e.argument(0), context);
    for (Expression clause : e.arguments().subList(1, e.arguments().size())) {
      result = changed(result, clause.argument(0).arguments(), clause, context);
    }
    return result;
  }

  /// `old`, with the value of the clause at the end of a sequence of keys.
  private Value changed(Value old, List<Expression> keys, Expression clause, Context context) {
    if (keys.isEmpty()) {
      Expression.OldValue at = new Expression.OldValue(old, context.state());
      return value(clause.argument(1).with(clause.node(), at), context);
    }
    List<Expression> inner = keys.subList(1, keys.size());
    if (old instanceof RecordValue(Map<String, Value> fields)) {
      String name = fieldName(keys.getFirst());
      Map<String, Value> changed = new TreeMap<>(fields);
      changed.put(name, changed(old.field(name), inner, clause, context));
      return new RecordValue(changed);
    }
    Value key = value(keys.getFirst(), context);
    Context inDomain = context.given(values.member(key, old.function().domain()));
    return values.except(old.function(), key, changed(old.apply(key), inner, clause, inDomain));
  }

  private static <T> Map<String, T> fields(Expression e, Function<Expression, T> content) {
    Map<String, T> fields = new TreeMap<>();
    for (Expression pair : e.arguments()) {
      fields.put(fieldName(pair.argument(0)), content.apply(pair.argument(1)));
    }
    return fields;
  }

  private static <T> Map<String, T> numbered(List<T> components) {
    Map<String, T> fields = new TreeMap<>();
    components.forEach(content -> fields.put(component(fields.size() + 1), content));
    return fields;
  }

  private static String fieldName(Expression key) {
    return switch (key.unfolded().node()) {
      case StringNode name -> "." + name.getRep();
      case NumeralNode number when number.useVal() -> component(number.val());
      default -> throw new Unsupported("it computes which part of a record or a tuple it takes");
    };
  }

  private static String component(int number) {
    return "[" + number + "]";
  }
}
