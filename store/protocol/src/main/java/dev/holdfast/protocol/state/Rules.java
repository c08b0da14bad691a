package dev.holdfast.protocol.state;

import dev.holdfast.format.Feature;
import java.util.Map;
import java.util.TreeMap;

/// The format version in use and the limits. A log entry switches the version, so all members apply
/// the same rules at every log index, and an old log gives the same state again.
///
/// @param format the version in use: see [Formats]
/// @param lowered limits that differ from [Limit#usual], for tests and the simulation
public record Rules(int format, Map<Limit, Long> lowered) {

  /// Those of everything this software knows.
  public static final Rules NEWEST = of(Formats.NEWEST);

  private static final long OPEN_PLANS_BEFORE = 64;

  public Rules {
    lowered = Map.copyOf(lowered);
  }

  public static Rules of(int format) {
    return new Rules(format, Map.of());
  }

  /// These rules with another value for one limit.
  public Rules with(Limit limit, long most) {
    Map<Limit, Long> others = new TreeMap<>(lowered);
    others.remove(limit);
    Rules usual = new Rules(format, others);
    if (usual.most(limit) == most) {
      return usual;
    }
    others.put(limit, most);
    return new Rules(format, others);
  }

  /// These rules from the time on when `version` is in use, which may be so already.
  public Rules reaching(int version) {
    return version > format ? new Rules(version, lowered) : this;
  }

  public long most(Limit limit) {
    Long own = lowered.get(limit);
    if (own != null) {
      return own;
    }
    return limit == Limit.OPEN_PLANS && !Feature.ROOM_FOR_PLANS.isIn(format)
        ? OPEN_PLANS_BEFORE
        : limit.usual();
  }
}
