package dev.holdfast.guard;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// How many endpoints of a zone were changed lately, for the budget of [MaxEndpointsChanged].
///
/// Changes are added up in steps of a sixtieth of the window, so this stays small however many
/// there are. A change counts from the end of its step, and so never for too short a time.
public record BudgetUsage(List<Step> oldestFirst) {

  public static final BudgetUsage NONE = new BudgetUsage(List.of());

  private static final int STEPS = 60;

  public record Step(Instant end, int endpoints) {}

  public BudgetUsage {
    oldestFirst = List.copyOf(oldestFirst);
  }

  /// The changes that count at `now`.
  public int within(Duration window, Instant now) {
    return current(window, now).stream().mapToInt(Step::endpoints).sum();
  }

  /// The first time from `now` on at which at most `endpoints` changes count.
  public Instant whenDownTo(int endpoints, Duration window, Instant now) {
    int left = within(window, now);
    Instant when = now;
    for (Step step : current(window, now)) {
      if (left <= endpoints) {
        break;
      }
      left -= step.endpoints();
      when = step.end().plus(window);
    }
    return when;
  }

  /// These changes and more at `now`, without those that no longer count.
  public BudgetUsage with(int endpoints, Duration window, Instant now) {
    List<Step> steps = current(window, now);
    if (!steps.isEmpty() && !now.isAfter(steps.getLast().end())) {
      Step last = steps.removeLast();
      steps.add(new Step(last.end(), last.endpoints() + endpoints));
    } else {
      long millis = window.dividedBy(STEPS).toMillis();
      Instant end = Instant.ofEpochMilli(Math.ceilDiv(now.toEpochMilli(), millis) * millis);
      steps.add(new Step(end, endpoints));
    }
    return new BudgetUsage(steps);
  }

  /// These changes without one that was made at `time`, because it has been undone.
  public BudgetUsage refunded(Instant time, Duration window) {
    List<Step> steps = new ArrayList<>(oldestFirst);
    steps.replaceAll(step ->
        !time.isAfter(step.end()) && time.plus(window.dividedBy(STEPS)).isAfter(step.end())
            ? new Step(step.end(), step.endpoints() - 1)
            : step);
    steps.removeIf(step -> step.endpoints() == 0);
    return new BudgetUsage(steps);
  }

  private List<Step> current(Duration window, Instant now) {
    List<Step> steps = new ArrayList<>(oldestFirst);
    steps.removeIf(step -> !step.end().plus(window).isAfter(now));
    return steps;
  }
}
