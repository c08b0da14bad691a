package dev.holdfast.server.transfer;

import dev.holdfast.server.config.KeyedAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// The addresses of the secondaries that are listed by host name.
///
/// The notifier asks before each message. Only the first lookup of a host blocks it; later ones run
/// in the background, so a slow resolver delays no NOTIFY. A host keeps its address while that is
/// among the results, and while the lookup fails.
final class SecondaryHosts {

  /// Finds all addresses of a host.
  interface Lookup {
    InetAddress[] of(String host) throws UnknownHostException;
  }

  private record Known(InetSocketAddress address, long sinceNanos) {}

  private final Map<KeyedAddress, Known> known = new ConcurrentHashMap<>();
  private final Lookup lookup;
  private final Duration maxAge;

  SecondaryHosts() {
    this(InetAddress::getAllByName, Duration.ofSeconds(10));
  }

  SecondaryHosts(Lookup lookup, Duration maxAge) {
    this.lookup = lookup;
    this.maxAge = maxAge;
  }

  /// The result is unresolved if no lookup has found the host yet.
  InetSocketAddress of(KeyedAddress listed) {
    if (listed.address().isLiteral()) {
      return listed.address().toSocketAddress();
    }
    Known last = known.get(listed);
    if (last == null) {
      return resolve(
          listed,
          InetSocketAddress.createUnresolved(listed.address().host(), listed.address().port()));
    }
    long now = System.nanoTime();
    if (now - last.sinceNanos() >= maxAge.toNanos()
        && known.replace(listed, last, new Known(last.address(), now))) {
      Thread.startVirtualThread(() -> resolve(listed, last.address()));
    }
    return last.address();
  }

  private InetSocketAddress resolve(KeyedAddress listed, InetSocketAddress last) {
    List<InetAddress> found = reachable(listed);
    InetSocketAddress address =
        found.isEmpty() || (!last.isUnresolved() && found.contains(last.getAddress()))
            ? last
            : new InetSocketAddress(found.getFirst(), last.getPort());
    known.put(listed, new Known(address, System.nanoTime()));
    return address;
  }

  /// The addresses of the host that have the family of the source address.
  private List<InetAddress> reachable(KeyedAddress listed) {
    try {
      return Stream.of(lookup.of(listed.address().host()))
          .filter(it -> listed.source().stream().allMatch(it.getClass()::isInstance))
          .toList();
    } catch (UnknownHostException _) {
      return List.of();
    }
  }
}
