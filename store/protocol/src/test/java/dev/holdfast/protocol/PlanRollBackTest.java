package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static dev.holdfast.protocol.StoreFixture.only;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.plans.PlanChanges;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The rollback of a plan across the upgrade to format 6. `rollback-plan.txt` has the rule itself.
class PlanRollBackTest {

  private static final DomainName WWW = DomainName.of("www.example.");

  private final StoreFixture store = new StoreFixture();

  /// Returns the last of three plans. The second moves `db`, and the third changes only `www`.
  private long threePlansInFormatFive() {
    store.format(5);
    store.zone("example.");
    enact(1, 50);
    enact(1, 51);
    return enact(66, 51);
  }

  private long enact(int www, int db) {
    long plan = store.plan("www.example.", only(a(www)), "db.example.", only(a(db)));
    store.apply(store.enact(plan, Command.Mode.ATOMIC));
    return plan;
  }

  private static Command rollBack(long plan) {
    return new Command.RollBack(
        new Command.Selection.LiveFrom(plan), new Command.Destination.Previous(), List.of(), true);
  }

  @Test
  void computesWhatTheLastReleaseDoesUntilTheFormatIsRaised() {
    store.apply(rollBack(threePlansInFormatFive()));

    assertThat(store.contents("db.example.")).isEqualTo(only(a(50)));
    assertThat(store.state().zones().at(WWW).endpoint().orElseThrow().live().change().generation())
        .isZero();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void leavesWhatAPlanOfTheLastReleaseOnlyRestated(boolean isCleaned) {
    long plan = threePlansInFormatFive();
    if (isCleaned) {
      store.apply(new Command.AbandonPlan(plan));
    }
    store.format(6);

    store.apply(rollBack(plan));

    assertThat(store.contents("www.example.")).isEqualTo(only(a(1)));
    assertThat(store.contents("db.example.")).isEqualTo(only(a(51)));
    assertThat(store.state().freezes().endpoints().keySet()).containsExactly(WWW);
  }

  @Test
  void listsAndLeavesOldContentsThatALaterPlanHasRestated() {
    long plan = threePlansInFormatFive();
    enact(66, 52);
    store.format(6);

    assertThat(PlanChanges.of(store.state(), plan))
        .isEqualTo(new PlanChanges(List.of(), List.of(), List.of(WWW)));
    assertThat(store.refusals(rollBack(plan))).containsExactly("not-live the roll-back");
  }

  @Test
  void listsOldContentsThatWereChangedAgain() {
    long plan = threePlansInFormatFive();
    store.format(6);
    enact(2, 52);

    assertThat(PlanChanges.of(store.state(), plan))
        .isEqualTo(new PlanChanges(List.of(), List.of(WWW), List.of()));
  }

  @Test
  void aNameThatThePlanLeavesEmptyDoesNotRefuseTheRollBack() {
    store.zone("example.");
    enact(1, 50);
    long plan = store.plan("www.example.", only(a(66)), "never.example.", RecordSets.NONE);
    store.apply(store.enact(plan, Command.Mode.ATOMIC));

    assertThat(store.refusals(rollBack(plan))).isEmpty();
    assertThat(store.contents("www.example.")).isEqualTo(only(a(1)));
  }
}
