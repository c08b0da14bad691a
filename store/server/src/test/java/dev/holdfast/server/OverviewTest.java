package dev.holdfast.server;

import static dev.holdfast.server.PooledNames.pooled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.protocol.state.State;
import dev.holdfast.v1.Concern;
import dev.holdfast.v1.DrainRequest;
import dev.holdfast.v1.DrainServiceGrpc;
import dev.holdfast.v1.EnactPlanRequest;
import dev.holdfast.v1.FreezeRequest;
import dev.holdfast.v1.FreezeServiceGrpc;
import dev.holdfast.v1.GetOverviewRequest;
import dev.holdfast.v1.GetOverviewResponse;
import dev.holdfast.v1.OperatorAction;
import dev.holdfast.v1.OverviewServiceGrpc;
import dev.holdfast.v1.Participant;
import dev.holdfast.v1.PlannerServiceGrpc;
import dev.holdfast.v1.PreviewActionRequest;
import dev.holdfast.v1.PreviewActionResponse;
import dev.holdfast.v1.ReportPlannerRequest;
import dev.holdfast.v1.ReportedZone;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.UnfinishedPlan;
import dev.holdfast.v1.WatchPlansRequest;
import io.grpc.Context;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: the overview puts the gravest concern first, and the preview of an action equals the
/// action.
class OverviewTest {

  private static final String WEB = "web.example.";
  private static final String FIRST = "192.0.2.1";
  private static final String SECOND = "192.0.2.2";
  private static final RequestHeader REASON =
      RequestHeader.newBuilder().setReason("power work").build();

  @RegisterExtension private final OneNode one = new OneNode();
  private final PooledNames names = new PooledNames(one);

  @BeforeEach
  void planAPool() {
    one.planner().importZone();
    names.up(FIRST, SECOND);
    names.enact(pooled(WEB, FIRST + " " + SECOND));
  }

  private GetOverviewResponse overview() {
    return OverviewServiceGrpc.newBlockingStub(one.node().channel())
        .getOverview(GetOverviewRequest.getDefaultInstance());
  }

  @Test
  void deadAnswersComeFirstAndALongListIsCounted() {
    assertThat(overview().getSummary()).isEqualTo("DNS is healthy. Nothing needs attention.");
    for (int i = 0; i < 12; i++) {
      FreezeServiceGrpc.newBlockingStub(one.node().channel())
          .freeze(
              FreezeRequest.newBuilder()
                  .setHeader(REASON)
                  .addEndpoints("n%d.example.".formatted(i))
                  .build());
    }

    names.down(FIRST, SECOND);

    GetOverviewResponse overview = overview();
    assertThat(overview.getSummary()).isEqualTo("DNS is in trouble. 1 thing needs attention.");
    assertThat(overview.getConcernsList())
        .extracting(Concern::getTitle)
        .hasSize(12)
        .startsWith(
            "192.0.2.1, 192.0.2.2 are down, and 1 name answers with dead backends",
            "1 name is frozen")
        .endsWith("2 more of this kind");
    assertThat(overview.getConcerns(0).getDownAddressesList()).containsExactly(FIRST, SECOND);
  }

  @Test
  void aDeadSiteIsOneConcernWithItsDrainAndAnotherDrainIsItsOwn() {
    String neighbour = "192.0.2.0";
    String elsewhere = "198.51.100.1";
    names.up(neighbour, elsewhere);
    names.enact(
        pooled("only.example.", FIRST),
        pooled("spare.example.", neighbour, SECOND),
        pooled("held.example.", FIRST + " " + SECOND),
        pooled("far.example.", SECOND + " " + elsewhere));
    FreezeServiceGrpc.newBlockingStub(one.node().channel())
        .freeze(FreezeRequest.newBuilder().setHeader(REASON).addEndpoints("held.example.").build());
    names.down(FIRST, neighbour);
    var drains = DrainServiceGrpc.newBlockingStub(one.node().channel());
    long site =
        drains
            .drain(DrainRequest.newBuilder().setHeader(REASON).addNetworks("192.0.2.0/31").build())
            .getDrain()
            .getId();
    drains.drain(DrainRequest.newBuilder().setHeader(REASON).addNetworks(elsewhere).build());
    List.of(WEB, "spare.example.", "far.example.").forEach(name -> names.awaitAnswer(name, SECOND));

    List<Concern> concerns = overview().getConcernsList();

    assertThat(concerns)
        .extracting(Concern::getTitle)
        .containsExactly(
            "192.0.2.1, 192.0.2.0 are down, and 2 names answer with dead backends",
            "198.51.100.1/32 is drained",
            "1 name is frozen");
    assertThat(concerns.getFirst().getCause())
        .contains(
            "A freeze keeps",
            "1 name answers from a fallback",
            "1 name answers with fewer backends",
            "192.0.2.0/31 is drained");
    assertThat(concerns.getFirst().getActionsList())
        .extracting(it -> it.getUndrain().getId())
        .containsExactly(site);
    assertThat(concerns.get(1).getNamesList()).containsExactly("far.example.");
  }

