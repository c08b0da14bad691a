package dev.holdfast.replica.heap;

import dev.holdfast.backend.Ballot;
import dev.holdfast.backend.CheckResult;
import dev.holdfast.collection.NearbyLookup;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.outside.ExternalProvider;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanContents;
import dev.holdfast.plan.Plans;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.source.Source;
import dev.holdfast.source.SourceZone;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Pools;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.Zone;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Estimates how many bytes of heap a [State] retains. [HeapBudget] admits or refuses requests by
/// this estimate.
///
/// ## State
///
/// An instance keeps the last state that it has measured, and running totals for it. [#moveTo]
/// compares that state with the next one, adds what has appeared, and subtracts what has gone. The
/// tables of two states share their unchanged parts, so the work is proportional to the change.
/// [HeapSizes] has the size of each kind of object.
///
/// ## Rules
///
/// Each object must count once, although many parts of the state may refer to it.
///
/// - A plan shares its names and record sets with the endpoints that it has made live. They count
///   for the plan while the store keeps its contents, and for those endpoints afterwards.
/// - Routing policies, pools, unpacked record sets and larger answers are reference-counted by
///   identity ([SharedObjects]).
/// - Heads share their names with zones and plans. Only the names in excess of those count.
/// - Small items, such as audit entries and tokens, count at a flat rate.
/// - Heap that failovers may need later is reported separately, as reserved
///   ([FailoverReservation]).
///
/// The total must not depend on the path: moving through many states gives the same result as
/// measuring the last one with a new instance.
///
/// ## Example
///
/// A plan brings one new name. Let C be the size of that name with its packed record sets. The
/// table leaves out the flat-rate items.
///
/// | step | change | C counts for |
/// |---|---|---|
/// | The name is staged. | C, and a slot in the plan | the plan |
/// | The plan is enacted. | only the frame of the endpoint | the plan |
/// | Cleanup deletes the plan's contents. | minus the slot | the endpoint |
///
/// The last step does not touch the endpoint, so the comparison of the zones cannot see it.
/// [#leftToEndpoints] therefore adds C again after the plan has given it up.
///
/// ## Why the JVM's own figures are not enough
///
/// The used heap of a JVM includes garbage, and describes only that node. Every voter has to apply
/// every committed entry, so one request that is too large would crash them all, and again at each
/// restart. The leader must therefore know the size of the state before it accepts a request.
public final class StateHeap {

  /// A name, a mark or the key of a commit, with its place in a list.
  private static final long SMALL_ITEM = 80;

  /// An entry of the index of hosts, with its copy of the host's name.
  private static final long HOST_REFERENCE = SMALL_ITEM + 32;

  /// A head or the copy of a planner, with the id, author and subject of its commit.
  private static final long VERSION = 2L * HeapSizes.ITEM;

  /// A shorter answer counts for each name, because finding its other users would take as much
  /// heap.
  private static final int MIN_SHARED = 64;

  private State state = State.EMPTY;
  private long endpointsAndPlans;

  /// The number of names in heads, less that of names in zones and plans. A head shares its names
  /// with those, so only an excess takes memory of its own.
  private long excessOfHeads;

  /// Definitions, pools, and record sets that have values of their own.
  private final SharedObjects whole = new SharedObjects();

  /// Selected answers that [FailoverReservation] does not cover, such as the first one of an ALIAS.
  private final Answers lasting = new Answers();

  /// The answers that failovers have given the present definitions.
  private final Answers failOvers = new Answers();

  private long reservedForAnswers;
  private long reservedForProblems;

  /// The results in each planner's report, with their longest problems.
  private final Map<String, Long> reports = new HashMap<>();

