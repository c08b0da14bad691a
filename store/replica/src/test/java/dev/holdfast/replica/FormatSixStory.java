package dev.holdfast.replica;

import dev.holdfast.drift.Drift;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.freeze.ZoneFreeze;
import dev.holdfast.guard.Guards;
import dev.holdfast.plan.FilesVersion;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.Backend;
import dev.holdfast.protocol.Command;
import dev.holdfast.protocol.Outcome;
import dev.holdfast.protocol.Reply;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The part of [FormatStory] for format 6 and later: a planner's plan, a change by hand after it,
/// and the planner's reports.
final class FormatSixStory {

  private static final DomainName KEPT = FormatStory.name("as-planned");
  private static final DomainName EDITED = FormatStory.name("by-hand");

  private final Function<Command, Reply> submit;

  /// @param submit applies a command
  FormatSixStory(Function<Command, Reply> submit) {
    this.submit = submit;
  }

  void run() {
    planAndEdit();
    reports();
    backends();
    overrideForEnactors();
    submit.apply(
        new Command.Freeze(
            new Command.Held.WholeZone(DomainName.of("followed.example.")),
            Optional.of(ZoneFreeze.Purpose.FOLLOWING)));
  }

  private void planAndEdit() {
    PlanOrigin origin =
        new PlanOrigin(
            PlanOrigin.Source.FILES, "planner-1", new FilesVersion(0xfedcba9876543210L, 7), false);
    Reply opened = submit.apply(new Command.OpenPlan(Optional.of(origin)));
    long plan = ((Outcome.PlanOpened) opened.outcome()).generation();
    RecordSets contents = RecordSets.of(FormatStory.addresses(60, 81, 82));
    List<Command.Desired> endpoints =
        List.of(new Command.Desired(KEPT, contents), new Command.Desired(EDITED, contents));
    var staged =
        (Outcome.RecordSetsStaged)
            submit.apply(new Command.StageRecordSets(plan, 0, endpoints)).outcome();
    submit.apply(
        new Command.SealPlan(plan, staged.digest(), staged.endpoints(), staged.recordSets()));
    submit.apply(
        new Command.EnactPlan(plan, new Command.Scope.All(), Command.Mode.ATOMIC, List.of()));
    Command.Put edit = new Command.Put(EDITED, FormatStory.addresses(60, 81, 82, 83));
    submit.apply(new Command.PutRecordSets(List.of(edit), List.of(), List.of()));
  }

  private void backends() {
    Backend web = new Backend("web", "timeout", 7, List.of("www.eu.example. A main"));
    Backend api = new Backend("api", "", List.of());
    Backend mail = new Backend("mail", "", List.of());
    submit.apply(
        new Command.ReportBackends("planner-6", List.of(web, api), false, true, List.of()));
    submit.apply(
        new Command.ReportBackends("planner-6", List.of(mail), false, true, List.of("api")));
  }

  private void overrideForEnactors() {
    DomainName retired = FormatStory.name("retired-by-plan");
    Command.Put put = new Command.Put(retired, FormatStory.addresses(60, 84, 85));
    submit.apply(new Command.PutRecordSets(List.of(put), List.of(), List.of()));
    submit.apply(
        new Command.GrantOverride(Guards.LIFTABLE, List.of(retired), Duration.ofDays(7), 2, true));
    long plan = ((Outcome.PlanOpened) submit.apply(new Command.OpenPlan()).outcome()).generation();
    List<Command.Desired> endpoints = List.of(new Command.Desired(retired, RecordSets.NONE));
    var staged =
        (Outcome.RecordSetsStaged)
            submit.apply(new Command.StageRecordSets(plan, 0, endpoints)).outcome();
    submit.apply(
        new Command.SealPlan(plan, staged.digest(), staged.endpoints(), staged.recordSets()));
    submit.apply(
        new Command.EnactPlan(
            plan, new Command.Scope.All(), Command.Mode.ATOMIC, List.of(), Optional.empty(), true));
  }

  private void reports() {
    for (String planner : List.of("planner-1", "planner-2")) {
      submit.apply(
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
    submit.apply(new Command.ForgetPlanner("planner-2"));
  }
}
