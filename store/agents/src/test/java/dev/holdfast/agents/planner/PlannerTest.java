package dev.holdfast.agents.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agents.enactor.StoredPlans;
import dev.holdfast.agents.live.LiveZone;
import dev.holdfast.agents.planner.SteppedPlanner.Sealed;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.drift.Drift.Cause;
import dev.holdfast.plan.PlanOrigin.Source;
import dev.holdfast.server.TestCluster;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.HeadProgress.Extent;
import dev.holdfast.source.VersionComparison;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.AbortRollOutRequest;
import dev.holdfast.v1.AccessScope;
import dev.holdfast.v1.ClaimEnactmentRequest;
import dev.holdfast.v1.DeleteRecordSetsRequest;
import dev.holdfast.v1.DrainRequest;
import dev.holdfast.v1.DriftCause;
import dev.holdfast.v1.ForgetSourceRequest;
import dev.holdfast.v1.ForgetTargetRequest;
import dev.holdfast.v1.GateKind;
import dev.holdfast.v1.GetRollOutRequest;
import dev.holdfast.v1.GiveBackRequest;
import dev.holdfast.v1.GuardSettings;
import dev.holdfast.v1.ListDriftRequest;
import dev.holdfast.v1.ListPlansRequest;
import dev.holdfast.v1.OpenPlanRequest;
import dev.holdfast.v1.Plan;
import dev.holdfast.v1.PlanSource;
import dev.holdfast.v1.PlanState;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.RecordSetKey;
import dev.holdfast.v1.RollBackRequest;
import dev.holdfast.v1.RollOutPolicy;
import dev.holdfast.v1.SetGuardsRequest;
import dev.holdfast.v1.SetRollOutPolicyRequest;
import dev.holdfast.v1.UndrainRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The planner against a real node. The tests enact its plans, so that they decide when.
class PlannerTest {

  /// Long enough for the planner to compare unsettled names again, and far too short for its
  /// comparison of all names.
  private static final Duration A_WHILE = Duration.ofSeconds(11);

  private static final String ONE = "192.0.2.1";
  private static final String TWO = "192.0.2.2";
  private static final String THREE = "192.0.2.3";
  private static final String FOUR = "192.0.2.4";

  private final HoldfastClient client = TestCluster.shared().client("operator");
  private final LiveZone zone = LiveZone.create(client);
  private final List<SteppedPlanner> planners = new ArrayList<>();

  @TempDir Path directory;
  private SteppedPlanner planner;

  @BeforeEach
  void start() throws IOException {
    planner = planner("one");
  }

  @AfterEach
  void stop() {
    planners.forEach(SteppedPlanner::close);
    client.close();
  }

  @Nested
  class WithFiles {

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theNamesOfAFileWaitForItsZone(boolean isDelegated) throws Exception {
      Files.writeString(planner.fileOfPart("lab"), a("''", TWO) + a("git", THREE));
      planner.publish(a("www", ONE) + (isDelegated ? "lab: {type: NS, value: ns.example.}\n" : ""));

      assertThat(planner.runAfter(A_WHILE)).isEmpty();
      assertThat(zone.addresses("www")).containsExactly(ONE);
      assertThat(zone.live("git.lab")).isEmpty();
      assertThat(planner.drift())
          .containsOnly(entry("lab", Cause.NOT_PROPOSED), entry("git.lab", Cause.NOT_PROPOSED));

      new LiveZone(client, zone.endpoint("lab")).make();
      planner.runAfter(A_WHILE).forEach(plan -> zone.enact(plan.generation()));

      assertThat(zone.addresses("lab")).contains(TWO);
      assertThat(zone.live("git.lab").orElseThrow().getZone()).isEqualTo(zone.endpoint("lab"));
      assertThat(planner.runAfter(A_WHILE)).isEmpty();
      assertThat(planner.drift()).isEmpty();
    }

    @Test
    void aFileThatIsLiveInAnOuterZoneGoesOnThere() throws Exception {
      put("old.apps", "A", ONE);
      Files.writeString(planner.fileOfPart("apps"), a("old", ONE) + a("new", TWO));

      planner.publish(a("www", ONE));

      assertThat(zone.addresses("new.apps")).containsExactly(TWO);
    }

    @Test
    void storesTheSourceAndTheVersionOfItsPlans() throws Exception {
      Sealed sealed = planner.publish(a("www", ONE)).getFirst();

      Plan plan = client.plans().find(sealed.generation()).orElseThrow();
      assertThat(plan.getSource()).isEqualTo(PlanSource.PLAN_SOURCE_FILES);
      assertThat(plan.getPlanner()).isEqualTo("one@" + zone.name());
      assertThat(plan.getFilesVersion().getDigest()).isEqualTo(sealed.origin().files().digest());
      assertThat(zone.addresses("www")).containsExactly(ONE);
    }

    @Test
    void filesThatStopKeepingATypeAreAnotherVersion() throws Exception {
      String address = "{type: A, value: 192.0.2.1}";
      planner.publish("www: [%s, {type: TXT, value: a}]\n".formatted(address));
      Sealed keeping =
          planner
              .publish(
                  "www: [%s, {type: TXT, value: a, octodns: {ignored: true}}]\n".formatted(address)
                      + a("new", ONE))
              .getFirst();

      Sealed deleting = planner.publish("www: %s\n".formatted(address) + a("new", ONE)).getFirst();

      assertThat(deleting.origin().files().digest())
          .isNotEqualTo(keeping.origin().files().digest());
    }

    @Test
    void readsAndPlansOnlyTheNameWhoseEntryHasChanged() throws Exception {
      planner.losesChanges = true;
      planner.publish(many(2_500) + a("www", ONE));
      planner.inspected = 0;

      assertThat(labels(planner.publish(many(2_500) + a("www", TWO)))).containsExactly("www");
      assertThat(planner.inspected).isLessThan(10);
    }

