package dev.holdfast.cli.cluster;

import dev.holdfast.cli.condition.ConditionText;
import dev.holdfast.cli.connect.Quorum;
import dev.holdfast.cli.console.Table;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.cli.console.Times;
import dev.holdfast.cli.drift.DriftText;
import dev.holdfast.client.NodeReport;
import dev.holdfast.server.translation.FreezeText;
import dev.holdfast.v1.Expiry;
import dev.holdfast.v1.FailedEntry;
import dev.holdfast.v1.FreezeInForce;
import dev.holdfast.v1.GetOverviewResponse;
import dev.holdfast.v1.Member;
import dev.holdfast.v1.StatusResponse;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Prints the nodes' states as a table, with a summary of the store below it.
final class StatusText {

  private StatusText() {}

  /// @param overview empty for nodes of earlier releases, whose own warnings are printed instead
  static String of(
      List<NodeReport> reports,
      Optional<GetOverviewResponse> overview,
      List<Expiry> expiries,
      boolean hash) {
    List<StatusResponse> answers = NodeReport.answers(reports);
    Table table =
        Table.of(
            "NODE",
            "ROLE",
            "LEADER",
            "TERM",
            "APPLIED",
            "REVISION",
            "HEARD LEADER",
            "GRPC",
            "DNS",
            "HTTP",
            "UP");
    reports.forEach(report -> add(report, table));
    StatusResponse furthest = furthest(answers);
    String text =
        failedEntries(answers)
            + leaderless(Quorum.of(reports), answers)
            + (overview.isPresent() ? "" : storeFreeze(furthest) + AlarmText.of(answers))
            + table
            + "\n"
            + contents(furthest)
            + (overview.isPresent() ? "" : freezes(furthest) + drains(furthest))
            + "\n"
            + versions(answers)
            + ExpiryText.of(expiries)
            + overview
                .map(ConcernText::of)
                .orElseGet(() ->
                    ConditionText.inShort(furthest.getDrift())
                        + drift(furthest)
                        + driftLag(furthest));
    return hash ? text + "\n" + hashes(answers) : text;
  }

  private static void add(NodeReport report, Table table) {
    switch (report) {
      case NodeReport.Answered answered -> add(answered.status(), table);
      case NodeReport.Silent silent ->
          table.row("?", "silent", "-", "-", "-", "-", "-", silent.address(), "-", "-", "-");
    }
  }

  private static void add(StatusResponse status, Table table) {
    Member self =
        status.getMembersList().stream()
            .filter(member -> member.getNodeId().equals(status.getNodeId()))
            .findFirst()
            .orElse(Member.getDefaultInstance());
    table.row(
        status.getNodeId(),
        role(status),
        orDash(status.getLeaderId()),
        status.getTerm(),
        status.getAppliedIndex(),
        status.getRevision(),
        status.hasLeaderContactAge() ? Times.print(status.getLeaderContactAge()) + " ago" : "never",
        orDash(self.getGrpcAddress()),
        orDash(self.getDnsAddress()),
        orDash(self.getHttpAddress()),
        Times.print(status.getUptime()));
  }

  private static String role(StatusResponse status) {
    if (status.hasFailedEntry()) {
      return "stopped";
    }
    return switch (status.getRole()) {
      case ROLE_LEADER -> "leader";
      case ROLE_FOLLOWER -> "follower";
      case ROLE_CANDIDATE -> "candidate";
      case ROLE_STARTING -> "starting";
      case ROLE_LEARNER -> "learner";
      case ROLE_UNSPECIFIED, UNRECOGNIZED -> "unknown";
    };
  }

  /// As the node sees it that has come furthest.
  private static StatusResponse furthest(List<StatusResponse> answers) {
    return answers.stream()
        .reduce((one, other) -> one.getRevision() >= other.getRevision() ? one : other)
        .orElseThrow();
  }

  private static String failedEntries(List<StatusResponse> answers) {
    String lines =
        answers.stream()
            .filter(StatusResponse::hasFailedEntry)
            .map(StatusText::failedEntry)
            .collect(Collectors.joining());
    return lines.isEmpty()
        ? ""
        : lines
            + "A stopped node keeps answering DNS and reads with --local. See 'A log entry cannot be applied' in docs/runbook.md.%n%n"
                .formatted();
  }

  private static String failedEntry(StatusResponse status) {
    FailedEntry entry = status.getFailedEntry();
    return "STOPPED: %s cannot apply the log entry at index %d%s: %s%n"
        .formatted(
            status.getNodeId(),
            entry.getIndex(),
            entry.getCommand().isEmpty()
                ? ""
                : " (%s by %s)".formatted(entry.getCommand(), entry.getCaller()),
            entry.getCause());
  }

