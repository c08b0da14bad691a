package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static dev.holdfast.protocol.StoreFixture.only;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Goal: a planner that opens plans and never seals them blocks no other planner, and itself for
/// some minutes at most.
class IdlePlansTest {

  private final StoreFixture store = StoreFixture.withZone();

  @BeforeEach
  void lowerLimits() {
    store.limit(Limit.OPEN_PLANS_OF_CALLER, 3);
    store.limit(Limit.OPEN_PLANS, 5);
  }

  @Test
  void oneCallerCannotUseUpTheLimitOfOpenPlans() {
    openAll("broken", 3);

    assertThat(open("broken")).isInstanceOf(Outcome.Refused.class);
    assertThat(open("other")).isInstanceOf(Outcome.PlanOpened.class);
  }

  @Test
  void idlePlansMakeRoomForTheirCaller() {
    openAll("broken", 3);
    store.pass(Limits.IDLE_PLAN.minusNanos(1));
    assertThat(open("broken")).isInstanceOf(Outcome.Refused.class);

    store.pass(Duration.ofNanos(1));

    assertThat(open("broken")).isInstanceOf(Outcome.PlanOpened.class);
    assertThat(openPlans()).isOne();
  }

  @Test
  void idlePlansOfAllCallersMakeRoomAtTheTotalLimit() {
    openAll("one", 2);
    openAll("two", 3);
    assertThat(open("three")).isInstanceOf(Outcome.Refused.class);

    store.pass(Limits.IDLE_PLAN);

    assertThat(open("three")).isInstanceOf(Outcome.PlanOpened.class);
    assertThat(openPlans()).isOne();
  }

  @Test
  void aSlowPlannerKeepsItsPlanWhileNoLimitIsReached() {
    openAll("slow", 1);
    openAll("other", 2);
    store.pass(Duration.ofHours(2));

    store.apply(new Command.CleanUp(1, Duration.ofDays(1), Optional.empty()));
    open("other");

    assertThat(openPlans()).isEqualTo(4);
  }

  @Test
  void aPlanWithANewChunkIsNotIdle() {
    openAll("planner", 3);
    long last = store.state().lastGeneration();
    store.pass(Duration.ofMinutes(6));
    store(last, 0);
    store.pass(Duration.ofMinutes(6));

    store.apply(new Command.CleanUp(1, Duration.ofDays(1), Optional.empty()));

    assertThat(store.state().plans().open()).extracting(Plan::generation).containsExactly(last);
  }

  @Test
  void idlePlansMakeRoomForChunks() {
    store.limit(Limit.STAGED_OCTETS_OF_CALLER, 60);
    openAll("planner", 2);
    long last = store.state().lastGeneration();
    assertThat(store(last - 1, 0)).isInstanceOf(Outcome.RecordSetsStaged.class);
    assertThat(store(last, 0)).isInstanceOf(Outcome.Refused.class);

    store.pass(Limits.IDLE_PLAN);

    assertThat(store(last, 0)).isInstanceOf(Outcome.RecordSetsStaged.class);
    assertThat(store.state().plans().open()).extracting(Plan::generation).containsExactly(last);
  }

  @Test
  void beforeFormat3IdlePlansStayOpen() {
    store.format(2);
    store.limit(Limit.OPEN_PLANS, 3);
    openAll("broken", 3);
    store.pass(Duration.ofHours(1));

    assertThat(open("other")).isInstanceOf(Outcome.Refused.class);
  }

  private void openAll(String caller, int count) {
    for (int i = 0; i < count; i++) {
      assertThat(open(caller)).isInstanceOf(Outcome.PlanOpened.class);
    }
  }

  private Outcome open(String caller) {
    return store.apply(caller, "", new Command.OpenPlan());
  }

  /// Adds 35 octets.
  private Outcome store(long plan, int chunk) {
    Command.Desired desired = new Command.Desired(DomainName.of("api.example."), only(a(1)));
    return store.apply("planner", "", new Command.StageRecordSets(plan, chunk, List.of(desired)));
  }

  private int openPlans() {
    return store.state().plans().totals().open();
  }
}
