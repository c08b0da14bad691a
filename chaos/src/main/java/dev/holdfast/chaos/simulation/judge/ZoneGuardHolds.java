package dev.holdfast.chaos.simulation.judge;

import dev.holdfast.chaos.simulation.engine.CoverageGoal;
import dev.holdfast.chaos.simulation.engine.Tally;
import dev.holdfast.guard.MaxEndpointsChanged;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// With `max-endpoints-changed` set, no plan changes more than its share of a zone, and with a
/// budget no window of stamped time does. The guard refuses no roll-back and no independent
/// enactment as a whole.
///
/// The judge counts what the zones contain, and reads none of the store's own counts. Counting
/// begins when a zone's guards were last set, so it is never stricter than the guard. No override
/// of this guard is used here.
final class ZoneGuardHolds implements Promise {
  private static final String PROMISE = "the zone guard holds";

  /// @param added by how many the names that answer have grown
  private record Effect(int changed, int added) {
    Effect plus(Effect other) {
      return new Effect(changed + other.changed, added + other.added);
    }
  }

  private record Spent(Instant at, int names) {}

  private static final class Counts {
    private final Map<Long, Effect> byPlan = new HashMap<>();
    private final List<Spent> spent = new ArrayList<>();
  }

  private final Map<DomainName, Counts> zones = new HashMap<>();
  private final DomainName guarded;
  private final Tally tally;

  ZoneGuardHolds(DomainName guarded, Tally tally) {
    this.guarded = guarded;
    this.tally = tally;
  }

  @Override
  public void judge(State before, Request request, Step step) {
    if (step.reply().repeat()) {
      return;
    }
    Command command = request.command();
    for (Refusal refusal : step.reply().outcome().refusals()) {
      if (refusal.rule().equals(MaxEndpointsChanged.RULE)) {
        tally.count(CoverageGoal.ZONE_GUARD_REFUSED);
        judgeRefusal(command, step.reply().outcome(), refusal);
      }
    }
    if (command instanceof Command.SetGuards set) {
      zones.remove(set.zone());
    } else if (before.zones() != step.state().zones() && !(command instanceof Command.RollBack)) {
      for (Zone zone : before.zones().all()) {
        if (zone.limitsChanges() && zone.name().equals(guarded)) {
          judgeChange(before, command, zone, step.state());
        }
      }
    }
  }

  private static void judgeRefusal(Command command, Outcome outcome, Refusal why) {
    if (command instanceof Command.RollBack) {
      throw new BreachException(PROMISE, "a roll-back is refused: " + why.message());
    }
    if (command instanceof Command.EnactPlan enact
        && enact.mode() == Command.Mode.INDEPENDENT
        && outcome instanceof Outcome.Refused) {
      throw new BreachException(PROMISE, "a whole slice is refused: " + why.message());
    }
  }

  private void judgeChange(State before, Command command, Zone zone, State after) {
    Effect effect = effect(before, zone, after);
    Counts counts = zones.computeIfAbsent(zone.name(), _ -> new Counts());
    Effect whole =
        command instanceof Command.EnactPlan enact
            ? counts.byPlan.merge(enact.generation(), effect, Effect::plus)
            : effect;
    if (effect.changed() == 0) {
      return;
    }
    int names = zone.answering() - (whole.added() - effect.added());
    int percent = zone.settings().guards().maxEndpointsChangedPercent().orElseThrow();
    int share = Math.max(1, percent * names / 100);
    if (whole.changed() > share) {
      throw new BreachException(
          PROMISE,
          "%s has changed %d names of %s, where %d may change"
              .formatted(command, whole.changed(), zone.name(), share));
    }
    Optional<Duration> window = zone.settings().guards().changeWindow();
    if (window.isPresent()) {
      counts.spent.add(new Spent(after.clock(), effect.changed()));
      counts.spent.removeIf(it -> !it.at().plus(window.get()).isAfter(after.clock()));
      int lately = counts.spent.stream().mapToInt(Spent::names).sum();
      if (lately > share) {
        throw new BreachException(
            PROMISE,
            "%d names of %s have changed within %s, where %d may change"
                .formatted(lately, zone.name(), window.get(), share));
      }
    }
  }

  private static Effect effect(State before, Zone zone, State after) {
    Zone next = after.zones().find(zone.name()).orElse(zone);
    int changed = 0;
    for (DomainName owner : zone.endpoints().keySet()) {
      NameState name = before.zones().at(owner);
      RecordSets contents = next.contents(owner);
      if (!name.contents().isEmpty() && !name.contents().equals(contents)) {
        changed++;
      }
    }
    return new Effect(changed, next.answering() - zone.answering());
  }
}
