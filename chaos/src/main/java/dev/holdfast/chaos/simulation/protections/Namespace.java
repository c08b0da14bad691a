package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.record.DomainName;
import java.util.List;

/// The zones and names of a run. The judges look at each name after each write, so only the runs
/// that concentrate on resolvers pay for the [WideCatalogue].
enum Namespace {
  NARROW(Catalogue.ZONES, Catalogue.ALL, Catalogue.FIRST, Catalogue.EDITABLE),
  WIDE(WideCatalogue.ZONES, WideCatalogue.ALL, WideCatalogue.FIRST, WideCatalogue.EDITABLE);

  private final List<DomainName> zones;
  private final List<DomainName> names;
  private final List<DomainName> first;
  private final List<DomainName> editable;

  Namespace(
      List<DomainName> zones,
      List<DomainName> names,
      List<DomainName> first,
      List<DomainName> editable) {
    this.zones = zones;
    this.names = names;
    this.first = first;
    this.editable = editable;
  }

  List<DomainName> zones() {
    return zones;
  }

  List<DomainName> names() {
    return names;
  }

  /// The names of the first files.
  List<DomainName> first() {
    return first;
  }

  /// The names that random actions pick from.
  List<DomainName> editable() {
    return editable;
  }
}
