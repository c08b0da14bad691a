package dev.holdfast.spec.proof;

import dev.holdfast.spec.proof.Type.FunctionOf;
import dev.holdfast.spec.proof.Type.RecordOf;
import dev.holdfast.spec.proof.Type.SetOf;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes random expressions of TLA+ with all constructs that the prover accepts. Their values are
/// small, so that equal values, empty sets and keys outside a domain are frequent.
final class RandomFormulas {

  /// The definitions that the expressions call. They need the constants `Names` and `Max`.
  static final String HELPERS =
      """
      After(x) == x'
      Same(x) == x
      Both(x, y) == x /\\ y
      """;

  private static final Type NUMBER = Type.INTEGER;
  private static final Type NAME = new Type.Basic("name", "", "");
  private static final Type NUMBERS = new SetOf(NUMBER);
  private static final Type PAIR = record("[1]", NUMBER, "[2]", Type.STRING);

  static final Map<String, Type> VARIABLES =
      new TreeMap<>(
          Map.of(
              "number",
              NUMBER,
              "flag",
              Type.BOOLEAN,
              "numbers",
              NUMBERS,
              "pairs",
              new SetOf(PAIR),
              "partial",
              new FunctionOf(NUMBER, NUMBER),
              "byName",
              new FunctionOf(NAME, NUMBERS),
              "nested",
              new FunctionOf(NUMBER, new FunctionOf(Type.STRING, NUMBER)),
              "record",
              record(".a", NUMBER, ".b", NUMBERS)));

  private static final List<Type> KEYS = List.of(NUMBER, NUMBER, Type.STRING, PAIR);
  private static final List<Type> TYPES =
      Stream.concat(VARIABLES.values().stream(), Stream.of(NUMBERS, new SetOf(NAME), PAIR))
          .toList();

  private record Name(String text, Type type) {}

  private final Random random;
  private final List<Name> inScope = new ArrayList<>();
  private boolean mayPrime = true;
  private int names;

  RandomFormulas(long seed) {
    random = new Random(seed);
  }

  /// A set that contains all values of a type.
  static String universe(Type type) {
    return switch (type) {
      case SetOf(Type element) -> "SUBSET (%s)".formatted(universe(element));
      case FunctionOf(Type key, Type value) ->
          "[%s -> %s]".formatted(universe(key), universe(value));
      case RecordOf it when it.equals(PAIR) -> "Int \\X {\"\"}";
      case RecordOf _ -> "[a : Int, b : SUBSET Int]";
      case Type.Basic it when it.equals(NAME) -> "Names";
      case Type.Basic it when it.equals(NUMBER) -> "Int";
      case Type.Basic it when it.equals(Type.STRING) -> "{\"\"}";
      case Type.Basic _, Type.None _ -> "BOOLEAN";
    };
  }

  /// A value without variables.
  String literal(Type type) {
    return switch (type) {
      case SetOf(Type element) when element.equals(NAME) -> pick("Names", "{}");
      case SetOf(Type element) -> "{" + some(0, ", ", () -> literal(element)) + "}";
      case FunctionOf(Type key, Type value) when key.equals(NAME) ->
          "[%s \\in Names |-> %s]".formatted(newName(), literal(value));
      case FunctionOf(Type key, Type value) ->
          "(" + some(1, " @@ ", () -> "%s :> %s".formatted(literal(key), literal(value))) + ")";
      case RecordOf it when it.equals(PAIR) ->
          "<<%s, %s>>".formatted(literal(NUMBER), literal(Type.STRING));
      case RecordOf _ -> "[a |-> %s, b |-> %s]".formatted(literal(NUMBER), literal(NUMBERS));
      case Type.Basic it when it.equals(NUMBER) -> pick("0", "1", "1", "2", "Max");
      case Type.Basic it when it.equals(Type.STRING) -> pick("\"a\"", "\"b\"");
      case Type.Basic _, Type.None _ -> pick("TRUE", "FALSE");
    };
  }

  /// A predicate on the current and the next state.
  String formula() {
    return random.nextInt(6) == 0 ? "ENABLED " + action() : predicate(3);
  }

  /// An action that gives two variables a value in each of its branches, and then tests them.
  private String action() {
    mayPrime = false;
    String action =
        "(%s /\\ %s /\\ (%s) /\\ (number' \\in numbers' <=> %s))"
            .formatted(
                assignment("number", 2),
                assignment("numbers", 2),
                random.nextInt(3) == 0 ? assignment("number", 1) : "TRUE",
                predicate(1));
    mayPrime = true;
    return action;
  }

