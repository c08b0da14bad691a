package dev.holdfast.server.drift;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.backend.Reporter;
import dev.holdfast.drift.Drift;
import dev.holdfast.guard.MinAddresses;
import dev.holdfast.guard.NeverEmpty;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.server.refresh.NameConditions;
import dev.holdfast.testing.TestSize;
import dev.holdfast.v1.DriftCause;
import dev.holdfast.v1.PlanProgress;
import dev.holdfast.zone.Zone;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Goal: whatever happens to zones, plans, guards and reports, the index yields what a computation
/// from scratch does.
@Tag("long")
class RandomHistoriesTest {

  private static final int SEEDS = Integer.getInteger("seeds", TestSize.choose(20, 50));
  private static final int STEPS = 200;
  private static final List<DomainName> ZONES =
      Stream.of("example.", "in.example.", "test.").map(DomainName::of).toList();
  private static final List<DomainName> NAMES =
      Stream.concat(
              Stream.of(
                      "a.example.",
                      "x.a.example.",
                      "*.a.example.",
                      "b.example.",
                      "c.example.",
                      "in.example.",
                      "a.in.example.",
                      "b.in.example.",
                      "z.example.",
                      "a.test.",
                      "b.test.")
                  .map(DomainName::of),
              Stream.of(ZONES.get(1).in(ZONES.get(0))))
          .toList();

  private Random random;
  private TestStore store;

  @Test
  void theIndexEqualsAComputationFromScratch() {
    Set<Object> seen = new HashSet<>();
    for (int seed = 0; seed < SEEDS; seed++) {
      try {
        play(seed, new IndexComparison(seen));
      } catch (AssertionError | RuntimeException failure) {
        throw new AssertionError("seed %d: %s".formatted(seed, failure.getMessage()), failure);
      }
    }
    assertThat(seen)
        .contains(
            PlanProgress.PLAN_PROGRESS_BLOCKED,
            PlanProgress.PLAN_PROGRESS_DUE,
            DriftCause.DRIFT_CAUSE_FROZEN,
            DriftCause.DRIFT_CAUSE_REFUSED_BY_GUARD,
            DriftCause.DRIFT_CAUSE_WAITING_FOR_STAGE,
            DriftCause.DRIFT_CAUSE_ROLLOUT_ABORTED,
            DriftCause.DRIFT_CAUSE_ROLLED_BACK,
            DriftCause.DRIFT_CAUSE_CHANGED_BY_HAND,
            DriftCause.DRIFT_CAUSE_NO_SUCH_ZONE);
  }

  /// The small size has no seed with this case.
  @Test
  void aRejectedValueIsFoundAtTheOuterSideOfAZoneCutThatDoesNotExist() {
    play(42, new IndexComparison(new HashSet<>()));
  }

  private void play(int seed, IndexComparison index) {
    random = new Random(seed);
    store = new TestStore();
    store.createZone(TestStore.ZONE);
    store.enableAccess();
    for (int step = 0; step < STEPS; step++) {
      State before = store.state;
      store.now = store.now.plusSeconds(pick(List.of(0, 1, 1, 1, 5, 40, 1000)));
      if (random.nextInt(3) == 0) {
        control(pick(ZONES));
      } else {
        write();
      }
      index.follow(random.nextBoolean() ? store.state : before, store.now);
      if (random.nextBoolean()) {
        // A slow reader brings an older state.
        index.compare(
            random.nextInt(10) == 0 ? before : store.state,
            store.now,
            NameConditions.NONE,
            pick(random.nextBoolean() ? ZONES : NAMES).plain());
      }
    }
  }

  private void write() {
    List<Plan.Sealed> plans = store.state.plans().sealedNewestFirst();
    switch (plans.isEmpty() ? 0 : random.nextInt(12)) {
      case 0, 1 ->
          store.seal(
              random.nextBoolean(),
              someNames(),
              _ -> random.nextInt(8) == 0 ? RecordSets.NONE : RecordSets.of(someSet()));
      case 2, 3, 4 -> store.put(pick(NAMES), someSet());
      case 5 -> store.rollBack(pick(plans).generation(), random.nextInt(4) == 0);
      case 6 ->
          store.apply(
              pick(
                  List.of(
                      new Command.AbandonPlan(pick(plans).generation()),
                      new Command.CleanUp(1, Duration.ofHours(1), Optional.of(Duration.ofHours(1))),
                      new Command.GiveBack(someNames()))));
      case 7 ->
          store.report(
              new Reporter(pick(List.of("p1", "p2")), "team").key(),
              random.nextBoolean(),
              pick(ZONES),
              someNames(),
              pick(List.of(Drift.Cause.values())));
      default -> {
        Plan.Sealed plan = random.nextBoolean() ? plans.getFirst() : pick(plans);
        store.enact(plan.generation(), List.copyOf(plan.contents().endpoints().keySet()));
      }
    }
  }

  private void control(DomainName zone) {
    Command.Held held =
        pick(
            List.of(
                new Command.Held.WholeStore(),
                new Command.Held.WholeZone(zone),
                new Command.Held.Endpoints(someNames())));
    Grant grant = new Grant(new Principal("team"), Role.PLANNER, new Scope.OneZone(zone));
    switch (random.nextInt(14)) {
      case 0 -> store.createZone(zone);
      case 1 -> {
        if (store.apply(
                    new Command.GrantOverride(
                        List.of(NeverEmpty.RULE), List.of(zone), Duration.ofHours(1), 1))
                instanceof Outcome.OverrideGranted granted
            && !zone.equals(TestStore.ZONE)) {
          store.apply(new Command.DeleteZone(zone, List.of(granted.override())));
        }
      }
      case 2 -> store.apply(new Command.Freeze(held));
      case 3, 4 ->
          store.guard(zone, random.nextInt(3), pick(List.of(0, 50)), pick(List.of(0, 0, 40)));
      case 5 -> store.stage(zone);
      case 6 -> ZONES.forEach(store::approve);
      case 7 ->
          store
              .state
              .zones()
              .find(zone)
              .flatMap(Zone::rollOut)
              .ifPresent(it ->
                  store.apply(
                      it.isAborted()
                          ? new Command.ResumeRollOut(zone, it.id())
                          : new Command.AbortRollOut(zone, it.id())));
      case 8 ->
          store.apply(
              new Command.GrantOverride(
                  List.of(pick(List.of(NeverEmpty.RULE, MinAddresses.RULE))),
                  someNames(),
                  Duration.ofHours(1),
                  1,
                  true));
      case 9 ->
          store.apply(
              random.nextBoolean() ? new Command.GrantRole(grant) : new Command.RevokeRole(grant));
      default -> {
        store.apply(new Command.Unfreeze(held));
        store.apply(new Command.Unfreeze(new Command.Held.WholeStore()));
      }
    }
  }

  private RecordSet someSet() {
    return switch (random.nextInt(12)) {
      case 0, 1, 2 -> TestStore.to(RecordType.CNAME, pick(NAMES).plain());
      case 3 -> TestStore.to(RecordType.NS, DomainName.of("ns.invalid."));
      default -> TestStore.addresses(1 + random.nextInt(4));
    };
  }

  private List<DomainName> someNames() {
    return Stream.generate(() -> pick(NAMES))
        .limit(1 + random.nextInt(6))
        .distinct()
        .sorted()
        .toList();
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
