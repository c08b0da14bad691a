package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.endpoint.Change;
import dev.holdfast.plan.Atomicity;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.plan.Plans;
import dev.holdfast.protocol.plans.AtomicPlans;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Event;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Goal: each condition of [AtomicPlans#settled] that no outcome of a golden script shows has a
/// test.
final class AtomicPlansTest {

  private static final DomainName APP = DomainName.of("app.example.");
  private static final DomainName DB = DomainName.of("db.example.");

  private final StoreFixture store = StoreFixture.withZone();
  private final Command put = store.put("db.example.", a(3));
  private long plan;
  private State pending;

  /// The put's result before the plan is settled.
  private Transition overtaken;

  @BeforeEach
  void overtakeAPendingPlan() {
    Command open = new Command.OpenPlan(Optional.of(PlanOrigin.OTHER.atomicIf(true)));
    plan = ((Outcome.PlanOpened) store.apply(open)).generation();
    store.seal(
        plan,
        List.of(
            new Command.Desired(APP, RecordSets.of(a(1))),
            new Command.Desired(DB, RecordSets.of(a(2)))));
    pending = store.state();
    Outcome outcome = store.apply(put);
    overtaken = Transition.of(pending.with(store.state().zones()), outcome);
  }

  @Test
  void watchersLearnThatThePlanWasAbandoned() {
    Transition settled = settled(pending, overtaken, put);

    Plan abandoned = settled.state().plans().find(plan).orElseThrow();
    assertThat(abandoned.is(Atomicity.OVERTAKEN)).isTrue();
    assertThat(settled.events()).containsExactly(new Event.PlanChanged(abandoned));
  }

  @Test
  void anEnactmentThatWritesNothingLeavesThePlanPending() {
    Transition refused = Transition.refused(pending, new Refusal.PartOfAtomicPlan(plan));

    assertThat(settled(pending, refused, store.enact(plan, Command.Mode.ATOMIC))).isSameAs(refused);
  }

  @Test
  void aFailoverIsNotSearchedForOvertakenPlans() {
    assertThat(settled(pending, overtaken, new Command.Refresh(List.of(DB)))).isSameAs(overtaken);
  }

  @Test
  void aWriteIsNotSearchedWhileNoPlanIsPending() {
    Transition done = Transition.of(store.state(), overtaken.outcome());

    assertThat(settled(pending, done, put)).isSameAs(done);
  }

  @Test
  void abandonedPlansCountForTheLimitOfCleanedOnes() {
    Command open = new Command.OpenPlan(Optional.of(PlanOrigin.OTHER.atomicIf(true)));
    for (int round = 0; round < Plans.CLEANED_LIMIT; round++) {
      long next = ((Outcome.PlanOpened) store.apply(open)).generation();
      store.seal(next, List.of(new Command.Desired(DB, RecordSets.of(a(2)))));
      store.apply(store.put("db.example.", a(4 + round % 2)));
    }

    assertThat(store.state().plans().totals().cleaned()).isEqualTo(Plans.CLEANED_LIMIT);
    assertThat(store.state().plans().find(plan)).isEmpty();
  }

  private static Transition settled(State before, Transition done, Command command) {
    return AtomicPlans.settled(
        before, done, command, new Change("", "", before.clock(), before.revision() + 1));
  }
}
