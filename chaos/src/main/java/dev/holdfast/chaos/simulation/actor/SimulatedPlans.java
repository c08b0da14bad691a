package dev.holdfast.chaos.simulation.actor;

import dev.holdfast.agents.enactor.EnactmentOutcome;
import dev.holdfast.agents.enactor.PlanGoneException;
import dev.holdfast.agents.enactor.SealedPlans;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.plans.PlanPreview;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Reply;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.CleanUpResponse;
import dev.holdfast.v1.EnactPlanResponse;
import dev.holdfast.v1.Refusal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The store of an enactor's pass, on top of the simulated store.
///
/// @param openOlderThan the age at which cleanup may delete an open plan
public record SimulatedPlans(StoreCalls client, Duration openOlderThan) implements SealedPlans {

  @Override
  public List<Long> newestFirst() {
    return newestFirst(client.read());
  }

  private static List<Long> newestFirst(State state) {
    return state.plans().sealedNewestFirst().stream().map(Plan.Sealed::generation).toList();
  }

  @Override
  public boolean isFailOver(long generation) {
    return sealed(client.read(), generation).origin().source() == PlanOrigin.Source.HEALTH;
  }

  /// A page for each endpoint of the plan, so that others act between them.
  @Override
  public Waiting waiting(long generation, String token) {
    State state = client.read();
    var endpoints = sealed(state, generation).contents().endpoints();
    var rest = token.isEmpty() ? endpoints : endpoints.tailMap(DomainName.ofEndpoint(token), false);
    if (rest.isEmpty()) {
      return new Waiting(List.of(), "", List.of());
    }
    DomainName owner = rest.keySet().iterator().next();
    long live = state.zones().at(owner).generation();
    List<String> page = live < generation ? List.of(owner.toString()) : List.of();
    return new Waiting(
        page, owner.toString(), state.zones().find(owner).isPresent() ? page : List.of());
  }

  private static Plan.Sealed sealed(State state, long generation) {
    if (state.plans().find(generation).orElse(null) instanceof Plan.Sealed plan) {
      return plan;
    }
    throw new PlanGoneException("plan %d is not there any more".formatted(generation));
  }

  /// As on a node: the protocol enacts the plan, and the result is discarded.
  @Override
  public Due due(long generation, List<String> endpoints) {
    State state = client.read();
    Plan.Sealed plan = sealed(state, generation);
    List<DomainName> owners = endpoints.stream().map(DomainName::ofEndpoint).toList();
    PlanPreview preview = PlanPreview.ofSlice(state, plan, owners, state.clock());
    List<String> due =
        owners.stream()
            .filter(owner -> preview.at(owner).refusals().isEmpty())
            .filter(owner -> !isLive(state, owner, generation))
            .map(DomainName::toString)
            .toList();
    return new Due(due, state.revision());
  }

  private static boolean isLive(State state, DomainName owner, long generation) {
    return state
        .zones()
        .at(owner)
        .endpoint()
        .filter(endpoint -> endpoint.live().fence() == generation)
        .isPresent();
  }

  @Override
  public boolean mayNeedCleanUp(int keepNewest) {
    State state = client.read();
    return newestFirst(state).size() > keepNewest || !state.plans().open().isEmpty();
  }

  @Override
  public EnactmentOutcome enact(long generation, List<String> endpoints) {
    return enact(
        generation,
        new Command.Scope.Named(endpoints.stream().map(DomainName::ofEndpoint).toList()),
        Command.Mode.INDEPENDENT);
  }

  @Override
  public EnactmentOutcome enactTogether(long generation, List<String> endpoints) {
    return enact(
        generation,
        new Command.Scope.Named(endpoints.stream().map(DomainName::ofEndpoint).toList()),
        Command.Mode.ATOMIC);
  }

  private EnactmentOutcome enact(long generation, Command.Scope scope, Command.Mode mode) {
    Reply reply =
        client.call(
            new Command.EnactPlan(generation, scope, mode, List.of()), "plan " + generation);
    return switch (reply.outcome()) {
      case Outcome.PlanEnacted enacted ->
          new EnactmentOutcome.Live(
              EnactPlanResponse.newBuilder()
                  .setEnactedCount(enacted.enacted())
                  .setAlreadyLiveCount(enacted.alreadyLive())
                  .setRefusedCount(enacted.refused().size())
                  .build());
      case Outcome.Refused refused -> refused(refused, reply.revision());
      case Outcome other -> throw new IllegalStateException("enacting came to " + other);
    };
  }

  private static EnactmentOutcome refused(Outcome.Refused refused, long revision) {
    String rule = refused.refusals().getFirst().rule();
    if (rule.equals(Rule.PLAN_CLEANED) || rule.equals(Rule.PLAN_NOT_FOUND)) {
      throw new PlanGoneException(refused.refusals().getFirst().message());
    }
    List<Refusal> reasons =
        refused.refusals().stream()
            .map(refusal ->
                Refusal.newBuilder()
                    .setRule(refusal.rule())
                    .setSubject(refusal.subject())
                    .setMessage(refusal.message())
                    .build())
            .toList();
    return new EnactmentOutcome.Refused(reasons, reasons.size(), revision);
  }

  /// The product's enactor leaves deleted names to the store, which forgets them only in large
  /// zones. Here each cleanup forgets all that nothing needs.
  @Override
  public CleanUpResponse cleanUp(int keepNewest) {
    Command cleanUp = new Command.CleanUp(keepNewest, openOlderThan, Optional.of(Duration.ZERO));
    Reply reply = client.call(cleanUp, "after a pass");
    return reply.outcome() instanceof Outcome.CleanedUp cleaned
        ? CleanUpResponse.newBuilder().addAllCleanedGenerations(cleaned.cleaned()).build()
        : CleanUpResponse.getDefaultInstance();
  }
}
