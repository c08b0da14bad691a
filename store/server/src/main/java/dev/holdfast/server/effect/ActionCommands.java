package dev.holdfast.server.effect;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.holdfast.access.Area;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.contract.Failure;
import dev.holdfast.drain.Drain;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.Names;
import dev.holdfast.mapping.Times;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.server.call.CallerInterceptor;
import dev.holdfast.server.drift.DrainScopes;
import dev.holdfast.server.translation.control.DrainMessages;
import dev.holdfast.server.translation.control.FreezeMessages;
import dev.holdfast.server.translation.control.RollOutMessages;
import dev.holdfast.server.translation.plan.PlanRequests;
import dev.holdfast.server.translation.zone.RecordSetRequests;
import dev.holdfast.server.translation.zone.TransactRequests;
import dev.holdfast.v1.AccessScope;
import dev.holdfast.v1.DrainRequest;
import dev.holdfast.v1.FreezeRequest;
import dev.holdfast.v1.GiveBackRequest;
import dev.holdfast.v1.OperatorAction;
import dev.holdfast.v1.UnfreezeRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The acts of operators as commands. An act and its preview get their command from the same
/// method.
public final class ActionCommands {
  private static final Set<Descriptor> REQUESTS =
      OperatorAction.getDescriptor().getFields().stream()
          .map(FieldDescriptor::getMessageType)
          .collect(Collectors.toUnmodifiableSet());

  private ActionCommands() {}

  /// Whether `request` is one of those that have an effect.
  public static boolean isAct(Message request) {
    return REQUESTS.contains(request.getDescriptorForType());
  }

  public static Command of(OperatorAction action, State state) {
    return switch (action.getRequestCase()) {
      case APPROVE -> RollOutMessages.approve(action.getApprove());
      case ABORT -> RollOutMessages.abort(action.getAbort());
      case RESUME -> RollOutMessages.resume(action.getResume());
      case DRAIN -> drain(action.getDrain(), state);
      case UNDRAIN -> DrainMessages.undrain(action.getUndrain());
      case ROLL_BACK -> PlanRequests.rollBack(action.getRollBack());
      case PUT -> RecordSetRequests.put(action.getPut());
      case DELETE -> RecordSetRequests.delete(action.getDelete());
      case TRANSACT -> TransactRequests.transact(action.getTransact());
      case GIVE_BACK -> giveBack(action.getGiveBack());
      case FREEZE -> freeze(action.getFreeze());
      case UNFREEZE -> unfreeze(action.getUnfreeze());
      case REQUEST_NOT_SET -> throw Field.of("action").invalid("has no request");
    };
  }

  public static Command.GiveBack giveBack(GiveBackRequest request) {
    if (request.getRejectedOfPlan() == 0) {
      return new Command.GiveBack(Names.readDistinct(Field.of("names"), request.getNamesList(), 1));
    }
    if (request.getNamesCount() > 0) {
      throw Field.of("names").invalid("is given beside rejected_of_plan; give one of them");
    }
    return new Command.GiveBack(
        List.of(), Field.of("rejected_of_plan").generation(request.getRejectedOfPlan()));
  }

  public static Command.Freeze freeze(FreezeRequest request) {
    return new Command.Freeze(
        held(request.getStore(), request.getZone(), request.getEndpointsList()),
        FreezeMessages.purpose(request.getPurpose()));
  }

  public static Command.Unfreeze unfreeze(UnfreezeRequest request) {
    return new Command.Unfreeze(
        held(request.getStore(), request.getZone(), request.getEndpointsList()));
  }

  private static Command.Held held(boolean store, String zone, List<String> endpoints) {
    Field field = Field.of("endpoints");
    int given = (store ? 1 : 0) + (zone.isEmpty() ? 0 : 1) + (endpoints.isEmpty() ? 0 : 1);
    if (given != 1) {
      throw field.invalid(
          given == 0
              ? "is empty, and so are store and zone; give one of them"
              : "is one of %d subjects given; give one of store, zone and endpoints"
                  .formatted(given));
    }
    if (store) {
      return new Command.Held.WholeStore();
    }
    return endpoints.isEmpty()
        ? new Command.Held.WholeZone(Names.read(Field.of("zone"), zone))
        : new Command.Held.Endpoints(Names.readDistinct(field, endpoints, 1));
  }

  public static Command.Drain drain(DrainRequest request, State state) {
    List<Network> networks = DrainMessages.networks(request.getNetworksList());
    Optional<Duration> validFor =
        Optional.of(request.getValidFor())
            .filter(_ -> request.hasValidFor())
            .map(time ->
                Times.duration(Field.of("valid_for"), time, Duration.ofSeconds(1), Drain.MAX));
    return new Command.Drain(
        networks, requestedScopes(request.getScopesList(), state), validFor, request.getForce());
  }

  /// The scopes of a request or, without any, those of which the caller is an operator.
  public static List<Scope> requestedScopes(List<AccessScope> messages, State state) {
    if (messages.isEmpty()) {
      List<Scope> own = DrainScopes.scopesOf(state, CallerInterceptor.name(), Role.OPERATOR);
      if (own.size() > Drain.MAX_SCOPES) {
        throw Field.of("scopes")
            .invalid(
                "is empty, and you are an operator of %d scopes; a drain may have %d, so name them in several drains"
                    .formatted(own.size(), Drain.MAX_SCOPES));
      }
      return own.isEmpty() ? List.of(Scope.STORE) : own;
    }
    List<Scope> scopes = DrainMessages.scopes(messages);
    for (Scope scope : scopes) {
      // A misspelt zone must not look like one that is drained.
      if (scope instanceof Scope.OneZone(DomainName apex)
          && state.zones().find(apex).isEmpty()
          && Permissions.mayRead(state, CallerInterceptor.name(), Area.zone(apex))) {
        throw new Failure.NotFound(
                Rule.NO_SUCH_ZONE,
                "There is no zone %s; list the zones to see which exist".formatted(apex))
            .toException();
      }
    }
    return scopes;
  }
}
