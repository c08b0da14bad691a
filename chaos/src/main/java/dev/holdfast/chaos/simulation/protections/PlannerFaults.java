package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.access.Scope;
import dev.holdfast.chaos.simulation.engine.EventLog;
import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.record.RecordType;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/// Makes planners blind, pauses, restarts and removes them. Each fault hits one planner, so that
/// their reports stop and expire at different times.
final class PlannerFaults {
  private final World world;
  private final Fleet agents;
  private final SeededRandom random;
  private final EventLog eventLog;

  PlannerFaults(World world, Fleet agents, SeededRandom random, EventLog eventLog) {
    this.world = world;
    this.agents = agents;
    this.random = random;
    this.eventLog = eventLog;
  }

  /// Begins or ends one fault.
  void disturb() {
    Fleet.PlannerProcess planner = agents.planner(agents.somePlanner());
    if (planner.isBusy()) {
      return;
    }
    int kind = random.below(10);
    if (planner.isPaused() && kind < 6) {
      note(planner, Situation.PLANNER_WOKEN, "wakes up");
      planner.wake();
    } else if (kind < 4) {
      note(planner, Situation.PLANNER_STOPPED, "stops");
      planner.pause();
    } else if (kind < 7) {
      changeSight(planner);
    } else {
      boolean isRenamed = kind == 9;
      note(
          planner,
          Situation.PLANNER_RESTARTED,
          isRenamed ? "restarts under another name" : "restarts");
      planner.restart(isRenamed).startSlowly();
    }
  }

  /// Grants or revokes one role of one planner.
  void changeRole() {
    Fleet.PlannerProcess planner = agents.planner(agents.somePlanner());
    if (!planner.isBusy()) {
      world.count(Situation.ROLE_CHANGED);
      planner.toggleRole(
          random.happens(0.5) ? Scope.STORE : new Scope.OneZone(random.pick(Catalogue.ZONES)));
    }
  }

  private void changeSight(Fleet.PlannerProcess planner) {
    Set<String> unreachable = world.unreachable(planner.caller());
    if (unreachable.isEmpty()) {
      int sites = random.pick(List.of(1, Catalogue.SITES));
      for (int site = 1; site <= sites; site++) {
        for (RecordType family : Catalogue.FAMILIES) {
          unreachable.addAll(Catalogue.servers(family, site, Catalogue.SERVERS));
        }
      }
      unreachable.add(Catalogue.HOSTS.getFirst());
      note(planner, Situation.PLANNER_BLINDED, "cannot reach the sites up to " + sites);
    } else {
      unreachable.clear();
      eventLog.log(planner.caller(), () -> "reaches all sites again");
    }
  }

  private void note(Fleet.PlannerProcess planner, Situation situation, String words) {
    world.count(situation);
    eventLog.log(planner.caller(), () -> words);
  }

  /// Lets up to a few minutes pass, in which the planners that run keep reporting.
  void letPlannersReport() {
    agents.keepChecking(
        1 + random.below(6), Duration.ofSeconds(random.pick(List.of(15, 15, 15, 35))));
  }
}
