package dev.holdfast.server.zone;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.mapping.Advice;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Signatures;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Warns about a zone that lies within another zone without being delegated there. The nodes answer
/// for both, but the outer zone's secondaries deny that the inner zone's names exist.
final class MissingDelegations {

  private MissingDelegations() {}

  /// The warnings after an import of the zone `apex`. They concern that zone and the zones directly
  /// inside it.
  static List<String> around(DomainName apex, Zones zones, Predicate<DomainName> isReadable) {
    return zones.apexes().tailSet(apex, true).stream()
        .takeWhile(inner -> inner.isWithin(apex))
        .filter(inner ->
            isReadable.test(inner)
                && zones.zoneAbove(inner).map(Zone::name).filter(isReadable).isPresent())
        .flatMap(inner -> warning(apex, inner, zones).stream())
        .toList();
  }

  private static Optional<String> warning(DomainName imported, DomainName inner, Zones zones) {
    return zones
        .zoneAbove(inner)
        .filter(outer -> inner.equals(imported) || outer.name().equals(imported))
        .filter(outer -> !zones.at(inner.in(outer.name())).contents().has(RecordType.NS))
        .map(outer ->
            "%s does not delegate %s, so secondaries of %s deny the names in it. %s"
                .formatted(outer.name(), inner, outer.name(), remedy(outer, inner, zones)));
  }

  private static String remedy(Zone outer, DomainName inner, Zones zones) {
    if (Signatures.areIn(outer)) {
      return "Add its NS records and glue to the file of %s, sign it and import it."
          .formatted(outer.name());
    }
    List<String> commands = new ArrayList<>();
    for (RecordSet servers : zones.contents(inner).find(RecordType.NS).stream().toList()) {
      commands.add(command(inner, outer, servers));
      servers.rdata().stream()
          .map(server -> DomainName.of(RdataText.print(RecordType.NS, server)))
          .filter(server -> server.isWithin(inner))
          .flatMap(server ->
              Stream.of(RecordType.A, RecordType.AAAA)
                  .flatMap(type -> zones.contents(server).find(type).stream())
                  .map(addresses -> command(server, outer, addresses)))
          .forEach(commands::add);
    }
    return "Delegate it:\n  " + String.join("\n  ", commands);
  }

  private static String command(DomainName owner, Zone outer, RecordSet set) {
    return Advice.command(
        "holdfast records put %s %d %s %s",
        owner.in(outer.name()),
        set.ttlSeconds(),
        set.type(),
        set.rdata().stream().map(value -> RdataText.print(set.type(), value)).toList());
  }
}
