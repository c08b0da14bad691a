package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static dev.holdfast.server.TestSource.files;
import static dev.holdfast.v1.DriftCause.DRIFT_CAUSE_FILES_BEHIND;
import static dev.holdfast.v1.DriftCause.DRIFT_CAUSE_FILES_CONTESTED;
import static dev.holdfast.v1.DriftCause.DRIFT_CAUSE_FILES_DIVERGED;
import static dev.holdfast.v1.DriftCause.DRIFT_CAUSE_FILES_NOT_COMPARABLE;
import static dev.holdfast.v1.DriftCause.DRIFT_CAUSE_FILES_NOT_LIVE;
import static dev.holdfast.v1.DriftCause.DRIFT_CAUSE_NOT_IN_FILES;
import static dev.holdfast.v1.DriftCause.DRIFT_CAUSE_RETIRING;
import static dev.holdfast.v1.DriftCause.DRIFT_CAUSE_WAITING_FOR_ENACTOR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.contract.Failure;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.guard.Retirement;
import dev.holdfast.mapping.HeadMessages;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.Rules;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.replica.OverloadedException;
import dev.holdfast.server.drift.CommitProgress;
import dev.holdfast.server.drift.HeadScan;
import dev.holdfast.server.drift.WaitingNames;
import dev.holdfast.server.reason.ReasonText;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.AcceptVersionsRequest;
import dev.holdfast.v1.AcceptedVersion;
import dev.holdfast.v1.CheckCommitRequest;
import dev.holdfast.v1.CheckCommitResponse;
import dev.holdfast.v1.CommitAncestry;
import dev.holdfast.v1.DrainRequest;
import dev.holdfast.v1.DrainServiceGrpc;
import dev.holdfast.v1.DriftCause;
import dev.holdfast.v1.DriftEntry;
import dev.holdfast.v1.DriftSummary;
import dev.holdfast.v1.ExplainRequest;
import dev.holdfast.v1.ExplainServiceGrpc;
import dev.holdfast.v1.FindSourceRequest;
import dev.holdfast.v1.ForgetSourceRequest;
import dev.holdfast.v1.GetOverviewRequest;
import dev.holdfast.v1.GitCommit;
import dev.holdfast.v1.HeadExtent;
import dev.holdfast.v1.HeadState;
import dev.holdfast.v1.ListDriftRequest;
import dev.holdfast.v1.ListDriftResponse;
import dev.holdfast.v1.ListHeadsRequest;
import dev.holdfast.v1.ListHeadsResponse;
import dev.holdfast.v1.ListSourceNamesRequest;
import dev.holdfast.v1.OverviewServiceGrpc;
import dev.holdfast.v1.PageRequest;
import dev.holdfast.v1.PlanServiceGrpc;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.PlannerClone;
import dev.holdfast.v1.PlannerServiceGrpc;
import dev.holdfast.v1.ReportPlannerRequest;
import dev.holdfast.v1.ReportedZone;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.SampledFiles;
import dev.holdfast.v1.SealPlanRequest;
import dev.holdfast.v1.SourceHead;
import dev.holdfast.v1.StageRecordSetsRequest;
import dev.holdfast.v1.VersionOffer;
import dev.holdfast.v1.ZoneVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: people see each head, each planner that cannot follow it and each name that has left it,
/// as far as their roles allow, and a commit counts as live no sooner than it is.
@Tag("thorough")
class SourcesTest {
  private static final String ZONE = "example.";
  private static final String OTHER = "other.";
  private static final List<String> NAMES =
      Stream.of("a", "b", "c", "d").map(it -> it + ".example.").toList();

  @RegisterExtension private final OneNode one = new OneNode();

  private TestSource dns;

  @BeforeEach
  void importZones() {
    one.planner()
        .importZone(
            NAMES.stream().map(it -> address(it, "192.0.2.1")).toArray(PlannedEndpoint[]::new));
    new Planner(one.node(), OTHER).importZone();
    dns = source("dns");
  }

