package dev.holdfast.spec.conformance;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.pcollections.PVector;
import org.pcollections.TreePVector;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.OpDefNode;
import tlc2.tool.Action;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.util.FP64;
import tlc2.value.IValue;
import tlc2.value.impl.LazyValue;

/// Compares a module that has a small store of its own with the state machine.
///
/// In every reachable state, each step of the module must lead the state machine to the same value
/// of the operator `Compared`. If an action is not a step although its operator `Sends…` holds, the
/// state machine must refuse the command, and so keep that value.
///
/// An action may have an operator `WhyNot…` instead. Its command is then sent in every state, and
/// exactly the rules in the value of that operator must refuse it.
final class ModuleComparison {
  /// @param taken the actions that were steps
  /// @param refused the actions that were refused
  /// @param rules the rules that refused them, if the counterpart records those
  record Result(
      int states,
      Set<String> taken,
      Set<String> refused,
      Set<String> rules,
      Optional<String> difference) {}

  private record Call(Action action, String name, List<IValue> values, List<Object> arguments) {
    String text() {
      return name + values;
    }
  }

  /// @param compared the value of `Compared` in `spec`
  private record Visit<S>(TLCState spec, Object compared, S machine, PVector<Call> path) {}

  /// Removes the states from which the search does not go on.
  private interface Pruning {
    void prune(List<? extends Visit<?>> open);
  }

  static final int ALL_STATES = Integer.MAX_VALUE;

  private final Tool tool;
  private final List<Call> calls;

  /// By name. TLC itself would search a list of all definitions at each step.
  private final Map<String, OpDefNode> definitions = new HashMap<>();

  /// The fingerprints of the visited states; TLC's states have no hash code.
  private final Set<Long> seen = new HashSet<>();

  private final Set<String> taken = new TreeSet<>();
  private final Set<String> refused = new TreeSet<>();
  private final Set<String> rules = new TreeSet<>();

  private ModuleComparison(Tool tool) {
    this.tool = tool;
    for (OpDefNode definition : tool.getRootModule().getOpDefs()) {
      definitions.putIfAbsent(definition.getName().toString(), definition);
    }
    this.calls = Arrays.stream(tool.getActions()).map(this::call).toList();
  }

  /// @param machine makes the counterpart from the constants of the configuration
  static Result of(String configuration, Function<Map<String, Object>, Counterpart<?>> machine) {
    return of(configuration, machine, ALL_STATES);
  }

  /// @param width from how many states the search goes on at each distance from the start. The
  ///   sample is the same in every run
  static Result of(
      String configuration, Function<Map<String, Object>, Counterpart<?>> machine, int width) {
    Random random = new Random(1);
    return run(
        configuration,
        machine,
        open -> {
          while (open.size() > width) {
            open.remove(random.nextInt(open.size()));
          }
        });
  }

  /// Follows only these calls, as a difference prints them, and compares all steps on the way.
  static Result along(
      String configuration,
      Function<Map<String, Object>, Counterpart<?>> machine,
      List<String> path) {
    return run(
        configuration,
        machine,
        open ->
            open.removeIf(visit ->
                Collections.indexOfSubList(path, visit.path().stream().map(Call::text).toList())
                    != 0));
  }

  private static Result run(
      String configuration,
      Function<Map<String, Object>, Counterpart<?>> machine,
      Pruning pruning) {
    FP64.Init();
    ModuleComparison comparison =
        new ModuleComparison(SpecDirectory.load(module(configuration), configuration));
    Optional<String> difference = comparison.search(machine.apply(comparison.constants()), pruning);
    return new Result(
        comparison.seen.size(), comparison.taken, comparison.refused, comparison.rules, difference);
  }

  static String module(String configuration) {
    return configuration.split("_", 2)[0];
  }

  private <S> Optional<String> search(Counterpart<S> machine, Pruning pruning) {
    TLCState start = tool.getInitStates().elementAt(0);
    seen.add(start.fingerPrint());
    Visit<S> first = new Visit<>(start, compared(start), machine.start(), TreePVector.empty());
    Optional<String> difference = difference(first.compared(), machine.compared(first.machine()));
    List<Visit<S>> level = List.of(first);
    while (difference.isEmpty() && !level.isEmpty()) {
      List<Visit<S>> open = new ArrayList<>();
      difference = compareSteps(machine, level, open);
      pruning.prune(open);
      level = open;
    }
    return difference;
  }

