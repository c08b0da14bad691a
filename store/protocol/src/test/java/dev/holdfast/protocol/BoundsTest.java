package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static dev.holdfast.protocol.StoreFixture.only;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanContents;
import dev.holdfast.plan.Plans;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Goal: everything callers can accumulate is limited, and the refusal names the limit.
class BoundsTest {

  /// 2 000 values of some 65 000 octets make more than one caller may stage.
  private static final RecordSet BULK =
      RecordSet.of(RecordType.TXT, 60, Rdata.of(new byte[65_000]));

  private final StoreFixture store = StoreFixture.withZone();

  @Test
  void countsOctetsOfNamesRecordSetsAndValues() {
    assertThat(PlanContents.octets(DomainName.of("api.example."), RecordSets.NONE)).isEqualTo(13);
    assertThat(PlanContents.octets(DomainName.of("api.example."), only(a(1, 2))))
        .isEqualTo(13 + 10 + 2 * (8 + 4));
    PlanContents contents = PlanContents.NONE.with(DomainName.of("api.example."), only(a(1, 2)));
    assertThat(contents.octets()).isEqualTo(47);
    assertThat(contents.with(DomainName.of("www.example."), only(a(1))).octets()).isEqualTo(82);
  }

  @Test
  void limitsOpenPlansUntilACleanUp() {
    for (int i = 0; i < Limit.OPEN_PLANS_OF_CALLER.usual(); i++) {
      assertThat(store.refusals(new Command.OpenPlan())).isEmpty();
    }
    assertThat(store.refusals(new Command.OpenPlan()))
        .containsExactly("too-many-open-plans the store");
    store.apply(new Command.CleanUp(1, Duration.ZERO, Optional.empty()));
    assertThat(store.refusals(new Command.OpenPlan())).isEmpty();
  }

  @Test
  void beforeFormat3SealedPlansAreLimitedUntilACleanUp() {
    store.format(2);
    store.limit(Limit.SEALED_PLANS, 20);
    for (int i = 0; i < 20; i++) {
      store.plan("api.example.", only(a(1)));
    }
    assertThat(store.refusals(new Command.OpenPlan())).containsExactly("too-many-plans the store");
    store.apply(new Command.CleanUp(1, Duration.ofHours(1), Optional.empty()));
    assertThat(store.refusals(new Command.OpenPlan())).isEmpty();
  }

  @Tag("not-for-pit")
  @Test
  void limitsTheOctetsInAllOpenPlansOfACaller() {
    long first = open("bulk");
    long second = open("bulk");
    int fit = (int) (Limit.STAGED_OCTETS_OF_CALLER.usual() / (65_000 + 40));
    store(first, "bulk", fit / 2);
    store(second, "bulk", fit / 2);
    assertThat(store.refusals(chunk(second, 1, 100)))
        .containsExactly("staged-octets-of-caller plan " + second);
    long other = open("other");
    assertThat(store.refusals(chunk(other, 0, 100))).isEmpty();
    seal(first);
    assertThat(store.refusals(chunk(second, 1, 100))).as("sealed ones do not count").isEmpty();
  }

  @Tag("not-for-pit")
  @Test
  void limitsTheOctetsOfAllOpenAndSealedPlans() {
    int fit = (int) (Limit.STAGED_OCTETS_OF_CALLER.usual() / (65_000 + 40));
    for (int i = 0; i < 4; i++) {
      long plan = open("bulk");
      store(plan, "bulk", fit - 1);
      seal(plan);
    }
    long last = open("other");
    store.format(2);
    List<String> refusals = store.refusals(chunk(last, 0, 100));
    assertThat(refusals).containsExactly("staged-octets plan " + last);
    store.format(3);
    assertThat(store.refusals(chunk(last, 0, 100))).as("old plans make room").isEmpty();
    assertThat(store.state().plans().totals().sealed()).isEqualTo(3);
  }

  @Test
  void theTotalsOfPlansEqualARecount() {
    store.plan("api.example.", only(a(1)));
    store.plan("api.example.", only(a(2)));
    store.apply(new Command.OpenPlan());
    store.apply(new Command.CleanUp(1, Duration.ofHours(1), Optional.empty()));
    Plans plans = store.state().plans();
    assertThat(Plans.of(plans.byGeneration())).isEqualTo(plans);
    assertThat(plans.totals().open()).isEqualTo(1);
    assertThat(plans.totals().sealed()).isEqualTo(1);
    assertThat(plans.totals().cleaned()).isEqualTo(1);
    assertThat(plans.totals().octets()).isEqualTo(35);
  }

  private long open(String caller) {
    return ((Outcome.PlanOpened) store.apply(caller, "", new Command.OpenPlan())).generation();
  }

  private void store(long plan, String caller, int endpoints) {
    assertThat(store.apply(caller, "", chunk(plan, 0, endpoints)))
        .isInstanceOf(Outcome.RecordSetsStaged.class);
  }

  private static Command chunk(long plan, int chunk, int endpoints) {
    List<Command.Desired> desired = new ArrayList<>();
    for (int i = 0; i < endpoints; i++) {
      desired.add(
          new Command.Desired(
              DomainName.of("e%d-%d.example.".formatted(chunk, i)), RecordSets.of(BULK)));
    }
    return new Command.StageRecordSets(plan, chunk, desired);
  }

  private void seal(long generation) {
    Plan.Open open = (Plan.Open) store.state().plans().find(generation).orElseThrow();
    assertThat(
            store.apply(
                new Command.SealPlan(
                    generation,
                    open.digest(),
                    open.contents().endpoints().size(),
                    open.contents().recordSets())))
        .isInstanceOf(Outcome.PlanSealed.class);
  }
}