    @Test
    void opensNoPlanForAnotherLayoutOrAfterARestart() throws Exception {
      planner.publish(a("www", ONE) + a("api", TWO));

      planner.publish("# sorted\n" + a("api", TWO) + a("www", ONE));
      planner.restart();
      planner.runAfter(A_WHILE);

      assertThat(planner.opened).isEqualTo(1);
    }

    @Test
    void proposesNothingAgainWhileItsPlanWaits() throws Exception {
      planner.write(a("www", ONE));
      assertThat(planner.run()).hasSize(1);

      planner.restart();

      assertThat(planner.run()).isEmpty();
      assertThat(planner.runAfter(A_WHILE)).isEmpty();
    }

    @Test
    void plansTheFilesAsTheyAreAfterTheGenerationWasDrawn() throws Exception {
      planner.write(a("www", ONE));
      planner.afterOpen = () -> writeOnce(a("www", TWO));

      assertThat(planner.publish()).hasSize(1);
      assertThat(zone.addresses("www")).containsExactly(TWO);
    }

    @Test
    void proposesAllOfAnAbandonedPlanAgain() throws Exception {
      planner.write(many(1_500));
      client.plans().abandon(planner.run().getFirst().generation(), "by mistake");

      assertThat(planner.runAfter(A_WHILE))
          .singleElement()
          .satisfies(plan -> assertThat(plan.labels()).hasSize(1_500));
    }

    @Test
    void replacesAWaitingPlanWhenTheFilesReturnToAnEarlierVersion() throws Exception {
      planner.publish(a("www", ONE));
      planner.write(a("www", TWO));
      Sealed wrong = planner.run().getFirst();

      planner.publish(a("www", ONE));
      zone.enact(wrong.generation());

      assertThat(zone.addresses("www")).containsExactly(ONE);
    }

    @Test
    void withdrawsAPlanThatAddsANameWhichHasLeftTheFiles() throws Exception {
      planner.publish(a("www", ONE));
      planner.write(a("www", TWO) + a("'*'", THREE) + a("api", FOUR));
      Sealed wrong = planner.run().getFirst();

      planner.publish(a("www", ONE) + a("api", FOUR));

      assertThat(state(wrong)).isEqualTo(PlanState.PLAN_STATE_CLEANED);
      assertThat(zone.addresses("api")).containsExactly(FOUR);
      assertThat(zone.addresses("*")).isEmpty();
    }

    @Test
    void withdrawsSuchAPlanAfterARestart() throws Exception {
      planner.publish(a("www", ONE));
      planner.write(a("www", ONE) + a("'*'", THREE));
      Sealed wrong = planner.run().getFirst();

      planner.restart();
      planner.publish(a("www", ONE));

      assertThat(state(wrong)).isEqualTo(PlanState.PLAN_STATE_CLEANED);
    }

    @Test
    void overridesSuchAPlanIfAnOutsideTargetHasClaimedIt() throws Exception {
      planner.publish(a("www", ONE));
      planner.write(a("www", ONE) + a("'*'", THREE));
      Sealed wrong = planner.run().getFirst();
      client
          .targets()
          .claim(
              ClaimEnactmentRequest.newBuilder()
                  .setTarget("claiming")
                  .setGeneration(wrong.generation())
                  .setValidFor(com.google.protobuf.Duration.newBuilder().setSeconds(600))
                  .build());

      planner.publish(a("www", ONE));
      zone.enact(wrong.generation());
      client.targets().forget(ForgetTargetRequest.newBuilder().setTarget("claiming").build());

      assertThat(zone.addresses("*")).isEmpty();
    }

    @Test
    void replacesManyWaitingPlansByOne() throws Exception {
      List<Sealed> waiting = new ArrayList<>();
      for (int names = 1; names <= Planner.MAX_WAITING_PLANS + 1; names++) {
        planner.write(many(names));
        waiting.addAll(planner.run());
      }

      assertThat(planner.runAfter(A_WHILE))
          .singleElement()
          .satisfies(plan -> assertThat(plan.labels()).hasSameSizeAs(waiting));
      assertThat(state(waiting.getFirst())).isEqualTo(PlanState.PLAN_STATE_CLEANED);
    }

    @Test
    void reportsARefusedPlanAsDriftAndProposesItWhenTheRefusalHasEnded() throws Exception {
      planner.beforeOpen =
          _ -> {
            throw new PlannerStore.NotAcceptedException("the disk is full", false);
          };
      assertThat(planner.publish(a("www", ONE))).isEmpty();
      assertThat(planner.drift()).containsOnly(entry("www", Cause.NOT_PROPOSED));

      planner.beforeOpen = _ -> {};

      assertThat(labels(planner.runAfter(A_WHILE))).containsExactly("www");
      assertThat(planner.drift()).isEmpty();
    }

    @Test
    void plansTheOtherNamesIfTheStoreRefusesTheContentsOfOne() throws Exception {
      String values =
          IntStream.range(0, 1_001).mapToObj(i -> "v" + i).collect(Collectors.joining(", "));

      planner.publish(
          a("api", ONE) + "big: {type: TXT, values: [%s]}\n".formatted(values) + a("www", TWO));

      assertThat(zone.addresses("api")).containsExactly(ONE);
      assertThat(zone.addresses("www")).containsExactly(TWO);
      assertThat(planner.drift()).containsOnly(entry("big", Cause.NOT_PROPOSED));
    }

    @Test
    void continuesAfterAStepHasFailed() throws Exception {
      planner.write(a("www", ONE));
      planner.beforeOpen =
          _ -> {
            throw new IllegalStateException("no node answers");
          };
      assertThatThrownBy(planner::run).isInstanceOf(IllegalStateException.class);

      planner.beforeOpen = _ -> {};

      assertThat(labels(planner.run())).containsExactly("www");
    }

