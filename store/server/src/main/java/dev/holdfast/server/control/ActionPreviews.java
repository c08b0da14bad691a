package dev.holdfast.server.control;

import com.google.protobuf.Message;
import dev.holdfast.contract.Limits;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.mapping.EndpointMessages;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.call.CallerInterceptor;
import dev.holdfast.server.call.SerialExecutor;
import dev.holdfast.server.change.Changes;
import dev.holdfast.server.change.Warnings;
import dev.holdfast.server.effect.ActionCommands;
import dev.holdfast.server.effect.AppliedCommand;
import dev.holdfast.server.effect.Effects;
import dev.holdfast.server.effect.RollBackScope;
import dev.holdfast.server.read.ReadState;
import dev.holdfast.server.read.Reads;
import dev.holdfast.server.read.ResponseHeaders;
import dev.holdfast.server.translation.control.RollOutMessages;
import dev.holdfast.server.translation.plan.PlanRequests;
import dev.holdfast.server.translation.refusal.Refusals;
import dev.holdfast.server.zone.RecordSetService;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.OperatorAction;
import dev.holdfast.v1.PreviewActionRequest;
import dev.holdfast.v1.PreviewActionResponse;
import dev.holdfast.v1.PreviewRollBackResponse;
import dev.holdfast.v1.ReadOptions;
import dev.holdfast.v1.RollBackRequest;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Carries out the acts of operators on a copy of the state. Any node can do so, and nothing enters
/// the log.
public record ActionPreviews(Changes changes, Reads reads, ResponseHeaders headers) {
  private static final int REFUSALS_LISTED = 20;

  public PreviewActionResponse of(PreviewActionRequest request) {
    ReadState moment = reads.at(ReadOptions.getDefaultInstance());
    if (!request.hasAssumedOverride()) {
      return of(request.getAction(), moment.state(), moment);
    }
    AssumedOverride assumed =
        AssumedOverride.in(
            moment.state(), request.getAssumedOverride(), moment.now(), headers.of(moment));
    return of(assumed.namedIn(request.getAction()), assumed.state(), moment);
  }

  private PreviewActionResponse of(OperatorAction action, State state, ReadState moment) {
    AppliedCommand act = tried(ActionCommands.of(action, state), state, moment.now());
    var response =
        PreviewActionResponse.newBuilder()
            .setHeader(headers.of(moment))
            .addAllRefusals(refusals(act, REFUSALS_LISTED));
    if (response.getRefusalsCount() > 0) {
      return response.build();
    }
    Message request = (Message) action.getAllFields().values().iterator().next();
    Warnings warnings = changes.reviews().ofTrial(request, act);
    if (response.addAllRefusals(refusals(request, warnings)).getRefusalsCount() > 0) {
      return response.build();
    }
    Effects.Result result = Effects.of(act);
    response
        .setHeader(warnings.addedTo(response.getHeader()))
        .getHeaderBuilder()
        .setEffect(result.effect());
    for (EndpointUpdate update : result.listed()) {
      response
          .addChangesBuilder()
          .setBefore(message(update.before(), update.before().endpoint()))
          .setAfter(message(update.before(), Optional.of(update.after())));
    }
    if (act.command() instanceof Command.GiveBack command
        && act.outcome() instanceof Outcome.GivenBack outcome) {
      response.setGiveBack(RecordSetService.givenBack(command, outcome));
    }
    steeredZone(act.command())
        .flatMap(act.after().zones()::find)
        .ifPresent(
            zone -> response.setRollout(RollOutMessages.zone(act.after(), zone, moment.now())));
    return response.setChangedCount(result.effect().getChangedCount()).build();
  }

  /// A caller who may only read gets the rollback of an operator with every role, as far as it may
  /// read that.
  public PreviewRollBackResponse of(RollBackRequest request) {
    Command command = PlanRequests.rollBack(request);
    ReadState moment = reads.at(ReadOptions.getDefaultInstance());
    State state = moment.state();
    boolean isPermitted = Permissions.judge(state, CallerInterceptor.name(), command).isEmpty();
    AppliedCommand trial =
        tried(command, isPermitted ? state : state.withoutAccess(), moment.now());
    AppliedCommand act =
        new AppliedCommand(
            state, trial.after().with(state.access()), trial.caller(), command, trial.outcome());
    var response =
        PreviewRollBackResponse.newBuilder()
            .setHeader(headers.of(moment))
            .addAllRefusals(refusals(act, Limits.NAMES_PER_CALL));
    RollBackScope.of(command, act.outcome(), act.after())
        .ifPresent(scope -> response.setScope(scope.message(state, act.caller())));
    if (response.getRefusalsCount() == 0) {
      Warnings warnings = changes.reviews().ofTrial(request, act);
      if (response.addAllRefusals(refusals(request, warnings)).getRefusalsCount() == 0) {
        response
            .setHeader(warnings.addedTo(response.getHeader()))
            .getHeaderBuilder()
            .setEffect(Effects.of(act).effect());
      }
    }
    return response.build();
  }

  /// The leader refuses a command of a newer format before the state machine sees it, so a preview
  /// has to as well.
  private static AppliedCommand tried(Command asked, State state, Instant now) {
    SerialExecutor.pass();
    int format = state.rules().format();
    Command command = Formats.fitted(asked, format);
    if (Formats.of(command) <= format) {
      return AppliedCommand.tried(state, CallerInterceptor.name(), command, now);
    }
    Refusal early =
        new Refusal.FormatNotYet(
            command.getClass().getSimpleName(),
            Formats.of(command),
            format,
            "the leader raises it once every member knows it");
    return new AppliedCommand(
        state, state, CallerInterceptor.name(), command, Outcome.Refused.because(early));
  }

  private static List<dev.holdfast.v1.Refusal> refusals(AppliedCommand act, int most) {
    return act.outcome().refusals().stream()
        .limit(most)
        .map(it ->
            Refusals.previewed(
                Permissions.disclosed(it, act.command()), act.command(), act.before()))
        .toList();
  }

  private static List<dev.holdfast.v1.Refusal> refusals(Message request, Warnings warnings) {
    return Changes.header(request).getFailOnWarnings() ? warnings.refusals() : List.of();
  }

  private static Optional<DomainName> steeredZone(Command command) {
    return switch (command) {
      case Command.ApproveStage it -> Optional.of(it.zone());
      case Command.AbortRollOut it -> Optional.of(it.zone());
      case Command.ResumeRollOut it -> Optional.of(it.zone());
      case Command _ -> Optional.empty();
    };
  }

  private static LiveEndpoint message(NameState name, Optional<Endpoint> endpoint) {
    DomainName apex = name.zone().orElseThrow().name();
    return endpoint
        .map(it ->
            EndpointMessages.with(
                EndpointMessages.live(apex, name.owner(), it.live()), it.live().definition()))
        .orElseGet(() -> EndpointMessages.name(apex, name.owner()));
  }
}
