package dev.holdfast.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.access.Scope;
import dev.holdfast.drift.Orphans;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.format.Feature;
import dev.holdfast.guard.Retirement;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Backend;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Reply;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.rollout.Gate;
import dev.holdfast.rollout.GateAnswer;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.Capacity;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.FailurePolicy;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.wanted.ProbeOptions;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The part of [FormatStory] for format 7 and later. It leaves definitions in live records, in
/// histories, in a waiting plan, in the copy of a rollout and in the mark of a manual change.
final class FormatSevenStory {

  private static final DomainName ZONE = DomainName.of("wanted.example.");
  private static final DomainName WWW = DomainName.of("www.wanted.example.");
  private static final DomainName API = DomainName.of("api.wanted.example.");
  private static final DomainName MAIL = DomainName.of("mail.wanted.example.");
  private static final DomainName CDN = DomainName.of("cdn.wanted.example.");
  private static final Alias OUTSIDE = new Alias(RecordType.A, 30, DomainName.of("cdn.invalid."));
  private static final HealthCheck.Options CHECK =
      new HealthCheck.Options(
          HealthCheck.Protocol.HTTP,
          80,
          "www",
          "/up",
          new HealthCheck.Schedule(Optional.of(Duration.ofSeconds(3)), 2, 1),
          Optional.of(new Capacity(false, "www", 81, "/load", "/free")));

  private final FormatStory story;

  FormatSevenStory(FormatStory story) {
    this.story = story;
  }

  void run() {
    story.submit(new Command.Unfreeze(new Command.Held.WholeStore()));
    RecordSet server = RecordSet.of(RecordType.NS, 60, Rdata.of(OUTSIDE.target().toWire()));
    story.submit(
        new Command.CreateZone(
            ZONE, new Soa(60, WWW, WWW, 1, 1, 1, 1), Serial.FIRST, RecordSets.of(server)));
    report("");
    enact(
        plan(
            pooled(API, 1, 2, 3),
            new Command.Desired(
                CDN, RecordSets.NONE, Intent.of(new Definition(List.of(), List.of(OUTSIDE)))),
            pooled(MAIL, 1, 2, 3),
            pooled(WWW, 1, 2, 3)));
    long olderThanTheFailOver = plan(pooled(WWW, 1, 2, 3, 4));
    failOverAndDrain();
    changesByHand();
    retireAndTryGate();
    story.submit(
        new Command.SetRollOutPolicy(
            ZONE,
            Optional.of(new RollOutPolicy(List.of(50, 100), Duration.ofDays(7), Gate.APPROVAL))));
    enact(olderThanTheFailOver);
    if (story.has(Feature.PROBE_OPTIONS)) {
      probeOptions();
    }
    long unchecked = plan(pooled(WWW, 5));
    story.refused(FormatStory.enactment(unchecked), "unchecked");
    story.refused(
        new Command.EnactPlan(unchecked, new Command.Scope.All(), Command.Mode.ATOMIC, List.of()),
        "unchecked");
    story.submit(new Command.Freeze(new Command.Held.WholeStore()));
  }

  /// The votes on the check without these options do not count, so the plan waits.
  private void probeOptions() {
    List<Rdata> addresses = FormatStory.addresses(60, 3, 13).rdata();
    List<ProbeOptions.Header> headers = new ArrayList<>();
    headers.add(new ProbeOptions.Header("Authorization", "HEALTHCHECK_TOKEN", true));
    if (story.has(Feature.HOST_HEADERS)) {
      headers.add(new ProbeOptions.Header(ProbeOptions.Header.HOST, "shop.example", false));
    }
    ProbeOptions options =
        new ProbeOptions(
            List.of(new ProbeOptions.StatusRange(301, 302)),
            "ready",
            headers,
            Optional.of(Duration.ofSeconds(5)),
            true,
            List.of(new ProbeOptions.CheckAddress(addresses.getFirst(), addresses.getLast())));
    long plan = plan(pooled(DomainName.of("shop." + ZONE), CHECK.with(options), 3));
    story.refused(FormatStory.enactment(plan), "unchecked");
  }

  private void failOverAndDrain() {
    report("timeout");
    story.submit(
        new Command.Drain(
            List.of(Network.of("192.0.2.2/32")),
            List.of(new Scope.OneZone(ZONE)),
            Optional.empty(),
            true));
    Reply refreshed = story.submit(new Command.Refresh(List.of(API, MAIL, WWW)));
    assertThat(((Outcome.Refreshed) refreshed.outcome()).changed()).isEqualTo(3);
  }

