package dev.holdfast.source;

import dev.holdfast.format.Feature;
import dev.holdfast.format.Since;
import java.util.Optional;

/// One state of the plan files of one zone.
///
/// @param digest is equal for files that say the same
/// @param isEdited whether the files differ from their commit
/// @param soa absent if the files have none, or if their client is of release 0.4.0. It is not in
///   the digest, because planners of both releases must agree on that
public record Version(
    long digest,
    Checkout checkout,
    boolean isEdited,
    @Since(value = Feature.FILE_SOAS, dispensable = true) Optional<FileSoa> soa) {

  public Version(long digest, Checkout checkout, boolean isEdited) {
    this(digest, checkout, isEdited, Optional.empty());
  }

  /// Whether both versions state an SOA, and not the same one.
  public boolean hasOtherSoaThan(Version other) {
    return soa.isPresent() && other.soa.isPresent() && !soa.equals(other.soa);
  }

  /// An edit that changes no record, such as that of a comment, makes no other version.
  public boolean isSameAs(Version other) {
    return digest == other.digest
        && checkout.key().equals(other.checkout.key())
        && !hasOtherSoaThan(other);
  }

  public String text() {
    return checkout.text(isEdited);
  }
}
