package dev.holdfast.cli.plan;

import dev.holdfast.agents.planfile.check.PlanCheck;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.layout.PlanSource;
import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.record.DomainName;
import java.io.IOException;
import java.util.Collection;
import java.util.List;

/// Carries out `--fail-on-warnings` for plan files.
///
/// The warnings of the reader and of the store's preview count, which the command has printed. The
/// store cannot review a zone that it lacks, so [PlanCheck] stands in for it there.
final class PlanWarnings {

  private PlanWarnings() {}

  /// Ends the command if the files have a warning, or if the store could not review them.
  static void refuseAny(
      PlanSource source,
      PlannedContents files,
      FileReview review,
      HoldfastClient client,
      Console console)
      throws IOException {
    if (review.unjudged().isPresent()) {
      throw CommandException.refused(
          "--fail-on-warnings refuses files that the store cannot review: %s\nNothing was changed."
              .formatted(review.unjudged().get()));
    }
    List<PlanProblem> inNewZones =
        inZones(MissingZones.among(files.zones(), client), source, files);
    inNewZones.forEach(it -> console.note("Warning: " + it));
    refuseAny(
        files.remarks().size()
            + inNewZones.size()
            + review.diff().getHeader().getRecordWarningsCount());
  }

  static void refuseAny(int warnings) {
    if (warnings > 0) {
      throw CommandException.refused(
          "--fail-on-warnings refuses the plan for %s. Nothing was changed."
              .formatted(Texts.counted(warnings, "warning")));
    }
  }

  private static List<PlanProblem> inZones(
      Collection<DomainName> zones, PlanSource source, PlannedContents files) throws IOException {
    return zones.isEmpty()
        ? List.of()
        : PlanCheck.of(source).warnings().stream()
            .filter(it ->
                it.warning()
                    .filter(found -> zones.stream().anyMatch(found.owner()::isWithin))
                    .isPresent())
            .filter(it -> !files.remarks().contains(it))
            .toList();
  }
}
