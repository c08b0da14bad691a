package dev.holdfast.spec.story;

import dev.holdfast.spec.Breach;
import dev.holdfast.spec.Check;
import dev.holdfast.spec.CheckResult;
import dev.holdfast.spec.CheckRun;
import dev.holdfast.spec.Expectation;
import dev.holdfast.spec.Exploration;
import dev.holdfast.spec.Message;
import dev.holdfast.spec.Sources;
import dev.holdfast.spec.TlcPool;
import dev.holdfast.spec.TlcReport;
import dev.holdfast.spec.TlcResult;
import java.util.List;
import java.util.Optional;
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
      case TlcResult.Broke(Breach breach) ->
          describe(check, Sources.about(check.configuration()), breach, outcome.report());
    };
  }

  /// The counterexample that made a result unexpected; empty if TLC has found none.
  public static Optional<CounterexampleText.Found> unexpected(CheckResult result) {
    return result
        .unexpectedRun()
        .flatMap(run ->
            run.found() instanceof TlcResult.Broke(Breach breach)
                ? Optional.of(
                    describe(
                        result.check(),
                        "These steps lead to the unexpected result.",
                        breach,
                        run.report()))
                : Optional.empty());
  }

  /// What the walks through a model have found. If TLC has failed in a walk, the text has the steps
  /// up to that failure.
  public static String describe(Exploration.Result result) {
    Check check = result.model().check();
    TlcReport report = result.outcome().report();
    return switch (result.outcome().found()) {
      case TlcResult.Held() -> "";
      case TlcResult.Broke(Breach breach) ->
          describe(check, "These steps break a property.", breach, report).text();
      case TlcResult.Failed(String problem) ->
          report.messages(Message.TRACE_STATE).findAny().isEmpty()
              ? problem + "\n"
              : describe(check, "These steps lead to a failure.", report, problem).text();
    };
  }

  /// The counterexample of a finished run.
  ///
  /// @param about what the configuration shows
  public static CounterexampleText.Found describe(
      Check check, String about, Breach breach, TlcReport report) {
    return describe(check, about, report, verdict(check, breach));
  }

  private static CounterexampleText.Found describe(
      Check check, String about, TlcReport report, String verdict) {
    Trace trace = TraceReader.read(report);
    return new CounterexampleText.Found(
        check.configuration(),
        check.module(),
        about,
        trace.steps(),
        forEver(trace.ending()) + verdict);
  }

  /// Steps are counted from 1, and state 1 is the one before the first step.
  private static String forEver(Trace.Ending ending) {
    return switch (ending) {
      case Trace.Ending.Stops() -> "";
      case Trace.Ending.Stays() -> "The run stays in this state for ever. ";
      case Trace.Ending.Returns(int state) ->
          "The steps from %d on repeat for ever. ".formatted(state);
    };
  }

  private static String verdict(Check check, Breach breach) {
    String why = Sources.comment(check.module(), breach.property());
    String verdict =
        check.expected() instanceof Expectation.Reaches(String goal)
                && goal.equals(breach.property())
            ? "Reached: " + (why.isEmpty() ? Sources.summary(check.configuration()) : why)
            : "Broken: %s. %s".formatted(breach.property(), why);
    return verdict.strip();
  }
}
