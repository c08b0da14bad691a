package dev.holdfast.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.backend.Ballot;
import dev.holdfast.backend.CheckResult;
import dev.holdfast.backend.PlannerReport;
import dev.holdfast.backend.Reporter;
import dev.holdfast.backend.ReporterSession;
import dev.holdfast.backend.Vote;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.protocol.state.Backend;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.verdicts.ReporterRoles;
import dev.holdfast.protocol.verdicts.Voting;
import dev.holdfast.record.DomainName;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Goal: the store keeps a vote and its planner for as long as they are needed, and within a limit.
class VotersTest {

  private final StoreFixture store = new StoreFixture();

  @Test
  void aPlannerLosesItsVoteOnACheckThatItsReportLacks() {
    report("a", "team", "web", "mail");
    report("b", "team", "web", "mail");
    report("a", "team", "web");

    assertThat(votersOf("web")).containsExactly("a", "b");
    assertThat(votersOf("mail")).containsExactly("b");
  }

  @Test
  void aResultCountsOnlyIfItIsThePlannersVote() {
    report("a", "team", "web");

    assertThat(counts("a", "")).isTrue();
    assertThat(counts("a", "timeout")).isFalse();
    assertThat(counts("b", "")).isFalse();
  }

  @Test
  void aSilentPlannerIsForgottenWithItsLastCheck() {
    report("a", "team", "web");
    report("b", "team", "mail");
    store.pass(Duration.ofMinutes(5));
    report("c", "team", "shop");

    store.restore(Voting.forgetting(store.state(), List.of("web", "shop")));

    assertThat(store.state().verdicts().byCheck()).containsOnlyKeys("mail", "shop");
    assertThat(voters()).containsExactly("b", "c");
  }

  @Test
  void beyondTheLimitTheCallerWithMostPlannersLosesItsLongestSilentOne() {
    report("quiet", "other", "mail");
    report("z", "team", "web");
    for (int count = 2; count < Voting.MAX_REPORTERS; count++) {
      store.pass(Duration.ofMinutes(5));
      report("p" + count, "team", "check " + count);
    }
    assertThat(voters()).contains("z");

    report("newest", "team", "shop");

    assertThat(voters()).hasSize((int) Voting.MAX_REPORTERS).doesNotContain("z");
    assertThat(votersOf("web")).isEmpty();
    assertThat(votersOf("mail")).containsExactly("quiet");
    assertThat(votersOf("shop")).containsExactly("newest");
  }

  @Test
  void aPlannerIsLostOnlyIfItsSilenceCostsItAVote() {
    report("peer", "team", "web");
    report("gone", "team", "web");
    report("alone", "team", "mail");

    renew("peer", 5);

    assertThat(votersOf("web")).containsExactly("peer");
    assertThat(votersOf("mail")).containsExactly("alone");
    assertThat(voters())
        .filteredOn(
            it -> store.state().verdicts().voters().get(new Reporter(it, "team").key()).isLost())
        .containsExactly("gone");
  }

  @Test
  void aRestartedPlannerLosesOnlyItsOwnUnconfirmedVotes() {
    report("a", "team", "web", "mail");
    report("b", "team", "mail");
    store.pass(Duration.ofMinutes(5));
    report("a", "team", "web");

    renew("a", 5);

    assertThat(votersOf("mail")).containsExactly("b");
  }

  @Test
  void aReportCountsTheVerdictsThatItsMissingVotesTurn() {
    send("a", "team", up("web"), up("mail"), up("shop"));
    send("b", "team", down("web"), up("mail"));

    assertThat(send("a", "team", up("shop"))).isEqualTo(new Outcome.BackendsReported(1));
  }

  @Test
  void aPlannerWithoutResultsIsNoVoter() {
    report("idle", "team");

    assertThat(voters()).isEmpty();
  }

  @Test
  void onlyARestartedPlannerHasUnconfirmedVotesAndOnlyForAMinute() {
    report("a", "team", "web");
    assertThat(voter("a", "team").unconfirmedFor()).isEmpty();

    store.pass(Duration.ofMinutes(5));
    report("a", "team", "web");
    assertThat(voter("a", "team").unconfirmedFor()).contains(Duration.ZERO);

    renew("a", 4);
    assertThat(voter("a", "team").unconfirmedFor()).isEmpty();
  }

