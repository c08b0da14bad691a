package dev.holdfast.agents.folder;

import dev.holdfast.source.Checkout;

/// What a [CheckoutFinder] has found out about one [Reading].
sealed interface Finding {

  Known UNORDERED = new Known(Checkout.NONE, false);

  record Known(Checkout checkout, boolean isEdited) implements Finding {}

  /// The files are no longer those that were read, or their number has not settled.
  record Changing() implements Finding {}

  /// The files may be partly those of another commit.
  ///
  /// @param reason with the place and the next step
  record Unfinished(String reason) implements Finding {}

  /// The repository or the number cannot be read.
  record Unreadable(String reason) implements Finding {}
}
