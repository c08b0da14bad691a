package dev.holdfast.cli.importing;

import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.NotPermittedException;
import dev.holdfast.v1.ReadOptions;
import dev.holdfast.v1.Zone;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Which zones a cluster has, asked once for many: a call for each zone that is not there costs
/// nearly as much as its import.
///
/// @param names absent where that is not known, so that each zone has to be asked for
record KnownZones(Optional<Set<String>> names) {

  static final KnownZones UNKNOWN = new KnownZones(Optional.empty());

  private static final int MIN_IMPORTS = 10;

  /// How many more zones than are imported may be listed.
  private static final int MAX_LISTING_FACTOR = 10;

  static KnownZones before(int imports, HoldfastClient client) {
    if (imports <= MIN_IMPORTS) {
      return UNKNOWN;
    }
    long most = (long) imports * MAX_LISTING_FACTOR;
    try {
      Set<String> names =
          client
              .zones()
              .list(ReadOptions.getDefaultInstance())
              .limit(most)
              .map(Zone::getName)
              .collect(Collectors.toSet());
      return names.size() < most ? new KnownZones(Optional.of(names)) : UNKNOWN;
    } catch (NotPermittedException _) {
      return UNKNOWN;
    }
  }

  boolean mayHave(String zone) {
    return names.map(known -> known.contains(zone)).orElse(true);
  }
}
