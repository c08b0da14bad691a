package dev.holdfast.spec.trace.consensus;

import dev.holdfast.spec.CheckException;
import dev.holdfast.spec.TlcReport;
import dev.holdfast.spec.trace.Fields;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The first record that the specification does not allow.
///
/// @param node that wrote it
/// @param line of the file
/// @param text the whole explanation
public record Unexplained(String node, int line, String text) {

  private static final String BLOCKED = "no step is possible";

  /// Node, number of its step, what it does next, what does not fit, and the rest of its state.
  private static final Pattern HEAD =
      Pattern.compile("blocked <<\"([^\"]*)\", (\\d+), \"([^\"]*)\", \\{([^}]*)}, (.*)>>");

  private static final String STATE =
      "term, vote, role, term and index of the last log entry, synced, committed, durable";

  private static final Map<String, String> REASONS =
      Map.of(
          "vote", "the node was not allowed to vote like this",
          "leader", "the node could not become the leader",
          "start", "the disk does not hold what the node had synced",
          "wait for entries", "no leader had sent these entries",
          "wait for a majority", "no majority held the entry that counts as committed",
          "wait for a candidate", "nobody stood for election in this term",
          "wait for votes", "no majority had voted for this leader",
          "misfits", "no majority stands behind a part of it");

  /// What waits, waits for another node, which may be blocked itself. The cause is rather a step
  /// that does not wait, and else one on which the later ones in this list depend. A node that
  /// could go on is never the cause.
  private static final List<String> WAITS =
      List.of(
          "wait for a candidate",
          "wait for votes",
          "wait for entries",
          "wait for a majority",
          "go on");

  private record Head(String node, int step, String next, String misfits, String state) {}

  static Unexplained of(TlcReport report, List<NodeFile> files, List<NodeSteps> nodes) {
    List<Candidate> heads =
        heads(report).stream().map(head -> Candidate.of(head, files, nodes)).toList();
    return heads.stream()
        .min(
            Comparator.comparing((Candidate it) -> WAITS.indexOf(it.head().next()))
                .thenComparing(it -> it.record().instant("at")))
        .orElseThrow(() -> new CheckException("TLC did not report which records are left."))
        .explained(heads);
  }

  /// Of the last state only.
  private static List<Head> heads(TlcReport report) {
    List<Head> heads = new ArrayList<>();
    for (String line : report.loose()) {
      if (line.contains(BLOCKED)) {
        heads.clear();
      }
      Matcher head = HEAD.matcher(line.replace("\\\"", "\""));
      if (head.find()) {
        heads.add(
            new Head(
                head.group(1),
                Integer.parseInt(head.group(2)),
                head.group(3),
                head.group(4),
                head.group(5)));
      }
    }
    return heads;
  }

  private record Candidate(Head head, NodeFile file, Step step, Fields record) {

    static Candidate of(Head head, List<NodeFile> files, List<NodeSteps> nodes) {
      NodeFile file =
          files.stream().filter(it -> it.node().equals(head.node())).findFirst().orElseThrow();
      List<Step> steps =
          nodes.stream()
              .filter(it -> it.node().equals(head.node()))
              .findFirst()
              .orElseThrow()
              .steps();
      return new Candidate(
          head, file, steps.get(head.step() - 1), file.records().get(record(steps, head.step())));
    }

    /// The record of a step; for one that no record has, the next one, which shows it.
    private static int record(List<Step> steps, int step) {
      return steps.subList(step - 1, steps.size()).stream()
          .mapToInt(Step::record)
          .filter(number -> number >= 0)
          .findFirst()
          .orElseGet(() -> steps.stream().mapToInt(Step::record).max().orElse(0));
    }

    private String place() {
      return "%s:%d".formatted(file.path(), record.line());
    }

    /// @param all the nodes in the same term, which may be blocked by this record
    Unexplained explained(List<Candidate> all) {
      String what =
          "%s: the specification does not allow this record of %s: %s%s%n%s%n"
              .formatted(
                  place(),
                  head.node(),
                  REASONS.getOrDefault(head.next(), "the step '%s' fails".formatted(head.next())),
                  head.misfits().isEmpty() ? "" : " (%s)".formatted(head.misfits()),
                  record.object());
      String lost =
          step.record() >= 0 ? "" : "Other records show this step: %s%n".formatted(step.tla());
      StringBuilder states = new StringBuilder("Before it, %s:%n".formatted(STATE));
      for (Candidate each : all) {
        states.append(
            "  %s: %s; at %s, next: %s%n"
                .formatted(each.head.node(), each.head.state(), each.place(), each.head.next()));
      }
      return new Unexplained(head.node(), record.line(), what + lost + states);
    }
  }
}
