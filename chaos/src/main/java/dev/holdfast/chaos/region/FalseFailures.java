package dev.holdfast.chaos.region;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// Finds the working backends that most planners report as down, from the reports as they are sent.
///
/// A planner on a busy machine can exceed the timeout of a check. The answer then rightly lacks
/// that backend, and resembles an earlier one. [BackendHealth] misses this if the store is
/// unavailable for most of that time, or if the backend has only just returned.
final class FalseFailures {

  private final Predicate<String> hasFailed;
  private final Map<String, Set<String>> downFor = new HashMap<>();
  private final Set<String> planners = new HashSet<>();
  private final Set<String> found = new HashSet<>();

  /// @param hasFailed whether the backend at an address really fails at this moment
  FalseFailures(Predicate<String> hasFailed) {
    this.hasFailed = hasFailed;
  }

  /// A planner that repeats its result after the return of the backend is only late.
  synchronized void reported(String planner, String address, boolean isDown) {
    planners.add(planner);
    Set<String> down = downFor.computeIfAbsent(address, _ -> new HashSet<>());
    if (!isDown) {
      down.remove(planner);
    } else if (down.add(planner) && 2 * down.size() > planners.size() && !hasFailed.test(address)) {
      found.add(address);
    }
  }

  /// Forgets the failures from the start of the planners, before answers are checked.
  synchronized void clear() {
    found.clear();
  }

  synchronized boolean isAnyOf(Collection<String> addresses) {
    return addresses.stream().anyMatch(found::contains);
  }
}
