package dev.holdfast.mapping;

import dev.holdfast.backend.Reporter;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.Branch;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.Head;
import dev.holdfast.source.HeadProgress;
import dev.holdfast.source.HeadStatus;
import dev.holdfast.source.Offer;
import dev.holdfast.source.VersionComparison;
import dev.holdfast.v1.BranchCheck;
import dev.holdfast.v1.FollowedHead;
import dev.holdfast.v1.HeadExtent;
import dev.holdfast.v1.OfferedZone;
import dev.holdfast.v1.PlannerCopy;
import dev.holdfast.v1.SourceBranch;
import dev.holdfast.v1.VersionOffer;
import dev.holdfast.v1.VersionStanding;
import java.util.List;
import java.util.Optional;

/// Converts the heads of sources, and the offers that move them, to messages and back.
public final class HeadMessages {

  private HeadMessages() {}

  public static VersionOffer message(Offer offer) {
    VersionOffer.Builder message =
        VersionOffer.newBuilder()
            .setSource(offer.source())
            .setPlanner(offer.planner())
            .setBaseRevision(offer.base())
            .setCheckout(VersionMessages.message(offer.checkout()))
            .addAllAncestors(offer.ancestors());
    offer.branchCheck().map(HeadMessages::message).ifPresent(message::setBranchCheck);
    for (Offer.OfZone zone : offer.zones()) {
      OfferedZone.Builder part =
          message
              .addZonesBuilder()
              .setZone(zone.zone().toString())
              .setDigest(zone.digest())
              .setEdited(zone.isEdited())
              .setHadHead(zone.hadHead())
              .setAncestry(VersionMessages.message(zone.ancestry()));
      zone.soa().map(SoaMessages::message).ifPresent(part::setSoa);
      zone.move()
          .ifPresent(move ->
              part.setExtent(message(move.extent()))
                  .addAllAdded(Names.texts(move.added()))
                  .addAllLeft(Names.texts(move.left())));
    }
    return message.build();
  }

  private static BranchCheck message(Offer.BranchCheck check) {
    return BranchCheck.newBuilder()
        .setComparedWith(check.comparedWith())
        .setAncestry(VersionMessages.message(check.ancestry()))
        .setStrict(check.isStrict())
        .setRepositoryUnreadable(check.isRepositoryUnreadable())
        .build();
  }

  public static SourceBranch message(Branch branch) {
    SourceBranch.Builder message =
        SourceBranch.newBuilder().setName(branch.name()).setAcceptedRevision(branch.acceptedAt());
    branch.last().map(VersionMessages::message).ifPresent(message::setLastCommit);
    return message.build();
  }

  public static FollowedHead message(HeadStatus head) {
    FollowedHead.Builder message =
        FollowedHead.newBuilder()
            .setZone(head.zone().toString())
            .setVersion(VersionMessages.message(head.version()))
            .setAcceptedRevision(head.acceptedAt())
            .setEdition(head.edition())
            .setMovedRevision(head.movedAt())
            .setGeneration(head.plan())
            .setExtent(message(head.extent()))
            .setDoubtedRevision(head.doubtedAt())
            .setMixed(head.isMixed())
            .setContested(head.isContested());
    head.ownCopy().map(HeadMessages::message).ifPresent(message::setOwnCopy);
    return message.build();
  }

  public static PlannerCopy message(Head.Copy copy) {
    return PlannerCopy.newBuilder()
        .setPlanner(Reporter.of(copy.planner()).planner())
        .setCaller(Reporter.of(copy.planner()).caller())
        .setVersion(VersionMessages.message(copy.version()))
        .setStanding(message(copy.standing()))
        .setHadHead(copy.hadHead())
        .setSince(TimeMessages.message(copy.since()))
        .build();
  }

