package dev.holdfast.cli.connect;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.EffectText;
import dev.holdfast.cli.console.ErrorReport;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.mapping.OverrideAdvice;
import dev.holdfast.v1.OperatorAction;
import dev.holdfast.v1.PreviewActionResponse;
import java.util.List;
import picocli.CommandLine.Option;

/// The option `--dry-run` of an operator's act.
///
/// A preview is a read with a method of its own. As a flag in the real request, it would be ignored
/// by a node of an older release, which would then carry the act out.
public final class DryRun {
  public static final String NOTHING_CHANGED = "This was a dry run. Nothing was changed.";

  @Option(
      names = "--dry-run",
      description =
          "Change nothing, and print the effect that the command would have. The exit code is 1 if it would be refused.")
  private boolean isAsked;

  public boolean isAsked() {
    return isAsked;
  }

  public static ExitCode show(
      HoldfastClient client, Console console, OperatorAction.Builder action) {
    return show(console, client.cluster().preview(action.build()));
  }

  public static ExitCode show(Console console, PreviewActionResponse preview) {
    return show(
        console,
        preview,
        preview.getRefusalsList().stream().map(ErrorReport::line).distinct().toList());
  }

  /// @param refusals the lines that are printed for the refusals of `preview`
  public static ExitCode show(
      Console console, PreviewActionResponse preview, List<String> refusals) {
    boolean isRefused = preview.getRefusalsCount() > 0;
    if (!isRefused && !preview.getHeader().hasEffect()) {
      throw CommandException.refused(
          "Node %s runs an older release, which does not report effects. Nothing was changed. Upgrade it, or ask another node with --server."
              .formatted(preview.getHeader().getNodeId()));
    }
    refusals.forEach(console::note);
    if (OverrideAdvice.needed(preview.getRefusalsList()).isPresent()) {
      console.note(OverrideAdvice.FOR_DRY_RUN);
    }
    console.show(
        preview,
        () ->
            (isRefused ? "" : EffectText.of(preview.getHeader().getEffect()) + "\n")
                + NOTHING_CHANGED);
    return isRefused ? ExitCode.REFUSED : ExitCode.DONE;
  }
}
