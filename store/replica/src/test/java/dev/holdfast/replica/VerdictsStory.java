package dev.holdfast.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.format.Feature;
import dev.holdfast.guard.Guards;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Backend;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Reply;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.rollout.Gate;
import dev.holdfast.rollout.GateAnswer;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.FailurePolicy;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.wanted.Pools;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The part of [FormatEightStory] about failover. It leaves verdicts, a planner that has lost its
/// votes, a name that has failed closed, and definitions that were inherited from stored pools.
final class VerdictsStory {

  private static final DomainName ZONE = DomainName.of("verdicts.example.");
  private static final DomainName ALIAS = name("alias");
  private static final DomainName CLOSED = name("closed");
  private static final DomainName WWW = name("www");
  private static final String PLANNER = "voter-8";
  private static final String SILENT = "silent-8";
  private static final HealthCheck.Options CHECK =
      new HealthCheck.Options(HealthCheck.Protocol.TCP, 88, "", "");
  private static final FailurePolicy FAIL_CLOSED =
      new FailurePolicy(50, FailurePolicy.Action.FAIL_CLOSED);

  private final FormatStory story;
  private long revision;

  VerdictsStory(FormatStory story) {
    this.story = story;
  }

  void run() {
    RecordSet server =
        RecordSet.of(RecordType.NS, 60, Rdata.of(DomainName.of("ns.invalid.").toWire()));
    submit(
        new Command.CreateZone(
            ZONE, new Soa(60, WWW, WWW, 1, 1, 1, 1), Serial.FIRST, RecordSets.of(server)));
    report(PLANNER, revision, false);
    Definition alias = new Definition(List.of(), List.of(new Alias(RecordType.A, 30, WWW)));
    enact(plan(true, pooled(CLOSED, FAIL_CLOSED, 2), pooled(WWW, FailurePolicy.STANDARD, 1, 2)));
    enact(plan(true, new Command.Desired(ALIAS, RecordSets.NONE, Intent.of(alias))));

    votes();
    failingClosed();
    deadAnswer();
    inheritedPools();
    forgetting();
    if (story.has(Feature.WORKING_ABORTS)) {
      abortWithDeadBackends();
    }
  }

  /// The name fails over three times, so its history drops one of them.
  private void votes() {
    long beforeTheFailure = revision;
    report(PLANNER, revision, false, 2);
    assertThat(refresh(WWW)).isOne();

    report(SILENT, revision, true);
    assertThat(refresh(WWW)).as("after a tentative result").isZero();
    report(SILENT, beforeTheFailure, false);
    assertThat(refresh(WWW)).as("after an outdated result").isZero();
    report(SILENT, revision, false);
    assertThat(refresh(WWW)).as("after a tie").isOne();

    // Each entry of the log takes one second.
    for (int second = 0; second <= 60; second++) {
      story.send(
          new Request(
              Optional.empty(),
              "tester",
              "",
              new Command.ReportBackends(PLANNER, List.of(), true)));
    }
    assertThat(refresh(WWW)).as("after a lost vote").isOne();
  }

  private void failingClosed() {
    assertThat(refresh(CLOSED)).isZero();
    submit(
        new Command.GrantOverride(
            List.of(Guards.FAIL_CLOSED), List.of(ZONE), Limits.WITHOUT_END, 1));
    assertThat(refresh(CLOSED)).isOne();
  }

  private void deadAnswer() {
    long plan = plan(true, pooled(WWW, FailurePolicy.STANDARD, 2));
    story.refused(FormatStory.enactment(plan), Guards.DEAD_ANSWER);
    submit(
        new Command.GrantOverride(
            List.of(Guards.DEAD_ANSWER), List.of(WWW), Duration.ofDays(1), 2, true));
    enact(plan);
  }

