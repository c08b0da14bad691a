package dev.holdfast.spec.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.spec.CheckRun;
import dev.holdfast.spec.Message;
import dev.holdfast.spec.Model;
import dev.holdfast.spec.ParsedModel;
import dev.holdfast.spec.TlcResult;
import dev.holdfast.spec.proof.Solver.Answer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Random formulas have the same truth value in the translation as in TLC.
///
/// A random module steps through random states, and has some formulas for each step. Z3 decides
/// each formula from its translation. TLC then checks all these results as action properties, so it
/// fails if it gets another result, or if it cannot evaluate a formula.
///
/// `-Dtranslation.seed=N` gives other formulas.
class TranslationIT {

  private static final int STEPS = 12;
  private static final int FORMULAS = STEPS * 20;
  private static final Solver SOLVER = new Solver(100_000);
  private static final String CONSTANTS = "CONSTANTS Names = {a, b} Max = 2\n";

  private final RandomFormulas random = new RandomFormulas(Long.getLong("translation.seed", 1));
  private final List<String> formulas =
      IntStream.range(0, FORMULAS).mapToObj(_ -> random.formula()).toList();
  private final String module = module();
  private final ParsedModel model =
      ParsedModel.of(new Model("Random", CONSTANTS, Map.of("Random", module)));

  @Test
  void tlcConfirmsEachResultOfTheTranslation() throws InterruptedException {
    List<Optional<Boolean>> results = IntStream.range(0, FORMULAS).mapToObj(this::decide).toList();
    StringBuilder claims = new StringBuilder("---- MODULE Claims ----\nEXTENDS Random\n");
    StringBuilder configuration = new StringBuilder(CONSTANTS + "INIT State0 NEXT Next\n");
    for (int i = 0; i < FORMULAS; i++) {
      if (results.get(i).isPresent()) {
        String claim = results.get(i).get() ? "TRUE" : "FALSE";
        claims.append(
            "Claim%1$s == [][step = %2$s => Formula%1$s = %3$s]_step\n"
                .formatted(i, i % STEPS, claim));
        configuration.append("PROPERTY Claim%s\n".formatted(i));
      }
    }
    Map<String, String> modules = Map.of("Random", module, "Claims", claims + "====\n");

    CheckRun.Outcome tlc =
        CheckRun.of(
            new Model("Claims", configuration + "CHECK_DEADLOCK FALSE\n", modules), _ -> {});

    System.out.print(module);
    assertThat(tlc.found()).as("%s", errors(tlc)).isEqualTo(new TlcResult.Held());
    assertThat(tlc.report().distinctStates()).isEqualTo(STEPS + 1);
    assertThat(Collections.frequency(results, Optional.of(true))).isGreaterThan(FORMULAS / 4);
    assertThat(Collections.frequency(results, Optional.of(false))).isGreaterThan(FORMULAS / 4);
  }

  /// The truth value of a formula. It is empty if the prover would not use the formula: if it may
  /// apply a function outside its domain, or is too hard for Z3.
  private Optional<Boolean> decide(int number) {
    Values values = new Values(new Symbols());
    Constants constants = new Constants(model, values);
    Translator translator = new Translator(values, constants.byName());
    Expression root = new Expression(model.root(), constants.definitions(), Map.of(), List.of());

    // As in a proof, the current state is unknown, and the action computes the next one.
    Map<String, Value> state = new HashMap<>(Map.of("step", Value.integer("0")));
    Context context = Context.in(state, _ -> {});
    Map<String, Type> types = new HashMap<>();
    for (String variable : RandomFormulas.VARIABLES.keySet()) {
      types.put(variable, translator.set(defined(root, "All_" + variable), context).element());
      state.put(variable, values.symbols().declared(types.get(variable)));
    }
    String known =
        Smt.and(
            constants.example(),
            translator.formula(defined(root, "Values" + number % STEPS), context));
    Expression action = defined(root, "Values" + (number % STEPS + 1) + "Next");
    Context step = new Actions(translator, values).branches(List.of(action), context).getFirst();

    List<String> conditions = new ArrayList<>();
    String formula =
        translator.formula(
            defined(root, "Formula" + number),
            Actions.completed(action, step, types).reportingTo(it -> conditions.add(it.formula())));
    String declarations = values.symbols().declarations();
    return List.of(true, false).stream()
        .filter(result -> {
          String claim = Smt.and(Smt.and(conditions), result ? formula : Smt.not(formula));
          return SOLVER.check(declarations, Smt.and(known, Smt.not(claim))) == Answer.UNSATISFIABLE;
        })
        .findFirst();
  }

  /// The formula of a claim has the same number, and is in the output of this test.
  private static List<String> errors(CheckRun.Outcome tlc) {
    return tlc.report().messages().stream()
        .filter(Message::isError)
        .flatMap(it -> it.lines().stream())
        .toList();
  }

  private Expression defined(Expression root, String name) {
    return root.body(model.root().getOpDef(name), List.of());
  }

  private String module() {
    List<String> lines = new ArrayList<>();
    lines.add("---- MODULE Random ----\nEXTENDS Integers, TLC\nCONSTANTS Names, Max");
    lines.add("VARIABLES step, " + String.join(", ", RandomFormulas.VARIABLES.keySet()));
    lines.add(RandomFormulas.HELPERS);
    RandomFormulas.VARIABLES.forEach((variable, type) ->
        lines.add("All_%s == %s".formatted(variable, RandomFormulas.universe(type))));
    for (int step = 0; step <= STEPS; step++) {
      List<String> equations =
          RandomFormulas.VARIABLES.entrySet().stream()
              .map(it -> it.getKey() + " = " + random.literal(it.getValue()))
              .toList();
      lines.add("Values%s == %s".formatted(step, String.join(" /\\ ", equations)));
      lines.add(
          "Values%sNext == %s"
              .formatted(step, String.join(" /\\ ", equations).replace(" = ", "' = ")));
    }
    lines.add("State0 == step = 0 /\\ Values0");
    lines.add(
        IntStream.rangeClosed(1, STEPS)
            .mapToObj(it -> "(step = %1$s - 1 /\\ step' = %1$s /\\ Values%1$sNext)".formatted(it))
            .collect(Collectors.joining(" \\/ ", "Next == ", "")));
    for (int i = 0; i < FORMULAS; i++) {
      lines.add("Formula%s == %s".formatted(i, formulas.get(i)));
    }
    return String.join("\n", lines) + "\n====\n";
  }
}