  @Test
  void namesEachPlannerThatCannotFollowTheHead() {
    Stream.of("p1", "p2", "p3", "p4", "p5", "p6").forEach(it -> dns.report(it, ZONE));
    dns.offer("p1", "abc", files(ZONE, 3));
    dns.offer("p2", "a", files(ZONE, 1));
    dns.offer("p3", "ad", files(ZONE, 4).setAncestry(CommitAncestry.COMMIT_ANCESTRY_APART));
    dns.offer("p4", "", files(ZONE, 5));
    dns.offer("p5", "a", files(ZONE, 1).setHadHead(true));
    dns.offer("p6", "ab", files(ZONE, 3));

    assertThat(entries())
        .extracting(DriftEntry::getPlanner, DriftEntry::getCause)
        .containsExactly(
            tuple("p2", DRIFT_CAUSE_FILES_BEHIND),
            tuple("p3", DRIFT_CAUSE_FILES_DIVERGED),
            tuple("p4", DRIFT_CAUSE_FILES_NOT_COMPARABLE),
            tuple("p5", DRIFT_CAUSE_FILES_CONTESTED));
    assertThat(entries().getFirst().getDetail())
        .isEqualTo(
            "The planner has commit aaaaaaaa by Ada: Move the shop; source dns is at commit cccccccc by Ada: Move the shop");
    assertThat(one.node().currentMetrics())
        .contains("holdfast_drift_names{cause=\"files-diverged\"} 1.0");
    assertThat(overview())
        .contains("Drift at 1 zone: files are behind", "This concerns p2.")
        .doesNotContain("JoinSource");
    assertThat(drift(ListDriftRequest.newBuilder().setZone(OTHER)).getEntriesList()).isEmpty();

    pass(3);
    dns.report("p1", ZONE);
    dns.report("p5", ZONE);
    dns.offer("p5", "a", files(ZONE, 1).setHadHead(true));
    assertThat(entries())
        .singleElement()
        .extracting(DriftEntry::getDetail)
        .asString()
        .contains("outvoted");
  }

  @Test
  void saysWhyAVersionIsNotOfTheProductionBranch() {
    Stream.of("p1", "p2", "p3")
        .forEach(it -> dns.report(it, PlannerClone.newBuilder().setBranch("main"), ZONE));
    dns.offerOn("main", "p1", "a", files(ZONE, 1));
    dns.offerOn("idea", "p2", "ab", files(ZONE, 2), files(OTHER, 2));
    dns.offerOn("main", "p3", "a", files(ZONE, 3).setEdited(true).setHadHead(true));

    String stray =
        "The planner has commit bbbbbbbb on idea by Ada: Move the shop; source dns is at commit aaaaaaaa on main by Ada: Move the shop; the planner's commit is not on the production branch main";
    assertThat(entries())
        .allMatch(it -> it.getCause() == DRIFT_CAUSE_FILES_CONTESTED)
        .allMatch(it -> it.getNextStep().contains("back to the production branch"))
        .extracting(DriftEntry::getName, DriftEntry::getDetail)
        .containsExactly(
            tuple(ZONE, stray),
            tuple(
                ZONE,
                "The planner has commit aaaaaaaa on main (edited) by Ada: Move the shop; source dns is at commit aaaaaaaa on main by Ada: Move the shop; the files are edited in the planner's clone"),
            tuple(OTHER, stray));
    assertThat(dns.stub().listHeads(ListHeadsRequest.getDefaultInstance()).getHeadsList())
        .extracting(SourceHead::getZone, SourceHead::hasVersion, it -> it.getBranch().getName())
        .containsExactly(tuple(ZONE, true, "main"), tuple(OTHER, false, "main"));

    pass(2);
    assertThat(dns.stub().listHeads(ListHeadsRequest.getDefaultInstance()).getHeadsList())
        .extracting(SourceHead::getZone)
        .containsExactly(ZONE);
  }

  @Test
  void anOutdatedCommitIsShownBesideTheLaterHeadOfAnotherZone() {
    dns.offer("p1", "a", files(ZONE, 1));
    dns.offer("p1", "abc", files(OTHER, 3));
    dns.offer("p2", "ab", files(ZONE, 2));

    assertThat(entries())
        .extracting(DriftEntry::getCause, DriftEntry::getDetail)
        .containsExactly(
            tuple(
                DRIFT_CAUSE_FILES_BEHIND,
                "The planner has commit bbbbbbbb by Ada: Move the shop; source dns is at commit cccccccc by Ada: Move the shop"));
  }

