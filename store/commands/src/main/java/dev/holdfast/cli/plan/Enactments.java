package dev.holdfast.cli.plan;

import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ErrorReport;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.v1.EnactMode;
import dev.holdfast.v1.EnactPlanResponse;
import java.util.Map;
import java.util.stream.Collectors;

/// Prints the result of enacting a plan.
final class Enactments {

  private Enactments() {}

  static EnactMode mode(boolean atomic) {
    return atomic ? EnactMode.ENACT_MODE_ATOMIC : EnactMode.ENACT_MODE_INDEPENDENT;
  }

  /// Prints the verdicts. The exit code is that of a refusal if any endpoint was refused.
  static ExitCode show(Console console, long generation, EnactPlanResponse response) {
    return show(console, Map.of(generation, response));
  }

  /// Prints the verdicts of several plans, by their generations. As JSON, they are one response.
  static ExitCode show(Console console, Map<Long, EnactPlanResponse> responses) {
    EnactPlanResponse all =
        responses.values().stream()
            .reduce((one, next) ->
                one.toBuilder()
                    .mergeFrom(next)
                    .setEnactedCount(one.getEnactedCount() + next.getEnactedCount())
                    .setAlreadyLiveCount(one.getAlreadyLiveCount() + next.getAlreadyLiveCount())
                    .setRefusedCount(one.getRefusedCount() + next.getRefusedCount())
                    .build())
            .orElseThrow();
    console.show(
        all,
        () ->
            responses.entrySet().stream()
                .map(it -> text(it.getKey(), it.getValue()))
                .collect(Collectors.joining("\n")));
    responses.forEach((generation, response) -> noteRefusals(console, generation, response));
    return all.getRefusedCount() == 0 ? ExitCode.DONE : ExitCode.REFUSED;
  }

  private static void noteRefusals(Console console, long generation, EnactPlanResponse response) {
    response.getVerdictsList().stream()
        .flatMap(verdict -> verdict.getRefusalsList().stream())
        .map(ErrorReport::line)
        .distinct()
        .forEach(console::note);

    long listed =
        response.getVerdictsList().stream().filter(it -> it.getRefusalsCount() > 0).count();
    if (listed < response.getRefusedCount()) {
      console.note(
          "Only %d of the %d refused names are listed. To see all: holdfast plan diff %d"
              .formatted(listed, response.getRefusedCount(), generation));
    }
  }

  private static String text(long generation, EnactPlanResponse response) {
    String text =
        "Plan %d is live at %s"
            .formatted(
                generation,
                Texts.counted(response.getEnactedCount() + response.getAlreadyLiveCount(), "name"));
    if (response.getAlreadyLiveCount() > 0) {
      text += ", of which %d had it already".formatted(response.getAlreadyLiveCount());
    }
    return response.getRefusedCount() == 0
        ? text + "."
        : text + ", and was refused at %d.".formatted(response.getRefusedCount());
  }
}
