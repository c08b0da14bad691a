package dev.holdfast.server.change;

import dev.holdfast.dns.transfer.Secondary;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.Zone;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Warns about records that secondaries may refuse. BIND refuses a whole zone if one name has more
/// than 100 records of one type, unless its `max-records-per-type` is raised.
///
/// @param secondaries the state of each zone at each secondary, as far as this node has it
public record SecondaryLimits(Supplier<List<Secondary>> secondaries) {

  private static final int RECORDS_PER_TYPE = 100;

  /// Warnings that one response lists.
  private static final int MAX_LISTED = 10;

  private static String text(WrittenSet large) {
    return "%s has %d %s records. BIND refuses the whole zone above %d; raise max-records-per-type there, or use several names."
        .formatted(
            large.owner().plain(),
            large.set().rdata().size(),
            large.set().type(),
            RECORDS_PER_TYPE);
  }

  /// Warnings about a change of a zone that has secondaries.
  public List<String> warnings(Command command, State after) {
    List<WrittenSet> large =
        WrittenSet.of(command, after).filter(SecondaryLimits::isLarge).toList();
    if (large.isEmpty()) {
      return List.of();
    }
    Set<DomainName> copied =
        secondaries.get().stream().map(Secondary::zone).collect(Collectors.toSet());
    return large.stream()
        .filter(one ->
            after
                .zones()
                .enclosing(one.owner())
                .map(Zone::name)
                .filter(copied::contains)
                .isPresent())
        .map(SecondaryLimits::text)
        .limit(MAX_LISTED)
        .toList();
  }

  private static boolean isLarge(WrittenSet one) {
    return one.set().rdata().size() > RECORDS_PER_TYPE;
  }

  /// Why a secondary may be behind; empty if nothing in the zone explains it.
  public static String cause(Secondary secondary, State state) {
    return state.zones().find(secondary.zone()).stream()
        .flatMap(zone -> zone.endpoints().entrySet().stream())
        .flatMap(one -> WrittenSet.sets(one.getKey(), one.getValue().live().contents()))
        .filter(SecondaryLimits::isLarge)
        .findFirst()
        .map(SecondaryLimits::text)
        .orElse("");
  }
}
