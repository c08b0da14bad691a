package dev.holdfast.protocol.undo;

import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.format.Feature;
import dev.holdfast.format.Legacy;
import dev.holdfast.protocol.core.LiveWriter;
import dev.holdfast.protocol.plans.OldPlanChanges;
import dev.holdfast.protocol.plans.PlanChanges;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.protocol.write.NewNames;
import dev.holdfast.protocol.write.OverrideUse;
import dev.holdfast.protocol.write.WriteRuleList;
import dev.holdfast.protocol.write.Writer;
import dev.holdfast.record.DomainName;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.Edit;
import dev.holdfast.zone.NameState;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Rollbacks in the logs of formats before 8. They reject no value.
@Legacy
final class OldRollBacks {

  private OldRollBacks() {}

  static Transition rollBack(State state, Command.RollBack command, Change change) {
    return switch (command.selection()) {
      case Command.Selection.Endpoints(var endpoints) ->
          rollBack(state, endpoints, command, change);
      case Command.Selection.LiveFrom(long plan) -> rollBackPlan(state, plan, command, change);
    };
  }

  /// The names that the plan has added stay, because deleting them would leave them empty. They go
  /// only if a wildcard then answers for them as it did before.
  private static Transition rollBackPlan(
      State state, long plan, Command.RollBack command, Change change) {
    List<DomainName> all = PlanChanges.selected(state, command);
    if (undonePlan(state, command).isEmpty()) {
      return rollBack(state, all, command, change);
    }
    Predicate<DomainName> isOld = owner -> !NewNames.isAdded(state.zones().at(owner), plan);
    List<DomainName> old = all.stream().filter(isOld).toList();
    List<DomainName> most =
        all.stream()
            .filter(
                isOld.or(owner -> NewNames.wildcardOver(state.zones().at(owner), plan).isPresent()))
            .toList();
    Transition done = rollBack(state, most.isEmpty() ? all : most, command, change);
    return done.outcome() instanceof Outcome.Refused && !old.isEmpty() && old.size() < most.size()
        ? rollBack(state, old, command, change)
        : done;
  }

  /// The plan whose change the command takes back by record set, if it does.
  private static Optional<Long> undonePlan(State state, Command.RollBack command) {
    return state.has(Feature.DEFINITIONS)
            && command.destination() instanceof Command.Destination.Previous
            && command.selection() instanceof Command.Selection.LiveFrom(long plan)
        ? Optional.of(plan)
        : Optional.empty();
  }

  private static Optional<Wanted> without(long plan, NameState name) {
    return OldPlanChanges.undone(name.endpoint().orElseThrow(), plan)
        .or(() ->
            NewNames.wildcardOver(name, plan)
                .filter(_ -> NewNames.isAdded(name, plan))
                .map(_ -> Wanted.NONE));
  }

  private static Transition rollBack(
      State state, List<DomainName> endpoints, Command.RollBack command, Change change) {
    if (endpoints.isEmpty()) {
      return Transition.refused(
          state,
          state.has(Feature.ROLL_BACK_OF_CHANGES)
              ? new Refusal.PlanChangedNothing()
              : new Refusal.PlanNotLive());
    }
    State drawn = state.drawingGeneration();
    LiveWriter writer =
        WriteRuleList.liveWriter(
            drawn,
            new Writer.OldRollBack(),
            drawn.lastGeneration(),
            Command.Mode.ATOMIC,
            OverrideUse.of(state, command.overrides()),
            change);
    List<DomainName> distinct = endpoints.stream().distinct().toList();
    for (DomainName owner : distinct) {
      NameState name = state.zones().at(owner);
      undonePlan(state, command)
          .flatMap(plan -> without(plan, name))
          .ifPresentOrElse(
              wanted -> writer.write(name, Edit.of(name, wanted)),
              () -> propose(state, name, command.destination(), writer));
    }
    LiveWriter.Result written = writer.conclude();
    if (written.refused()) {
      return Transition.of(state, new Outcome.Refused(written.refusals()));
    }
    return new Transition(
        command.freeze()
            ? RollBackTransition.frozen(written.state(), distinct, change)
            : written.state(),
        new Outcome.RolledBack(drawn.lastGeneration(), written.enacted(), command.freeze()),
        written.events());
  }

  private static void propose(
      State state, NameState found, Command.Destination destination, LiveWriter writer) {
    Optional<Endpoint> endpoint = found.endpoint();
    Optional<Live> content =
        switch (destination) {
          case Command.Destination.Previous() ->
              endpoint.flatMap(
                  state.has(Feature.ONLY_REAL_CHANGES)
                      ? Endpoint::previousOther
                      : Endpoint::previous);
          case Command.Destination.Generation(long generation) ->
              endpoint.flatMap(there -> there.at(generation));
        };
    if (content.isPresent()) {
      writer.write(found, Edit.of(found, content.get().wanted()));
    } else {
      writer.refuse(EarlierValues.notInHistory(found, destination));
    }
  }
}
