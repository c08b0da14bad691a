package dev.holdfast.server.translation.refusal;

import dev.holdfast.format.Feature;
import dev.holdfast.mapping.OverrideAdvice;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.plans.PlanPreview;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.NeededOverride;
import dev.holdfast.zone.Zone;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Finds all guards that stand between each name of a slice and its plan.
///
/// One preview does not show them all. If `www` moves to other addresses, `max-removal` refuses
/// `www`. Only when that is lifted does the guard refuse `docs`, a CNAME to `www`, and only then
/// does the change count against the zone's budget. A printed command may lift only what was shown
/// with it, so an operator would need three commands. This class therefore lifts what it has found
/// in a copy of the state, and previews again until nothing new turns up.
///
/// It never lifts or reports `dead-answer`, which has a command of its own.
public final class HiddenRefusals {
  private final Map<DomainName, Set<Refusal>> byName = new HashMap<>();

  /// The first refusal of each guard at each name.
  private final Map<NeededOverride, Refusal> lifted = new LinkedHashMap<>();

  private HiddenRefusals() {}

  /// @param first the preview of `slice` in `state`
  public static HiddenRefusals of(
      State state, Plan.Sealed plan, List<DomainName> slice, PlanPreview first) {
    HiddenRefusals found = new HiddenRefusals();
    PlanPreview preview = first;
    while (found.add(state, plan, slice, preview) && state.has(Feature.OVERRIDES_FOR_PLANS)) {
      State permitted = found.withOverrides(state, plan.generation());
      preview = PlanPreview.ofSlice(permitted, plan, slice, state.clock());
    }
    return found;
  }

  /// Each guard gets its own override. One for all would lift each guard at each name, and so hide
  /// refusals.
  private State withOverrides(State state, long generation) {
    State permitted = state;
    for (List<NeededOverride> ofRule :
        lifted.keySet().stream().collect(Collectors.groupingBy(it -> it.getRules(0))).values()) {
      permitted = NeededOverrides.granted(permitted, OverrideAdvice.union(ofRule), generation, "");
    }
    return permitted;
  }

  /// Returns whether the preview has a further guard or name to lift.
  private boolean add(State state, Plan.Sealed plan, List<DomainName> slice, PlanPreview preview) {
    int known = lifted.size();
    for (DomainName owner : slice) {
      Optional<DomainName> apex = state.zones().enclosing(owner).map(Zone::name);
      List<Refusal> refusals = new ArrayList<>(preview.at(owner).refusals());
      refusals.removeIf(Refusal.PartOfAtomicPlan.class::isInstance);
      if (refusals.isEmpty()) {
        // In an atomic plan, a refusal at a CNAME to one of its names also stops the whole change.
        preview.refusalsOfWholeChange().stream()
            .filter(it -> plan.isAtomic() || it.endpoint().equals(apex))
            .forEach(refusals::add);
      }
      for (Refusal refusal : refusals) {
        Optional<NeededOverride> needed = NeededOverrides.of(refusal);
        if (needed.isPresent() && !(refusal instanceof Refusal.DeadAnswer)) {
          lifted.putIfAbsent(needed.get(), refusal);
          byName.computeIfAbsent(owner, _ -> new LinkedHashSet<>()).add(refusal);
        }
      }
    }
    return lifted.size() > known;
  }

  /// The refusals that an override can lift for the edit of `owner`, in the order of their
  /// appearance. An override lifts each of its guards at each of its names, so the refusals of
  /// other edits that it would lift too come last.
  public List<Refusal> at(DomainName owner) {
    Set<Refusal> refusals = new LinkedHashSet<>(byName.getOrDefault(owner, Set.of()));
    NeededOverride all =
        OverrideAdvice.union(
            refusals.stream().flatMap(it -> NeededOverrides.of(it).stream()).toList());
    for (String name : all.getEndpointsList()) {
      for (String rule : all.getRulesList()) {
        Optional.ofNullable(lifted.get(OverrideAdvice.needed(rule, name))).ifPresent(refusals::add);
      }
    }
    return List.copyOf(refusals);
  }
}
