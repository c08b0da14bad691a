package dev.holdfast.agents.planner;

import com.google.protobuf.Timestamp;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.Commit;
import dev.holdfast.source.FilesSample;
import dev.holdfast.source.Head;
import dev.holdfast.source.HeadProgress;
import dev.holdfast.source.HeadStatus;
import dev.holdfast.source.Offer;
import dev.holdfast.source.SourceFiles;
import dev.holdfast.source.Standing;
import dev.holdfast.source.Version;
import dev.holdfast.v1.CommitAncestry;
import dev.holdfast.v1.FilesCheckout;
import dev.holdfast.v1.FollowedHead;
import dev.holdfast.v1.GitCommit;
import dev.holdfast.v1.HeadExtent;
import dev.holdfast.v1.OfferedZone;
import dev.holdfast.v1.PlanFiles;
import dev.holdfast.v1.SampledFiles;
import dev.holdfast.v1.VersionOffer;
import dev.holdfast.v1.VersionStanding;
import dev.holdfast.v1.ZoneVersion;
import java.time.Instant;
import java.util.Optional;

/// Converts versions, offers and heads for the callers of the API.
public final class VersionMessages {

  private VersionMessages() {}

  public static FilesCheckout message(Checkout checkout) {
    FilesCheckout.Builder message = FilesCheckout.newBuilder().setNumber(checkout.number());
    checkout
        .commit()
        .ifPresent(it ->
            message
                .getCommitBuilder()
                .setId(it.id())
                .setTime(
                    Timestamp.newBuilder()
                        .setSeconds(it.time().getEpochSecond())
                        .setNanos(it.time().getNano()))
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

  static CommitAncestry message(Checkout.Ancestry ancestry) {
    return switch (ancestry) {
      case AFTER -> CommitAncestry.COMMIT_ANCESTRY_AFTER;
      case BEFORE -> CommitAncestry.COMMIT_ANCESTRY_BEFORE;
      case APART -> CommitAncestry.COMMIT_ANCESTRY_APART;
      case UNKNOWN -> CommitAncestry.COMMIT_ANCESTRY_UNKNOWN;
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

  public static SampledFiles message(FilesSample files) {
    return SampledFiles.newBuilder()
        .setFolder(files.folder())
        .setLocation(files.location())
        .addAllNames(ClusterStore.texts(files.names()))
        .setNameCount(files.total())
        .build();
  }

  static VersionOffer message(Offer offer) {
    VersionOffer.Builder message =
        VersionOffer.newBuilder()
            .setSource(offer.source())
            .setPlanner(offer.planner())
            .setBaseRevision(offer.base())
            .setCheckout(message(offer.checkout()))
            .addAllAncestors(offer.ancestors());
    for (Offer.OfZone zone : offer.zones()) {
      OfferedZone.Builder part =
          message
              .addZonesBuilder()
              .setZone(zone.zone().toString())
              .setDigest(zone.digest())
              .setEdited(zone.isEdited())
              .setHadHead(zone.hadHead())
              .setAncestry(message(zone.ancestry()));
      zone.move()
          .ifPresent(move ->
              part.setExtent(message(move.extent()))
                  .addAllAdded(ClusterStore.texts(move.added()))
                  .addAllLeft(ClusterStore.texts(move.left())));
    }
    return message.build();
  }

  public static Checkout checkout(FilesCheckout message) {
    GitCommit commit = message.getCommit();
    return message.hasCommit()
        ? Checkout.of(
            new Commit(
                commit.getId(), instant(commit.getTime()), commit.getAuthor(), commit.getSubject()))
        : Checkout.of(message.getNumber());
  }

  static Instant instant(Timestamp time) {
    return Instant.ofEpochSecond(time.getSeconds(), time.getNanos());
  }

  public static Version version(ZoneVersion message) {
    return new Version(message.getDigest(), checkout(message.getCheckout()), message.getEdited());
  }

  public static SourceFiles files(PlanFiles message) {
    return new SourceFiles(
        message.getSource(), checkout(message.getCheckout()), message.getEdited());
  }

  /// A standing of a later release allows no plan.
  public static Standing standing(VersionStanding message) {
    return switch (message) {
      case VERSION_STANDING_AT_HEAD -> Standing.AT_HEAD;
      case VERSION_STANDING_NEWER -> Standing.NEWER;
      case VERSION_STANDING_CHOSEN -> Standing.CHOSEN;
      case VERSION_STANDING_BEHIND -> Standing.BEHIND;
      case VERSION_STANDING_DIVERGED -> Standing.DIVERGED;
      case VERSION_STANDING_NOT_COMPARABLE -> Standing.NOT_COMPARABLE;
      case VERSION_STANDING_CONTESTED -> Standing.CONTESTED;
      case VERSION_STANDING_OUTVOTED -> Standing.OUTVOTED;
      case VERSION_STANDING_FORBIDDEN -> Standing.FORBIDDEN;
      case VERSION_STANDING_HEAD_MOVED -> Standing.HEAD_MOVED;
      case VERSION_STANDING_UNSPECIFIED, UNRECOGNIZED -> Standing.NOT_COMPARABLE;
    };
  }

  static HeadStatus head(FollowedHead message) {
    HeadProgress.Extent extent =
        switch (message.getExtent()) {
          case HEAD_EXTENT_NO_FILES -> HeadProgress.Extent.NO_FILES;
          case HEAD_EXTENT_NAMES_MISSING -> HeadProgress.Extent.NAMES_MISSING;
          case HEAD_EXTENT_PARTLY_PLANNED -> HeadProgress.Extent.PARTLY_PLANNED;
          case HEAD_EXTENT_PLANNED -> HeadProgress.Extent.PLANNED;
          case HEAD_EXTENT_UNSPECIFIED, UNRECOGNIZED -> HeadProgress.Extent.NAMES_MISSING;
        };
    return new HeadStatus(
        DomainName.of(message.getZone()),
        version(message.getVersion()),
        message.getAcceptedRevision(),
        message.getEdition(),
        message.getMovedRevision(),
        message.getGeneration(),
        extent,
        message.getDoubtedRevision(),
        message.getMixed(),
        Optional.of(message.getOwnCopy())
            .filter(_ -> message.hasOwnCopy())
            .map(it ->
                new Head.Copy(
                    it.getPlanner(),
                    version(it.getVersion()),
                    standing(it.getStanding()),
                    it.getHadHead(),
                    instant(it.getSince()))),
        message.getContested());
  }
}
