package dev.holdfast.plan;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.record.DomainName;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/// All plans the store remembers, by generation.
///
/// @param totals derived from them
/// @param effects of sealed plans on the zones that limit changes, by generation and apex
public record Plans(
    TreePMap<Long, Plan> byGeneration,
    PlanTotals totals,
    TreePMap<Long, SortedTable<DomainName, PlanEffect>> effects) {

  /// How many cleaned plans stay known by number and digest; the oldest are forgotten first.
  public static final int CLEANED_LIMIT = 1000;

  public static final Plans NONE = new Plans(TreePMap.empty(), PlanTotals.NONE, TreePMap.empty());

  /// Plans read from somewhere: they are counted.
  public static Plans of(TreePMap<Long, Plan> byGeneration) {
    PlanTotals totals = PlanTotals.NONE;
    for (Plan plan : byGeneration.values()) {
      totals = totals.with(plan);
    }
    return new Plans(byGeneration, totals, TreePMap.empty());
  }

  public Optional<Plan> find(long generation) {
    return Optional.ofNullable(byGeneration.get(generation));
  }

  /// Whether a generation that no known plan has may have been that of a plan.
  public boolean mayHaveForgotten(long generation) {
    return totals.cleaned() >= CLEANED_LIMIT
        && generation < first(1, Plan.Cleaned.class, all().stream()).getFirst().generation();
  }

  /// All plans, oldest first.
  public Collection<Plan> all() {
    return byGeneration.values();
  }

  /// The sealed plans, newest first.
  public List<Plan.Sealed> sealedNewestFirst() {
    return totals.sealed() == 0
        ? List.of()
        : first(totals.sealed(), Plan.Sealed.class, newestFirst());
  }

  /// The open plans, oldest first.
  public List<Plan.Open> open() {
    return first(totals.open(), Plan.Open.class, newestFirst()).reversed();
  }

  public Plans with(Plan plan) {
    Plan before = byGeneration.get(plan.generation());
    PlanTotals others = before == null ? totals : totals.without(before);
    return new Plans(
        byGeneration.plus(plan.generation(), plan),
        others.with(plan),
        plan instanceof Plan.Sealed ? effects : effects.minus(plan.generation()));
  }

  public Optional<PlanEffect> effect(long generation, DomainName apex) {
    return Optional.ofNullable(effects.get(generation)).map(byZone -> byZone.get(apex));
  }

  /// These plans with the effect of a sealed one on a zone; the same object if it is known already.
  public Plans with(long generation, DomainName apex, PlanEffect effect) {
    SortedTable<DomainName, PlanEffect> byZone =
        effects.getOrDefault(generation, SortedTable.empty());
    return effect.equals(byZone.get(apex))
        ? this
        : new Plans(byGeneration, totals, effects.plus(generation, byZone.plus(apex, effect)));
  }

  public Plans withoutEffectsOn(DomainName apex) {
    var left = effects;
    for (var plan : effects.entrySet()) {
      if (plan.getValue().containsKey(apex)) {
        SortedTable<DomainName, PlanEffect> others = plan.getValue().minus(apex);
        left = others.isEmpty() ? left.minus(plan.getKey()) : left.plus(plan.getKey(), others);
      }
    }
    return new Plans(byGeneration, totals, left);
  }

  /// These plans less the oldest cleaned ones above [#CLEANED_LIMIT].
  public Plans forgettingOldCleaned() {
    int tooMany = totals.cleaned() - CLEANED_LIMIT;
    if (tooMany <= 0) {
      return this;
    }
    TreePMap<Long, Plan> kept = byGeneration;
    PlanTotals left = totals;
    for (Plan.Cleaned plan : first(tooMany, Plan.Cleaned.class, byGeneration.values().stream())) {
      kept = kept.minus(plan.generation());
      left = left.without(plan);
    }
    return new Plans(kept, left, effects);
  }

  private Stream<Plan> newestFirst() {
    return byGeneration.descendingMap().values().stream();
  }

  /// The first `count` plans of a stage. It looks no further: plans that are open or sealed are
  /// among the newest, and many cleaned ones lie before them.
  private static <P extends Plan> List<P> first(int count, Class<P> stage, Stream<Plan> plans) {
    return plans.filter(stage::isInstance).map(stage::cast).limit(count).toList();
  }
}
