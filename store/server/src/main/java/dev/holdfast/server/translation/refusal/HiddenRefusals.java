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
  private final Set<NeededOverride> lifted = new LinkedHashSet<>();

  private HiddenRefusals() {}

  /// @param first the preview of `slice` in `state`
  public static HiddenRefusals of(
      State state, Plan.Sealed plan, List<DomainName> slice, PlanPreview first) {
    HiddenRefusals found = new HiddenRefusals();
    PlanPreview preview = first;
    while (found.add(state, slice, preview) && state.has(Feature.OVERRIDES_FOR_PLANS)) {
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
        lifted.stream().collect(Collectors.groupingBy(it -> it.getRules(0))).values()) {
      permitted = NeededOverrides.granted(permitted, OverrideAdvice.union(ofRule), generation, "");
    }
    return permitted;
  }

  /// Returns whether the preview has a further guard or name to lift.
  private boolean add(State state, List<DomainName> slice, PlanPreview preview) {
    int known = lifted.size();
    for (DomainName owner : slice) {
      Optional<DomainName> apex = state.zones().enclosing(owner).map(Zone::name);
      List<Refusal> refusals = new ArrayList<>(preview.at(owner).refusals());
      if (refusals.isEmpty()) {
        preview.refusalsOfWholeChange().stream()
            .filter(it -> it.endpoint().equals(apex))
            .forEach(refusals::add);
      }
      for (Refusal refusal : refusals) {
        Optional<NeededOverride> needed = NeededOverrides.of(refusal);
        if (needed.isPresent() && !(refusal instanceof Refusal.DeadAnswer)) {
          lifted.add(needed.get());
          byName.computeIfAbsent(owner, _ -> new LinkedHashSet<>()).add(refusal);
        }
      }
    }
    return lifted.size() > known;
  }

  /// The refusals that an override can lift for the edit of `owner`, in the order of their
  /// appearance.
  public List<Refusal> at(DomainName owner) {
    return List.copyOf(byName.getOrDefault(owner, Set.of()));
  }
}
