package dev.holdfast.guard;

import dev.holdfast.endpoint.Change;
import dev.holdfast.record.DomainName;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;

/// A standing permission to delete the names of one zone at and below `suffix` without an override.
///
/// @param by the change that has set the terms
/// @param spent the deletions that count for the budget
public record Retirement(DomainName suffix, Terms terms, Change by, BudgetUsage spent) {

  /// The most permissions of one zone. They are stored with the zone's settings, which every write
  /// to the zone sums up anew.
  public static final int MAX_IN_ZONE = 100;

  /// @param delay how long a name must have been missing from the plan files
  /// @param budget how many names may be deleted within `window`
  public record Terms(Duration delay, int budget, Duration window) {

    public static final int MAX_BUDGET = 1_000;
    public static final Duration MIN = Duration.ofSeconds(1);
    public static final Duration MAX = Duration.ofDays(30);

    public Terms {
      if (budget < 1 || budget > MAX_BUDGET) {
        throw new IllegalArgumentException(
            "the budget is %d; it must be from 1 to %d".formatted(budget, MAX_BUDGET));
      }
      if (Stream.of(delay, window).anyMatch(it -> it.compareTo(MIN) < 0 || it.compareTo(MAX) > 0)) {
        throw new IllegalArgumentException(
            "the delay and the window must be from 1 second to 30 days");
      }
    }

    public String text() {
      return "delay %s, budget %d within %s"
          .formatted(DurationText.text(delay), budget, DurationText.text(window));
    }
  }

  /// How many more names may be deleted at `now`.
  public int left(Instant now) {
    return Math.max(0, terms.budget - spent.within(terms.window, now));
  }

  /// This permission without one deletion that was made at `time`.
  public Retirement refunded(Instant time) {
    return new Retirement(suffix, terms, by, spent.refunded(time, terms.window));
  }

  public Retirement spending(int names, Instant now) {
    return new Retirement(suffix, terms, by, spent.with(names, terms.window, now));
  }
}