  /// Leaves a permission with a spent budget, an orphan, and the trial of a gate with bounds.
  private void retireAndTryGate() {
    DomainName zone = DomainName.of("retiring.example.");
    List<DomainName> names = Stream.of("a", "b").map(it -> DomainName.of(it + "." + zone)).toList();
    story.submit(
        new Command.CreateZone(
            zone,
            new Soa(60, WWW, WWW, 1, 1, 1, 1),
            Serial.FIRST,
            RecordSets.of(RecordSet.of(RecordType.NS, 60, Rdata.of(WWW.toWire())))));
    story.submit(
        new Command.PutRecordSets(
            names.stream().map(it -> new Command.Put(it, FormatStory.addresses(60, 1))).toList(),
            List.of(),
            List.of()));
    story.submit(
        new Command.SetRetirement(
            zone, Optional.of(new Retirement.Terms(Duration.ofDays(1), 1, Duration.ofDays(1)))));
    story.submit(deletion(names.getFirst()));
    story.refused(deletion(names.getLast()), "retirement", "never-empty");
    story.submit(
        new Command.ReportPlanner(
            "planner-7",
            new PlannerStatus.Summary("", 0, 0),
            false,
            List.of(new Command.ReportedZone(zone, "")),
            List.of(),
            List.of(),
            List.of()));
    story.submit(new Command.ReportOrphans("planner-7", Orphans.Report.of(zone, names, false)));
    Gate gate =
        new Gate(
            Gate.Kind.PROMETHEUS,
            "http://127.0.0.1:1",
            "up",
            Optional.of("0.5"),
            Optional.of("1.0"));
    story.submit(
        new Command.SetRollOutPolicy(
            zone, Optional.of(new RollOutPolicy(List.of(100), Duration.ofDays(1), gate))));
    story.submit(
        new Command.ReportGate(
            zone, 0, new GateAnswer(GateAnswer.Verdict.PASSED, "1 value", Instant.EPOCH)));
  }

  private static Command deletion(DomainName name) {
    return new Command.DeleteRecordSets(
        List.of(new Command.Deletion(name, Optional.empty())), List.of(), List.of());
  }

  private void changesByHand() {
    RecordSet other = FormatStory.addresses(60, 9);
    story.submit(
        new Command.PutRecordSets(
            List.of(new Command.Put(API, other), new Command.Put(MAIL, other)),
            List.of(),
            List.of()));
    assertThat(story.submit(new Command.GiveBack(List.of(MAIL))).outcome())
        .isEqualTo(new Outcome.GivenBack(List.of(MAIL)));
  }

  private void report(String problemOfFirst) {
    List<Backend> backends = new ArrayList<>();
    for (Rdata address : FormatStory.addresses(60, 1, 2, 3, 4).rdata()) {
      backends.add(
          new Backend(
              CHECK.at(address).key(), backends.isEmpty() ? problemOfFirst : "", List.of()));
    }
    backends.add(
        new Backend(
            OUTSIDE.lookup().key(),
            "",
            0,
            List.of(),
            Optional.of(FormatStory.addresses(60, 7, 8).rdata())));
    story.submit(new Command.ReportBackends("planner-7", backends));
  }

  private static Command.Desired pooled(DomainName owner, int... last) {
    return pooled(owner, CHECK, last);
  }

  private static Command.Desired pooled(DomainName owner, HealthCheck.Options check, int... last) {
    RecordSet all = FormatStory.addresses(60, last);
    Pool pool =
        new Pool(
            "main",
            all.rdata().stream().map(it -> new Pool.Member(it, 1, Pool.Status.OBEY)).toList());
    PooledSet set = new PooledSet(all, List.of(pool), FailurePolicy.STANDARD, List.of(), check);
    return new Command.Desired(
        owner,
        RecordSets.of(all),
        new Intent(new Definition(List.of(set), List.of()), List.of(RecordType.TXT), false));
  }

  private long plan(Command.Desired... endpoints) {
    PlanOrigin origin =
        new PlanOrigin(PlanOrigin.Source.FILES, "planner-7", new FilesVersion(7, 7), false, true);
    long plan =
        ((Outcome.PlanOpened) story.submit(new Command.OpenPlan(Optional.of(origin))).outcome())
            .generation();
    var staged =
        (Outcome.RecordSetsStaged)
            story.submit(new Command.StageRecordSets(plan, 0, List.of(endpoints))).outcome();
    story.submit(
        new Command.SealPlan(plan, staged.digest(), staged.endpoints(), staged.recordSets()));
    return plan;
  }

  private void enact(long plan) {
    story.submit(FormatStory.enactment(plan));
  }
}
