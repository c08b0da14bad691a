package dev.holdfast.cli.member;

import dev.holdfast.replica.membership.MembershipRules;
import dev.holdfast.v1.Alarm;
import dev.holdfast.v1.MemberProgress;
import dev.holdfast.v1.StatusResponse;

/// How far the cluster can rely on one member.
///
/// @param text the finding, for people
record MemberHealth(Level level, String text) {

  static final MemberHealth SILENT = new MemberHealth(Level.SILENT, "does not answer");

  /// From the worst to the best.
  enum Level {
    SILENT,
    /// The member runs, but takes no part in replication.
    DETACHED,
    LAGGING,
    NOT_READY,
    ALARMED,
    HEALTHY
  }

  /// @param progress the leader's view of the member, or the default if no leader answers
  /// @param committed the highest commit index of all members
  static MemberHealth of(
      StatusResponse status, boolean isReady, MemberProgress progress, long committed) {
    if (status.hasFailedEntry()) {
      return new MemberHealth(Level.DETACHED, "cannot apply a log entry");
    }
    if (status.getLeaderId().isEmpty()) {
      return new MemberHealth(Level.DETACHED, "has no leader");
    }
    if (MembersText.hasFailed(progress)) {
      return new MemberHealth(Level.DETACHED, "makes no progress");
    }
    long lag = committed - status.getAppliedIndex();
    if (lag > MembershipRules.LAG_MAX) {
      return new MemberHealth(Level.LAGGING, "is %d log entries behind".formatted(lag));
    }
    if (!isReady) {
      return new MemberHealth(Level.NOT_READY, "is not ready; its page /readyz has the reason");
    }
    return status.getAlarmsList().stream()
        .filter(alarm -> alarm.getNodeId().equals(status.getNodeId()))
        .map(Alarm::getRule)
        .findFirst()
        .map(rule -> new MemberHealth(Level.ALARMED, "has the alarm " + rule))
        .orElse(new MemberHealth(Level.HEALTHY, "is healthy"));
  }

  boolean replicates() {
    return level.compareTo(Level.DETACHED) > 0;
  }

  boolean canStandInFor(MemberHealth other) {
    return replicates() && level.compareTo(other.level) >= 0;
  }
}
