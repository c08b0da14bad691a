package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static dev.holdfast.protocol.StoreFixture.only;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Goal: a limit on plans never stops planning for good, even if no cleanup runs.
class PlanRoomTest {

  private static final Command OPEN = new Command.OpenPlan();

  private final StoreFixture store = StoreFixture.withZone();

  @Test
  void openingAPlanAtTheLimitCleansTheOldestUnneededTenth() {
    store.limit(Limit.SEALED_PLANS, 20);
    List<Long> plans =
        IntStream.range(0, 20).mapToObj(i -> store.plan("api.example.", only(a(1)))).toList();

    assertThat(store.refusals(OPEN)).isEmpty();

    assertThat(cleaned()).isEqualTo(plans.subList(0, 2));
    assertThat(store.state().plans().find(plans.getFirst()).orElseThrow())
        .isInstanceOfSatisfying(
            Plan.Cleaned.class, it -> assertThat(it.cleaned().author()).isEqualTo("someone"));
  }

  @Test
  void cleaningALivePlanKeepsItsContentsLive() {
    store.limit(Limit.SEALED_PLANS, 5);
    for (int i = 0; i < 40; i++) {
      long plan = store.plan("e%d.example.".formatted(i), only(a(1)));
      assertThat(store.refusals(store.enact(plan, Command.Mode.ATOMIC))).isEmpty();
    }
    assertThat(store.state().plans().totals().sealed()).isEqualTo(5);
    assertThat(store.state().zones().contents(DomainName.of("e0.example."))).isEqualTo(only(a(1)));
  }

  @Test
  void refusesANewPlanOnlyWhileAllSealedPlansAreNeeded() {
    store.limit(Limit.SEALED_PLANS, 2);
    long first = store.plan("a.example.", only(a(1)));
    long second = store.plan("b.example.", only(a(1)));
    long revision = store.state().revision();

    assertThat(store.refusals(OPEN)).containsExactly("too-many-plans the store");

    assertThat(store.state().revision()).isEqualTo(revision);
    store.apply(store.enact(second, Command.Mode.ATOMIC));
    assertThat(store.refusals(OPEN)).isEmpty();
    assertThat(cleaned()).containsExactly(second);
    assertThat(store.refusals(store.enact(first, Command.Mode.ATOMIC))).isEmpty();
  }

  @Test
  void keepsPlansThatAnOutsideTargetNeeds() {
    store.limit(Limit.SEALED_PLANS, 2);
    long claimed = store.plan("a.example.", only(a(1)));
    long held = store.plan("a.example.", only(a(2)));
    store.apply(new Command.ClaimEnactment("bind", claimed, Duration.ofMinutes(10)));
    store.apply(new Command.ReportEnactment("bind", held, List.of(DomainName.of("a.example."))));
    store.apply(store.enact(held, Command.Mode.ATOMIC));

    assertThat(store.refusals(OPEN)).containsExactly("too-many-plans the store");
    store.pass(Duration.ofMinutes(10));
    assertThat(store.refusals(OPEN)).isEmpty();
    assertThat(cleaned()).containsExactly(claimed);
  }

  @Test
  void fromFormat3OnCleanUpIncludesLiveAndPastPlans() {
    Outcome.SparedPlan past = new Outcome.SparedPlan(live("a.example."), Outcome.Spared.IN_HISTORY);
    Outcome.SparedPlan live = new Outcome.SparedPlan(live("a.example."), Outcome.Spared.LIVE);
    store.plan("b.example.", only(a(1)));
    Command cleanUp = new Command.CleanUp(1, Duration.ofHours(1), Optional.empty());

    store.format(2);
    assertThat(store.apply(cleanUp))
        .isEqualTo(new Outcome.CleanedUp(List.of(), List.of(past, live), 0));
    store.format(3);
    assertThat(store.apply(cleanUp))
        .isEqualTo(
            new Outcome.CleanedUp(List.of(past.generation(), live.generation()), List.of(), 0));
  }

  @Test
  void rollsBackTheLiveContentsOfACleanedPlan() {
    live("a.example.");
    long plan = live("a.example.");
    store.plan("b.example.", only(a(1)));
    store.apply(new Command.CleanUp(1, Duration.ofHours(1), Optional.empty()));
    Command back =
        new Command.RollBack(
            new Command.Selection.LiveFrom(plan),
            new Command.Destination.Previous(),
            List.of(),
            false);

    assertThat(store.refusals(back)).isEmpty();
    assertThat(store.state().zones().contents(DomainName.of("a.example."))).isEqualTo(only(a(1)));
    assertThat(store.refusals(back)).containsExactly("not-live the roll-back");
  }

  /// Enacts a plan with one address more than is live, and returns its generation.
  private long live(String owner) {
    int addresses = store.state().zones().contents(DomainName.of(owner)).size() + 1;
    long plan = store.plan(owner, only(a(IntStream.rangeClosed(1, addresses).toArray())));
    store.apply(store.enact(plan, Command.Mode.ATOMIC));
    return plan;
  }

  private List<Long> cleaned() {
    return store.state().plans().all().stream()
        .filter(Plan.Cleaned.class::isInstance)
        .map(Plan::generation)
        .toList();
  }
}
