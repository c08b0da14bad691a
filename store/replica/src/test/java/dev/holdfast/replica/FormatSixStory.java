package dev.holdfast.replica;

import dev.holdfast.access.Scope;
import dev.holdfast.drift.Drift;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.freeze.ZoneFreeze;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.Guards;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Backend;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.KeyChange;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Reply;
import dev.holdfast.record.Clients;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.GeoLocation;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.rollout.Gate;
import dev.holdfast.rollout.GateAnswer;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.signing.Dnskey;
import dev.holdfast.signing.SigningKey;
import dev.holdfast.signing.SigningPolicy;
import dev.holdfast.wanted.Pools;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/// The part of [FormatStory] for format 6 and later: a planner's plan, a manual change after it,
/// and the planner's reports.
final class FormatSixStory {

  private static final DomainName KEPT = FormatStory.name("as-planned");
  private static final DomainName EDITED = FormatStory.name("by-hand");

  private final FormatStory story;

  FormatSixStory(FormatStory story) {
    this.story = story;
  }

  void run() {
    story.submit(new Command.Unfreeze(new Command.Held.WholeStore()));
    planAndEdit();
    reports();
    backends();
    overrideForEnactors();
    drains();
    budgetAndPools();
    variants();
    keysByHand();
    rollOuts();
    story.submit(
        new Command.Freeze(
            new Command.Held.WholeZone(DomainName.of("followed.example.")),
            Optional.of(ZoneFreeze.Purpose.FOLLOWING)));
    story.submit(new Command.Freeze(new Command.Held.WholeStore()));
  }

  private void planAndEdit() {
    PlanOrigin origin =
        new PlanOrigin(
            PlanOrigin.Source.FILES, "planner-1", new FilesVersion(0xfedcba9876543210L, 7), false);
    Reply opened = story.submit(new Command.OpenPlan(Optional.of(origin)));
    long plan = ((Outcome.PlanOpened) opened.outcome()).generation();
    RecordSets contents = RecordSets.of(FormatStory.addresses(60, 81, 82));
    List<Command.Desired> endpoints =
        List.of(new Command.Desired(KEPT, contents), new Command.Desired(EDITED, contents));
    var staged =
        (Outcome.RecordSetsStaged)
            story.submit(new Command.StageRecordSets(plan, 0, endpoints)).outcome();
    story.submit(
        new Command.SealPlan(plan, staged.digest(), staged.endpoints(), staged.recordSets()));
    story.submit(
        new Command.EnactPlan(plan, new Command.Scope.All(), Command.Mode.ATOMIC, List.of()));
    Command.Put edit = new Command.Put(EDITED, FormatStory.addresses(60, 81, 82, 83));
    story.submit(new Command.PutRecordSets(List.of(edit), List.of(), List.of()));
  }

  private void drains() {
    List<Network> site = List.of(Network.of("192.0.2.0/24"), Network.of("2001:db8::/32"));
    List<Scope> names = List.of(new Scope.OneZone(FormatStory.ZONE), new Scope.Suffix(KEPT));
    story.submit(new Command.Drain(site, names, Optional.of(Duration.ofDays(366))));
    Reply ended = story.submit(new Command.Drain(site, List.of(Scope.STORE), Optional.empty()));
    story.submit(new Command.Undrain(((Outcome.Drained) ended.outcome()).drain()));
  }

