package dev.holdfast.protocol.state;

import dev.holdfast.format.Legacy;
import java.util.List;
import java.util.function.Supplier;

/// The subjects and results of audit entries as formats before `Feature.AUDIT_WORDING` store them.
/// Members of different releases compare checksums that include these texts, so they must never
/// change. A command or an outcome without a case here has the same text in all formats.
@Legacy
public final class OldAuditTexts {

  private OldAuditTexts() {}

  /// @param newest the subjects in the newest format
  public static List<String> subjects(Command command, Supplier<List<String>> newest) {
    return switch (command) {
      case Command.EnactPlan enact ->
          List.of(
              "plan " + enact.generation(),
              enact.wantedOnly() ? "what is left of it" : scope(enact.scope()));
      case Command.ReportEnactment report ->
          List.of(
              "target " + report.target(),
              "plan " + report.generation(),
              report.endpoints().size() + " endpoints");
      case Command.RollBack back when back.selection() instanceof Command.Selection.LiveFrom from ->
          List.of("all that is live from plan " + from.generation());
      case Command _ -> newest.get();
    };
  }

  private static String scope(Command.Scope scope) {
    return switch (scope) {
      case Command.Scope.All() -> "all its endpoints";
      case Command.Scope.Named(var endpoints) -> endpoints.size() + " endpoints";
    };
  }

  public static String result(Outcome outcome) {
    return switch (outcome) {
      case Outcome.RecordSetsStaged staged ->
          staged.endpoints() + " endpoints staged in " + staged.chunks() + " chunks";
      case Outcome.PlanSealed sealed ->
          "sealed with " + sealed.endpoints() + " endpoints, digest " + sealed.digest();
      case Outcome.PlanEnacted enacted ->
          "%d endpoints enacted, %d live already, %d refused"
              .formatted(enacted.enacted(), enacted.alreadyLive(), enacted.refused().size());
      case Outcome.RolledBack back ->
          "%d endpoints rolled back as generation %d%s"
              .formatted(back.endpoints(), back.generation(), back.frozen() ? " and frozen" : "");
      case Outcome.RecordSetsPut put ->
          put.endpoints() + " endpoints written as generation " + put.generation();
      case Outcome.RecordSetsDeleted deleted ->
          deleted.recordSets() + " record sets deleted as generation " + deleted.generation();
      case Outcome.Transacted made ->
          (made.held() ? "all comparisons held; " : "not all comparisons held; ")
              + made.endpoints()
              + " endpoints written as generation "
              + made.generation();
      case Outcome.CleanedUp cleaned ->
          "%d plans cleaned, %d spared".formatted(cleaned.cleaned().size(), cleaned.spared().size())
              + (cleaned.forgotten() == 0
                  ? ""
                  : ", %d deleted names forgotten".formatted(cleaned.forgotten()));
      case Outcome.EnactmentClaimed claimed -> "claimed until " + claimed.expiresAt();
      case Outcome.EnactmentReported reported ->
          "%d endpoints reported, %d before, %d refused"
              .formatted(
                  reported.reported(), reported.alreadyReported(), reported.refused().size());
      case Outcome.BackendsReported reported -> reported.changed() + " backends went up or down";
      case Outcome.OrphansReported it ->
          "%d names retired as generation %d".formatted(it.retired().size(), it.generation());
      case Outcome.Drained drained ->
          "drain "
              + drained.drain()
              + drained.until().map(end -> ", until " + end).orElse("")
              + (drained.changed() == 0 ? "" : ", %d changed at once".formatted(drained.changed()));
      case Outcome.GivenBack given -> given.names().size() + " names given back";
      case Outcome.HistoryLimitSet set -> "%d contents kept".formatted(set.contents());
      case Outcome.ZoneImported loaded -> loaded.endpoints() + " endpoints imported";
      case Outcome.TokenAdded added ->
          "added" + added.expiresAt().map(end -> ", valid until " + end).orElse("");
      case Outcome.RollOutMoved moved -> "roll-out %d ".formatted(moved.rollOut()) + phase(moved);
      case Outcome _ -> outcome.summary();
    };
  }

  private static String phase(Outcome.RollOutMoved moved) {
    return switch (moved.phase()) {
      case RUNNING ->
          "%s stage %d, %d endpoints changed"
              .formatted(
                  moved.hasPassed() ? "goes on with" : "stays in",
                  moved.stage(),
                  moved.endpoints());
      case DONE -> "done, %d endpoints changed".formatted(moved.endpoints());
      case ABORTED ->
          "aborted in stage %d, %d endpoints restored as generation %d, %d not restored"
              .formatted(moved.stage(), moved.endpoints(), moved.generation(), moved.notRestored());
      case RESUMED -> "resumed";
    };
  }
}
