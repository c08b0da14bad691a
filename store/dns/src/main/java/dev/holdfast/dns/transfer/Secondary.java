package dev.holdfast.dns.transfer;

import dev.holdfast.record.DomainName;
import dev.holdfast.zone.Serial;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;

/// What is known of one zone at one secondary.
///
/// @param current the zone's serial here
/// @param serial the serial that the secondary answered last; empty if it never did
/// @param behind for how long the copy has differed from the zone; zero if its state is fine
/// @param problem why the last query or NOTIFY failed; empty if neither did
/// @param raiseTo for a copy that the secondary will not replace, a serial of the zone that makes
///   all secondaries transfer it; empty if the zone's serial cannot be set
public record Secondary(
    DomainName zone,
    InetSocketAddress address,
    Serial current,
    Optional<Serial> serial,
    State state,
    Duration behind,
    String problem,
    Optional<Serial> raiseTo) {

  /// How the secondary's copy relates to the zone.
  public enum State {
    /// The serials are equal.
    CURRENT,
    /// The secondary refuses queries for the catalog zone, and has acknowledged its NOTIFY.
    NOTIFIED,
    /// The secondary's serial is older.
    BEHIND,
    /// The secondary's serial is newer, so the secondary transfers nothing.
    AHEAD,
    /// The serials are equal and the nodes sign the zone, but the copy lacks their signature.
    FOREIGN,
    /// The secondary has never told its serial, or was current and no longer tells it.
    UNKNOWN,
    /// The zone has become private, and the secondary answers for it from outside its networks.
    EXPOSED;

    /// Whether nothing is known to be wrong.
    public boolean isFine() {
      return this == CURRENT || this == NOTIFIED;
    }

    /// Whether the secondary keeps a copy from elsewhere until an operator acts.
    public boolean isStuck() {
      return this == AHEAD || this == FOREIGN;
    }
  }
}
