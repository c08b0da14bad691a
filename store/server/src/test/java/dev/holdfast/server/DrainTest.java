package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static dev.holdfast.server.PooledNames.alias;
import static dev.holdfast.server.PooledNames.pooled;
import static dev.holdfast.v1.DrainCause.DRAIN_CAUSE_LAST_HEALTHY_ADDRESS;
import static dev.holdfast.v1.DrainCause.DRAIN_CAUSE_NO_PLANNER;
import static dev.holdfast.v1.DrainCause.DRAIN_CAUSE_WAITING_FOR_ENACTOR;
import static dev.holdfast.v1.DrainCause.DRAIN_CAUSE_WAITING_FOR_PLANNER;
import static dev.holdfast.v1.DrainCause.DRAIN_CAUSE_WAITING_FOR_REFRESH;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.holdfast.contract.Failure;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.protocol.refresh.AnswerIndex;
import dev.holdfast.protocol.refresh.Refreshes;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.write.AnswerWriter;
import dev.holdfast.record.DomainName;
import dev.holdfast.replica.NotLeaderException;
import dev.holdfast.v1.AccessRole;
import dev.holdfast.v1.AccessScope;
import dev.holdfast.v1.AccessServiceGrpc;
import dev.holdfast.v1.ConditionObstacle;
import dev.holdfast.v1.DrainInForce;
import dev.holdfast.v1.DrainRequest;
import dev.holdfast.v1.DrainServiceGrpc;
import dev.holdfast.v1.DrainServiceGrpc.DrainServiceBlockingStub;
import dev.holdfast.v1.DrainSummary;
import dev.holdfast.v1.EnableAccessRequest;
import dev.holdfast.v1.GrantRoleRequest;
import dev.holdfast.v1.ListDrainsRequest;
import dev.holdfast.v1.OpenPlanRequest;
import dev.holdfast.v1.OperatorAction;
import dev.holdfast.v1.OverviewServiceGrpc;
import dev.holdfast.v1.PlanSource;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.PlannedPool;
import dev.holdfast.v1.PlannerServiceGrpc;
import dev.holdfast.v1.PreviewActionRequest;
import dev.holdfast.v1.ReportPlannerRequest;
import dev.holdfast.v1.ReportedZone;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.SetHistoryLimitRequest;
import dev.holdfast.v1.SurveyDrainRequest;
import dev.holdfast.v1.SurveyDrainResponse;
import dev.holdfast.v1.UndrainRequest;
import dev.holdfast.v1.UndrainedName;
import dev.holdfast.v1.WatchDrainsRequest;
import dev.holdfast.v1.WatchDrainsResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: drains follow the roles, a planner learns of each one that concerns its names, and a
/// survey shows what a drain really does.
class DrainTest {

  private static final AccessScope STORE = AccessScope.newBuilder().setStore(true).build();
  private static final AccessScope OWN = AccessScope.newBuilder().setZone("example.").build();
  private static final AccessScope OTHER = AccessScope.newBuilder().setZone("other.").build();

  private static final String WEB = "web.example.";
  private static final String SITE = "198.51.100.1";
  private static final String SPARE = "203.0.113.1";

  @RegisterExtension private final OneNode one = new OneNode();
  private final PooledNames pools = new PooledNames(one);

  private RunningNode.Connection connection;
  private DrainServiceBlockingStub admin;

  /// An operator of the zone `other.` only.
  private DrainServiceBlockingStub team;

  @BeforeEach
  void grantRoles() {
    new Planner(one.node(), "other.").importZone(address("www.other.", "192.0.2.1"));
    one.planner()
        .importZone(
            address("a.example.", "192.0.2.1"),
            address("b.example.", "192.0.2.127"),
            address("c.example.", "192.0.2.128"));
    var access = AccessServiceGrpc.newBlockingStub(one.node().channel());
    var grant = GrantRoleRequest.newBuilder();
    access.grantRole(
        grant.setPrincipal("tester").setRole(AccessRole.ACCESS_ROLE_ADMIN).setScope(STORE).build());
    access.grantRole(
        grant
            .setPrincipal("team")
            .setRole(AccessRole.ACCESS_ROLE_OPERATOR)
            .setScope(OTHER)
            .build());
    access.enableAccess(EnableAccessRequest.getDefaultInstance());
    connection = one.node().connectAs("team");
    admin = DrainServiceGrpc.newBlockingStub(one.node().channel());
    team = DrainServiceGrpc.newBlockingStub(connection.channel());
  }

  @AfterEach
  void disconnect() {
    connection.close();
  }

  private static DrainRequest request(AccessScope... scopes) {
    return DrainRequest.newBuilder()
        .setHeader(RequestHeader.newBuilder().setReason("power work"))
        .addNetworks("192.0.2.0/25")
        .addAllScopes(List.of(scopes))
        .build();
  }

