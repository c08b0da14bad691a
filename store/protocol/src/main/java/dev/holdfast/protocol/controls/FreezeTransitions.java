package dev.holdfast.protocol.controls;

import dev.holdfast.access.Area;
import dev.holdfast.endpoint.Change;
import dev.holdfast.freeze.Freeze;
import dev.holdfast.freeze.Freezes;
import dev.holdfast.freeze.ZoneFreeze;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.record.DomainName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Freeze, Unfreeze. Whole or not at all.
public final class FreezeTransitions {

  private FreezeTransitions() {}

  public static Transition freeze(State state, Command.Freeze command, Change change) {
    Freezes freezes = state.freezes();
    List<Refusal> refusals = new ArrayList<>();
    found(freezes, command.held())
        .forEach(freeze -> refusals.add(new Refusal.AlreadyFrozen(freeze)));
    tooMany(state, change.author(), command.held()).ifPresent(refusals::add);
    if (!refusals.isEmpty()) {
      return Transition.of(state, new Outcome.Refused(refusals));
    }
    Freezes after =
        switch (command.held()) {
          case Command.Held.WholeStore() -> freezes.withStore(Optional.of(change));
          case Command.Held.WholeZone(DomainName zone) ->
              freezes.withZone(zone, new ZoneFreeze(change, command.purpose()));
          case Command.Held.Endpoints(var endpoints) -> {
            Freezes longer = freezes;
            for (DomainName owner : endpoints) {
              longer = longer.withEndpoint(owner, change);
            }
            yield longer;
          }
        };
    return Transition.of(state.with(after), new Outcome.Frozen(subjects(command.held())));
  }

  public static Transition unfreeze(State state, Command.Unfreeze command) {
    Freezes freezes = state.freezes();
    List<Refusal> refusals = new ArrayList<>();
    Freezes after =
        switch (command.held()) {
          case Command.Held.WholeStore() -> {
            if (freezes.ofStore().isEmpty()) {
              refusals.add(new Refusal.NotFrozen(Area.store()));
            }
            yield freezes.withStore(Optional.empty());
          }
          case Command.Held.WholeZone(DomainName zone) -> {
            if (freezes.ofZone(zone).isEmpty()) {
              refusals.add(new Refusal.NotFrozen(Area.zone(zone)));
            }
            yield freezes.withoutZone(zone);
          }
          case Command.Held.Endpoints(var endpoints) -> {
            Freezes shorter = freezes;
            for (DomainName owner : endpoints) {
              if (freezes.ofEndpoint(owner).isEmpty()) {
                refusals.add(new Refusal.NotFrozen(new Area.Name(owner)));
              }
              shorter = shorter.withoutEndpoint(owner);
            }
            yield shorter;
          }
        };
    return refusals.isEmpty()
        ? Transition.of(state.with(after), new Outcome.Unfrozen(subjects(command.held())))
        : Transition.of(state, new Outcome.Refused(refusals));
  }

  /// The freezes in force on exactly what is named. That of a rollback gives way to an operator's.
  private static List<Freeze> found(Freezes freezes, Command.Held held) {
    return switch (held) {
      case Command.Held.WholeStore() -> freezes.ofStore().stream().toList();
      case Command.Held.WholeZone(DomainName zone) -> freezes.ofZone(zone).stream().toList();
      case Command.Held.Endpoints(var endpoints) ->
          endpoints.stream()
              .flatMap(owner -> freezes.ofEndpoint(owner).stream())
              .filter(it -> !it.isOfRollBack())
              .toList();
    };
  }

  private static Optional<Refusal> tooMany(State state, String caller, Command.Held held) {
    Freezes freezes = state.freezes();
    return switch (held) {
      case Command.Held.WholeStore() -> Optional.empty();
      case Command.Held.WholeZone _ ->
          Limit.FROZEN_ZONES.checkShared(
              state, caller, freezes.zones().size() + 1, Refusal.TooManyFrozenZones::new);
      case Command.Held.Endpoints(var endpoints) ->
          Limit.FROZEN_ENDPOINTS.checkShared(
              state,
              caller,
              freezes.endpoints().size() + endpoints.size(),
              Refusal.TooManyFrozenEndpoints::new);
    };
  }

  private static int subjects(Command.Held held) {
    return held instanceof Command.Held.Endpoints(var endpoints) ? endpoints.size() : 1;
  }
}
