package dev.holdfast.spec.proof;

import dev.holdfast.spec.proof.PathCondition.Premise;
import dev.holdfast.spec.proof.Value.FunctionValue;
import dev.holdfast.spec.proof.Value.RecordValue;
import dev.holdfast.spec.proof.Value.Scalar;
import dev.holdfast.spec.proof.Value.SetValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/// The operations of TLA+ on values. Each one checks the types of its operands, and none lets its
/// result depend on what a function has outside its domain.
record Values(Symbols symbols) {

  /// An unknown member of a set.
  record Member(Value value, Premise premise) {}

  /// Returns nothing if the set has no element type, because such a set is always empty.
  Optional<Member> anyMember(SetValue set) {
    if (set.element() instanceof Type.None) {
      return Optional.empty();
    }
    Symbols.Unknown x = symbols.bound(set.element());
    return Optional.of(new Member(x.value(), new Premise(x.binders(), member(x.value(), set))));
  }

  String forAll(SetValue set, Function<Value, String> test) {
    return anyMember(set).map(x -> x.premise().always(test.apply(x.value()))).orElse(Smt.TRUE);
  }

  String exists(SetValue set, Function<Value, String> test) {
    return anyMember(set).map(x -> x.premise().sometimes(test.apply(x.value()))).orElse(Smt.FALSE);
  }

  String member(Value x, SetValue set) {
    return set.has().apply(x.as(x.type().join(set.element())));
  }

  String subset(SetValue part, SetValue whole) {
    return forAll(part, x -> member(x, whole));
  }

  /// Sets are equal if they have the same members. Functions are equal if they have the same
  /// domain, and the same values in it.
  String equal(Value one, Value other) {
    Type type = one.type().join(other.type());
    Value b = other.as(type);
    return switch (one.as(type)) {
      case Scalar a -> Smt.call("=", a.term(), b.term(a.type()));
      case SetValue a ->
          forAll(
              new SetValue(a.element(), _ -> Smt.TRUE),
              x -> Smt.call("=", member(x, a), member(x, b.set())));
      case FunctionValue a ->
          Smt.and(
              equal(a.domain(), b.function().domain()),
              forAll(a.domain(), key -> equal(a.apply(key), b.apply(key))));
      case RecordValue(Map<String, Value> fields) ->
          all(Value.mapped(fields, (name, field) -> equal(field, b.field(name))));
    };
  }

  Value ifThenElse(String test, Value then, Value otherwise) {
    Type type = then.type().join(otherwise.type());
    Value b = otherwise.as(type);
    return switch (then.as(type)) {
      case Scalar a -> new Scalar(a.type(), Smt.call("ite", test, a.term(), b.term(a.type())));
      case SetValue a -> combined(a, b.set(), (inA, inB) -> Smt.call("ite", test, inA, inB));
      case FunctionValue a ->
          new FunctionValue(
              ifThenElse(test, a.domain(), b.function().domain()).set(),
              a.range(),
              key -> ifThenElse(test, a.apply(key), b.apply(key)));
      case RecordValue(Map<String, Value> fields) ->
          new RecordValue(
              Value.mapped(fields, (name, field) -> ifThenElse(test, field, b.field(name))));
    };
  }

  /// A union, an intersection or a difference.
  ///
  /// @param rule gives the membership from those in the two sets
  SetValue combined(SetValue a, SetValue b, BinaryOperator<String> rule) {
    return new SetValue(a.element().join(b.element()), x -> rule.apply(member(x, a), member(x, b)));
  }

  /// `{a, b, c}`.
  SetValue setOf(List<Value> members) {
    return new SetValue(
        members.stream().map(Value::type).reduce(Type.NONE, Type::join),
        x -> Smt.or(members.stream().map(member -> equal(x, member)).toList()));
  }

  /// `SUBSET whole`.
  SetValue subsets(SetValue whole) {
    return new SetValue(whole.type(), x -> subset(x.set(), whole));
  }

  /// `[from -> to]`.
  SetValue functions(SetValue from, SetValue to) {
    if (to.element() instanceof Type.None) {
      throw new Unsupported("it has functions into a set that is always empty");
    }
    return new SetValue(
        new Type.FunctionOf(keyType(from), to.element()),
        f ->
            Smt.and(
                equal(f.function().domain(), from), forAll(from, key -> member(f.apply(key), to))));
  }

  /// `[a : A, b : B]` or `A \X B`.
  SetValue records(Map<String, SetValue> fields) {
    if (fields.values().stream().anyMatch(set -> set.element() instanceof Type.None)) {
      return SetValue.empty(Type.NONE);
    }
    return new SetValue(
        new Type.RecordOf(Value.mapped(fields, (_, set) -> set.element())),
        x -> all(Value.mapped(fields, (name, set) -> member(x.field(name), set))));
  }

  /// The function with this domain, whose results have the type `range` or a narrower one.
  FunctionValue function(SetValue domain, Type range, Function<Value, Value> rule) {
    return keyType(domain) instanceof Type.None
        ? FunctionValue.empty(Type.NONE, range)
        : new FunctionValue(domain, range, key -> rule.apply(key).as(range));
  }

  /// `first @@ second`.
  FunctionValue merged(FunctionValue first, FunctionValue second) {
    Type type = first.type().join(second.type());
    FunctionValue a = first.as(type).function();
    FunctionValue b = second.as(type).function();
    return function(
        combined(a.domain(), b.domain(), Smt::or),
        a.range(),
        key -> ifThenElse(member(key, a.domain()), a.apply(key), b.apply(key)));
  }

  /// `[f EXCEPT ![key] = value]`. The domain stays, so a key outside it changes nothing.
  FunctionValue except(FunctionValue f, Value key, Value value) {
    return function(
        f.domain(),
        f.range().join(value.type()),
        x -> ifThenElse(equal(x, key), value, f.apply(x)));
  }

  private static Type keyType(SetValue domain) {
    Type key = domain.element();
    if (!(key instanceof Type.None || key.isKey())) {
      throw new Unsupported("it has a function with keys of the type '%s'".formatted(key.text()));
    }
    return key;
  }

  private static String all(Map<String, String> formulas) {
    return Smt.and(List.copyOf(formulas.values()));
  }
}
