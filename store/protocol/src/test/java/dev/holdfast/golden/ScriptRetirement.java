package dev.holdfast.golden;

import dev.holdfast.drift.Orphans;
import dev.holdfast.endpoint.Change;
import dev.holdfast.guard.Retirement;
import dev.holdfast.protocol.sources.OldOrphanVotes;
import dev.holdfast.protocol.sources.OrphanScan;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Reads permissions to retire names and lists of orphans, and shows what becomes of the orphans.
final class ScriptRetirement {

  private ScriptRetirement() {}

  /// `example. delay 10s budget 3 within 1h`, or `example. never`
  static Command permission(List<String> words) {
    Optional<Retirement.Terms> terms =
        words.contains("never")
            ? Optional.empty()
            : Optional.of(
                new Retirement.Terms(
                    ScriptCommand.duration(words.get(2)),
                    Integer.parseInt(words.get(4)),
                    ScriptCommand.duration(words.get(6))));
    return new Command.SetRetirement(DomainName.of(words.getFirst()), terms);
  }

  /// `example. a.example.,b.example.` or `example. none`, optionally with `and-more` or
  /// `empty-files`
  static Orphans.Report report(List<String> words) {
    return new Orphans.Report(
        DomainName.of(words.get(0)),
        words.get(1).equals("none") ? List.of() : ScriptCommand.names(words.get(1)),
        words.contains("and-more") ? 1 : 0,
        words.contains("empty-files"));
  }

  /// The fates of the names that are still in the planner's list after `command`.
  static List<String> remaining(State state, Command.ReportOrphans command) {
    Orphans list =
        state
            .planners()
            .byKey()
            .get(command.planner())
            .zones()
            .get(command.report().zone())
            .listed();
    Change change = new Change("", "", state.clock(), state.revision() + 1);
    return fates(
        list.names().stream().map(Orphans.Name::owner).toList(),
        OldOrphanVotes.survey(state, list, change).fates());
  }

  static List<String> preview(State state, List<String> words) {
    Orphans.Report report = report(words);
    return fates(report.names(), OldOrphanVotes.preview(state, report));
  }

  static List<String> fates(List<DomainName> names, Map<DomainName, OrphanScan.Fate> fates) {
    return names.stream()
        .map(name ->
            name + " " + (fates.containsKey(name) ? text(fates.get(name)) : "is not missing"))
        .toList();
  }

  private static String text(OrphanScan.Fate fate) {
    return switch (fate) {
      case OrphanScan.Fate.Due due -> "is due at " + due.at();
      case OrphanScan.Fate.Waits waits -> "waits: " + StepText.word(waits.reason());
      case OrphanScan.Fate.Kept kept -> "stays: " + StepText.word(kept.reason());
      case OrphanScan.Fate.Refused refused -> "stays: " + refused.refusal().message();
    };
  }
}
