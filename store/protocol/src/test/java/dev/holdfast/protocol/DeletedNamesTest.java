package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static dev.holdfast.protocol.StoreFixture.only;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.drift.Drift;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.write.DeletedNames;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.Sweep;
import dev.holdfast.zone.Zone;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// When the store forgets a deleted name, and that no late plan can bring it back.
class DeletedNamesTest {

  private static final DomainName ZONE = DomainName.of("example.");
  private static final DomainName JOB = DomainName.of("job.example.");
  private static final RecordSet TEXT =
      RecordSet.of(RecordType.TXT, 60, Rdata.of(new byte[] {1, 'x'}));

  private final StoreFixture store = StoreFixture.withZone();

  private Zone zone() {
    return store.state().zones().find(ZONE).orElseThrow();
  }

  private void createAndDelete(List<DomainName> owners) {
    store.apply(
        new Command.PutRecordSets(
            owners.stream().map(owner -> new Command.Put(owner, TEXT)).toList(),
            List.of(),
            List.of()));
    assertThat(
            store.refusals(
                new Command.DeleteRecordSets(
                    owners.stream()
                        .map(owner -> new Command.Deletion(owner, Optional.empty()))
                        .toList(),
                    List.of(),
                    List.of())))
        .isEmpty();
  }

  private static List<DomainName> batch(int round, int size) {
    return IntStream.range(0, size)
        .mapToObj(i -> DomainName.of("j" + round + "-" + i + ".example."))
        .toList();
  }

  private long forget(Duration olderThan) {
    return ((Outcome.CleanedUp)
            store.apply(new Command.CleanUp(10, Duration.ofDays(30), Optional.of(olderThan))))
        .forgotten();
  }

  private List<String> rollBack(DomainName owner) {
    return store.refusals(
        new Command.RollBack(
            new Command.Selection.Endpoints(List.of(owner)),
            new Command.Destination.Previous(),
            List.of(),
            false));
  }

  @Test
  void cleanUpForgetsNamesOfTheGivenAgeAndChangesNoAnswer() {
    createAndDelete(List.of(JOB));
    store.pass(Duration.ofHours(2));
    createAndDelete(batch(0, 1));
    Zone before = zone();

    assertThat(forget(Duration.ofHours(1))).isEqualTo(1);

    assertThat(zone().endpoint(JOB)).isEmpty();
    assertThat(zone().serial()).isEqualTo(before.serial());
    assertThat(zone().answering()).isEqualTo(before.answering());
    assertThat(rollBack(batch(0, 1).getFirst())).isEmpty();
  }

  @Test
  void aLateEnactorCannotReviveANameBecauseItsPlanKeepsTheFence() {
    long late = store.plan("job.example.", only(TEXT));
    createAndDelete(List.of(JOB));

    assertThat(forget(Duration.ZERO)).isZero();
    assertThat(store.refusals(store.enact(late, Command.Mode.ATOMIC)))
        .containsExactly("stale-generation job.example.");

    store.apply(new Command.AbandonPlan(late));
    assertThat(forget(Duration.ZERO)).isEqualTo(1);
    assertThat(store.refusals(store.enact(late, Command.Mode.ATOMIC)))
        .containsExactly("plan-cleaned plan " + late);
  }

  @Test
  void anOpenPlanKeepsTheFenceBecauseItMayStillNameTheEndpoint() {
    long slow = ((Outcome.PlanOpened) store.apply(new Command.OpenPlan())).generation();
    createAndDelete(List.of(JOB));

    assertThat(forget(Duration.ZERO)).isZero();
    store.seal(slow, List.of(new Command.Desired(JOB, only(TEXT))));
    assertThat(store.refusals(store.enact(slow, Command.Mode.ATOMIC)))
        .containsExactly("stale-generation job.example.");
  }

  @Test
  void anOlderPlanOfOtherNamesNeitherHoldsItUpNorIsFencedOut() {
    long waiting = store.plan("new.example.", only(a(1)));
    createAndDelete(List.of(JOB));

    assertThat(forget(Duration.ZERO)).isEqualTo(1);
    assertThat(store.refusals(store.enact(waiting, Command.Mode.ATOMIC))).isEmpty();
  }