  @Test
  void anInheritedVoteEndsUnlessItsPlannerConfirmsIt() {
    String check = "TCP 192.0.2.1 port 80";
    String edited = check + ", rise 2, fall 3";
    report("a", "team", check);
    report("b", "team", edited);
    assertThat(votersOf(edited)).containsExactly("a", "b");

    renew("a", 4);

    assertThat(votersOf(edited)).containsExactly("b");
  }

  @Test
  void aCheckInheritsVotesOnlyOnce() {
    String check = "TCP 192.0.2.1 port 80";
    String edited = check + ", rise 2, fall 3";
    report("a", "team", check);
    report("b", "team", edited);
    report("c", "team", edited);

    assertThat(votersOf(edited)).containsExactly("a", "b", "c");
  }

  @Test
  void aSilentPlannerAlsoLosesTheChecksThatItsPeerBeginsLater() {
    report("peer", "team", "web");
    report("gone", "team", "mail", "shop");
    renew("peer", 5);

    report("peer", "team", "web", "mail", "shop");

    assertThat(votersOf("mail")).containsExactly("peer");
    assertThat(voter("gone", "team").liveness().lostCheck()).contains("mail");
  }

  @Test
  void aLostPlannerIsReplacedOnlyInItsOwnBallot() {
    plan("team", "example.");
    plan("other", "other.");
    loseAPlanner();

    report("stranger", "other", "web");

    assertThat(voter("gone", "team").isLost()).isTrue();
  }

  @Test
  void anyNewPlannerReplacesALostOneWhoseCheckIsForgotten() {
    loseAPlanner();
    report("peer", "team", "mail");
    forget("web");
    assertThat(voter("gone", "team").isLost()).isTrue();

    report("new", "team", "shop");

    assertThat(voter("gone", "team").isLost()).isFalse();
  }

  @Test
  void aDismissedPlannerIsForgottenWhenItLosesItsLastVote() {
    report("peer", "team", "web");
    report("gone", "team", "web");
    store.restore(Voting.dismissing(store.state(), new Reporter("gone", "team").key()));

    renew("peer", 5);

    assertThat(voters()).containsExactly("peer");
  }

  @Test
  void aSilentPlannerStaysWhileItIsTheLastOfACallerInABallot() {
    report("peer", "team", "web");
    report("last", "other", "web");
    report("needless", "third", "mail");
    store.restore(Voting.dismissing(store.state(), new Reporter("last", "other").key()));
    renew("peer", 5);

    forget("mail");

    assertThat(votersOf("web")).containsExactly("peer");
    assertThat(voters()).containsExactly("last", "peer");
  }

  @Test
  void aSilentPlannerStaysWhileTheDriftListsIt() {
    report("listed", "team", "web");
    store.apply(
        new Command.ReportPlanner(
            new Reporter("listed", "team").key(),
            new PlannerStatus.Summary("", 0, 0),
            false,
            List.of(),
            List.of(),
            List.of(),
            List.of()));
    store.pass(Duration.ofMinutes(5));
    report("peer", "team", "mail");

    forget("web");

    assertThat(voters()).containsExactly("listed", "peer");
  }

  @Test
  void aPlannerIsSilentOnceItsReportHasExpiredOrIsEmpty() {
    report("expired", "team", "web");
    store.pass(Duration.ofSeconds(45));
    report("emptied", "team", "mail");
    report("emptied", "team");
    report("peer", "team", "shop");
    store.pass(Duration.ofSeconds(30));

    forget("web");

    assertThat(voters()).containsExactly("peer");
  }

  @Test
  void beyondTheLimitACallerLeavesItsBallotsWithItsLastPlanner() {
    for (int count = 0; count <= Voting.MAX_REPORTERS; count++) {
      store.pass(Duration.ofMinutes(5));
      report("p" + count, "caller" + count, count < 2 ? "web" : "check " + count);
    }

    assertThat(store.state().verdicts().ballots("web"))
        .extracting(Ballot::callers)
        .containsExactly(List.of("caller1"));
  }

