package dev.holdfast.server.translation.control;

import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.GuardSettingsMessages;
import dev.holdfast.mapping.Names;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.SetGuardsRequest;
import java.util.Optional;

/// Requests of the guard service as commands.
public final class GuardRequests {

  private GuardRequests() {}

  public static Command.SetGuards set(SetGuardsRequest request) {
    Field field = Field.of("settings");
    DomainName zone = Names.read(Field.of("zone"), request.getZone());
    Optional<DomainName> endpoint =
        request.getEndpoint().isEmpty()
            ? Optional.empty()
            : Optional.of(Names.endpoint(Field.of("endpoint"), request.getEndpoint()));
    if (!request.hasSettings()) {
      throw field.invalid("is missing; give the settings, or {} to remove all");
    }
    if (endpoint.isPresent() && request.getSettings().hasMaxEndpointsChangedPercent()) {
      throw field
          .child("max_endpoints_changed_percent")
          .invalid("judges a zone's change as a whole; set it at the zone");
    }
    return new Command.SetGuards(
        zone, endpoint, GuardSettingsMessages.settings(field, request.getSettings()));
  }
}
