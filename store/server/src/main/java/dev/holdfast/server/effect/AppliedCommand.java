package dev.holdfast.server.effect;

import dev.holdfast.access.Area;
import dev.holdfast.drain.Drain;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.delta.ZoneChange;
import dev.holdfast.protocol.delta.ZoneChange.FloorsChanged;
import dev.holdfast.protocol.delta.ZoneChange.GuardsChanged;
import dev.holdfast.protocol.delta.ZoneChange.NamesWritten;
import dev.holdfast.protocol.delta.ZoneChange.OptionsChanged;
import dev.holdfast.protocol.delta.ZoneChange.RollOutChanged;
import dev.holdfast.protocol.delta.ZoneChange.SigningChanged;
import dev.holdfast.protocol.delta.ZoneChange.SoaChanged;
import dev.holdfast.protocol.delta.ZoneChange.UsageCounted;
import dev.holdfast.protocol.delta.ZoneChange.ZoneCreated;
import dev.holdfast.protocol.delta.ZoneChange.ZoneDeleted;
import dev.holdfast.protocol.delta.ZonesDelta;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.protocol.traits.Traits;
import dev.holdfast.protocol.traits.Work;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// One command with the states around it.
public record AppliedCommand(
    State before, State after, String caller, Command command, Outcome outcome) {

  /// Carries `command` out on a copy of `state`.
  public static AppliedCommand tried(State state, String caller, Command command, Instant now) {
    Step step = Protocol.apply(state, Request.of(caller, command), now);
    return new AppliedCommand(state, step.state(), caller, command, step.reply().outcome());
  }

  public boolean isRefused() {
    return outcome instanceof Outcome.Refused;
  }

  /// The names that the caller may read.
  public Predicate<DomainName> readable() {
    return Permissions.mayRead(before, caller, Area.store())
        ? _ -> true
        : owner -> Permissions.mayRead(before, caller, new Area.Name(owner));
  }

  /// The record sets that the command has put.
  public List<Command.Put> puts() {
    return branch().puts();
  }

  private Command.Branch branch() {
    if (Traits.of(command, before).work() instanceof Work.Direct direct) {
      return hasFailedComparison() ? direct.otherwise() : direct.then();
    }
    return new Command.Branch(List.of(), List.of());
  }

  boolean hasFailedComparison() {
    return outcome instanceof Outcome.Transacted made && !made.held();
  }

  /// The names in the command, whether or not they change.
  public List<DomainName> named() {
    return switch (command) {
      case Command.GiveBack back -> back.names();
      case Command.Unfreeze(Command.Held.Endpoints(var names)) -> names;
      case Command.RollBack back
          when back.selection() instanceof Command.Selection.Endpoints(var names) ->
          names;
      case Command _ -> branch().endpoints(before).toList();
    };
  }

  /// The drain that begins or ends.
  Optional<Drain> drain() {
    return switch (outcome) {
      case Outcome.Drained it -> after.drains().find(it.drain());
      case Outcome.Undrained it -> before.drains().find(it.drain());
      case Outcome _ -> Optional.empty();
    };
  }

  /// The endpoints that `later` stores differently than the state before the act. The cost grows
  /// with the differences, and not with the store.
  List<EndpointUpdate> writtenUntil(State later) {
    List<EndpointUpdate> written = new ArrayList<>();
    for (ZoneChange change : ZonesDelta.between(before.zones(), later.zones()).changes()) {
      switch (change) {
        case NamesWritten names -> {
          Optional<Zone> zone = Optional.of(names.before());
          names.forEach((owner, was, is) ->
              is.ifPresent(
                  it -> written.add(new EndpointUpdate(new NameState(owner, zone, was), it))));
        }
        case ZoneCreated _, ZoneDeleted _ ->
            throw new IllegalStateException(
                "effects cannot describe the creation or deletion of " + change.apex());
        case SoaChanged _,
            FloorsChanged _,
            GuardsChanged _,
            SigningChanged _,
            RollOutChanged _,
            OptionsChanged _,
            UsageCounted _ -> {
          // They write no endpoint.
        }
      }
    }
    return written;
  }
}
