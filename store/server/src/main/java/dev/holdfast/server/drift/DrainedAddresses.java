package dev.holdfast.server.drift;

import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import java.util.List;

/// The addresses in some networks. A test allocates nothing, because a scan makes millions.
public record DrainedAddresses(List<Network> networks) {

  public boolean has(Rdata address) {
    for (int i = 0; i < networks.size(); i++) {
      if (networks.get(i).holds(address)) {
        return true;
      }
    }
    return false;
  }

  public boolean hasAny(List<Rdata> addresses) {
    for (int i = 0; i < addresses.size(); i++) {
      if (has(addresses.get(i))) {
        return true;
      }
    }
    return false;
  }

  public List<Rdata> among(List<Rdata> addresses) {
    return addresses.stream().filter(this::has).toList();
  }
}
