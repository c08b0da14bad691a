package dev.holdfast.cli.cluster;

import dev.holdfast.cli.console.Times;
import dev.holdfast.v1.Concern;
import dev.holdfast.v1.GetOverviewResponse;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Prints what needs attention, as further paragraphs of `status`.
final class ConcernText {
  private ConcernText() {}

  static String of(GetOverviewResponse overview) {
    return "\n\n"
        + overview.getSummary()
        + (overview.getPartial() ? " This covers only what your roles let you read." : "")
        + overview.getConcernsList().stream()
            .map(ConcernText::paragraph)
            .collect(Collectors.joining());
  }

  private static String paragraph(Concern concern) {
    String severity =
        switch (concern.getSeverity()) {
          case SEVERITY_CRITICAL -> "CRITICAL: ";
          case SEVERITY_NOTICE -> "Note: ";
          default -> "WARNING: ";
        };
    String since = concern.hasSince() ? ", since " + Times.print(concern.getSince()) : "";
    String names =
        concern.getNamesCount() == 0
            ? ""
            : "For example: " + String.join(" ", concern.getNamesList());
    return Stream.of(
            severity + concern.getTitle() + since, concern.getCause(), names, concern.getNextStep())
        .filter(line -> !line.isEmpty())
        .map(line -> line.replaceAll("\\p{Cc}", " "))
        .collect(Collectors.joining("\n  ", "\n\n", ""));
  }
}