  private static UndrainRequest undrain(long id) {
    return UndrainRequest.newBuilder().setId(id).build();
  }

  @Test
  void aTeamDrainsAndSeesOnlyItsOwnNames() {
    long secret = admin.drain(request(OWN)).getDrain().getId();
    long both = admin.drain(request(OWN, OTHER)).getDrain().getId();

    assertThat(admin.drain(request()).getDrain().getScopesList()).containsExactly(STORE);
    assertThat(team.drain(request()).getDrain().getScopesList()).containsExactly(OTHER);
    Failures.of(Failure.NotPermitted.class, () -> team.drain(request(OWN)));
    assertThat(
            Failures.of(Failure.NotPermitted.class, () -> team.undrain(undrain(both))).toString())
        .doesNotContain("example.");
    assertThat(team.listDrains(ListDrainsRequest.getDefaultInstance()).getDrainsList())
        .extracting(DrainInForce::getScopesList, DrainInForce::getHiddenScopeCount)
        .containsExactly(
            tuple(List.of(OTHER), 1), tuple(List.of(STORE), 0), tuple(List.of(OTHER), 0));

    SurveyDrainResponse survey =
        team.surveyDrain(SurveyDrainRequest.newBuilder().setId(both).build());
    assertThat(survey.getNamesList())
        .extracting(UndrainedName::getName)
        .containsExactly("www.other.");
    assertThat(survey.getSummary().getPartial()).isTrue();
    Failures.of(
        Failure.NotFound.class,
        () -> team.surveyDrain(SurveyDrainRequest.newBuilder().setId(secret).build()));
  }

  @Test
  void aWatchReportsEachStartEndAndExpiry() {
    Iterator<WatchDrainsResponse> watch =
        team.withDeadlineAfter(2, TimeUnit.MINUTES)
            .watchDrains(WatchDrainsRequest.getDefaultInstance());
    assertThat(watch.next().getIdsList()).isEmpty();

    long hidden = admin.drain(request(OWN)).getDrain().getId();
    long lasting = admin.drain(request()).getDrain().getId();
    readUntil(watch, List.of(lasting));

    DrainInForce expiring =
        admin
            .drain(
                request().toBuilder()
                    .setValidFor(TimeMessages.message(Duration.ofMinutes(10)))
                    .build())
            .getDrain();
    readUntil(watch, List.of(lasting, expiring.getId()));
    // The command wakes the watch shortly before the expiry, which it must then notice by itself.
    one.replica().skip(Duration.ofMinutes(10).minusSeconds(1));
    admin.undrain(undrain(hidden));
    readUntil(watch, List.of(lasting));
    assertThat(one.replica().clock().now().getEpochSecond())
        .isGreaterThanOrEqualTo(expiring.getUntil().getSeconds());

    admin.undrain(undrain(lasting));
    readUntil(watch, List.of());
  }

  /// The stream's deadline ends the wait.
  private static void readUntil(Iterator<WatchDrainsResponse> watch, List<Long> ids) {
    List<Long> last;
    do {
      last = watch.next().getIdsList();
    } while (!last.equals(ids));
  }

  @Test
  void thePagesOfASurveyHaveEachNameInTheNetworkOnce() {
    var request = SurveyDrainRequest.newBuilder().addNetworks("192.0.2.0/25").addNetworks("::/0");
    request.getPageBuilder().setPageSize(1);
    List<String> names = new ArrayList<>();
    do {
      SurveyDrainResponse page = admin.surveyDrain(request.build());
      page.getNamesList().forEach(name -> names.add(name.getName()));
      request.getPageBuilder().setPageToken(page.getNextPageToken());
    } while (!request.getPage().getPageToken().isEmpty());

    assertThat(names).containsExactly("a.example.", "b.example.", "www.other.");
    request.addScopesBuilder().setSuffix("b.example.");
    assertThat(admin.surveyDrain(request.build()).getSummary().getRemainingCount()).isOne();
  }

  @Test
  void refusesADrainThatCouldNotDoWhatItsAuthorMeans() {
    AccessScope misspelt = AccessScope.newBuilder().setZone("exampel.").build();
    Failures.of(Failure.NotFound.class, () -> admin.drain(request(misspelt)));
    Map.of(
            "header.reason", request().toBuilder().clearHeader(),
            "networks", request().toBuilder().clearNetworks(),
            "networks[1]", request().toBuilder().addNetworks("192.0.2.1/24"),
            "networks[0]", request().toBuilder().setNetworks(0, "192.0.2"),
            "valid_for", request().toBuilder().setValidFor(TimeMessages.message(Duration.ZERO)))
        .forEach((field, wrong) ->
            assertThat(
                    Failures.of(Failure.InvalidInput.class, () -> admin.drain(wrong.build()))
                        .field())
                .isEqualTo(field));
    assertThat(admin.listDrains(ListDrainsRequest.getDefaultInstance()).getDrainsList()).isEmpty();
  }

