package dev.holdfast.server.overview;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.refresh.Refreshes;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.protocol.write.AffectedAliases;
import dev.holdfast.protocol.write.AnswerWriter;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.refresh.NameConditions;
import dev.holdfast.server.refresh.RestoredBackends;
import dev.holdfast.server.translation.DefinitionMessages;
import dev.holdfast.server.translation.DrainMessages;
import dev.holdfast.server.translation.EndpointMessages;
import dev.holdfast.server.translation.Field;
import dev.holdfast.server.translation.PlanRequests;
import dev.holdfast.server.translation.Refusals;
import dev.holdfast.server.translation.RollOutMessages;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.OperatorAction;
import dev.holdfast.v1.PreviewActionResponse;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Lets the state machine carry out an operator's action on a copy of the state, and reports the
/// difference.
public final class ActionPreview {

  private static final int LISTED = 20;

  private ActionPreview() {}

  static Command command(OperatorAction action) {
    return switch (action.getRequestCase()) {
      case APPROVE -> RollOutMessages.approve(action.getApprove());
      case ABORT -> RollOutMessages.abort(action.getAbort());
      case RESUME -> RollOutMessages.resume(action.getResume());
      case UNDRAIN -> DrainMessages.undrain(action.getUndrain());
      case ROLL_BACK -> PlanRequests.rollBack(action.getRollBack());
      case PUT, DELETE, TRANSACT, GIVE_BACK, FREEZE, UNFREEZE, DRAIN, REQUEST_NOT_SET ->
          throw Field.of("action").invalid("has no request");
    };
  }

  public static PreviewActionResponse.Builder of(
      Viewer viewer, OperatorAction action, NameConditions conditions) {
    Command command = command(action);
    Step step = Protocol.apply(viewer.state(), Request.of(viewer.caller(), command), viewer.now());
    PreviewActionResponse.Builder preview = PreviewActionResponse.newBuilder();
    step.reply().outcome().refusals().stream()
        .limit(LISTED)
        .forEach(refusal ->
            preview.addRefusals(
                Refusals.previewed(
                    Permissions.disclosed(refusal, command), command, viewer.state())));
    if (preview.getRefusalsCount() > 0) {
      return preview;
    }
    preview
        .getHeaderBuilder()
        .addAllWarnings(
            RestoredBackends.warnings(
                command, step.reply().outcome(), step.state(), viewer.caller()));
    State after =
        withAllAliases(
            viewer.state(),
            action.hasUndrain() ? refreshed(step.state(), conditions) : step.state());
    viewer
        .state()
        .zones()
        .byName()
        .differences(
            after.zones().byName(),
            (apex, was, is) -> {
              addChanges(viewer, was.orElseThrow(), is.orElseThrow(), preview);
              if (step.reply().outcome() instanceof Outcome.RollOutMoved moved
                  && is.flatMap(Zone::rollOut).filter(it -> it.id() == moved.rollOut()).isPresent()
                  && viewer.seesZone(apex)) {
                preview.setRollout(RollOutMessages.zone(after, is.orElseThrow(), viewer.now()));
              }
            });
    return preview;
  }

  /// The state after the refreshes that the leader would make at the names with drained backends.
  private static State refreshed(State undrained, NameConditions conditions) {
    List<DomainName> names =
        conditions.abnormal().entrySet().stream()
            .filter(
                it -> it.getValue().values().stream().anyMatch(value -> value.fact().isDrained()))
            .map(Map.Entry::getKey)
            .toList();
    return Protocol.apply(
            undrained.withoutAccess(),
            Request.of(AnswerWriter.AUTHOR, new Command.Refresh(names)),
            undrained.clock())
        .state();
  }

  /// Only the first ALIASes of a name follow it in the same step. The leader refreshes the others
  /// afterwards.
  private static State withAllAliases(State before, State after) {
    if (after.zones().aliases().followers() == 0) {
      return after;
    }
    List<EndpointUpdate> changes = new ArrayList<>();
    before
        .zones()
        .byName()
        .differences(
            after.zones().byName(),
            (_, zone, changed) ->
                zone.orElseThrow()
                    .endpoints()
                    .differences(
                        changed.orElseThrow().endpoints(),
                        (owner, was, is) ->
                            is.ifPresent(it ->
                                changes.add(
                                    new EndpointUpdate(new NameState(owner, zone, was), it)))));
    return Refreshes.preview(
        after,
        List.copyOf(new AffectedAliases(before.zones(), after.zones()).to(changes)),
        after.clock());
  }

  private static void addChanges(
      Viewer viewer, Zone before, Zone after, PreviewActionResponse.Builder preview) {
    before
        .endpoints()
        .differences(
            after.endpoints(),
            (owner, was, is) -> {
              if (viewer.seesName(owner)
                  && !was.map(it -> it.live().wanted()).equals(is.map(it -> it.live().wanted()))) {
                preview.setChangedCount(preview.getChangedCount() + 1);
                if (preview.getChangesCount() < LISTED) {
                  preview
                      .addChangesBuilder()
                      .setBefore(message(before, owner, was))
                      .setAfter(message(after, owner, is));
                }
              }
            });
  }

  private static LiveEndpoint message(Zone zone, DomainName owner, Optional<Endpoint> endpoint) {
    return endpoint
        .map(it ->
            DefinitionMessages.with(
                EndpointMessages.live(zone.name(), owner, it.live()),
                it.live().wanted().definition()))
        .orElseGet(() -> EndpointMessages.name(zone.name(), owner));
  }
}