  private void inheritedPools() {
    DomainName added = name("added");
    DomainName fixed = name("static");
    RecordSets both = RecordSets.of(FormatStory.addresses(60, 1, 2));
    Pools pools = Pools.of(definition(FailurePolicy.STANDARD, 1, 2));
    enact(
        plan(
            false,
            new Command.Desired(added, both, pools),
            new Command.Desired(fixed, both, pools)));
    plan(
        true,
        pooled(added, FailurePolicy.STANDARD, 1, 2, 3),
        new Command.Desired(fixed, RecordSets.of(FormatStory.addresses(60, 3))));

    assertThat(refresh(added, fixed)).as("the definitions").isEqualTo(2);
    assertThat(refresh(added, fixed)).as("the failover").isOne();
  }

  private void forgetting() {
    submit(new Command.ReportBackends("brief-8", List.of(new Backend(check(9), "", List.of()))));
    submit(new Command.ReportBackends("brief-8", List.of()));
    long before = revision;
    submit(new Command.Refresh(List.of(), List.of(check(9))));
    assertThat(revision).isGreaterThan(before);
  }

  private void abortWithDeadBackends() {
    DomainName moved = name("moved");
    report(PLANNER, revision, false);
    enact(plan(true, pooled(moved, FailurePolicy.STANDARD, 1)));
    RollOutPolicy policy =
        new RollOutPolicy(List.of(100), Duration.ofMinutes(1), Gate.http("http://127.0.0.1/"));
    submit(new Command.SetRollOutPolicy(ZONE, Optional.of(policy)));
    enact(plan(true, pooled(moved, FailurePolicy.STANDARD, 3)));
    long step = revision;
    report(PLANNER, revision, false, 1);
    GateAnswer failure = new GateAnswer(GateAnswer.Verdict.FAILED, "503", FormatLog.START);
    var abort =
        (Outcome.RollOutMoved) story.submit(new Command.ReportGate(ZONE, step, failure)).outcome();
    assertThat(abort.notRestored()).isOne();
  }

  private void report(String planner, long checkedAfter, boolean isTentative, Integer... down) {
    submit(
        new Command.ReportBackends(
            planner,
            Stream.of(1, 2, 3)
                .map(it ->
                    new Backend(
                        check(it),
                        Set.of(down).contains(it) ? "timeout" : "",
                        it == 3 ? 30 : 0,
                        List.of(),
                        Optional.empty(),
                        checkedAfter,
                        isTentative))
                .toList()));
  }

  private static String check(int last) {
    return CHECK.at(FormatStory.addresses(60, last).rdata().getFirst()).key();
  }

  private int refresh(DomainName... names) {
    return ((Outcome.Refreshed) submit(new Command.Refresh(List.of(names)))).changed();
  }

  static Command.Desired pooled(DomainName owner, FailurePolicy policy, int... last) {
    return new Command.Desired(
        owner, RecordSets.of(FormatStory.addresses(60, last)), Intent.of(definition(policy, last)));
  }

  private static Definition definition(FailurePolicy policy, int... last) {
    RecordSet all = FormatStory.addresses(60, last);
    Pool pool =
        new Pool(
            "main",
            all.rdata().stream().map(it -> new Pool.Member(it, 1, Pool.Status.OBEY)).toList());
    return new Definition(
        List.of(new PooledSet(all, List.of(pool), policy, List.of(), CHECK)), List.of());
  }

  private long plan(boolean statesDefinitions, Command.Desired... endpoints) {
    PlanOrigin origin =
        new PlanOrigin(
            PlanOrigin.Source.FILES,
            PLANNER,
            new FilesVersion(revision, revision),
            false,
            statesDefinitions);
    long plan =
        ((Outcome.PlanOpened) submit(new Command.OpenPlan(Optional.of(origin)))).generation();
    var staged =
        (Outcome.RecordSetsStaged) submit(new Command.StageRecordSets(plan, 0, List.of(endpoints)));
    submit(new Command.SealPlan(plan, staged.digest(), staged.endpoints(), staged.recordSets()));
    return plan;
  }

  private void enact(long plan) {
    submit(FormatStory.enactment(plan));
  }

  private Outcome submit(Command command) {
    Reply reply = story.submit(command);
    revision = reply.revision();
    return reply.outcome();
  }

  private static DomainName name(String label) {
    return DomainName.of(label + "." + ZONE);
  }
}
