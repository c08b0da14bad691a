package dev.holdfast.replica.heap;

import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.traits.Traits;
import dev.holdfast.protocol.traits.Work;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.zone.NameState;
import java.util.Map;

/// Counts the endpoints of a command that may be refused. Each refusal is a text in the reply, and
/// replies are remembered: two million of them take more than the record sets they are about.
final class RefusalCount {

  /// Heap of a refusal: its texts, in the reply that is remembered and in the one that is sent.
  static final int OCTETS = 600;

  private RefusalCount() {}

  /// How many of a whole plan's endpoints are outside the zone, frozen, newer already, or give up
  /// something that a guard may protect.
  static long count(Command command, State state) {
    if (!(Traits.of(command, state).work() instanceof Work.Enacting plan)) {
      return 0;
    }
    return switch (plan.scope()) {
      case Command.Scope.All() -> count(plan.generation(), plan.within(), state);
      case Command.Scope.Named(var named) -> named.size();
    };
  }

  private static long count(long generation, DomainName within, State state) {
    if (!(state.plans().find(generation).orElse(null) instanceof Plan.Sealed plan)) {
      return 0;
    }
    long refusable = 0;
    for (Map.Entry<DomainName, RecordSets> wanted : plan.contents().endpoints().entrySet()) {
      NameState found = state.zones().at(wanted.getKey());
      refusable += isRefusable(generation, within, found, wanted.getValue(), state) ? 1 : 0;
    }
    return refusable;
  }

  private static boolean isRefusable(
      long generation, DomainName within, NameState found, RecordSets contents, State state) {
    if (found.zone().isEmpty()) {
      return within.isRoot() || !found.owner().isWithin(within);
    }
    DomainName apex = found.zone().get().name();
    boolean isElsewhere =
        !found.owner().isWithin(within) || apex.isBelow(within) && !within.isRoot();
    return isElsewhere
        || generation <= found.generation()
        || state.freezes().holding(apex, found.owner()).isPresent()
        || (!found.contents().isEmpty() && !found.contents().equals(contents));
  }
}
