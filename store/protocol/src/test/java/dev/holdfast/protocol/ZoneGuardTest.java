package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static dev.holdfast.protocol.StoreFixture.only;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.guard.BudgetUsage;
import dev.holdfast.guard.Guard;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.MaxEndpointsChanged;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanEffect;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.PlanEffects;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Pools;
import dev.holdfast.zone.Zone;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The guard `max-endpoints-changed`: whole plans, the budget, and what is exempt from both.
class ZoneGuardTest {

  private static final String RULE = MaxEndpointsChanged.RULE;
  private static final DomainName ZONE = DomainName.of("example.");
  private static final Duration HOUR = Duration.ofHours(1);

  /// With its apex, the zone has 100 endpoints.
  private static final int NAMES = 99;

  private static final Pools POOLS = pools(a(1, 2), a(3));

  private final StoreFixture store = StoreFixture.withZone();

  @BeforeEach
  void fillZone() {
    enact(plan(PlanOrigin.Source.FILES, 0, NAMES, only(a(1, 2)), POOLS));
    limit(Optional.empty());
  }

  private void limit(Optional<Duration> window) {
    store.guards(
        "example.",
        new GuardSettings(
            OptionalInt.empty(),
            OptionalInt.empty(),
            Optional.empty(),
            OptionalInt.of(20),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            window));
  }

  static Pools pools(RecordSet... inOrder) {
    return new Pools(
        Stream.of(inOrder)
            .map(set -> new Pools.Pool(set.type(), set.ttlSeconds(), set.rdata(), 0))
            .toList());
  }

  private static DomainName name(int number) {
    return DomainName.of("n%03d.example.".formatted(number));
  }

  private static List<DomainName> names(int from, int to) {
    return IntStream.range(from, to).mapToObj(ZoneGuardTest::name).toList();
  }

  private static List<Command.Desired> desired(int from, int to, RecordSets contents, Pools pools) {
    return names(from, to).stream()
        .map(owner -> new Command.Desired(owner, contents, pools))
        .toList();
  }

  private long plan(PlanOrigin.Source source, int from, int to, RecordSets contents, Pools pools) {
    return store.plan(source, desired(from, to, contents, pools));
  }

  private long wrongPlan(int from, int to) {
    return plan(PlanOrigin.Source.OTHER, from, to, only(a(66)), Pools.NONE);
  }

  private List<String> enact(long plan) {
    return store.refusals(store.enact(plan, Command.Mode.INDEPENDENT));
  }

  private void enactOneByOne(long plan, int from, int to) {
    names(from, to).forEach(owner -> store.apply(store.slice(plan, List.of(owner))));
  }

  private long namesWith(RecordSet set) {
    return zone().endpoints().values().stream()
        .filter(it -> it.live().contents().asList().contains(set))
        .count();
  }

  private Zone zone() {
    return store.state().zones().find(ZONE).orElseThrow();
  }

  private Guard.Violation violation(Command command) {
    return ((Refusal.GuardBroken) store.apply(command).refusals().getFirst()).violation();
  }

  @Test
  void aPlanOverTheLimitChangesNothingHoweverItIsSliced() {
    long plan = wrongPlan(0, 21);

    enactOneByOne(plan, 0, 21);

    assertThat(namesWith(a(66))).isZero();
    assertThat(violation(store.slice(plan, names(0, 1))))
        .isEqualTo(new Guard.Violation.TooManyChanged(20, 21, 100));
    assertThat(store.refusals(store.enact(plan, Command.Mode.ATOMIC)))
        .containsExactly(RULE + " example.");
  }

  @Test
  void aPlanAtTheLimitGoesLiveHoweverItIsSliced() {
    enactOneByOne(wrongPlan(0, 20), 0, 20);

    assertThat(namesWith(a(66))).isEqualTo(20);
  }

  @Test
  void aPlanThatWasSealedBeforeTheGuardWasSetIsJudgedToo() {
    store.guards("example.", GuardSettings.NONE);
    long plan = wrongPlan(0, 21);
    limit(Optional.empty());

    assertThat(store.state().plans().effect(plan, ZONE)).hasValue(new PlanEffect(0, 21, 0));
    assertThat(enact(plan)).hasSize(21);
  }

