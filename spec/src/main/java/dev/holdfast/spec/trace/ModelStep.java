package dev.holdfast.spec.trace;

import java.util.Map;

/// One step of `Holdfast.tla` that an event stands for.
sealed interface ModelStep {

  /// The number of the event in its section; 0 for the state at the start.
  int event();

  /// The generation of the step's plan or write in the trace; 0 if it has none.
  default long generation() {
    return 0;
  }

  record OpenPlan(int event, long generation) implements ModelStep {}

  /// @param commit see [CommitOrder]; 0 for a plan that moves no head of its run
  /// @param about the commit and the head before it, for people
  record SealPlan(int event, long generation, long commit, String about) implements ModelStep {}

  record OfferCommit(int event, long commit, String about) implements ModelStep {}

  record CleanUp(int event, long generation) implements ModelStep {}

  record ReportHealth(int event, Fields ballot) implements ModelStep {}

  /// An enactment, a direct write or a refresh at one name.
  ///
  /// @param values the name's member of `values` in the trace
  /// @param isDown the health states of its checks, as earlier events have recorded them
  record Change(int event, Fields values, Map<String, Boolean> isDown) implements ModelStep {

    @Override
    public long generation() {
      return values.number("fence");
    }

    /// A name at the start of a section is taken as written directly.
    String by() {
      return values.has("by") ? values.text("by") : "given";
    }

    String action() {
      return switch (by()) {
        case "plan" -> "EnactPlan";
        case "refresh" -> "Refresh";
        case "write", "undo", "given" -> "WriteDirectly";
        default -> throw values.problem("'%s' is no way to change a name".formatted(by()));
      };
    }
  }
}
