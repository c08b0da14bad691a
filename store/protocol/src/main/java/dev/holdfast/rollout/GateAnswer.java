package dev.holdfast.rollout;

import dev.holdfast.record.Excerpt;
import java.time.Instant;

/// What an enactor has found at a gate.
///
/// @param text for people, in one line. No program decides by it
/// @param askedAt the store's time when the enactor read the rollout, before it asked the gate
public record GateAnswer(Verdict verdict, String text, Instant askedAt) {

  public enum Verdict {
    PASSED,
    FAILED,
    /// The gate did not answer, or its answer was neither a pass nor a failure.
    UNCLEAR
  }

  public GateAnswer {
    text = Excerpt.line(text, Excerpt.LINE_CHARACTERS);
  }
}
