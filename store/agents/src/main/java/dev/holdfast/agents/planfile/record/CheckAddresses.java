package dev.holdfast.agents.planfile.record;

import dev.holdfast.agents.planfile.yaml.Fields;
import dev.holdfast.mapping.DefinitionMessages;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.wanted.ProbeOptions.CheckAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Collects the key `check_address` from the backends of one record set. A backend has one check
/// and one health state, however many of the pools list it.
final class CheckAddresses {

  static final String KEY = "check_address";

  private final Map<Rdata, Rdata> byBackend = new HashMap<>();

  void read(Fields member, Rdata backend) {
    if (!member.has(KEY)) {
      return;
    }
    Rdata address = address(member);
    Rdata earlier = byBackend.putIfAbsent(backend, address);
    if (earlier != null && !earlier.equals(address)) {
      throw member.problem(
          KEY,
          "another pool checks this backend at %s; write the same address in both"
              .formatted(Network.addressText(earlier)));
    }
  }

  private static Rdata address(Fields member) {
    String text = member.text(List.of(KEY));
    try {
      return DefinitionMessages.address(text);
    } catch (InvalidRecordException _) {
      throw member.problem(
          KEY,
          "'%s' is not an IP address; write one without a port, such as 10.0.0.1".formatted(text));
    }
  }

  /// Leaves out the backends of pools that no rule leads to.
  PooledSet addTo(PooledSet set) {
    if (byBackend.isEmpty()) {
      return set;
    }
    List<CheckAddress> used =
        set.allPools().stream()
            .flatMap(pool -> pool.members().stream())
            .map(Pool.Member::value)
            .distinct()
            .filter(byBackend::containsKey)
            .map(backend -> new CheckAddress(backend, byBackend.get(backend)))
            .toList();
    return new PooledSet(
        set.lastResort(),
        set.pools(),
        set.policy(),
        set.rules(),
        set.check().with(set.check().probeOptions().withAddresses(used)));
  }
}
