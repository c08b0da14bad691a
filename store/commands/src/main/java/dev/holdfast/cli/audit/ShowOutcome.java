package dev.holdfast.cli.audit;

import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ErrorReport;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Times;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.GetOutcomeResponse;
import dev.holdfast.v1.Refusal;
import dev.holdfast.v1.RefusedOutcome;
import dev.holdfast.v1.UnknownRequest;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// Prints the outcome of a request.
@Command(
    name = "outcome",
    description = {
      "Shows whether a change was made, after its command ended without an answer.",
      "The exit code is 0 if the change was made, 1 if it was refused, and 3 if the"
          + " store does not know the request id."
    },
    footer = "  holdfast outcome 3f0f9a52-8d0e-4a64-9f0d-2b6f2f0a8f11")
public final class ShowOutcome extends ClusterCommand {

  @Parameters(paramLabel = "ID", description = "The request id that the failed command printed.")
  private String id;

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    GetOutcomeResponse response = client.outcome(id);
    console.show(response, () -> text(response));
    return switch (response.getOutcomeCase()) {
      case ACCEPTED -> ExitCode.DONE;
      case REFUSED -> ExitCode.REFUSED;
      case UNKNOWN, OUTCOME_NOT_SET -> ExitCode.UNREACHABLE;
    };
  }

  private static String text(GetOutcomeResponse response) {
    return switch (response.getOutcomeCase()) {
      case ACCEPTED ->
          "Done at %s, revision %d: %s."
              .formatted(
                  Times.print(response.getAccepted().getAt()),
                  response.getAccepted().getRevision(),
                  Times.inWholeSeconds(response.getAccepted().getResult()));
      case REFUSED -> refused(response.getRefused());
      case UNKNOWN, OUTCOME_NOT_SET ->
          unknown(response.getUnknown(), response.getHeader().getRevision());
    };
  }

  private static String refused(RefusedOutcome refused) {
    return "Refused at %s, revision %d; nothing was changed:%n%s%s"
        .formatted(
            Times.print(refused.getAt()),
            refused.getRevision(),
            refused.getRefusalsList().stream()
                .map(Refusal::getMessage)
                .map(Times::inWholeSeconds)
                .map(message -> "  " + message)
                .collect(Collectors.joining(System.lineSeparator())),
            ErrorReport.leftOut(refused.getTotalCount() - refused.getRefusalsCount()));
  }

  private static String unknown(UnknownRequest unknown, long revision) {
    String never =
        unknown.hasForgottenBefore()
            ? "Unknown: the change was not made up to revision %d, unless it was made before %s, which the store no longer remembers."
                .formatted(revision, Times.print(unknown.getForgottenBefore()))
            : "Unknown: the change was not made up to revision %d.".formatted(revision);
    return never
        + " It may still arrive. To be sure, send it again with the same --request-id, which is"
        + " idempotent.";
  }
}