    @Test
    void findsAndCountsALostChangeByComparingAllNames() throws Exception {
      planner.losesChanges = true;
      planner.publish(a("www", ONE));
      planner.runAfter(A_WHILE);
      put("www", "A", TWO);
      giveBack("www");
      assertThat(planner.runAfter(A_WHILE)).isEmpty();

      assertThat(labels(planner.runAfter(Planner.FULL_COMPARISON_PAUSE))).containsExactly("www");
      assertThat(planner.missed).isEqualTo(1);
    }

    @Test
    void pollsAndReportsTroubleWhileItCannotWatch() throws Exception {
      planner.cannotWatch = true;
      planner.publish(a("www", ONE));
      planner.runAfter(A_WHILE);
      put("www", "A", FOUR);

      planner.runAfter(A_WHILE);
      assertThat(planner.drift()).containsOnly(entry("www", Cause.CHANGED_BY_HAND));
      assertThat(planner.trouble).contains("cannot watch");

      planner.cannotWatch = false;
      planner.run();
      assertThat(planner.trouble).isEmpty();
    }

    @Test
    void leavesTheApexOfAZoneThatIsCreatedAtOneOfItsDelegations() throws Exception {
      LiveZone child = new LiveZone(client, zone.endpoint("child"));
      planner.write("child: {type: NS, ttl: 60, value: ns.elsewhere.}\n");
      client.plans().abandon(planner.run().getFirst().generation(), "not yet");
      child.make();

      planner.runAfter(A_WHILE).forEach(plan -> zone.enact(plan.generation()));

      assertThat(values(child.name())).containsExactly("ns1.test.");
      assertThat(values(child.name() + "@" + zone.name())).containsExactly("ns.elsewhere.");
    }

    @Test
    void writesNoNameOfItsFileIntoAnInnerZoneThatTheFileDoesNotDelegate() throws Exception {
      new LiveZone(client, zone.endpoint("inner")).make();
      put("www.inner", "A", ONE);

      planner.publish(a("www.inner", TWO) + a("api", TWO));

      assertThat(zone.addresses("www.inner")).containsExactly(ONE);
      assertThat(zone.addresses("api")).containsExactly(TWO);
    }

    private void writeOnce(String yaml) {
      planner.afterOpen = () -> {};
      try {
        planner.write(yaml);
      } catch (IOException failure) {
        throw new UncheckedIOException(failure);
      }
    }
  }

  @Nested
  class WithChangesByHand {

    @Test
    void leavesAndListsThemAlsoAfterARestartAndOtherEdits() throws Exception {
      planner.publish(a("www", ONE) + a("api", ONE));
      put("www", "A", FOUR);
      eventually(() -> planner.run().isEmpty() && planner.drift().containsKey("www"));

      planner.restart();

      assertThat(labels(planner.publish(a("www", ONE) + a("api", TWO)))).containsExactly("api");
      assertThat(planner.drift()).containsOnly(entry("www", Cause.CHANGED_BY_HAND));
    }

    @Test
    void leavesOneAtANameThatItFoundAsWantedAndNeverWrote() throws Exception {
      put("www", "A", ONE);
      assertThat(planner.publish(a("www", ONE))).isEmpty();
      put("www", "A", FOUR);

      planner.restart();

      assertThat(planner.run()).isEmpty();
    }

    @Test
    void endsOneWhenTheEntryChangesEvenWhileThePlannerIsDown() throws Exception {
      planner.publish(a("www", ONE));
      put("www", "A", FOUR);
      planner.restart();

      planner.publish(a("www", TWO));

      assertThat(zone.addresses("www")).containsExactly(TWO);
      assertThat(planner.drift()).isEmpty();
    }

    @Test
    void followsFilesThatTakeOneOverAndThenReturnToTheEarlierEntry() throws Exception {
      planner.publish(a("www", ONE));
      put("www", "A", FOUR);
      planner.publish(a("www", FOUR));

      planner.publish(a("www", ONE));

      assertThat(zone.addresses("www")).containsExactly(ONE);
    }

    @Test
    void keepsBothAWaitingChangeOfTheFileAndALaterPutOfAnotherType() throws Exception {
      planner.publish(a("www", ONE));
      planner.write(a("www", TWO));
      planner.run();
      put("www", "TXT", "\"verified\"");

      zone.enact(planner.runAfter(A_WHILE).getFirst().generation());
      planner.restart();

      assertThat(planner.run()).isEmpty();
      assertThat(zone.addresses("www")).containsExactly(TWO, "\"verified\"");
      assertThat(planner.drift()).containsOnly(entry("www", Cause.CHANGED_BY_HAND));
    }

    @Test
    void letsALaterPutOfTheSameTypeWinOverAWaitingChangeOfTheFile() throws Exception {
      planner.publish(a("www", ONE));
      planner.write(a("www", TWO));
      planner.run();
      put("www", "A", FOUR);

      assertThat(planner.runAfter(A_WHILE)).isEmpty();
      assertThat(planner.drift()).containsOnly(entry("www", Cause.CHANGED_BY_HAND));
    }

    @Test
    void repeatsAPlanThatAPutOfEqualRecordsHasOvertaken() throws Exception {
      planner.publish(a("www", ONE));
      planner.write(a("www", TWO));
      planner.run();
      put("www", "A", ONE);

      assertThat(labels(planner.runAfter(A_WHILE))).containsExactly("www");
    }

    @Test
    void leavesARollBackThroughAFailOverUntilTheNameIsGivenBack() throws Exception {
      planner.publish(pool("", ONE, TWO, THREE));
      planner.publish(pool("", ONE, TWO, FOUR));
      client
          .plans()
          .rollBack(
              RollBackRequest.newBuilder()
                  .addEndpoints(zone.endpoint("www"))
                  .setLeaveUnfrozen(true)
                  .build());
      planner.down(TWO);
      assertThat(planner.runAfter(A_WHILE)).isEmpty();
      awaitAnswer("www", ONE, THREE);
      assertThat(planner.drift()).containsOnly(entry("www", Cause.CHANGED_BY_HAND));

      giveBack("www");
      settle();
      awaitAnswer("www", ONE, FOUR);
    }

