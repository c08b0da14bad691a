package dev.holdfast.source;

import dev.holdfast.format.Feature;
import dev.holdfast.format.Since;
import dev.holdfast.record.DomainName;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Versions that a planner offers as the heads of zones, with a plan or without one.
///
/// @param planner see [dev.holdfast.backend.Reporter#key]; empty for files that are submitted once
/// @param base the revision at which the heads were read. The files were compared with the store
///   after that
/// @param ancestors the keys of the commit's nearest ancestors
/// @param branchCheck absent if the client is of release 0.4.0
public record Offer(
    String source,
    String planner,
    long base,
    Checkout checkout,
    List<String> ancestors,
    List<OfZone> zones,
    @Since(value = Feature.BRANCHES, dispensable = true) Optional<BranchCheck> branchCheck) {

  /// With these limits, an offer fits into one request even with the longest names, or with an SOA
  /// in each zone and names of up to 100 characters.
  public static final int MAX_ZONES = 2_000;

  public static final int MAX_NAMES = 1_000;
  public static final int MAX_ANCESTORS = 100;

  private static final Pattern KEY = Pattern.compile("[0-9a-f]{" + Commit.KEY_DIGITS + "}");

  /// @param ancestry of the offer's commit, seen from the head at `base`
  /// @param hadHead whether the planner has had that head since its start
  /// @param move absent if the planner only reports which version it has
  /// @param soa see [Version#soa]
  public record OfZone(
      DomainName zone,
      long digest,
      boolean isEdited,
      Checkout.Ancestry ancestry,
      boolean hadHead,
      Optional<Move> move,
      @Since(value = Feature.FILE_SOAS, dispensable = true) Optional<FileSoa> soa) {

    public OfZone(
        DomainName zone,
        long digest,
        boolean isEdited,
        Checkout.Ancestry ancestry,
        boolean hadHead,
        Optional<Move> move) {
      this(zone, digest, isEdited, ancestry, hadHead, move, Optional.empty());
    }

    public OfZone with(Move next) {
      return new OfZone(zone, digest, isEdited, ancestry, hadHead, Optional.of(next), soa);
    }
  }

  /// @param extent that the head has after this move. With `NO_FILES`, its version stays
  /// @param added the names that are new in the files, beside those in the plan
  /// @param left the names that have left the files
  public record Move(HeadProgress.Extent extent, List<DomainName> added, List<DomainName> left) {}

  /// What the client has found out about its commit and the source's production branch.
  ///
  /// @param comparedWith the key of the [Branch#last] that the client has read; empty if there was
  ///   none
  /// @param ancestry of the offer's commit, seen from that commit
  /// @param isStrict whether the client offers only clean commits of one branch
  /// @param isRepositoryUnreadable whether the files lack a commit only because their repository
  ///   cannot be read
  public record BranchCheck(
      String comparedWith,
      Checkout.Ancestry ancestry,
      boolean isStrict,
      boolean isRepositoryUnreadable) {

    public BranchCheck {
      if (!comparedWith.isEmpty() && !KEY.matcher(comparedWith).matches()) {
        throw new IllegalArgumentException(
            "the compared commit is given as %d lower-case hexadecimal digits"
                .formatted(Commit.KEY_DIGITS));
      }
    }
  }

  public Offer {
    Source.checkName(source);
    if (zones.isEmpty()
        || zones.size() > MAX_ZONES
        || zones.stream().map(OfZone::zone).distinct().count() < zones.size()) {
      throw new IllegalArgumentException(
          "an offer has 1 to %d zones, each of them once".formatted(MAX_ZONES));
    }
    if (zones.stream().anyMatch(it -> it.zone().isOuterSide())) {
      throw new IllegalArgumentException("the side of a zone cut is no zone");
    }
    if (zones.stream()
            .flatMap(it -> it.move().stream())
            .mapToInt(it -> it.added().size() + it.left().size())
            .sum()
        > MAX_NAMES) {
      throw new IllegalArgumentException(
          "an offer adds and removes at most %d names".formatted(MAX_NAMES));
    }
    if (ancestors.size() > MAX_ANCESTORS || !ancestors.stream().allMatch(KEY.asMatchPredicate())) {
      throw new IllegalArgumentException(
          "an offer has at most %d ancestors, each as %d lower-case hexadecimal digits"
              .formatted(MAX_ANCESTORS, Commit.KEY_DIGITS));
    }
  }

  public Offer(
      String source,
      String planner,
      long base,
      Checkout checkout,
      List<String> ancestors,
      List<OfZone> zones) {
    this(source, planner, base, checkout, ancestors, zones, Optional.empty());
  }

  public Offer with(BranchCheck check) {
    return new Offer(source, planner, base, checkout, ancestors, zones, Optional.of(check));
  }

  public Version versionOf(OfZone zone) {
    return new Version(zone.digest(), checkout, zone.isEdited(), zone.soa());
  }
}