  private SurveyDrainResponse preview(boolean force) {
    return admin.surveyDrain(
        SurveyDrainRequest.newBuilder().addNetworks(SITE).setForce(force).build());
  }

  private long drainSite(boolean force) {
    return admin
        .drain(request().toBuilder().setNetworks(0, SITE).setForce(force).build())
        .getDrain()
        .getId();
  }

  private SurveyDrainResponse survey(long id) {
    return admin.surveyDrain(SurveyDrainRequest.newBuilder().setId(id).build());
  }

  private SurveyDrainResponse settled(long id) {
    return await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> survey(id), it -> it.getSummary().getPendingCount() == 0);
  }

  @Test
  void onlyAForcedDrainTakesTheLastHealthyAddress() {
    pools.up(SITE);
    pools.down(SPARE);
    pools.enact(pooled(WEB, SITE, SPARE));

    List<UndrainedName> spared = preview(false).getNamesList();
    assertThat(spared)
        .extracting(UndrainedName::getCause)
        .containsExactly(DRAIN_CAUSE_LAST_HEALTHY_ADDRESS);
    assertThat(settled(drainSite(false)).getNamesList()).isEqualTo(spared);

    assertThat(preview(true).getNames(0).getDetail()).isEqualTo("down: " + SPARE);
    assertThat(settled(drainSite(true)).getDrain().getForced()).isTrue();
    assertThat(pools.answer(WEB)).containsExactly(SPARE);
  }

  @Test
  void aPreviewEqualsTheDrainForFallbacksAliasesAndPoolsOfCnames() {
    pools.up(SITE, SPARE);
    pools.down("203.0.113.9");
    pools.enact(pooled(WEB, SITE, "203.0.113.9", SPARE), pooled("only.example.", SITE));
    pools.enact(
        alias("alias.other.", WEB), pooled("cname.example.", "only.example.", "c.example."));

    List<UndrainedName> preview = preview(false).getNamesList();

    assertThat(preview)
        .extracting(UndrainedName::getName, it -> List.copyOf(it.getExpectedList()))
        .containsExactly(
            tuple("cname.example.", List.of("c.example.")),
            tuple("only.example.", List.of()),
            tuple(WEB, List.of(SPARE)),
            tuple("alias.other.", List.of(SPARE)));
    assertThat(
            team.surveyDrain(
                    SurveyDrainRequest.newBuilder().addNetworks(SITE).addScopes(STORE).build())
                .getNamesList())
        .as("the ALIAS follows a target that the team may not read")
        .containsExactly(preview.getLast());
    assertThat(settled(drainSite(false)).getNamesList()).containsExactly(preview.get(1));
    assertThat(preview)
        .filteredOn(it -> it.getExpectedCount() > 0)
        .allSatisfy(it -> assertThat(pools.answer(it.getName())).isEqualTo(it.getExpectedList()));
  }

  @Test
  void theCacheTimeCoversAnAliasEvenWithoutAHistory() {
    one.node()
        .zones()
        .setHistoryLimit(
            SetHistoryLimitRequest.newBuilder().setZone("example.").setContents(0).build());
    pools.up(SITE, SPARE);
    pools.enact(pooled(WEB, SITE, SPARE));
    pools.enact(alias("alias.example.", WEB));

    DrainSummary summary = settled(drainSite(false)).getSummary();

    assertThat(summary.getRemainingCount()).isZero();
    assertThat(summary.getLongestTtlSeconds()).isEqualTo(3600);
  }

  @Test
  void theCacheTimeCoversAnAddressThatWasRemovedByHandDuringTheDrain() {
    one.node().recordSets().putRecordSets(TestRequests.putMessage(WEB, SITE));
    long id = drainSite(false);

    one.node().recordSets().putRecordSets(TestRequests.putMessage(WEB, SPARE));

    assertThat(survey(id).getSummary().getLongestTtlSeconds()).isEqualTo(60);
  }

  @Test
  void aDrainIsPendingUntilTheLeaderHasRefreshedAllSlices() {
    pools.up(SITE, SPARE);
    pools.enact(
        IntStream.rangeClosed(0, AnswerIndex.SLICE)
            .mapToObj(i -> pooled("n" + i + ".example.", SITE, SPARE))
            .toArray(Command.Desired[]::new));
    one.replica()
        .fail(request ->
            request.command() instanceof Command.Refresh
                ? Optional.of(CompletableFuture.failedFuture(new NotLeaderException("deposed")))
                : Optional.empty());
    long id = drainSite(false);
    assertThat(survey(id).getSummary().getPendingCount()).isEqualTo(1001);
    assertThat(survey(id).getNames(0).getCause()).isEqualTo(DRAIN_CAUSE_WAITING_FOR_REFRESH);

    one.replica().fail(_ -> Optional.empty());

    assertThat(settled(id).getSummary().getRemainingCount()).isZero();
  }

  @Test
  void aDrainIsPendingUntilTheLastAliasHasFollowed() {
    int count = Refreshes.ALIASES_AT_ONCE + 50;
    pools.up(SITE, SPARE);
    pools.enact(pooled(WEB, SITE, SPARE));
    pools.enact(
        IntStream.range(0, count)
            .mapToObj(i -> alias("n" + i + ".example.", WEB))
            .toArray(Command.Desired[]::new));
    Command ofTarget = new Command.Refresh(List.of(DomainName.of(WEB)));
    one.replica()
        .fail(request ->
            request.command() instanceof Command.Refresh && !request.command().equals(ofTarget)
                ? Optional.of(CompletableFuture.failedFuture(new NotLeaderException("deposed")))
                : Optional.empty());

    long id = drainSite(false);
    one.replica().submit(Request.of(AnswerWriter.AUTHOR, ofTarget)).join();

    assertThat(survey(id).getSummary().getPendingCount()).isEqualTo(50);
    one.replica().fail(_ -> Optional.empty());
    assertThat(settled(id).getSummary().getRemainingCount()).isZero();
    assertThat(
            OverviewServiceGrpc.newBlockingStub(one.node().channel())
                .previewAction(
                    PreviewActionRequest.newBuilder()
                        .setAction(OperatorAction.newBuilder().setUndrain(undrain(id)))
                        .build())
                .getChangedCount())
        .isEqualTo(count + 1);
  }

  @Test
  void theCacheTimeCoversAFailOverThatTheHistoriesNoLongerHave() {
    String third = "203.0.113.3";
    pools.up(SITE, SPARE, third);
    pools.enact(pooled(WEB, SPARE, SITE));
    pools.enact(alias("alias.example.", WEB));
    pools.down(SPARE);
    pools.awaitAnswer(WEB, SITE);
    pools.up(SPARE);
    pools.awaitAnswer(WEB, SPARE);
    pools.enact(pooled(WEB, SPARE, third));
    pools.down(SPARE);
    pools.awaitAnswer(WEB, third);

    assertThat(preview(false).getSummary().getLongestTtlSeconds()).isEqualTo(3600);

    one.replica().skip(Duration.ofHours(2));
    assertThat(preview(false).getSummary().getConcernedCount()).isZero();
  }

  @Test
  void aNameOfAReleasedPlannerWaitsForThatPlannerAndAnEnactor() {
    var pool = PlannedPool.newBuilder().setType("A").setTtlSeconds(60);
    one.planner()
        .enactAll(
            sealOfReleasedPlanner(
                PlanSource.PLAN_SOURCE_FILES,
                address(WEB, SITE).toBuilder()
                    .addPools(pool.clone().addValues(SITE))
                    .addPools(pool.clone().addValues(SPARE))
                    .build()));
    assertThat(preview(false).getNames(0).getCause()).isEqualTo(DRAIN_CAUSE_NO_PLANNER);
    assertThat(pools.condition(WEB).getObstacle())
        .isEqualTo(ConditionObstacle.CONDITION_OBSTACLE_NO_DEFINITION);
    assertThat(pools.condition(WEB).getNextStep()).contains("upgraded planner");
    PlannerServiceGrpc.newBlockingStub(one.node().channel())
        .reportPlanner(
            ReportPlannerRequest.newBuilder()
                .setPlanner("planner-1")
                .addZones(ReportedZone.newBuilder().setName("example."))
                .build());
    assertThat(preview(false).getNames(0).getExpectedList()).containsExactly(SPARE);

    long id = drainSite(false);
    assertThat(survey(id).getNames(0).getCause()).isEqualTo(DRAIN_CAUSE_WAITING_FOR_PLANNER);
    long plan = sealOfReleasedPlanner(PlanSource.PLAN_SOURCE_HEALTH, address(WEB, SPARE));
    assertThat(survey(id).getNames(0).getCause()).isEqualTo(DRAIN_CAUSE_WAITING_FOR_ENACTOR);
    one.planner().enactAll(plan);
    assertThat(survey(id).getNamesList()).isEmpty();
  }

  private long sealOfReleasedPlanner(PlanSource source, PlannedEndpoint endpoint) {
    long plan =
        one.node()
            .plans()
            .openPlan(
                OpenPlanRequest.newBuilder().setSource(source).setPlanner("planner-1").build())
            .getGeneration();
    one.planner().seal(plan, endpoint);
    return plan;
  }
}