  /// Compares all steps from the states of `level`, and adds the new states to `open`.
  private <S> Optional<String> compareSteps(
      Counterpart<S> machine, List<Visit<S>> level, List<Visit<S>> open) {
    for (Visit<S> visit : level) {
      for (Call call : calls) {
        StateVec steps = tool.getNextStates(call.action(), visit.spec());
        if (steps.isEmpty() && !isSent(call, visit.spec())) {
          continue;
        }
        (steps.isEmpty() ? refused : taken).add(call.name());
        TLCState spec = steps.isEmpty() ? visit.spec() : steps.elementAt(0);
        spec.deepNormalize();
        S next = machine.after(visit.machine(), call.name(), call.arguments());
        PVector<Call> path = visit.path().plus(call);
        Object expected = steps.isEmpty() ? visit.compared() : compared(spec);
        Optional<Set<String>> refusals = machine.refusals(next);
        refusals.ifPresent(rules::addAll);
        Optional<String> difference =
            difference(expected, machine.compared(next))
                .or(() -> compareRefusals(call, visit.spec(), !steps.isEmpty(), refusals));
        if (difference.isPresent()) {
          return Optional.of(text(path) + difference.get());
        }
        if (!steps.isEmpty() && seen.add(spec.fingerPrint())) {
          open.add(new Visit<>(spec, expected, next, path));
        }
      }
    }
    return Optional.empty();
  }

  private Optional<String> compareRefusals(
      Call call, TLCState before, boolean isStep, Optional<Set<String>> refusals) {
    Optional<IValue> specified = evaluate("WhyNot", call, before);
    if (specified.isPresent()) {
      return difference(TlcValues.plain(specified.get()), refusals.orElseThrow());
    }
    boolean isAccepted = refusals.filter(Set::isEmpty).isPresent();
    return isAccepted && !isStep ? difference("refused", "accepted") : Optional.empty();
  }

  private static Optional<String> difference(Object spec, Object machine) {
    return spec.equals(machine)
        ? Optional.empty()
        : Optional.of("spec:    %s%nmachine: %s".formatted(spec, machine));
  }

  private Object compared(TLCState state) {
    return TlcValues.plain(tool.eval(definition("Compared").getBody(), Context.Empty, state));
  }

  private static String text(List<Call> path) {
    return path.stream()
        .map(call -> call.text() + System.lineSeparator())
        .collect(Collectors.joining());
  }

  private boolean isSent(Call call, TLCState state) {
    return definition("WhyNot" + call.name()) != null
        || evaluate("Sends", call, state).filter(TlcValues::truth).isPresent();
  }

  /// Applies the operator that has `prefix` before the name of the action, if the module has one.
  private Optional<IValue> evaluate(String prefix, Call call, TLCState state) {
    OpDefNode operator = definition(prefix + call.name());
    if (operator == null) {
      return Optional.empty();
    }
    Context bound = Context.Empty;
    for (int i = 0; i < call.values().size(); i++) {
      bound = bound.cons(operator.getParams()[i], call.values().get(i));
    }
    return Optional.of(tool.eval(operator.getBody(), bound, state));
  }

  private Call call(Action action) {
    String name = action.getName().toString();
    List<IValue> values = new ArrayList<>();
    for (var formal : definition(name).getParams()) {
      Object bound = action.con.lookup(formal);
      values.add(
          bound instanceof LazyValue lazy
              ? tool.eval(lazy.expr, lazy.con, TLCState.Empty)
              : (IValue) bound);
    }
    return new Call(action, name, values, values.stream().map(TlcValues::plain).toList());
  }

  private Map<String, Object> constants() {
    Map<String, Object> constants = new HashMap<>();
    for (OpDeclNode declared : tool.getRootModule().getConstantDecls()) {
      constants.put(declared.getName().toString(), TlcValues.plain((IValue) tool.lookup(declared)));
    }
    return constants;
  }

  private OpDefNode definition(String name) {
    return definitions.get(name);
  }
}
