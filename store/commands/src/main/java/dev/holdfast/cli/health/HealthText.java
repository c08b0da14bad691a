package dev.holdfast.cli.health;

import dev.holdfast.cli.console.Texts;
import dev.holdfast.cli.console.Times;
import dev.holdfast.cli.drain.DrainText;
import dev.holdfast.mapping.Advice;
import dev.holdfast.v1.Backend;
import dev.holdfast.v1.DrainInForce;
import dev.holdfast.v1.ListBackendsRequest;
import dev.holdfast.v1.PlannerResult;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/// The health of backends as text, pool by pool.
final class HealthText {

  private final Function<Backend, List<String>> preview;
  private final List<String> lines = new ArrayList<>();

  private HealthText(Function<Backend, List<String>> preview) {
    this.preview = preview;
  }

  /// @param preview what the answers would be if this backend changed, a line for each record set
  static String of(
      ListBackendsRequest request,
      List<Backend> backends,
      List<DrainInForce> drains,
      Function<Backend, List<String>> preview) {
    String pools = backends.isEmpty() ? nothing(request) : pools(backends, preview);
    return drains.isEmpty()
        ? pools
        : pools
            + "\n\nThese networks are drained, whether their backends are up or down:\n"
            + DrainText.table(drains);
  }

  private static String nothing(ListBackendsRequest request) {
    if (!request.getName().isEmpty()) {
      return Advice.of(
              "No planner reports backends of this name. 'holdfast explain NAME' shows where its answer comes from.")
          .with("NAME", request.getName())
          .text();
    }
    return request.getZone().isEmpty()
        ? "No planner reports backends."
        : "No planner reports backends of this zone.";
  }

  private static String pools(List<Backend> backends, Function<Backend, List<String>> preview) {

    HealthText text = new HealthText(preview);
    byPool(backends).forEach(text::addPool);
    return String.join("\n", text.lines);
  }

  private static SortedMap<String, List<Backend>> byPool(List<Backend> backends) {
    SortedMap<String, List<Backend>> pools = new TreeMap<>();
    for (Backend backend : backends) {
      List<String> names =
          backend.getPoolsCount() == 0 ? List.of("no pool") : backend.getPoolsList();
      names.forEach(pool -> pools.computeIfAbsent(pool, _ -> new ArrayList<>()).add(backend));
    }
    return pools;
  }

  private void addPool(String pool, List<Backend> backends) {
    long up = backends.stream().filter(it -> !it.getDown() && !it.getUnchecked()).count();
    lines.add("%s: %d of %s up".formatted(pool, up, Texts.counted(backends.size(), "backend")));
    for (Backend backend : backends) {
      if (backend.getUnchecked()) {
        lines.add("  ?     " + backend.getCheck());
        lines.add("        no health state: its planners lack the role planner at its names");
        continue;
      }
      lines.add("  %-4s  %s".formatted(state(backend.getDown()), backend.getCheck()));
      // Nodes of earlier releases return no health state.
      if (backend.hasSince()) {
        lines.add("        " + healthState(backend));
      }
      backend.getResultsList().forEach(result -> lines.add("        " + result(result)));
      backend.getNotCountedList().forEach(result -> lines.add("        " + result(result)));
      lines.add("        " + change(backend));
      preview.apply(backend).forEach(line -> lines.add("          " + line));
    }
  }

  private static String healthState(Backend backend) {
    return "health state: %s since %s%s%s"
        .formatted(
            state(backend.getDown()),
            Times.print(backend.getSince()),
            cause(backend.getProblem()),
            backend.getOld() ? " (stale: no planner with a vote checks it)" : "");
  }

  private static String result(PlannerResult result) {
    String state = state(result.getDown());
    String cause = cause(result.getProblem());
    String present = state + " since " + Times.print(result.getSince()) + cause;
    String lastReport = Times.print(result.getReportedAt());
    String text =
        switch (result.getVote()) {
          case VOTE_STATE_COUNTS, VOTE_STATE_UNSPECIFIED, UNRECOGNIZED -> present;
          case VOTE_STATE_UNCONFIRMED -> present + " (counts only after more checks)";
          case VOTE_STATE_SILENT -> state + cause + " (not reported any more, but the vote counts)";
          case VOTE_STATE_LOST -> "has lost its votes; last report at " + lastReport;
        };
    return result.getPlanner() + ": " + text;
  }

  private static String cause(String problem) {
    return problem.isEmpty() ? "" : ", " + problem;
  }

  private static String change(Backend backend) {
    int reports = backend.getReportsToChange();
    return "goes %s when %s %s it %s"
        .formatted(
            state(!backend.getDown()),
            Texts.counted(reports, "more planner"),
            reports == 1 ? "reports" : "report",
            state(!backend.getDown()));
  }

  private static String state(boolean down) {
    return down ? "down" : "up";
  }
}
