package dev.holdfast.spec.conformance;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import tlc2.value.IValue;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.ModelValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;

/// Converts TLC's values to Java. TLC has several representations for a value (a function over 1..n
/// may be a tuple, a set an interval), so each method requests the one it needs.
final class TlcValues {

  private TlcValues() {}

  static int number(IValue value) {
    return ((IntValue) value).val;
  }

  static boolean truth(IValue value) {
    return ((BoolValue) value).val;
  }

  /// A string, or the name of a model value.
  static String name(IValue value) {
    return switch (value) {
      case StringValue string -> string.val.toString();
      case ModelValue model -> model.val.toString();
      default -> throw new IllegalArgumentException("not a name: " + value);
    };
  }

  /// An argument of an action, see [SpecCommand#arguments].
  static Object argument(IValue value) {
    return switch (value) {
      case IntValue number -> number.val;
      case BoolValue truth -> truth.val;
      case StringValue _ -> name(value);
      case ModelValue _ -> name(value);
      case Enumerable _ -> set(value, TlcValues::name);
      default -> function(value, TlcValues::name, TlcValues::number);
    };
  }

  /// Any value, in the form that [Counterpart] describes.
  static Object plain(IValue value) {
    return switch (value) {
      case IntValue number -> number.val;
      case BoolValue truth -> truth.val;
      case StringValue _, ModelValue _ -> name(value);
      case Enumerable _ ->
          Arrays.stream(members(value)).map(TlcValues::plain).collect(Collectors.toSet());
      default -> {
        FcnRcdValue pairs = (FcnRcdValue) ((Value) value).toFcnRcd();
        Value[] domain = pairs.getDomainAsValues();
        Map<Object, Object> function = new HashMap<>();
        for (int i = 0; i < domain.length; i++) {
          function.put(plain(domain[i]), plain(pairs.values[i]));
        }
        yield function;
      }
    };
  }

  static IValue field(IValue record, String name) {
    RecordValue fields = (RecordValue) ((Value) record).toRcd();
    for (int i = 0; i < fields.names.length; i++) {
      if (fields.names[i].toString().equals(name)) {
        return fields.values[i];
      }
    }
    throw new IllegalArgumentException("no field %s in %s".formatted(name, record));
  }

  static Value[] sequence(IValue value) {
    return ((TupleValue) ((Value) value).toTuple()).elems;
  }

  static <T extends Comparable<T>> SortedSet<T> set(IValue value, Function<IValue, T> element) {
    SortedSet<T> elements = new TreeSet<>();
    for (Value member : members(value)) {
      elements.add(element.apply(member));
    }
    return elements;
  }

  static Value[] members(IValue value) {
    SetEnumValue set = (SetEnumValue) ((Value) value).toSetEnum();
    Value[] members = new Value[set.elems.size()];
    for (int i = 0; i < members.length; i++) {
      members[i] = set.elems.elementAt(i);
    }
    return members;
  }

  static <K extends Comparable<K>, V> SortedMap<K, V> function(
      IValue value, Function<IValue, K> key, Function<IValue, V> result) {
    SortedMap<K, V> function = new TreeMap<>();
    FcnRcdValue pairs = (FcnRcdValue) ((Value) value).toFcnRcd();
    Value[] domain = pairs.getDomainAsValues();
    for (int i = 0; i < domain.length; i++) {
      function.put(key.apply(domain[i]), result.apply(pairs.values[i]));
    }
    return function;
  }
}
