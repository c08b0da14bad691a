package dev.holdfast.server.change;

import dev.holdfast.dns.subnet.InternalNetworks;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Warns about variants with private addresses that any sender can get by claiming a subnet.
final class ExposedVariants {
  private ExposedVariants() {}

  /// Names only the first such variant, because all have the same remedy.
  static List<String> warnings(InternalNetworks internal, Stream<WrittenSet> sets) {
    return sets.filter(one -> one.set().hasVariants())
        .flatMap(one ->
            IntStream.rangeClosed(1, one.set().variants().size())
                .boxed()
                .flatMap(variant -> internal.exposing(one.set(), variant).stream())
                .map(subnet ->
                    "Any sender can get the private address of %s by claiming the subnet %s. Add that subnet to dns.internal_networks on all nodes."
                        .formatted(one.owner().plain(), subnet)))
        .limit(1)
        .toList();
  }
}
