package dev.holdfast.protocol.controls;

import dev.holdfast.guard.BudgetUsage;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.protocol.write.DeletedNames;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.ZoneSettings;
import java.util.Optional;

/// The commands that change the settings of a zone.
public final class GuardTransitions {

  private GuardTransitions() {}

  public static Transition setGuards(State state, Command.SetGuards command) {
    Optional<Zone> found = state.zones().find(command.zone());
    if (found.isEmpty()) {
      return noSuchZone(state, command.zone());
    }
    ZoneSettings settings = found.get().settings();
    if (command.endpoint().isEmpty()) {
      return changed(state, found.get(), settings.withGuards(command.settings()), command);
    }
    DomainName owner = command.endpoint().get();
    Optional<Zone> enclosing = state.zones().enclosing(owner);
    if (enclosing.filter(zone -> zone.name().equals(command.zone())).isEmpty()) {
      return Transition.refused(
          state, new Refusal.OutsideZone(owner, command.zone(), enclosing.map(Zone::name)));
    }
    ZoneSettings after = settings.withGuardsAt(owner, command.settings());
    if (after.guardsAt().size() > state.most(Limit.GUARDED_ENDPOINTS)) {
      return Transition.refused(
          state,
          new Refusal.TooManyGuardSettings(
              command.zone(), state.most(Limit.GUARDED_ENDPOINTS), after.guardsAt().size()));
    }
    return changed(state, found.get(), after, command);
  }

  private static Transition changed(
      State state, Zone zone, ZoneSettings after, Command.SetGuards command) {
    return with(state, zone, after, new Outcome.GuardsSet(command.zone(), command.endpoint()));
  }

  public static Transition setHistoryLimit(State state, DomainName name, int contents) {
    Outcome set = new Outcome.HistoryLimitSet(name, contents);
    return state
        .zones()
        .find(name)
        .map(zone -> with(state, zone, zone.settings().withHistoryLimit(contents), set))
        .orElseGet(() -> noSuchZone(state, name));
  }

  /// Setting what is set already changes nothing.
  private static Transition with(State state, Zone zone, ZoneSettings after, Outcome outcome) {
    if (after.equals(zone.settings())) {
      return Transition.of(state, outcome);
    }
    Zone changed = zone.with(after);
    if (after.guards().changeWindow().isEmpty()) {
      changed = changed.with(BudgetUsage.NONE);
    }
    if (after.historyLimit() == 0 && zone.settings().historyLimit() > 0) {
      // Whoever switches the history off wants no rollbacks, and often needs the memory at once.
      changed = DeletedNames.all(state, changed);
    }
    return Transition.of(state.with(state.zones().with(changed)), outcome);
  }

  private static Transition noSuchZone(State state, DomainName zone) {
    return Transition.refused(state, new Refusal.NoSuchZone(zone));
  }
}
