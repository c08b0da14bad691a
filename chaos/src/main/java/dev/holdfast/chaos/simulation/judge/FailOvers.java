package dev.holdfast.chaos.simulation.judge;

import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.NameState;
import java.util.Optional;

/// Recognises fail-overs without the store's own check. Only A records have pools here, and all
/// have the same TTL.
final class FailOvers {
  private FailOvers() {}

  /// Whether the command is a health plan that only moves the name within its stored pools, or a
  /// drain that only removes addresses there.
  static boolean is(State before, Command command, NameState name, RecordSets next) {
    Optional<RecordSet> addresses = next.find(RecordType.A);
    return addresses.isPresent()
        && (isHealthPlan(before, command)
            || command instanceof Command.Drain && onlyRemoves(name, addresses.get()))
        && next.without(RecordType.A).equals(name.contents().without(RecordType.A))
        && name.pools().inOrder().stream()
            .flatMap(pool -> pool.values().stream())
            .toList()
            .containsAll(addresses.get().rdata());
  }

  private static boolean isHealthPlan(State before, Command command) {
    return command instanceof Command.EnactPlan enact
        && before.plans().find(enact.generation()).orElse(null) instanceof Plan.Sealed plan
        && plan.isOfHealth();
  }

  private static boolean onlyRemoves(NameState name, RecordSet next) {
    return name.contents()
        .find(RecordType.A)
        .filter(live -> live.rdata().containsAll(next.rdata()))
        .isPresent();
  }
}
