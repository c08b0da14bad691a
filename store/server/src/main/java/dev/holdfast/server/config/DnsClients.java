package dev.holdfast.server.config;

import dev.holdfast.dns.subnet.InternalNetworks;
import dev.holdfast.dns.view.ParentRecords;
import dev.holdfast.dns.view.PrivateZones;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// How a node identifies its DNS clients, and which zones and variants they get.
///
/// @param parentRecords empty if the store decides
/// @param proxies the senders that use the PROXY protocol
public record DnsClients(
    PrivateZones privateZones,
    Optional<ParentRecords> parentRecords,
    List<Network> proxies,
    InternalNetworks internalNetworks) {
  public static final DnsClients UNRESTRICTED =
      new DnsClients(PrivateZones.NONE, Optional.empty(), List.of(), InternalNetworks.NONE);

  /// One entry of `dns.private_zones`.
  record PrivateZone(DomainName apex, List<Network> networks) {}

  static DnsClients of(Values values) {
    return new DnsClients(
        new PrivateZones(
            values.find(Keys.DNS_PRIVATE_ZONES).orElse(List.of()).stream()
                .collect(
                    Collectors.groupingBy(
                        PrivateZone::apex,
                        Collectors.flatMapping(
                            it -> it.networks().stream(), Collectors.toList())))),
        values.find(Keys.DNS_PARENT_RECORDS),
        values.find(Keys.DNS_PROXIES).orElse(List.of()),
        new InternalNetworks(values.find(Keys.DNS_INTERNAL_NETWORKS).orElse(List.of())));
  }

  /// The choice that is in force with `state`.
  public ParentRecords parentRecords(State state) {
    return parentRecords.orElse(ParentRecords.of(state));
  }

  /// Reports the settings that contradict the private zones, or that trust every sender.
  void check(Values values) {
    TransferConfig transfers = TransferConfig.of(values);
    transfers.to().forEach(it -> checkInside(values, Keys.DNS_TRANSFER_TO, it.zone(), it.value()));
    for (ForZone<KeyedAddress> secondary : transfers.secondaries()) {
      Optional.of(secondary.value().address())
          .filter(HostPort::isLiteral)
          .map(it -> it.toSocketAddress().getAddress())
          .map(it -> Rdata.of(it.getAddress()))
          .ifPresent(it ->
              checkInside(
                  values,
                  Keys.DNS_NOTIFY,
                  secondary.zone(),
                  new Network(it, Byte.SIZE * it.length())));
    }
    for (Network proxy : proxies) {
      if (proxy.prefixBits() == 0) {
        values.problem(
            Keys.DNS_PROXIES.name(),
            "%s lets every sender claim any address; list only the networks of the proxies"
                .formatted(proxy));
      }
    }
    for (Network network : internalNetworks.networks()) {
      if (network.prefixBits() == 0) {
        values.problem(
            Keys.DNS_INTERNAL_NETWORKS.name(),
            "%s makes every sender internal; list only your own networks".formatted(network));
      }
    }
  }

  private void checkInside(
      Values values, Key<?> key, Optional<DomainName> zone, Network secondaries) {
    boolean isOutside =
        zone.map(privateZones.networks()::get)
            .filter(all ->
                all.stream()
                    .noneMatch(it -> it.holds(secondaries.base()) || secondaries.holds(it.base())))
            .isPresent();
    if (isOutside) {
      values.problem(
          key.name(),
          "%s is outside the networks of the private zone %s; add it to dns.private_zones, or remove this entry"
              .formatted(secondaries, zone.orElseThrow()));
    }
  }
}