    @Test
    void leavesAPersonsPlan() throws Exception {
      planner.publish(a("www", ONE));
      zone.enact(zone.seal(Map.of("www", List.of(FOUR))));

      assertThat(planner.runAfter(A_WHILE)).isEmpty();
      assertThat(planner.drift()).containsOnly(entry("www", Cause.CHANGED_BY_HAND));
    }

    @Test
    void createsANameAgainThatWasDeletedManuallyWhileTheFilesLackedIt() throws Exception {
      String text = "note: {type: TXT, value: hello}\n";
      planner.publish(a("www", ONE) + text);
      planner.publish(a("www", ONE));
      client
          .recordSets()
          .delete(
              DeleteRecordSetsRequest.newBuilder()
                  .addKeys(RecordSetKey.newBuilder().setName(zone.endpoint("note")))
                  .build());

      assertThat(labels(planner.publish(a("www", ONE) + text))).containsExactly("note");
    }

    @Test
    void keepsNameServersThatTheFileLacksAndListsNoDriftForThem() throws Exception {
      planner.publish(a("''", ONE));
      putAt(zone.name(), "NS", "ns2.test.");
      planner.restart();
      assertThat(planner.run()).isEmpty();
      assertThat(planner.drift()).isEmpty();

      planner.publish(a("''", TWO));

      assertThat(values(zone.name())).containsExactly(TWO, "ns2.test.");
    }

    @Test
    void keepsTheNameServersOfAnOlderPlanThatWentLiveBeforeItsOwn() throws Exception {
      PlannedEndpoint apex =
          PlannedEndpoint.newBuilder()
              .setName(zone.name())
              .addRecordSets(set("NS", "ns3.test."))
              .build();
      long older = client.plans().submit("a test", () -> List.of(apex)).getGeneration();
      planner.write(a("''", ONE));
      long own = planner.run().getFirst().generation();
      zone.enact(older);
      zone.enact(own);

      assertThat(values(zone.name())).containsExactly(ONE, "ns3.test.");
      assertThat(planner.runAfter(A_WHILE)).isEmpty();
    }
  }

  @Nested
  class WithPools {

    @Test
    void failsOverWithoutAPlan() throws Exception {
      planner.publish(pool("", ONE, TWO));
      planner.down(TWO);
      awaitAnswer("www", ONE);
      assertThat(planner.runAfter(A_WHILE)).isEmpty();
    }

    @Test
    void failsOverAfterRestartsWithoutAnyFiles() throws Exception {
      planner.publish(pool("", ONE, TWO));
      planner.loseDirectory();
      planner.restart();
      planner.run();
      planner.restart();

      planner.down(TWO);
      planner.runHealth();

      awaitAnswer("www", ONE);
    }

    @Test
    void checksNoBackendOfAnotherZone() throws Exception {
      LiveZone inner = new LiveZone(client, zone.endpoint("inner"));
      inner.make();
      try (SteppedPlanner other = new SteppedPlanner("other", inner, directory)) {
        other.publish(pool("", THREE));
        planner.publish(pool("", ONE));

        assertThat(planner.checked()).containsOnly(ONE);
        assertThat(other.checked()).containsOnly(THREE);
      }
    }

    @Test
    void checksTheBackendsOfAWaitingPlanUntilItIsAbandoned() throws Exception {
      planner.write(pool("", ONE));
      Sealed plan = planner.run().getFirst();
      planner.loseDirectory();
      planner.restart();
      planner.runHealth();
      assertThat(planner.checked()).containsOnly(ONE);

      client.plans().abandon(plan.generation(), "a test");
      planner.runHealth();
      assertThat(planner.checked()).isEmpty();
    }

    @Test
    void failsOverWhileTheStoreRefusesPlansOfFiles() throws Exception {
      planner.publish(pool("", ONE, TWO));
      planner.beforeOpen =
          origin -> {
            if (origin.source() == Source.FILES) {
              throw new PlannerStore.NotAcceptedException("the quota is used up", false);
            }
          };

      planner.down(TWO);
      planner.publish(pool("", ONE, TWO) + a("api", ONE));

      awaitAnswer("www", ONE);
      assertThat(planner.drift()).containsOnly(entry("api", Cause.NOT_PROPOSED));
    }

    @Test
    void plansAtOnceAndOnlyTheNameOfAnUncheckedBackendWaits() throws Exception {
      planner.health(Set.of(), Set.of(TWO));
      Sealed plan = planner.publish(pool("", ONE, TWO) + a("api", ONE)).getFirst();
      assertThat(plan.labels()).containsExactly("api", "www");
      assertThat(zone.addresses("api")).containsExactly(ONE);
      assertThat(zone.addresses("www")).isEmpty();

      planner.down(TWO);
      zone.enact(plan.generation());
      assertThat(zone.addresses("www")).containsExactly(ONE);
    }

    @Test
    void removesADeadBackendAfterARestartWhileAnotherOneHasNoResultYet() throws Exception {
      planner.publish(pool("", ONE, TWO, THREE));
      planner.restart();

      planner.health(Set.of(THREE), Set.of(TWO));
      planner.publish();

      awaitAnswer("www", ONE, TWO);
    }

    @Test
    void neitherReturnsADeadBackendNorListsDriftBeforeTheFirstResults() throws Exception {
      planner.down(THREE);
      planner.publish(pool("", ONE, TWO, THREE));
      planner.restart();

      planner.health(Set.of(), Set.of(ONE, TWO, THREE));

      assertThat(planner.run()).isEmpty();
      assertThat(planner.drift()).isEmpty();
    }

