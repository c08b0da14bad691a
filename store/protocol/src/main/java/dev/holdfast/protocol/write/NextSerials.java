package dev.holdfast.protocol.write;

import dev.holdfast.protocol.core.Draft;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.Zones;
import java.util.Set;
import java.util.TreeSet;

/// Raises the SOA serial of each zone once for all writes of a command.
final class NextSerials {

  private NextSerials() {}

  /// `written` with the next serial of each zone in which an endpoint has changed. Such a zone also
  /// forgets deleted names if it has too many.
  static Zones of(State state, Draft draft, Zones written) {
    Set<DomainName> apexes = new TreeSet<>();
    draft.changed().all().forEach(update -> apexes.add(update.zone().name()));
    Zones next = written;
    for (DomainName apex : apexes) {
      next = next.with(DeletedNames.afterWrite(state, next.find(apex).orElseThrow().nextVersion()));
    }
    return next;
  }
}