  /// @param used bytes that the state takes
  /// @param reserved bytes that failovers may add to that
  /// @param reports bytes of both that belong to each planner's report
  record Measure(long used, long reserved, Map<String, Long> reports) {
    static final Measure NONE = new Measure(0, 0, Map.of());
  }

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
    return endpointsAndPlans
        + whole.bytes()
        + lasting.bytes()
        + failOvers.bytes()
        + SMALL_ITEM * Math.max(0, excessOfHeads)
        + others(next);
  }

  synchronized Measure measure(State next) {
    long used = moveTo(next);
    return new Measure(
        used,
        Math.max(0, reservedForAnswers - failOvers.bytes()) + reservedForProblems,
        Map.copyOf(reports));
  }

  private void zones(State before, State after, Count count) {
    SharedWithPlan sharedBefore = new SharedWithPlan(before.plans());
    SharedWithPlan sharedAfter = new SharedWithPlan(after.plans());
    boolean hasSameZones = before.zones().apexes() == after.zones().apexes();
    boolean hasFollowers = after.zones().aliases().followers() > 0;
    List<DomainName> edited = new ArrayList<>();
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
                          // Adding first keeps the objects that both have from being measured
                          // again.
                          added.ifPresent(it -> count.bytes += endpoint(owner, it, 1, sharedAfter));
                          gone.ifPresent(
                              it -> count.bytes -= endpoint(owner, it, -1, sharedBefore));
                          if (hasSameZones
                              && (hasFollowers || isDefined(gone) || isDefined(added))
                              && !wantsTheSame(gone, added)) {
                            edited.add(owner);
                          }
                        }));
    reservedForAnswers =
        hasSameZones
            ? reservedForAnswers
                + FailoverReservation.difference(before.zones(), after.zones(), edited)
            : FailoverReservation.of(after.zones());
  }

  private static boolean isDefined(Optional<Endpoint> endpoint) {
    return endpoint.isPresent() && !endpoint.get().live().definition().isEmpty();
  }

  private static boolean wantsTheSame(Optional<Endpoint> was, Optional<Endpoint> is) {
    return was.isPresent()
        && is.isPresent()
        && was.get().live().fence() == is.get().live().fence()
        && isDefined(is)
        && was.get().live().definition() == is.get().live().definition();
  }

  private long difference(State before, State after) {
    Count count = new Count();
    zones(before, after, count);
    before
        .verdicts()
        .byCheck()
        .differences(
            after.verdicts().byCheck(),
            (check, gone, added) -> {
              added.ifPresent(it -> count.bytes += ballots(check, it, 1));
              gone.ifPresent(it -> count.bytes -= ballots(check, it, -1));
            });
    before
        .requests()
        .bySequence()
        .differences(
            after.requests().bySequence(),
            (_, gone, added) -> {
              gone.ifPresent(it -> count.bytes -= refusals(it.reply().outcome()));
              added.ifPresent(it -> count.bytes += refusals(it.reply().outcome()));
            });
    before
        .backends()
        .differences(
            after.backends(),
            (planner, check) ->
                count.bytes +=
                    result(after, planner, check, 1) - result(before, planner, check, -1));
    before
        .sources()
        .byZone()
        .differences(
            after.sources().byZone(),
            (_, gone, added) -> {
              count.bytes += heads(added) - heads(gone);
              excessOfHeads += names(added) - names(gone);
            });
    before
        .sources()
        .byName()
        .differences(
            after.sources().byName(),
            (_, gone, added) ->
                count.bytes +=
                    added.map(StateHeap::source).orElse(0L)
                        - gone.map(StateHeap::source).orElse(0L));
    Set<Long> generations = new TreeSet<>(before.plans().byGeneration().keySet());
    generations.addAll(after.plans().byGeneration().keySet());
    for (long generation : generations) {
      plan(generation, before, after, count);
    }
    return count.bytes;
  }

  private void use(Pools pools, int sign) {
    if (!pools.isEmpty()) {
      whole.use(pools, sign, HeapSizes::of);
    }
  }

  private void use(Definition definition, int sign) {
    if (!definition.isEmpty()) {
      whole.use(definition, sign, HeapSizes::of);
    }
  }

  private void plan(long generation, State before, State after, Count count) {
    PlanContents had = planContents(before.plans().find(generation));
    PlanContents has = planContents(after.plans().find(generation));
    had.pools()
        .differences(
            has.pools(),
            (_, gone, added) -> {
              added.ifPresent(it -> use(it, 1));
              gone.ifPresent(it -> use(it, -1));
            });
    count.bytes += (long) HeapSizes.SLOT * (has.pools().size() - had.pools().size());
    had.intents()
        .differences(
            has.intents(),
            (_, gone, added) -> {
              added.ifPresent(it -> use(it.definition(), 1));
              gone.ifPresent(it -> use(it.definition(), -1));
            });
    count.bytes += (long) HeapSizes.SLOT * (has.intents().size() - had.intents().size());
    SortedTable<DomainName, RecordSets> then = contents(before.plans().find(generation));
    SortedTable<DomainName, RecordSets> now = contents(after.plans().find(generation));
    excessOfHeads += then.size() - now.size();
    then.differences(
        now,
        (owner, gone, added) -> {
          gone.ifPresent(it -> count.bytes -= inPlan(owner, it, -1));
          added.ifPresent(it -> count.bytes += inPlan(owner, it, 1));
        });
    if (!then.isEmpty() && now.isEmpty()) {
      count.bytes += leftToEndpoints(generation, then, before, after);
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
                        + it.head().formerDigests().size()
                        + it.head()
                            .soa()
                            .map(soa -> soa.former().size() + (soa.taken().isPresent() ? 2 : 0))
                            .orElse(0)))
        .sum();
  }

  private static long source(Source source) {
    return HeapSizes.ITEM
        + (source.branch().isPresent() ? VERSION : 0)
        + SMALL_ITEM
            * (source.files().names().size()
                + source.retired().size()
                + source.rejected().size()
                + source.lineages().stream().mapToLong(it -> it.ancestors().size()).sum());
  }

  private long inPlan(DomainName owner, RecordSets contents, int sign) {
    if (!contents.isPacked()) {
      contents.forEach(set -> whole.use(set, sign, HeapSizes::of));
    }
    return HeapSizes.SLOT + HeapSizes.of(owner) + HeapSizes.shell(contents);
  }

  private long ballots(String check, List<Ballot> ballots, int sign) {
    ballots.forEach(it ->
        reservedForProblems += sign * HeapSizes.reservationForProblem(it.verdict().problem()));
    return HeapSizes.of(check, ballots);
  }

  private long result(State of, String planner, String check, int sign) {
    CheckResult result = of.backends().resultsOf(planner).get(check);
    if (result == null) {
      return 0;
    }
    long bytes = HeapSizes.of(check, result);
    long reservation = HeapSizes.reservationForProblem(result.problem());
    reservedForProblems += sign * reservation;
    reports.merge(planner, sign * (bytes + reservation), Long::sum);
    reports.remove(planner, 0L);
    return bytes;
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
    long bytes = 0;
    for (Map.Entry<DomainName, RecordSets> planned : plan.entrySet()) {
      DomainName owner = planned.getKey();
      Optional<Endpoint> endpoint = namesAfter.at(owner).endpoint();
      if (endpoint.isPresent() && namesBefore.at(owner).endpoint().orElse(null) == endpoint.get()) {
        bytes +=
            Stream.concat(Stream.of(endpoint.get().live()), endpoint.get().history().stream())
                .filter(live ->
                    live.generation() == generation
                        && !live.change().isRefresh()
                        && live.contents() == planned.getValue())
                .mapToLong(live -> contents(owner, live))
                .sum();
      }
    }
    return bytes;
  }

  /// Counts the endpoint as one more or one less user of what it shares.
  ///
  /// @return the bytes that are its own
  private long endpoint(DomainName owner, Endpoint endpoint, int sign, SharedWithPlan shared) {
    use(endpoint.pools(), sign);
    long bytes = HeapSizes.frame(endpoint);
    Definition newer = Definition.NONE;
    for (int place = 0; place <= endpoint.history().size(); place++) {
      Live live = place == 0 ? endpoint.live() : endpoint.history().get(place - 1);
      if (live.definition() != newer) {
        newer = live.definition();
        use(newer, sign);
      }
      if (live.change().isRefresh()) {
        (newer == endpoint.live().definition() && !newer.isEmpty() ? failOvers : lasting)
            .refreshed(live, sign);
        bytes -= HeapSizes.LIVE;
      } else {
        lasting.sets(live.contents(), sign, type -> live.definition().alias(type).isPresent());
        bytes += shared.has(owner, live) ? 0 : contents(owner, live);
      }
    }
    return bytes;
  }

  /// The name too: each content came with one of its own, and the first of them is the key.
  private static long contents(DomainName owner, Live live) {
    return HeapSizes.of(owner) + HeapSizes.shell(live.contents());
  }

  /// The bytes of a name in a plan.
  static long planned(DomainName owner, RecordSets contents) {
    return HeapSizes.SLOT + HeapSizes.of(owner) + HeapSizes.of(contents);
  }

  private static SortedTable<DomainName, Endpoint> endpoints(Optional<Zone> zone) {
    return zone.map(Zone::endpoints).orElseGet(SortedTable::empty);
  }

  private static SortedTable<DomainName, RecordSets> contents(Optional<Plan> plan) {
    return planContents(plan).endpoints();
  }

  static PlanContents planContents(Optional<Plan> plan) {
    return switch (plan.orElse(null)) {
      case Plan.Open open -> open.contents();
      case Plan.Sealed sealed -> sealed.contents();
      case Plan.Cleaned _ -> PlanContents.NONE;
      case null -> PlanContents.NONE;
    };
  }

  private static long others(State state) {
    long items = state.planners().entries() + state.verdicts().voters().size();
    items += state.requests().bySequence().size() + state.audit().entries().size();
    items += state.plans().byGeneration().size() + state.overrides().size();
    items += state.drains().byId().size() + state.sources().members().size();
    items += state.access().grants().size() + state.access().tokens().size();
    items += state.freezes().zones().size() + state.freezes().endpoints().size();
    items += state.rejections().byName().size();
    for (ExternalProvider target : state.targets().byName().values()) {
      items += target.holds().size();
    }
    for (Zone zone : state.zones().all()) {
      items += 1 + zone.settings().guardsAt().size();
      items += zone.rollOut().map(it -> 1 + it.copies().size()).orElse(0);
    }
    return items * HeapSizes.ITEM + HOST_REFERENCE * state.zones().hosts().references().size();
  }

  /// Counts answers whose values belong to a definition or to another name.
  private final class Answers {
    private final SharedObjects shared = new SharedObjects();
    private long own;

    void refreshed(Live live, int sign) {
      RecordSets contents = live.contents();
      own += (long) sign * (HeapSizes.LIVE + HeapSizes.BASIS);
      if (contents.isPacked() && contents.packedLength() < MIN_SHARED) {
        own += sign * HeapSizes.shell(contents);
      } else {
        shared.use(contents, sign, HeapSizes::shell);
      }
      sets(contents, sign, live.definition()::has);
    }

    void sets(RecordSets contents, int sign, Predicate<RecordType> isSelected) {
      if (contents.isPacked()) {
        return;
      }
      for (RecordSet set : contents) {
        if (isSelected.test(set.type())) {
          shared.use(set, sign, HeapSizes::selected);
        } else {
          whole.use(set, sign, HeapSizes::of);
        }
      }
    }

    long bytes() {
      return own + shared.bytes();
    }
  }

  private static final class Count {
    private long bytes;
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
