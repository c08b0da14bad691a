package dev.holdfast.cli.member;

import dev.holdfast.v1.MemberProgress;
import dev.holdfast.v1.Membership;
import java.util.Optional;

/// The steps that replace a member. The next step follows from the present members alone, so an
/// interrupted replacement can be continued by anyone.
///
/// @param old the member to go
/// @param newcomer the member in its place
record Replacement(String old, String newcomer) {

  /// A member that is behind counts as lost after this many seconds without an answer.
  private static final long SILENT_SECONDS = 2;

  /// The next step.
  enum Step {
    ADD,
    PROMOTE,
    REMOVE,
    DONE,
    /// Neither is the old one a member, nor was it ever one.
    UNKNOWN
  }

  Step next(Membership members) {
    if (find(old, members).isEmpty() && !members.getRemovedIdsList().contains(old)) {
      return Step.UNKNOWN;
    }
    return find(newcomer, members)
        .map(member ->
            switch (member.getStanding()) {
              case STANDING_LEARNER -> removesFirst(members) ? Step.REMOVE : Step.PROMOTE;
              case STANDING_PROMOTING -> Step.PROMOTE;
              case STANDING_VOTER -> find(old, members).isPresent() ? Step.REMOVE : Step.DONE;
              case STANDING_UNSPECIFIED, UNRECOGNIZED -> Step.UNKNOWN;
            })
        .orElse(Step.ADD);
  }

  /// With a lost voter and a new one, a majority of four would need all three running nodes. So a
  /// lost member leaves first. A running one stays until the newcomer votes, so that the cluster
  /// tolerates a failure throughout.
  private boolean removesFirst(Membership members) {
    return isLost(old, members) && !isLost(newcomer, members);
  }

  private static boolean isLost(String id, Membership members) {
    return find(id, members)
        .filter(member ->
            member.hasUnheardFor()
                || (member.getLag() > 0 && member.getHeardAgo().getSeconds() >= SILENT_SECONDS))
        .isPresent();
  }

  private static Optional<MemberProgress> find(String id, Membership members) {
    return members.getMembersList().stream()
        .filter(member -> member.getNodeId().equals(id))
        .findFirst();
  }
}