  private String assignment(String variable, int depth) {
    Type type = VARIABLES.get(variable);
    Supplier<String> inner = () -> assignment(variable, depth - 1);
    return switch (random.nextInt(depth == 0 ? 3 : 6)) {
      case 0 -> "(UNCHANGED <<%s>>)".formatted(variable);
      case 1 -> "(%s' = %s)".formatted(variable, of(type, 1));
      case 2 -> "(%s' \\in {%s})".formatted(variable, some(1, ", ", () -> of(type, 0)));
      case 3 -> "(%s \\/ %s)".formatted(inner.get(), inner.get());
      case 4 -> "(IF %s THEN %s ELSE %s)".formatted(predicate(1), inner.get(), inner.get());
      default -> bound("(\\E %s \\in %s : %s)", NUMBER, "(numbers \\cap 0..2)", inner);
    };
  }

  private String of(Type type, int depth) {
    if (depth <= 0) {
      return leaf(type);
    }
    return switch (random.nextInt(14)) {
      case 0 ->
          "(IF %s THEN %s ELSE %s)"
              .formatted(predicate(depth - 1), of(type, depth - 1), of(type, depth - 1));
      case 1 -> mayPrime ? primed(type, depth - 1) : "Same(%s)".formatted(of(type, depth - 1));
      case 2 -> bound("(LET %s == %s IN %s)", NUMBER, of(NUMBER, 0), () -> of(type, depth - 1));
      case 3 -> applied(type, depth - 1);
      default ->
          switch (type) {
            case SetOf(Type element) -> set(element, depth - 1);
            case FunctionOf it -> function(it, depth - 1);
            case RecordOf it when it.equals(PAIR) ->
                "<<%s, %s>>".formatted(of(NUMBER, depth - 1), leaf(Type.STRING));
            case RecordOf it ->
                "[%s EXCEPT !.a = @ + %s, !.b = @ \\cup %s]"
                    .formatted(of(it, depth - 1), leaf(NUMBER), of(NUMBERS, depth - 1));
            case Type.Basic it when it.equals(NUMBER) -> number(depth - 1);
            case Type.Basic it when it.equals(Type.BOOLEAN) -> predicate(depth - 1);
            case Type.Basic _, Type.None _ -> leaf(type);
          };
    };
  }

  private String leaf(Type type) {
    List<String> choices = new ArrayList<>(List.of(literal(type)));
    VARIABLES.forEach((variable, its) -> {
      if (its.equals(type)) {
        choices.addAll(List.of(variable, mayPrime ? variable + "'" : variable));
      }
    });
    inScope.stream()
        .filter(name -> name.type().equals(type))
        .forEach(name -> choices.addAll(List.of(name.text(), name.text(), name.text())));
    return pick(choices);
  }

  /// Names of the scope are hidden, because one of them may stand for a primed expression.
  private String primed(Type type, int depth) {
    List<Name> hidden = List.copyOf(inScope);
    inScope.clear();
    mayPrime = false;
    String text = pick("After(%s)", "((%s)')").replace("%s", of(type, depth));
    mayPrime = true;
    inScope.addAll(hidden);
    return text;
  }

  /// Half of the applications have no guard, so that their key can be outside the domain.
  private String applied(Type type, int depth) {
    Type key = pick(KEYS);
    String function =
        "("
            + function(new FunctionOf(key, type), depth)
            + " @@ "
            + literal(new FunctionOf(key, type))
            + ")";
    String at = leaf(key);
    return random.nextBoolean()
        ? "%s[%s]".formatted(function, at)
        : "(IF %2$s \\in DOMAIN %1$s THEN %1$s[%2$s] ELSE %3$s)"
            .formatted(function, at, leaf(type));
  }

  private String predicate(int depth) {
    Type type = pick(TYPES);
    Type key = pick(KEYS);
    int inner = depth - 1;
    return switch (random.nextInt(depth <= 0 ? 4 : 14)) {
      case 0 -> binary(of(NUMBER, inner), pick("<", "<=", ">", ">=", "="), of(NUMBER, inner));
      case 1 -> binary(of(key, inner), pick("\\in", "\\notin"), of(new SetOf(key), inner));
      case 2 -> binary(of(NUMBERS, inner), "\\subseteq", of(NUMBERS, inner));
      case 3, 4 -> binary(of(type, inner), pick("=", "#"), of(type, inner));
      case 5 -> "(~%s)".formatted(of(Type.BOOLEAN, inner));
      case 6 -> binary(predicate(inner), pick("/\\", "\\/", "=>", "<=>"), predicate(inner));
      case 7 -> "Both(%s, %s)".formatted(predicate(inner), predicate(inner));
      case 8, 9 -> quantified(key, of(new SetOf(key), inner), inner);
      case 10 -> quantified(type, collection(type), inner);
      case 11 -> binary(of(type, inner), "\\in", collection(type));
      case 12 -> binary(of(NUMBER, inner), "\\in", pick("Nat", "Int"));
      default ->
          mayPrime
              ? "(UNCHANGED <<%s, Max>>)".formatted(pick(List.copyOf(VARIABLES.keySet())))
              : predicate(inner);
    };
  }

