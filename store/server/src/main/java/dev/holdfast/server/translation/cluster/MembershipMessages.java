package dev.holdfast.server.translation.cluster;

import dev.holdfast.contract.TimeMessages;
import dev.holdfast.replica.ReplicaStatus;
import dev.holdfast.replica.membership.Configuration;
import dev.holdfast.replica.membership.Member;
import dev.holdfast.replica.membership.Progress;
import dev.holdfast.v1.MemberProgress;
import dev.holdfast.v1.Membership;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Members as messages.
public final class MembershipMessages {

  private MembershipMessages() {}

  /// @param progress of the members that have answered the leader
  /// @param stalled the members that make no progress, and for how long
  public static Membership membership(
      Configuration configuration,
      List<Progress> progress,
      Map<String, Duration> stalled,
      ReplicaStatus standing) {
    Membership.Builder message =
        Membership.newBuilder()
            .setVersion(configuration.version())
            .setLeaderId(standing.leader().orElse(""))
            .addAllRemovedIds(configuration.removed());
    configuration
        .members()
        .values()
        .forEach(member ->
            message.addMembers(
                member(
                    member,
                    configuration,
                    progress.stream().filter(it -> it.id().equals(member.id())).findFirst(),
                    Optional.ofNullable(stalled.get(member.id())))));
    return message.build();
  }

  private static MemberProgress member(
      Member member,
      Configuration configuration,
      Optional<Progress> progress,
      Optional<Duration> stalled) {
    MemberProgress.Builder message =
        MemberProgress.newBuilder()
            .setNodeId(member.id())
            .setStanding(standing(member.id(), configuration))
            .setRaftAddress(member.raft())
            .setGrpcAddress(member.grpc())
            .setDnsAddress(member.dns())
            .setHttpAddress(member.http());
    stalled.map(TimeMessages::message).ifPresent(message::setStalledFor);
    progress.ifPresent(known -> {
      if (known.heard()) {
        message
            .setMatchIndex(Math.max(0, known.matchIndex()))
            .setLag(known.lag())
            .setHeardAgo(TimeMessages.message(known.sinceHeard()));
      } else {
        message.setUnheardFor(TimeMessages.message(known.sinceHeard()));
      }
    });
    return message.build();
  }

  private static MemberProgress.Standing standing(String id, Configuration configuration) {
    if (configuration.isVoter(id)) {
      return MemberProgress.Standing.STANDING_VOTER;
    }
    return configuration.learners().containsKey(id)
        ? MemberProgress.Standing.STANDING_LEARNER
        : MemberProgress.Standing.STANDING_PROMOTING;
  }
}
