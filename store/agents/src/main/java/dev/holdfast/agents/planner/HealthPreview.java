package dev.holdfast.agents.planner;

import dev.holdfast.agents.health.HealthCheck;
import dev.holdfast.agents.health.PooledRecordSet;
import dev.holdfast.agents.health.PooledRecordSet.Change;
import dev.holdfast.agents.health.ReportedHealth;
import dev.holdfast.agents.planfile.PlannedContents;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.record.RecordSet;
import dev.holdfast.v1.Backend;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// What planners would publish from plan files if the health of one backend changed.
public final class HealthPreview {

  private final Map<String, HealthCheck> checks = new HashMap<>();
  private final Set<HealthCheck> down = new HashSet<>();
  private final List<PooledRecordSet> pooled;

  /// @param backends all that are reported to the store
  public HealthPreview(PlannedContents plans, Collection<Backend> backends) {
    plans.checks().forEach(check -> checks.put(ReportedHealth.name(check), check));
    Map<HealthCheck, Integer> weights = new HashMap<>();
    for (Backend backend : backends) {
      HealthCheck check = checks.get(backend.getCheck());
      if (check != null && backend.getDown()) {
        down.add(check);
      }
      if (check != null && backend.getWeight() > 0) {
        weights.put(check, backend.getWeight());
      }
    }
    this.pooled = plans.withWeights(weights).pooled();
  }

  /// The record sets that the backend's health decides over, a line each. Empty if it is not in the
  /// plan files.
  public List<String> afterChangeOf(Backend backend) {
    HealthCheck changed = checks.get(backend.getCheck());
    Set<HealthCheck> then = new HashSet<>(down);
    if (!then.remove(changed)) {
      then.add(changed);
    }
    return pooled.stream()
        .filter(set -> set.checks().contains(changed))
        .map(set -> set.owner() + " " + text(set, changed, then))
        .toList();
  }

  private String text(PooledRecordSet set, HealthCheck changed, Set<HealthCheck> then) {
    if (changed.target() instanceof HealthCheck.Target.Lookup lookup) {
      return lookup.type()
          + (then.contains(changed)
              ? " keeps its live addresses"
              : " gets the addresses of " + lookup.name());
    }
    return TypeText.print(set.lastResort().type())
        + " "
        + text(set.select(down).change(), set.select(then).change());
  }

  private static String values(RecordSet set) {
    return set.rdata().stream()
        .map(value -> RdataText.print(set.type(), value))
        .collect(Collectors.joining(", "));
  }

  private static String text(Change now, Change then) {
    return switch (then) {
      case Change.Publish(RecordSet set) ->
          (then.equals(now) ? "stays " : "becomes ")
              + IntStream.rangeClosed(0, set.variants().size())
                  .mapToObj(number ->
                      (number == 0 ? "" : "for rule %d ".formatted(number))
                          + values(set.variant(number)))
                  .collect(Collectors.joining("; "));
      case Change.KeepSome _ -> "keeps the live addresses of the rules whose pools fail";
      case Change.Keep _ -> "keeps its live addresses";
      case Change.Delete _ -> "is deleted";
    };
  }
}
