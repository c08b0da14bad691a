package dev.holdfast.server.change;

import dev.holdfast.dns.subnet.GeoIpTable;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Warns about rules that can match no client, because this node's GeoIP database has no provinces.
final class ProvinceWarnings {
  private ProvinceWarnings() {}

  /// Names only the first such rule, because all have the same remedy.
  static List<String> of(GeoIpTable places, Supplier<Stream<WrittenSet>> sets) {
    return places.lacksProvinces()
        ? sets.get()
            .filter(one -> one.set().hasVariants())
            .flatMap(ProvinceWarnings::texts)
            .limit(1)
            .toList()
        : List.of();
  }

  private static Stream<String> texts(WrittenSet one) {
    return one.set().variants().stream()
        .flatMap(variant -> variant.clients().places().stream())
        .filter(place -> !place.province().isEmpty())
        .map(place ->
            "The rule for %s at %s matches no client, because the node's GeoIP database has no provinces. Put a City database into dns.places."
                .formatted(place, one.owner().plain()));
  }
}