  @Test
  void aPlanThatWasSealedBeforeTheUpgradeIsJudgedToo() {
    store.format(5);
    long plan = wrongPlan(0, 21);
    store.format(6);

    enactOneByOne(plan, 0, 21);

    assertThat(namesWith(a(66))).isZero();
  }

  @Test
  void membersOfTheLastReleaseStillJudgeEachSlice() {
    store.format(5);

    enactOneByOne(wrongPlan(0, 21), 0, 21);

    assertThat(namesWith(a(66))).isEqualTo(21);
  }

  @Test
  void frozenNamesOfAPlanStillCount() {
    store.apply(new Command.Freeze(new Command.Held.Endpoints(names(0, 2))));

    enact(wrongPlan(0, 21));

    assertThat(namesWith(a(66))).isZero();
  }

  @Test
  void aPlanCannotRaiseItsLimitByAddingNamesFirst() {
    long plan = wrongPlan(NAMES - 21, NAMES + 50);

    store.apply(store.slice(plan, names(NAMES, NAMES + 50)));
    enact(plan);

    assertThat(namesWith(a(66))).isZero();
  }

  @Test
  void aPlanDoesNotLowerItsLimitByItsOwnDeletions() {
    long plan = plan(PlanOrigin.Source.OTHER, 0, 20, RecordSets.NONE, Pools.NONE);
    store.apply(new Command.GrantOverride(List.of("never-empty"), names(0, 20), HOUR, 1, true));

    enactOneByOne(plan, 0, 20);

    assertThat(zone().answering()).isEqualTo(80);
  }

  @Test
  void aRefusalInOneZoneHoldsUpNoOtherZone() {
    store.zone("other.");
    store.apply(store.put("www.other.", a(1)));
    List<Command.Desired> both = new ArrayList<>(desired(0, 21, only(a(66)), Pools.NONE));
    both.add(new Command.Desired(DomainName.of("www.other."), only(a(2))));

    assertThat(enact(store.plan(PlanOrigin.Source.OTHER, both))).hasSize(21);
    assertThat(store.contents("www.other.")).isEqualTo(only(a(2)));
  }

  @Test
  void theRestOfARefusedPlanPassesOnceANewerPlanHasTakenMostOfItBack() {
    long wrong = wrongPlan(0, 50);
    enact(plan(PlanOrigin.Source.OTHER, 5, 50, only(a(1, 2)), Pools.NONE));

    enact(wrong);

    assertThat(namesWith(a(66))).isEqualTo(5);
  }

  @Test
  void aFailOverDoesNotCutARefusedPlanDownToARestThatPasses() {
    long wrong = wrongPlan(0, 50);
    enact(plan(PlanOrigin.Source.HEALTH, 5, 50, only(a(1)), Pools.NONE));

    enact(wrong);

    assertThat(namesWith(a(1))).isEqualTo(45);
    assertThat(namesWith(a(66))).isZero();
  }

  @Test
  void anOverrideForEnactorsLetsAllSlicesPassAndSpendsNoBudget() {
    limit(Optional.of(HOUR));
    long plan = wrongPlan(0, NAMES);
    store.apply(new Command.GrantOverride(List.of(RULE), List.of(ZONE), HOUR, 1, true));

    enactOneByOne(plan, 0, NAMES);

    assertThat(namesWith(a(66))).isEqualTo(NAMES);
    assertThat(zone().spent()).isEqualTo(BudgetUsage.NONE);
  }

  @Test
  void aRollBackIsAllowedWhateverItsSizeAndTheBudget() {
    limit(Optional.of(HOUR));
    long first = wrongPlan(0, 20);
    enact(first);
    long second = wrongPlan(20, NAMES);
    store.apply(new Command.GrantOverride(List.of(RULE), List.of(ZONE), HOUR, 1, true));
    enact(second);

    for (long plan : List.of(second, first)) {
      assertThat(
              store.refusals(
                  new Command.RollBack(
                      new Command.Selection.LiveFrom(plan),
                      new Command.Destination.Previous(),
                      List.of(),
                      false)))
          .isEmpty();
    }
    assertThat(namesWith(a(66))).isZero();
  }

