package dev.holdfast.spec;

import java.util.SortedSet;
import java.util.TreeSet;

/// Compares the result of a check with the expected one.
final class Judge {

  private Judge() {}

  static CheckOutcome judge(Expectation expected, TlcResult found, TlcReport report) {
    if (found instanceof TlcResult.Failed(String problem)) {
      return new CheckOutcome.Unexpected(problem);
    }
    return switch (expected) {
      case Expectation.Holds(SortedSet<String> never) ->
          found instanceof TlcResult.Held
              ? actions(never, report)
              : new CheckOutcome.Unexpected(
                  "All properties must hold, but the model %s.".formatted(found));
      case Expectation.Breaks(Breach breach) -> broken(breach, found);
      case Expectation.Reaches(String property) ->
          broken(new Breach(Breach.Kind.STATE, property), found);
    };
  }

  private static CheckOutcome broken(Breach breach, TlcResult found) {
    if (found instanceof TlcResult.Broke(Breach actual) && actual.equals(breach)) {
      return new CheckOutcome.AsExpected();
    }
    return new CheckOutcome.Unexpected(
        found instanceof TlcResult.Held
            ? "TLC must find a counterexample to %s, but it holds in every state."
                .formatted(breach.property())
            : "The expected result is that the model %s, but it %s.".formatted(breach, found));
  }

  /// A model without steps keeps every property, so a check that holds must also have taken the
  /// actions.
  private static CheckOutcome actions(SortedSet<String> never, TlcReport report) {
    SortedSet<String> idle = new TreeSet<>();
    SortedSet<String> taken = new TreeSet<>();
    report.actions().forEach((action, times) -> (times == 0 ? idle : taken).add(action));
    if (taken.isEmpty()) {
      return new CheckOutcome.Unexpected("TLC did not report which actions were taken.");
    }
    if (idle.equals(never)) {
      return new CheckOutcome.AsExpected();
    }
    idle.removeAll(never);
    if (!idle.isEmpty()) {
      return new CheckOutcome.Unexpected(
          "The model never takes these actions, so it does not check them: %s."
              .formatted(String.join(", ", idle)));
    }
    SortedSet<String> surprising = new TreeSet<>(never);
    surprising.removeIf(action -> !taken.contains(action));
    return new CheckOutcome.Unexpected(
        surprising.isEmpty()
            ? "checks.txt names actions that the module does not have: %s."
                .formatted(String.join(", ", never))
            : "The model takes actions that checks.txt lists as never taken: %s."
                .formatted(String.join(", ", surprising)));
  }
}
