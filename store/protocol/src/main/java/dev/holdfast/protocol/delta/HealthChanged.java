package dev.holdfast.protocol.delta;

import dev.holdfast.backend.BackendReports;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.Rdata;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// Planners have reported on backends, a report has expired, or the ballots have changed. Most
/// reports only renew the previous ones, and most votes change no health state, so the methods
/// offer ever narrower views. Each costs as much as the checks that have changed.
public record HealthChanged(State before, State after) implements StateChange {

  /// All that selection reads of a ballot.
  private record Seen(
      List<String> callers,
      boolean isDown,
      int weight,
      Optional<List<Rdata>> found,
      boolean isOld) {}

  /// Whether the stored reports differ, if only in their times.
  public boolean changesReports() {
    return before.backends() != after.backends();
  }

  /// Visits planner and check of each stored result that was added, replaced or removed.
  public void forEachResult(BiConsumer<String, String> visitor) {
    before.backends().differences(after.backends(), visitor);
  }

  /// Whether a planner reports a check that was in no unexpired report of that planner.
  public boolean bringsFirstResult() {
    BackendReports known = before.backends().withoutExpired(after.clock());
    AtomicBoolean isNew = new AtomicBoolean();
    known.differences(
        after.backends(),
        (planner, check) -> {
          if (!known.resultsOf(planner).containsKey(check)) {
            isNew.set(true);
          }
        });
    return isNew.get();
  }

  /// Visits the checks of which a ballot has changed.
  public void forEachBallot(Consumer<String> visitor) {
    before
        .verdicts()
        .byCheck()
        .differences(after.verdicts().byCheck(), (check, _, _) -> visitor.accept(check));
  }

  /// The checks of which a ballot has changed, or a result has changed or expired.
  public Set<String> touchedChecks() {
    Set<String> checks = new LinkedHashSet<>();
    inForce(before).differences(inForce(after), (_, check) -> checks.add(check));
    forEachBallot(checks::add);
    return checks;
  }

  /// Whether some check may give its names other facts.
  public boolean changesFacts() {
    return touchedChecks().stream().anyMatch(this::changesFacts);
  }

  /// Whether the names of a [touched][#touchedChecks] check may have other facts.
  public boolean changesFacts(String check) {
    return !after.has(Feature.VERDICTS) || !seen(check, before).equals(seen(check, after));
  }

  private static BackendReports inForce(State state) {
    return state.backends().withoutExpired(state.clock());
  }

  private static List<Seen> seen(String check, State state) {
    return state.verdicts().ballots(check).stream()
        .map(it ->
            new Seen(
                it.callers(),
                it.verdict().isDown(),
                it.verdict().weight(),
                it.verdict().found(),
                it.isOld(check, state.backends(), state.clock())))
        .toList();
  }
}
