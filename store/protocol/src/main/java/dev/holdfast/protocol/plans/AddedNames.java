package dev.holdfast.protocol.plans;

import dev.holdfast.endpoint.Live;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.NewNames;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.NameState;
import java.util.List;
import java.util.Optional;

/// Finds the names that a plan has created, or that a later plan has created for it. The golden
/// script `undo-added-names.txt` shows the rules.
///
/// [PlanEdits#inForce] compares neighbours in a history. The first records of a name have no
/// predecessor there, so it cannot find them. Suppose that plan 3 adds a wrong name below a
/// wildcard and waits for a stage, and that plan 4 then brings this name. The rollback of plan 3
/// must delete the name, although its history is empty and does not mention plan 3.
public record AddedNames(State state, PlanEdits plan) {

  /// The record sets that the name has got with its creation, if they still have the plan's values.
  public List<RecordType> firstSets(NameState name) {
    Optional<Live> creation = creation(name).filter(_ -> state.has(Feature.ADDED_NAMES));
    if (creation.isEmpty()) {
      return List.of();
    }
    Live first = creation.get();
    return first.wanted().differing(Wanted.NONE).stream()
        .filter(type ->
            first.wanted().isSameAt(type, name.wanted())
                && plan.origin(name.endpoint().orElseThrow(), type, name.wanted()).isEmpty()
                && plan.hasCreated(name, type, first))
        .toList();
  }

  /// Whether the rollback has to undo the creation of the name, or to list the name as added.
  boolean isInForce(NameState name) {
    if (!state.has(Feature.ADDED_NAMES)) {
      return PlanChanges.isAsAddedBelowWildcard(name, plan.firstGeneration());
    }
    return !firstSets(name).isEmpty()
        && (name.endpoint().orElseThrow().previousOther().isEmpty() || isBelowWildcard(name));
  }

  /// Whether a wildcard would answer for the name without the names that the plan has added.
  public boolean isBelowWildcard(NameState name) {
    return NewNames.wildcard(name, it -> NewNames.isOlder(it, plan.firstGeneration()) && !has(it))
        .isPresent();
  }

  /// A name that was deleted earlier returns by an edit of its empty contents.
  private boolean has(NameState name) {
    return state.has(Feature.ADDED_NAMES)
        && (!firstSets(name).isEmpty()
            || plan.inForce(name).stream().anyMatch(it -> it.before().wanted().isEmpty()));
  }

  /// The oldest version of the name, unless the history may have lost an older one.
  private static Optional<Live> creation(NameState name) {
    int limit = name.zone().orElseThrow().settings().historyLimit();
    return name.endpoint()
        .filter(it -> it.history().size() < limit)
        .map(it -> it.history().isEmpty() ? it.live() : it.history().getLast());
  }
}
