package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.plan.Plans;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.FilesSample;
import dev.holdfast.source.HeadProgress.Extent;
import dev.holdfast.source.Offer;
import dev.holdfast.source.SourceFiles;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.FailurePolicy;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Goal: a direct write from before format 6 outlasts the upgrade of the planner, and nothing else
/// keeps a name from its files.
class OldHandEditsTest {

  private static final DomainName ZONE = DomainName.of("example.");
  private static final DomainName DB = DomainName.of("db.example.");

  private final StoreFixture store = new StoreFixture();
  private int version;

  @BeforeEach
  void beginInFormatFive() {
    store.format(5);
    store.zone("example.");
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 6, 7})
  void theLastOfElevenPutsStaysUntilTheFilesChange(int formatInBetween) {
    planAndPutElevenTimes();
    reach(formatInBetween);
    reach(8);

    planAsSource(fixed(1));
    assertIsByHand(a(21));
    planAsSource(fixed(1));
    assertIsByHand(a(21));
    planAsSource(fixed(2));
    assertIsPlanned(a(2));
  }

  @Test
  void formatSevenStoresNoDoubt() {
    planAndPutElevenTimes();
    reach(7);

    assertThat(provenance()).isEqualTo(Provenance.UNKNOWN);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aPutStaysAlthoughThePlanIsForgotten(boolean hasRecentPut) {
    enact(oldPlan("plan files", a(1)));
    put(a(11));
    forgetPlans();
    if (hasRecentPut) {
      put(a(12));
    }
    reach(8);

    planAsSource(fixed(1));

    assertIsByHand(a(hasRecentPut ? 12 : 11));
  }

  @Test
  void aPutStaysAtANameThatThePlannerNeverHadToWrite() {
    put(a(1));
    put(a(11));
    reach(8);

    planAsSource(fixed(1));

    assertIsByHand(a(11));
  }

  @Test
  void aPutStaysInARestoredBackup() {
    enact(oldPlan("plan files", a(1)));
    put(a(11));
    store.restore(Restoration.of(store.state(), 1_000, "ada", "a backup"));
    reach(8);

    planAsSource(fixed(1));

    assertIsByHand(a(11));
  }

  @Test
  void aPutBeforeTheFirstPlanKeepsTheDoubt() {
    planAndPutElevenTimes();
    reach(8);
    report("");
    put(a(22));

    planAsSource(fixed(1));

    assertIsByHand(a(22));
  }

  @Test
  void aNameThatIsAsItsFilesSayFollowsTheirNextEdit() {
    enact(oldPlan("plan files", a(1)));
    forgetPlans();
    reach(8);

    planAsSource(fixed(1));
    planAsSource(fixed(2));

    assertIsPlanned(a(2));
  }

  @Test
  void aForgottenFailOverGetsItsPool() {
    enact(oldPlan("plan files", a(1, 2)));
    enact(oldPlan("health checks", a(2)));
    forgetPlans();
    reach(8);
    assertThat(provenance()).isInstanceOf(Provenance.InDoubt.class);

    planAsSource(pooled(1, 2));

    assertIsPlanned(a(2));
    assertThat(store.state().zones().at(DB).definition().pooled()).hasSize(1);
  }

  @Test
  void aKnownPutOfOneBackendIsNoFailOver() {
    planAndPutElevenTimes();
    reach(8);

    planAsSource(pooled(1, 21));

    assertIsByHand(a(21));
  }

  @Test
  void givingBackEndsTheDoubt() {
    planAndPutElevenTimes();
    reach(8);

    assertThat(accept(new Command.GiveBack(List.of(DB))))
        .isEqualTo(new Outcome.GivenBack(List.of(DB)));
    planAsSource(fixed(1));

    assertIsPlanned(a(1));
  }

  @Test
  void anEditOfTheFilesThatWaitsIsLaterThanThePuts() {
    planAndPutElevenTimes();
    oldPlan("plan files", a(2));

    assertFilesPassAfterUpgrade();
  }

  @Test
  void thereIsNoDoubtIfTheHistoryShowsWhatTheFilesWanted() {
    enact(oldPlan("plan files", a(1)));
    put(a(11));

    assertFilesPassAfterUpgrade();
  }

  @Test
  void thereIsNoDoubtAboutANameThatNeverChanged() {
    put(a(11));

    assertFilesPassAfterUpgrade();
  }

  @Test
  void thereIsNoDoubtAboutPutsOfLaterFormats() {
    reach(6);
    put(a(11));
    put(a(12));

    assertFilesPassAfterUpgrade();
  }

  @Test
  void thereIsNoDoubtWhereAPlannerHasComparedTheZone() {
    planAndPutElevenTimes();
    reach(7);
    report("");

    assertFilesPassAfterUpgrade();
  }

  @Test
  void aPlannerThatWaitsForTheFormatHasComparedNothing() {
    planAndPutElevenTimes();
    reach(7);
    report("This planner only checks backends.");
    reach(8);

    planAsSource(fixed(1));

    assertIsByHand(a(21));
  }

  private void assertFilesPassAfterUpgrade() {
    reach(8);
    planAsSource(fixed(2));
    assertIsPlanned(a(2));
  }

  private void assertIsByHand(RecordSet live) {
    assertThat(store.contents("db.example.")).isEqualTo(RecordSets.of(live));
    assertThat(provenance())
        .isInstanceOfSatisfying(
            Provenance.ByHand.class, it -> assertThat(it.types()).containsExactly(RecordType.A));
  }

  private void assertIsPlanned(RecordSet live) {
    assertThat(store.contents("db.example.")).isEqualTo(RecordSets.of(live));
    assertThat(provenance()).isInstanceOf(Provenance.Planned.class);
  }

  private Provenance provenance() {
    return store.state().zones().at(DB).provenance();
  }

  private void planAndPutElevenTimes() {
    enact(oldPlan("plan files", a(1)));
    IntStream.rangeClosed(11, 21).forEach(last -> put(a(last)));
  }

  /// Planners before format 6 name the cause of a plan only in its reason.
  private long oldPlan(String cause, RecordSet set) {
    String reason = cause + " in plans, version 0123456789abcdef";
    long plan =
        ((Outcome.PlanOpened) store.apply("planner", reason, new Command.OpenPlan())).generation();
    store.seal(plan, List.of(new Command.Desired(DB, RecordSets.of(set))));
    return plan;
  }

  private void forgetPlans() {
    long last = store.state().lastGeneration();
    for (int i = 0; i <= Plans.CLEANED_LIMIT; i++) {
      enact(store.plan("other.example.", RecordSets.of(a(1))));
      accept(new Command.CleanUp(1, Duration.ofHours(1), Optional.empty()));
    }
    assertThat(store.state().plans().mayHaveForgotten(last)).isTrue();
  }

  private void planAsSource(Command.Desired desired) {
    accept(
        new Command.JoinSource(
            "planner", "dns", new FilesSample("dns", "dns.git", List.of(DB), 1)));
    long revision = store.state().revision();
    Checkout checkout = Checkout.of(++version);
    PlanOrigin origin =
        new PlanOrigin(
            PlanOrigin.Source.FILES,
            "planner",
            new FilesVersion(version, revision),
            false,
            true,
            Optional.of(new SourceFiles("dns", checkout, false)));
    long plan =
        ((Outcome.PlanOpened) accept(new Command.OpenPlan(Optional.of(origin)))).generation();
    var staged =
        (Outcome.RecordSetsStaged) accept(new Command.StageRecordSets(plan, 0, List.of(desired)));
    Offer.Move move = new Offer.Move(Extent.PLANNED, List.of(), List.of());
    Offer.OfZone zone =
        new Offer.OfZone(ZONE, version, false, Checkout.Ancestry.UNKNOWN, false, Optional.of(move));
    Offer offer = new Offer("dns", "planner", revision, checkout, List.of(), List.of(zone));
    accept(
        new Command.SealPlan(
            plan, staged.digest(), staged.endpoints(), staged.recordSets(), Optional.of(offer)));
    enact(plan);
  }

  private static Command.Desired fixed(int last) {
    return new Command.Desired(DB, RecordSets.of(a(last)));
  }

  private static Command.Desired pooled(int... last) {
    RecordSet all = a(last);
    Pool pool =
        new Pool(
            "main",
            all.rdata().stream().map(it -> new Pool.Member(it, 1, Pool.Status.OBEY)).toList());
    HealthCheck.Options check = new HealthCheck.Options(HealthCheck.Protocol.TCP, 80, "", "");
    PooledSet set = new PooledSet(all, List.of(pool), FailurePolicy.STANDARD, List.of(), check);
    return new Command.Desired(
        DB, RecordSets.of(all), Intent.of(new Definition(List.of(set), List.of())));
  }

  private void report(String trouble) {
    accept(
        new Command.ReportPlanner(
            "planner",
            new PlannerStatus.Summary(trouble, 0, 0),
            false,
            List.of(new Command.ReportedZone(ZONE, "")),
            List.of(),
            List.of(),
            List.of()));
  }

  private void reach(int format) {
    store.restore(Protocol.reaching(store.state(), format));
  }

  private void put(RecordSet set) {
    accept(store.put("db.example.", set));
  }

  private void enact(long plan) {
    accept(store.enact(plan, Command.Mode.ATOMIC));
  }

  private Outcome accept(Command command) {
    Outcome outcome = store.apply(command);
    assertThat(outcome).isNotInstanceOf(Outcome.Refused.class);
    return outcome;
  }
}
