package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// All versions of the files, sealed plans and edits of a run. Unlike the store, it forgets
/// nothing. A command is added after the judges have seen it.
final class Chronicle {
  /// @param number counts the edits of the run
  /// @param plan that has made the edit, if one has
  record Edit(
      int number,
      Optional<Stated> before,
      Optional<Stated> after,
      Optional<Act.Submitted> plan,
      boolean isUndo) {

    boolean isManualChange() {
      return !isUndo && plan.map(Act.Submitted::isManual).orElse(true);
    }
  }

  /// @param editsBefore the number of edits before the plan was sealed
  record Sealed(Act.Submitted plan, List<DomainName> names, int editsBefore) {
    List<Slot> slots() {
      return names.stream()
          .flatMap(owner -> Slot.at(owner).stream())
          .filter(slot -> !slot.isKeptBy(plan.files()))
          .toList();
    }
  }

  private final List<PlanFiles> versions = new ArrayList<>();
  private final Map<Long, List<DomainName>> staged = new HashMap<>();
  private final SortedMap<Long, Sealed> plans = new TreeMap<>();
  private final Set<Long> deleted = new HashSet<>();
  private final Set<Long> abandoned = new HashSet<>();
  private final Map<Slot, List<Edit>> edits = new HashMap<>();
  private int count;

  void published(PlanFiles files) {
    versions.add(files);
  }

  void follow(Act act) {
    if (act.command() instanceof Command.StageRecordSets stage) {
      stage
          .endpoints()
          .forEach(it ->
              staged.computeIfAbsent(stage.generation(), _ -> new ArrayList<>()).add(it.owner()));
    } else if (act.command() instanceof Command.SealPlan seal
        && act.outcome() instanceof Outcome.PlanSealed) {
      plans.put(
          seal.generation(),
          new Sealed(act.plan().orElseThrow(), staged.get(seal.generation()), count));
    }
    if (act.outcome() instanceof Outcome.PlanAbandoned(long generation)
        && !deleted.contains(generation)) {
      abandoned.add(generation);
    }
    plans.keySet().stream().filter(act::deletes).forEach(deleted::add);
    for (Slot slot : act.editedSlots()) {
      edits
          .computeIfAbsent(slot, _ -> new ArrayList<>())
          .addFirst(
              new Edit(
                  count++,
                  slot.in(act.before()),
                  slot.in(act.after()),
                  act.plan().filter(_ -> act.isEnactment()),
                  act.isUndo()));
    }
  }

  /// A restore deletes all plans.
  void restored() {
    deleted.addAll(plans.keySet());
    plans.clear();
  }

  /// The plans that were ever sealed, by generation.
  SortedMap<Long, Sealed> plans() {
    return plans;
  }

  boolean isDeleted(Act.Submitted plan) {
    return deleted.contains(plan.generation());
  }

  /// The names of the atomic plans that are neither live, nor overtaken, nor deleted.
  Set<DomainName> inAtomicPlans(View view) {
    return plans.values().stream()
        .filter(it ->
            it.plan.author() == Act.Author.ATOMIC_JOB
                && !isDeleted(it.plan)
                && it.names.stream()
                    .allMatch(owner -> view.at(owner).fence() < it.plan.generation()))
        .flatMap(it -> it.names.stream())
        .collect(Collectors.toSet());
  }

  boolean isAbandoned(Act.Submitted plan) {
    return abandoned.contains(plan.generation());
  }

  /// Whether an earlier plan of a planner from other files has had the same value already.
  boolean isRepeated(Act.Submitted plan, Slot slot) {
    return plans.headMap(plan.generation()).values().stream()
        .filter(it ->
            !it.plan.isManual() && !it.plan.isSameChangeAs(plan) && it.names.contains(slot.owner()))
        .anyMatch(it -> slot.in(it.plan.files()).equals(slot.in(plan.files())));
  }

  /// Whether a plan directly follows `earlier` with the same entries, and nothing else has edited
  /// their names.
  boolean onlyRepeats(Sealed repeat, long earlier) {
    Sealed first = plans.get(earlier);
    return first != null
        && !isDeleted(first.plan)
        && plans.subMap(earlier, repeat.plan.generation()).size() == 1
        && first.names.equals(repeat.names)
        && first.plan.files().equals(repeat.plan.files())
        && first.slots().stream()
            .allMatch(slot ->
                editsSince(first, slot).stream()
                    .allMatch(it -> it.plan.filter(by -> by.generation() == earlier).isPresent()));
  }

  /// Whether all plans from `first` to the generation `last` have the same value, and none has gone
  /// live without it.
  boolean isStatedUpTo(Sealed first, Slot slot, long last) {
    return plans.subMap(first.plan.generation(), last + 1).values().stream()
        .allMatch(it ->
            slot.in(it.plan.files()).equals(slot.in(first.plan.files()))
                && it.plan.atOpening().at(slot.owner()).fence() != first.plan.generation());
  }

  /// The edits of a record set, newest first.
  List<Edit> edits(Slot slot) {
    return edits.getOrDefault(slot, List.of());
  }

  List<Edit> editsSince(Sealed plan, Slot slot) {
    return edits(slot).stream().takeWhile(it -> it.number >= plan.editsBefore).toList();
  }

  /// The last edit that has brought this value. An undo has only returned to that value.
  Optional<Edit> origin(Slot slot, Optional<Stated> value) {
    return edits(slot).stream().filter(it -> !it.isUndo && it.after.equals(value)).findFirst();
  }

  /// Whether somebody has committed another value for the record set between these two versions.
  boolean hasChanged(Slot slot, PlanFiles from, PlanFiles to) {
    int first = position(from);
    return IntStream.range(first + 1, position(to))
        .anyMatch(i -> !slot.in(versions.get(i)).equals(slot.in(from)));
  }

  /// A revert is equal to an earlier version, but is another commit.
  private int position(PlanFiles files) {
    return IntStream.range(0, versions.size())
        .filter(i -> versions.get(i) == files)
        .findFirst()
        .orElse(versions.lastIndexOf(files));
  }
}
