package dev.holdfast.chaos.simulation.single;

import dev.holdfast.agents.enactor.EnactmentOutcome;
import dev.holdfast.agents.enactor.SealedPlans;
import dev.holdfast.chaos.simulation.actor.SimulatedPlans;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.reports.EndpointStatus.Waiting;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.CleanUpResponse;
import dev.holdfast.v1.PlanAtomicity;
import java.util.List;
import java.util.function.LongConsumer;

/// The store as an enactor of this release sees it, or one of release 0.4.0. That release has the
/// same pass, but does not know that a plan is atomic, and writes every parent last.
///
/// @param onWrite gets the generation of each enactment
public record EnactorView(SimulatedPlans plans, boolean isEarlier, LongConsumer onWrite)
    implements SealedPlans {

  @Override
  public PlanAtomicity atomicity(long generation) {
    return plans
        .client()
        .read()
        .plans()
        .find(generation)
        .flatMap(plan -> plan.origin().atomicity())
        .filter(_ -> !isEarlier)
        .map(it -> PlanAtomicity.valueOf("PLAN_ATOMICITY_" + it))
        .orElse(PlanAtomicity.PLAN_ATOMICITY_UNSPECIFIED);
  }

  @Override
  public Waiting waiting(long generation, String token) {
    Waiting page = plans.waiting(generation, token);
    if (!isEarlier) {
      return page;
    }
    Plan.Sealed plan = (Plan.Sealed) plans.client().read().plans().find(generation).orElseThrow();
    List<String> parents =
        page.endpoints().stream()
            .filter(name ->
                plan.contents().endpoints().keySet().stream()
                    .anyMatch(it -> it.isBelow(DomainName.of(name))))
            .toList();
    return new Waiting(page.endpoints(), page.next(), parents);
  }

  @Override
  public EnactmentOutcome enact(long generation, List<String> endpoints) {
    onWrite.accept(generation);
    return plans.enact(generation, endpoints);
  }

  @Override
  public EnactmentOutcome enactTogether(long generation, List<String> endpoints) {
    onWrite.accept(generation);
    return plans.enactTogether(generation, endpoints);
  }

  @Override
  public List<Long> newestFirst() {
    return plans.newestFirst();
  }

  @Override
  public boolean isFailOver(long generation) {
    return false;
  }

  @Override
  public Due due(long generation, List<String> endpoints) {
    return plans.due(generation, endpoints);
  }

  @Override
  public boolean mayNeedCleanUp(int keepNewest) {
    return plans.mayNeedCleanUp(keepNewest);
  }

  @Override
  public CleanUpResponse cleanUp(int keepNewest) {
    return plans.cleanUp(keepNewest);
  }
}
