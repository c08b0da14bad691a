package dev.holdfast.spec.trace.consensus;

import dev.holdfast.spec.CheckException;
import dev.holdfast.spec.TlcPool;
import dev.holdfast.spec.TlcReport;
import dev.holdfast.spec.TraceRun;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Checks with TLC whether the specification allows what all nodes of a cluster recorded.
public final class ConsensusCheck {

  private static final String MODULE = "ConsensusTrace";
  private static final String DATA = "ConsensusData";

  /// Printed by `ConsensusTrace.tla` at the end of the records.
  private static final String ACCEPTED = "explained all records";

  private ConsensusCheck() {}

  /// Whether these files are about the consensus: several, or one that has nothing else.
  public static boolean isFor(List<Path> paths) {
    return paths.size() > 1 || NodeFile.isNamedSo(paths.getFirst());
  }

  /// @param paths a file of each node
  /// @throws CheckException if the files hold no such records, or cannot be checked
  public static ConsensusReport check(List<Path> paths) throws InterruptedException {
    try (TlcPool pool = TlcPool.forShortUse()) {
      return check(paths, pool);
    }
  }

  static ConsensusReport check(List<Path> paths, TlcPool pool) throws InterruptedException {
    List<NodeFile> files = paths.stream().map(NodeFile::read).toList();
    requireDifferentNodes(files);
    Facts facts = Facts.of(files);
    List<NodeSteps> nodes = files.stream().map(file -> NodeSteps.of(file, facts)).toList();
    if (nodes.stream().allMatch(node -> node.steps().isEmpty())) {
      throw new CheckException("The nodes recorded their starts and no step after them.");
    }
    String data = ClusterModule.text(files, nodes, facts);
    TlcReport report = run(data, 0, pool);
    int depth = depth(report);
    if (report.loose().stream().anyMatch(line -> line.contains(ACCEPTED))) {
      return ConsensusReport.of(files, depth, Optional.empty());
    }
    Unexplained first = Unexplained.of(run(data, Math.max(1, depth - 1), pool), files, nodes);
    return ConsensusReport.of(files, depth, Optional.of(first));
  }

  private static void requireDifferentNodes(List<NodeFile> files) {
    long names = files.stream().map(NodeFile::node).distinct().count();
    if (names < files.size()) {
      throw new CheckException(
          "Two files belong to the same node. Name one file of each node: "
              + files.stream().map(file -> file.node() + " in " + file.path()).toList());
    }
  }

  private static TlcReport run(String data, int tellAt, TlcPool pool) throws InterruptedException {
    TlcReport report = TraceRun.of(MODULE, DATA, data, tellAt, pool);
    String complaint = TraceRun.complaint(report);
    if (!complaint.isEmpty()) {
      throw new CheckException("TLC cannot check the records. " + complaint);
    }
    return report;
  }

  private static int depth(TlcReport report) {
    return report
        .depth()
        .orElseThrow(() -> new CheckException("TLC did not report how many steps it explained."));
  }
}