  private String quantified(Type type, String set, int depth) {
    return bound("(" + pick("\\A", "\\E") + " %s \\in %s : %s)", type, set, () -> predicate(depth));
  }

  /// A small set of values of any type.
  private String collection(Type type) {
    return switch (type) {
      case SetOf _ -> "(SUBSET %s)".formatted(leaf(type));
      case FunctionOf(Type key, Type value) ->
          "[%s -> {%s, %s}]".formatted(leaf(new SetOf(key)), leaf(value), leaf(value));
      case RecordOf it when it.equals(PAIR) -> "(%s \\X {\"a\"})".formatted(leaf(NUMBERS));
      case RecordOf _ -> "[a : %s, b : SUBSET %s]".formatted(leaf(NUMBERS), leaf(NUMBERS));
      case Type.Basic it when it.equals(Type.BOOLEAN) -> "BOOLEAN";
      case Type.Basic _, Type.None _ -> leaf(new SetOf(type));
    };
  }

  private String number(int depth) {
    return switch (random.nextInt(5)) {
      case 0 -> "(-%s)".formatted(of(NUMBER, depth));
      case 1 -> "%s.a".formatted(of(VARIABLES.get("record"), depth));
      case 2 -> "%s[1]".formatted(of(PAIR, depth));
      default -> binary(of(NUMBER, depth), pick("+", "-"), of(NUMBER, depth));
    };
  }

  private String set(Type element, int depth) {
    Type type = new SetOf(element);
    if (element.equals(NAME)) {
      String name = newName();
      return "{%1$s \\in Names : %2$s \\in byName[%1$s]}".formatted(name, of(NUMBER, depth));
    }
    return switch (random.nextInt(8)) {
      case 0, 1 -> binary(of(type, depth), pick("\\cup", "\\cap", "\\"), of(type, depth));
      case 2 -> "{" + some(0, ", ", () -> of(element, depth)) + "}";
      case 3 -> bound("{%s \\in %s : %s}", element, of(type, depth), () -> predicate(depth));
      case 4 ->
          bound(
              "{Same(%3$s) : %1$s \\in %2$s}",
              NUMBER, of(NUMBERS, depth), () -> of(element, depth));
      case 5 ->
          bound(
              "(UNION {Same(%3$s) : %1$s \\in %2$s})",
              NUMBER, leaf(NUMBERS), () -> of(type, depth));
      case 6 -> "(DOMAIN %s)".formatted(of(new FunctionOf(element, NUMBER), depth));
      default ->
          element.equals(NUMBER) ? binary(of(NUMBER, depth), "..", leaf(NUMBER)) : leaf(type);
    };
  }

  private String function(FunctionOf type, int depth) {
    if (type.key().equals(NAME)) {
      String name = newName();
      return "[%1$s \\in %2$s |-> byName[%1$s] \\cup %3$s]"
          .formatted(name, of(new SetOf(NAME), depth), of(NUMBERS, depth));
    }
    Supplier<String> value = () -> of(type.value(), depth);
    String full = binary(leaf(type), "@@", literal(type));
    return switch (random.nextInt(6)) {
      case 0 -> bound("[%s \\in %s |-> %s]", type.key(), of(new SetOf(type.key()), depth), value);
      case 1 -> binary(of(type, depth), "@@", random.nextInt(4) == 0 ? "<<>>" : of(type, depth));
      case 2 -> binary(of(type.key(), depth), ":>", value.get());
      case 3 -> "[%s EXCEPT ![%s] = %s]".formatted(full, leaf(type.key()), value.get());
      default ->
          type.value() instanceof FunctionOf(Type inner, Type result) && result.equals(NUMBER)
              ? "[%s EXCEPT ![%s][%s] = @ + 1]".formatted(full, leaf(type.key()), leaf(inner))
              : "[%1$s EXCEPT ![%2$s] = %3$s, ![%4$s] = IF @ = %3$s THEN %5$s ELSE @]"
                  .formatted(
                      full, leaf(type.key()), leaf(type.value()), leaf(type.key()), value.get());
    };
  }

  /// @param form takes a new name, its set or definition, and the body
  private String bound(String form, Type type, String source, Supplier<String> body) {
    Name name = new Name(newName(), type);
    inScope.add(name);
    String text = form.formatted(name.text(), source, body.get());
    inScope.removeLast();
    return text;
  }

  private String newName() {
    return "x" + names++;
  }

  private String some(int least, String separator, Supplier<String> part) {
    return Stream.generate(part)
        .limit(random.nextInt(least, 4))
        .collect(Collectors.joining(separator));
  }

  private String pick(String... choices) {
    return pick(List.of(choices));
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static String binary(String left, String operator, String right) {
    return "(%s %s %s)".formatted(left, operator, right);
  }

  private static Type record(String first, Type firstType, String second, Type secondType) {
    return new RecordOf(Map.of(first, firstType, second, secondType));
  }
}
