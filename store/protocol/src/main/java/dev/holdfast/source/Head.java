package dev.holdfast.source;

import dev.holdfast.endpoint.Change;
import dev.holdfast.format.Feature;
import dev.holdfast.format.Since;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The version of one zone that the store has accepted last from one source.
///
/// @param by the change that has made this version the head
/// @param edition counts the changes of the digest, so that a planner sees whether it has missed
///   one
/// @param formerDigests those of earlier heads, the newest first
/// @param movedAt the revision of the last plan, move or retirement. A plan lists only differences,
///   so it is refused if it was computed before this revision
/// @param plan the generation of the source's last plan in this zone; 0 if there was none
/// @param copies the last versions of planners. A planner that follows the commits in time has no
///   entry
/// @param accepted a version that an operator lets become the next head
/// @param soa absent while only clients that ignore SOA records have moved the head
public record Head(
    Version version,
    Change by,
    long edition,
    List<Long> formerDigests,
    long movedAt,
    long plan,
    HeadProgress progress,
    List<Copy> copies,
    Optional<Version> accepted,
    @Since(Feature.FILE_SOAS) Optional<SoaProgress> soa) {

  public static final int FORMER_DIGESTS = 100;

  /// Stands for the head of a zone in which the store has accepted no version yet. It holds the
  /// refused copies of planners, so that they can agree, and a version that an operator accepts.
  static final Head PLACEHOLDER =
      new Head(
          new Version(0, Checkout.NONE, false),
          new Change("", "", Instant.EPOCH, 0),
          0,
          List.of(),
          0,
          0,
          HeadProgress.FIRST.reaching(HeadProgress.Extent.NO_FILES, Instant.EPOCH),
          List.of(),
          Optional.empty(),
          Optional.empty());

  /// The files of one planner.
  ///
  /// @param planner see [dev.holdfast.backend.Reporter#key]
  /// @param hadHead whether the planner has or had the present head
  /// @param since when the planner first reported this version
  public record Copy(
      String planner,
      Version version,
      VersionComparison standing,
      boolean hadHead,
      Instant since) {}

  public static Head first(Version version, Change by) {
    return new Head(
        version,
        by,
        1,
        List.of(),
        by.revision(),
        0,
        HeadProgress.FIRST,
        List.of(),
        Optional.empty(),
        Optional.empty());
  }

  public boolean isPlaceholder() {
    return edition == 0;
  }

  public Optional<Copy> copyOf(String planner) {
    return copies.stream().filter(it -> it.planner().equals(planner)).findFirst();
  }

  /// The head once `next` has replaced its version.
  public Head followedBy(Version next, Change change) {
    boolean isEdit = next.digest() != version.digest();
    List<Long> former =
        isEdit
            ? Stream.concat(Stream.of(version.digest()), formerDigests.stream())
                .distinct()
                .limit(FORMER_DIGESTS)
                .toList()
            : formerDigests;
    List<Copy> left = new ArrayList<>();
    for (Copy copy : copies) {
      if (copy.version().isSameAs(next)) {
        left.add(new Copy(copy.planner(), next, VersionComparison.AT_HEAD, true, copy.since()));
      } else if (!copy.standing().mayPlan()) {
        left.add(new Copy(copy.planner(), copy.version(), copy.standing(), false, copy.since()));
      }
    }
    return new Head(
        next,
        change,
        isEdit ? edition + 1 : edition,
        former,
        change.revision(),
        plan,
        progress,
        List.copyOf(left),
        Optional.empty(),
        soa.map(it -> it.after(version, next)));
  }

  /// @param generation of the plan that moves it; 0 for a move without a plan
  public Head moved(long revision, long generation) {
    return new Head(
        version,
        by,
        edition,
        formerDigests,
        revision,
        Math.max(plan, generation),
        progress,
        copies,
        accepted,
        soa);
  }

  public Head with(HeadProgress changed) {
    return new Head(
        version, by, edition, formerDigests, movedAt, plan, changed, copies, accepted, soa);
  }

  public Head withCopies(List<Copy> changed) {
    return new Head(
        version, by, edition, formerDigests, movedAt, plan, progress, changed, accepted, soa);
  }

  public Head accepting(Version next) {
    return new Head(
        version,
        by,
        edition,
        formerDigests,
        movedAt,
        plan,
        progress,
        copies,
        Optional.of(next),
        soa);
  }

  /// @param stated the SOA of the head's version, which a client of release 0.4.0 may have left out
  public Head withSoa(Optional<FileSoa> stated, SoaProgress changed) {
    return new Head(
        new Version(version.digest(), version.checkout(), version.isEdited(), stated),
        by,
        edition,
        formerDigests,
        movedAt,
        plan,
        progress,
        copies,
        accepted,
        Optional.of(changed));
  }

  /// The SOA of the version, if the store has not dealt with it yet.
  public Optional<FileSoa> pendingSoa() {
    return version.soa().filter(it -> !soa.flatMap(SoaProgress::taken).equals(Optional.of(it)));
  }
}
