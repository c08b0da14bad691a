package dev.holdfast.server.zone;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The endpoints of some zones in canonical order of names. A name at a zone cut can be in two
/// zones; the outer zone's comes first.
final class EndpointListing implements Iterator<EndpointListing.Entry> {

  /// The most names that are passed over between two entries.
  private static final int MAX_PASSED = 63;

  /// One endpoint and the zone it lies in.
  record Entry(DomainName zone, DomainName owner, Endpoint endpoint) {

    private static final Comparator<Entry> ORDER =
        Comparator.comparing(Entry::owner).thenComparing(Entry::zone);

    /// The entry's place in the order.
    Place place() {
      return new Place(owner, zone);
    }
  }

  /// A position in the listing, as a page token stores it.
  record Place(DomainName owner, DomainName zone) {
    static Place parse(String text) {
      String[] parts = text.split(" ", 2);
      return new Place(DomainName.of(parts[0]), DomainName.of(parts[parts.length - 1]));
    }

    /// A space can separate the two names, because a name's text has only escaped spaces.
    @Override
    public String toString() {
      return owner + " " + zone;
    }
  }

  private record Source(
      Entry head, DomainName zone, Iterator<Map.Entry<DomainName, Endpoint>> rest) {
    static Optional<Source> of(
        DomainName zone, Iterator<Map.Entry<DomainName, Endpoint>> endpoints) {
      if (!endpoints.hasNext()) {
        return Optional.empty();
      }
      Map.Entry<DomainName, Endpoint> first = endpoints.next();
      return Optional.of(
          new Source(new Entry(zone, first.getKey(), first.getValue()), zone, endpoints));
    }
  }

  private final PriorityQueue<Source> sources =
      new PriorityQueue<>(Comparator.comparing(Source::head, Entry.ORDER));

  private final EndpointSelection selected;
  private final Optional<Place> after;

  /// The zones that the listing has not reached, in the order of their apexes.
  private final Iterator<Zone> laterZones;

  private Optional<Zone> nextZone;
  private long passed;

  private EndpointListing(State state, EndpointSelection selected, Optional<Place> after) {
    this.selected = selected;
    this.after = after;
    this.laterZones = zones(state.zones(), selected, after).iterator();
    this.nextZone = takeZone();
    openZones();
  }

  /// The listing passes over most names that lack the selection's prefix or part. It returns some
  /// of them, so that its caller can stop in a long run of names that do not match.
  ///
  /// @param after the position to continue after; absent for the first page
  static EndpointListing of(State state, EndpointSelection selected, Optional<Place> after) {
    return new EndpointListing(state, selected, after);
  }

  /// The zones around the first name, and then those that begin after it.
  private static Stream<Zone> zones(Zones all, EndpointSelection selected, Optional<Place> after) {
    if (selected.zone().isPresent()) {
      return all.find(selected.zone().get()).stream();
    }
    DomainName under = selected.under().orElse(DomainName.ROOT);
    DomainName first = after.map(Place::owner).filter(it -> it.compareTo(under) > 0).orElse(under);
    List<Zone> around =
        IntStream.rangeClosed(0, first.labelCount())
            .mapToObj(first::ancestor)
            .flatMap(apex -> all.find(apex).stream())
            .toList();
    return Stream.concat(
        around.stream(),
        all.byName().tailMap(first, false).values().stream()
            .takeWhile(zone -> zone.name().isWithin(under)));
  }

  private Optional<Zone> takeZone() {
    return laterZones.hasNext() ? Optional.of(laterZones.next()) : Optional.empty();
  }

  /// Opens each zone when the listing reaches its apex, so that a page does not pay for all zones.
  private void openZones() {
    while (nextZone.isPresent()
        && (sources.isEmpty()
            || nextZone.get().name().compareTo(sources.peek().head().owner()) <= 0)) {
      Zone zone = nextZone.get();
      Source.of(zone.name(), endpoints(zone, selected, after)).ifPresent(sources::add);
      nextZone = takeZone();
    }
  }

  private static Iterator<Map.Entry<DomainName, Endpoint>> endpoints(
      Zone zone, EndpointSelection selected, Optional<Place> after) {
    Optional<DomainName> start = selected.under();
    boolean inclusive = true;
    if (after.isPresent() && start.map(after.get().owner()::compareTo).orElse(1) >= 0) {
      start = Optional.of(after.get().owner());
      inclusive = zone.name().compareTo(after.get().zone()) > 0;
    }
    if (!selected.names().isEmpty()) {
      return named(zone, selected.names(), start, inclusive);
    }
    var endpoints =
        start.isPresent() ? zone.endpoints().tailMap(start.get(), inclusive) : zone.endpoints();
    return selected
        .under()
        .map(top ->
            endpoints.entrySet().stream().takeWhile(it -> it.getKey().isWithin(top)).iterator())
        .orElseGet(endpoints.entrySet()::iterator);
  }

  /// Looks up each of a few names, which is cheaper than scanning the zone.
  private static Iterator<Map.Entry<DomainName, Endpoint>> named(
      Zone zone, Set<DomainName> names, Optional<DomainName> start, boolean inclusive) {
    TreeMap<DomainName, Endpoint> found = new TreeMap<>();
    names.forEach(name -> zone.endpoint(name).ifPresent(there -> found.put(name, there)));
    return start
        .map(first -> found.tailMap(first, inclusive).entrySet())
        .orElseGet(found::entrySet)
        .iterator();
  }

  @Override
  public boolean hasNext() {
    return !sources.isEmpty();
  }

  @Override
  public Entry next() {
    Source source = sources.poll();
    if (source == null) {
      throw new NoSuchElementException("the listing is at its end");
    }
    Entry entry = advance(source);
    openZones();
    return entry;
  }

  /// Returns the head of `source`, or a later entry if those before it lack the sought name. The
  /// queue of zones would cost several times as much as the comparison of a name.
  private Entry advance(Source source) {
    DomainName owner = source.head().owner();
    Endpoint endpoint = source.head().endpoint();
    for (int run = 0; source.rest().hasNext(); run++, passed++) {
      Map.Entry<DomainName, Endpoint> next = source.rest().next();
      if (run == MAX_PASSED || selected.hasName(owner) || !precedesOtherZones(next.getKey())) {
        Entry head = new Entry(source.zone(), next.getKey(), next.getValue());
        sources.add(new Source(head, source.zone(), source.rest()));
        break;
      }
      owner = next.getKey();
      endpoint = next.getValue();
    }
    return new Entry(source.zone(), owner, endpoint);
  }

  private boolean precedesOtherZones(DomainName owner) {
    return (sources.isEmpty() || owner.compareTo(sources.peek().head().owner()) < 0)
        && (nextZone.isEmpty() || owner.compareTo(nextZone.get().name()) < 0);
  }

  /// The number of names that the listing has passed over without returning them.
  long passed() {
    return passed;
  }
}
