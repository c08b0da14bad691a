package dev.holdfast.protocol.state;

import dev.holdfast.zone.EndpointUpdate;
import java.util.AbstractList;
import java.util.Collection;
import java.util.List;
import java.util.RandomAccess;

/// One [Event.EndpointChanged] for each change, created on access: a command may change two million
/// endpoints, and watchers read one event at a time.
public final class EndpointEvents extends AbstractList<Event> implements RandomAccess {

  private final List<Event> first;
  private final EndpointUpdate[] changes;

  private EndpointEvents(List<Event> first, EndpointUpdate[] changes) {
    this.first = first;
    this.changes = changes;
  }

  public static EndpointEvents of(Collection<EndpointUpdate> changes) {
    return new EndpointEvents(List.of(), changes.toArray(EndpointUpdate[]::new));
  }

  /// These events behind `event`.
  public EndpointEvents after(Event event) {
    return new EndpointEvents(List.of(event), changes);
  }

  @Override
  public Event get(int index) {
    if (index < first.size()) {
      return first.get(index);
    }
    EndpointUpdate change = changes[index - first.size()];
    return new Event.EndpointChanged(change.zone().name(), change.owner().plain(), change.after());
  }

  @Override
  public int size() {
    return first.size() + changes.length;
  }
}
