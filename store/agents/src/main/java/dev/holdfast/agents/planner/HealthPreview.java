package dev.holdfast.agents.planner;

import dev.holdfast.agents.planfile.contents.DynamicRecord;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.protocol.selection.Selection;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.v1.Backend;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.Fact;
import dev.holdfast.wanted.PooledSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// What the store would select from plan files if the health of one backend changed. Drains and
/// guards are left aside.
public final class HealthPreview {
  private final Map<String, Backend> healthStates = new HashMap<>();
  private final Map<String, List<DynamicRecord>> byCheck = new HashMap<>();

  /// @param backends all that the store lists
  public HealthPreview(PlannedContents plans, Collection<Backend> backends) {
    backends.forEach(backend -> healthStates.put(backend.getCheck(), backend));
    for (DynamicRecord record : plans.pooled()) {
      record
          .definition()
          .checks()
          .forEach(
              check -> byCheck.computeIfAbsent(check.key(), _ -> new ArrayList<>()).add(record));
    }
  }

  /// The record sets that the backend's health decides over, a line each. Empty if it is not in the
  /// plan files.
  ///
  /// @param isShown whether all backends of a name are known, which a correct preview needs
  public List<String> afterChangeOf(Backend backend, Predicate<DomainName> isShown) {
    List<String> lines = new ArrayList<>();
    for (DynamicRecord record : byCheck.getOrDefault(backend.getCheck(), List.of())) {
      if (!isShown.test(record.owner())) {
        continue;
      }
      for (Alias alias : record.definition().aliases()) {
        if (alias.lookup().key().equals(backend.getCheck())) {
          lines.add(
              record.owner()
                  + " "
                  + alias.type()
                  + (backend.getDown()
                      ? " gets the addresses of " + alias.target()
                      : " keeps its live addresses"));
        }
      }
      for (PooledSet set : record.definition().pooled()) {
        Optional<RecordSet> now = select(set, backend, Optional.empty());
        Optional<RecordSet> then =
            select(set, backend.toBuilder().setDown(!backend.getDown()).setOld(false).build(), now);
        lines.add(
            record.owner()
                + " "
                + set.type()
                + then.map(it -> (then.equals(now) ? " stays " : " becomes ") + text(it))
                    .orElse(" is deleted"));
      }
    }
    return lines;
  }

  /// The answer with `assumed` instead of the health state of its check.
  private Optional<RecordSet> select(PooledSet set, Backend assumed, Optional<RecordSet> previous) {
    Map<Rdata, Fact> facts = new HashMap<>();
    set.checks()
        .forEach((value, check) -> {
          Backend backend =
              check.key().equals(assumed.getCheck()) ? assumed : healthStates.get(check.key());
          if (backend != null && !backend.getUnchecked()) {
            facts.put(
                value,
                new Fact(
                    backend.getDown() ? Fact.Health.DOWN : Fact.Health.UP,
                    backend.getWeight(),
                    Fact.Drained.NO,
                    backend.getOld()));
          }
        });
    return Selection.of(set, facts, previous, _ -> true);
  }

  private static String text(RecordSet set) {
    return IntStream.rangeClosed(0, set.variants().size())
        .mapToObj(number ->
            (number == 0 ? "" : "for rule %d ".formatted(number)) + values(set.variant(number)))
        .collect(Collectors.joining("; "));
  }

  private static String values(RecordSet set) {
    return set.rdata().stream()
        .map(value -> RdataText.print(set.type(), value))
        .collect(Collectors.joining(", "));
  }
}