  @Test
  void thePreviewOfAnUndrainChangesNothingAndComesTrue() {
    var drains = DrainServiceGrpc.newBlockingStub(one.node().channel());
    drains.drain(DrainRequest.newBuilder().setHeader(REASON).addNetworks(FIRST).build());
    names.awaitAnswer(WEB, SECOND);
    OperatorAction undrain = overview().getConcernsList().getLast().getActions(0);

    PreviewActionResponse preview =
        OverviewServiceGrpc.newBlockingStub(one.node().channel())
            .previewAction(PreviewActionRequest.newBuilder().setAction(undrain).build());

    assertThat(preview.getChanges(0).getAfter().getRecordSets(0).getValuesList())
        .containsExactly(FIRST, SECOND);
    assertThat(names.answer(WEB)).containsExactly(SECOND);
    drains.undrain(undrain.getUndrain());
    names.awaitAnswer(WEB, FIRST, SECOND);
  }

  @Test
  void anOvertakenPlanDoesNotWaitAndTheSlicesOfAPlanShareARow() {
    names.seal(pooled(WEB, FIRST));
    long newer = names.seal(pooled(WEB, SECOND), pooled("api.example.", SECOND));
    assertThat(overview().getWaitingPlansList())
        .extracting(UnfinishedPlan::getGeneration)
        .containsExactly(newer);

    one.node()
        .plans()
        .enactPlan(EnactPlanRequest.newBuilder().setGeneration(newer).addEndpoints(WEB).build());
    one.planner().enactAll(newer);

    assertThat(overview().getChangesList())
        .extracting(it -> it.getPlan().getGeneration())
        .containsOnlyOnce(newer);
  }

  @Test
  void anEnactorIsListedForAsLongAsItWatches() {
    try (Context.CancellableContext watch = Context.current().withCancellation()) {
      watch.run(() ->
          one.node()
              .plans()
              .watchPlans(WatchPlansRequest.newBuilder().setWithRuleChanges(true).build())
              .next());
      await().atMost(Duration.ofMinutes(1)).until(() -> overview().getEnactorsCount() == 1);
    }
    await().atMost(Duration.ofMinutes(1)).until(() -> overview().getEnactorsCount() == 0);
  }

  @Test
  void aLostPlannerIsShownAlthoughAPeerHasItsZone() {
    report("one");
    report("two");
    report("one");
    State state = one.replica().applied().state();
    one.replica().continueFrom(state.at(state.clock().plus(Duration.ofMinutes(2))));

    report("two");

    assertThat(one.replica().applied().state().planners().byKey()).hasSize(1);
    assertThat(overview().getConcernsList())
        .extracting(Concern::getTitle)
        .contains("Planner one is stuck or gone", "No enactor is connected");
    report("renamed");
    assertThat(overview().getPlannersList())
        .extracting(Participant::getName)
        .containsExactly("renamed", "two");
  }

  @Test
  void aPlannerThatHasLostItsVotesIsAConcernUntilItReturns() {
    // A planner that first reports after the silence has begun would count as a replacement.
    names.report("planner-2", "", FIRST, SECOND);
    one.replica().skip(Duration.ofSeconds(1));
    names.up(FIRST, SECOND);
    for (int report = 0; report < 6; report++) {
      one.replica().skip(Duration.ofSeconds(15));
      names.report("planner-2", "", FIRST, SECOND);
    }
    String title = "Planner planner-1 has lost its votes";
    assertThat(overview().getConcernsList()).extracting(Concern::getTitle).contains(title);

    names.up(FIRST, SECOND);

    assertThat(overview().getConcernsList()).extracting(Concern::getTitle).doesNotContain(title);
  }

  private void report(String planner) {
    PlannerServiceGrpc.newBlockingStub(one.node().channel())
        .reportPlanner(
            ReportPlannerRequest.newBuilder()
                .setKnowsSources(true)
                .setPlanner(planner)
                .addZones(ReportedZone.newBuilder().setName("example."))
                .build());
  }
}
