package dev.holdfast.cli.plan;

import dev.holdfast.agents.directory.DirectoryContents;
import dev.holdfast.agents.directory.FilesCheckout;
import dev.holdfast.agents.directory.FilesHistory;
import dev.holdfast.agents.git.UnreadableRepositoryException;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planner.ClusterStore;
import dev.holdfast.agents.planner.PlannerStore;
import dev.holdfast.agents.planner.SourceSubmission;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.contract.Limits;
import dev.holdfast.drift.Drift;
import dev.holdfast.mapping.VersionMessages;
import dev.holdfast.source.VersionComparison;
import dev.holdfast.v1.AcceptVersionsRequest;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Gatherers;

/// Runs the submission of a source's files, and reports what it has done beside its plans.
record SourceSubmitter(HoldfastClient client, Console console, SourceSubmission.Request request) {
  private static final int NAMES_SHOWN = 20;

  /// @param goesBack whether to accept the files where they are not newer than the head
  /// @throws CommandException if the files are refused
  SourceSubmission.Result submit(PlanFileReader reader, PlannedContents contents, boolean goesBack)
      throws IOException {
    try (FilesCheckout checkout = reader.checkout()) {
      Optional<String> problem = PlanFileReader.problem(checkout);
      if (problem.isPresent()) {
        throw CommandException.refused(problem.get() + "\nNo plan was submitted.");
      }
      checkout
          .unreadable()
          .ifPresent(it -> console.note("Warning: the files count as unversioned. " + it));
      return submit(
          new DirectoryContents(contents, checkout.zones(), Optional.empty()), checkout, goesBack);
    } catch (UnreadableRepositoryException unreadable) {
      throw new CommandException(ExitCode.REFUSED, unreadable.getMessage(), unreadable);
    }
  }

  private SourceSubmission.Result submit(
      DirectoryContents files, FilesHistory history, boolean goesBack) {
    SourceSubmission.Result result = attempt(files, history);
    if (goesBack && !result.hasChanged() && canGoBack(result.refused())) {
      accept(result.refused());
      result = attempt(files, history);
    }
    refuse(new OutdatedFiles(request.source(), result.refused(), false), result.hasChanged());
    if (files.zones().values().stream().anyMatch(it -> !it.checkout().orElseThrow().isOrdered())) {
      console.note(
          "Some files have neither a commit nor a number, so the store refuses only those old versions that it has seen. Commit them to git, or add --files-number.");
    }
    report(result);
    return result;
  }

  private SourceSubmission.Result attempt(DirectoryContents files, FilesHistory history) {
    try (ClusterStore store = new ClusterStore(client)) {
      return SourceSubmission.submit(request, files, history, store, InstantSource.system());
    } catch (PlannerStore.NotAcceptedException | PlannerStore.OvertakenException refusal) {
      throw new CommandException(ExitCode.REFUSED, refusal.getMessage(), refusal);
    }
  }

  private static boolean canGoBack(List<SourceSubmission.Refused> zones) {
    return !zones.isEmpty()
        && zones.stream().noneMatch(it -> it.standing() == VersionComparison.FORBIDDEN);
  }

  private void accept(List<SourceSubmission.Refused> zones) {
    for (var some : zones.stream().gather(Gatherers.windowFixed(Limits.NAMES_PER_CALL)).toList()) {
      var accept = AcceptVersionsRequest.newBuilder().setSource(request.source());
      accept
          .getHeaderBuilder()
          .setReason(request.reason().orElse("back to " + some.getFirst().own().text()));
      some.forEach(it ->
          accept
              .addVersionsBuilder()
              .setZone(it.zone().toString())
              .setVersion(VersionMessages.message(it.own())));
      client.sources().accept(accept.build());
    }
    console.note(
        "Source %s goes back in %s to %s"
            .formatted(
                request.source(),
                Texts.counted(zones.size(), "zone"),
                zones.getFirst().own().text()));
  }

  /// Ends the command if any zone is outdated.
  static void refuse(OutdatedFiles outdated, boolean hasChanged) {
    if (outdated.zones().isEmpty()) {
      return;
    }
    String end =
        hasChanged
            ? "That version has come during the submission, and replaces what was submitted of these files."
            : "No plan was submitted."
                + (canGoBack(outdated.zones())
                    ? " To make these files live all the same, an operator can add --go-back."
                    : "");
    throw CommandException.refused(String.join("\n", outdated.lines()) + "\n" + end);
  }

  private void report(SourceSubmission.Result result) {
    result
        .withdrawn()
        .forEach(plan ->
            console.note(
                "Plan %d is abandoned, because it contains names that have left the files."
                    .formatted(plan)));
    if (result.left() > 0) {
      console.note(
          "%s left the files. 'holdfast drift' shows what becomes of each."
              .formatted(Texts.counted(result.left(), "name")));
    }
    noteSome(
        result.lostZones(),
        zone -> "Zone %s has no files any more. Its names stay as they are.".formatted(zone));
    noteSome(
        result.drifts().entrySet().stream()
            .sorted(Comparator.comparing(it -> isManual(it.getValue())))
            .toList(),
        it ->
            (isManual(it.getValue())
                    ? "%s keeps a manual change or a rollback, until 'holdfast records give-back' and the next submission. %s."
                    : "%s is left out. %s.")
                .formatted(it.getKey(), it.getValue().detail()));
  }

  private <T> void noteSome(List<T> all, Function<T, String> text) {
    all.stream().limit(NAMES_SHOWN).map(text).forEach(console::note);
    if (all.size() > NAMES_SHOWN) {
      console.note(
          "The list omits %s."
              .formatted(Texts.counted(all.size() - NAMES_SHOWN, "more such line")));
    }
  }

  private static boolean isManual(Drift drift) {
    return drift.cause() == Drift.Cause.CHANGED_BY_HAND;
  }

  /// Whether no name had to be left out.
  static boolean isComplete(SourceSubmission.Result result) {
    return result.drifts().values().stream().allMatch(SourceSubmitter::isManual);
  }
}