    @Test
    void listsDeadBackendsThatVelocityKeepsAndRemovesThemWhenTheGuardIsLifted() throws Exception {
      planner.publish(pool("min_healthy: 0%", ONE, TWO, THREE, FOUR));
      GuardSettings.Builder velocity = GuardSettings.newBuilder();
      velocity.getVelocityBuilder().setPercent(50).getWindowBuilder().setSeconds(3_600);
      guards(velocity);
      planner.down(TWO, THREE, FOUR);
      planner.publish();
      assertThat(planner.runAfter(A_WHILE)).isEmpty();
      eventually(() -> zone.addresses("www").size() == 2);
      awaitLimitedRemoval();

      guards(GuardSettings.newBuilder());

      awaitAnswer("www", ONE);
      assertThat(planner.drift()).isEmpty();
    }
  }

  @Nested
  @Tag("thorough")
  class WithDrains {
    @Test
    void aDrainAndItsEndNeedNoPlan() throws Exception {
      planner.publish(withSpares("www", THREE) + a("fixed", ONE));

      long id = drain(zone.name(), ONE, TWO);
      awaitAnswer("www", THREE);
      assertThat(zone.addresses("fixed")).containsExactly(ONE);
      assertThat(planner.runAfter(A_WHILE)).isEmpty();

      client.drains().undrain(UndrainRequest.newBuilder().setId(id).build());
      awaitAnswer("www", ONE, TWO);
    }

    @Test
    void drainsOnlyTheNamesInItsScopeAndAlsoAfterARestart() throws Exception {
      LiveZone inner = new LiveZone(client, zone.endpoint("inner"));
      inner.make();
      Files.writeString(
          directory.resolve("one").resolve(inner.name() + "yaml"), withSpares("a", THREE));
      planner.write(withSpares("www", THREE) + withSpares("api", THREE));
      drain(zone.name(), ONE);
      drain(AccessScope.newBuilder().setSuffix(zone.endpoint("api")), TWO);
      planner.restart();

      planner.publish();

      awaitAnswer("www", TWO);
      awaitAnswer("api", THREE);
      awaitAnswer("a.inner", ONE, TWO);
    }

    @Test
    void aWaitingPlanRespectsALaterDrainAndFailOver() throws Exception {
      planner.publish(pool("min_healthy: 0%", ONE, TWO, THREE));
      planner.write(pool("min_healthy: 0%", ONE, TWO, THREE, FOUR));
      Sealed waiting = planner.run().getFirst();
      drain(zone.name(), TWO);
      planner.down(THREE);
      awaitAnswer("www", ONE);

      zone.enact(waiting.generation());

      assertThat(zone.addresses("www")).containsExactly(ONE, FOUR);
      assertThat(zone.generation("www")).isGreaterThan(waiting.generation());
      eventually(() -> new StoredPlans(client).isLive(waiting.generation(), zone.endpoint("www")));
    }

    private long drain(String apex, String... networks) {
      return drain(AccessScope.newBuilder().setZone(apex), networks);
    }

    private long drain(AccessScope.Builder scope, String... networks) {
      DrainRequest.Builder request =
          DrainRequest.newBuilder().addAllNetworks(List.of(networks)).addScopes(scope);
      request.getHeaderBuilder().setReason("a test");
      return client.drains().drain(request.build()).getDrain().getId();
    }
  }

  /// Ten names share two backends, and a plan may change three of them.
  @Nested
  @Tag("thorough")
  class WithAGuardOfTheZone {

    @BeforeEach
    void publishTenNames() throws Exception {
      planner.publish(names(60, 10));
      guards(GuardSettings.newBuilder().setMaxEndpointsChangedPercent(30));
    }

    @Test
    void failsOverAndBackAtAllNames() throws Exception {
      planner.down(ONE, TWO);
      planner.publish();
      awaitAnswer("n9", THREE);

      planner.down();
      planner.publish();
      awaitAnswer("n9", ONE, TWO);
    }

    @Test
    void statesANewSpareInAPlanOfTheFilesBeforeItFailsOverToIt() throws Exception {
      List<Sealed> plans =
          planner.publish(withSpares("n0", THREE, FOUR) + names(60, 10).replaceFirst("n0.*\n", ""));
      assertThat(labels(plans)).containsExactly("n0");

      planner.down(ONE, TWO, THREE);

      awaitAnswer("n0", FOUR);
    }

    @Test
    void failsOverWhileAWrongFileIsHeldAndLetsNoPartOfThatFilePass() throws Exception {
      Sealed held = planner.publish(names(5, 8)).getFirst();

      planner.down(TWO);
      settle();

      awaitAnswer("n0", ONE);
      awaitAnswer("n7", ONE);
      assertThat(ttls()).containsOnly(60);
      assertThat(state(held)).isEqualTo(PlanState.PLAN_STATE_SEALED);
      assertThat(planner.runAfter(A_WHILE)).isEmpty();
    }

    @Test
    void proposesAllOfAHeldFileAgainAfterAPutOrAnEditAtOneOfItsNames() throws Exception {
      planner.publish(names(5, 10));
      put("n0", "TXT", "verified");

      List<Sealed> again = planner.runAfter(A_WHILE);
      assertThat(again).singleElement().satisfies(plan -> assertThat(plan.labels()).hasSize(10));
      zone.enact(again.getFirst().generation());
      assertThat(labels(planner.publish(names(5, 9)))).hasSize(10);
      assertThat(ttls()).containsOnly(60);
    }

