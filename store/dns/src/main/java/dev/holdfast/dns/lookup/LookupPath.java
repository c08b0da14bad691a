package dev.holdfast.dns.lookup;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// The names that the lookup of one query has visited, for explanations of its answer.
///
/// @param visits at least one, beginning with the name in the query
public record LookupPath(Zone zone, List<Visit> visits, Rcode rcode) {

  /// @param answered the sets that this name has added to the answer section
  /// @param target of the alias at this name, also if the lookup leaves it to the client
  public record Visit(
      DomainName name, NameMatch match, List<OwnedSet> answered, Optional<DomainName> target) {

    /// The name whose records decide: the visited one, a wildcard, a DNAME or a cut.
    public DomainName owner() {
      return switch (match) {
        case NameMatch.Data data -> data.source();
        case NameMatch.Delegation delegation -> delegation.cut();
        case NameMatch.Redirection redirection -> redirection.owner();
        case NameMatch.EmptyNonTerminal _, NameMatch.Nothing _ -> name;
      };
    }

    public boolean isOfWildcard() {
      return match instanceof NameMatch.Data && !owner().equals(name);
    }
  }

  /// Looks up a query as [Lookup#answer(Zones, DomainName, RecordType, UnaryOperator)] does. The
  /// result is empty if no zone contains the name.
  public static Optional<LookupPath> of(
      Zones zones, DomainName name, RecordType type, UnaryOperator<RecordSet> choice) {
    return Lookup.authority(zones, name, type)
        .map(zone -> {
          List<Visit> visits = new ArrayList<>();
          Answer answer =
              new ZoneLookup(zones, zone, type, Optional.empty(), choice)
                  .answer(name, Optional.of(visits));
          return new LookupPath(zone, List.copyOf(visits), answer.rcode());
        });
  }

  /// The wildcard whose records answer for `name`, if there is one.
  public static Optional<DomainName> wildcardFor(Zones zones, DomainName name) {
    return of(zones, name, RecordType.CNAME, RecordSet::flattened)
        .map(path -> path.visits().getFirst())
        .filter(Visit::isOfWildcard)
        .map(Visit::owner)
        .filter(owner -> !zones.contents(owner).isEmpty());
  }
}
