package dev.holdfast.server.translation;

import dev.holdfast.contract.Limits;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.Commit;
import dev.holdfast.source.FilesSample;
import dev.holdfast.source.HeadProgress;
import dev.holdfast.source.Offer;
import dev.holdfast.source.Source;
import dev.holdfast.source.SourceFiles;
import dev.holdfast.source.Version;
import dev.holdfast.v1.AcceptVersionsRequest;
import dev.holdfast.v1.AcceptedVersion;
import dev.holdfast.v1.CommitAncestry;
import dev.holdfast.v1.FilesCheckout;
import dev.holdfast.v1.ForgetSourceRequest;
import dev.holdfast.v1.JoinSourceRequest;
import dev.holdfast.v1.OfferedZone;
import dev.holdfast.v1.PlanFiles;
import dev.holdfast.v1.SampledFiles;
import dev.holdfast.v1.VersionOffer;
import dev.holdfast.v1.ZoneVersion;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Reads the requests of the source service, and the versions in those for plans.
public final class SourceRequests {

  private SourceRequests() {}

  /// The records check their own values, and this names the field in their errors.
  private static <T> T valid(Field field, Supplier<T> reader) {
    try {
      return reader.get();
    } catch (IllegalArgumentException wrong) {
      throw field.invalid(wrong.getMessage());
    }
  }

  public static String name(Field field, String text) {
    return valid(
        field,
        () -> {
          Source.checkName(text);
          return text;
        });
  }

  public static Optional<String> optionalName(String text) {
    return Optional.of(text).filter(it -> !it.isEmpty()).map(it -> name(Field.of("source"), it));
  }

  public static Optional<DomainName> optionalZone(String text) {
    return Optional.of(text)
        .filter(it -> !it.isEmpty())
        .map(it -> Names.read(Field.of("zone"), it));
  }

  /// The key of a planner, or nothing for files that are submitted once.
  public static String planner(String name, String caller) {
    return name.isEmpty() ? "" : PlannerMessages.key(name, caller);
  }

  public static Command.JoinSource join(JoinSourceRequest request, String caller) {
    return new Command.JoinSource(
        planner(request.getPlanner(), caller),
        optionalName(request.getSource()).orElse(""),
        sample(request.getFiles()));
  }

  public static FilesSample sample(SampledFiles message) {
    Field field = Field.of("files");
    return valid(
        field,
        () ->
            new FilesSample(
                message.getFolder(),
                message.getLocation(),
                PlannerMessages.each("files.names", message.getNamesList(), Names::read),
                message.getNameCount()));
  }

  static SourceFiles files(PlanFiles message) {
    Field field = Field.of("files");
    return new SourceFiles(
        name(field.child("source"), message.getSource()),
        checkout(field.child("checkout"), message.getCheckout()),
        message.getEdited());
  }

  private static Checkout checkout(Field field, FilesCheckout message) {
    return valid(
        field,
        () ->
            new Checkout(
                Optional.of(message.getCommit())
                    .filter(_ -> message.hasCommit())
                    .map(it ->
                        new Commit(
                            it.getId(),
                            Times.instant(field.child("commit.time"), it.getTime()),
                            it.getAuthor(),
                            it.getSubject())),
                field.child("number").number(message.getNumber(), 0, Long.MAX_VALUE)));
  }

  public static Offer offer(VersionOffer message, String caller) {
    Field field = Field.of("offer");
    return valid(
        field,
        () ->
            new Offer(
                name(field.child("source"), message.getSource()),
                planner(message.getPlanner(), caller),
                field.child("base_revision").number(message.getBaseRevision(), 0, Long.MAX_VALUE),
                checkout(field.child("checkout"), message.getCheckout()),
                List.copyOf(message.getAncestorsList()),
                PlannerMessages.each("offer.zones", message.getZonesList(), SourceRequests::zone)));
  }

  public static Checkout.Ancestry ancestry(Field field, CommitAncestry message) {
    return switch (message) {
      case COMMIT_ANCESTRY_AFTER -> Checkout.Ancestry.AFTER;
      case COMMIT_ANCESTRY_BEFORE -> Checkout.Ancestry.BEFORE;
      case COMMIT_ANCESTRY_APART -> Checkout.Ancestry.APART;
      case COMMIT_ANCESTRY_UNKNOWN, COMMIT_ANCESTRY_UNSPECIFIED -> Checkout.Ancestry.UNKNOWN;
      case UNRECOGNIZED ->
          throw field.child("ancestry").invalid("is no value that this node knows");
    };
  }

  public static Version version(Field field, ZoneVersion message) {
    return new Version(
        message.getDigest(),
        checkout(field.child("version.checkout"), message.getCheckout()),
        message.getEdited());
  }

  private static Offer.OfZone zone(Field field, OfferedZone message) {
    Checkout.Ancestry ancestry = ancestry(field, message.getAncestry());
    Optional<HeadProgress.Extent> extent =
        switch (message.getExtent()) {
          case HEAD_EXTENT_NO_FILES -> Optional.of(HeadProgress.Extent.NO_FILES);
          case HEAD_EXTENT_NAMES_MISSING -> Optional.of(HeadProgress.Extent.NAMES_MISSING);
          case HEAD_EXTENT_PARTLY_PLANNED -> Optional.of(HeadProgress.Extent.PARTLY_PLANNED);
          case HEAD_EXTENT_PLANNED -> Optional.of(HeadProgress.Extent.PLANNED);
          case HEAD_EXTENT_UNSPECIFIED -> Optional.empty();
          case UNRECOGNIZED ->
              throw field.child("extent").invalid("is no value that this node knows");
        };
    return new Offer.OfZone(
        Names.read(field.child("zone"), message.getZone()),
        message.getDigest(),
        message.getEdited(),
        ancestry,
        message.getHadHead(),
        extent.map(it ->
            new Offer.Move(
                it,
                PlannerMessages.each(
                    field.child("added").path(), message.getAddedList(), Names::read),
                PlannerMessages.each(
                    field.child("left").path(), message.getLeftList(), Names::read))));
  }

  public static Command.AcceptVersions accept(AcceptVersionsRequest request) {
    Field.of("versions").count(request.getVersionsCount(), 1, Limits.NAMES_PER_CALL, "versions");
    return new Command.AcceptVersions(
        name(Field.of("source"), request.getSource()),
        PlannerMessages.each("versions", request.getVersionsList(), SourceRequests::accepted));
  }

  private static Command.ZoneVersion accepted(Field field, AcceptedVersion message) {
    if (!message.hasVersion()) {
      throw field.child("version").invalid("is missing; give one that ListHeads returns");
    }
    return new Command.ZoneVersion(
        Names.read(field.child("zone"), message.getZone()), version(field, message.getVersion()));
  }

  public static Command.ForgetSource forget(ForgetSourceRequest request) {
    return new Command.ForgetSource(
        name(Field.of("source"), request.getSource()), optionalZone(request.getZone()));
  }
}
