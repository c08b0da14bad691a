package dev.holdfast.server.translation.refusal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.guard.Guard.Violation;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.NeededOverride;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NeededOverridesTest {

  @Test
  void aCommandLiftsTheShownGuardsOfItsNameButNeverADeadAnswerBesideThem() {
    DomainName www = DomainName.of("www.example.");
    Refusal dead = new Refusal.DeadAnswer(www, List.of("192.0.2.1"));
    Refusal few = tooFewAt(www);
    Refusal halved =
        new Refusal.GuardBroken(
            www,
            new Violation.RemovedTooFast(10, Duration.ofHours(1), 1, 2, 0),
            Refusal.SetBy.ZONE,
            Optional.empty());
    List<Refusal> shown = List.of(dead, few, halved, tooFewAt(DomainName.of("api.example.")));

    NeededOverride ofGuards = NeededOverrides.of(few, shown).orElseThrow();

    assertThat(ofGuards.getRulesList()).containsExactly("min-addresses", "velocity");
    assertThat(ofGuards.getEndpointsList()).containsExactly("www.example.");
    assertThat(NeededOverrides.of(dead, shown).orElseThrow().getRulesList())
        .containsExactly("dead-answer");
  }

  private static Refusal tooFewAt(DomainName name) {
    return new Refusal.GuardBroken(
        name, new Violation.TooFewAddresses(2, 1, 2), Refusal.SetBy.ZONE, Optional.empty());
  }

  @Test
  void untilAllNodesAreUpgradedAPlanGetsACommandWithItsGuardAndName() {
    Refusal refusal = tooFewAt(DomainName.of("*.example."));

    assertThat(NeededOverrides.adviceForPlan(refusal, List.of(), 7, State.begunIn(8)))
        .contains(
            "To allow it, run 'holdfast override grant --rule min-addresses --at \"*.example.\" --for 10m --reason TEXT --for-enactors'");
  }
}
