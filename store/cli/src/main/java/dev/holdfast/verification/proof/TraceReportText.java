package dev.holdfast.verification.proof;

import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.spec.trace.TraceCheck;
import dev.holdfast.spec.trace.TraceReport;
import dev.holdfast.spec.trace.TraceStory;
import dev.holdfast.spec.trace.consensus.ConsensusCheck;
import dev.holdfast.spec.trace.consensus.ConsensusReport;
import dev.holdfast.spec.trace.consensus.ConsensusStory;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;

/// Prints whether the specification allows what nodes recorded.
final class TraceReportText {

  private TraceReportText() {}

  /// @param files one with the commands of a node, or one of each node for their consensus
  /// @throws dev.holdfast.spec.CheckException if they hold no trace that can be checked
  static ExitCode print(List<Path> files, PrintWriter out, Picture picture)
      throws InterruptedException {
    if (ConsensusCheck.isFor(files)) {
      ConsensusReport report = ConsensusCheck.check(files);
      picture.offer(() -> ConsensusStory.of(files, report));
      return print(report.text(), report.accepted(), out);
    }
    TraceReport report = TraceCheck.check(files.getFirst());
    picture.offer(() -> TraceStory.of(files.getFirst(), report));
    return print(report.text(), report.accepted(), out);
  }

  private static ExitCode print(String text, boolean accepted, PrintWriter out) {
    out.print(text);
    out.flush();
    return accepted ? ExitCode.DONE : ExitCode.REFUSED;
  }
}
