package dev.holdfast.protocol.sources;

import dev.holdfast.format.Legacy;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.HeadProgress;
import dev.holdfast.source.Offer;
import dev.holdfast.source.Source;
import dev.holdfast.source.SourceZone;
import java.util.Optional;

/// The order of versions in format 8, which asks other zones only about a zone without files. It
/// still holds for version numbers.
@Legacy
final class OldVersionOrder {

  private OldVersionOrder() {}

  /// A later commit may have removed the zone's file, and moved its names into the file of the zone
  /// around it. The zone has no head then that would show this, so the source's other heads decide.
  static boolean isOutdatedElsewhere(State state, Offer offer, DomainName zone) {
    Source source = state.sources().byName().get(offer.source());
    Optional<SourceZone> stored = state.sources().find(offer.source(), zone);
    String key = offer.checkout().key();
    if (stored.isPresent()) {
      return stored.get().extent() == HeadProgress.Extent.NO_FILES
          && stored.get().head().accepted().isEmpty()
          && source.lineages().stream().anyMatch(it -> it.ancestors().contains(key));
    }
    return state.sources().over(state.zones().at(zone)).stream()
        .anyMatch(it ->
            it.source().equals(offer.source())
                && source.ancestorsOf(it.head().version().checkout()).contains(key));
  }
}
