package dev.holdfast.protocol.legacy;

import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.format.Feature;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.plans.PlanChanges;
import dev.holdfast.protocol.plans.PlanLookup;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.protocol.undo.EarlierValues;
import dev.holdfast.protocol.undo.RollBackTransition;
import dev.holdfast.protocol.write.Edit;
import dev.holdfast.protocol.write.Fence;
import dev.holdfast.protocol.write.LiveWriter;
import dev.holdfast.protocol.write.NewNames;
import dev.holdfast.protocol.write.OverrideUse;
import dev.holdfast.protocol.write.Writer;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/// Rollbacks in the logs of formats before 8. They reject no value.
public final class OldRollBacks {

  private OldRollBacks() {}

  public static Transition rollBack(State state, Command.RollBack command, Change change) {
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
    return undone(name.endpoint().orElseThrow(), plan)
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
        new LiveWriter(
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

  /// The endpoints that a plan has changed. A later plan that repeats it counts by itself.
  public static PlanChanges changesOf(State state, long generation) {
    PlanChanges found = new PlanChanges(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    state
        .plans()
        .find(generation)
        .ifPresent(plan ->
            visit(
                state,
                plan,
                (owner, endpoint) -> {
                  if (PlanChanges.author(state, endpoint) == generation
                      || state.has(Feature.DEFINITIONS)
                          && (undone(endpoint, generation).isPresent()
                              || PlanChanges.isAsAddedBelowWildcard(
                                  state.zones().at(owner), generation))) {
                    found.current().add(owner);
                  } else if (PlanChanges.wasChangedBy(endpoint, plan)) {
                    found.replaced().add(owner);
                  } else if (PlanChanges.mayBeChangedBy(state, endpoint, plan)) {
                    found.unknown().add(owner);
                  }
                }));
    return found;
  }

  /// What the endpoint wants without the plan's change, at the record sets that no later edit has
  /// changed. It is empty if there is no such record set, or if the history does not show the
  /// change.
  private static Optional<Wanted> undone(Endpoint endpoint, long generation) {
    Set<RecordType> editedSince = new HashSet<>();
    Live later = endpoint.live();
    for (Live earlier : endpoint.history()) {
      List<RecordType> types = later.wanted().differing(earlier.wanted());
      if (later.change().generation() == generation) {
        List<RecordType> untouched =
            types.stream().filter(type -> !editedSince.contains(type)).toList();
        return untouched.isEmpty()
            ? Optional.empty()
            : endpoint.live().wanted().taking(untouched, earlier.wanted());
      }
      editedSince.addAll(types);
      later = earlier;
    }
    return Optional.empty();
  }

  /// Cleanup takes the contents of live plans too, so the zones have to be searched for those.
  private static void visit(State state, Plan plan, BiConsumer<DomainName, Endpoint> visitor) {
    switch (plan) {
      case Plan.Open _ -> {}
      case Plan.Sealed sealed -> {
        NameLookup names = new NameLookup(state.zones());
        for (DomainName owner : sealed.contents().endpoints().keySet()) {
          names.at(owner).endpoint().ifPresent(endpoint -> visitor.accept(owner, endpoint));
        }
      }
      case Plan.Cleaned _ -> {
        for (Zone zone : state.zones().all()) {
          zone.endpoints()
              .forEach((owner, endpoint) -> {
                if (endpoint.live().generation() >= plan.generation()
                    && state.zones().enclosing(owner).orElseThrow() == zone) {
                  visitor.accept(owner, endpoint);
                }
              });
        }
      }
    }
  }

  /// Before `ROLL_BACK_OF_CHANGES`, the rollback of a plan restores all endpoints at which the plan
  /// is live, whether it changed them or not.
  public static List<DomainName> liveFrom(State state, long generation) {
    if (PlanChanges.isKnownCleaned(state, generation)) {
      return liveInZones(state, generation);
    }
    return switch (PlanLookup.sealed(state, generation)) {
      case PlanLookup.Found<Plan.Sealed>(Plan.Sealed plan) ->
          plan.contents().endpoints().keySet().stream()
              .filter(owner -> Fence.isAlreadyLive(generation, state.zones().at(owner)))
              .toList();
      case PlanLookup.Missing<Plan.Sealed> _ -> List.of();
    };
  }

  private static List<DomainName> liveInZones(State state, long generation) {
    List<DomainName> live = new ArrayList<>();
    for (Zone zone : state.zones().all()) {
      for (Map.Entry<DomainName, Endpoint> endpoint : zone.endpoints().entrySet()) {
        if (endpoint.getValue().live().generation() == generation
            && state.zones().enclosing(endpoint.getKey()).orElseThrow() == zone) {
          live.add(endpoint.getKey());
        }
      }
    }
    return live;
  }
}
