package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.v1.DriftCause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Goal: alerts and dashboard use metrics that nodes export, each alert has its row in the runbook,
/// and no cause of drift pages without a decision.
class MonitoringFilesTest {

  private static final Path DOCS = Path.of("../../docs");
  private static final Pattern METRIC = Pattern.compile("holdfast_[a-z_]+");
  private static final Pattern METRIC_ROW = Pattern.compile("(?m)^\\| `(holdfast_\\w+)`");
  private static final Pattern ALERT = Pattern.compile("alert: (\\w+)");
  private static final Pattern ROW = Pattern.compile("<a id=\"(\\w+)\">");
  private static final Pattern SEVERITY = Pattern.compile("severity: (\\w+)");
  private static final Pattern DRIFT =
      Pattern.compile(
          "holdfast_drift_(?:names|age_seconds)(?:\\{cause(?<operator>[=!~]+)\"(?<causes>[^\"]*)\")?");

  private static Set<String> found(Pattern pattern, int group, String file) throws IOException {
    return pattern
        .matcher(Files.readString(DOCS.resolve(file)))
        .results()
        .map(match -> match.group(group))
        .collect(Collectors.toSet());
  }

  /// [MetricsTest] compares the page with what a node exports.
  @Test
  void alertsAndDashboardUseDocumentedMetrics() throws IOException {
    Set<String> documented = found(METRIC_ROW, 1, "reference/metrics.md");

    assertThat(
            Stream.concat(
                found(METRIC, 0, "monitoring/alerts.yml").stream(),
                found(METRIC, 0, "monitoring/dashboard.json").stream()))
        .hasSizeGreaterThan(20)
        .allSatisfy(
            used -> assertThat(documented).contains(used.replaceFirst("_(bucket|count)$", "")));
  }

  /// A new cause does not compile until somebody has decided on its alert here. It must not page if
  /// an upgrade alone can bring it about.
  private static Set<String> severitiesOf(DriftCause cause) {
    return switch (cause) {
      case DRIFT_CAUSE_WAITING_FOR_ENACTOR,
          DRIFT_CAUSE_REFUSED_BY_GUARD,
          DRIFT_CAUSE_NOT_EXAMINED,
          DRIFT_CAUSE_NO_SUCH_ZONE,
          DRIFT_CAUSE_NOT_PROPOSED,
          DRIFT_CAUSE_NEWER_FILES,
          DRIFT_CAUSE_HEALTH_UNKNOWN,
          DRIFT_CAUSE_DEAD_ANSWER,
          DRIFT_CAUSE_REMOVAL_LIMITED,
          DRIFT_CAUSE_LOOKUP_FAILED,
          DRIFT_CAUSE_ATOMIC_PLAN,
          DRIFT_CAUSE_NAME_ORDER ->
          Set.of("page");
      case DRIFT_CAUSE_CHANGED_BY_HAND,
          DRIFT_CAUSE_ROLLED_BACK,
          DRIFT_CAUSE_FROZEN,
          DRIFT_CAUSE_NOT_IN_FILES,
          DRIFT_CAUSE_FILE_ERROR,
          DRIFT_CAUSE_FILES_BEHIND,
          DRIFT_CAUSE_FILES_DIVERGED,
          DRIFT_CAUSE_FILES_NOT_COMPARABLE,
          DRIFT_CAUSE_FILES_CONTESTED,
          DRIFT_CAUSE_FILES_NOT_LIVE,
          DRIFT_CAUSE_SOA_DIFFERS ->
          Set.of("ticket");
      // Rollouts have alerts on their own metrics, and a retirement ends by itself.
      case DRIFT_CAUSE_WAITING_FOR_STAGE, DRIFT_CAUSE_ROLLOUT_ABORTED, DRIFT_CAUSE_RETIRING ->
          Set.of();
      // They stand for a cause that the rules do not know.
      case DRIFT_CAUSE_UNSPECIFIED, UNRECOGNIZED -> Set.of();
    };
  }

  @ParameterizedTest
  @EnumSource
  void eachCauseOfDriftHasTheSeverityThatWasDecidedForIt(DriftCause cause) throws IOException {
    String label =
        cause.name().replace("DRIFT_CAUSE_", "").toLowerCase(Locale.ROOT).replace('_', '-');
    Set<String> severities = new HashSet<>();
    for (String rule : ALERT.split(Files.readString(DOCS.resolve("monitoring/alerts.yml")), -1)) {
      if (DRIFT.matcher(rule).results().anyMatch(selector -> selects(selector, label))) {
        SEVERITY.matcher(rule).results().forEach(severity -> severities.add(severity.group(1)));
      }
    }

    assertThat(severities).isEqualTo(severitiesOf(cause));
  }

  /// A selector without a matcher for the label `cause` has all causes.
  private static boolean selects(MatchResult selector, String cause) {
    return selector.group("causes") == null
        || cause.matches(selector.group("causes")) != selector.group("operator").startsWith("!");
  }

  @Test
  void theRunbookExplainsEachAlert() throws IOException {
    Set<String> alerts = found(ALERT, 1, "monitoring/alerts.yml");

    assertThat(alerts)
        .isEqualTo(found(ROW, 1, "runbook.md"))
        .isEqualTo(found(Pattern.compile("runbook.md#(\\w+)"), 1, "monitoring/alerts.yml"));
  }
}
