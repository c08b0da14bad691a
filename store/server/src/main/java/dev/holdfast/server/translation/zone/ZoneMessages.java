package dev.holdfast.server.translation.zone;

import dev.holdfast.freeze.Freezes;
import dev.holdfast.mapping.SoaMessages;
import dev.holdfast.server.translation.control.FreezeMessages;
import dev.holdfast.v1.Zone;
import java.util.Optional;

/// Zones as messages.
public final class ZoneMessages {

  private ZoneMessages() {}

  /// @param freezes those in force
  public static Zone zone(dev.holdfast.zone.Zone zone, Freezes freezes) {
    Zone.Builder message =
        Zone.newBuilder()
            .setName(zone.name().toString())
            .setSoa(SoaMessages.message(zone.soa()))
            .setSerial(zone.serial().bits())
            .setEndpointCount(zone.endpoints().size())
            .setHistoryLimit(zone.settings().historyLimit())
            .setSigned(zone.signing().isPresent());
    Optional.ofNullable(freezes.zones().get(zone.name()))
        .ifPresent(freeze -> message.setFreeze(FreezeMessages.zone(zone.name(), freeze)));
    return message.build();
  }
}
