package dev.holdfast.chaos.simulation.plans;

import dev.holdfast.chaos.simulation.judge.BreachException;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.zone.Zones;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/// No part of an atomic plan is live without the rest, and the plan of an import goes live only by
/// its import. Each plan has an address of its own, by which the judge recognises its records.
final class WholePlanJudge {

  private static final String WHOLE = "whole plans";

  private record Submitted(Map<DomainName, RecordSets> contents, boolean isOfImport) {}

  /// The plans that have been live nowhere so far, by generation.
  private final Map<Long, Submitted> notLive = new TreeMap<>();

  private final Consumer<Situation> counter;

  WholePlanJudge(Consumer<Situation> counter) {
    this.counter = counter;
  }

  void add(long generation, Map<DomainName, RecordSets> contents, boolean isOfImport) {
    notLive.put(generation, new Submitted(contents, isOfImport));
  }

  /// Whether the plan must go live as a whole, and has not yet.
  boolean awaits(long generation) {
    return notLive.containsKey(generation);
  }

  void judge(Command command, Outcome outcome, Zones zones) {
    notLive.entrySet().removeIf(it -> wentLive(it.getKey(), it.getValue(), command, zones));
    if (outcome instanceof Outcome.EnactmentClaimed(_, long generation, _)
        && awaits(generation)
        && !notLive.get(generation).isOfImport()) {
      throw new BreachException(
          WHOLE, "An external provider gets plan %d, which is not live.".formatted(generation));
    }
  }

  private boolean wentLive(long generation, Submitted plan, Command command, Zones zones) {
    List<DomainName> live =
        plan.contents().keySet().stream()
            .filter(owner -> zones.contents(owner).equals(plan.contents().get(owner)))
            .toList();
    if (live.isEmpty()) {
      return false;
    }
    if (live.size() < plan.contents().size()) {
      throw new BreachException(
          WHOLE,
          "Plan %d is live at %s, and not at the rest of %s."
              .formatted(generation, live, plan.contents().keySet()));
    }
    if (plan.isOfImport() && !(command instanceof Command.ImportZone)) {
      throw new BreachException(
          WHOLE, "Plan %d went live without its import.".formatted(generation));
    }
    counter.accept(Situation.ATOMIC_PLAN_LIVE);
    return true;
  }
}
