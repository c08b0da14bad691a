package dev.holdfast.chaos.simulation.judge;

import dev.holdfast.outside.ExternalProvider;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.Zone;
import java.time.Instant;

/// Cleanup changes no answer, and deletes no plan that a target claims or holds, or that is still
/// to be enacted.
final class CleanUpCannotHurt implements Promise {

  @Override
  public void judge(State before, Request request, Step step) {
    if (!(request.command() instanceof Command.CleanUp command)
        || !(step.reply().outcome() instanceof Outcome.CleanedUp cleaned)
        || step.reply().repeat()) {
      return;
    }
    if (before.zones() != step.state().zones()) {
      before.zones().all().forEach(zone -> judgeForgetting(zone, step.state()));
    }
    for (long generation : cleaned.cleaned()) {
      Plan plan = before.plans().find(generation).orElseThrow();
      if (plan instanceof Plan.Sealed sealed) {
        judge(before, step.state().clock(), sealed);
      }
    }
    int left = step.state().plans().totals().sealed();
    if (left < Math.min(command.keepNewest(), before.plans().totals().sealed())) {
      throw new BreachException(
          "cleanup cannot hurt",
          "cleanup left %d sealed plans, asked to keep %d".formatted(left, command.keepNewest()));
    }
  }

  /// The only change that cleanup may make to a zone is to forget deleted names.
  private static void judgeForgetting(Zone was, State after) {
    Zone is = after.zones().find(was.name()).orElseThrow();
    was.endpoints()
        .differences(
            is.endpoints(),
            (owner, then, now) -> {
              if (now.isPresent() || !then.orElseThrow().isRetired()) {
                throw new BreachException("cleanup cannot hurt", "cleanup changed " + owner);
              }
            });
    if (!is.serial().equals(was.serial()) || is.floor() != was.floor()) {
      throw new BreachException("cleanup cannot hurt", "cleanup changed zone " + was.name());
    }
  }

  private static void judge(State before, Instant now, Plan.Sealed plan) {
    for (ExternalProvider target : before.targets().all()) {
      judge(plan, now, target);
    }
    for (DomainName owner : plan.contents().endpoints().keySet()) {
      judgeWanted(before, plan, owner);
    }
  }

  private static void judge(Plan.Sealed plan, Instant now, ExternalProvider target) {
    target
        .claims()
        .forEach((generation, claim) -> {
          if (generation == plan.generation() && claim.expiresAt().isAfter(now)) {
            throw gone(plan, "is claimed for " + target.name());
          }
        });
    if (target.holds().values().stream().anyMatch(it -> it.generation() == plan.generation())) {
      throw gone(plan, "is held by " + target.name());
    }
  }

  private static void judgeWanted(State before, Plan.Sealed plan, DomainName owner) {
    boolean overtaken =
        before.plans().all().stream()
            .anyMatch(other ->
                other.generation() > plan.generation()
                    && other instanceof Plan.Sealed newer
                    && newer.contents().endpoints().containsKey(owner));
    boolean zoned = before.zones().enclosing(owner).isPresent();
    if (!overtaken
        && zoned
        && before.zones().at(owner).endpoint().map(it -> it.live().fence()).orElse(0L)
            < plan.generation()
        && before.zones().enclosing(owner).orElseThrow().floorAt(owner) < plan.generation()) {
      throw gone(plan, "is still to be enacted at " + owner);
    }
  }

  private static BreachException gone(Plan.Sealed plan, String because) {
    return new BreachException(
        "cleanup cannot hurt",
        "cleanup deleted plan %d, which %s".formatted(plan.generation(), because));
  }
}
