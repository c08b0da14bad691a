package dev.holdfast.golden;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.Restoration;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.protocol.write.AnswerWriter;
import dev.holdfast.zone.NameState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The state and the clock of one golden script.
final class ScriptStore {

  private State state = State.EMPTY;
  private Instant now = Instant.parse("2025-10-19T22:00:00Z");

  State state() {
    return state.at(now);
  }

  Instant now() {
    return now;
  }

  /// Begins the log in a format, or upgrades to that format.
  void format(int version) {
    state = state.isEmpty() ? State.begunIn(version) : Protocol.reaching(state, version);
  }

  void restore() {
    state = Restoration.of(state(), 1_000, "ada", "a backup");
  }

  void limit(Limit limit, long most) {
    state = state.with(state.rules().with(limit, most));
  }

  void pass(Duration time) {
    now = now.plus(time);
  }

  Step apply(Request request) {
    Step step = Protocol.apply(state, request, now);
    state = step.state();
    return step;
  }

  /// Applies a command whose outcome the script does not show, and which therefore must succeed.
  Step accept(String caller, Command command) {
    Step step = apply(new Request(Optional.empty(), caller, "", command));
    assertThat(step.reply().outcome()).isNotInstanceOf(Outcome.Refused.class);
    return step;
  }

  /// The names with pools or an ALIAS.
  List<NameState> definedNames() {
    return state.zones().all().stream()
        .flatMap(zone -> zone.endpoints().keySet().stream())
        .distinct()
        .map(state.zones()::at)
        .filter(name -> new AnswerWriter(state).hasCondition(name))
        .toList();
  }
}
