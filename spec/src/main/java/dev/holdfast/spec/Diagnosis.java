package dev.holdfast.spec;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the result of a TLC run from its exit code and its messages. If the two disagree, the run
/// has failed.
final class Diagnosis {

  private static final Pattern BROKEN =
      Pattern.compile("(?:Invariant|Action property) (\\w+) is violated");
  private static final int LINES_SHOWN = 8;

  private Diagnosis() {}

  /// @param asked the configuration of the run
  static TlcResult of(TlcReport report, Configuration asked) {
    // TLC only warns, and may then miss a counterexample or report a false one.
    if (report.messages(Message.LIVENESS_WITH_SYMMETRY).findAny().isPresent()) {
      return new TlcResult.Failed(
          "TLC cannot check liveness reliably under SYMMETRY. Remove SYMMETRY from the"
              + " configuration.");
    }
    return switch (report.exitCode()) {
      case 0 -> held(report);
      case 10 -> failed("An assumption of the module is false", report);
      case 11 -> failed("A state has no next state", report);
      case 12 ->
          broken(report, Message.INVARIANT_BROKEN, Breach.Kind.STATE)
              .or(() -> broken(report, Message.INVARIANT_BROKEN_INITIALLY, Breach.Kind.STATE))
              .orElseGet(() -> unclear(report));
      case 13 ->
          broken(report, Message.STEP_PROPERTY_BROKEN, Breach.Kind.STEP)
              .or(() -> onlyProperty(report, Message.STEP_PROPERTY_BROKEN, Breach.Kind.STEP, asked))
              .or(() -> onlyProperty(report, Message.LIVENESS_BROKEN, Breach.Kind.LIVENESS, asked))
              .orElseGet(() -> unclear(report));
      case 75, 76 -> failed("An expression cannot be evaluated", report);
      case 150 -> new TlcResult.Failed("The module does not parse: " + complaints(report));
      case 151 -> failed("The configuration does not fit the module", report);
      default -> unclear(report);
    };
  }

  private static TlcResult held(TlcReport report) {
    return report.messages(Message.SUCCESS).findAny().isPresent() || report.walks().isPresent()
        ? new TlcResult.Held()
        : unclear(report);
  }

  private static Optional<TlcResult> broken(TlcReport report, int code, Breach.Kind kind) {
    return report
        .messages(code)
        .map(message -> BROKEN.matcher(message.text()))
        .filter(Matcher::find)
        .map(match -> (TlcResult) new TlcResult.Broke(new Breach(kind, match.group(1))))
        .findFirst();
  }

  /// TLC does not name a broken liveness property or refinement step, so it is known only if there
  /// is just one property.
  private static Optional<TlcResult> onlyProperty(
      TlcReport report, int code, Breach.Kind kind, Configuration asked) {
    if (report.messages(code).findAny().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        asked.properties().size() == 1
            ? new TlcResult.Broke(new Breach(kind, asked.properties().getFirst()))
            : new TlcResult.Failed(
                "One of %s is broken, but TLC does not report which. Check them one at a time."
                    .formatted(String.join(", ", asked.properties()))));
  }

  private static TlcResult failed(String what, TlcReport report) {
    return report.messages().stream()
        .filter(Message::isError)
        .findFirst()
        .<TlcResult>map(message -> new TlcResult.Failed(what + ": " + message.text()))
        .orElseGet(() -> unclear(report));
  }

  private static TlcResult unclear(TlcReport report) {
    return new TlcResult.Failed(
        "TLC ended with exit code %d, which its messages do not explain: %s"
            .formatted(report.exitCode(), complaints(report)));
  }

  private static String complaints(TlcReport report) {
    List<String> lines =
        report.loose().stream()
            .map(String::strip)
            .filter(line -> !line.isEmpty())
            .filter(line ->
                !line.startsWith("Parsing file ") && !line.startsWith("Semantic processing "))
            .filter(line ->
                !line.startsWith("Starting SANY") && !line.equals("Residual stack trace follows:"))
            .limit(LINES_SHOWN)
            .toList();
    return lines.isEmpty() ? "It printed nothing else." : String.join(" ", lines);
  }
}
