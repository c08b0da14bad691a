package dev.holdfast.drain;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.pcollections.TreePMap;

/// All drains. Expired ones stay here until a later command removes them.
public record Drains(TreePMap<Long, Drain> byId) {

  public static final Drains NONE = new Drains(TreePMap.empty());

  public Optional<Drain> find(long id) {
    return Optional.ofNullable(byId.get(id));
  }

  /// The drains that have not expired, oldest first.
  public List<Drain> inForce(Instant now) {
    return byId.values().stream().filter(drain -> !drain.isExpired(now)).toList();
  }

  public Drains with(Drain drain) {
    return new Drains(byId.plus(drain.id(), drain));
  }

  public Drains without(long id) {
    return new Drains(byId.minus(id));
  }

  /// Returns the same object if no drain has expired.
  public Drains withoutExpired(Instant now) {
    Drains left = this;
    for (Drain drain : byId.values()) {
      left = drain.isExpired(now) ? left.without(drain.id()) : left;
    }
    return left;
  }
}
