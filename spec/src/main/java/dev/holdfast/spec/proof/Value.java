package dev.holdfast.spec.proof;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// A value of TLA+ that can depend on unknown constants and variables.
///
/// Only a scalar is a term of SMT-LIB. A set is its test of membership, and a function is its
/// domain with a rule, so no value needs a size. For example, `1..MaxPlan` turns a term `x` into
/// the formula `(<= 1 x MaxPlan)`.
sealed interface Value {

  Type type();

  record Scalar(Type.Basic type, String term) implements Value {}

  /// @param has gives the formula that a value is a member. Call it through [Values#member], which
  ///   checks the type
  record SetValue(Type element, Function<Value, String> has) implements Value {
    static SetValue empty(Type element) {
      return new SetValue(element, _ -> Smt.FALSE);
    }

    @Override
    public Type type() {
      return new Type.SetOf(element);
    }
  }

  /// @param at gives the value at a key. Outside the domain the result means nothing, so a caller
  ///   must test the domain too
  record FunctionValue(SetValue domain, Type range, UnaryOperator<Value> at) implements Value {
    static FunctionValue empty(Type key, Type range) {
      return new FunctionValue(SetValue.empty(key), range, _ -> any(range));
    }

    @Override
    public Type type() {
      return new Type.FunctionOf(domain.element(), range);
    }
  }

  /// A record or a tuple.
  record RecordValue(Map<String, Value> fields) implements Value {
    @Override
    public Type type() {
      return new Type.RecordOf(mapped(fields, (_, value) -> value.type()));
    }
  }

  static Value bool(String formula) {
    return new Scalar(Type.BOOLEAN, formula);
  }

  static Value integer(String term) {
    return new Scalar(Type.INTEGER, term);
  }

  /// The fields with other contents, sorted by their names.
  static <A, B> Map<String, B> mapped(Map<String, A> fields, BiFunction<String, A, B> change) {
    Map<String, B> changed = new TreeMap<>();
    fields.forEach((field, content) -> changed.put(field, change.apply(field, content)));
    return changed;
  }

  private static Value any(Type type) {
    return switch (type) {
      case Type.Basic basic -> new Scalar(basic, basic.anyTerm());
      case Type.SetOf(Type element) -> SetValue.empty(element);
      case Type.FunctionOf(Type key, Type value) -> FunctionValue.empty(key, value);
      case Type.RecordOf(Map<String, Type> fields) ->
          new RecordValue(mapped(fields, (_, field) -> any(field)));
      case Type.None() -> throw new Unsupported("it applies a function that is always empty");
    };
  }

  /// The same value with a type that [Type#join] has returned for its own.
  default Value as(Type wider) {
    if (type().equals(wider)) {
      return this;
    }
    return switch (wider) {
      case Type.SetOf(Type element) -> new SetValue(element, set().has());
      case Type.FunctionOf(Type key, Type range) ->
          function().domain().element() instanceof Type.None
              ? FunctionValue.empty(key, range)
              : new FunctionValue(function().domain(), range, x -> function().apply(x).as(range));
      case Type.RecordOf(Map<String, Type> types) ->
          new RecordValue(mapped(types, (field, type) -> field(field).as(type)));
      case Type.Basic _, Type.None _ -> throw expected(wider.text());
    };
  }

  /// The value of this function at a key. See [FunctionValue#at].
  default Value apply(Value key) {
    FunctionValue function = function();
    Type keys = function.domain().element();
    return function.at().apply(key.as(keys.join(key.type())));
  }

  default Value field(String name) {
    if (this instanceof RecordValue(Map<String, Value> fields) && fields.containsKey(name)) {
      return fields.get(name);
    }
    throw expected("record with " + name);
  }

  /// The terms of a key, in the order of [Type#sorts].
  default List<String> terms() {
    return switch (this) {
      case Scalar scalar -> List.of(scalar.term());
      case RecordValue(Map<String, Value> fields) ->
          fields.values().stream().flatMap(field -> field.terms().stream()).toList();
      case SetValue _, FunctionValue _ -> throw expected("scalar or record");
    };
  }

  default String term(Type.Basic expected) {
    if (this instanceof Scalar(Type.Basic type, String term) && type.equals(expected)) {
      return term;
    }
    throw expected(expected.text());
  }

  default SetValue set() {
    if (this instanceof SetValue set) {
      return set;
    }
    throw expected("set");
  }

  default FunctionValue function() {
    if (this instanceof FunctionValue function) {
      return function;
    }
    throw expected("function");
  }

  private Unsupported expected(String kind) {
    return new Unsupported("it needs the type '%s', and has '%s'".formatted(kind, type().text()));
  }
}
