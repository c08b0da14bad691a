package dev.holdfast.mapping;

import dev.holdfast.contract.TimeMessages;
import dev.holdfast.source.Branch;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.Commit;
import dev.holdfast.source.FilesSample;
import dev.holdfast.source.Source;
import dev.holdfast.source.SourceFiles;
import dev.holdfast.source.Version;
import dev.holdfast.v1.CommitAncestry;
import dev.holdfast.v1.FilesCheckout;
import dev.holdfast.v1.GitCommit;
import dev.holdfast.v1.PlanFiles;
import dev.holdfast.v1.SampledFiles;
import dev.holdfast.v1.ZoneVersion;
import java.util.Optional;

/// Converts the versions of plan files to messages, and back.
public final class VersionMessages {

  private VersionMessages() {}

  public static GitCommit message(Commit commit) {
    return GitCommit.newBuilder()
        .setId(commit.id())
        .setTime(TimeMessages.message(commit.time()))
        .setAuthor(commit.author())
        .setSubject(commit.subject())
        .build();
  }

  public static FilesCheckout message(Checkout checkout) {
    FilesCheckout.Builder message =
        FilesCheckout.newBuilder().setNumber(checkout.number()).setBranch(checkout.branch());
    checkout.commit().map(VersionMessages::message).ifPresent(message::setCommit);
    return message.build();
  }

  public static ZoneVersion message(Version version) {
    ZoneVersion.Builder message =
        ZoneVersion.newBuilder()
            .setDigest(version.digest())
            .setCheckout(message(version.checkout()))
            .setEdited(version.isEdited());
    version.soa().map(SoaMessages::message).ifPresent(message::setSoa);
    return message.build();
  }

  public static PlanFiles message(SourceFiles files) {
    return PlanFiles.newBuilder()
        .setSource(files.source())
        .setCheckout(message(files.checkout()))
        .setEdited(files.isEdited())
        .build();
  }

  public static SampledFiles message(FilesSample files) {
    return SampledFiles.newBuilder()
        .setFolder(files.directory())
        .setLocation(files.location())
        .addAllNames(Names.texts(files.names()))
        .setNameCount(files.total())
        .build();
  }

  public static CommitAncestry message(Checkout.Ancestry ancestry) {
    return switch (ancestry) {
      case AFTER -> CommitAncestry.COMMIT_ANCESTRY_AFTER;
      case BEFORE -> CommitAncestry.COMMIT_ANCESTRY_BEFORE;
      case APART -> CommitAncestry.COMMIT_ANCESTRY_APART;
      case UNKNOWN -> CommitAncestry.COMMIT_ANCESTRY_UNKNOWN;
    };
  }

  public static Commit commit(Field field, GitCommit message) {
    return new Commit(
        message.getId(),
        Times.instant(field.child("time"), message.getTime()),
        message.getAuthor(),
        message.getSubject());
  }

  public static Checkout checkout(Field field, FilesCheckout message) {
    return field.construct(() ->
        new Checkout(
            message.hasCommit()
                ? Optional.of(commit(field.child("commit"), message.getCommit()))
                : Optional.empty(),
            field.child("number").number(message.getNumber(), 0, Long.MAX_VALUE),
            message.getBranch()));
  }

  public static Version version(Field field, ZoneVersion message) {
    return new Version(
        message.getDigest(),
        checkout(field.child("checkout"), message.getCheckout()),
        message.getEdited(),
        message.hasSoa()
            ? Optional.of(SoaMessages.fileSoa(field.child("soa"), message.getSoa()))
            : Optional.empty());
  }

  public static SourceFiles files(Field field, PlanFiles message) {
    return new SourceFiles(
        sourceName(field.child("source"), message.getSource()),
        checkout(field.child("checkout"), message.getCheckout()),
        message.getEdited());
  }

  public static String sourceName(Field field, String text) {
    return field.construct(() -> {
      Source.checkName(text);
      return text;
    });
  }

  public static String branchName(Field field, String text) {
    return field.construct(() -> {
      Branch.checkName(text);
      return text;
    });
  }

  public static FilesSample sample(SampledFiles message) {
    Field field = Field.of("files");
    return field.construct(() ->
        new FilesSample(
            message.getFolder(),
            message.getLocation(),
            field.child("names").each(message.getNamesList(), Names::read),
            message.getNameCount()));
  }

  public static Checkout.Ancestry ancestry(Field field, CommitAncestry message) {
    return switch (message) {
      case COMMIT_ANCESTRY_AFTER -> Checkout.Ancestry.AFTER;
      case COMMIT_ANCESTRY_BEFORE -> Checkout.Ancestry.BEFORE;
      case COMMIT_ANCESTRY_APART -> Checkout.Ancestry.APART;
      case COMMIT_ANCESTRY_UNKNOWN, COMMIT_ANCESTRY_UNSPECIFIED -> Checkout.Ancestry.UNKNOWN;
      case UNRECOGNIZED ->
          throw field.child("ancestry").invalid("is not a value that this node knows");
    };
  }
}
