package dev.holdfast.spec.story;

import dev.holdfast.spec.Breach;
import dev.holdfast.spec.Check;
import dev.holdfast.spec.CheckResult;
import dev.holdfast.spec.CheckRun;
import dev.holdfast.spec.Expectation;
import dev.holdfast.spec.Exploration;
import dev.holdfast.spec.Message;
import dev.holdfast.spec.Model;
import dev.holdfast.spec.Sources;
import dev.holdfast.spec.TlcPool;
import dev.holdfast.spec.TlcReport;
import dev.holdfast.spec.TlcResult;
import java.util.List;
import java.util.function.LongConsumer;

/// Runs TLC to find a counterexample, and describes it.
public final class CounterexampleFinder {

  private CounterexampleFinder() {}

  /// Runs `check` and describes its counterexample, which is always the same because TLC gets a
  /// single thread.
  ///
  /// @param states receives the number of distinct states now and then
  public static CounterexampleText find(Check check, LongConsumer states)
      throws InterruptedException {
    try (TlcPool pool = TlcPool.of(List.of(check))) {
      return find(check, pool, states);
    }
  }

  /// The same with JVMs that later runs can use too.
  static CounterexampleText find(Check check, TlcPool pool, LongConsumer states)
      throws InterruptedException {
    CheckRun.Outcome outcome = CheckRun.of(check, 1, pool, states);
    return switch (outcome.found()) {
      case TlcResult.Held() ->
          new CounterexampleText.Missing(
              "%s has no counterexample, because all its properties hold."
                  .formatted(check.configuration()));
      case TlcResult.Failed(String problem) -> new CounterexampleText.Missing(problem);
      case TlcResult.Broke _ -> describe(check, Sources.about(check.configuration()), outcome);
    };
  }

  /// The counterexample of a result that has a [CheckResult#brokenRun].
  public static CounterexampleText.Found describe(CheckResult result) {
    return describe(
        result.check(),
        result.isAsExpected()
            ? Sources.about(result.check().configuration())
            : "These steps lead to the unexpected result.",
        result.brokenRun().orElseThrow());
  }

  /// What the walks through a model have found. If TLC has failed in a walk, the text has the steps
  /// up to that failure.
  public static CounterexampleText describe(Exploration.Result result) {
    TlcReport report = result.outcome().report();
    return switch (result.outcome().found()) {
      case TlcResult.Held() -> new CounterexampleText.Missing("No walk broke a property.");
      case TlcResult.Broke(Breach breach) -> describe(result.model(), breach, report);
      case TlcResult.Failed(String problem) ->
          report.messages(Message.TRACE_STATE).findAny().isEmpty()
              ? new CounterexampleText.Missing(problem)
              : new Counterexample(result.model(), "These steps lead to a failure.", report)
                  .failed(problem);
    };
  }

  /// The counterexample of a model in which all properties should hold.
  public static CounterexampleText.Found describe(Model model, Breach breach, TlcReport report) {
    return new Counterexample(model, "These steps break a property.", report).broken(breach);
  }

  private static CounterexampleText.Found describe(
      Check check, String about, CheckRun.Outcome outcome) {
    Breach breach = ((TlcResult.Broke) outcome.found()).breach();
    Counterexample counterexample =
        new Counterexample(
            Model.builtIn(check.configuration()).orElseThrow(), about, outcome.report());
    return check.expected() instanceof Expectation.Reaches(String goal)
            && goal.equals(breach.property())
        ? counterexample.reached(goal)
        : counterexample.broken(breach);
  }
}