  @Test
  void aNameStaysWhileAnOutsideTargetStillHoldsItsRecords() {
    long created = store.plan("job.example.", only(TEXT));
    store.apply(store.enact(created, Command.Mode.ATOMIC));
    store.apply(new Command.ReportEnactment("edge", created, List.of(JOB)));
    long deleting = store.plan("job.example.", RecordSets.NONE);
    store.apply(store.enact(deleting, Command.Mode.ATOMIC));
    store.apply(new Command.AbandonPlan(deleting));
    assertThat(forget(Duration.ZERO)).isZero();

    store.apply(new Command.ForgetTarget("edge"));
    store.apply(new Command.AbandonPlan(created));
    assertThat(forget(Duration.ZERO)).isEqualTo(1);
  }

  @Tag("not-for-pit")
  @Test
  void outsideTargetsGetADayToSeeADirectDeletion() {
    long plan = store.plan("www.example.", only(a(1)));
    store.apply(new Command.ReportEnactment("edge", plan, List.of(DomainName.of("www.example."))));
    for (int round = 0; round < 21; round++) {
      createAndDelete(batch(round, 1_000));
    }
    assertThat(zone().deleted()).isEqualTo(21_000);

    store.pass(DeletedNames.FOR_TARGETS.plusSeconds(1));
    store.apply(new Command.CleanUp(10, Duration.ofDays(1), Optional.empty()));
    assertThat(zone().deleted()).isEqualTo(DeletedNames.KEPT);
  }

  @Test
  void aNameThatWasDeletedAgainstThePlanFilesStays() {
    createAndDelete(List.of(JOB, DomainName.of("other.example.")));
    store.apply(
        new Command.ReportPlanner(
            "planner-1",
            new PlannerStatus.Summary("", 0, 0),
            false,
            List.of(new Command.ReportedZone(ZONE, "")),
            List.of(),
            List.of(new Command.ReportedDrift(JOB, new Drift(Drift.Cause.CHANGED_BY_HAND, "TXT"))),
            List.of()));

    assertThat(forget(Duration.ZERO)).isOne();
    assertThat(zone().endpoints()).containsOnlyKeys(ZONE, JOB);
  }

  @Test
  void aNameThatHasFailedClosedStays() {
    store.apply(
        store.enact(
            store.plan(
                PlanOrigin.Source.FILES,
                List.of(new Command.Desired(JOB, only(a(1)), ZoneGuardTest.pools(a(1))))),
            Command.Mode.ATOMIC));
    store.apply(
        new Command.GrantOverride(
            List.of("never-empty"), List.of(JOB), Duration.ofHours(1), 1, true));
    long closed =
        store.plan(PlanOrigin.Source.HEALTH, List.of(new Command.Desired(JOB, RecordSets.NONE)));
    store.apply(store.enact(closed, Command.Mode.ATOMIC));
    store
        .state()
        .plans()
        .sealedNewestFirst()
        .forEach(plan -> store.apply(new Command.AbandonPlan(plan.generation())));

    assertThat(zone().deleted()).isEqualTo(1);
    assertThat(forget(Duration.ZERO)).isZero();
  }

  @Tag("not-for-pit")
  @Test
  void withoutAnyCleanUpAZoneKeepsABoundedNumberAndTheNewestCanBeRolledBack() {
    for (int round = 0; round < 35; round++) {
      createAndDelete(batch(round, 1_000));
      assertThat(zone().deleted()).isLessThanOrEqualTo(2 * DeletedNames.KEPT);
    }

    assertThat(rollBack(batch(25, 1).getFirst())).isEmpty();
    assertThat(rollBack(batch(0, 1).getFirst())).isNotEmpty();
  }

  @Test
  void anOrdinaryCleanUpForgetsManyNamesAfterAWeek() {
    createAndDelete(batch(0, DeletedNames.MANY));
    Command cleanUp = new Command.CleanUp(10, Duration.ofDays(1), Optional.empty());

    store.pass(DeletedNames.KEPT_FOR.minusDays(2));
    store.apply(cleanUp);
    assertThat(zone().deleted()).isEqualTo(DeletedNames.MANY);
    store.pass(Duration.ofDays(2));
    store.apply(cleanUp);
    assertThat(zone().deleted()).isZero();
  }

  @Test
  void switchingTheHistoryOffForgetsThemAtOnce() {
    createAndDelete(batch(0, 3));

    store.apply(new Command.SetHistoryLimit(ZONE, 0));

    assertThat(zone().deleted()).isZero();
  }

