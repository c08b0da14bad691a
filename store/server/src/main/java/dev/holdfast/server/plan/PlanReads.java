package dev.holdfast.server.plan;

import dev.holdfast.contract.Failure;
import dev.holdfast.mapping.EndpointMessages;
import dev.holdfast.mapping.Field;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanContents;
import dev.holdfast.protocol.core.Fence;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.server.call.SerialExecutor;
import dev.holdfast.server.drift.PlanObstacles;
import dev.holdfast.server.drift.WaitingNames;
import dev.holdfast.server.read.Pagination;
import dev.holdfast.server.read.ReadState;
import dev.holdfast.server.read.Reads;
import dev.holdfast.server.read.ResponseHeaders;
import dev.holdfast.server.translation.plan.PlanMessages;
import dev.holdfast.v1.EnactMode;
import dev.holdfast.v1.GetPlanRequest;
import dev.holdfast.v1.GetPlanResponse;
import dev.holdfast.v1.ListPlansRequest;
import dev.holdfast.v1.ListPlansResponse;
import dev.holdfast.v1.PlanState;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.NameState;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Reads of plans.
final class PlanReads {

  private final Reads reads;
  private final ResponseHeaders headers;
  private final WaitingNames index;

  PlanReads(Reads reads, ResponseHeaders headers, WaitingNames index) {
    this.index = index;
    this.reads = reads;
    this.headers = headers;
  }

  static Plan find(State state, long generation) {
    return state
        .plans()
        .find(generation)
        .orElseThrow(() ->
            new Failure.NotFound(
                    Rule.PLAN_NOT_FOUND,
                    "There is no plan %d; list the plans to see which exist".formatted(generation))
                .toException());
  }

  GetPlanResponse plan(GetPlanRequest request) {
    Pagination page = Pagination.of(request);
    Optional<DomainName> after = page.afterAs(DomainName::ofEndpoint);
    ReadState moment = reads.at(request.getRead());
    Plan plan = find(moment.state(), request.getGeneration());
    GetPlanResponse.Builder response =
        GetPlanResponse.newBuilder().setHeader(headers.of(moment)).setPlan(PlanMessages.plan(plan));
    if (request.getProgressIn() != EnactMode.ENACT_MODE_UNSPECIFIED) {
      Command.Mode mode = progressMode(request);
      if (plan instanceof Plan.Sealed sealed) {
        addProgress(moment, sealed, mode, page, response);
      }
      return response.build();
    }
    if (after.isEmpty() && !request.getWaitingOnly()) {
      count(moment.state(), plan, response);
    }
    if (request.getWithContents()) {
      var endpoints = contents(plan).endpoints();
      var rest = after.isPresent() ? endpoints.tailMap(after.get(), false) : endpoints;
      NameLookup names = new NameLookup(moment.state().zones());
      var filled =
          page.fill(
              rest.entrySet().iterator(),
              entry -> entry.getKey().toString(),
              entry ->
                  request.getWaitingOnly() && !isWaiting(names.at(entry.getKey()), plan)
                      ? Optional.empty()
                      : Optional.of(message(plan, entry, request.getNamesOnly())));
      response.addAllEndpoints(filled.messages()).setNextPageToken(filled.nextToken());
      if (request.getWaitingOnly()) {
        filled.messages().stream()
            .map(PlannedEndpoint::getName)
            .filter(name -> moment.state().zones().find(DomainName.ofEndpoint(name)).isPresent())
            .forEach(response::addApexes);
      }
    }
    return response.build();
  }

  private static Command.Mode progressMode(GetPlanRequest request) {
    if (request.getWithContents()) {
      throw Field.of("progress_in")
          .invalid("cannot be combined with with_contents; make two calls");
    }
    return switch (request.getProgressIn()) {
      case ENACT_MODE_ATOMIC -> Command.Mode.ATOMIC;
      case ENACT_MODE_INDEPENDENT -> Command.Mode.INDEPENDENT;
      case ENACT_MODE_UNSPECIFIED, UNRECOGNIZED ->
          throw Field.of("progress_in").invalid("is not a mode that this node supports");
    };
  }

  private void addProgress(
      ReadState moment,
      Plan.Sealed plan,
      Command.Mode mode,
      Pagination page,
      GetPlanResponse.Builder response) {
    // Other calls must not wait while the index reads a large plan.
    SerialExecutor.pass();
    PlanObstacles obstacles = new PlanObstacles(index, moment.state(), moment.now(), plan);
    if (page.after().isEmpty() && mode == Command.Mode.INDEPENDENT) {
      obstacles.forgetOldestTrial();
    }
    PlanObstacles.Finding found =
        obstacles.find(mode, page.afterAs(DomainName::ofEndpoint).orElse(DomainName.ROOT));
    response.setProgress(found.progress()).addAllNewerGenerations(found.newerPlans());
    found.waitingForBackends().forEach(it -> response.addWaitingForBackends(it.toString()));
    found.next().ifPresent(it -> response.setNextPageToken(page.token(it.toString())));
  }

  private static PlannedEndpoint message(
      Plan plan, Map.Entry<DomainName, RecordSets> endpoint, boolean onlyName) {
    DomainName owner = endpoint.getKey();
    return onlyName
        ? EndpointMessages.planned(owner, RecordSets.NONE)
        : EndpointMessages.plannedWithNames(
            owner, endpoint.getValue(), contents(plan).intent(owner));
  }

  private static PlanContents contents(Plan plan) {
    return switch (plan) {
      case Plan.Open open -> open.contents();
      case Plan.Sealed sealed -> sealed.contents();
      case Plan.Cleaned _ -> PlanContents.NONE;
    };
  }

  private static void count(State state, Plan plan, GetPlanResponse.Builder response) {
    NameLookup names = new NameLookup(state.zones());
    long live = 0;
    long waiting = 0;
    for (DomainName owner : contents(plan).endpoints().keySet()) {
      NameState name = names.at(owner);
      waiting += isWaiting(name, plan) ? 1 : 0;
      live += Fence.isAlreadyLive(plan.generation(), name) ? 1 : 0;
    }
    response.setLiveEndpointCount(live).setWaitingEndpointCount(waiting);
  }

  /// Whether an older generation is live there, or none.
  private static boolean isWaiting(NameState name, Plan plan) {
    return name.generation() < plan.generation();
  }

  ListPlansResponse list(ListPlansRequest request) {
    Set<PlanState> states = Set.copyOf(request.getStatesList());
    if (states.contains(PlanState.UNRECOGNIZED)
        || states.contains(PlanState.PLAN_STATE_UNSPECIFIED)) {
      throw Field.of("states").invalid("has a state that this node does not know");
    }
    Pagination page = Pagination.of(request);
    Optional<Long> after = page.afterAs(Long::valueOf);
    ReadState moment = reads.at(request.getRead());
    var plans = moment.state().plans().byGeneration();
    var older = after.isPresent() ? plans.headMap(after.get(), false) : plans;
    var filled =
        page.fill(
            older.descendingMap().values().iterator(),
            plan -> Long.toString(plan.generation()),
            plan ->
                states.isEmpty() || states.contains(PlanMessages.state(plan))
                    ? Optional.of(PlanMessages.plan(plan))
                    : Optional.empty());
    return ListPlansResponse.newBuilder()
        .setHeader(headers.of(moment))
        .addAllPlans(filled.messages())
        .setNextPageToken(filled.nextToken())
        .build();
  }
}
