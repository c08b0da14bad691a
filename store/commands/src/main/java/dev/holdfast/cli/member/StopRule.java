package dev.holdfast.cli.member;

import dev.holdfast.v1.Member;
import dev.holdfast.v1.MemberProgress;
import dev.holdfast.v1.Membership;
import dev.holdfast.v1.StatusResponse;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// Decides whether a member may stop. It uses only what nodes of release 0.3.0 report, because a
/// rolling upgrade begins with those.
///
/// A voter may stop if a majority of all voters remains that replicates and is at least as healthy
/// as that voter. A rule that demanded perfect health would forbid repairs: if all nodes are short
/// of memory, each has to restart with a larger heap.
final class StopRule {

  private final SortedMap<String, MemberHealth> health = new TreeMap<>();
  private final Set<String> voters = new TreeSet<>();

  /// During a promotion, Raft may need a majority both with and without the new voter.
  private final Set<String> votersAfterPromotion = new TreeSet<>();

  /// @param reason a clause for people
  record Decision(String id, MemberHealth health, boolean mayStop, String reason) {}

  /// @param answers the status of each node that answers; there is at least one
  /// @param ready the ids of the nodes that are ready
  /// @param ofLeader the leader's view, or the default if no leader answers
  StopRule(List<StatusResponse> answers, Set<String> ready, Membership ofLeader) {
    StatusResponse furthest =
        Collections.max(answers, Comparator.comparingLong(StatusResponse::getCommitIndex));
    for (Member member : furthest.getMembersList()) {
      String id = member.getNodeId();
      MemberProgress progress =
          ofLeader.getMembersList().stream()
              .filter(it -> it.getNodeId().equals(id))
              .findFirst()
              .orElse(MemberProgress.getDefaultInstance());
      health.put(
          id,
          answers.stream()
              .filter(status -> status.getNodeId().equals(id))
              .findFirst()
              .map(status ->
                  MemberHealth.of(status, ready.contains(id), progress, furthest.getCommitIndex()))
              .orElse(MemberHealth.SILENT));
      if (progress.getStanding() == MemberProgress.Standing.STANDING_PROMOTING) {
        votersAfterPromotion.add(id);
      } else if (!member.getLearner()) {
        voters.add(id);
      }
    }
    votersAfterPromotion.addAll(voters);
  }

  /// The decision for each member if it alone stops, sorted by id.
  List<Decision> decisions() {
    return health.keySet().stream().map(this::decide).toList();
  }

  private Decision decide(String id) {
    MemberHealth own = health.get(id);
    if (!votersAfterPromotion.contains(id)) {
      return new Decision(id, own, true, "it has no vote");
    }
    // While there is a leader, a silent voter is judged like any other: it may be hidden only from
    // this caller, and be a part of the leader's majority.
    if (voters.stream().map(health::get).noneMatch(MemberHealth::replicates)) {
      return own.level() == MemberHealth.Level.SILENT
          ? new Decision(id, own, true, "it is down already")
          : new Decision(id, own, false, "the cluster has no leader");
    }
    Decision present = decideAmong(voters, id);
    return present.mayStop() ? decideAmong(votersAfterPromotion, id) : present;
  }

  private Decision decideAmong(Set<String> all, String id) {
    MemberHealth own = health.get(id);
    int majority = all.size() / 2 + 1;
    List<String> remaining =
        all.stream()
            .filter(other -> !other.equals(id) && health.get(other).canStandInFor(own))
            .toList();
    boolean mayStop = remaining.size() >= majority;
    String names =
        remaining.isEmpty()
            ? "no other voter"
            : (mayStop ? "" : "only ") + String.join(", ", remaining);
    return new Decision(
        id,
        own,
        mayStop,
        "a majority is %d, and the cluster can rely on %s".formatted(majority, names));
  }
}
