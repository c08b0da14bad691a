package dev.holdfast.server.explain;

import dev.holdfast.dns.lookup.LookupPath;
import dev.holdfast.dns.lookup.NameMatch;
import dev.holdfast.dns.lookup.Rcode;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The names that decide the answer to a query. A DNS response ends at the border of its zone. The
/// route goes on, to the targets of CNAMEs in other zones and to the target of an ALIAS, because a
/// fault there reaches the client too.
final class Route {

  /// Resolvers give up on shorter chains than this.
  private static final int MAX_HOPS = 32;

  /// Who follows the route to a name.
  enum Leg {
    /// The node, in its response to the query.
    RESPONSE,
    /// The resolver, with another query.
    RESOLVER,
    /// The store, which copies the addresses into an ALIAS.
    ALIAS
  }

  /// @param owner the name whose records decide
  /// @param type of the record set that decides there, whether or not it exists
  /// @param rcode of the response to which this name belongs
  record Hop(LookupPath.Visit visit, NameState owner, RecordType type, Leg leg, Rcode rcode) {

    Optional<RecordSet> set() {
      return owner.contents().find(type);
    }

    Optional<Alias> alias() {
      return owner.definition().alias(type);
    }

    Optional<PooledSet> pooled() {
      return owner.definition().pooled(type);
    }

    int variant(Query query) {
      return set().map(query::variantOf).orElse(0);
    }

    /// The values that the client may get from this record set.
    List<Rdata> answered(Query query) {
      return set().map(it -> it.variant(query.variantOf(it)).answered()).orElse(List.of());
    }

    /// The client's own pools, and those of other rules from which it gets values.
    List<Pool> pools(Query query) {
      if (pooled().isEmpty()) {
        return List.of();
      }
      List<Pool> own = pooled().get().poolsOf(variant(query));
      Set<Rdata> borrowed = new HashSet<>(answered(query));
      own.forEach(pool -> pool.values().forEach(borrowed::remove));
      return Stream.concat(
              own.stream(),
              pooled().get().allPools().stream()
                  .filter(pool -> pool.values().stream().anyMatch(borrowed::contains)))
          .toList();
    }

    DomainName apex() {
      return owner.zone().orElseThrow().name();
    }
  }

  /// A name to which the route leads, and at which it cannot go on.
  record Stop(DomainName name, Cause cause, Leg leg) {
    enum Cause {
      OUTSIDE,
      /// The name is only in a private zone that the client does not get.
      PRIVATE,
      HIDDEN,
      LOOP
    }
  }

  private final Zones zones;
  private final Zones visible;
  private final Query query;
  private final RecordType type;
  private final Predicate<DomainName> isReadable;
  private final List<Hop> hops = new ArrayList<>();
  private Optional<Stop> stop = Optional.empty();

  private Route(
      Zones zones, Zones visible, Query query, RecordType type, Predicate<DomainName> isReadable) {
    this.zones = zones;
    this.visible = visible;
    this.query = query;
    this.type = type;
    this.isReadable = isReadable;
    follow(query.name(), Leg.RESPONSE);
  }

  /// A query without a type is for A if the name has such records or none at all, otherwise for
  /// AAAA, and otherwise for its first type.
  ///
  /// @param visible what the client gets of `zones`
  static Route of(Zones zones, Zones visible, Query query, Predicate<DomainName> isReadable) {
    Route route = new Route(zones, visible, query, query.type().orElse(RecordType.A), isReadable);
    List<RecordType> types = route.types();
    if (query.type().isPresent() || types.isEmpty() || types.contains(RecordType.A)) {
      return route;
    }
    return new Route(
        zones,
        visible,
        query,
        types.contains(RecordType.AAAA) ? RecordType.AAAA : types.getFirst(),
        isReadable);
  }

  private void follow(DomainName name, Leg leg) {
    Optional<LookupPath> path =
        LookupPath.of(leg == Leg.ALIAS ? zones : visible, name, type, query::choose);
    if (path.isEmpty()) {
      stop = Optional.of(new Stop(name, withoutZone(name), leg));
      return;
    }
    Zone zone = zones.find(path.get().zone().name()).orElseThrow();
    for (LookupPath.Visit visit : path.get().visits()) {
      NameState owner = zone.at(zones.nameIn(zone.name(), visit.owner()));
      stop = obstacle(visit.name(), owner).map(cause -> new Stop(visit.name(), cause, leg));
      if (stop.isPresent()) {
        return;
      }
      hops.add(new Hop(visit, owner, decidingType(visit, owner), leg, path.get().rcode()));
    }
    Hop last = hops.getLast();
    last.visit().target().ifPresent(it -> follow(it, leg == Leg.ALIAS ? leg : Leg.RESOLVER));
    last.alias().ifPresent(it -> follow(it.target(), Leg.ALIAS));
  }

  private Stop.Cause withoutZone(DomainName name) {
    if (zones.enclosing(name).isEmpty()) {
      return Stop.Cause.OUTSIDE;
    }
    return isReadable.test(name) ? Stop.Cause.PRIVATE : Stop.Cause.HIDDEN;
  }

  private Optional<Stop.Cause> obstacle(DomainName name, NameState owner) {
    if (!isReadable.test(name) || !isReadable.test(owner.owner())) {
      return Optional.of(Stop.Cause.HIDDEN);
    }
    boolean isEndless =
        hops.size() == MAX_HOPS || hops.stream().anyMatch(it -> it.visit().name().equals(name));
    return isEndless ? Optional.of(Stop.Cause.LOOP) : Optional.empty();
  }

  private RecordType decidingType(LookupPath.Visit visit, NameState owner) {
    return switch (visit.match()) {
      case NameMatch.Delegation _ -> RecordType.NS;
      case NameMatch.Redirection _ -> RecordType.DNAME;
      case NameMatch.Data _, NameMatch.EmptyNonTerminal _, NameMatch.Nothing _ ->
          owner.wanted().has(RecordType.CNAME) && !owner.contents().has(type)
              ? RecordType.CNAME
              : type;
    };
  }

  RecordType type() {
    return type;
  }

  List<Hop> hops() {
    return hops;
  }

  Optional<Stop> stop() {
    return stop;
  }

  /// The hop whose records the client gets; empty if the route stops before it.
  Optional<Hop> end() {
    return stop.filter(it -> it.leg() != Leg.ALIAS).isPresent()
        ? Optional.empty()
        : hops.reversed().stream().filter(it -> it.leg() != Leg.ALIAS).findFirst();
  }

  /// The types at the end of the route, with those that have failed closed.
  List<RecordType> types() {
    return end().filter(it -> it.visit().match() instanceof NameMatch.Data).stream()
        .map(it -> it.owner().wanted())
        .flatMap(it ->
            Stream.concat(
                it.contents().asList().stream().map(RecordSet::type),
                it.definition().pooled().stream().map(PooledSet::type)))
        .distinct()
        .sorted()
        .toList();
  }

  /// The code of the node's response; empty if it depends on a hidden name.
  Optional<Rcode> rcode() {
    if (stop.filter(it -> it.leg() == Leg.RESPONSE && it.cause() == Stop.Cause.HIDDEN)
        .isPresent()) {
      return Optional.empty();
    }
    return Optional.of(hops.isEmpty() ? Rcode.REFUSED : hops.getFirst().rcode());
  }
}