  @Test
  void aNewRoleBringsAResultIntoABallotOnlyIfItAgrees() {
    plan("team", "example.");
    plan("other", "other.");
    send("a", "team", up("web"), up("mail"));
    send("b", "other", checked(down("web")), checked(up("mail")));

    plan("other", "example.");

    assertThat(ballotOf("team", "web").votes()).extracting(Vote::caller).containsExactly("team");
    assertThat(ballotOf("team", "mail").votes())
        .extracting(Vote::caller, Vote::checkedAfter)
        .containsExactly(tuple("team", 0L), tuple("other", 1L));
  }

  @Test
  void aNewRoleBringsTheResultsOfAnEarlierReleaseThatHaveCounted() {
    plan("team", "example.");
    plan("other", "other.");
    send("a", "team", down("web"));
    send("b", "other", up("web"));

    plan("other", "example.");

    assertThat(ballotOf("team", "web").votes())
        .extracting(Vote::checkedAfter)
        .containsExactly(0L, 0L);
    assertThat(ballotOf("team", "web").verdict().isDown()).isFalse();
  }

  @Test
  void aNewRoleLeavesThePlannersOwnVoteAsItIs() {
    plan("team", "example.");
    Backend result = checked(up("web"));
    send("a", "team", result);

    plan("team", "other.");

    assertThat(ballotOf("team", "web").votes())
        .extracting(Vote::checkedAfter)
        .containsExactly(result.checkedAfter());
  }

  @Test
  void aNewRoleCostsOnlyThePlannersThatAreStillSilentTheirVotes() {
    plan("team", "example.");
    plan("other", "other.");
    report("peer", "team", "web");
    report("gone", "other", "web");
    report("back", "other", "web");
    renew("peer", 5);
    report("back", "other", "web");

    plan("team", "other.");

    assertThat(ballotOf("other", "web").votes())
        .extracting(it -> Reporter.of(it.planner()).planner())
        .containsExactly("back", "peer");
    assertThat(voter("gone", "other").isLost()).isTrue();
  }

  @Test
  void aNewRoleBringsNoResultThatDiffersFromThePlannersVote() {
    plan("team", "example.");
    plan("other", "other.");
    send("a", "team", up("web"));
    send("b", "other", up("web"));
    send("b", "other", tentativelyDown("web"));

    plan("other", "example.");

    assertThat(ballotOf("team", "web").votes()).extracting(Vote::caller).containsExactly("team");
  }

  @Test
  void aCallerThatIsAloneInANewZoneTakesItsVoteThere() {
    plan("team", "example.");
    plan("other", "example.");
    send("a", "team", up("web"));
    Backend result = checked(up("web"));
    send("b", "other", result);

    plan("other", "other.");

    Ballot alone = store.state().verdicts().ballot("web", "other"::equals).orElseThrow();
    assertThat(alone.votes()).extracting(Vote::checkedAfter).containsExactly(result.checkedAfter());
  }

  @Test
  void aNewRoleIgnoresThePlannersThatAreForgotten() {
    plan("team", "example.");
    loseAPlanner();
    store.restore(Voting.dismissing(store.state(), new Reporter("gone", "team").key()));
    forget("web");

    plan("team", "other.");

    assertThat(voters()).containsExactly("peer");
  }

  @Test
  void theUpgradeDropsTheVoteThatAPlannerHadWithoutItsCaller() {
    store.format(7);
    store.apply(new Command.ReportBackends("a", List.of(down("web"))));
    send("a", "team", up("web"));

    store.restore(Protocol.reaching(store.state(), 8));

    assertThat(ballotOf("team", "web").votes()).extracting(Vote::caller).containsExactly("team");
  }

  @Test
  void aReportingPlannerIsKeptEvenWithoutAVote() {
    report("peer", "team", "web");
    send("starting", "team", tentativelyDown("web"));

    forget("web");

    assertThat(votersOf("web")).containsExactly("peer");
    assertThat(voters()).containsExactly("peer", "starting");
  }

