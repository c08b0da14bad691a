package dev.holdfast.spec.proof;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The type of a [Value].
///
/// TLA+ has no types, and leaves open whether `1 = "a"` is true. The translation therefore compares
/// only values of one type, and refuses everything else. Each constant set has a type of its own,
/// so the proof assumes neither that two such sets overlap nor that they are disjoint.
sealed interface Type {

  Basic BOOLEAN = new Basic("Boolean", "Bool", Smt.FALSE);
  Basic INTEGER = new Basic("integer", "Int", "0");

  /// Strings are only compared for equality, so each one is represented by a number.
  Basic STRING = new Basic("string", "Int", "0");

  Type NONE = new None();

  /// @param sort its name in SMT-LIB
  /// @param anyTerm some term of that sort
  record Basic(String name, String sort, String anyTerm) implements Type {}

  record SetOf(Type element) implements Type {}

  record FunctionOf(Type key, Type value) implements Type {}

  /// A record or a tuple. The fields have names such as `.plan` and `[1]`.
  record RecordOf(Map<String, Type> fields) implements Type {}

  /// The type of the elements of `{}`, and of the keys and values of `<<>>`. No value has it.
  record None() implements Type {}

  /// The type that has the values of this type and of `other`. The two may differ only where one of
  /// them is [#NONE].
  default Type join(Type other) {
    if (equals(other) || other instanceof None) {
      return this;
    }
    if (this instanceof None) {
      return other;
    }
    if (this instanceof SetOf a && other instanceof SetOf b) {
      return new SetOf(a.element().join(b.element()));
    }
    if (this instanceof FunctionOf a && other instanceof FunctionOf b) {
      return new FunctionOf(a.key().join(b.key()), a.value().join(b.value()));
    }
    if (this instanceof RecordOf a
        && other instanceof RecordOf b
        && a.fields().keySet().equals(b.fields().keySet())) {
      Map<String, Type> fields = new TreeMap<>(a.fields());
      fields.replaceAll((field, type) -> type.join(b.fields().get(field)));
      return new RecordOf(fields);
    }
    throw new Unsupported("it mixes the types '%s' and '%s'".formatted(text(), other.text()));
  }

  /// Whether such values can be the keys of a function, or the members of an unknown set. Sets and
  /// functions cannot: equal ones can have different terms, which Z3 would take for different keys.
  default boolean isKey() {
    return this instanceof Basic
        || (this instanceof RecordOf(Map<String, Type> fields)
            && fields.values().stream().allMatch(Type::isKey));
  }

  /// The sorts of the terms that make up a key.
  default List<String> sorts() {
    return switch (this) {
      case Basic basic -> List.of(basic.sort());
      case RecordOf(Map<String, Type> fields) ->
          fields.values().stream().flatMap(field -> field.sorts().stream()).toList();
      case SetOf _, FunctionOf _, None _ ->
          throw new Unsupported("it needs an unknown set that contains a '%s'".formatted(text()));
    };
  }

  default String text() {
    return switch (this) {
      case Basic basic -> basic.name();
      case SetOf(Type element) -> "set of " + element.text();
      case FunctionOf(Type key, Type value) ->
          "function from %s to %s".formatted(key.text(), value.text());
      case RecordOf(Map<String, Type> fields) ->
          fields.entrySet().stream()
              .map(field -> field.getKey() + ": " + field.getValue().text())
              .collect(Collectors.joining(", ", "record (", ")"));
      case None() -> "nothing";
    };
  }
}
