package dev.holdfast.agents.directory;

import dev.holdfast.source.Checkout;

/// The result of a [CheckoutFinder] for one [ZoneSnapshot].
sealed interface CheckoutResult {

  Known UNORDERED = new Known(Checkout.NONE, false);

  record Known(Checkout checkout, boolean isEdited) implements CheckoutResult {}

  /// The files are no longer those that were read, or their number has not settled.
  record Changing() implements CheckoutResult {}

  /// The files may be partly those of another commit.
  ///
  /// @param reason with the path and the next step
  record Unfinished(String reason) implements CheckoutResult {}

  /// The repository or the number cannot be read.
  record Unreadable(String reason) implements CheckoutResult {}
}