  @Test
  void nothingIsForgottenBesideMembersOfTheLastRelease() {
    store.format(5);
    createAndDelete(batch(0, 3));

    store.apply(new Command.SetHistoryLimit(ZONE, 0));

    assertThat(zone().deleted()).isEqualTo(3);
  }

  @Test
  void cleanUpForgetsNothingBeforeFormatSix() {
    store.format(5);
    createAndDelete(batch(0, 3));

    assertThat(forget(Duration.ZERO)).isZero();
  }

  @Test
  void aZoneIsSearchedAtMostOnceADay() {
    createAndDelete(batch(0, DeletedNames.MANY));
    Command cleanUp = new Command.CleanUp(10, Duration.ofDays(1), Optional.empty());
    store.pass(DeletedNames.KEPT_FOR.minusHours(1));
    store.apply(cleanUp);

    store.pass(Duration.ofHours(2));
    store.apply(cleanUp);

    assertThat(zone().deleted()).isEqualTo(DeletedNames.MANY);
  }

  @Test
  void aNewerPlanDoesNotNeedTheFence() {
    createAndDelete(List.of(JOB));
    store.plan("job.example.", only(TEXT));

    assertThat(forget(Duration.ZERO)).isOne();
  }

  @Test
  void aPlanThatNamesTheOuterSideKeepsTheFence() {
    store.plan("job.example.@example.", only(TEXT));
    createAndDelete(List.of(JOB));

    assertThat(forget(Duration.ZERO)).isZero();
  }

  @Test
  void aNameStaysAsLongAsThePlanThatHasDeletedIt() {
    long created = store.plan("job.example.", only(TEXT));
    store.apply(store.enact(created, Command.Mode.ATOMIC));
    long deleting = store.plan("job.example.", RecordSets.NONE);
    store.apply(store.enact(deleting, Command.Mode.ATOMIC));
    store.apply(new Command.AbandonPlan(created));

    assertThat(forget(Duration.ZERO)).isZero();

    store.apply(new Command.AbandonPlan(deleting));
    assertThat(forget(Duration.ZERO)).isOne();
  }

  @Test
  void aClaimOnAnOlderPlanKeepsTheFenceUntilItExpires() {
    long other = store.plan("www.example.", only(a(1)));
    store.apply(store.enact(other, Command.Mode.ATOMIC));
    store.apply(new Command.ReportEnactment("edge", other, List.of(DomainName.of("www.example."))));
    store.apply(new Command.ClaimEnactment("edge", other, Duration.ofMinutes(1)));
    createAndDelete(List.of(JOB));

    assertThat(forget(Duration.ZERO)).isZero();

    store.pass(Duration.ofMinutes(2));
    assertThat(forget(Duration.ZERO)).isOne();
  }

  @Test
  void aFewDeletedNamesStayHoweverOldTheyAre() {
    createAndDelete(List.of(JOB));
    store.pass(DeletedNames.KEPT_FOR.plusDays(1));

    createAndDelete(batch(0, 1));

    assertThat(rollBack(JOB)).isEmpty();
  }

  @Test
  void withoutAHistoryManyNamesStayOnlyForOutsideTargets() {
    long plan = store.plan("www.example.", only(a(1)));
    store.apply(new Command.ReportEnactment("edge", plan, List.of(DomainName.of("www.example."))));
    store.apply(new Command.SetHistoryLimit(ZONE, 0));
    createAndDelete(batch(0, DeletedNames.MANY));
    Command cleanUp = new Command.CleanUp(10, Duration.ofDays(1), Optional.empty());

    store.apply(cleanUp);
    assertThat(zone().deleted()).isEqualTo(DeletedNames.MANY);

    store.pass(DeletedNames.FOR_TARGETS.plusSeconds(1));
    store.apply(cleanUp);
    assertThat(zone().deleted()).isZero();
  }

  @Test
  void anExpiredClaimKeepsNoFenceEvenBeforeCleanUpRemovesIt() {
    long other = store.plan("www.example.", only(a(1)));
    store.apply(new Command.ClaimEnactment("edge", other, Duration.ofMinutes(1)));
    createAndDelete(List.of(JOB));
    store.pass(Duration.ofMinutes(2));

    store.apply(new Command.SetHistoryLimit(ZONE, 0));

    assertThat(zone().deleted()).isZero();
  }

