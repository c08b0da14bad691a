package dev.holdfast.spec.trace;

import dev.holdfast.spec.CheckException;
import dev.holdfast.spec.TlcPool;
import dev.holdfast.spec.TlcReport;
import dev.holdfast.spec.TraceRun;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Checks with TLC whether the commits, health states and answers in a trace are a behaviour of
/// `Holdfast.tla`. [TraceCheck] includes this check, which alone is much faster.
public final class AnswerCheck {

  /// The key in [AnswerReport#steps] that counts the plans and offers that have moved a head.
  public static final String HEAD_MOVES = "moves of a head";

  private static final Pattern ENDED = Pattern.compile("\"?ended (\\d+)\"?");
  private static final Pattern STOPPED = Pattern.compile("\"?stopped (\\d+) (\\d+)\"?");
  private static final Pattern BROKEN = Pattern.compile("\"?broken (\\d+) (\\w+) (.*?)\"?");

  /// A fault mostly shows at many names. This many events of a section are explained.
  private static final int MAX_EXPLAINED = 20;

  private AnswerCheck() {}

  /// Checks all sections that have values.
  ///
  /// @throws CheckException if `file` holds no trace
  public static AnswerReport check(Path file) throws InterruptedException {
    try (TlcPool pool = TlcPool.forShortUse()) {
      return check(TraceReader.read(file), pool);
    }
  }

  private static AnswerReport check(List<Section> sections, TlcPool pool)
      throws InterruptedException {
    Map<String, Long> steps = new TreeMap<>();
    List<UnexplainedEvent> rejected = new ArrayList<>();
    for (Section section : sections) {
      List<ModelRuns.Run> runs = ModelRuns.of(section);
      rejected.addAll(rejected(section, runs, pool));
      for (ModelRuns.Run run : runs) {
        for (ModelStep step : run.steps()) {
          steps.merge(RunRows.action(step), step.event() > 0 ? 1L : 0L, Long::sum);
        }
      }
      steps.merge(
          HEAD_MOVES,
          section.events().stream().filter(it -> it.fields("after").has("commit")).count(),
          Long::sum);
    }
    return new AnswerReport(steps, rejected);
  }

  /// The events at which runs stop, in their order.
  static List<UnexplainedEvent> rejected(Section section, List<ModelRuns.Run> runs, TlcPool pool)
      throws InterruptedException {
    Map<Integer, RejectedStep> byEvent = new TreeMap<>();
    for (RejectedStep step : rejectedSteps(runs, pool)) {
      byEvent.putIfAbsent(step.run().steps().get(step.index()).event(), step);
    }
    return byEvent.values().stream().limit(MAX_EXPLAINED).map(it -> it.in(section)).toList();
  }

  /// A second search says why runs stop, because that doubles the work for each row.
  static List<RejectedStep> rejectedSteps(List<ModelRuns.Run> runs, TlcPool pool)
      throws InterruptedException {
    if (runs.isEmpty()) {
      return List.of();
    }
    AnswerModule module = AnswerModule.of(runs);
    Set<Integer> ended =
        lines(run(module, false, pool), ENDED)
            .map(it -> Integer.parseInt(it.group(1)))
            .collect(Collectors.toSet());
    List<ModelRuns.Run> stopped =
        IntStream.range(0, module.alike().size())
            .filter(index -> !ended.contains(index + 1))
            .mapToObj(module.alike()::get)
            .flatMap(List::stream)
            .toList();
    return stopped.isEmpty() ? List.of() : explained(AnswerModule.of(stopped), pool);
  }

  private static List<RejectedStep> explained(AnswerModule module, TlcPool pool)
      throws InterruptedException {
    TlcReport report = run(module, true, pool);
    Map<String, Map<String, String>> broken = new HashMap<>();
    lines(report, BROKEN)
        .forEach(it ->
            broken
                .computeIfAbsent(it.group(1), _ -> new LinkedHashMap<>())
                .put(it.group(2), it.group(3).replace("\\\"", "\"")));
    List<RejectedStep> rejected = new ArrayList<>();
    for (MatchResult stop : lines(report, STOPPED).toList()) {
      int index = Integer.parseInt(stop.group(2)) - 1;
      for (ModelRuns.Run run : module.alike().get(Integer.parseInt(stop.group(1)) - 1)) {
        rejected.add(new RejectedStep(run, index, broken.getOrDefault(stop.group(1), Map.of())));
      }
    }
    if (rejected.isEmpty()) {
      throw new CheckException("TLC has neither explained the answers nor said where it stopped.");
    }
    return rejected;
  }

  private static TlcReport run(AnswerModule module, boolean tellsWhy, TlcPool pool)
      throws InterruptedException {
    TlcReport report =
        TraceRun.of("AnswerTrace", "AnswerData", module.text(), tellsWhy ? 1 : 0, pool);
    String complaint = TraceRun.complaint(report);
    if (!complaint.isEmpty()) {
      throw new CheckException("TLC cannot check the answers in the trace. " + complaint);
    }
    return report;
  }

  private static Stream<MatchResult> lines(TlcReport report, Pattern pattern) {
    return report.loose().stream()
        .map(pattern::matcher)
        .filter(Matcher::matches)
        .map(Matcher::toMatchResult);
  }
}
