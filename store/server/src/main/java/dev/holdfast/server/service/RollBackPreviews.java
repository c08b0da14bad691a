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
import dev.holdfast.record.DomainName;
import dev.holdfast.server.call.CallerInterceptor;
import dev.holdfast.server.translation.PlanRequests;
import dev.holdfast.server.translation.Refusals;
import dev.holdfast.v1.PlanRollBackScope;
import dev.holdfast.v1.PreviewRollBackResponse;
import dev.holdfast.v1.ReadOptions;
import dev.holdfast.v1.RollBackRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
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
    scope(command, moment.state()).ifPresent(response::setScope);
    return response
        .setHeader(headers.of(moment))
        .addAllRefusals(
            outcome(command, moment).refusals().stream()
                .limit(Limits.NAMES_PER_CALL)
                .map(refusal -> Refusals.previewed(refusal, command, moment.state()))
                .toList())
        .build();
  }

  /// Applies the roll-back for a caller with every role, and discards the new state.
  private static Outcome outcome(Command.RollBack command, ReadState moment) {
    Request request = Request.of(CallerInterceptor.name(), command);
    return Protocol.apply(moment.state().withoutAccess(), request, moment.now()).reply().outcome();
  }

  /// What the roll-back of a plan would restore and leave in `state`.
  private static Optional<PlanRollBackScope> scope(Command.RollBack command, State state) {
    return changes(command, state).map(changes -> message(changes, state));
  }

  /// What the roll-back of a plan has restored and left.
  ///
  /// @param generation the generation under which the endpoints were restored
  /// @param after the state after the roll-back, or a later one
  static Optional<PlanRollBackScope> scope(Command.RollBack command, long generation, State after) {
    return changes(command, after)
        .map(changes -> {
          Predicate<DomainName> isRestored =
              owner ->
                  after.zones().at(owner).endpoint().flatMap(it -> it.at(generation)).isPresent();
          Map<Boolean, List<DomainName>> parts =
              changes.replaced().stream().collect(Collectors.partitioningBy(isRestored));
          List<DomainName> restored =
              Stream.concat(changes.current().stream(), parts.get(true).stream()).toList();
          return message(new PlanChanges(restored, parts.get(false), changes.unknown()), after);
        });
  }

  private static Optional<PlanChanges> changes(Command.RollBack command, State state) {
    return state.has(Feature.ROLL_BACK_OF_CHANGES)
            && command.selection() instanceof Command.Selection.LiveFrom(long plan)
        ? Optional.of(PlanChanges.of(state, plan))
        : Optional.empty();
  }

  private static PlanRollBackScope message(PlanChanges changes, State state) {
    return PlanRollBackScope.newBuilder()
        .addAllRestoredNames(readable(changes.current(), state))
        .setRestoredCount(changes.current().size())
        .addAllChangedAgainNames(readable(changes.replaced(), state))
        .setChangedAgainCount(changes.replaced().size())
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
