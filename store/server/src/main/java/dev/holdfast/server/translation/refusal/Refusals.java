package dev.holdfast.server.translation.refusal;

import dev.holdfast.access.Role;
import dev.holdfast.contract.Failure;
import dev.holdfast.contract.Limits;
import dev.holdfast.contract.Plural;
import dev.holdfast.mapping.OverrideAdvice;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal.NoEarlierContents;
import dev.holdfast.protocol.state.Refusal.RequestForgotten;
import dev.holdfast.protocol.state.Refusal.RoleMissing;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.NewNames;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.call.CallerInterceptor;
import dev.holdfast.v1.Refusal;
import dev.holdfast.v1.ResponseHeader;
import dev.holdfast.zone.NameState;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Optional;

/// Refusals as messages and as the failure of a call.
public final class Refusals {

  private Refusals() {}

  /// @param command the refused command
  /// @param after the state after the refusal, or a later one
  /// @param header the revision and log position of the decision
  public static Failure failure(
      Outcome.Refused refused, Command command, State after, ResponseHeader header) {
    var shown =
        refused.refusals().stream()
            .limit(Limits.NAMES_PER_CALL)
            .map(refusal -> Permissions.disclosed(refusal, command))
            .toList();
    List<Refusal> messages =
        shown.stream().map(refusal -> message(refusal, shown, command, after)).toList();
    int count = refused.refusals().size();
    if (refused.refusals().getFirst() instanceof RequestForgotten request) {
      return forgotten(request.requestId(), "long ago");
    }
    if (refused.refusals().getFirst().rule().equals(Rule.NOT_PERMITTED)) {
      return new Failure.NotPermitted(messages, Optional.of(header));
    }
    return Throttling.isThrottled(refused.refusals())
        ? new Failure.Throttled(
            messages,
            count,
            Optional.of(header),
            Throttling.retryAfter(refused.refusals(), command, after))
        : new Failure.Refused(messages, count, Optional.of(header));
  }

  /// A request is not carried out, because it may have been the first time.
  ///
  /// @param sent when it first was, in words
  public static Failure.OutcomeForgotten forgotten(String id, String sent) {
    return new Failure.OutcomeForgotten(
        id,
        ("Request %s was first sent %s, and the store no longer knows whether it was"
                + " carried out then; this time it was not. Check the live records before you"
                + " make the change again, under a new request id")
            .formatted(id, sent));
  }

  /// The failure of a call that is refused before it enters the log.
  public static StatusRuntimeException denied(dev.holdfast.protocol.state.Refusal refusal) {
    return new Failure.NotPermitted(List.of(message(refusal)), Optional.empty()).toException();
  }

  public static Refusal message(
      dev.holdfast.protocol.state.Refusal refusal, Command command, State after) {
    return message(refusal, List.of(), command, after);
  }

  /// @param shown the refusals that the reader sees together with this one
  public static Refusal message(
      dev.holdfast.protocol.state.Refusal refusal,
      List<dev.holdfast.protocol.state.Refusal> shown,
      Command command,
      State after) {
    Refusal message = message(refusal);
    Refusal.Builder detailed =
        message.toBuilder()
            .setMessage(
                ofPlanRollBack(refusal, command, after)
                    .orElseGet(() ->
                        RefusalText.of(refusal, after)
                            + left(command, after)
                            + nextSteps(refusal, shown, command, after)));
    if (refusal.rule().equals(Rule.STALE_GENERATION)) {
      detailed
          .setOfferedGeneration(command.enactedPlan())
          .setLiveGeneration(live(after, endpoint(refusal)));
    }
    return detailed.build();
  }

  /// A refusal in a preview, as the caller of the current call may read it.
  public static Refusal previewed(
      dev.holdfast.protocol.state.Refusal refusal, Command command, State state) {
    return previewed(refusal, List.of(), command, state);
  }

  public static Refusal previewed(
      dev.holdfast.protocol.state.Refusal refusal,
      List<dev.holdfast.protocol.state.Refusal> shown,
      Command command,
      State state) {
    Refusal.Builder message =
        message(Redaction.of(refusal, state, CallerInterceptor.name()), shown, command, state)
            .toBuilder();
    if (message.hasNeededOverride() && !(command instanceof Command.EnactPlan)) {
      String grant = OverrideAdvice.commandForNames(message.getNeededOverride());
      message.getNeededOverrideBuilder().setCommand(grant);
    }
    return message.build();
  }