    @Test
    void leavesANameInItsWaitingPlanIfThatPlanFitsTheGuard() throws Exception {
      planner.write(names(60, 10).replaceFirst("ttl: 60", "ttl: 5"));
      assertThat(labels(planner.run())).containsExactly("n0");

      planner.write(names(60, 10).replaceFirst("ttl: 60", "ttl: 5") + a("new", ONE));
      assertThat(labels(planner.run())).containsExactly("new");
    }

    @Test
    void doesNotHalveAnEditWithANameThatTheStoreRefuses() throws Exception {
      String values =
          IntStream.range(0, 1_001).mapToObj(i -> "v" + i).collect(Collectors.joining(", "));

      assertThat(
              planner.publish(names(5, 10) + "big: {type: TXT, values: [%s]}\n".formatted(values)))
          .isEmpty();
      assertThat(planner.drift()).containsEntry("n0", Cause.NOT_PROPOSED);
    }

    @Test
    void failsOverIfABackendDiesTogetherWithAWrongEdit() throws Exception {
      planner.write(names(5, 10));
      planner.down(TWO);
      planner.restart();

      // No time passes, so no comparison in the background finds the names.
      planner.publish();

      awaitAnswer("n9", ONE);
      assertThat(ttls()).containsOnly(60);
    }

    @Test
    void checksTheLiveBackendsUntilAHeldFileThatReplacesThemIsLive() throws Exception {
      planner.publish(names(60, 10).replace(TWO, FOUR));
      assertThat(planner.checked()).contains(TWO, FOUR);

      planner.down(TWO);
      settle();
      awaitAnswer("n9", ONE);

      guards(GuardSettings.newBuilder());
      client
          .plans()
          .list(ListPlansRequest.newBuilder().addStates(PlanState.PLAN_STATE_SEALED).build())
          .filter(plan -> plan.getPlanner().equals("one@" + zone.name()))
          .forEach(plan -> zone.enact(plan.getGeneration()));
      settle();
      awaitAnswer("n9", ONE, FOUR);
      assertThat(planner.checked()).doesNotContain(TWO);
    }

    @Test
    void replacesAnOnlyAddressUnderGuardsOfRemovals() throws Exception {
      planner.down(TWO);
      planner.publish();
      guards(GuardSettings.newBuilder().setMaxRemovalPercent(30));

      planner.down(ONE, TWO);
      planner.publish();

      awaitAnswer("n9", THREE);
    }

    @Test
    void aHeldPlanCannotGoLiveOnceTheFileIsCorrected() throws Exception {
      Sealed held = planner.publish(names(5, 10)).getFirst();
      planner.publish(names(60, 10));

      guards(GuardSettings.newBuilder());
      zone.enact(held.generation());

      assertThat(ttls()).containsOnly(60);
      assertThat(planner.runAfter(A_WHILE)).isEmpty();
    }

    /// @param pooled how many of the ten names have pools
    private static String names(int ttlSeconds, int pooled) {
      return IntStream.range(0, 10)
          .mapToObj(i -> i < pooled ? withSpares("n" + i, THREE) : a("n" + i, ONE))
          .collect(Collectors.joining())
          .replace("ttl: 60", "ttl: " + ttlSeconds);
    }

    private List<Integer> ttls() {
      return IntStream.range(0, 10)
          .mapToObj(i -> zone.live("n" + i).orElseThrow().getRecordSets(0).getTtlSeconds())
          .toList();
    }
  }

  /// Ten names share two backends, and the first stage of a rollout has room for one of them.
  @Nested
  @Tag("thorough")
  class InAStagedZone {

    private final String before = WithAGuardOfTheZone.names(60, 10);
    private Sealed change;

    @BeforeEach
    void beginToReplaceABackend() throws Exception {
      planner.publish(before);
      RollOutPolicy.Builder policy =
          RollOutPolicy.newBuilder()
              .addAllStagePercents(List.of(10, 100))
              .setGate(GateKind.GATE_KIND_APPROVAL);
      policy.getWaitBuilder().setSeconds(3_600);
      client
          .rollOuts()
          .setPolicy(
              SetRollOutPolicyRequest.newBuilder().setZone(zone.name()).setPolicy(policy).build());
      change = planner.publish(before.replace(TWO, FOUR)).getFirst();
      awaitAnswer("n0", ONE, FOUR);
    }

    private long rollOut() {
      var request = GetRollOutRequest.newBuilder().setZone(zone.name()).build();
      return client.rollOuts().get(request).getZone().getRollout().getId();
    }

    @Test
    void failsOverWithinTheOldPoolsOfWaitingNamesWithoutOvertakingTheirChange() throws Exception {
      planner.down(ONE);
      assertThat(planner.runAfter(A_WHILE)).isEmpty();
      awaitAnswer("n0", FOUR);
      awaitAnswer("n9", TWO);

      client
          .rollOuts()
          .setPolicy(SetRollOutPolicyRequest.newBuilder().setZone(zone.name()).build());
      zone.enact(change.generation());
      awaitAnswer("n9", FOUR);
    }

    @Test
    void checksWhatAnAbortWouldRestoreAlsoAfterARestart() throws Exception {
      planner.restart();
      planner.run();
      planner.down(TWO);
      client
          .rollOuts()
          .abort(AbortRollOutRequest.newBuilder().setZone(zone.name()).setId(rollOut()).build());
      assertThat(zone.addresses("n0")).containsExactly(ONE);
      planner.down();
      awaitAnswer("n0", ONE, TWO);
      planner.down(TWO);

      awaitAnswer("n0", ONE);
    }
  }

  /// Lets the planner compare its unsettled names, and enacts its plans.
  private void settle() throws InterruptedException {
    for (int step = 0; step < 2; step++) {
      planner.runAfter(A_WHILE).stream()
          .filter(plan -> state(plan) == PlanState.PLAN_STATE_SEALED)
          .forEach(plan -> zone.enact(plan.generation()));
    }
  }

  private void guards(GuardSettings.Builder settings) {
    client
        .guards()
        .set(SetGuardsRequest.newBuilder().setZone(zone.name()).setSettings(settings).build());
  }

