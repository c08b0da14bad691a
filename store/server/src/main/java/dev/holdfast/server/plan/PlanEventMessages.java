package dev.holdfast.server.plan;

import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.State;
import dev.holdfast.server.read.WatchStarter;
import dev.holdfast.server.translation.plan.PlanMessages;
import dev.holdfast.server.watch.Change;
import dev.holdfast.server.watch.WatchTarget;
import dev.holdfast.v1.PlanEvent;
import dev.holdfast.v1.WatchPlansRequest;
import dev.holdfast.v1.WatchPlansResponse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/// The messages of a watch of plans.
///
/// @param generation the plan that is watched; all plans where it is absent
/// @param withRules whether changes of freezes, guards and overrides are sent too
record PlanEventMessages(OptionalLong generation, boolean withRules)
    implements WatchStarter.EventMessages<WatchPlansResponse> {

  private static final int CURRENT_PLANS_PER_MESSAGE = 100;

  static PlanEventMessages of(WatchPlansRequest request) {
    return new PlanEventMessages(
        request.getGeneration() == 0
            ? OptionalLong.empty()
            : OptionalLong.of(request.getGeneration()),
        request.getWithRuleChanges() && request.getGeneration() == 0);
  }

  @Override
  public void check(State state) {
    generation.ifPresent(it -> PlanReads.find(state, it));
  }

  @Override
  public Set<WatchTarget> interests() {
    return Set.of(
        generation.isEmpty()
            ? new WatchTarget.EveryPlan()
            : new WatchTarget.OnePlan(generation.getAsLong()));
  }

  private boolean isMeant(long plan) {
    return generation.isEmpty() || generation.getAsLong() == plan;
  }

  @Override
  public Iterator<WatchPlansResponse> current(State state) {
    List<Plan.Sealed> sealed =
        state.plans().sealedNewestFirst().reversed().stream()
            .filter(plan -> isMeant(plan.generation()))
            .toList();
    List<WatchPlansResponse> messages = new ArrayList<>();
    for (int from = 0; from < sealed.size(); from += CURRENT_PLANS_PER_MESSAGE) {
      int to = Math.min(sealed.size(), from + CURRENT_PLANS_PER_MESSAGE);
      messages.add(
          message(
              state.revision(),
              sealed.subList(from, to).stream()
                  .map(plan -> PlanMessages.event(PlanEvent.Kind.KIND_CURRENT, plan))
                  .toList()));
    }
    return messages.iterator();
  }

  @Override
  public Iterator<WatchPlansResponse> change(Change change) {
    if (withRules && change.rules()) {
      return List.of(bookmark(change.revision()).toBuilder().setRulesChanged(true).build())
          .iterator();
    }
    List<PlanEvent> events =
        change.plans().stream().filter(event -> isMeant(event.getPlan().getGeneration())).toList();
    return events.isEmpty()
        ? Collections.emptyIterator()
        : List.of(message(change.revision(), events)).iterator();
  }

  private static WatchPlansResponse message(long revision, List<PlanEvent> events) {
    return WatchPlansResponse.newBuilder().setRevision(revision).addAllEvents(events).build();
  }

  @Override
  public WatchPlansResponse bookmark(long revision) {
    return WatchPlansResponse.newBuilder().setRevision(revision).build();
  }
}
