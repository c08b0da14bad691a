package dev.holdfast.cli.importing;

import dev.holdfast.agents.primary.PrimaryServer;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.mapping.Advice;
import dev.holdfast.v1.FreezeInForce;
import dev.holdfast.v1.FreezePurpose;
import dev.holdfast.v1.FreezeRequest;
import dev.holdfast.v1.ListFreezesRequest;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.UnfreezeRequest;
import dev.holdfast.v1.Zone;
import java.util.function.Supplier;

/// Freezes a zone as it is imported, so that only the next such import changes it. Signatures made
/// elsewhere stay valid this way, and so do copies of another primary's zone.
///
/// @param purpose distinguishes these freezes from those of operators, which an import must not
///   lift
record ImportFreeze(HoldfastClient client, String zone, FreezePurpose purpose, String reason) {

  private static final String IMPORT_REASON =
      "only 'holdfast zone import --freeze' changes this zone";
  private static final String FOLLOWING_BEGINS = "follows ";
  private static final String FOLLOWING_ENDS = "; 'holdfast zone take-over ZONE' ends this";

  /// The freeze of `holdfast zone import --freeze`.
  static ImportFreeze ofImport(HoldfastClient client, String zone) {
    return new ImportFreeze(client, zone, FreezePurpose.FREEZE_PURPOSE_IMPORT, IMPORT_REASON);
  }

  /// The freeze of `holdfast zone follow`.
  static ImportFreeze ofFollower(HoldfastClient client, String zone, PrimaryServer primary) {
    String reason = FOLLOWING_BEGINS + primary + followingEnds(zone);
    return new ImportFreeze(client, zone, FreezePurpose.FREEZE_PURPOSE_FOLLOWING, reason);
  }

  private static String followingEnds(String zone) {
    return Advice.of(FOLLOWING_ENDS).with("ZONE", zone).text();
  }

  /// The purpose of a zone's freeze. Releases before format 6 store none, and their freezes can be
  /// recognised only by the exact reasons that they wrote, in which the zone has no quotes.
  static FreezePurpose purposeOf(FreezeInForce freeze) {
    if (freeze.getPurpose() != FreezePurpose.FREEZE_PURPOSE_UNSPECIFIED) {
      return freeze.getPurpose();
    }
    String reason = freeze.getReason();
    if (reason.startsWith(FOLLOWING_BEGINS)
        && (reason.endsWith(followingEnds(freeze.getZone()))
            || reason.endsWith(FOLLOWING_ENDS.replace("ZONE", freeze.getZone())))) {
      return FreezePurpose.FREEZE_PURPOSE_FOLLOWING;
    }
    return reason.equals(IMPORT_REASON)
        ? FreezePurpose.FREEZE_PURPOSE_IMPORT
        : FreezePurpose.FREEZE_PURPOSE_OTHER;
  }

  ZoneResult around(Supplier<ZoneResult> change) {
    return around(isFrozen(), change);
  }

  /// @param frozen whether the zone is frozen; the import is refused if it no longer is
  ZoneResult around(boolean frozen, Supplier<ZoneResult> change) {
    if (frozen) {
      client
          .freezes()
          .unfreeze(UnfreezeRequest.newBuilder().setHeader(header()).setZone(zone).build());
    }
    ZoneResult result;
    try {
      result = change.get();
    } catch (RuntimeException refused) {
      if (frozen) {
        freeze();
      }
      throw refused;
    }
    freeze();
    if (result instanceof ZoneResult.Live live) {
      requireUnchanged(live.response().getZone());
    }
    return result;
  }

  boolean isFrozen() {
    return client
        .freezes()
        .list(ListFreezesRequest.newBuilder().setHolding(zone).build())
        .filter(FreezeInForce::hasZone)
        .anyMatch(freeze -> purposeOf(freeze) == purpose);
  }

  private void freeze() {
    client
        .freezes()
        .freeze(
            FreezeRequest.newBuilder()
                .setHeader(header())
                .setZone(zone)
                .setPurpose(purpose)
                .build());
  }

  private RequestHeader header() {
    return RequestHeader.newBuilder().setReason(reason).build();
  }

  /// Another client may have changed the zone before the freeze.
  private void requireUnchanged(Zone imported) {
    int serial = client.zones().find(zone).map(Zone::getSerial).orElse(0);
    if (serial != imported.getSerial()) {
      throw CommandException.refused(
          "%s was changed by another client between its import and its freeze. Run the command again."
              .formatted(zone));
    }
  }
}
