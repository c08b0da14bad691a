package dev.holdfast.chaos.run;

import dev.holdfast.chaos.report.Check;
import dev.holdfast.spec.trace.consensus.ConsensusCheck;
import dev.holdfast.spec.trace.consensus.ConsensusReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Checks what all nodes recorded of their consensus, from their first start to the end of the run.
final class ConsensusRecords {

  static final String SUFFIX = ".consensus.jsonl";

  /// A run with less has recorded nothing worth a check.
  private static final int MIN = 100;

  private ConsensusRecords() {}

  /// @param directory holds a file of each node
  static Check check(Path directory) throws IOException, InterruptedException {
    List<Path> files;
    try (Stream<Path> all = Files.list(directory)) {
      files = all.filter(file -> file.toString().endsWith(SUFFIX)).sorted().toList();
    }
    ConsensusReport report = ConsensusCheck.check(files);
    Map<String, Long> counts = new LinkedHashMap<>();
    counts.put("nodes", (long) report.nodes());
    report.records().forEach((kind, count) -> counts.put(kind, (long) count));
    List<String> against = new ArrayList<>();
    report.unexplained().ifPresent(record -> against.addAll(record.text().lines().toList()));
    if (counts.getOrDefault("leader", 0L) == 0 || counts.getOrDefault("progress", 0L) < MIN) {
      against.add("the nodes recorded too little: " + counts);
    }
    return Check.of(
        "consensus",
        "The specification explains the votes, log entries, commits, members and reads that all"
            + " nodes recorded.",
        counts,
        against);
  }
}
