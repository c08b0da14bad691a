package dev.holdfast.source;

import dev.holdfast.endpoint.Change;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// How far a head has come on its way to being fully applied.
///
/// @param doubtedAt the revision at which a part of it was last abandoned, overtaken or undone
/// @param isMixed whether a planner of an earlier release may have written newer files
/// @param liveFor how long the heads of this zone and source were fully applied before `liveSince`.
///   The delay of a retirement is measured on this clock, which starts only when a name waits for
///   it
/// @param liveSince present while that clock runs
public record HeadProgress(
    Extent extent, long doubtedAt, boolean isMixed, Duration liveFor, Optional<Instant> liveSince) {

  static final HeadProgress FIRST =
      new HeadProgress(Extent.NAMES_MISSING, 0, true, Duration.ZERO, Optional.empty());

  /// How much of the version the store has, from the least to the most.
  public enum Extent {
    /// The source no longer has any files of the zone. Its names stay as they are.
    NO_FILES,
    /// The store's list of the names is not complete.
    NAMES_MISSING,
    /// Some differences may be in no sealed plan.
    PARTLY_PLANNED,
    /// Each name is as the version says, or waits for a sealed plan.
    PLANNED;

    public boolean isAtLeast(Extent other) {
      return compareTo(other) >= 0;
    }

    public Extent atMost(Extent other) {
      return isAtLeast(other) ? other : this;
    }
  }

  public Duration liveTime(Instant now) {
    return liveFor.plus(Duration.between(liveSince.orElse(now), now));
  }

  public HeadProgress started(Instant now) {
    return new HeadProgress(
        extent, doubtedAt, isMixed, liveFor, Optional.of(liveSince.orElse(now)));
  }

  public HeadProgress stopped(Instant now) {
    return new HeadProgress(extent, doubtedAt, isMixed, liveTime(now), Optional.empty());
  }

  public HeadProgress reaching(Extent next, Instant now) {
    HeadProgress reached = new HeadProgress(next, doubtedAt, isMixed, liveFor, liveSince);
    return next == Extent.PLANNED ? reached.mixed(false) : reached.stopped(now);
  }

  /// The head counts as planned again once a planner has compared the whole zone after `change`.
  public HeadProgress markedDirty(Change change) {
    return new HeadProgress(
        extent.atMost(Extent.PARTLY_PLANNED),
        change.revision(),
        isMixed,
        liveTime(change.at()),
        Optional.empty());
  }

  public HeadProgress mixed(boolean whether) {
    return new HeadProgress(extent, doubtedAt, whether, liveFor, liveSince);
  }
}