  @Test
  void aClaimOnANewerPlanDoesNotHideAnOpenPlan() {
    store.apply(new Command.OpenPlan());
    createAndDelete(List.of(JOB));
    long newer = store.plan("www.example.", only(a(1)));
    store.apply(new Command.ClaimEnactment("edge", newer, Duration.ofMinutes(1)));

    assertThat(forget(Duration.ZERO)).isZero();
  }

  @Test
  void anOutsideTargetThatIsAheadOfTheStoreKeepsNoName() {
    createAndDelete(List.of(JOB));
    long newer = store.plan("job.example.", only(TEXT));
    store.apply(new Command.ReportEnactment("edge", newer, List.of(JOB)));

    assertThat(forget(Duration.ZERO)).isOne();
  }

  @Test
  void aDeletedApexIsForgottenLikeAnyOtherName() {
    store.apply(store.delete("example.", store.grant(1, "never-empty", "example.")));

    assertThat(forget(Duration.ZERO)).isOne();
  }

  @Test
  void aCleanUpThatForgetsNothingTakesNoRevision() {
    createAndDelete(List.of(JOB));
    long revision = store.state().revision();

    assertThat(forget(Duration.ofHours(1))).isZero();

    assertThat(store.state().revision()).isEqualTo(revision);
  }

  /// A search reads the whole zone. So it waits for a number of deletions that grows with the live
  /// names, and with the deleted names that the last search had to keep.
  @ParameterizedTest
  @CsvSource({"0, 100, 10000", "0, 22000, 11000", "12000, 0, 12001"})
  void aWriteSearchesTheZoneOnlyAfterEnoughDeletions(int live, int left, int enough) {
    store.apply(new Command.SetHistoryLimit(ZONE, 0));
    copy(ZONE, batch(0, live));
    createAndDelete(List.of(JOB));
    copy(JOB, batch(1, left + enough - 3));
    store.restore(
        store.state().with(store.state().zones().with(zone().with(new Sweep(store.now(), left)))));

    createAndDelete(batch(2, 1));
    assertThat(zone().deleted()).isEqualTo(left + enough - 1);
    createAndDelete(batch(3, 1));
    assertThat(zone().deleted()).isZero();
  }

  @Test
  void aWriteForgetsNothingBeforeFormatSix() {
    store.format(5);
    store.apply(new Command.SetHistoryLimit(ZONE, 0));
    createAndDelete(List.of(JOB));
    copy(JOB, batch(0, DeletedNames.KEPT));

    createAndDelete(batch(1, 1));

    assertThat(zone().deleted()).isEqualTo(DeletedNames.KEPT + 2);
  }

  /// Format 5 has not stored the generation of a change, so that of the endpoint stands in for it.
  @ParameterizedTest
  @ValueSource(ints = {5, 8})
  void theOldestDeletionIsForgottenFirst(int format) {
    store.format(format);
    createAndDelete(List.of(JOB));
    createAndDelete(batch(0, 1));
    store.format(8);

    searchWithCopiesOf(batch(0, 1).getFirst());

    assertThat(zone().endpoint(JOB)).isEmpty();
    assertThat(zone().deleted()).isEqualTo(DeletedNames.KEPT);
  }

  @Test
  void aPlanThatRepeatsADeletionDoesNotMakeItNewer() {
    createAndDelete(List.of(JOB));
    createAndDelete(batch(0, 1));
    long repeat = store.plan("job.example.", RecordSets.NONE);
    store.apply(store.enact(repeat, Command.Mode.ATOMIC));
    store.apply(new Command.AbandonPlan(repeat));

    searchWithCopiesOf(batch(0, 1).getFirst());

    assertThat(zone().endpoint(JOB)).isEmpty();
  }

  /// Lets cleanup search a zone in which one command has deleted as many names as a zone keeps.
  private void searchWithCopiesOf(DomainName deleted) {
    copy(deleted, batch(1, DeletedNames.KEPT - 1));
    store.apply(new Command.CleanUp(10, Duration.ofDays(1), Optional.empty()));
  }

  /// Gives many names the endpoint of `model`, which is much quicker than commands are.
  private void copy(DomainName model, List<DomainName> owners) {
    Zone zone = zone();
    Endpoint endpoint = zone.endpoint(model).orElseThrow();
    List<EndpointUpdate> updates =
        owners.stream().map(owner -> new EndpointUpdate(zone.at(owner), endpoint)).toList();
    store.restore(store.state().with(store.state().zones().with(updates)));
  }
}
