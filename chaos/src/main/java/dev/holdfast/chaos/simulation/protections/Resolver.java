package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.dns.lookup.Answer;
import dev.holdfast.dns.lookup.Lookup;
import dev.holdfast.dns.lookup.OwnedSet;
import dev.holdfast.dns.subnet.GeoIpTable;
import dev.holdfast.dns.subnet.VariantSelector;
import dev.holdfast.dns.view.ParentRecords;
import dev.holdfast.dns.view.PrivateZones;
import dev.holdfast.dns.view.ZoneViews;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zones;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;

/// Asks the product's DNS lookup as a client in the office or elsewhere, and follows CNAMEs into
/// other zones. Like those of a node, its views follow the store from version to version.
final class Resolver {
  private static final Map<Stated.Client, Network> SENDERS =
      Map.of(
          Stated.Client.OFFICE,
          Network.of("10.1.2.3/32"),
          Stated.Client.ELSEWHERE,
          Network.of("198.51.100.7/32"));

  private static final PrivateZones PRIVATE_ZONES =
      new PrivateZones(Map.of(WideCatalogue.CORP, List.of(Network.of("10.0.0.0/8"))));

  /// No answer has more targets of a CNAME, and no chain has two such answers.
  private static final int DRAWS = 2;

  /// What one client gets for a name.
  ///
  /// @param addresses of both families, and [Catalogue#CDN] if a CNAME leaves the store
  /// @param isCertain whether the client gets an address whichever target of a CNAME it draws
  record Result(SortedSet<String> addresses, boolean isCertain) {}

  private final ZoneViews views;

  Resolver(Supplier<Zones> store) {
    this.views = new ZoneViews(store, PRIVATE_ZONES, Optional.empty(), () -> ParentRecords.PUBLISH);
  }

  ZoneViews views() {
    return views;
  }

  Result resolve(DomainName name, Stated.Client client) {
    Network sender = SENDERS.get(client);
    Zones zones = views.of(sender.base().toBytes()).zones().get();
    SortedSet<String> all = new TreeSet<>();
    boolean isCertain = true;
    for (int draw = 0; draw < DRAWS; draw++) {
      Query query = new Query(zones, sender, draw);
      Catalogue.FAMILIES.forEach(family -> query.ask(name, family));
      all.addAll(query.found);
      isCertain &= !query.found.isEmpty();
      if (!query.hasDrawn) {
        break;
      }
    }
    return new Result(all, isCertain);
  }

  /// The TTL of negative answers in the SOA that outsiders get; empty if there is no such zone.
  Optional<Integer> negativeTtl(DomainName zone) {
    Zones zones = views.all().getFirst().zones().get();
    return Lookup.answer(zones, zone, RecordType.SOA).answer().stream()
        .findFirst()
        .map(soa -> soa.rdata().getFirst().toBytes())
        .map(wire -> ByteBuffer.wrap(wire).getInt(wire.length - Integer.BYTES));
  }

  private static final class Query {
    private final Zones zones;
    private final Network sender;
    private final int draw;
    private final List<String> found = new ArrayList<>();
    private boolean hasDrawn;

    Query(Zones zones, Network sender, int draw) {
      this.zones = zones;
      this.sender = sender;
      this.draw = draw;
    }

    void ask(DomainName name, RecordType family) {
      Answer answer = Lookup.answer(zones, name, family, this::choose);
      if (answer.answer().isEmpty()) {
        return;
      }
      OwnedSet last = answer.answer().getLast();
      List<String> values = View.texts(last.set().type(), last.rdata());
      if (last.set().type().equals(family) || values.contains(Catalogue.CDN)) {
        found.addAll(values);
      } else {
        ask(DomainName.of(values.getFirst()), family);
      }
    }

    private RecordSet choose(RecordSet set) {
      RecordSet own =
          set.hasVariants()
              ? set.variant(new VariantSelector(set).choose(sender, GeoIpTable.none()).variant())
              : set;
      if (!own.needsChoice()) {
        return own;
      }
      hasDrawn = true;
      return RecordSet.of(own.type(), own.ttlSeconds(), own.rdata().get(draw % own.rdata().size()));
    }
  }
}
