package dev.holdfast.source;

/// One state of the plan files of one zone.
///
/// @param digest is equal for files that say the same
/// @param isEdited whether the files differ from their commit
public record Version(long digest, Checkout checkout, boolean isEdited) {

  /// An edit that changes no record, such as that of a comment, makes no other version.
  public boolean isSameAs(Version other) {
    return digest == other.digest && checkout.key().equals(other.checkout.key());
  }

  public String text() {
    return checkout.text(isEdited);
  }
}
