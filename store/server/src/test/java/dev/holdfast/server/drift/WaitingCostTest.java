package dev.holdfast.server.drift;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.access.Scope;
import dev.holdfast.drift.Drift;
import dev.holdfast.guard.MinAddresses;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.server.refresh.NameConditions;
import dev.holdfast.v1.DriftCause;
import dev.holdfast.v1.PlanProgress;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Goal: while many names wait, surveys and the questions of enactors read none of them again, and
/// still notice the end of each obstacle.
class WaitingCostTest {

  private static final int COUNT = 3_500;
  private static final int RANGE = 100;
  private static final List<DomainName> NAMES =
      IntStream.range(0, COUNT)
          .mapToObj(it -> DomainName.of("n%04d.team%d.example.".formatted(it, it / 1_750)))
          .toList();
  private static final Command.Held ZONE = new Command.Held.WholeZone(TestStore.ZONE);
  private static final DomainName TARGET = DomainName.of("target.example.");

  enum Obstacle {
    FREEZE,
    GUARD,
    VELOCITY,
    MISSING_TARGET,
    BUDGET,
    STAGE,
    ROLL_BACK
  }

  private final TestStore store = new TestStore();
  private final WaitingNames index = new WaitingNames(RANGE);

  @BeforeEach
  void fill() {
    store.createZone(TestStore.ZONE);
    store.createZone(DomainName.of("test."));
    store.enableAccess();
    enact(4);
  }

  private long seal(RecordSet set) {
    return store.seal(true, NAMES, _ -> RecordSets.of(set));
  }

  private long enact(int addresses) {
    long plan = seal(TestStore.addresses(addresses));
    store.enact(plan, NAMES);
    return plan;
  }

  private void begin(Obstacle obstacle) {
    switch (obstacle) {
      case FREEZE -> store.apply(new Command.Freeze(ZONE));
      case GUARD, MISSING_TARGET -> store.guard(TestStore.ZONE, 2, 0, 0);
      case VELOCITY -> {
        store.guard(TestStore.ZONE, 0, 50, 0);
        enact(2);
      }
      case BUDGET -> {
        store.guard(TestStore.ZONE, 0, 0, 100);
        enact(2);
      }
      case STAGE -> store.stage(TestStore.ZONE);
      case ROLL_BACK -> store.rollBack(enact(2), true);
    }
    store.enact(
        seal(
            obstacle == Obstacle.MISSING_TARGET
                ? TestStore.to(RecordType.CNAME, TARGET)
                : TestStore.addresses(1)),
        NAMES);
  }

  private void end(Obstacle obstacle) {
    switch (obstacle) {
      case FREEZE -> store.apply(new Command.Unfreeze(ZONE));
      case GUARD ->
          store.apply(
              new Command.GrantOverride(
                  List.of(MinAddresses.RULE),
                  List.of(NAMES.getLast()),
                  Duration.ofHours(1),
                  1,
                  true));
      case MISSING_TARGET -> store.put(TARGET, TestStore.addresses(2));
      case VELOCITY, BUDGET -> store.now = store.now.plus(Duration.ofHours(1));
      case STAGE -> store.approve(TestStore.ZONE);
      case ROLL_BACK ->
          store.apply(new Command.Unfreeze(new Command.Held.Endpoints(List.of(NAMES.getLast()))));
    }
  }

  private DriftScan survey() {
    return new DriftScan(index, NameConditions.NONE, store.state, store.now, Optional.empty());
  }

  private int drifting(Scope scope) {
    return survey().byCause(List.of(scope)).values().stream().mapToInt(Merged::size).sum();
  }

  private PlanProgress progress() {
    return progress(Command.Mode.INDEPENDENT);
  }

  private PlanProgress progress(Command.Mode mode) {
    return IndexComparison.progress(
        index, store.state, store.now, store.state.plans().sealedNewestFirst().getFirst(), mode);
  }