  @Test
  void showsACloneThatHasNotMovedToAFetchedCommit() {
    PlannerClone.Builder clone =
        PlannerClone.newBuilder()
            .setFetchedCommit(GitCommit.newBuilder().setId(TestSource.id('b')))
            .setFetchedSince(TimeMessages.message(one.replica().clock().now()));
    dns.report("p1", clone, ZONE);
    assertThat(overview()).doesNotContain("fetched commit");

    pass(2);
    dns.report("p1", clone, ZONE);
    assertThat(overview()).contains("The clone of planner p1 has not moved to a fetched commit");
    assertThat(one.node().currentMetrics())
        .containsPattern("holdfast_planner_clone_lag_seconds\\{planner=\"p1[^}]*} [1-9]\\d\\d\\.0");
  }

  @Test
  void aLatePlannerWithTheSameRecordsIsListedWhileTheZoneNeedsARepair() {
    long plan = dns.plan(dns.version("p1", "ab", files(ZONE, 1)), "a.example.", "192.0.2.2");
    dns.report("p2", ZONE);
    dns.offer("p2", "a", files(ZONE, 1));
    change(new Command.AbandonPlan(plan));

    assertThat(causes()).containsExactly(DRIFT_CAUSE_FILES_BEHIND);
  }

  @Test
  void listsDifferentErrorsOfTwoPlannersInOneZone() {
    report("p1", "no repository", true);
    report("p2", "no such type", true);

    assertThat(entries()).extracting(DriftEntry::getPlanner).containsExactly("p1", "p2");
    assertThat(overview()).contains("Drift at 1 zone: error in a file");
  }

