package dev.holdfast.server.service;

import dev.holdfast.access.Area;
import dev.holdfast.contract.Limits;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.plans.PlanChanges;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.call.CallerInterceptor;
import dev.holdfast.server.refresh.RestoredBackends;
import dev.holdfast.server.translation.PlanRequests;
import dev.holdfast.server.translation.Refusals;
import dev.holdfast.v1.PlanRollBackScope;
import dev.holdfast.v1.PreviewRollBackResponse;
import dev.holdfast.v1.ReadOptions;
import dev.holdfast.v1.RollBackRequest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Shows which rules would refuse a roll-back, and which endpoints the roll-back of a plan affects.
final class RollBackPreviews {

  private static final int NAMES_LISTED = 100;

  private final Reads reads;
  private final ResponseHeaders headers;

  RollBackPreviews(Reads reads, ResponseHeaders headers) {
    this.reads = reads;
    this.headers = headers;
  }

  PreviewRollBackResponse preview(RollBackRequest request) {
    Command.RollBack command = PlanRequests.rollBack(request);
    ReadState moment = reads.at(ReadOptions.getDefaultInstance());
    PreviewRollBackResponse.Builder response = PreviewRollBackResponse.newBuilder();
    Step trial = trial(command, moment);
    Outcome outcome = trial.reply().outcome();
    changes(command, moment.state())
        .map(changes ->
            message(
                changes,
                outcome instanceof Outcome.RolledBack done
                    ? isRestored(done.generation(), trial.state())
                    : Set.copyOf(changes.current())::contains,
                moment.state()))
        .ifPresent(response::setScope);
    return response
        .setHeader(
            headers.of(moment).toBuilder()
                .addAllWarnings(
                    RestoredBackends.warnings(
                        command,
                        outcome,
                        trial.state().with(moment.state().access()),
                        CallerInterceptor.name())))
        .addAllRefusals(
            outcome.refusals().stream()
                .limit(Limits.NAMES_PER_CALL)
                .map(refusal -> Refusals.previewed(refusal, command, moment.state()))
                .toList())
        .build();
  }

  /// Applies the roll-back for a caller with every role.
  private static Step trial(Command.RollBack command, ReadState moment) {
    Request request = Request.of(CallerInterceptor.name(), command);
    return Protocol.apply(moment.state().withoutAccess(), request, moment.now());
  }

  /// What the roll-back of a plan has restored and left.
  ///
  /// @param generation the generation under which the endpoints were restored
  /// @param after the state after the roll-back, or a later one
  static Optional<PlanRollBackScope> scope(Command.RollBack command, long generation, State after) {
    return changes(command, after)
        .map(changes -> message(changes, isRestored(generation, after), after));
  }

  private static Predicate<DomainName> isRestored(long generation, State after) {
    return owner -> after.zones().at(owner).endpoint().flatMap(it -> it.at(generation)).isPresent();
  }

  private static Optional<PlanChanges> changes(Command.RollBack command, State state) {
    return state.has(Feature.ROLL_BACK_OF_CHANGES)
            && command.selection() instanceof Command.Selection.LiveFrom(long plan)
        ? Optional.of(PlanChanges.of(state, plan))
        : Optional.empty();
  }

  private static PlanRollBackScope message(
      PlanChanges changes, Predicate<DomainName> isRestored, State state) {
    List<DomainName> restored =
        Stream.concat(changes.current().stream(), changes.replaced().stream())
            .filter(isRestored)
            .toList();
    List<DomainName> added = changes.current().stream().filter(isRestored.negate()).toList();
    List<DomainName> replaced = changes.replaced().stream().filter(isRestored.negate()).toList();
    return PlanRollBackScope.newBuilder()
        .addAllRestoredNames(readable(restored, state))
        .setRestoredCount(restored.size())
        .addAllAddedNames(readable(added, state))
        .setAddedCount(added.size())
        .addAllChangedAgainNames(readable(replaced, state))
        .setChangedAgainCount(replaced.size())
        .addAllUnknownNames(readable(changes.unknown(), state))
        .setUnknownCount(changes.unknown().size())
        .build();
  }

  private static List<String> readable(List<DomainName> owners, State state) {
    String caller = CallerInterceptor.name();
    return owners.stream()
        .filter(owner -> Permissions.mayRead(state, caller, new Area.Name(owner)))
        .limit(NAMES_LISTED)
        .map(DomainName::toString)
        .toList();
  }
}