  @Test
  void aPreviewAssumesNoResultAgainstAVerdict() {
    String check = "TCP 192.0.2.1 port 80";
    String edited = check + ", rise 2, fall 3";
    send("a", "team", down(check), up("mail"));
    String planner = new Reporter("b", "team").key();
    CheckResult passing = new CheckResult("", 0, List.of(), store.now(), Optional.empty());
    PlannerReport report =
        new PlannerReport(
            store.now(),
            SortedTable.copyOf(new TreeMap<>(Map.of(edited, passing, "mail", passing))),
            false);

    store.restore(
        Voting.assuming(
            store.state().with(store.state().backends().with(planner, report)), planner));

    assertThat(ballotOf("team", edited).votes())
        .extracting(Vote::isDown)
        .containsExactly(true, true);
    assertThat(ballotOf("team", "mail").votes())
        .extracting(Vote::isDown)
        .containsExactly(false, false);
  }

  @Test
  void zonesMatterToVotersOnlyUnderAccessControl() {
    ReporterRoles open = ReporterRoles.of(store.state());
    store.zone("example.");
    assertThat(ReporterRoles.of(store.state())).isEqualTo(open);

    plan("team", "example.");
    ReporterRoles controlled = ReporterRoles.of(store.state());
    store.zone("other.");
    assertThat(ReporterRoles.of(store.state())).isNotEqualTo(controlled);
  }

  private void loseAPlanner() {
    report("peer", "team", "web");
    report("gone", "team", "web");
    renew("peer", 5);
  }

  private void forget(String check) {
    store.restore(Voting.forgetting(store.state().at(store.now()), List.of(check)));
  }

  /// Enables access control, and lets `caller` plan in a zone.
  private void plan(String caller, String zone) {
    store.apply(
        new Command.GrantRole(new Grant(new Principal("someone"), Role.ADMIN, Scope.STORE)));
    store.apply(new Command.EnableAccess());
    Grant grant =
        new Grant(new Principal(caller), Role.PLANNER, new Scope.OneZone(DomainName.of(zone)));
    assertThat(store.refusals(new Command.GrantRole(grant))).isEmpty();
  }

  private ReporterSession voter(String planner, String caller) {
    return store.state().verdicts().voters().get(new Reporter(planner, caller).key());
  }

  private Ballot ballotOf(String caller, String check) {
    return store.state().verdicts().ballots(check).stream()
        .filter(it -> it.callers().contains(caller))
        .max(Comparator.comparingInt(it -> it.callers().size()))
        .orElseThrow();
  }

  private static Backend up(String check) {
    return new Backend(check, "", List.of());
  }

  private static Backend down(String check) {
    return new Backend(check, "timeout", List.of());
  }

  private static Backend tentativelyDown(String check) {
    return new Backend(check, "timeout", 0, List.of(), Optional.empty(), 1, true);
  }

  /// `result` from a planner that states when it has checked.
  private Backend checked(Backend result) {
    return new Backend(
        result.check(),
        result.problem(),
        0,
        List.of(),
        Optional.empty(),
        store.state().revision(),
        false);
  }

  private void renew(String planner, int times) {
    for (int i = 0; i < times; i++) {
      store.pass(Duration.ofSeconds(15));
      store.apply(
          "team",
          "",
          new Command.ReportBackends(new Reporter(planner, "team").key(), List.of(), true));
    }
  }

  private boolean counts(String planner, String problem) {
    CheckResult result = new CheckResult(problem, 0, List.of(), store.now(), Optional.empty());
    return store.state().verdicts().counts(new Reporter(planner, "team").key(), "web", result);
  }

  private List<String> voters() {
    return store.state().verdicts().voters().keySet().stream()
        .map(it -> Reporter.of(it).planner())
        .toList();
  }

  private List<String> votersOf(String check) {
    return store.state().verdicts().ballots(check).stream()
        .flatMap(it -> it.votes().stream())
        .map(it -> Reporter.of(it.planner()).planner())
        .toList();
  }

  private void report(String planner, String caller, String... checks) {
    send(planner, caller, Stream.of(checks).map(VotersTest::up).toArray(Backend[]::new));
  }

  private Outcome send(String planner, String caller, Backend... results) {
    Command report =
        new Command.ReportBackends(new Reporter(planner, caller).key(), List.of(results));
    Outcome outcome = store.apply(caller, "", report);
    assertThat(outcome.refusals()).isEmpty();
    return outcome;
  }
}