  /// Leaves a zone that has spent some of its budget, an endpoint with pools, and a plan with pools
  /// that waits. Cleanup keeps the deleted name, because older plans are still open.
  private void budgetAndPools() {
    DomainName zone = DomainName.of("budget.example.");
    DomainName www = DomainName.of("www.budget.example.");
    DomainName job = DomainName.of("job.budget.example.");
    RecordSet server = RecordSet.of(RecordType.NS, 60, Rdata.of(KEPT.toWire()));
    story.submit(
        new Command.CreateZone(
            zone, new Soa(60, KEPT, KEPT, 1, 1, 1, 1), Serial.FIRST, RecordSets.of(server)));
    GuardSettings budget =
        new GuardSettings(
            OptionalInt.empty(),
            OptionalInt.empty(),
            Optional.empty(),
            OptionalInt.of(50),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(Duration.ofDays(7)));
    story.submit(new Command.SetGuards(zone, Optional.empty(), budget));
    story.submit(
        new Command.EnactPlan(
            pooled(www, 91), new Command.Scope.All(), Command.Mode.ATOMIC, List.of()));
    RecordSet text = RecordSet.of(RecordType.TXT, 60, Rdata.of(new byte[] {1, 'x'}));
    story.submit(
        new Command.PutRecordSets(List.of(new Command.Put(job, text)), List.of(), List.of()));
    story.submit(
        new Command.DeleteRecordSets(
            List.of(new Command.Deletion(job, Optional.empty())), List.of(), List.of()));
    story.submit(new Command.CleanUp(1_000, Duration.ofDays(7), Optional.of(Duration.ZERO)));
    story.refused(
        new Command.EnactPlan(
            pooled(www, 93), new Command.Scope.All(), Command.Mode.INDEPENDENT, List.of()),
        "max-endpoints-changed");
  }

  /// Leaves a zone whose second rollout is running, with a copy that has pools.
  private void rollOuts() {
    DomainName zone = DomainName.of("staged.example.");
    DomainName www = DomainName.of("www.staged.example.");
    RecordSet server = RecordSet.of(RecordType.NS, 60, Rdata.of(KEPT.toWire()));
    story.submit(
        new Command.CreateZone(
            zone, new Soa(60, KEPT, KEPT, 1, 1, 1, 1), Serial.FIRST, RecordSets.of(server)));
    enactPooled(www, 101);
    Gate gate = new Gate(Gate.Kind.PROMETHEUS, "http://127.0.0.1:1", "up");
    story.submit(
        new Command.SetRollOutPolicy(
            zone, Optional.of(new RollOutPolicy(List.of(1, 100), Duration.ofDays(7), gate))));
    long first = enactPooled(www, 103);
    story.refused(new Command.ApproveStage(zone, first, List.of()), "staged-rollout");
    story.submit(new Command.AbortRollOut(zone, first));
    story.submit(new Command.ResumeRollOut(zone, first));
    long second = enactPooled(www, 105);
    GateAnswer answer =
        new GateAnswer(GateAnswer.Verdict.UNCLEAR, "no answer", FormatFiveStory.TIME);
    story.submit(new Command.ReportGate(zone, second, answer));
    story.refused(FormatStory.enactment(pooled(www, 107)), "staged-rollout");
  }

  /// @return the revision afterwards
  private long enactPooled(DomainName owner, int address) {
    return story.submit(FormatStory.enactment(pooled(owner, address))).revision();
  }

  /// Leaves a zone with a shortened validity and a confirmed DS. The rollover and its cancellation
  /// are refused, because the zone is in its first wait.
  private void keysByHand() {
    DomainName zone = DomainName.of("budget.example.");
    SigningKey ksk = FormatFiveStory.key(Dnskey.KSK, 1);
    Instant time = FormatFiveStory.TIME;
    Duration minute = Duration.ofMinutes(1);
    SigningPolicy policy =
        new SigningPolicy(minute, Duration.ZERO, Duration.ZERO, Duration.ZERO, false, List.of());
    Stream.of(
            new KeyChange.SignZone(
                zone, SigningPolicy.DEFAULT, ksk, ksk, false, List.of(), time, List.of()),
            new KeyChange.SetSigning(zone, policy, Optional.empty(), List.of(), Optional.of(time)),
            new KeyChange.ConfirmDs(zone, OptionalInt.of(ksk.dnskey().tag()), Optional.of(minute)))
        .forEach(change -> story.submit(new Command.ChangeKeys(change)));
    Stream.of(
            new KeyChange.RollAlgorithm(
                zone, FormatFiveStory.key(Dnskey.KSK, 3), FormatFiveStory.key(Dnskey.ZSK, 4)),
            new KeyChange.CancelRollover(zone, true))
        .forEach(change -> story.refused(new Command.ChangeKeys(change), "keys-in-use"));
    story.submit(new Command.ChangeKeys(new KeyChange.ExportKeys(zone)));
  }

