package dev.holdfast.spec;

/// Whether a check had the expected result.
public sealed interface CheckOutcome {

  record AsExpected() implements CheckOutcome {}

  /// @param why the difference, in a sentence
  record Unexpected(String why) implements CheckOutcome {}
}
