package dev.holdfast.server.config;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import java.util.List;
import java.util.Optional;

/// Zone transfers to secondaries.
///
/// @param to the networks that may transfer zones without a key
/// @param secondaries the secondaries that are notified of changes
/// @param catalog the name of the catalog zone
public record TransferConfig(
    List<ForZone<Network>> to,
    List<ForZone<KeyedAddress>> secondaries,
    Optional<DomainName> catalog) {

  /// Whether a secondary of the zone is notified.
  public boolean hasSecondaries(DomainName apex) {
    return secondaries.stream().anyMatch(secondary -> secondary.appliesTo(apex));
  }

  static final TransferConfig NONE = new TransferConfig(List.of(), List.of(), Optional.empty());

  static TransferConfig of(Values values) {
    return new TransferConfig(
        values.find(Keys.DNS_TRANSFER_TO).orElse(List.of()),
        values.find(Keys.DNS_NOTIFY).orElse(List.of()),
        values.find(Keys.DNS_CATALOG));
  }
}
