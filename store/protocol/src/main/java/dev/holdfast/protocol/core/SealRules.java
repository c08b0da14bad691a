package dev.holdfast.protocol.core;

import dev.holdfast.endpoint.Change;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Event;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import java.util.List;
import java.util.stream.Stream;

/// The rules for opening and sealing a plan. They include `SawTheHead` and `IsNotOlder` of
/// `Holdfast.tla`, and `plans.SealRuleList` lists them in their order.
public interface SealRules {

  Decision beforeOpening(State state, Change change);

  /// @param plan one whose contents are complete
  Decision beforeSealing(State state, Plan.Open plan, Command.SealPlan command, Change change);

  /// `state` with the counts that guards keep for a waiting plan.
  State afterSealing(State state, Plan.Sealed plan);

  sealed interface Decision {}

  /// @param state the state on which the command builds, such as one with a moved head
  /// @param events the events of the changes in `state`
  record Allowed(State state, List<Event> events) implements Decision {

    List<Event> eventsAnd(Event own) {
      return events.isEmpty()
          ? List.of(own)
          : Stream.concat(events.stream(), Stream.of(own)).toList();
    }
  }

  record Refused(Refusal refusal) implements Decision {}
}
