package dev.holdfast.cli.console;

import dev.holdfast.agents.outside.TargetException;
import dev.holdfast.agents.planfile.problem.InvalidPlanException;
import dev.holdfast.agents.primary.PrimaryException;
import dev.holdfast.client.AuditGoneException;
import dev.holdfast.client.BrokenException;
import dev.holdfast.client.HistoryGoneException;
import dev.holdfast.client.HoldfastException;
import dev.holdfast.client.InvalidInputException;
import dev.holdfast.client.NotFoundException;
import dev.holdfast.client.NotPermittedException;
import dev.holdfast.client.OutcomeUnknownException;
import dev.holdfast.client.OverLimitException;
import dev.holdfast.client.RefusedException;
import dev.holdfast.client.ThrottledException;
import dev.holdfast.client.UnauthenticatedException;
import dev.holdfast.client.UnreachableException;
import dev.holdfast.dns.zonefile.InvalidZoneFileException;
import dev.holdfast.mapping.Advice;
import dev.holdfast.mapping.OverrideAdvice;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.tls.UnusableTlsException;
import dev.holdfast.v1.Refusal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;

/// An error message for the user, and the exit code.
///
/// @param sentences whole ones, one or more lines
public record ErrorReport(ExitCode exitCode, String sentences) {

  /// The message for an exception that `command` ended with.
  public static ErrorReport of(Throwable thrown, CommandSpec command) {
    return switch (thrown) {
      case CommandException own -> new ErrorReport(own.exitCode(), own.getMessage());
      case HoldfastException failed -> of(failed, command);
      case TargetException failed ->
          new ErrorReport(
              failed.isUnreachable() ? ExitCode.UNREACHABLE : ExitCode.REFUSED,
              failed.getMessage());
      case PrimaryException failed ->
          new ErrorReport(
              failed.isUnreachable() ? ExitCode.UNREACHABLE : ExitCode.REFUSED,
              failed.getMessage());
      case InvalidPlanException invalid ->
          new ErrorReport(ExitCode.REFUSED, invalid.getMessage() + "\nNo plan was submitted.");
      case InvalidZoneFileException invalid ->
          new ErrorReport(ExitCode.REFUSED, invalid.getMessage());
      case UnusableTlsException unusable ->
          new ErrorReport(ExitCode.USAGE, "TLS: %s.".formatted(unusable.getMessage()));
      case InvalidRecordException invalid -> new ErrorReport(ExitCode.USAGE, invalid.getMessage());
      case IOException unusable -> new ErrorReport(ExitCode.USAGE, of(unusable));
      case UncheckedIOException unusable -> new ErrorReport(ExitCode.REFUSED, chain(unusable));
      case InterruptedException _ -> new ErrorReport(ExitCode.UNREACHABLE, "Interrupted.");
      default ->
          new ErrorReport(
              ExitCode.UNREACHABLE,
              "holdfast itself failed: %s. Whether anything was changed is not known; --debug shows where it failed."
                  .formatted(thrown));
    };
  }

  private static ErrorReport of(HoldfastException failed, CommandSpec command) {
    return switch (failed) {
      case RefusedException refused ->
          new ErrorReport(ExitCode.REFUSED, refusals(refused) + pastGuards(refused, command));
      case InvalidInputException invalid ->
          new ErrorReport(
              ExitCode.USAGE,
              ArgumentNames.of(invalid.field(), command)
                  .map(argument -> argument + ": " + invalid.problem())
                  .orElse(invalid.getMessage()));
      case NotFoundException missing -> new ErrorReport(ExitCode.REFUSED, missing.getMessage());
      case OverLimitException over -> new ErrorReport(ExitCode.REFUSED, over.getMessage());
      case NotPermittedException denied ->
          new ErrorReport(
              ExitCode.REFUSED,
              denied.refusals().stream().map(ErrorReport::line).collect(Collectors.joining("\n")));
      case UnauthenticatedException unknown ->
          new ErrorReport(ExitCode.REFUSED, "Refused: %s.".formatted(unknown.getMessage()));
      case ThrottledException full -> new ErrorReport(ExitCode.REFUSED, throttled(full));
      case HistoryGoneException gone -> new ErrorReport(ExitCode.REFUSED, gone.getMessage());
      case AuditGoneException gone -> new ErrorReport(ExitCode.REFUSED, gone.getMessage() + ".");
      case UnreachableException unreachable ->
          new ErrorReport(ExitCode.UNREACHABLE, unreachable.getMessage());
      case OutcomeUnknownException unknown ->
          new ErrorReport(ExitCode.UNREACHABLE, unknown.getMessage() + advice(unknown, command));
      case BrokenException broken -> new ErrorReport(ExitCode.UNREACHABLE, broken.getMessage());
    };
  }

  private static String advice(OutcomeUnknownException unknown, CommandSpec command) {
    if (unknown.isForgotten()) {
      return "";
    }
    return command.optionsMap().containsKey("--request-id")
        ? Advice.command(" Add --request-id %s to the same command.", unknown.requestId())
        : " Running the command again is safe as well: it begins anew, with a new generation.";
  }

  /// Names the limit that was reached, and when to try again.
  private static String throttled(ThrottledException full) {
    String text = full.refusals().stream().map(ErrorReport::line).collect(Collectors.joining("\n"));
    return full.retryAfter()
        .map(time -> text + " Try again in %s.".formatted(Durations.print(time)))
        .orElse(text);
  }

  private static String refusals(RefusedException refused) {
    List<String> lines = refused.refusals().stream().map(ErrorReport::line).distinct().toList();
    // Refusals that all have the same message are about the request as a whole.
    return lines.size() == 1 && refused.refusals().size() > 1
        ? lines.getFirst()
        : String.join("\n", lines) + leftOut(refused.totalCount() - refused.refusals().size());
  }

  /// Only direct writes take `--grant-override`. The refusal of a plan has its command in its own
  /// message.
  private static String pastGuards(RefusedException refused, CommandSpec command) {
    boolean canGrant = command.optionsMap().containsKey("--grant-override");
    return canGrant && OverrideAdvice.needed(refused.refusals()).isPresent()
        ? "\n" + OverrideAdvice.FOR_COMMAND
        : "";
  }

  /// The line that ends a list of refusals which the node has cut short; empty if it is complete.
  public static String leftOut(int refusals) {
    return refusals <= 0
        ? ""
        : "\nand %s. To see them, correct those above and try again; for a plan, 'holdfast plan diff' lists all of them."
            .formatted(Texts.counted(refusals, "more refusal"));
  }

  /// One refusal. Its message has rule, limit, value and next step.
  public static String line(Refusal refusal) {
    String message = Times.inWholeSeconds(refusal.getMessage());
    return "Refused: " + message + (message.endsWith(".") ? "" : ".");
  }

  /// The message of an exception and of its causes.
  public static String chain(Throwable thrown) {
    String text = thrown.getMessage() == null ? thrown.toString() : thrown.getMessage();
    Throwable cause = thrown.getCause();
    return cause == null || text.contains(String.valueOf(cause.getMessage()))
        ? text
        : text + ": " + chain(cause);
  }

  private static String of(IOException unusable) {
    return switch (unusable) {
      case NoSuchFileException missing ->
          "There is no file or directory " + missing.getMessage() + ".";
      case AccessDeniedException denied ->
          denied.getMessage() + " cannot be used: permission denied.";
      case NotDirectoryException file -> file.getMessage() + " is not a directory.";
      default -> "A file could not be used: " + unusable.getMessage();
    };
  }
}
