package dev.holdfast.server.update;

import dev.holdfast.dns.lookup.Rcode;
import java.util.List;

/// The response to an update.
///
/// @param reason the cause of an error, or the parts of the update that were ignored; may be empty
/// @param rule the rule of the store that has refused the update; may be empty
record UpdateOutcome(Rcode rcode, String reason, String rule) {

  static final UpdateOutcome DONE = new UpdateOutcome(Rcode.NOERROR, "");

  static final UpdateOutcome BROKEN = unknown("a failure in the node; see its log");

  UpdateOutcome(Rcode rcode, String reason) {
    this(rcode, reason, "");
  }

  static UpdateOutcome done(List<String> ignored) {
    return ignored.isEmpty()
        ? DONE
        : new UpdateOutcome(Rcode.NOERROR, "ignored " + String.join("; ", ignored));
  }

  static UpdateOutcome refused(String reason) {
    return new UpdateOutcome(Rcode.REFUSED, reason);
  }

  static UpdateOutcome refused(String reason, String rule) {
    return new UpdateOutcome(Rcode.REFUSED, reason, rule);
  }

  /// The update has had no effect, and will have none.
  static UpdateOutcome failed(String reason) {
    return new UpdateOutcome(Rcode.SERVFAIL, "not applied, send it again: " + reason);
  }

  static UpdateOutcome unknown(String reason) {
    return new UpdateOutcome(Rcode.SERVFAIL, "outcome unknown, it may still be applied: " + reason);
  }

  /// Whether the program, or the settings of the store, must change before the update can pass.
  boolean isRefusal() {
    return switch (rcode) {
      case REFUSED, NOTAUTH, NOTZONE, FORMERR -> true;
      default -> false;
    };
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