  /// The primaries are [#ONE] and [#TWO].
  private static String withSpares(String label, String... spares) {
    String values =
        Stream.of(spares).map("{value: %s}"::formatted).collect(Collectors.joining(", "));
    return """
    %s: {type: A, ttl: 60, value: %s, dynamic: {pools: {main: {values: [{value: %2$s}, {value: %3$s}], fallback: spare}, spare: {values: [%4$s]}}, rules: [{pool: main}]}}
    """
        .formatted(label, ONE, TWO, values);
  }

  @Nested
  class WithAnotherPlanner {

    private SteppedPlanner other;

    @BeforeEach
    void startOther() throws IOException {
      other = planner("other");
    }

    @Test
    void leavesTheZoneToThePlannerWithTheNewerFiles() throws Exception {
      bothHave(a("www", ONE));
      other.publish(a("www", TWO));

      assertThat(planner.run()).isEmpty();
      assertThat(planner.runAfter(A_WHILE.multipliedBy(2))).isEmpty();

      assertThat(planner.standing()).isEqualTo(VersionComparison.BEHIND);
      assertThat(planner.publish(a("www", TWO))).isEmpty();
      assertThat(planner.standing()).isEqualTo(VersionComparison.AT_HEAD);
    }

    private void bothHave(String yaml) throws Exception {
      planner.publish(yaml);
      assertThat(other.publish(yaml)).isEmpty();
    }

    @Test
    void doesNotBringOldFilesBackAfterARestart() throws Exception {
      bothHave(a("www", ONE));
      other.publish(a("www", TWO));

      planner.restart();

      assertThat(planner.run()).isEmpty();
      assertThat(planner.standing()).isEqualTo(VersionComparison.BEHIND);
    }

    @Test
    void plansFilesThatWereRevertedEverywhereWhileItWasStopped() throws Exception {
      bothHave(a("www", ONE));
      bothHave(a("www", TWO));
      assertThat(other.publish(a("www", ONE))).isEmpty();

      planner.restart();

      assertThat(planner.publish(a("www", ONE))).hasSize(1);
    }

    @Test
    void sealsNothingIfTheOtherPlannerMovesTheHeadWhileItsPlanIsOpen() throws Exception {
      bothHave(a("www", ONE));
      other.write(a("www", THREE));
      planner.afterOpen = () -> assertThatNoException().isThrownBy(other::publish);

      assertThat(planner.publish(a("www", TWO))).isEmpty();

      assertThat(zone.addresses("www")).containsExactly(THREE);
    }

    @Test
    void undoesAVersionThatItHasSkippedAlthoughItsOwnFilesStayTheSame() throws Exception {
      planner.losesChanges = true;
      bothHave(a("www", ONE));
      other.checkout = Checkout.of(2);
      other.publish(a("www", TWO) + a("api", TWO));

      planner.checkout = Checkout.of(3);

      assertThat(labels(planner.publish(a("www", ONE)))).containsExactly("www");
      assertThat(planner.marked()).containsExactly("api");
    }

    @Test
    void comparesOnlyWhatHasChangedWhenItGetsAVersionAfterTheOtherPlanner() throws Exception {
      other.losesChanges = true;
      bothHave(many(50));
      other.inspected = 0;

      bothHave(many(50) + a("www", ONE));

      assertThat(other.inspected).isEqualTo(1);
    }

    @Test
    void takesOverAndMarksMoreNamesThanOneCommandHolds() throws Exception {
      planner.source = zone.name() + "first";
      planner.restart();
      planner.publish(many(2_500));
      client.sources().forget(ForgetSourceRequest.newBuilder().setSource(planner.source).build());
      assertThat(other.publish(many(2_500))).isEmpty();

      other.publish(many(100));

      assertThat(other.marked()).hasSize(2_400);
      assertThat(other.head().extent()).isEqualTo(Extent.PLANNED);
    }