  /// Returns how many names three rounds of heartbeats, unrelated writes and readers make the index
  /// examine.
  private long costOfIdling(PlanProgress expected) {
    assertThat(progress()).isEqualTo(expected);
    long before = index.examinedNames();
    for (int round = 0; round < 3; round++) {
      store.now = store.now.plusSeconds(30);
      store.report(
          "planner",
          !store.state.planners().byKey().isEmpty(),
          TestStore.ZONE,
          List.of(),
          Drift.Cause.CHANGED_BY_HAND);
      assertThat(
              store
                  .put(DomainName.of("other%d.test.".formatted(round)), TestStore.addresses(2))
                  .refusals())
          .isEmpty();
      store.put(DomainName.of("other%d.team1.example.".formatted(round)), TestStore.addresses(2));
      assertThat(drifting(new Scope.Suffix(DomainName.of("team1.example.")))).isEqualTo(COUNT / 2);
      assertThat(progress()).isEqualTo(expected);
    }
    return index.examinedNames() - before;
  }

  @ParameterizedTest
  @EnumSource
  void aBlockedPlanCostsOneNameARoundAndIsDueWhenItsObstacleEnds(Obstacle obstacle) {
    begin(obstacle);
    assertThat(costOfIdling(PlanProgress.PLAN_PROGRESS_BLOCKED)).isLessThanOrEqualTo(3);
    end(obstacle);
    assertThat(progress()).isEqualTo(PlanProgress.PLAN_PROGRESS_DUE);
  }

  @Test
  void anAtomicEnactmentIsBlockedByAStageThatEachOfItsRangesWouldFit() {
    store.stage(TestStore.ZONE);
    seal(TestStore.addresses(1));
    assertThat(progress(Command.Mode.ATOMIC)).isEqualTo(PlanProgress.PLAN_PROGRESS_BLOCKED);
    store.apply(new Command.SetRollOutPolicy(TestStore.ZONE, Optional.empty()));
    assertThat(progress(Command.Mode.ATOMIC)).isEqualTo(PlanProgress.PLAN_PROGRESS_DUE);
  }

  @Test
  void changesByHandAndALivePlanCostNothing() {
    store.report("planner", false, TestStore.ZONE, NAMES, Drift.Cause.CHANGED_BY_HAND);
    assertThat(costOfIdling(PlanProgress.PLAN_PROGRESS_DONE)).isZero();
  }

  @Test
  void aWriteAtAWaitingNameCostsOneRangeAndOnlyWhenSomebodyReads() {
    begin(Obstacle.GUARD);
    assertThat(drifting(Scope.STORE)).isEqualTo(COUNT);
    long before = index.examinedNames();
    store.put(NAMES.get(777), TestStore.addresses(3));
    index.follow(store.state, store.now);
    assertThat(index.examinedNames()).isEqualTo(before);
    assertThat(drifting(Scope.STORE)).isEqualTo(COUNT - 1);
    assertThat(index.examinedNames() - before).isEqualTo(RANGE);
  }

  @Test
  void aSummaryTriesTheTwoSlicesThatHaveTheCallersFirstNames() {
    begin(Obstacle.GUARD);
    assertThat(
            survey()
                .byCause(List.of(Scope.STORE))
                .get(DriftCause.DRIFT_CAUSE_REFUSED_BY_GUARD)
                .size())
        .isEqualTo(2_000);
    var ofTeam = survey().byCause(List.of(new Scope.Suffix(DomainName.of("team1.example."))));
    assertThat(ofTeam.get(DriftCause.DRIFT_CAUSE_REFUSED_BY_GUARD).size()).isEqualTo(1_250);
    assertThat(ofTeam.get(DriftCause.DRIFT_CAUSE_NOT_EXAMINED).first().name())
        .isEqualTo(NAMES.get(3_000));
  }

  @Test
  void theIndexLetsGoOfOldZones() {
    begin(Obstacle.GUARD);
    assertThat(progress()).isEqualTo(PlanProgress.PLAN_PROGRESS_BLOCKED);
    var old =
        new WeakReference<>(store.state.zones().find(TestStore.ZONE).orElseThrow().endpoints());
    store.put(TARGET, TestStore.addresses(2));
    index.follow(store.state, store.now);
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> {
          System.gc();
          return old.refersTo(null);
        });
  }
}