  private long pooled(DomainName owner, int primary) {
    long plan = ((Outcome.PlanOpened) story.submit(new Command.OpenPlan()).outcome()).generation();
    RecordSet first = FormatStory.addresses(60, primary);
    Pools pools =
        new Pools(
            List.of(
                new Pools.Pool(RecordType.A, 60, first.rdata(), 0),
                new Pools.Pool(
                    RecordType.A, 60, FormatStory.addresses(60, primary + 1).rdata(), 0)));
    List<Command.Desired> endpoints =
        List.of(new Command.Desired(owner, RecordSets.of(first), pools));
    var staged =
        (Outcome.RecordSetsStaged)
            story.submit(new Command.StageRecordSets(plan, 0, endpoints)).outcome();
    story.submit(
        new Command.SealPlan(plan, staged.digest(), staged.endpoints(), staged.recordSets()));
    return plan;
  }

  private void variants() {
    Clients clients =
        new Clients(
            List.of(Network.of("10.0.0.0/8"), Network.of("2001:db8::/32")),
            List.of(new GeoLocation("NA-US-KY")));
    RecordSet weighted =
        new RecordSet(RecordType.A, 60, FormatStory.addresses(60, 91, 92).rdata(), List.of(1, 3));
    RecordSet set =
        RecordSet.joined(List.of(FormatStory.addresses(60, 90), weighted), List.of(clients));
    story.submit(
        new Command.PutRecordSets(
            List.of(new Command.Put(FormatStory.name("by-place"), set)), List.of(), List.of()));
  }

  private void backends() {
    Backend web = new Backend("web", "timeout", 7, List.of("www.eu.example. A main"));
    Backend api = new Backend("api", "", List.of());
    Backend mail = new Backend("mail", "", List.of());
    story.submit(
        new Command.ReportBackends("planner-6", List.of(web, api), false, true, List.of()));
    story.submit(
        new Command.ReportBackends("planner-6", List.of(mail), false, true, List.of("api")));
  }

  private void overrideForEnactors() {
    DomainName retired = FormatStory.name("retired-by-plan");
    Command.Put put = new Command.Put(retired, FormatStory.addresses(60, 84, 85));
    story.submit(new Command.PutRecordSets(List.of(put), List.of(), List.of()));
    story.submit(
        new Command.GrantOverride(
            Guards.LIFTABLE.stream()
                .filter(rule -> !List.of(Guards.DEAD_ANSWER, Guards.FAIL_CLOSED).contains(rule))
                .toList(),
            List.of(retired),
            Duration.ofDays(7),
            2,
            true));
    long plan = ((Outcome.PlanOpened) story.submit(new Command.OpenPlan()).outcome()).generation();
    List<Command.Desired> endpoints = List.of(new Command.Desired(retired, RecordSets.NONE));
    var staged =
        (Outcome.RecordSetsStaged)
            story.submit(new Command.StageRecordSets(plan, 0, endpoints)).outcome();
    story.submit(
        new Command.SealPlan(plan, staged.digest(), staged.endpoints(), staged.recordSets()));
    story.submit(
        new Command.EnactPlan(
            plan, new Command.Scope.All(), Command.Mode.ATOMIC, List.of(), Optional.empty(), true));
  }

  private void reports() {
    for (String planner : List.of("planner-1", "planner-2")) {
      story.submit(
          new Command.ReportPlanner(
              planner,
              new PlannerStatus.Summary("the folder is missing", 2, 1),
              false,
              List.of(new Command.ReportedZone(FormatStory.ZONE, "eu.example.yaml:3: no type")),
              List.of(FormatStory.IMPORTED),
              List.of(
                  new Command.ReportedDrift(EDITED, new Drift(Drift.Cause.CHANGED_BY_HAND, "A"))),
              List.of(KEPT)));
    }
    story.submit(new Command.ForgetPlanner("planner-2"));
  }
}
