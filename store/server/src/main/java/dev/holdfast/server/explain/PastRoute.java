package dev.holdfast.server.explain;

import dev.holdfast.endpoint.Basis;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Live;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Soa;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Finds the route of a query at an earlier time. It rebuilds small zones with only the names that
/// a lookup can touch, and runs the real lookup on them. Each alias leads to a further name, so it
/// repeats this until the route has no new name.
final class PastRoute {

  /// The journal has no SOA, and no explanation of an earlier time shows one.
  private static final Soa NO_SOA = new Soa(0, DomainName.ROOT, DomainName.ROOT, 0, 0, 0, 0);

  private static final Change NO_CHANGE = new Change("", "", Instant.EPOCH, 0);

  private PastRoute() {}

  static Route of(PastRecords records, Query query, Predicate<DomainName> isReadable) {
    Set<DomainName> read = new HashSet<>();
    DomainName next = query.name();
    while (true) {
      read.add(next);
      readAround(records, next);
      Zones zones = zones(records);
      Route route = Route.of(zones, zones, query, isReadable);
      Optional<DomainName> unread =
          Stream.concat(
                  route.hops().stream().map(it -> it.visit().name()),
                  route.stop().map(Route.Stop::name).stream())
              .filter(it -> !read.contains(it))
              .findFirst();
      if (unread.isEmpty()) {
        return route;
      }
      next = unread.get();
    }
  }

  /// Reads the name, its ancestors, and the wildcard below the nearest of them that existed.
  private static void readAround(PastRecords records, DomainName name) {
    List<DomainName> upwards =
        IntStream.rangeClosed(0, name.labelCount()).mapToObj(name::ancestor).toList().reversed();
    records.read(upwards);
    List<DomainName> apexes = upwards.stream().filter(records::wasApex).toList();
    if (apexes.isEmpty()) {
      return;
    }
    if (apexes.size() > 1 && apexes.getFirst().equals(name)) {
      // The outer zone has the DS records.
      records.read(List.of(name.in(apexes.get(1))));
    }
    DomainName nearest = upwards.stream().filter(records::readAnyWithin).findFirst().orElse(name);
    if (!nearest.equals(name)) {
      records.read(List.of(nearest.wildcard()));
      records.readAnyWithin(nearest.wildcard());
    }
  }

  private static Zones zones(PastRecords records) {
    Zones zones = Zones.NONE;
    for (DomainName name : records.byName().keySet()) {
      zones = records.wasApex(name) ? zones.with(Zone.create(name, NO_SOA, 0)) : zones;
    }
    for (Map.Entry<DomainName, PastRecords.Held> it : records.byName().entrySet()) {
      NameState name = zones.at(it.getKey());
      if (name.zone().isPresent() && name.endpoint().isEmpty()) {
        Basis basis = new Basis(it.getValue().definition(), 0, List.of());
        zones =
            zones.with(
                List.of(name.enact(new Live(1, it.getValue().contents(), NO_CHANGE, basis))));
      }
    }
    return zones;
  }
}
