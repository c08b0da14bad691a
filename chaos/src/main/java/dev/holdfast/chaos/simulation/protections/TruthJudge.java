package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.protocol.plans.PlanPreview;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.v1.DrainCause;
import dev.holdfast.v1.DrainSummary;
import dev.holdfast.v1.UndrainedName;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Each preview equals the effect of its command, and the drift lists all names that differ from
/// the files.
final class TruthJudge {

  private final World world;

  TruthJudge(World world) {
    this.world = world;
  }

  /// @param preview of the same command in the same state
  void judgePreview(Act act, PlanPreview preview, Collection<DomainName> owners) {
    boolean isRefused = act.outcome() instanceof Outcome.Refused;
    if (isRefused && preview.refusedCount() == 0 && preview.refusalsOfWholeChange().isEmpty()) {
      throw Property.TRUTH.broken("the preview of a plan lacks its refusal", act.outcome());
    }
    for (DomainName owner : isRefused ? List.<DomainName>of() : owners) {
      View.Name name = act.after().at(owner);
      boolean isEdited = !act.editedTypes(owner).isEmpty();
      boolean hasChanged = isEdited || !name.answers().equals(act.before().at(owner).answers());
      PlanPreview.Verdict verdict = preview.at(owner);
      if (verdict instanceof PlanPreview.Verdict.WouldChange ? !hasChanged : isEdited) {
        throw Property.TRUTH.broken(
            "a plan does not do what its preview shows", verdict, act.before().at(owner), name);
      }
    }
    world.count(Situation.PLAN_PREVIEWED);
  }

  /// @param preview the names that the store listed before the drain
  /// @param status that it shows once the answers have followed
  void judgeDrain(
      Command.Drain drain,
      View before,
      View after,
      List<UndrainedName> preview,
      DrainSummary status) {
    Map<String, UndrainedName> listed =
        preview.stream().collect(Collectors.toMap(UndrainedName::getName, it -> it));
    int remaining = 0;
    for (View.Name was : before.names().values()) {
      View.Name name = after.at(was.owner());
      UndrainedName shown = listed.get(was.owner().toString());
      remaining += hasAddress(name, drain) ? 1 : 0;
      if (was.owner().isOuterSide() && shown != null) {
        world.count(Situation.PARENT_RECORD_DRAINED);
      }
      if (shown == null ? hasAddress(was, drain) : !isAsShown(name, shown, drain)) {
        throw Property.TRUTH.broken("a drain does not do what its preview shows", was, name, shown);
      }
      for (RecordType family : Catalogue.FAMILIES) {
        boolean hasLost =
            was.answer(family).stream()
                .anyMatch(address ->
                    world.covers(drain, was.owner(), address)
                        && !name.answer(family).contains(address));
        if (hasLost
            && was.live().orElseThrow().contents().find(family).orElseThrow().ttlSeconds()
                > status.getLongestTtlSeconds()) {
          throw Property.TRUTH.broken(
              "caches keep a drained address for longer than the drain shows", was, status);
        }
      }
    }
    if (status.getRemainingCount() < remaining || status.getPendingCount() > 0) {
      throw Property.TRUTH.broken(
          "the status of a drain is wrong", remaining + " names remain", status);
    }
    world.count(Situation.DRAIN_PREVIEWED);
  }

  private boolean hasAddress(View.Name name, Command.Drain drain) {
    return name.addresses().stream()
        .anyMatch(address -> world.covers(drain, name.owner(), address));
  }

  private boolean isAsShown(View.Name name, UndrainedName shown, Command.Drain drain) {
    SortedSet<String> values = name.addresses();
    values.addAll(name.answer(RecordType.CNAME));
    boolean isToLose = shown.getCause() == DrainCause.DRAIN_CAUSE_WAITING_FOR_PLANNER;
    return (name.addresses().isEmpty() || isToLose != hasAddress(name, drain))
        && (!isToLose && shown.getExpectedCount() == 0
            || values.equals(new TreeSet<>(shown.getExpectedList())));
  }

  /// @param files that all planners have
  void judgeDrift(View view, PlanFiles files, Set<DomainName> drift) {
    for (DomainName owner : files.entries().keySet()) {
      boolean differs = !files.differences(view.at(owner)).isEmpty();
      if (differs && !drift.contains(owner)) {
        throw Property.TRUTH.broken(
            "the drift lacks a name that differs from its file",
            view.at(owner),
            files.entries().get(owner));
      }
      if (differs) {
        world.count(Situation.DRIFT_LISTED);
      }
    }
  }

  /// @param orphans the live names that have left the files
  void judgeOrphans(Set<DomainName> orphans, Set<DomainName> drift) {
    for (DomainName owner : orphans) {
      if (!drift.contains(owner)) {
        throw Property.TRUTH.broken("the drift lacks a name that has left the files", owner);
      }
      world.count(owner.isOuterSide() ? Situation.PARENT_ORPHAN_LISTED : Situation.ORPHAN_LISTED);
    }
  }
}
