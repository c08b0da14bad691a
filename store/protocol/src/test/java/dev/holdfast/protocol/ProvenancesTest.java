package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static dev.holdfast.protocol.StoreFixture.only;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.plan.Plans;
import dev.holdfast.protocol.reports.EndpointStatus;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Definition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The store records whether an endpoint was changed manually, and what planners had asked for.
class ProvenancesTest {

  private static final String WWW = "www.example.";
  private static final FilesVersion FIRST = new FilesVersion(11, 1);
  private static final FilesVersion SECOND = new FilesVersion(22, 2);
  private static final RecordSet TEXT =
      RecordSet.of(RecordType.TXT, 60, Rdata.of(new byte[] {1, 'x'}));
  private static final String RELEASED_REASON = "plan files in plans, version 000000000000000b";

  private final StoreFixture store = StoreFixture.withZone();

  @Test
  void keepsTheVersionOfTheFilesAfterThePlanIsForgotten() {
    enact(seal(FIRST, false, only(a(1))));

    forgetAllPlans();

    assertThat(provenance()).isEqualTo(new Provenance.Planned(FIRST));
  }

  @Test
  void collectsTheTypesOfChangesByHandUntilTheyAreTakenBack() {
    enact(seal(FIRST, false, only(a(1))));

    store.apply(store.put(WWW, TEXT));
    store.apply(store.put(WWW, a(2)));
    assertThat(provenance()).isEqualTo(byHand(FIRST, only(a(1)), RecordType.A, RecordType.TXT));

    enact(store.plan(WWW, only(a(1))));
    assertThat(provenance()).isEqualTo(new Provenance.Planned(FIRST));
  }

  @Test
  void countsAWaitingPlanAsAskedForBeforeThePutThatOvertakesIt() {
    enact(seal(FIRST, false, only(a(1))));
    long waiting = seal(SECOND, false, only(a(2)));
    assertThat(status().waiting().orElseThrow().generation()).isEqualTo(waiting);

    store.apply(store.put(WWW, TEXT));

    assertThat(provenance()).isEqualTo(byHand(SECOND, only(a(2)), RecordType.TXT));
    assertThat(status().waiting()).isEmpty();
  }

  @Test
  void marksOnlyTheRecordSetThatARollBackRestores() {
    enact(seal(FIRST, false, only(a(1))));
    enact(seal(FIRST, false, only(a(2))));
    seal(SECOND, false, RecordSets.of(a(2), TEXT));

    store.apply(
        new Command.RollBack(
            new Command.Selection.Endpoints(List.of(DomainName.of(WWW))),
            new Command.Destination.Previous(),
            List.of(),
            false));

    assertThat(provenance()).isEqualTo(byHand(SECOND, only(a(2)), RecordType.A));
  }

  @Test
  void endsAChangeByHandWithAnyPlanThatDoesNotSayThatItKeepsIt() {
    enact(seal(FIRST, false, only(a(1))));
    store.apply(store.put(WWW, TEXT));
    RecordSets both = RecordSets.of(a(1), TEXT);

    enact(seal(FIRST, true, both));
    assertThat(provenance()).isInstanceOf(Provenance.ByHand.class);

    enact(seal(SECOND, false, both));
    assertThat(provenance()).isEqualTo(new Provenance.Planned(SECOND));
  }

  @Test
  void storesNothingForPutsInAZoneUntilItHasAPlanner() {
    store.apply(store.put(WWW, a(1)));
    store.apply(store.put(WWW, a(2)));
    assertThat(provenance()).isEqualTo(Provenance.UNKNOWN);

    Command.ReportedZone zone = new Command.ReportedZone(DomainName.of("example."), "");
    store.apply(
        new Command.ReportPlanner(
            "one",
            new PlannerStatus.Summary("", 0, 0),
            false,
            List.of(zone),
            List.of(),
            List.of(),
            List.of()));
    store.apply(store.put(WWW, a(3)));

    assertThat(provenance()).isEqualTo(byHand(FilesVersion.UNKNOWN, only(a(2)), RecordType.A));
  }

  @Test
  void findsAChangeByHandOfTheLastReleaseInTheHistory() {
    store.format(5);
    enact(seal(new Command.OpenPlan(), RELEASED_REASON, only(a(1))));
    assertThat(provenance().files().digest()).isEqualTo(FIRST.digest());

    store.apply(store.put(WWW, a(2)));
    assertThat(store.state().zones().at(DomainName.of(WWW)).endpoint().orElseThrow().provenance())
        .isEqualTo(Provenance.UNKNOWN);
    store.format(6);

    assertThat(provenance()).isEqualTo(byHand(FilesVersion.UNKNOWN, only(a(1)), RecordType.A));
  }

  @Test
  void doesNotTakeAForgottenPlanOfTheLastReleaseForAChangeByHand() {
    store.format(5);
    enact(seal(new Command.OpenPlan(), RELEASED_REASON, only(a(1))));
    enact(seal(new Command.OpenPlan(), RELEASED_REASON, only(a(2))));

    forgetAllPlans();

    assertThat(provenance()).isEqualTo(Provenance.UNKNOWN);
  }

  private long seal(FilesVersion files, boolean keepsHandEdits, RecordSets contents) {
    PlanOrigin origin = new PlanOrigin(PlanOrigin.Source.FILES, "one", files, keepsHandEdits);
    return seal(new Command.OpenPlan(Optional.of(origin)), "", contents);
  }

  private long seal(Command.OpenPlan open, String reason, RecordSets contents) {
    long generation = ((Outcome.PlanOpened) store.apply("planner", reason, open)).generation();
    List<Command.Desired> chunk = List.of(new Command.Desired(DomainName.of(WWW), contents));
    var staged =
        (Outcome.RecordSetsStaged) store.apply(new Command.StageRecordSets(generation, 0, chunk));
    store.apply(new Command.SealPlan(generation, staged.digest(), 1, staged.recordSets()));
    return generation;
  }

  private void enact(long generation) {
    assertThat(store.refusals(store.enact(generation, Command.Mode.ATOMIC))).isEmpty();
  }

  private void forgetAllPlans() {
    store.plan("other.example.", only(a(9)));
    store.apply(new Command.CleanUp(1, Duration.ZERO, Optional.empty()));
    for (int i = 0; i < Plans.CLEANED_LIMIT; i++) {
      long generation = ((Outcome.PlanOpened) store.apply(new Command.OpenPlan())).generation();
      store.apply(new Command.AbandonPlan(generation));
    }
    assertThat(store.state().plans().find(store.live(WWW))).isEmpty();
  }

  private EndpointStatus status() {
    return EndpointStatus.reader(store.state(), store.now()).apply(DomainName.of(WWW));
  }

  private Provenance provenance() {
    return status().provenance();
  }

  private static Provenance byHand(FilesVersion files, RecordSets planned, RecordType... types) {
    return new Provenance.ByHand(files, planned, List.of(types), Definition.NONE);
  }
}
