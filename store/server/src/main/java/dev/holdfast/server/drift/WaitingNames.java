package dev.holdfast.server.drift;

import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.plans.PlanEdits;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.Fence;
import dev.holdfast.protocol.write.PlannedChange;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.NameState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/// Finds the names at which sealed plans can still go live. One instance serves all threads of a
/// node.
///
/// A name's fence only grows while its zone exists. So each search looks only at the names that
/// waited in the previous one, and a plan that is live costs nothing, however large it is.
public final class WaitingNames {
  /// A plan that can still go live at a name.
  ///
  /// @param listedAs the name as the plan lists it, which may be one side of a zone cut
  /// @param differs whether the plan has other records or pools there than are live
  record Waiting(NameState name, DomainName listedAs, Plan.Sealed plan, boolean differs) {
    DomainName owner() {
      return name.owner();
    }
  }

  /// @param apexes of the zones at that time
  private record Found(Set<DomainName> apexes, Map<Long, List<DomainName>> byGeneration) {}

  private volatile Found previous = new Found(Set.of(), Map.of());

  /// Whether `plan` would bring a value to the name that a roll-back has rejected.
  public static boolean isRejected(State state, Plan.Sealed plan, NameState name) {
    return state.rejections().at(name.owner()).stream()
        .anyMatch(it -> PlanEdits.awaited(plan, name).values().stream().anyMatch(it::isIn));
  }

  /// The newest plan first, and the names of each plan in their order.
  List<Waiting> in(State state) {
    Found known = previous;
    boolean hasSameZones = known.apexes() == state.zones().apexes();
    NameLookup lookup = new NameLookup(state.zones());
    List<Waiting> all = new ArrayList<>();
    Map<Long, List<DomainName>> byGeneration = new HashMap<>();
    for (Plan.Sealed plan : state.plans().sealedNewestFirst()) {
      Collection<DomainName> candidates =
          hasSameZones && known.byGeneration().containsKey(plan.generation())
              ? known.byGeneration().get(plan.generation())
              : plan.contents().endpoints().keySet();
      BiPredicate<DomainName, NameState> differs = PlannedChange.exists(state, plan);
      List<DomainName> left = new ArrayList<>();
      for (DomainName owner : candidates) {
        NameState name = lookup.at(owner);
        if (Fence.admits(plan.generation(), name)) {
          left.add(owner);
          all.add(new Waiting(name, owner, plan, differs.test(owner, name)));
        }
      }
      byGeneration.put(plan.generation(), left);
    }
    previous = new Found(state.zones().apexes(), byGeneration);
    return all;
  }
}
