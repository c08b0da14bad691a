package dev.holdfast.chaos.run;

import dev.holdfast.chaos.report.Check;
import dev.holdfast.spec.trace.AnswerCheck;
import dev.holdfast.spec.trace.AnswerReport;
import dev.holdfast.spec.trace.TraceCheck;
import dev.holdfast.spec.trace.TraceReport;
import dev.holdfast.spec.trace.UnexplainedEvent;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Checks the nodes' traces against the specification.
///
/// `Holdfast.tla` judges the commits, health states and answers in the longest trace. The model of
/// the store needs seconds for hundreds of events, so it checks only the beginning of some
/// sections; a section begins at each start of a node.
public final class Traces {

  /// More than a run of two minutes records, and little enough for the memory of TLC.
  private static final int MAX_LINES = 10_000;

  private static final int MAX_SECTIONS = 4;
  private static final int MAX_EVENTS = 250;
  private static final String START = "{\"record\":\"start\"";
  private static final String EVENT = "{\"record\":\"event\"";

  private final Map<String, Long> counts = new LinkedHashMap<>();
  private final List<String> against = new ArrayList<>();

  private Traces() {}

  /// @param directory holds a trace of each node
  public static Check check(Path directory) throws IOException, InterruptedException {
    return new Traces().judge(directory);
  }

  /// Deletes the traces of stopped nodes, so that their next start begins new ones.
  static void discard(Path directory) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.jsonl")) {
      for (Path file : files) {
        Files.delete(file);
      }
    }
  }

  private Check judge(Path directory) throws IOException, InterruptedException {
    List<List<String>> sections = new ArrayList<>();
    for (Path trace : traces(directory)) {
      sections.addAll(sections(trace));
    }
    List<List<String>> chosen = spread(sections);
    for (int i = 0; i < chosen.size(); i++) {
      Path excerpt = Files.write(directory.resolve("excerpt-%d".formatted(i)), chosen.get(i));
      explain(TraceCheck.check(excerpt));
    }
    counts.put("sections recorded", (long) sections.size());
    counts.put("looked at", (long) chosen.size());
    if (chosen.isEmpty()) {
      against.add("no node recorded anything");
    } else {
      judgeAnswers(directory);
    }
    return Check.of(
        "traces",
        "The model Holdfast explains the commits and answers that a node recorded, and the model of"
            + " the store explains the beginnings of some runs of the nodes.",
        counts,
        against);
  }

  private void judgeAnswers(Path directory) throws IOException, InterruptedException {
    Path longest =
        Collections.max(traces(directory), Comparator.comparingLong(it -> it.toFile().length()));
    Path excerpt = directory.resolve("excerpt-of-answers");
    try (Stream<String> lines = Files.lines(longest)) {
      Files.write(excerpt, lines.limit(MAX_LINES).toList());
    }
    AnswerReport report = AnswerCheck.check(excerpt);
    for (UnexplainedEvent event : report.rejected()) {
      against.add("in " + longest.getFileName() + ":");
      against.addAll(event.text().lines().toList());
    }
    require("moves of a head", report.count(AnswerCheck.HEAD_MOVES));
    require("writes of a name", report.count("EnactPlan", "WriteDirectly"));
    counts.put("refreshes of a name", report.count("Refresh"));
  }

  /// Every run has planners with commits, so a check without these steps has judged nothing.
  private void require(String steps, long count) {
    counts.put(steps, count);
    if (count == 0) {
      against.add("nothing was checked: there are no " + steps);
    }
  }

  private static List<Path> traces(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> file.toString().endsWith(".jsonl"))
          .filter(file -> !file.toString().endsWith(".consensus.jsonl"))
          .sorted()
          .toList();
    }
  }

  /// The beginning of each section with events.
  private static List<List<String>> sections(Path trace) throws IOException {
    List<List<String>> sections = new ArrayList<>();
    try (BufferedReader lines = Files.newBufferedReader(trace)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.startsWith(START)) {
          sections.add(new ArrayList<>());
        }
        if (sections.getLast().size() <= MAX_EVENTS && line.endsWith("}")) {
          sections.getLast().add(line);
        }
      }
    }
    return sections.stream()
        .filter(section -> section.stream().anyMatch(line -> line.startsWith(EVENT)))
        .toList();
  }

  private static List<List<String>> spread(List<List<String>> sections) {
    int count = Math.min(MAX_SECTIONS, sections.size());
    List<List<String>> chosen = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      chosen.add(sections.get(i * sections.size() / count));
    }
    return chosen;
  }

  private void explain(TraceReport report) {
    counts.merge("events", (long) report.events(), Long::sum);
    counts.merge(
        "only followed",
        report.beyond().values().stream().mapToLong(Integer::longValue).sum(),
        Long::sum);
    report.unexplained().ifPresent(event -> against.addAll(event.text().lines().toList()));
  }
}
