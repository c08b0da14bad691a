package dev.holdfast.server.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.Retirement;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.replica.Replica;
import dev.holdfast.rollout.Gate;
import dev.holdfast.rollout.GateAnswer;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Goal: a watch reports `rules_changed` for each command that stores the settings of a zone.
class RuleChangesTest {

  private static final DomainName ZONE = DomainName.of("example.");
  private static final DomainName SERVER = DomainName.of("ns.invalid.");
  private static final Instant NOW = Instant.parse("2025-01-01T00:00:00Z");
  private static final Command SET_POLICY =
      new Command.SetRollOutPolicy(
          ZONE,
          Optional.of(
              new RollOutPolicy(
                  List.of(10, 100),
                  Duration.ofSeconds(1),
                  new Gate(Gate.Kind.HTTP, "http://127.0.0.1/gate", ""))));

  private State state = State.EMPTY;

  @BeforeEach
  void createZone() {
    changesRules(
        new Command.CreateZone(
            ZONE,
            new Soa(60, SERVER, SERVER, 1, 1, 1, 1),
            Serial.FIRST,
            RecordSets.of(RecordSet.of(RecordType.NS, 60, Rdata.of(SERVER.toWire())))));
  }

  /// The store ignores a command that sets an option to its present value.
  @Test
  void anOptionIsReportedWhenItGetsAnotherValue() {
    Duration hour = Duration.ofHours(1);
    for (Command command :
        List.of(
            new Command.SetHistoryLimit(ZONE, 3),
            new Command.SetGuards(ZONE, Optional.empty(), twoAddresses()),
            new Command.SetGuards(ZONE, Optional.of(ZONE), twoAddresses()),
            new Command.SetRetirement(ZONE, Optional.of(new Retirement.Terms(hour, 5, hour))),
            SET_POLICY)) {
      assertThat(changesRules(command)).as("%s", command).isTrue();
      assertThat(changesRules(command)).as("%s again", command).isFalse();
    }
  }

  @Test
  void theTrialOfAGateIsReportedEvenIfItRepeatsThePreviousAnswer() {
    changesRules(SET_POLICY);

    assertThat(changesRules(trial())).isTrue();
    assertThat(changesRules(trial())).isTrue();
  }

  private static Command trial() {
    return new Command.ReportGate(ZONE, 0, new GateAnswer(GateAnswer.Verdict.PASSED, "200", NOW));
  }

  private static GuardSettings twoAddresses() {
    return new GuardSettings(
        OptionalInt.of(2),
        OptionalInt.empty(),
        Optional.empty(),
        OptionalInt.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private boolean changesRules(Command command) {
    State before = state;
    Step step = Protocol.apply(before, Request.of("admin", command), NOW);
    assertThat(step.reply().outcome().refusals()).isEmpty();
    state = step.state();
    return Change.of(new Replica.Step(before, state, step.events())).rules();
  }
}
