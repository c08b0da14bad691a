package dev.holdfast.mapping;

import dev.holdfast.contract.Limits;
import dev.holdfast.v1.DriftEntry;
import dev.holdfast.v1.NeededOverride;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The next steps below a list of drift. The console's `drift.js` follows the same rules.
public final class DriftSteps {

  private DriftSteps() {}

  /// Each step appears once, for all entries that need it. A step is left out if the override of
  /// another step includes its own. That is common with the change budget, which all edits of a
  /// plan need lifted at the same name, their zone's.
  public static List<Step> of(List<DriftEntry> entries) {
    List<Step> steps =
        entries.stream()
            .collect(
                Collectors.groupingBy(
                    DriftEntry::getNextStep, LinkedHashMap::new, Collectors.toList()))
            .values()
            .stream()
            .map(Step::new)
            .toList();
    return steps.stream()
        .filter(step -> steps.stream().noneMatch(other -> other.includes(step)))
        .toList();
  }

  /// The next step that some entries share.
  public static final class Step {
    private final List<DriftEntry> entries;
    private final Set<String> rules;
    private final List<String> names;

    public Step(List<DriftEntry> entries) {
      NeededOverride needed =
          OverrideAdvice.union(entries.stream().map(DriftEntry::getNeededOverride).toList());
      this.entries = List.copyOf(entries);
      this.rules = Set.copyOf(needed.getRulesList());
      this.names = needed.getEndpointsList().stream().limit(Limits.NAMES_PER_CALL).toList();
    }

    public List<DriftEntry> entries() {
      return entries;
    }

    /// `NAMES` stands for the names of the override that the entries need, and the other
    /// placeholders for the name, plan, planner and source of the first entry.
    public String text() {
      DriftEntry entry = entries.getFirst();
      return Advice.of(entry.getNextStep())
          .with("NAMES", Advice.nameList(names))
          .with("NAME", entry.getName())
          .with("PLAN", entry.getGeneration() == 0 ? "" : entry.getGeneration())
          .with("PLANNER", entry.getPlanner())
          .with("SOURCE", entry.getSource())
          .text();
    }

    private boolean includes(Step other) {
      return !other.rules.isEmpty()
          && entries.getFirst().getGeneration() == other.entries.getFirst().getGeneration()
          && rules.size() > other.rules.size()
          && rules.containsAll(other.rules)
          && Set.copyOf(names).containsAll(other.names);
    }
  }
}
