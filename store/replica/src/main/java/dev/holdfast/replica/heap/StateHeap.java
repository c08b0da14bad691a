package dev.holdfast.replica.heap;

import dev.holdfast.backend.CheckResult;
import dev.holdfast.collection.NearbyLookup;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.endpoint.Pools;
import dev.holdfast.outside.OutsideTarget;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanContents;
import dev.holdfast.plan.Plans;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.source.Source;
import dev.holdfast.source.SourceZone;
import dev.holdfast.wanted.Definition;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.Zone;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Octets of heap that a state takes, updated from one state to the next by the difference.
///
/// A plan and the endpoints it made live share names and record sets. Those count for the plan
/// while it is kept, and for the endpoints afterwards.
public final class StateHeap {

  /// A name, a mark or the key of a commit, with its place in a list.
  private static final long SMALL_ITEM = 80;

  /// A head or the copy of a planner, with the id, author and subject of its commit.
  private static final long VERSION = 2L * HeapSizes.ITEM;

  private State state = State.EMPTY;
  private long endpointsAndPlans;

  /// The number of names in heads, less that of names in zones and plans. A head shares its names
  /// with those, so only an excess takes memory of its own.
  private long excessOfHeads;

  /// How many endpoints and names in plans have each object. Many names share their pools.
  private final Map<Object, Integer> poolUsers = new IdentityHashMap<>();

  /// Measures a whole state.
  public static long of(State state) {
    return new StateHeap().moveTo(state);
  }

  /// Measures `next`. Costs as much as `next` differs from the previous state.
  public synchronized long moveTo(State next) {
    if (next != state) {
      endpointsAndPlans += difference(state, next);
      state = next;
    }
    return endpointsAndPlans + SMALL_ITEM * Math.max(0, excessOfHeads) + others(next);
  }

  private long difference(State before, State after) {
    Count count = new Count();
    SharedWithPlan sharedBefore = new SharedWithPlan(before.plans());
    SharedWithPlan sharedAfter = new SharedWithPlan(after.plans());
    before
        .zones()
        .byName()
        .differences(
            after.zones().byName(),
            (_, was, is) ->
                endpoints(was)
                    .differences(
                        endpoints(is),
                        (owner, gone, added) -> {
                          excessOfHeads += (gone.isPresent() ? 1 : 0) - (added.isPresent() ? 1 : 0);
                          gone.ifPresent(it -> count.octets -= endpoint(owner, it, sharedBefore));
                          added.ifPresent(it -> count.octets += endpoint(owner, it, sharedAfter));
                          count.octets +=
                              pools(gone.map(Endpoint::pools), added.map(Endpoint::pools));
                          added.ifPresent(it -> count.octets += definitions(it, 1));
                          gone.ifPresent(it -> count.octets += definitions(it, -1));
                        }));
    before
        .requests()
        .bySequence()
        .differences(
            after.requests().bySequence(),
            (_, gone, added) -> {
              gone.ifPresent(it -> count.octets -= refusals(it.reply().outcome()));
              added.ifPresent(it -> count.octets += refusals(it.reply().outcome()));
            });
    before
        .backends()
        .differences(
            after.backends(),
            (planner, check) ->
                count.octets += result(after, planner, check) - result(before, planner, check));
    before
        .sources()
        .byZone()
        .differences(
            after.sources().byZone(),
            (_, gone, added) -> {
              count.octets += heads(added) - heads(gone);
              excessOfHeads += names(added) - names(gone);
            });
    before
        .sources()
        .byName()
        .differences(
            after.sources().byName(),
            (_, gone, added) ->
                count.octets +=
                    added.map(StateHeap::source).orElse(0L)
                        - gone.map(StateHeap::source).orElse(0L));
    Set<Long> generations = new TreeSet<>(before.plans().byGeneration().keySet());
    generations.addAll(after.plans().byGeneration().keySet());
    for (long generation : generations) {
      plan(generation, before, after, count);
    }
    return count.octets;
  }

