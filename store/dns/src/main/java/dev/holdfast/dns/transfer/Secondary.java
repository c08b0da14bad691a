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
/// @param behind for how long it has not had the current serial; zero if it has
/// @param problem why the last message failed; empty if it did not
/// @param foreign whether the nodes sign the zone, and the secondary answers with a copy that is
///   not from them, although its serial is not behind
public record Secondary(
    DomainName zone,
    InetSocketAddress address,
    Serial current,
    Optional<Serial> serial,
    Duration behind,
    String problem,
    boolean foreign) {}