  @Test
  void aScriptOfSinglePutsStopsAtTheBudgetUntilTheTimeInTheRefusal() {
    limit(Optional.of(HOUR));
    Instant start = store.now();
    for (DomainName owner : names(0, NAMES)) {
      store.apply(store.put(owner.toString(), a(66)));
      store.pass(Duration.ofSeconds(10));
    }
    Command next = store.put(name(50).toString(), a(66));

    assertThat(namesWith(a(66))).isEqualTo(20);
    assertThat(violation(next))
        .isEqualTo(new Guard.Violation.OverBudget(20, HOUR, 1, 20, 100, start.plus(HOUR)));
    store.pass(Duration.between(store.now(), start.plus(HOUR)).minusMillis(1));
    assertThat(store.refusals(next)).containsExactly(RULE + " example.");
    store.pass(Duration.ofMillis(1));
    assertThat(store.refusals(next)).isEmpty();
  }

  @Test
  void aPlanWaitsAsAWholeUntilTheBudgetHasRoomForAllOfIt() {
    limit(Optional.of(HOUR));
    enact(wrongPlan(0, 15));
    long second = wrongPlan(15, 25);

    enactOneByOne(second, 15, 25);
    assertThat(namesWith(a(66))).isEqualTo(15);

    store.pass(HOUR);
    enactOneByOne(second, 15, 25);
    assertThat(namesWith(a(66))).isEqualTo(25);
  }

  @Test
  void changesBelowTheBudgetGoOnForEver() {
    limit(Optional.of(HOUR));
    for (int i = 0; i < 500; i++) {
      assertThat(store.refusals(store.put(name(0).toString(), a(100 + i % 2)))).isEmpty();
      store.pass(Duration.ofSeconds(200));
    }

    assertThat(zone().spent().oldestFirst()).hasSizeLessThan(21);
  }

  @Test
  void aFailOverOfAllNamesPassesAndSpendsNoBudget() {
    limit(Optional.of(HOUR));
    enact(wrongPlan(0, 20));
    BudgetUsage spent = zone().spent();

    for (RecordSet healthy : List.of(a(2), a(3), a(1, 2))) {
      assertThat(enact(plan(PlanOrigin.Source.HEALTH, 20, NAMES, only(healthy), Pools.NONE)))
          .isEmpty();
      assertThat(namesWith(healthy)).isEqualTo(NAMES - 20);
    }
    assertThat(zone().spent()).isEqualTo(spent);
  }

  @Test
  void aHealthPlanThatLeavesThePoolsIsJudgedLikeAnyOther() {
    RecordSet text = RecordSet.of(RecordType.TXT, 60, Rdata.of(new byte[] {1, 'x'}));
    for (RecordSets contents :
        List.of(
            only(a(1, 66)),
            only(new RecordSet(RecordType.A, 61, a(1).rdata())),
            RecordSets.of(a(1), text))) {
      // The pools that a health plan brings along count for nothing.
      assertThat(enact(plan(PlanOrigin.Source.HEALTH, 0, NAMES, contents, pools(a(1, 66)))))
          .hasSize(NAMES);
    }
  }

  @Test
  void onlyAHealthPlanIsExempt() {
    assertThat(enact(plan(PlanOrigin.Source.FILES, 0, NAMES, only(a(3)), POOLS))).hasSize(NAMES);
  }

  @Test
  void aPlanThatOnlyWidensThePoolsCountsAndOneThatNarrowsThemDoesNot() {
    assertThat(enact(plan(PlanOrigin.Source.FILES, 0, NAMES, only(a(1, 2)), pools(a(1, 2), a(66)))))
        .hasSize(NAMES);
    assertThat(enact(plan(PlanOrigin.Source.HEALTH, 0, NAMES, only(a(66)), Pools.NONE)))
        .hasSize(NAMES);

    assertThat(enact(plan(PlanOrigin.Source.FILES, 0, NAMES, only(a(1, 2)), pools(a(1, 2)))))
        .isEmpty();
    assertThat(enact(plan(PlanOrigin.Source.HEALTH, 0, NAMES, only(a(3)), Pools.NONE)))
        .hasSize(NAMES);
  }

