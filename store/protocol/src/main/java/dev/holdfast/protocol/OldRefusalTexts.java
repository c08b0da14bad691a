package dev.holdfast.protocol;

import dev.holdfast.format.Feature;
import dev.holdfast.format.Legacy;
import dev.holdfast.protocol.state.AuditEntry;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import java.util.List;

/// Refusals as logs before [Feature#REFUSAL_CAUSES] store them. Members of different releases
/// compare checksums that include these texts, so they must never change.
@Legacy
final class OldRefusalTexts {

  private OldRefusalTexts() {}

  static Outcome inReply(Outcome outcome, State state) {
    return outcome.withRefusals(refusal -> storedText(refusal, state));
  }

  static List<String> inAuditEntry(Outcome outcome, State state) {
    return AuditEntry.few(outcome.refusals(), refusal -> storedText(refusal, state).message());
  }

  private static Refusal.Text storedText(Refusal refusal, State state) {
    Refusal.Text text = refusal.text();
    if (state.has(Feature.ROOM_FOR_PLANS)) {
      return text;
    }
    // Formats 1 and 2 have the next step in the texts of these limits.
    String nextStep =
        switch (refusal) {
          case Refusal.TooManyOpenPlans _, Refusal.TooManyOctetsOfCaller _ ->
              "; seal some, or clean up";
          case Refusal.TooManySealedPlans _, Refusal.TooManyOctets _ -> "; clean up";
          case Refusal _ -> "";
        };
    return new Refusal.Text(text.rule(), text.subject(), text.limit() + nextStep, text.figure());
  }
}
