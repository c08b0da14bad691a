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
/// enactment as a whole. A change that is rolled back leaves the budget.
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

  private record Spent(Instant at, DomainName owner) {}

  private static final class Counts {
    private final Map<Long, Effect> byPlan = new HashMap<>();
    private final List<Spent> spent = new ArrayList<>();

    /// The last change of each name, unless that was a roll-back.
    private final Map<DomainName, Spent> last = new HashMap<>();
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
    } else if (before.zones() != step.state().zones()) {
      for (Zone zone : before.zones().all()) {
        if (zone.limitsChanges() && zone.name().equals(guarded)) {
          judgeChange(command, zone, step.state());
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

  private void judgeChange(Command command, Zone zone, State after) {
    Zone next = after.zones().find(zone.name()).orElse(zone);
    Counts counts = zones.computeIfAbsent(zone.name(), _ -> new Counts());
    if (command instanceof Command.RollBack) {
      changed(next, zone).forEach(owner -> counts.spent.remove(counts.last.remove(owner)));
      return;
    }
    List<DomainName> changed = changed(zone, next);
    Effect effect = new Effect(changed.size(), next.answering() - zone.answering());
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
      for (DomainName owner : changed) {
        Spent spent = new Spent(after.clock(), owner);
        counts.spent.add(spent);
        counts.last.put(owner, spent);
      }
      counts.spent.removeIf(it -> !it.at().plus(window.get()).isAfter(after.clock()));
      int lately = counts.spent.size();
      if (lately > share) {
        throw new BreachException(
            PROMISE,
            "%d names of %s have changed within %s, where %d may change"
                .formatted(lately, zone.name(), window.get(), share));
      }
    }
  }

  /// The names that answer in `zone`, and have other contents in `next`.
  private static List<DomainName> changed(Zone zone, Zone next) {
    return zone.endpoints().keySet().stream()
        .filter(owner -> !zone.contents(owner).isEmpty())
        .filter(owner -> !zone.contents(owner).equals(next.contents(owner)))
        .toList();
  }
}