  /// As [#previewed], for files that are no plan yet.
  public static Refusal previewedInFiles(
      dev.holdfast.protocol.state.Refusal refusal,
      List<dev.holdfast.protocol.state.Refusal> shown,
      Command command,
      State state) {
    Refusal message = previewed(refusal, command, state);
    return message.hasNeededOverride()
        ? message.toBuilder()
            .setMessage(
                RefusalText.of(refusal, state)
                    + ". "
                    + OverrideAdvice.forFiles(NeededOverrides.of(refusal, shown).orElseThrow()))
            .build()
        : message;
  }

  /// A refusal whose command is not known.
  public static Refusal message(dev.holdfast.protocol.state.Refusal refusal) {
    Refusal.Builder message = Refusal.newBuilder();
    var released = refusal;
    // Programs may branch on the released fields, which name the role operator for a direct write.
    if (refusal instanceof RoleMissing missing && missing.role() == Role.WRITER) {
      released = new RoleMissing(missing.caller(), Role.OPERATOR, missing.area(), missing.held());
      message.putFields("least_role", missing.role().toString());
    }
    var text = released.text();
    NeededOverrides.of(refusal).ifPresent(message::setNeededOverride);
    return message
        .setRule(text.rule())
        .setSubject(text.subject())
        .setLimit(text.limit())
        .setFigure(text.figure())
        .setMessage(RefusalText.of(refusal))
        .setCause(RefusalFields.cause(refusal))
        .putAllFields(RefusalFields.of(released))
        .build();
  }

  /// What a refused chunk left staged. The message has it because a stream of chunks has no
  /// response for each chunk.
  private static String left(Command command, State after) {
    return command instanceof Command.StageRecordSets stage
            && after.plans().find(stage.generation()).orElse(null) instanceof Plan.Open open
        ? Plural.format(". Plan %d holds %d {chunk|chunks}", open.generation(), open.chunks())
        : "";
  }

  /// The next steps that depend on the command.
  private static String nextSteps(
      dev.holdfast.protocol.state.Refusal refusal,
      List<dev.holdfast.protocol.state.Refusal> shown,
      Command command,
      State after) {
    if (command instanceof Command.EnactPlan enact) {
      return NeededOverrides.adviceForPlan(refusal, shown, enact.generation(), after)
          .map(". "::concat)
          .orElse("");
    }
    return "";
  }

  /// The message for a name that has no earlier records in the rollback of a plan. The store
  /// refuses the names that the plan has created only if the plan has changed no others, so all of
  /// them get the same message, which clients show once.
  private static Optional<String> ofPlanRollBack(
      dev.holdfast.protocol.state.Refusal refusal, Command command, State state) {
    if (!(refusal instanceof NoEarlierContents none
        && command instanceof Command.RollBack back
        && back.selection() instanceof Command.Selection.LiveFrom(long plan))) {
      return Optional.empty();
    }
    NameState name = state.zones().at(none.name());
    return Optional.of(
        name.endpoint().isPresent() && NewNames.isAdded(name, plan)
            ? "plan %d only created names, so there are no earlier records to restore (%s). Delete the names, or the zone"
                .formatted(plan, refusal.rule())
            : "%s, so plan %d cannot be rolled back as a whole. Roll back its other names instead"
                .formatted(RefusalText.withoutNextStep(refusal), plan));
  }

  /// The endpoint at which a write was refused. A reply that was stored before format 6 has that
  /// name only as text, and a repeated request still gets such a reply.
  public static DomainName endpoint(dev.holdfast.protocol.state.Refusal refusal) {
    return refusal.endpoint().orElseGet(() -> DomainName.ofEndpoint(refusal.subject()));
  }

  /// The generation that a change of `owner` has to exceed.
  public static long live(State state, DomainName owner) {
    return state.zones().enclosing(owner).map(zone -> zone.generationAt(owner)).orElse(0L);
  }
}
