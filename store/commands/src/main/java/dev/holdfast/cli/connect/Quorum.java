package dev.holdfast.cli.connect;

import dev.holdfast.cli.console.Texts;
import dev.holdfast.client.NodeReport;
import dev.holdfast.v1.Member;
import dev.holdfast.v1.StatusResponse;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Whether the cluster has a majority and a leader, according to its nodes.
///
/// @param voters how many members have a vote
/// @param answering how many of those answer
/// @param isLed whether any node has a leader
public record Quorum(long voters, long answering, boolean isLed) {

  public static Quorum of(List<NodeReport> reports) {
    List<StatusResponse> answers = NodeReport.answers(reports);
    Set<String> voters =
        answers.stream()
            .max(Comparator.comparingLong(StatusResponse::getAppliedIndex))
            .map(StatusResponse::getMembersList)
            .orElse(List.of())
            .stream()
            .filter(member -> !member.getLearner())
            .map(Member::getNodeId)
            .collect(Collectors.toSet());
    return new Quorum(
        voters.size(),
        answers.stream().map(StatusResponse::getNodeId).filter(voters::contains).count(),
        answers.stream().anyMatch(status -> !status.getLeaderId().isEmpty()));
  }

  /// Whether nodes answer, but none has a leader.
  public boolean isLost() {
    return voters > 0 && !isLed;
  }

  /// Names what is missing, and what works without it.
  @Override
  public String toString() {
    long needed = voters / 2 + 1;
    return "%s of %d answer%s, and %d %s to agree on a leader%s. Changes and linearizable reads wait for one; DNS and reads with --local go on."
        .formatted(
            Texts.counted(answering, "voter"),
            voters,
            answering == 1 ? "s" : "",
            needed,
            needed == 1 ? "has" : "have",
            answering < needed
                ? ""
                : ": they are electing one, or cannot reach each other at their Raft addresses");
  }
}