  private static String leaderless(Quorum quorum, List<StatusResponse> answers) {
    if (!quorum.isLost()) {
      return "";
    }
    return answers.stream().anyMatch(StatusResponse::hasFailedEntry)
        ? "NO LEADER: a stopped node does not vote. Changes and linearizable reads fail.%n%n"
            .formatted()
        : "NO LEADER: %s%n%n".formatted(quorum);
  }

  /// One line for each build that some node runs.
  private static String versions(List<StatusResponse> answers) {
    Map<String, List<String>> nodes = new LinkedHashMap<>();
    for (StatusResponse status : answers) {
      nodes.computeIfAbsent(version(status), _ -> new ArrayList<>()).add(status.getNodeId());
    }
    return nodes.entrySet().stream()
        .map(build -> "%s: %s.".formatted(String.join(", ", build.getValue()), build.getKey()))
        .collect(Collectors.joining("\n"));
  }

  private static String version(StatusResponse status) {
    return "version %s, commit %s, reads formats up to %d"
        .formatted(
            status.getVersion(),
            status.getCommit().isEmpty() ? "unknown" : status.getCommit(),
            status.getNewestFormatVersion());
  }

  private static String storeFreeze(StatusResponse status) {
    FreezeInForce freeze = status.getStoreFreeze();
    return status.hasStoreFreeze()
        ? FreezeText.banner(freeze, Times.print(freeze.getFrozenAt()))
        : "";
  }

  private static String freezes(StatusResponse status) {
    String frozen =
        Stream.of(
                counted(status.getFrozenZoneCount(), "zone"),
                counted(status.getFrozenEndpointCount(), "name"))
            .flatMap(Optional::stream)
            .collect(Collectors.joining(" and "));
    return frozen.isEmpty() ? "" : " " + FreezeText.summary(frozen);
  }

  private static String drains(StatusResponse status) {
    return counted(status.getDrainCount(), "drain")
        .map(" In force: %s; see 'holdfast drains'."::formatted)
        .orElse("");
  }

  private static String drift(StatusResponse status) {
    List<String> lines = DriftText.inShort(status.getDrift());
    return lines.isEmpty()
        ? ""
        : "\n\nDRIFT: names may differ from their desired state; see 'holdfast drift'.\n  "
            + String.join("\n  ", lines);
  }

  private static String driftLag(StatusResponse status) {
    if (!status.hasDriftLag()) {
      return "";
    }
    return status.hasDrift()
        ? "\n\n%s is still counting the drift. This is its count of %s ago."
            .formatted(status.getNodeId(), Times.print(status.getDriftLag()))
        : "\n\n%s has not counted the drift yet.".formatted(status.getNodeId());
  }

  private static Optional<String> counted(long count, String noun) {
    return count == 0 ? Optional.empty() : Optional.of(Texts.counted(count, noun));
  }

  private static String contents(StatusResponse furthest) {
    return "%s, %s, %s and %s open; format %s."
        .formatted(
            Texts.counted(furthest.getZoneCount(), "zone"),
            Texts.counted(furthest.getEndpointCount() - furthest.getDeletedNameCount(), "name")
                + counted(furthest.getDeletedNameCount(), "deleted name")
                    .map(", "::concat)
                    .orElse(""),
            Texts.counted(furthest.getSealedPlanCount(), "sealed plan"),
            furthest.getOpenPlanCount(),
            format(furthest));
  }

  private static String format(StatusResponse status) {
    return status.getFormatWaitsFor().isEmpty()
        ? Integer.toString(status.getFormatVersion())
        : "%d and not yet %d (%s)"
            .formatted(
                status.getFormatVersion(),
                status.getNewestFormatVersion(),
                status.getFormatWaitsFor());
  }

  private static String hashes(List<StatusResponse> answers) {
    String lines =
        answers.stream()
            .map(status ->
                "%s  state hash %s at log index %d"
                    .formatted(
                        status.getNodeId(),
                        HexFormat.of().formatHex(status.getStateHash().toByteArray()),
                        status.getStateHashIndex()))
            .collect(Collectors.joining("\n"));
    return lines + "\n" + comparison(answers);
  }

  private static String comparison(List<StatusResponse> answers) {
    if (answers.stream().map(StatusResponse::getStateHashIndex).distinct().count() > 1) {
      return "The nodes are at different log indexes, so their hashes cannot be compared. Run the command again.";
    }
    return answers.stream().map(StatusResponse::getStateHash).distinct().count() == 1
        ? "All states are equal."
        : "THE STATES DIFFER: stop the cluster and keep its data directories.";
  }

  private static String orDash(String text) {
    return text.isEmpty() ? "-" : text;
  }
}
