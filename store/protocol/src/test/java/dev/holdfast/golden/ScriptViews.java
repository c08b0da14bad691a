package dev.holdfast.golden;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.endpoint.BudgetCharges;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.plans.FilesPreview;
import dev.holdfast.protocol.plans.MissingNames;
import dev.holdfast.protocol.plans.PlanPreview;
import dev.holdfast.protocol.reports.EndpointStatus;
import dev.holdfast.protocol.state.AuditEntry;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.PlannedChange;
import dev.holdfast.record.DomainName;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.zone.Zone;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Shows what planners and operators read in golden scripts: previews, statuses and the audit log.
final class ScriptViews {

  private ScriptViews() {}

  /// What the [entries][ScriptFiles] of plan files would do.
  static List<String> diff(State state, String files) {
    SortedMap<DomainName, Command.Desired> entries = entries(files);
    FilesPreview preview =
        FilesPreview.of(state, entries, Optional.empty(), FilesPreview.NEW_DIGEST, state.clock());
    List<String> lines = new ArrayList<>();
    lines.add(preview.plan().origin().isPlanner() ? "as a planner's plan" : "as a person's plan");
    lines.addAll(preview(preview.state(), preview.command()));
    return lines;
  }

  private static SortedMap<DomainName, Command.Desired> entries(String files) {
    SortedMap<DomainName, Command.Desired> entries = new TreeMap<>();
    ScriptFiles.parse(files).forEach(entry -> entries.put(entry.owner(), entry));
    return entries;
  }

  /// Which source these files of `example.` belong to, and what becomes of the names they lack.
  static List<String> missing(State state, String text) {
    SortedMap<DomainName, Command.Desired> entries = entries(text);
    DomainName zone = DomainName.of("example.");
    SortedSet<DomainName> lacking =
        new TreeSet<>(state.zones().find(zone).orElseThrow().endpoints().keySet());
    lacking.removeIf(it -> it.equals(zone) || entries.containsKey(it));
    var lists = List.of(new MissingNames.OfZone(zone, lacking, 0, false));
    Optional<String> source = MissingNames.sourceOf(state, lists, _ -> true);
    FilesPreview files =
        FilesPreview.of(state, entries, source, FilesPreview.NEW_DIGEST, state.clock());
    MissingNames missing =
        new MissingNames(
            files, PlanPreview.of(files.state(), files.command(), state.clock()), lists, false);

    List<String> lines = new ArrayList<>();
    lines.add(
        "as a %s's plan of %s"
            .formatted(
                files.plan().origin().isPlanner() ? "planner" : "person",
                source.orElse("no source")));
    files.ofOtherSources().keySet().forEach(it -> lines.add(it + " belongs to another source"));
    lines.addAll(ScriptRetirement.fates(List.copyOf(missing.fates().keySet()), missing.fates()));
    missing.undecided().forEach(it -> lines.add(it + " is undecided"));
    return lines;
  }

  static List<String> preview(State state, Command.EnactPlan command) {
    List<Refusal> problems = PlanPreview.refusalsOfRequest(state, command, state.clock());
    if (!problems.isEmpty()) {
      return problems.stream().map(Refusal::message).toList();
    }
    PlanPreview preview = PlanPreview.of(state, command, state.clock());
    Plan.Sealed plan = (Plan.Sealed) state.plans().find(command.generation()).orElseThrow();
    List<String> lines = new ArrayList<>();
    lines.add(
        "%d already live, %d refused"
            .formatted(preview.alreadyLiveCount(), preview.refusedCount()));
    preview.refusalsOfWholeChange().forEach(it -> lines.add("as a whole: " + it.message()));
    for (DomainName owner : plan.contents().endpoints().keySet()) {
      assertThat(PlannedChange.exists(state, plan).test(owner, state.zones().at(owner)))
          .as("a change at %s", owner)
          .isEqualTo(!preview.changeAt(owner).isEmpty());
      lines.add(owner + " " + verdict(preview, owner));
    }
    return lines;
  }

  private static String verdict(PlanPreview preview, DomainName owner) {
    PlannedChange change = preview.changeAt(owner);
    return switch (preview.at(owner)) {
      case PlanPreview.Verdict.Unchanged _ -> "is unchanged";
      case PlanPreview.Verdict.Overtaken _ -> "is overtaken";
      case PlanPreview.Verdict.Refused it ->
          "is refused by " + it.refusals().stream().map(Refusal::rule).toList();
      case PlanPreview.Verdict.WouldChange _ ->
          (change.changesRecords() ? "would get " : "would keep ")
              + StepText.contents(change.after().contents())
              + (change.changesPools() ? ", with another definition" : "")
              + (change.widensPools() ? " that counts as a change" : "");
    };
  }

  static List<String> audit(State state) {
    return state.audit().entries().values().stream().map(ScriptViews::entry).toList();
  }

