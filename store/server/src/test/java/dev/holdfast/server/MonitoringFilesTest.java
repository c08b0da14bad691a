package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Goal: alerts and dashboard use metrics that nodes export, and each alert has its row in the
/// runbook.
class MonitoringFilesTest {

  private static final Path DOCS = Path.of("../../docs");
  private static final Pattern METRIC = Pattern.compile("holdfast_[a-z_]+");
  private static final Pattern METRIC_ROW = Pattern.compile("(?m)^\\| `(holdfast_\\w+)`");
  private static final Pattern ALERT = Pattern.compile("alert: (\\w+)");
  private static final Pattern ROW = Pattern.compile("<a id=\"(\\w+)\">");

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

  @Test
  void theRunbookExplainsEachAlert() throws IOException {
    Set<String> alerts = found(ALERT, 1, "monitoring/alerts.yml");

    assertThat(alerts)
        .isEqualTo(found(ROW, 1, "runbook.md"))
        .isEqualTo(found(Pattern.compile("runbook.md#(\\w+)"), 1, "monitoring/alerts.yml"));
  }
}