  @Test
  void aMarkedNameIsListedUntilTheLeaderRetiresIt() {
    dns.offer("", "a", files(ZONE, 1).addAllAdded(NAMES));
    long plan =
        dns.plan(
            dns.version("", "ab", files(ZONE, 2).addLeft("a.example.")), "b.example.", "192.0.2.2");
    assertThat(causes()).containsExactly(DRIFT_CAUSE_NOT_IN_FILES, DRIFT_CAUSE_WAITING_FOR_ENACTOR);

    allowRetiring();
    assertThat(causes()).containsExactly(DRIFT_CAUSE_RETIRING, DRIFT_CAUSE_WAITING_FOR_ENACTOR);
    assertThat(explanation("a.example."))
        .contains("has left the plan files", "next: " + entries().getFirst().getNextStep())
        .doesNotContain("records delete");

    one.planner().enactAll(plan);
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> {
          pass(10);
          return entries().isEmpty();
        });
    var last = state().zones().at(DomainName.of("a.example."));
    assertThat(last.contents().isEmpty()).isTrue();
    assertThat(last.endpoint().orElseThrow().live().change().reason())
        .contains("commit bbbbbbbb by Ada");
  }

  /// Format 7 has neither sources nor rejected values.
  @Test
  void aRollBackOfRelease030IsARollBackInEveryView() {
    Rules newest = state().rules();
    one.replica().continueFrom(state().with(Rules.of(7)));
    enactAsOldPlanner("a.example.", 2);
    change(
        new Command.RollBack(
            new Command.Selection.LiveFrom(enactAsOldPlanner("a.example.", 3)),
            new Command.Destination.Previous(),
            List.of(),
            false,
            Optional.empty()));
    one.replica().continueFrom(state().with(newest));
    var report =
        ReportPlannerRequest.newBuilder()
            .setPlanner("p1")
            .setKnowsSources(true)
            .addZones(ReportedZone.newBuilder().setName(ZONE));
    report
        .addDriftsBuilder()
        .setName("a.example.")
        .setCause(DriftCause.DRIFT_CAUSE_CHANGED_BY_HAND);
    PlannerServiceGrpc.newBlockingStub(one.node().channel()).reportPlanner(report.build());
    assertThat(causes()).containsExactly(DriftCause.DRIFT_CAUSE_CHANGED_BY_HAND);

    dns.offer("p1", "a", files(ZONE, 1).addAllAdded(NAMES));

    assertThat(heads(dns))
        .extracting(SourceHead::getState)
        .containsExactly(HeadState.HEAD_STATE_ROLLED_BACK);
    assertThat(entries())
        .extracting(DriftEntry::getName, DriftEntry::getCause, DriftEntry::getDetail)
        .containsExactly(
            tuple(
                "a.example.",
                DriftCause.DRIFT_CAUSE_ROLLED_BACK,
                "The name differs from its files after a rollback by tester"));
    assertThat(ReasonText.why(heads(dns).getFirst().getState()))
        .as("the words of source list contain those of drift")
        .contains(ReasonText.why(entries().getFirst().getCause()));
    String giveBack = "holdfast records give-back a.example.";
    assertThat(explanation("a.example."))
        .contains(
            "!rejected: The plan file has A 192.0.2.3 (TTL 60), but a.example. was rolled back by tester at T.",
            giveBack)
        .doesNotContain("manually");
    assertThat(overview())
        .contains("A rollback holds back the plan files at 1 name", giveBack)
        .doesNotContain("manually");

    change(new Command.GiveBack(List.of(DomainName.of("a.example."))));
    assertThat(heads(dns))
        .extracting(SourceHead::getState)
        .doesNotContain(HeadState.HEAD_STATE_ROLLED_BACK);
    assertThat(causes()).doesNotContain(DriftCause.DRIFT_CAUSE_ROLLED_BACK);
    assertThat(explanation("a.example.") + overview())
        .doesNotContain("was rolled back", "rollback holds");
  }

  private long enactAsOldPlanner(String name, int host) {
    long now = state().revision();
    change(
        new Command.OpenPlan(
            Optional.of(
                new PlanOrigin(
                    PlanOrigin.Source.FILES, "old", new FilesVersion(now, now), true, true))));
    long plan = state().lastGeneration();
    var staged =
        one.planner()
            .stage(
                StageRecordSetsRequest.newBuilder()
                    .setGeneration(plan)
                    .addEndpoints(address(name, "192.0.2." + host))
                    .build());
    PlanServiceGrpc.newBlockingStub(one.node().channel())
        .sealPlan(
            SealPlanRequest.newBuilder()
                .setGeneration(plan)
                .setDigest(staged.getStagedDigest())
                .setEndpointCount(1)
                .setRecordSetCount(1)
                .build());
    one.planner().enactAll(plan);
    return plan;
  }

  @Test
  void theLastReportOfASilentPlannerCountsInDriftAndExplanationsUntilAnotherReports() {
    report("p1", "line 3 is wrong", true);
    pass(10);

    assertThat(entries()).singleElement().matches(DriftEntry::getPlannerSilent);
    assertThat(explanation("a.example."))
        .contains("when it last reported (error in a file): line 3 is wrong");

    report("p2", "", true);
    assertThat(entries()).isEmpty();
    assertThat(explanation("a.example.")).doesNotContain("line 3");
  }

  @Test
  void aClockThatJumpsAheadEndsNoDrainAndRetiresNoName() {
    allowRetiring();
    dns.offer("", "a", files(ZONE, 1).addAllAdded(NAMES));
    dns.offer("", "ab", files(ZONE, 2).addLeft("a.example."));
    Command retire = new Command.Retire("dns", DomainName.of(ZONE));
    change(retire);
    DrainServiceGrpc.newBlockingStub(one.node().channel())
        .drain(
            DrainRequest.newBuilder()
                .setHeader(RequestHeader.newBuilder().setReason("repair"))
                .addNetworks("192.0.2.9")
                .setValidFor(TimeMessages.message(Duration.ofMinutes(10)))
                .build());

    one.replica().setClockAhead(Duration.ofDays(365));
    change(retire);

    assertThat(causes()).containsExactly(DRIFT_CAUSE_RETIRING);
    assertThat(state().drains().inForce(state().clock())).hasSize(1);
    assertThat(overview()).contains("its clock has jumped");
    assertThat(one.node().currentMetrics())
        .containsPattern("holdfast_clock_jump_seconds 3\\.15\\d*E7");

    pass(11);
    change(retire);

    assertThat(causes()).isEmpty();
    assertThat(state().drains().inForce(state().clock())).isEmpty();
  }

  @Test
  void onlyTheLeaderRetiresAndItTriesAgainAfterALostProposal() {
    AtomicInteger proposals = new AtomicInteger();
    allowRetiring();
    dns.offer("", "a", files(ZONE, 1).addAllAdded(NAMES));
    Command mark =
        new Command.OfferVersions(
            HeadMessages.offer(
                dns.version("", "ab", files(ZONE, 2).addLeft("a.example.")).build(), "tester"));
    one.replica()
        .fail(request ->
            request.command() instanceof Command.Retire && proposals.incrementAndGet() == 1
                ? Optional.of(
                    CompletableFuture.failedFuture(new OverloadedException("the queue is full")))
                : Optional.empty());
    one.replica().follow("elsewhere");
    change(mark);
    await()
        .during(Duration.ofSeconds(1))
        .atMost(Duration.ofMinutes(1))
        .until(() -> proposals.get() == 0);

    one.replica().lead();
    // The second proposal starts the delay, during which the log must stay quiet.
    await()
        .during(Duration.ofSeconds(1))
        .atMost(TestTimeouts.WAIT)
        .until(() -> proposals.get() == 2);
  }

  @Test
  void countsTheMarksThatItDoesNotList() {
    List<String> many = IntStream.range(0, 1_000).mapToObj("n%d.example."::formatted).toList();
    one.planner()
        .enactAll(
            one.planner()
                .seal(
                    many.stream()
                        .map(it -> address(it, "192.0.2.1"))
                        .toArray(PlannedEndpoint[]::new)));
    for (List<String> names : List.of(many, NAMES)) {
      dns.offer("", "a", files(ZONE, 1).addAllAdded(names));
      dns.offer("", "a", files(ZONE, 1).addAllLeft(names));
    }

    DriftSummary summary = drift(ListDriftRequest.newBuilder()).getSummary();
    assertThat(summary.getCauses(0).getCount()).isEqualTo(1_000);
    assertThat(summary.getUnlistedCount()).isEqualTo(4);
  }

  @Test
  void aPersonsPlanThatKeepsAHeadFromBeingLiveIsListedAfterAMinute() {
    dns.offer("", "a", files(ZONE, 1).addAllAdded(NAMES));
    pass(60);
    long plan = one.planner().seal(address("a.example.", "192.0.2.2"));
    assertThat(causes()).isEmpty();

    pass(2);
    assertThat(entries())
        .extracting(DriftEntry::getCause, DriftEntry::getGeneration)
        .containsExactly(tuple(DRIFT_CAUSE_FILES_NOT_LIVE, plan));
  }

  @Test
  void submittedFilesDriftIfTheirPlanWaitsOrIsAbandoned() {
    long plan = dns.plan(dns.version("", "a", files(ZONE, 1)), "a.example.", "192.0.2.2");
    assertThat(causes()).containsExactly(DRIFT_CAUSE_WAITING_FOR_ENACTOR);

    change(new Command.AbandonPlan(plan));
    assertThat(entries())
        .singleElement()
        .extracting(DriftEntry::getDetail)
        .asString()
        .startsWith("not fully planned; source dns is at commit aaaaaaaa");
  }

  @Test
  void aPlannerGetsAMinuteToProposeAnOldHeadAgain() {
    long plan = dns.plan(dns.version("p1", "a", files(ZONE, 1)), "a.example.", "192.0.2.2");
    pass(60);
    dns.report("p1", ZONE);
    assertThat(causes()).containsExactly(DRIFT_CAUSE_WAITING_FOR_ENACTOR);

    change(new Command.AbandonPlan(plan));
    assertThat(causes()).isEmpty();

    pass(2);
    dns.report("p1", ZONE);
    assertThat(causes()).containsExactly(DRIFT_CAUSE_FILES_NOT_LIVE);
  }

  @Test
  void onlyAPlannerOfAnEarlierReleaseLeavesItsZonesUnprotected() {
    report("new", "all files are broken", true);
    assertThat(overview()).doesNotContain("not protected");

    report("old", "", false);
    assertThat(overview()).contains("1 zone is not protected", "their files: old.");
    assertThat(one.node().currentMetrics())
        .containsPattern("earlier_release.*old.* 1.0")
        .containsPattern("earlier_release.*new.* 0.0");

    dns.offer("old", "a", files(ZONE, 1));
    assertThat(overview()).doesNotContain("not protected");

    pass(1);
    report("old", "", false);
    assertThat(overview()).as("after a return to the earlier release").contains("not protected");
  }

  @Test
  void anOlderFormatStoresNoFlagAndBlamesNoPlanner() {
    one.replica().continueFrom(state().with(Rules.of(7)));
    report("new", "", true);

    assertThat(state().planners().byKey().values())
        .singleElement()
        .matches(it -> !it.summary().knowsSources());
    assertThat(overview()).contains("not protected", "Upgrade all nodes");
    assertThat(drift(ListDriftRequest.newBuilder()).getPlanners(0).getEarlierRelease()).isFalse();
    assertThat(heads(dns)).isEmpty();
  }

  @Test
  void aCommitIsLiveOnceItOrALaterOneIsLiveInAllZones() {
    dns.offer("", "a", files(ZONE, 1), files(OTHER, 1));
    assertThat(check("bbbbbbb").getLive()).isFalse();

    long plan = dns.plan(dns.version("", "abc", files(ZONE, 2)), "a.example.", "192.0.2.2");
    assertThat(pending("bbbbbbb")).containsExactly(ZONE, OTHER);
    one.planner().enactAll(plan);
    assertThat(pending("bbbbbbb")).containsExactly(OTHER);
    assertThat(dns.stub().checkCommit(request("bbbbbbb").setZone(ZONE).build()).getLive()).isTrue();

    dns.offer("", "a", files(OTHER, 1).setExtent(HeadExtent.HEAD_EXTENT_NO_FILES));
    assertThat(List.of("BBBBBBB", TestSource.id('c'))).allMatch(it -> check(it).getLive());
    assertThat(check("fffffff").getLive()).isFalse();
    assertThat(
            dns.stub()
                .checkCommit(request("fffffff").addLaterCommits(TestSource.id('c')).build())
                .getLive())
        .isTrue();
  }

  @Test
  void aReportedZoneWithoutAVersionHoldsTheCommitUp() {
    dns.offer("p1", "a", files(ZONE, 1));
    dns.report("p1", ZONE, OTHER);
    assertThat(pending("aaaaaaa")).containsExactly(OTHER);

    dns.offer("p1", "a", files(OTHER, 1));
    dns.offer("p1", "a", files(OTHER, 1).setExtent(HeadExtent.HEAD_EXTENT_NO_FILES));
    dns.report("p1", ZONE);
    pass(1);
    assertThat(check("aaaaaaa").getLive()).isTrue();

    dns.report("p1", ZONE, OTHER);
    assertThat(pending("aaaaaaa")).containsExactly(OTHER);
  }

  @Test
  void aPlannerGetsTimeToReportTheZonesOfItsCommit() {
    dns.offer("p1", "a", files(ZONE, 1));
    assertThat(List.of(30, 60)).map(this::isLiveAfter).containsExactly(false, true);

    dns.report("p1", ZONE);
    assertThat(isLiveAfter(2)).isTrue();
  }

  private boolean isLiveAfter(int seconds) {
    return new CommitProgress(
            HeadScan.of(
                new WaitingNames(),
                state(),
                state().clock().plusSeconds(seconds),
                Optional.empty()),
            request("aaaaaaa").build(),
            "")
        .response()
        .getLive();
  }

  @Test
  void waitsForAllSourcesOfOneRepository() {
    source("shop").offer("", "a", files(OTHER, 1));
    source("apart").offer("", "f", files(ZONE, 1));
    dns.offer("", "ab", files(ZONE, 1));

    assertThat(pending("bbbbbbb")).containsExactly(OTHER);
    assertThat(dns.stub().checkCommit(request("bbbbbbb").setSource("dns").build()).getLive())
        .isTrue();
  }

  @Test
  void aNumberNeedsItsSourceIfItCouldMeanSomethingElse() {
    dns.offer("", "#20260101", files(ZONE, 1));
    assertThat(List.of("7", "20260101", "20260102"))
        .map(it -> check(it).getLive())
        .containsExactly(true, true, false);

    source("shop").offer("", "a", files(OTHER, 1));
    assertThat(check("7").getLive()).isTrue();
    assertThat(invalidField(() -> check("1111111"))).isEqualTo("source");
  }

  @Test
  void listsHeadsZonesWithoutOneAndSourcesWithoutZonesInPages() {
    dns.offer("p1", "a", files(ZONE, 1));
    dns.report("p1", ZONE, OTHER);
    source("bare").report("p2");

    assertThat(heads(dns))
        .extracting(SourceHead::getSource, SourceHead::getZone, SourceHead::getState)
        .containsExactly(
            tuple("bare", "", HeadState.HEAD_STATE_NO_FILES),
            tuple("dns", ZONE, HeadState.HEAD_STATE_LIVE),
            tuple("dns", OTHER, HeadState.HEAD_STATE_NOT_OFFERED));
    Failures.of(
        Failure.NotFound.class,
        () -> dns.stub().listHeads(ListHeadsRequest.newBuilder().setZone("exmaple.").build()));
  }

  @Test
  void aTeamNeitherSeesNorMovesTheHeadsOfOthers() {
    dns.offer("", "a", files(ZONE, 1).addAdded("a.example."), files(OTHER, 1));
    dns.offer("", "ab", files(ZONE, 2));
    source("merger").offer("", "f", files(ZONE, 1).addAdded("b.example."));
    change(new Command.GrantRole(new Grant(new Principal("tester"), Role.ADMIN, Scope.STORE)));
    change(
        new Command.GrantRole(
            new Grant(
                new Principal("team"),
                Role.OPERATOR,
                new Scope.Suffix(DomainName.of("a.example.")))));
    change(new Command.EnableAccess());
    VersionOffer.Builder foreign = source("merger").version("", "fe", files(ZONE, 2));

    try (RunningNode.Connection connection = one.node().connectAs("team")) {
      TestSource team = new TestSource(connection.channel(), "merger");
      assertThat(heads(team))
          .extracting(SourceHead::getSource, SourceHead::getZone)
          .containsExactly(tuple("dns", ZONE));
      CheckCommitResponse progress = team.stub().checkCommit(request("bbbbbbb").build());
      assertThat(progress.getPendingCount()).isOne();
      assertThat(progress.toString()).doesNotContain(OTHER, "merger", "ffff");
      assertThat(
              team.stub()
                  .listSourceNames(
                      ListSourceNamesRequest.newBuilder().setSource("merger").setZone(ZONE).build())
                  .getNamesList())
          .isEmpty();
      assertThat(
              team.stub()
                  .findSource(
                      FindSourceRequest.newBuilder()
                          .setFiles(
                              SampledFiles.newBuilder().addNames("b.example.").setNameCount(1))
                          .build())
                  .getSource())
          .isEmpty();
      Refused.of(one, () -> team.report("p1", ZONE)).by("other-source");
      Refused.of(one, () -> team.offer(foreign)).by("other-source");
      Failures.of(
          Failure.NotPermitted.class,
          () ->
              team.stub()
                  .forgetSource(
                      ForgetSourceRequest.newBuilder().setSource("merger").setZone(ZONE).build()));
    }
  }

  @Test
  void badInputNamesItsField() {
    assertThat(invalidField(() -> source("a b").report("p1"))).isEqualTo("source");
    assertThat(invalidField(() -> dns.offer("", "x", files(ZONE, 1)))).isEqualTo("offer.checkout");
    assertThat(invalidField(() -> dns.offer("", "#-1", files(ZONE, 1))))
        .isEqualTo("offer.checkout.number");
    assertThat(invalidField(() -> dns.offer("", "a", files(ZONE, 1), files(ZONE, 2))))
        .isEqualTo("offer");
    assertThat(invalidField(() -> dns.offer("", "a", files(ZONE, 1).addLeft("a..b"))))
        .isEqualTo("offer.zones[0].left[0]");
    assertThat(invalidField(() -> check("abc"))).isEqualTo("commit");
    assertThat(
            invalidField(() ->
                dns.stub()
                    .acceptVersions(
                        AcceptVersionsRequest.newBuilder()
                            .setSource("dns")
                            .addVersions(AcceptedVersion.newBuilder().setZone(ZONE))
                            .build())))
        .isEqualTo("versions[0].version");

    dns.offer(dns.version("", "a", files(ZONE, 1)).addAncestors("aaaaaaa000000000"));
    assertThat(invalidField(() -> check("aaaaaaa"))).isEqualTo("commit");
  }

  @Test
  void aFollowerPassesTheChangesOfASourceToItsLeader() {
    TestSource source = new TestSource(TestCluster.sharedThree().follower().channel(), "forwarded");
    source.offer("p1", "a", files("forwarded.", 1));
    source
        .stub()
        .acceptVersions(
            AcceptVersionsRequest.newBuilder()
                .setSource("forwarded")
                .addVersions(
                    AcceptedVersion.newBuilder()
                        .setZone("forwarded.")
                        .setVersion(ZoneVersion.newBuilder().setDigest(7)))
                .build());

    SourceHead head =
        source
            .stub()
            .listHeads(ListHeadsRequest.newBuilder().setSource("forwarded").build())
            .getHeads(0);
    assertThat(head.getNextVersion().getDigest()).isEqualTo(7);
    assertThat(head.getCopies(0).getCaller()).isEqualTo("tester");
    assertThat(
            source
                .stub()
                .forgetSource(ForgetSourceRequest.newBuilder().setSource("forwarded").build())
                .getZoneCount())
        .isOne();
  }

  private static String invalidField(Runnable call) {
    return Failures.of(Failure.InvalidInput.class, call::run).field();
  }

  private TestSource source(String name) {
    return new TestSource(one.node().channel(), name);
  }

  private State state() {
    return one.replica().applied().state();
  }

  private void change(Command command) {
    assertThat(
            one.replica().submit(Request.of("tester", command)).join().reply().outcome().refusals())
        .isEmpty();
  }

  /// The refused command moves the state's clock.
  private void pass(int minutes) {
    one.replica().skip(Duration.ofMinutes(minutes));
    one.replica().submit(Request.of("tester", new Command.ForgetPlanner("nobody"))).join();
  }

  private void allowRetiring() {
    change(
        new Command.SetRetirement(
            DomainName.of(ZONE),
            Optional.of(new Retirement.Terms(Duration.ofMinutes(10), 5, Duration.ofDays(1)))));
  }

  /// The report of a planner that has not joined a source.
  private void report(String planner, String problem, boolean knowsSources) {
    PlannerServiceGrpc.newBlockingStub(one.node().channel())
        .reportPlanner(
            ReportPlannerRequest.newBuilder()
                .setPlanner(planner)
                .setKnowsSources(knowsSources)
                .addZones(ReportedZone.newBuilder().setName(ZONE).setProblem(problem))
                .build());
  }

  private String explanation(String name) {
    return ExplainTest.text(
        ExplainServiceGrpc.newBlockingStub(one.node().channel())
            .explain(ExplainRequest.newBuilder().setName(name).build()));
  }

  private String overview() {
    return OverviewServiceGrpc.newBlockingStub(one.node().channel())
        .getOverview(GetOverviewRequest.getDefaultInstance())
        .toString();
  }

  private static CheckCommitRequest.Builder request(String commit) {
    return CheckCommitRequest.newBuilder().setCommit(commit);
  }

  private CheckCommitResponse check(String commit) {
    return dns.stub().checkCommit(request(commit).build());
  }

  private List<String> pending(String commit) {
    CheckCommitResponse response = check(commit);
    assertThat(response.getLive()).isFalse();
    return response.getPendingZonesList().stream().map(it -> it.getHead().getZone()).toList();
  }

  private ListDriftResponse drift(ListDriftRequest.Builder request) {
    return PlannerServiceGrpc.newBlockingStub(one.node().channel()).listDrift(request.build());
  }

  private List<DriftCause> causes() {
    return entries().stream().map(DriftEntry::getCause).toList();
  }

  private List<DriftEntry> entries() {
    return oneByOne(
        page -> drift(ListDriftRequest.newBuilder().setPage(page)),
        ListDriftResponse::getEntriesList,
        ListDriftResponse::getNextPageToken);
  }

  private static List<SourceHead> heads(TestSource caller) {
    return oneByOne(
        page -> caller.stub().listHeads(ListHeadsRequest.newBuilder().setPage(page).build()),
        ListHeadsResponse::getHeadsList,
        ListHeadsResponse::getNextPageToken);
  }

  private static <P, T> List<T> oneByOne(
      Function<PageRequest, P> read, Function<P, List<T>> items, Function<P, String> next) {
    List<T> all = new ArrayList<>();
    String token = "";
    do {
      P page = read.apply(PageRequest.newBuilder().setPageSize(1).setPageToken(token).build());
      all.addAll(items.apply(page));
      token = next.apply(page);
    } while (!token.isEmpty());
    return all;
  }
}