  private static String entry(AuditEntry entry) {
    AuditEntry.Facts facts = entry.facts().orElseThrow();
    return "%s %s: %s".formatted(entry.command(), entry.subjects(), entry.result())
        + (facts.enactedPlan() == 0 ? "" : ", plan " + facts.enactedPlan())
        + (facts.causes().isEmpty() ? "" : ", causes " + facts.causes());
  }

  static List<String> status(State state, DomainName owner) {
    EndpointStatus status = EndpointStatus.reader(state, state.clock()).apply(owner);
    List<String> facts = new ArrayList<>();
    facts.add(status.wanted().definition().isEmpty() ? "static" : "defined");
    facts.add(
        switch (status.provenance()) {
          case Provenance.Unknown _ -> "of no planner";
          case Provenance.InDoubt _ -> "in doubt";
          case Provenance.Planned _ -> "as planned";
          case Provenance.ByHand it -> it.types() + " changed by hand";
        });
    facts.add("edited in revision " + status.revision());
    facts.add(status.pools().inOrder().size() + " pools");
    facts.add(
        "%d addresses may go, %d must stay".formatted(status.removable(), status.leastAddresses()));
    if (status.isApex()) {
      facts.add("apex");
    }
    status
        .waiting()
        .ifPresent(it ->
            facts.add(
                "plan %d with %d pools %s"
                    .formatted(
                        it.generation(),
                        it.pools().inOrder().size(),
                        it.isHeld() ? "is held" : "waits")));
    return List.of(String.join(", ", facts));
  }

  /// The stage of a zone's rollout, and what an abort would restore.
  static List<String> rollOut(State state, DomainName apex) {
    RollOut rollOut = state.zones().find(apex).flatMap(Zone::rollOut).orElseThrow();
    RollOut.Stage stage = rollOut.stage();
    List<String> lines = new ArrayList<>();
    lines.add(
        "%s in stage %d, %d changed, step %d%s"
            .formatted(
                StepText.word(rollOut.phase()),
                stage.index() + 1,
                stage.changed(),
                stage.step(),
                stage.isMixed() ? ", mixed" : ""));
    rollOut
        .copies()
        .forEach((owner, copy) -> lines.add(owner + " had " + StepText.contents(copy.contents())));
    return lines;
  }

  /// The newest entry in the history of a name.
  static List<String> change(State state, DomainName owner) {
    Change change = state.zones().at(owner).endpoint().orElseThrow().live().change();
    return List.of(
        "revision %d by %s: %s".formatted(change.revision(), change.author(), change.reason()));
  }

  /// What a zone has spent of its budgets for changes and for deletions.
  static List<String> budgets(State state, DomainName apex) {
    Zone zone = state.zones().find(apex).orElseThrow();
    Duration window = zone.settings().guards().changeWindow().orElseThrow();
    int deletions =
        zone.settings().retirements().stream()
            .mapToInt(it -> it.spent().within(it.terms().window(), state.clock()))
            .sum();
    return List.of(
        "%d changes, %d deletions"
            .formatted(zone.spent().within(window, state.clock()), deletions));
  }

  /// The stored counts by which `max-endpoints-changed` judges each plan.
  static List<String> effects(State state) {
    List<String> lines = new ArrayList<>();
    state
        .plans()
        .effects()
        .forEach((plan, byZone) ->
            byZone.forEach((apex, it) ->
                lines.add(
                    "plan %d in %s: %d changed, %d waiting, %d added"
                        .formatted(plan, apex, it.changed(), it.waiting(), it.added()))));
    return lines.isEmpty() ? List.of("none") : lines;
  }

  /// The facts that the budgets have stored at a name.
  static List<String> charges(State state, DomainName owner) {
    BudgetCharges charges = state.zones().at(owner).charges();
    List<String> lines = new ArrayList<>();
    for (BudgetCharges.Deletion deletion : charges.deletions()) {
      lines.add(
          "deletion of "
              + deletion.missing().stream().map(BudgetCharges.DeletedSet::type).toList()
              + (deletion.tookZoneBudget() ? ", paid by the zone" : "")
              + deletion.retirement().map(it -> ", paid by the permission at " + it).orElse(""));
    }
    if (charges.hasLateDhcid()) {
      lines.add("older than its DHCID");
    }
    if (charges.wasFree()) {
      lines.add("last edit was free");
    }
    return lines.isEmpty() ? List.of("none") : lines;
  }

  static List<String> rejections(State state) {
    List<String> lines = new ArrayList<>();
    state
        .rejections()
        .byName()
        .forEach((owner, all) ->
            all.forEach(
                it -> lines.add("%s %s of plan %d".formatted(owner, it.type(), it.plan()))));
    return lines.isEmpty() ? List.of("none") : lines;
  }
}