  /// The octets that are added when one user of `gone` becomes a user of `added`.
  private long pools(Optional<Pools> gone, Optional<Pools> added) {
    return added.map(it -> use(it, 1)).orElse(0L) + gone.map(it -> use(it, -1)).orElse(0L);
  }

  private long use(Pools pools, int more) {
    return !pools.isEmpty() && isFirstOrLast(pools, more)
        ? more * (HeapSizes.of(pools) + 2 * HeapSizes.SLOT)
        : 0;
  }

  private long use(Definition definition, int more) {
    return !definition.isEmpty() && isFirstOrLast(definition, more)
        ? more * HeapSizes.of(definition)
        : 0;
  }

  private long definitions(Endpoint endpoint, int more) {
    long octets = use(endpoint.live().definition(), more);
    for (Live past : endpoint.history()) {
      octets += use(past.definition(), more);
    }
    return octets;
  }

  /// Counts one user of a shared object more or less.
  private boolean isFirstOrLast(Object shared, int more) {
    int users = poolUsers.merge(shared, more, Integer::sum);
    if (users == 0) {
      poolUsers.remove(shared);
    }
    return users == Math.max(more, 0);
  }

  private void plan(long generation, State before, State after, Count count) {
    PlanContents had = planContents(before.plans().find(generation));
    PlanContents has = planContents(after.plans().find(generation));
    had.pools().differences(has.pools(), (_, gone, added) -> count.octets += pools(gone, added));
    count.octets += (long) HeapSizes.SLOT * (has.pools().size() - had.pools().size());
    had.intents()
        .differences(
            has.intents(),
            (_, gone, added) -> {
              added.ifPresent(it -> count.octets += use(it.definition(), 1) + HeapSizes.SLOT);
              gone.ifPresent(it -> count.octets += use(it.definition(), -1) - HeapSizes.SLOT);
            });
    SortedTable<DomainName, RecordSets> then = contents(before.plans().find(generation));
    SortedTable<DomainName, RecordSets> now = contents(after.plans().find(generation));
    excessOfHeads += then.size() - now.size();
    then.differences(
        now,
        (owner, gone, added) -> {
          gone.ifPresent(it -> count.octets -= planned(owner, it));
          added.ifPresent(it -> count.octets += planned(owner, it));
        });
    if (!then.isEmpty() && now.isEmpty()) {
      count.octets += leftToEndpoints(generation, then, before, after);
    }
  }

  private static long names(Optional<SortedTable<String, SourceZone>> ofZone) {
    return ofZone.stream()
        .flatMap(it -> it.values().stream())
        .mapToLong(it -> it.names().size())
        .sum();
  }

  private static long heads(Optional<SortedTable<String, SourceZone>> ofZone) {
    return ofZone.stream()
        .flatMap(it -> it.values().stream())
        .mapToLong(it ->
            (1L + it.head().copies().size()) * VERSION
                + (long) HeapSizes.SLOT * it.names().size()
                + SMALL_ITEM
                    * (it.marks().size()
                        + it.rolledBack().size()
                        + it.head().formerDigests().size()))
        .sum();
  }

  private static long source(Source source) {
    return HeapSizes.ITEM
        + SMALL_ITEM
            * (source.files().names().size()
                + source.retired().size()
                + source.rejected().size()
                + source.lineages().stream().mapToLong(it -> it.ancestors().size()).sum());
  }

  private static long result(State state, String planner, String check) {
    CheckResult result = state.backends().resultsOf(planner).get(check);
    return result == null ? 0 : HeapSizes.of(check, result);
  }