    @Test
    void leavesANameToTheSourceThatHadItFirstUntilThatSourceDropsIt() throws Exception {
      planner.publish(a("www", ONE) + a("api", ONE));
      other.publish(a("shop", TWO));

      assertThat(other.publish(a("shop", TWO) + a("www", TWO))).isEmpty();
      assertThat(other.drift()).containsOnly(entry("www", Cause.NOT_PROPOSED));
      assertThat(other.head().extent()).isEqualTo(Extent.PARTLY_PLANNED);

      planner.publish(a("api", ONE));
      assertThat(labels(other.runAfter(A_WHILE))).containsExactly("www");
      assertThat(other.head().extent()).isEqualTo(Extent.PLANNED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void doesNotBringBackAFileWhoseNamesHaveMovedToAnother(boolean hasNumbers) throws Exception {
      // Only a file with a live name can be for a part of a zone.
      put("www.apps", "A", THREE);
      for (SteppedPlanner one : planners) {
        one.checkout = Checkout.of(hasNumbers ? 1 : 0);
        Files.writeString(one.fileOfPart("apps"), a("www", ONE));
      }
      bothHave(many(3));
      Files.delete(other.fileOfPart("apps"));
      other.checkout = Checkout.of(hasNumbers ? 2 : 0);
      other.publish(many(3) + a("www.apps", TWO));

      planner.restart();

      assertThat(planner.publish()).isEmpty();
      assertThat(zone.addresses("www.apps")).containsExactly(TWO);
    }

    @Test
    void listsAManualChangeWhileItIsBehindWithTheSameRecords() throws Exception {
      planner.checkout = Checkout.of(1);
      planner.publish(a("www", ONE));
      other.checkout = Checkout.of(2);
      other.publish(a("www", ONE));
      put("www", "A", TWO);

      planner.restart();

      assertThat(planner.run()).isEmpty();
      assertThat(planner.drift()).containsOnly(entry("www", Cause.CHANGED_BY_HAND));
    }

    @Test
    void asksForItsSourceIfItSharesOnlyAFewNames() throws Exception {
      planner.publish(many(5));

      assertThat(other.publish(many(1) + a("cart", TWO) + a("pay", TWO))).isEmpty();
      assertThat(other.trouble).contains("--source");

      other.source = zone.name() + "shop";
      other.restart();
      assertThat(labels(other.publish())).containsExactly("cart", "pay");
      assertThat(planner.marked()).isEmpty();
    }

    @Test
    void votesOnBackendsWhileItIsBehind() throws Exception {
      bothHave(pool("", ONE, TWO, THREE, FOUR));
      other.publish(pool("", ONE, TWO, THREE, FOUR) + a("api", ONE));
      other.down(THREE, FOUR);

      planner.down(THREE, FOUR);
      planner.publish();

      awaitAnswer("www", ONE, TWO);
    }

    @Test
    void comesToRestIfOnlyTheirPoliciesDiffer() throws Exception {
      planner.down(TWO, THREE);
      other.down(TWO, THREE);
      bothHave(pool("policy: fail-open", ONE, TWO, THREE));
      other.publish(pool("policy: fail-closed", ONE, TWO, THREE));

      assertThat(planner.runAfter(A_WHILE)).isEmpty();
      awaitAnswer("www", ONE);
    }

    @Test
    void repairsWhatAnOlderPlanBringsLate() throws Exception {
      planner.publish(a("www", ONE));
      long late = planOfReleasedPlanner("www", TWO);
      planner.publish(a("www", ONE) + a("api", ONE));
      zone.enact(late);

      eventually(() -> {
        planner.publish();
        return zone.addresses("www").equals(List.of(ONE));
      });
    }

    @Test
    void leavesALargePlanToAPlannerThatIsAlreadyWritingIt() throws Exception {
      other.write(many(1_200));
      long digest = other.run().getFirst().origin().files().digest();
      OpenPlanRequest.Builder open =
          OpenPlanRequest.newBuilder().setSource(PlanSource.PLAN_SOURCE_FILES);
      open.getFilesVersionBuilder().setDigest(digest);
      long writing = client.plans().open(open.build()).getGeneration();
      planner.write(many(1_200));

      planner.run();
      assertThat(planner.inspected).isZero();

      client.plans().abandon(writing, "it has stopped");
      planner.run();
      assertThat(planner.inspected).isGreaterThanOrEqualTo(1_200);
    }
  }

  private SteppedPlanner planner(String name) throws IOException {
    planners.add(new SteppedPlanner(name, zone, directory));
    return planners.getLast();
  }

  /// Seals a plan as planners of earlier releases do, which state no origin.
  private long planOfReleasedPlanner(String label, String address) {
    PlannedEndpoint endpoint =
        PlannedEndpoint.newBuilder()
            .setName(zone.endpoint(label))
            .addRecordSets(set("A", address))
            .build();
    return client
        .plans()
        .submit("plan files in plans, version 0123456789abcdef", () -> List.of(endpoint))
        .getGeneration();
  }

  private static String a(String label, String address) {
    return "%s: {type: A, ttl: 60, value: %s}\n".formatted(label, address);
  }

  private static String many(int count) {
    return IntStream.range(0, count).mapToObj(i -> a("n" + i, ONE)).collect(Collectors.joining());
  }

  /// No check runs in these tests, so nothing contacts the addresses.
  private static String pool(String options, String... addresses) {
    String values =
        Stream.of(addresses).map("{value: %s}"::formatted).collect(Collectors.joining(", "));
    return """
    www: {type: A, ttl: 60, value: %s, dynamic: {pools: {main: {values: [%s]}}, rules: [{pool: main}]}, holdfast: {%s}}
    """
        .formatted(addresses[0], values, options);
  }

  private static List<String> labels(List<Sealed> plans) {
    return plans.stream().flatMap(plan -> plan.labels().stream()).toList();
  }

  private PlanState state(Sealed plan) {
    return client.plans().find(plan.generation()).orElseThrow().getState();
  }

  private void put(String label, String type, String value) {
    putAt(zone.endpoint(label), type, value);
  }

  private void giveBack(String label) {
    client
        .recordSets()
        .giveBack(GiveBackRequest.newBuilder().addNames(zone.endpoint(label)).build());
  }

  private void putAt(String name, String type, String value) {
    client
        .recordSets()
        .put(
            PutRecordSetsRequest.newBuilder()
                .addRecordSets(set(type, value).setName(name))
                .build());
  }

  private static RecordSet.Builder set(String type, String value) {
    return RecordSet.newBuilder().setType(type).setTtlSeconds(60).addValues(value);
  }

  private List<String> values(String name) {
    return client.recordSets().find(name).orElseThrow().getRecordSetsList().stream()
        .flatMap(set -> set.getValuesList().stream())
        .toList();
  }

  /// For what the planner learns from its watch. Its time stands still meanwhile.
  private static void eventually(Callable<Boolean> condition) {
    await().pollInSameThread().atMost(Duration.ofMinutes(1)).until(condition);
  }

  /// The leader selects an answer a moment after its facts have changed.
  private void awaitAnswer(String label, String... addresses) {
    await()
        .pollDelay(Duration.ZERO)
        .atMost(TestTimeouts.WAIT)
        .untilAsserted(() -> assertThat(zone.addresses(label)).containsExactly(addresses));
  }

  private void awaitLimitedRemoval() {
    ListDriftRequest request = ListDriftRequest.newBuilder().setZone(zone.name()).build();
    eventually(() ->
        client.planners().drift(request).getEntriesList().stream()
            .anyMatch(it -> it.getCause() == DriftCause.DRIFT_CAUSE_REMOVAL_LIMITED));
  }
}
