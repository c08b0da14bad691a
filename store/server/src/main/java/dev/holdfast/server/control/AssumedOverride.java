package dev.holdfast.server.control;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.holdfast.mapping.Field;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.State;
import dev.holdfast.server.call.CallerInterceptor;
import dev.holdfast.server.effect.AppliedCommand;
import dev.holdfast.server.translation.refusal.Refusals;
import dev.holdfast.v1.ImportZoneRequest;
import dev.holdfast.v1.NeededOverride;
import dev.holdfast.v1.OperatorAction;
import dev.holdfast.v1.ResponseHeader;
import java.time.Instant;

/// An override that exists only in a copy of the state. A preview uses it to show a change that
/// guards refuse, so that nobody has to grant a real override just to see that change.
///
/// @param state the copy
public record AssumedOverride(State state, long id) {

  private static final Field FIELD = Field.of("assumed_override");

  /// Grants `assumed` as the caller of the current call, and throws the failure of a refused grant.
  public static AssumedOverride in(
      State state, NeededOverride assumed, Instant now, ResponseHeader header) {
    return in(state, CallerInterceptor.name(), assumed, now, header);
  }

  /// Grants `assumed` as `caller`, and throws the failure of a refused grant.
  public static AssumedOverride in(
      State state, String caller, NeededOverride assumed, Instant now, ResponseHeader header) {
    Command grant = OverrideService.forOneChange(assumed);
    AppliedCommand act = AppliedCommand.tried(state, caller, grant, now);
    if (act.outcome() instanceof Outcome.Refused refused) {
      throw Refusals.failure(refused, grant, state, header).toException();
    }
    return new AssumedOverride(act.after(), act.after().lastOverride());
  }

  public ImportZoneRequest namedIn(ImportZoneRequest request) {
    return request.toBuilder().addOverrideIds(id).build();
  }

  OperatorAction namedIn(OperatorAction action) {
    OperatorAction.Builder named = action.toBuilder();
    action
        .getAllFields()
        .forEach((kind, request) -> named.setField(kind, namedIn(kind, (Message) request)));
    return named.build();
  }

  private Message namedIn(FieldDescriptor kind, Message request) {
    FieldDescriptor ids = request.getDescriptorForType().findFieldByName("override_ids");
    if (ids == null) {
      throw FIELD.invalid(
          "does not apply to the action %s, which takes no override; leave it out"
              .formatted(kind.getName()));
    }
    return request.toBuilder().addRepeatedField(ids, id).build();
  }
}
