package dev.holdfast.server.translation;

import dev.holdfast.backend.Reporter;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.Head;
import dev.holdfast.source.HeadProgress;
import dev.holdfast.source.HeadStatus;
import dev.holdfast.source.SourceFiles;
import dev.holdfast.source.Standing;
import dev.holdfast.source.Version;
import dev.holdfast.v1.FilesCheckout;
import dev.holdfast.v1.FollowedHead;
import dev.holdfast.v1.HeadExtent;
import dev.holdfast.v1.HeadState;
import dev.holdfast.v1.PlanFiles;
import dev.holdfast.v1.PlannerCopy;
import dev.holdfast.v1.VersionStanding;
import dev.holdfast.v1.ZoneVersion;

/// Versions and heads as messages.
public final class SourceMessages {

  private SourceMessages() {}

  public static FilesCheckout message(Checkout checkout) {
    FilesCheckout.Builder message = FilesCheckout.newBuilder().setNumber(checkout.number());
    checkout
        .commit()
        .ifPresent(it ->
            message
                .getCommitBuilder()
                .setId(it.id())
                .setTime(Times.message(it.time()))
                .setAuthor(it.author())
                .setSubject(it.subject()));
    return message.build();
  }

  public static ZoneVersion message(Version version) {
    return ZoneVersion.newBuilder()
        .setDigest(version.digest())
        .setCheckout(message(version.checkout()))
        .setEdited(version.isEdited())
        .build();
  }

  public static PlanFiles message(SourceFiles files) {
    return PlanFiles.newBuilder()
        .setSource(files.source())
        .setCheckout(message(files.checkout()))
        .setEdited(files.isEdited())
        .build();
  }

  private static HeadExtent message(HeadProgress.Extent extent) {
    return switch (extent) {
      case NO_FILES -> HeadExtent.HEAD_EXTENT_NO_FILES;
      case NAMES_MISSING -> HeadExtent.HEAD_EXTENT_NAMES_MISSING;
      case PARTLY_PLANNED -> HeadExtent.HEAD_EXTENT_PARTLY_PLANNED;
      case PLANNED -> HeadExtent.HEAD_EXTENT_PLANNED;
    };
  }

  public static VersionStanding message(Standing standing) {
    return switch (standing) {
      case AT_HEAD -> VersionStanding.VERSION_STANDING_AT_HEAD;
      case NEWER -> VersionStanding.VERSION_STANDING_NEWER;
      case CHOSEN -> VersionStanding.VERSION_STANDING_CHOSEN;
      case BEHIND -> VersionStanding.VERSION_STANDING_BEHIND;
      case DIVERGED -> VersionStanding.VERSION_STANDING_DIVERGED;
      case NOT_COMPARABLE -> VersionStanding.VERSION_STANDING_NOT_COMPARABLE;
      case CONTESTED -> VersionStanding.VERSION_STANDING_CONTESTED;
      case OUTVOTED -> VersionStanding.VERSION_STANDING_OUTVOTED;
      case FORBIDDEN -> VersionStanding.VERSION_STANDING_FORBIDDEN;
      case HEAD_MOVED -> VersionStanding.VERSION_STANDING_HEAD_MOVED;
    };
  }

  public static PlannerCopy message(Head.Copy copy) {
    return PlannerCopy.newBuilder()
        .setPlanner(Reporter.of(copy.planner()).planner())
        .setCaller(Reporter.of(copy.planner()).caller())
        .setVersion(message(copy.version()))
        .setStanding(message(copy.standing()))
        .setHadHead(copy.hadHead())
        .setSince(Times.message(copy.since()))
        .build();
  }

  public static FollowedHead message(HeadStatus head) {
    FollowedHead.Builder message =
        FollowedHead.newBuilder()
            .setZone(head.zone().toString())
            .setVersion(message(head.version()))
            .setAcceptedRevision(head.acceptedAt())
            .setEdition(head.edition())
            .setMovedRevision(head.movedAt())
            .setGeneration(head.plan())
            .setExtent(message(head.extent()))
            .setDoubtedRevision(head.doubtedAt())
            .setMixed(head.isMixed())
            .setContested(head.isContested());
    head.ownCopy().map(SourceMessages::message).ifPresent(message::setOwnCopy);
    return message.build();
  }

  /// The state of a head in a few words.
  public static String text(HeadState state) {
    return switch (state) {
      case HEAD_STATE_LIVE -> "wholly live";
      case HEAD_STATE_NO_FILES -> "no files";
      case HEAD_STATE_NOT_PLANNED -> "not wholly planned";
      case HEAD_STATE_ROLLED_BACK -> "names rolled back";
      case HEAD_STATE_PLAN_WAITS -> "a plan waits";
      case HEAD_STATE_NOT_OFFERED -> "files new or broken";
      case HEAD_STATE_UNSPECIFIED, UNRECOGNIZED -> "unknown";
    };
  }
}
