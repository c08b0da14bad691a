package dev.holdfast.spec.replay;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tlc2.output.EC;
import tlc2.output.OutputCollector;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;
import tlc2.util.Vect;

/// Prints an [Explanation] for each step of the counterexample that TLC has just printed, and for
/// each property that it breaks. It also prints the [DnsAnswers] of each state.
public final class Replay {

  private Replay() {}

  /// Does nothing unless `exitCode` stands for a counterexample.
  ///
  /// @param evaluator supplies the tool of the run, which exists only if the model could be loaded
  public static void print(int exitCode, Supplier<ITool> evaluator) {
    if (exitCode != EC.ExitStatus.VIOLATION_SAFETY
        && exitCode != EC.ExitStatus.VIOLATION_LIVENESS) {
      return;
    }
    Behaviour behaviour = new Behaviour(states(), loopStart());
    if (behaviour.states().isEmpty()) {
      return;
    }
    ITool tool = evaluator.get();
    for (int i = 0; i < behaviour.steps(); i++) {
      Transition step = behaviour.at(i);
      explain(Integer.toString(i + 1), () -> TakenAction.find(tool, step));
    }
    IntStream.rangeClosed(0, behaviour.last())
        .forEach(i -> print("the answers", () -> DnsAnswers.line(tool, behaviour, i)));
    for (String name : names(tool.getModelConfig().getInvariants())) {
      explain(name, () -> Witness.find(tool, name, behaviour, behaviour.last()));
    }
    for (String name : names(tool.getModelConfig().getProperties())) {
      explain(name, () -> Witness.find(tool, name, behaviour, 0));
    }
  }

  private static void explain(String subject, Supplier<Optional<Explanation>> search) {
    print(subject, () -> search.get().map(found -> found.line(subject)));
  }

  private static void print(String subject, Supplier<Optional<String>> line) {
    try {
      line.get().ifPresent(System.out::println);
    } catch (RuntimeException | StackOverflowError problem) {
      // The counterexample is valid without this explanation, and its text says what is missing.
      System.out.println("cannot replay %s: %s".formatted(subject, problem));
    }
  }

  private static List<TLCState> states() {
    return OutputCollector.getTrace().isEmpty()
        ? Stream.ofNullable(OutputCollector.getInitialState()).toList()
        : OutputCollector.getTrace().stream().map(info -> info.state).toList();
  }

  private static OptionalInt loopStart() {
    return OutputCollector.getAllMessages().stream()
        .filter(message -> message.getMessageCode() == EC.TLC_BACK_TO_STATE)
        .mapToInt(message -> Integer.parseInt(message.getParameters()[0]) - 1)
        .findFirst();
  }

  private static List<String> names(Vect<?> names) {
    return IntStream.range(0, names.size()).mapToObj(i -> (String) names.elementAt(i)).toList();
  }
}
