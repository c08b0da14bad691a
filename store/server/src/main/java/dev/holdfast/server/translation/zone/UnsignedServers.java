package dev.holdfast.server.translation.zone;

import dev.holdfast.outside.ExternalProvider;
import dev.holdfast.outside.Targets;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.ParentDs;
import dev.holdfast.signing.Signing;
import dev.holdfast.signing.Stage;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.Optional;

/// Describes the servers that answer for a signed zone and never get its signatures.
public final class UnsignedServers {

  private UnsignedServers() {}

  /// Why a zone must not ask for its first DS yet: a server that never gets its signatures answers
  /// for it. The store has no addresses of such servers, so it cannot ask them.
  public static Optional<String> withoutSignatures(State state, Zone zone) {
    Signing signing = zone.signing().orElseThrow();
    if (signing.stage().kind() != Stage.Kind.STARTING) {
      return Optional.empty();
    }
    if (ParentDs.isFollowed(state, zone.name())) {
      return Optional.of(
          "waiting for 'holdfast zone take-over', because the followed primary does not get the signatures of the nodes");
    }
    return targetWithoutSignatures(state.targets(), state.zones(), zone);
  }

  public static Optional<String> targetWithoutSignatures(Targets targets, Zones zones, Zone zone) {
    boolean isIgnored = zone.signing().orElseThrow().policy().ignoresTargets();
    return targets.all().stream()
        .filter(target -> !isIgnored && holdsNamesOf(target, zones, zone))
        .findFirst()
        .map(target ->
            "external provider %s holds names of the zone, and gets no signatures. Forget the target, or run 'holdfast zone sign --ignore-targets' if no validating resolver asks it"
                .formatted(target.name()));
  }

  private static boolean holdsNamesOf(ExternalProvider target, Zones zones, Zone zone) {
    return target.holds().tailMap(zone.name(), true).keySet().stream()
        .takeWhile(owner -> owner.isWithin(zone.name()))
        .anyMatch(owner ->
            zones.enclosing(owner).filter(it -> it.name().equals(zone.name())).isPresent());
  }
}
