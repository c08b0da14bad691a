package dev.holdfast.spec.proof;

import dev.holdfast.spec.CheckException;
import dev.holdfast.spec.ParsedModel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SymbolNode;

/// What the constants of a configuration mean in the proof.
///
/// | the configuration has | the proof covers |
/// |---|---|
/// | `Names = {www, mail}` | every set, also an empty or an infinite one |
/// | `MaxPlan = 3` | every natural number, also 0 |
/// | `TRUE`, `"text"`, `{"fence"}`, `{1, 2}` or `{}` | only this value |
/// | `PassesFence <- Always` | the module with this replacement |
/// | `Changes <- FewChanges` | the module as it is written, because a name with `Few` marks a bound |
final class Constants {

  private static final String LITERAL = "TRUE|FALSE|\\d{1,9}|\"[^\"\\\\]*\"";
  private static final String MODEL_VALUE = "(?!(?:TRUE|FALSE)\\b)\\w*[A-Za-z]\\w*";
  private static final Pattern REPLACEMENT = Pattern.compile("<-\\s*(\\w+)");

  private static final Pattern BOUND = Pattern.compile("<-\\s*Few[A-Z]\\w*");

  private final ParsedModel model;
  private final Values values;
  private final Map<String, Value> byName = new HashMap<>();
  private final Map<SymbolNode, OpDefNode> replacements = new HashMap<>();
  private final List<String> facts = new ArrayList<>();
  private final List<String> example = new ArrayList<>();
  private final List<String> anySets = new ArrayList<>();
  private final List<String> anyNumbers = new ArrayList<>();
  private final List<String> bounds = new ArrayList<>();
  private final List<String> fixed = new ArrayList<>();

  Constants(ParsedModel model, Values values) {
    this.model = model;
    this.values = values;
    model.constants().forEach(name -> read(name, model.settings().get(name)));
    for (OpDeclNode constant : model.root().getConstantDecls()) {
      if (!model.constants().contains(Expression.name(constant))) {
        throw new CheckException(
            "The configuration gives the constant %s no value.".formatted(constant.getName()));
      }
    }
  }

  Map<String, Value> byName() {
    return byName;
  }

  Expression.Definitions definitions() {
    return new Expression.Definitions(replacements, model.sources().keySet());
  }

  /// What is known of the constants in every size.
  String facts() {
    return Smt.and(facts);
  }

  /// The formula that the constants have the values of the configuration.
  String example() {
    return Smt.and(example);
  }

  Proof.Extent extent(List<Excerpt> assumptions) {
    return new Proof.Extent(anySets, anyNumbers, bounds, fixed, assumptions);
  }

  private void read(String name, String setting) {
    Optional<SymbolNode> constant =
        Stream.<SymbolNode>of(model.root().getConstantDecls())
            .filter(it -> Expression.name(it).equals(name))
            .findFirst();
    SymbolNode symbol =
        constant
            .or(() -> Optional.ofNullable(model.root().getOpDef(name)))
            .orElseThrow(() -> refusal(name, "the module has no " + name));
    Matcher replacement = REPLACEMENT.matcher(setting);
    if (constant.isEmpty() && BOUND.matcher(setting).matches()) {
      bounds.add(name + " " + setting);
    } else if (replacement.matches()) {
      replace(symbol, replacement.group(1));
      fixed.add(name + " " + setting);
    } else if (constant.isEmpty() || symbol.getArity() > 0) {
      throw refusal(name, "it can replace an operator only by a definition, with <-");
    } else {
      byName.put(name, value(name, setting.replaceFirst("^=\\s*", "")));
    }
  }

  private void replace(SymbolNode symbol, String replacement) {
    String name = Expression.name(symbol);
    OpDefNode definition = model.root().getOpDef(replacement);
    if (definition == null || definition.getArity() != symbol.getArity()) {
      throw refusal(name, "the module has no %s with the same parameters".formatted(replacement));
    }
    if (model.constants().contains(replacement)) {
      throw refusal(name, replacement + " is replaced too");
    }
    replacements.put(symbol, definition);
  }

  private Value value(String name, String text) {
    if (text.matches("\\d{1,9}")) {
      Value number = values.symbols().declared(Type.INTEGER);
      facts.add(Smt.call("<=", "0", number.term(Type.INTEGER)));
      example.add(values.equal(number, literal(text)));
      anyNumbers.add(name);
      return number;
    }
    if (text.matches(setOf(MODEL_VALUE))) {
      anySets.add(name);
      return anySet(name, found(MODEL_VALUE, text).distinct().count());
    }
    fixed.add(name + " = " + text);
    if (text.matches(LITERAL)) {
      return literal(text);
    }
    if (!text.matches(setOf(LITERAL) + "|\\{\\s*}")) {
      throw refusal(
          name, "it knows only numbers, strings, Booleans, and sets of those or of model values");
    }
    try {
      return values.setOf(found(LITERAL, text).map(this::literal).toList());
    } catch (Unsupported cause) {
      throw refusal(name, cause.getMessage());
    }
  }

  private Value anySet(String name, long size) {
    Type.Basic type = values.symbols().newType("member of " + name);
    Value set = values.symbols().declared(new Type.SetOf(type));
    List<Value> members =
        Stream.generate(() -> values.symbols().declared(type)).limit(size).toList();
    example.add(values.equal(set, values.setOf(members)));
    example.add(Smt.call("distinct", members.stream().map(it -> it.term(type)).toList()));
    return set;
  }

  private Value literal(String text) {
    if (text.startsWith("\"")) {
      return values.symbols().string(text.substring(1, text.length() - 1));
    }
    return switch (text) {
      case "TRUE" -> Value.bool(Smt.TRUE);
      case "FALSE" -> Value.bool(Smt.FALSE);
      default -> Value.integer(Integer.valueOf(text).toString());
    };
  }

  private static String setOf(String member) {
    return "\\{\\s*(?:%1$s)(?:\\s*,\\s*(?:%1$s))*\\s*}".formatted(member);
  }

  private static Stream<String> found(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(MatchResult::group);
  }

  private CheckException refusal(String name, String cause) {
    return new CheckException(
        "The prover refuses '%s %s' in the configuration, because %s."
            .formatted(name, model.settings().get(name), cause));
  }
}