  @Test
  void namesFromBeforeTheUpgradeGetTheirFirstPoolsFreely() {
    store.guards("example.", GuardSettings.NONE);
    store.format(5);
    enact(wrongPlan(NAMES, 3 * NAMES));
    limit(Optional.empty());
    store.format(6);

    assertThat(
            enact(
                plan(PlanOrigin.Source.FILES, NAMES, 3 * NAMES, only(a(66)), pools(a(66), a(67)))))
        .isEmpty();
    assertThat(enact(plan(PlanOrigin.Source.HEALTH, NAMES, 3 * NAMES, only(a(67)), Pools.NONE)))
        .isEmpty();
  }

  @Tag("not-for-pit")
  @Test
  void theStoredCountsAlwaysEqualAFreshCount() {
    Random random = new Random(49);
    List<Long> plans = new ArrayList<>(List.of(wrongPlan(0, 30)));
    int compared = 0;
    for (int step = 0; step < 1_000; step++) {
      int from = random.nextInt(NAMES + 10);
      long plan = plans.get(Math.max(0, plans.size() - 1 - random.nextInt(5)));
      RecordSet set = a(1 + random.nextInt(4));
      switch (random.nextInt(9)) {
        case 0 ->
            plans.add(
                plan(
                    PlanOrigin.Source.values()[random.nextInt(3)],
                    from,
                    from + 1 + random.nextInt(30),
                    only(set),
                    pools(a(1, 2), set)));
        case 1, 2 -> store.apply(store.slice(plan, names(from, from + 9)));
        case 3 -> store.apply(store.put(name(from).toString(), set));
        case 4 ->
            store.apply(
                store.delete(
                    name(from).toString(), store.grant(1, "never-empty", name(from).toString())));
        case 5 ->
            store.apply(
                new Command.RollBack(
                    new Command.Selection.LiveFrom(plan),
                    new Command.Destination.Previous(),
                    List.of(),
                    false));
        case 6 -> store.apply(new Command.CleanUp(5, HOUR, Optional.of(Duration.ZERO)));
        case 7 -> store.zone(name(from).toString());
        default ->
            store.apply(
                new Command.DeleteZone(
                    name(from), List.of(store.grant(1, "zone-not-empty", name(from).toString()))));
      }
      State state = store.state();
      for (Plan.Sealed sealed : state.plans().sealedNewestFirst()) {
        int waiting = PlanEffects.count(state, sealed, zone()).map(PlanEffect::waiting).orElse(0);
        assertThat(
                state.plans().effect(sealed.generation(), ZONE).map(PlanEffect::waiting).orElse(0))
            .as("plan %d after step %d", sealed.generation(), step)
            .isEqualTo(waiting);
        compared += waiting > 0 ? 1 : 0;
      }
    }
    assertThat(compared).isGreaterThan(500);
  }

  @Test
  void namesOfAnInnerZoneDoNotCountInTheOuterOne() {
    store.zone("inner.example.");
    store.apply(store.put("www.inner.example.", a(1)));

    long plan = store.plan("www.inner.example.", only(a(66)), name(0).toString(), only(a(66)));

    assertThat(store.state().plans().effect(plan, ZONE)).hasValue(new PlanEffect(0, 1, 0));
  }

  @Test
  void theCountFollowsEachWriteAndEndsWithTheGuard() {
    long plan = wrongPlan(0, 3);

    enactOneByOne(plan, 0, 1);
    assertThat(store.state().plans().effect(plan, ZONE)).hasValue(new PlanEffect(1, 2, 0));

    enact(plan(PlanOrigin.Source.HEALTH, 1, 2, only(a(1)), Pools.NONE));
    assertThat(store.state().plans().effect(plan, ZONE)).hasValue(new PlanEffect(2, 1, 0));

    store.guards("example.", GuardSettings.NONE);
    assertThat(store.state().plans().effect(plan, ZONE)).isEmpty();
  }
}
