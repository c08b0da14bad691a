package dev.holdfast.server.drift;

import dev.holdfast.contract.Limits;
import dev.holdfast.protocol.plans.PlanPreview;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.translation.refusal.HiddenRefusals;
import dev.holdfast.zone.Zone;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongFunction;

/// The [PlanPreview]s of waiting plans, in the slices that an enactor with default options writes.
/// A slice is tried when one of its names is first asked for, and only once.
public final class PlanTrials {

  private final NameRanges ranges;
  private final LongFunction<List<List<DomainName>>> names;

  /// By generation, and by the name as the plan lists it.
  private final Map<Long, NavigableMap<DomainName, PlanPreview>> tried = new HashMap<>();

  private final Map<PlanPreview, HiddenRefusals> searched = new IdentityHashMap<>();

  private int triedNames;

  /// @param names gives the names that an enactor writes of a plan, in their order, in parts of any
  ///   size
  public PlanTrials(NameRanges ranges, LongFunction<List<List<DomainName>>> names) {
    this.ranges = ranges;
    this.names = names;
  }

  private NavigableMap<DomainName, PlanPreview> of(long generation) {
    return tried.computeIfAbsent(generation, _ -> new TreeMap<>());
  }

  /// Whether [#refusal] needs no further preview.
  boolean isTried(long generation, DomainName listedAs) {
    return of(generation).containsKey(listedAs);
  }

  boolean isAnyTried(long generation, DomainName lowest, DomainName highest) {
    DomainName next = of(generation).ceilingKey(lowest.plain());
    return next != null && next.plain().compareTo(highest) <= 0;
  }

  /// The refusal that keeps the plan from going live at this name: its own, or else one of the
  /// whole slice, that of its own zone first.
  public Optional<Refusal> refusal(long generation, DomainName listedAs) {
    PlanPreview preview = preview(generation, listedAs);
    List<Refusal> whole = preview.refusalsOfWholeChange();
    Optional<DomainName> apex = ranges.state().zones().enclosing(listedAs).map(Zone::name);
    List<Refusal> own = preview.at(listedAs).refusals();
    return own.stream()
        .filter(it -> !(it instanceof Refusal.PartOfAtomicPlan))
        .findFirst()
        .or(() -> whole.stream().filter(one -> one.endpoint().equals(apex)).findFirst())
        .or(() -> whole.stream().findFirst())
        .or(() -> own.stream().findFirst());
  }

  /// All refusals at this name that an override can lift, except `dead-answer`. This takes further
  /// previews of its slice, so only the names that are shown ask for it.
  List<Refusal> liftable(long generation, DomainName listedAs) {
    return searched
        .computeIfAbsent(
            preview(generation, listedAs),
            first ->
                HiddenRefusals.of(
                    ranges.state(),
                    ranges.plan(generation),
                    slice(names.apply(generation), listedAs),
                    first))
        .at(listedAs);
  }

  /// The preview of the slice that has this name.
  PlanPreview preview(long generation, DomainName listedAs) {
    if (!isTried(generation, listedAs)) {
      List<DomainName> slice = slice(names.apply(generation), listedAs);
      PlanPreview preview =
          PlanPreview.ofSlice(
              ranges.state(), ranges.plan(generation), slice, ranges.state().clock());
      slice.forEach(it -> of(generation).put(it, preview));
      triedNames += slice.size();
    }
    return of(generation).get(listedAs);
  }

  private static List<DomainName> slice(List<List<DomainName>> parts, DomainName name) {
    int from = position(parts, name) / Limits.NAMES_PER_CALL * Limits.NAMES_PER_CALL;
    List<DomainName> slice = new ArrayList<>();
    for (List<DomainName> part : parts) {
      slice.addAll(
          part.subList(
              Math.clamp(from, 0, part.size()),
              Math.clamp((long) from + Limits.NAMES_PER_CALL, 0, part.size())));
      from -= part.size();
    }
    return slice;
  }

  private static int position(List<List<DomainName>> parts, DomainName name) {
    int before = 0;
    for (List<DomainName> part : parts) {
      if (!part.isEmpty() && part.getLast().compareTo(name.plain()) >= 0) {
        return before + part.indexOf(name);
      }
      before += part.size();
    }
    throw new IllegalArgumentException("the plan does not wait at " + name);
  }

  /// How many names all previews so far have had.
  int triedNames() {
    return triedNames;
  }
}
