package dev.holdfast.dns.traffic;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/// The numbers of one node's queries in the time `covered`.
///
/// @param estimated whether queries were sampled, or rare entries were removed
/// @param zones the empty key stands for names in no zone, and for messages without a name
public record TrafficSummary(
    Duration covered,
    boolean estimated,
    Map<String, Long> responseCodes,
    Map<Optional<DomainName>, Long> zones,
    Map<DomainName, Long> names,
    Map<Network, Long> clientNetworks) {}
