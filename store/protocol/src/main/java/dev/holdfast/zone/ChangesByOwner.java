package dev.holdfast.zone;

import dev.holdfast.record.DomainName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The changes of one command, at most one for each owner, in the order they were proposed.
///
/// A whole plan is proposed in the order of its names and searched in place, because an index of
/// two million names would take more memory than the changes.
public final class ChangesByOwner {

  private final List<EndpointUpdate> changes = new ArrayList<>();

  /// The position of each owner in `changes`. It stays empty as long as the changes arrive in the
  /// order of their names.
  private final Map<DomainName, Integer> index = new HashMap<>();

  public static ChangesByOwner of(EndpointUpdate change) {
    ChangesByOwner one = new ChangesByOwner();
    one.put(change);
    return one;
  }

  public boolean contains(DomainName owner) {
    return place(owner) >= 0;
  }

  /// Adds a change, or puts it in place of the one of the same owner.
  public void put(EndpointUpdate change) {
    int place = place(change.owner());
    if (place >= 0) {
      changes.set(place, change);
      return;
    }
    if (index.isEmpty() && isBehindAll(change.owner())) {
      changes.add(change);
      return;
    }
    if (index.isEmpty()) {
      for (int at = 0; at < changes.size(); at++) {
        index.put(changes.get(at).owner(), at);
      }
    }
    index.put(change.owner(), changes.size());
    changes.add(change);
  }

  private boolean isBehindAll(DomainName owner) {
    return changes.isEmpty() || changes.getLast().owner().compareTo(owner) < 0;
  }

  private int place(DomainName owner) {
    if (!index.isEmpty()) {
      return index.getOrDefault(owner, -1);
    }
    if (isBehindAll(owner)) {
      return -1;
    }
    int low = 0;
    int high = changes.size() - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      int order = owner.compareTo(changes.get(middle).owner());
      if (order == 0) {
        return middle;
      }
      if (order > 0) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return -1;
  }

  public Collection<EndpointUpdate> all() {
    return Collections.unmodifiableList(changes);
  }

  /// The changes after the first `skipped` ones.
  public Collection<EndpointUpdate> from(int skipped) {
    return skipped == 0 ? all() : changes.subList(skipped, changes.size());
  }

  public int size() {
    return changes.size();
  }
}
