package dev.holdfast.server.console;

import dev.holdfast.access.Area;
import dev.holdfast.access.Role;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.Names;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.control.AssumedOverride;
import dev.holdfast.server.effect.AppliedCommand;
import dev.holdfast.server.read.Lookups;
import dev.holdfast.server.translation.refusal.Redaction;
import dev.holdfast.server.translation.refusal.Refusals;
import dev.holdfast.v1.NeededOverride;
import dev.holdfast.v1.ResponseHeader;
import dev.holdfast.zone.Zone;
import java.util.List;
import java.util.Map;

/// Tries the deletion of a zone on a copy of the store, so that the dialog knows what refuses it
/// before it asks for a confirmation.
final class ZoneDeletionForm {

  private ZoneDeletionForm() {}

  /// The refusals, or else what goes with the zone. The page gives `rules` if the deletion is to be
  /// tried with an override of them.
  static Map<String, ?> read(FormInput input, Forms.Caller caller) {
    DomainName apex = Names.read(Field.of("zone"), input.text("zone"));
    caller.require(Role.OPERATOR, Area.zone(apex));
    State state = caller.state();
    Zone zone = Lookups.zone(state, apex);
    List<Long> overrides = List.of();
    if (!input.texts("rules").isEmpty()) {
      NeededOverride needed =
          NeededOverride.newBuilder()
              .addAllRules(input.texts("rules"))
              .addEndpoints(apex.toString())
              .build();
      AssumedOverride assumed =
          AssumedOverride.in(
              state, caller.name(), needed, state.clock(), ResponseHeader.getDefaultInstance());
      state = assumed.state();
      overrides = List.of(assumed.id());
    }
    Command command = new Command.DeleteZone(apex, overrides);
    Outcome outcome = AppliedCommand.tried(state, caller.name(), command, state.clock()).outcome();
    return Redaction.of(outcome, state, caller.name()) instanceof Outcome.Refused refused
        ? Map.of("refusals", refused.refusals().stream().map(Refusals::message).toList())
        : Map.of(
            "nameCount",
            zone.endpoints().values().stream().filter(it -> !it.isRetired()).count(),
            "isStaged",
            zone.isStaged());
  }
}