  private static long refusals(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Refused refused -> (long) HeapSizes.ITEM * refused.refusals().size();
      case Outcome.PlanEnacted enacted -> (long) HeapSizes.ITEM * enacted.refused().size();
      default -> 0;
    };
  }

  /// What unchanged endpoints had shared with a plan whose contents have been deleted.
  private static long leftToEndpoints(
      long generation, SortedTable<DomainName, RecordSets> plan, State before, State after) {
    NameLookup namesBefore = new NameLookup(before.zones());
    NameLookup namesAfter = new NameLookup(after.zones());
    long octets = 0;
    for (Map.Entry<DomainName, RecordSets> planned : plan.entrySet()) {
      DomainName owner = planned.getKey();
      Optional<Endpoint> endpoint = namesAfter.at(owner).endpoint();
      if (endpoint.isPresent() && namesBefore.at(owner).endpoint().orElse(null) == endpoint.get()) {
        octets +=
            endpoint
                .get()
                .at(generation)
                .filter(live ->
                    live.generation() == generation && live.contents() == planned.getValue())
                .map(live -> contents(owner, live))
                .orElse(0L);
      }
    }
    return octets;
  }

  private static long endpoint(DomainName owner, Endpoint endpoint, SharedWithPlan shared) {
    long octets = HeapSizes.frame(endpoint);
    octets += shared.has(owner, endpoint.live()) ? 0 : contents(owner, endpoint.live());
    for (Live past : endpoint.history()) {
      octets += shared.has(owner, past) ? 0 : contents(owner, past);
    }
    return octets;
  }

  /// The name too: each content came with one of its own, and the first of them is the key.
  private static long contents(DomainName owner, Live live) {
    return HeapSizes.of(owner) + HeapSizes.of(live.contents());
  }

  /// The octets of a name in a plan.
  static long planned(DomainName owner, RecordSets contents) {
    return HeapSizes.SLOT + HeapSizes.of(owner) + HeapSizes.of(contents);
  }

  private static SortedTable<DomainName, Endpoint> endpoints(Optional<Zone> zone) {
    return zone.map(Zone::endpoints).orElseGet(SortedTable::empty);
  }

  private static SortedTable<DomainName, RecordSets> contents(Optional<Plan> plan) {
    return planContents(plan).endpoints();
  }

  private static PlanContents planContents(Optional<Plan> plan) {
    return switch (plan.orElse(null)) {
      case Plan.Open open -> open.contents();
      case Plan.Sealed sealed -> sealed.contents();
      case Plan.Cleaned _ -> PlanContents.NONE;
      case null -> PlanContents.NONE;
    };
  }

  private static long others(State state) {
    long items = state.planners().entries();
    items += state.requests().bySequence().size() + state.audit().entries().size();
    items += state.plans().byGeneration().size() + state.overrides().size();
    items += state.drains().byId().size() + state.sources().members().size();
    items += state.access().grants().size() + state.access().tokens().size();
    items += state.freezes().zones().size() + state.freezes().endpoints().size();
    for (OutsideTarget target : state.targets().byName().values()) {
      items += target.holds().size();
    }
    for (Zone zone : state.zones().all()) {
      items += 1 + zone.settings().guardsAt().size();
      items += zone.rollOut().map(it -> 1 + it.copies().size()).orElse(0);
    }
    return items * HeapSizes.ITEM + SMALL_ITEM * state.zones().hosts().uses().size();
  }

  private static final class Count {
    private long octets;
  }

  /// Whether contents are those of a plan that is kept. Neighbours mostly come from one plan, so
  /// the last one is remembered.
  private static final class SharedWithPlan {
    private final Plans plans;
    private long generation;
    private NearbyLookup<DomainName, RecordSets> planned;

    SharedWithPlan(Plans plans) {
      this.plans = plans;
      this.planned = new NearbyLookup<>(contents(Optional.empty()));
    }

    boolean has(DomainName owner, Live live) {
      if (live.generation() != generation) {
        generation = live.generation();
        planned = new NearbyLookup<>(contents(plans.find(generation)));
      }
      return planned.get(owner) == live.contents();
    }
  }
}
