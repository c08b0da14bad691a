package dev.holdfast.spec.trace.consensus;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The result of checking the consensus of several nodes.
///
/// @param nodes their number
/// @param records by kind, how many the nodes wrote
/// @param steps of the specification that TLC took
/// @param unexplained the first record that the specification does not allow
public record ConsensusReport(
    int nodes, Map<String, Integer> records, int steps, Optional<Unexplained> unexplained) {

  static ConsensusReport of(List<NodeFile> files, int steps, Optional<Unexplained> unexplained) {
    Map<String, Integer> records = new TreeMap<>();
    files.forEach(file ->
        file.records().forEach(record -> records.merge(record.text("record"), 1, Integer::sum)));
    return new ConsensusReport(files.size(), records, steps, unexplained);
  }

  public boolean accepted() {
    return unexplained.isEmpty();
  }

  /// For a terminal.
  public String text() {
    StringBuilder text =
        new StringBuilder("%d %s recorded%n".formatted(nodes, nodes == 1 ? "node" : "nodes"));
    records.forEach((kind, count) -> text.append("%8d %s%n".formatted(count, kind)));
    return text.append(
            unexplained
                .map(record -> "%n%s".formatted(record.text()))
                .orElseGet(() ->
                    "%nThe specification explains all of them together, in %d %s.%n"
                        .formatted(steps, steps == 1 ? "step" : "steps")))
        .toString();
  }
}
