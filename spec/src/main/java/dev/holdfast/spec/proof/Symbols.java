package dev.holdfast.spec.proof;

import dev.holdfast.spec.proof.Value.FunctionValue;
import dev.holdfast.spec.proof.Value.RecordValue;
import dev.holdfast.spec.proof.Value.Scalar;
import dev.holdfast.spec.proof.Value.SetValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/// Makes unknown values, and keeps the declarations that Z3 needs for them.
///
/// An unknown value consists of one symbol for each scalar in its type, whose arguments are the
/// keys on the way to that scalar. A function from names to sets of addresses has two symbols: one
/// says whether a name is in the domain, and one says whether the set at a name has an address.
/// Every value of the type, finite or not, is one choice of these symbols.
///
/// Each symbol has a new name, so a quantifier never captures a variable of another one.
final class Symbols {

  private final StringBuilder declarations = new StringBuilder();
  private final Map<String, Integer> strings = new HashMap<>();
  private int count;

  /// Makes a symbol, and returns the way to apply it to arguments.
  private interface Maker {
    Function<List<String>, String> symbol(List<String> argumentSorts, String sort);
  }

  /// An unknown value, and the binders with which a quantifier has to introduce it.
  record Unknown(Value value, List<String> binders) {}

  String declarations() {
    return declarations.toString();
  }

  /// A new type, about whose values nothing is known.
  Type.Basic newType(String description) {
    String sort = newName();
    String anyTerm = newName();
    declarations.append("(declare-sort %s 0)\n".formatted(sort));
    declarations.append("(declare-const %s %s)\n".formatted(anyTerm, sort));
    return new Type.Basic(description, sort, anyTerm);
  }

  Value string(String text) {
    strings.putIfAbsent(text, strings.size());
    return new Scalar(Type.STRING, strings.get(text).toString());
  }

  /// An unknown value that is the same in all formulas.
  Value declared(Type type) {
    Maker functions =
        (argumentSorts, sort) -> {
          String name = newName();
          declarations.append(
              "(declare-fun %s (%s) %s)\n".formatted(name, String.join(" ", argumentSorts), sort));
          return arguments -> Smt.call(name, arguments);
        };
    return family(type, List.of(), functions).apply(List.of());
  }

  /// An unknown value for a quantifier. SMT-LIB cannot quantify over functions, so it has arrays.
  /// They are nested, because only Z3 knows arrays with several keys.
  Unknown bound(Type type) {
    List<String> binders = new ArrayList<>();
    Maker arrays =
        (argumentSorts, sort) -> {
          String name = newName();
          if (argumentSorts.isEmpty()) {
            binders.add(Smt.call(name, sort));
            return _ -> name;
          }
          String array = sort;
          for (String key : argumentSorts.reversed()) {
            array = Smt.call("Array", key, array);
          }
          binders.add(Smt.call(name, array));
          return keys -> keys.stream().reduce(name, (outer, key) -> Smt.call("select", outer, key));
        };
    Value value = family(type, List.of(), arrays).apply(List.of());
    return new Unknown(value, binders);
  }

  /// One unknown value of a type for each choice of keys with these sorts.
  private static Function<List<String>, Value> family(Type type, List<String> sorts, Maker maker) {
    return switch (type) {
      case Type.Basic basic ->
          maker.symbol(sorts, basic.sort()).andThen(it -> new Scalar(basic, it));
      case Type.SetOf(Type.None none) -> _ -> SetValue.empty(none);
      case Type.SetOf(Type element) -> {
        var has = maker.symbol(joined(sorts, element.sorts()), Type.BOOLEAN.sort());
        yield keys -> new SetValue(element, x -> has.apply(joined(keys, x.terms())));
      }
      case Type.FunctionOf(Type.None none, Type range) -> _ -> FunctionValue.empty(none, range);
      case Type.FunctionOf(Type key, Type range) -> {
        var domain = family(new Type.SetOf(key), sorts, maker);
        var values = family(range, joined(sorts, key.sorts()), maker);
        yield keys ->
            new FunctionValue(
                domain.apply(keys).set(), range, x -> values.apply(joined(keys, x.terms())));
      }
      case Type.RecordOf(Map<String, Type> types) -> {
        var fields = Value.mapped(types, (_, field) -> family(field, sorts, maker));
        yield keys -> new RecordValue(Value.mapped(fields, (_, field) -> field.apply(keys)));
      }
      case Type.None() -> throw new Unsupported("it takes a value from a set that is always empty");
    };
  }

  private String newName() {
    return "s" + count++;
  }

  private static List<String> joined(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
