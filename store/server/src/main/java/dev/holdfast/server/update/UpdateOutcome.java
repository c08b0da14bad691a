package dev.holdfast.server.update;

import dev.holdfast.dns.lookup.Rcode;
import java.util.List;

/// The response to an update.
///
/// @param reason the cause of an error, or the parts of the update that were ignored; may be empty
record UpdateOutcome(Rcode rcode, String reason) {

  static final UpdateOutcome DONE = new UpdateOutcome(Rcode.NOERROR, "");

  static UpdateOutcome done(List<String> ignored) {
    return ignored.isEmpty()
        ? DONE
        : new UpdateOutcome(Rcode.NOERROR, "ignored " + String.join("; ", ignored));
  }

  static UpdateOutcome refused(String reason) {
    return new UpdateOutcome(Rcode.REFUSED, reason);
  }

  static UpdateOutcome failed(String reason) {
    return new UpdateOutcome(Rcode.SERVFAIL, reason);
  }

  /// Whether the outcome is worth a log line. A failed prerequisite is not, because clients expect
  /// it.
  boolean isNotable() {
    return switch (rcode) {
      case NXDOMAIN, YXDOMAIN, NXRRSET, YXRRSET -> false;
      default -> !reason.isEmpty();
    };
  }
}
