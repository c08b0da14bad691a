package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// A name can fail over any number of times without needing more memory: a refresh leaves at most
/// one earlier failover in its history. The edits stay, because a rollback needs them.
final class HistoryJudge {
  /// The revisions that refreshes have made.
  private final Set<Long> refreshes = new HashSet<>();

  void judge(Act act, State before, State after) {
    if (!(act.command() instanceof Command.Refresh)) {
      return;
    }
    for (DomainName owner : act.written()) {
      refreshes.add(after.revision());
      Endpoint was = before.zones().at(owner).endpoint().orElseThrow();
      List<Live> history = after.zones().at(owner).endpoint().orElseThrow().history();
      if (history.stream().filter(it -> refreshes.contains(it.change().revision())).count() > 1) {
        throw Property.ROOM.broken("a history keeps several failovers", owner, history.size());
      }
      if (!history.contains(was.lastEdit())) {
        throw Property.ROOM.broken("a failover takes the last edit from a history", owner);
      }
    }
  }
}
