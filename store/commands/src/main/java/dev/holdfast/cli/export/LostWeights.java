package dev.holdfast.cli.export;

import dev.holdfast.cli.console.Texts;
import dev.holdfast.dns.zonefile.ZoneFile;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Reports the weights and variants that a zone file cannot hold.
public final class LostWeights {

  private LostWeights() {}

  /// The note for a zone file; empty if nothing is lost.
  public static Optional<String> in(ZoneFile zone) {
    return Stream.concat(weights(zone).stream(), variants(zone).stream())
        .reduce((one, other) -> one + " " + other);
  }

  private static Optional<String> variants(ZoneFile zone) {
    long names = zone.endpoints().values().stream().filter(RecordSets::hasVariants).count();
    return names == 0
        ? Optional.empty()
        : Optional.of(
            "Zone files have no variants: %s with only the default answer."
                .formatted(Texts.counted(names, "name")));
  }

  private static Optional<String> weights(ZoneFile zone) {
    List<RecordSet> weighted = zone.weighted();
    if (weighted.isEmpty()) {
      return Optional.empty();
    }
    int leftOut = weighted.stream().mapToInt(set -> set.rdata().size() - set.answerable()).sum();
    return Optional.of(
        "Zone files have no weights: %s without weights; %s of weight 0 omitted."
            .formatted(
                Texts.counted(weighted.size(), "record set"), Texts.counted(leftOut, "address")));
  }
}
