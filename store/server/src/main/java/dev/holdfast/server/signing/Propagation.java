package dev.holdfast.server.signing;

import static java.util.stream.Collectors.groupingBy;

import dev.holdfast.contract.HostAndPort;
import dev.holdfast.dns.transfer.Secondary;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.call.MemberReports;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Zone;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/// Finds out whether all servers of a zone answer with a change. A node without a quorum and a
/// secondary that cannot transfer both go on answering, so no fixed delay would be safe.
final class Propagation {

  private record Step(DomainName zone, long revision) {}

  private final Function<DomainName, List<InetSocketAddress>> configured;
  private final Supplier<List<Secondary>> secondaries;

  /// For each step, the first serial that contained it. Secondaries must reach that serial and not
  /// the current one, which in a busy zone they may never catch up with.
  private final Map<Step, Serial> serials = new HashMap<>();

  /// The steps that have reached all servers. They are not checked again, because no server goes
  /// back to an older version.
  private final Set<Step> everywhere = new HashSet<>();

  private final Set<Step> asked = new HashSet<>();
  private Optional<Map<DomainName, List<Secondary>>> copies = Optional.empty();

  /// @param configured the secondaries of a zone
  /// @param secondaries what they have answered
  Propagation(
      Function<DomainName, List<InetSocketAddress>> configured,
      Supplier<List<Secondary>> secondaries) {
    this.configured = configured;
    this.secondaries = secondaries;
  }

  /// A server that may still answer for `zone` from a state before `revision`, or empty if there is
  /// none.
  Optional<String> laggingServer(Zone zone, long revision, Supplier<MemberReports> members) {
    Step step = new Step(zone.name(), revision);
    asked.add(step);
    if (everywhere.contains(step)) {
      return Optional.empty();
    }
    Serial serial = serials.computeIfAbsent(step, _ -> zone.serial());
    Optional<String> laggingServer =
        members
            .get()
            .silent()
            .map("node %s, which does not answer"::formatted)
            .or(() -> members.get().behind(revision).map("node %s"::formatted))
            .or(() ->
                configured.apply(zone.name()).stream()
                    .filter(address -> !has(zone, address, serial))
                    .findFirst()
                    .map(address -> "secondary " + HostAndPort.of(address)));
    if (laggingServer.isEmpty()) {
      everywhere.add(step);
    }
    return laggingServer;
  }

  /// A serial says nothing about a secondary that did not copy it from the nodes. A secondary may
  /// sign an unsigned zone itself, and then has serials of its own.
  private boolean has(Zone zone, InetSocketAddress address, Serial serial) {
    if (copies.isEmpty()) {
      copies = Optional.of(secondaries.get().stream().collect(groupingBy(Secondary::zone)));
    }
    return copies.get().getOrDefault(zone.name(), List.of()).stream()
        .filter(copy -> isSame(copy.address(), address))
        .filter(copy ->
            zone.signing().isEmpty()
                || (!copy.state().isStuck() && !serial.isAfter(copy.current())))
        .anyMatch(copy -> copy.serial().filter(held -> !serial.isAfter(held)).isPresent());
  }

  /// Two lookups of a host name may give different addresses.
  private static boolean isSame(InetSocketAddress one, InetSocketAddress other) {
    return one.equals(other) || HostAndPort.of(one).equals(HostAndPort.of(other));
  }

  /// Drops the steps that were not asked about since the last call.
  void endRound() {
    serials.keySet().retainAll(asked);
    everywhere.retainAll(asked);
    asked.clear();
    copies = Optional.empty();
  }
}
