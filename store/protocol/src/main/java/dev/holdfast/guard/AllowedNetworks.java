package dev.holdfast.guard;

import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import java.util.List;
import java.util.Optional;

/// Every address is in one of the listed networks. Addresses outside the store are unknown and
/// pass.
public final class AllowedNetworks implements Guard {

  public static final String RULE = "allowed-networks";

  @Override
  public String rule() {
    return RULE;
  }

  @Override
  public boolean isSetIn(GuardSettings settings) {
    return settings.allowedNetworks().isPresent();
  }

  @Override
  public Optional<Violation> judge(GuardedChange change) {
    return change.settings().allowedNetworks().flatMap(networks -> outside(networks, change));
  }

  private static Optional<Violation> outside(List<Network> networks, GuardedChange change) {
    for (Rdata address : change.reachable().addresses()) {
      if (networks.stream().noneMatch(network -> network.holds(address))) {
        return Optional.of(new Violation.AddressNotAllowed(Network.addressText(address), networks));
      }
    }
    return Optional.empty();
  }
}