  public static VersionStanding message(VersionComparison standing) {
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

  private static HeadExtent message(HeadProgress.Extent extent) {
    return switch (extent) {
      case NO_FILES -> HeadExtent.HEAD_EXTENT_NO_FILES;
      case NAMES_MISSING -> HeadExtent.HEAD_EXTENT_NAMES_MISSING;
      case PARTLY_PLANNED -> HeadExtent.HEAD_EXTENT_PARTLY_PLANNED;
      case PLANNED -> HeadExtent.HEAD_EXTENT_PLANNED;
    };
  }

  public static Offer offer(VersionOffer message, String caller) {
    Field field = Field.of("offer");
    return field.construct(() ->
        new Offer(
            VersionMessages.sourceName(field.child("source"), message.getSource()),
            PlannerMessages.optionalKey(message.getPlanner(), caller),
            field.child("base_revision").number(message.getBaseRevision(), 0, Long.MAX_VALUE),
            VersionMessages.checkout(field.child("checkout"), message.getCheckout()),
            List.copyOf(message.getAncestorsList()),
            field.child("zones").each(message.getZonesList(), HeadMessages::zone),
            Optional.of(message.getBranchCheck())
                .filter(_ -> message.hasBranchCheck())
                .map(it -> check(field.child("branch_check"), it))));
  }

  private static Offer.BranchCheck check(Field field, BranchCheck message) {
    return field.construct(() ->
        new Offer.BranchCheck(
            message.getComparedWith(),
            VersionMessages.ancestry(field, message.getAncestry()),
            message.getStrict(),
            message.getRepositoryUnreadable()));
  }

  /// The result is empty for an absent message, which has no name.
  public static Optional<Branch> branch(SourceBranch message) {
    return Optional.of(
            new Branch(
                message.getName(),
                message.hasLastCommit()
                    ? Optional.of(VersionMessages.commit(Field.FROM_NODE, message.getLastCommit()))
                    : Optional.empty(),
                message.getAcceptedRevision()))
        .filter(it -> !it.name().isEmpty());
  }

  private static Offer.OfZone zone(Field field, OfferedZone message) {
    Checkout.Ancestry ancestry = VersionMessages.ancestry(field, message.getAncestry());
    if (message.getExtent() == HeadExtent.UNRECOGNIZED) {
      throw field.child("extent").invalid("is not a value that this node knows");
    }
    return new Offer.OfZone(
        Names.read(field.child("zone"), message.getZone()),
        message.getDigest(),
        message.getEdited(),
        ancestry,
        message.getHadHead(),
        extent(message.getExtent())
            .map(it ->
                new Offer.Move(
                    it,
                    field.child("added").each(message.getAddedList(), Names::read),
                    field.child("left").each(message.getLeftList(), Names::read))),
        message.hasSoa()
            ? Optional.of(SoaMessages.fileSoa(field.child("soa"), message.getSoa()))
            : Optional.empty());
  }

  /// An extent of a later release counts as one with missing names.
  public static HeadStatus head(FollowedHead message) {
    return new HeadStatus(
        DomainName.of(message.getZone()),
        VersionMessages.version(Field.FROM_NODE, message.getVersion()),
        message.getAcceptedRevision(),
        message.getEdition(),
        message.getMovedRevision(),
        message.getGeneration(),
        extent(message.getExtent()).orElse(HeadProgress.Extent.NAMES_MISSING),
        message.getDoubtedRevision(),
        message.getMixed(),
        Optional.of(message.getOwnCopy())
            .filter(_ -> message.hasOwnCopy())
            .map(it ->
                new Head.Copy(
                    it.getPlanner(),
                    VersionMessages.version(Field.FROM_NODE, it.getVersion()),
                    standing(it.getStanding()),
                    it.getHadHead(),
                    TimeMessages.instant(it.getSince()))),
        message.getContested());
  }

  /// A standing of a later release allows no plan.
  public static VersionComparison standing(VersionStanding message) {
    return switch (message) {
      case VERSION_STANDING_AT_HEAD -> VersionComparison.AT_HEAD;
      case VERSION_STANDING_NEWER -> VersionComparison.NEWER;
      case VERSION_STANDING_CHOSEN -> VersionComparison.CHOSEN;
      case VERSION_STANDING_BEHIND -> VersionComparison.BEHIND;
      case VERSION_STANDING_DIVERGED -> VersionComparison.DIVERGED;
      case VERSION_STANDING_NOT_COMPARABLE -> VersionComparison.NOT_COMPARABLE;
      case VERSION_STANDING_CONTESTED -> VersionComparison.CONTESTED;
      case VERSION_STANDING_OUTVOTED -> VersionComparison.OUTVOTED;
      case VERSION_STANDING_FORBIDDEN -> VersionComparison.FORBIDDEN;
      case VERSION_STANDING_HEAD_MOVED -> VersionComparison.HEAD_MOVED;
      case VERSION_STANDING_UNSPECIFIED, UNRECOGNIZED -> VersionComparison.NOT_COMPARABLE;
    };
  }

  private static Optional<HeadProgress.Extent> extent(HeadExtent message) {
    return switch (message) {
      case HEAD_EXTENT_NO_FILES -> Optional.of(HeadProgress.Extent.NO_FILES);
      case HEAD_EXTENT_NAMES_MISSING -> Optional.of(HeadProgress.Extent.NAMES_MISSING);
      case HEAD_EXTENT_PARTLY_PLANNED -> Optional.of(HeadProgress.Extent.PARTLY_PLANNED);
      case HEAD_EXTENT_PLANNED -> Optional.of(HeadProgress.Extent.PLANNED);
      case HEAD_EXTENT_UNSPECIFIED, UNRECOGNIZED -> Optional.empty();
    };
  }
}
