package dev.holdfast.protocol.write;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.format.Feature;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.PlannerScope;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.Sweep;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Forgets deleted names.
///
/// A deleted name stays in its zone for two reasons: its generation fences out late plans, and its
/// history lets an operator roll the deletion back. It is forgotten only when no plan is left that
/// the fence has to stop. Only a stored plan can be enacted, and every later plan or write gets a
/// newer generation, so no floor has to be raised. A floor would stop a waiting plan from adding
/// names that were never deleted.
public final class DeletedNames {

  /// How many deleted names of a zone are kept for rollbacks. A zone with more live names keeps as
  /// many as it has of those.
  public static final int KEPT = 10_000;

  /// How long a deleted name is kept at most, once cleanup finds [#MANY] of them in a zone.
  public static final Duration KEPT_FOR = Duration.ofDays(7);

  /// Cleanup searches a zone by itself only if it has this many deleted names.
  public static final int MANY = 1_000;

  /// How long a deleted name is kept at least if the store has external providers. They report only
  /// plans, so the store cannot know when they have seen a direct deletion.
  public static final Duration FOR_TARGETS = Duration.ofDays(1);

  private static final Duration BETWEEN_SEARCHES = Duration.ofDays(1);

  private final State state;
  private final List<Plan.Sealed> sealed;

  /// The generation of the oldest plan that may still get more names, or that an enactor may be
  /// writing to an external provider.
  private final long oldestUnknown;

  private DeletedNames(State state) {
    this.state = state;
    this.sealed = state.plans().sealedNewestFirst();
    long oldest =
        state.plans().open().stream().mapToLong(Plan::generation).min().orElse(Long.MAX_VALUE);
    for (var target : state.targets().all()) {
      for (long generation : target.claims().keySet()) {
        oldest = target.claims(generation, state.clock()) ? Math.min(oldest, generation) : oldest;
      }
    }
    this.oldestUnknown = oldest;
  }

  /// Limits the deleted names of a zone that a command has written to. The zone is searched only
  /// after about as many deletions as it has names, so a deletion costs the same in a zone of any
  /// size.
  static Zone afterWrite(State state, Zone zone) {
    int left = zone.sweep().kept();
    return state.has(Feature.FORGETTING_DELETED_NAMES)
            && zone.deleted() - left >= Math.max(kept(zone), left / 2)
        ? new DeletedNames(state).routinely(zone)
        : zone;
  }

  /// Forgets all deleted names of a zone that nothing needs, however new they are.
  public static Zone all(State state, Zone zone) {
    return state.has(Feature.FORGETTING_DELETED_NAMES)
        ? new DeletedNames(state).sweep(zone, 0, state.clock())
        : zone;
  }

  /// @param olderThan the age from which names are forgotten in all zones; absent for the routine
  public static Zones cleanUp(State state, Optional<Duration> olderThan) {
    Zones zones = state.zones();
    if (!state.has(Feature.FORGETTING_DELETED_NAMES)) {
      return zones;
    }
    DeletedNames names = new DeletedNames(state);
    for (Zone zone : state.zones().all()) {
      Zone swept = zone;
      if (olderThan.isPresent() && zone.deleted() > 0) {
        swept = names.sweep(zone, zone.deleted(), state.clock().minus(olderThan.get()));
      } else if (zone.deleted() >= MANY
          && zone.sweep().at().plus(BETWEEN_SEARCHES).isBefore(state.clock())) {
        swept = names.routinely(zone);
      }
      zones = swept == zone ? zones : zones.with(swept);
    }
    return zones;
  }

  private static int kept(Zone zone) {
    return Math.max(KEPT, zone.answering());
  }

  private Zone routinely(Zone zone) {
    int newest = zone.settings().historyLimit() == 0 ? 0 : kept(zone);
    return searched(sweep(zone, newest, state.clock().minus(KEPT_FOR)));
  }

  private Zone searched(Zone zone) {
    return zone.with(new Sweep(state.clock(), zone.deleted()));
  }

  /// Names that one plan or command has deleted are kept or forgotten together, so that a rollback
  /// restores all of them or none.
  ///
  /// @param newest how many of the newest deleted names are kept at least, unless they are old
  /// @param until names that were deleted up to this time are old
  /// @return the same zone if nothing was forgotten
  private Zone sweep(Zone zone, int newest, Instant until) {
    List<Map.Entry<DomainName, Endpoint>> deleted =
        zone.endpoints().entrySet().stream().filter(it -> it.getValue().isRetired()).toList();
    long[] ascending =
        deleted.stream().mapToLong(it -> generationOfDeletion(it.getValue())).sorted().toArray();
    long keptFrom =
        newest == 0 ? Long.MAX_VALUE : ascending[Math.max(0, ascending.length - newest)];
    Instant seenByTargets =
        state.clock().minus(state.targets().all().isEmpty() ? Duration.ZERO : FOR_TARGETS);
    List<DomainName> needless =
        deleted.stream()
            .filter(it ->
                isOlder(until, it.getValue())
                    || generationOfDeletion(it.getValue()) < keptFrom
                        && isOlder(seenByTargets, it.getValue()))
            .filter(it -> !isNeeded(zone, it.getKey(), it.getValue()))
            .map(Map.Entry::getKey)
            .toList();
    return needless.isEmpty() ? zone : searched(zone.forgetting(needless));
  }

  private static boolean isOlder(Instant time, Endpoint endpoint) {
    return !endpoint.live().change().at().isAfter(time);
  }

  private static long generationOfDeletion(Endpoint endpoint) {
    long generation = endpoint.live().change().generation();
    return generation > 0 ? generation : endpoint.live().generation();
  }

  /// A name that has failed closed has pools. A name that was deleted manually against the files is
  /// in a planner's drift, and the planner would create it again if it were forgotten.
  private boolean isNeeded(Zone zone, DomainName owner, Endpoint endpoint) {
    long generation = endpoint.live().generation();
    return oldestUnknown < generation
        || !endpoint.pools().isEmpty()
        || !endpoint.live().definition().isEmpty()
        || isNeededAs(owner, generation)
        || owner.isBelow(zone.name()) && isNeededAs(owner.in(zone.name()), generation);
  }

  private boolean isNeededAs(DomainName name, long generation) {
    return sealed.stream()
            .anyMatch(plan -> plan.generation() <= generation && plan.contents().covers(name))
        || state.targets().all().stream()
            .mapToLong(target -> target.generationAt(name))
            .anyMatch(held -> held > 0 && held < generation)
        || state.planners().byKey().entrySet().stream()
            .anyMatch(it ->
                it.getValue().names().containsKey(name)
                    && PlannerScope.of(state, it.getKey()).covers(name));
  }
}
