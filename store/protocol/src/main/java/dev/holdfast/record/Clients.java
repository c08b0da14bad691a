package dev.holdfast.record;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The condition of a [Variant]: the clients in any of these subnets or locations. Both lists are
/// sorted, and have no entry twice.
public record Clients(List<Network> subnets, List<GeoLocation> places) {
  public Clients {
    subnets = subnets.stream().sorted().distinct().toList();
    places = places.stream().sorted().distinct().toList();
    if (subnets.isEmpty() && places.isEmpty()) {
      throw new InvalidRecordException("a variant needs a subnet or a location");
    }
  }

  public int size() {
    return subnets.size() + places.size();
  }

  @Override
  public String toString() {
    return Stream.concat(subnets.stream(), places.stream())
        .map(Object::toString)
        .collect(Collectors.joining(", "));
  }
}
