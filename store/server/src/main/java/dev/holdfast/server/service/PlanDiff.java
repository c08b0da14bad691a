package dev.holdfast.server.service;

import com.google.protobuf.ByteString;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.guard.Guards;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.plans.ReviewDigest;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.server.translation.EndpointMessages;
import dev.holdfast.server.translation.Refusals;
import dev.holdfast.v1.EndpointDiff;
import dev.holdfast.v1.Verdict;
import dev.holdfast.zone.Zone;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// The result of a trial enactment of a plan.
///
/// @param whole the refusals that concern the change as a whole
/// @param refused the refusals by endpoint, without the endpoints that only the fence refuses
/// @param stale how many endpoints only the fence refuses
/// @param endpoints the selected endpoints, with their contents in the plan
/// @param alreadyLive at how many of them the plan is live
record PlanDiff(
    ReadState moment,
    Command.EnactPlan command,
    List<Refusal> whole,
    Map<DomainName, List<Refusal>> refused,
    long stale,
    SortedTable<DomainName, RecordSets> endpoints,
    long alreadyLive,
    ByteString digest) {

  /// The rules that concern one endpoint, in addition to guards. All others concern the request.
  private static final Set<String> OF_ENDPOINTS =
      Set.of(Rule.STALE_GENERATION, Rule.NO_SUCH_ZONE, Rule.FROZEN, Guards.CNAME_ALONE);

  /// @param refusals the refusals of the trial at the endpoints that `fence` lets pass. None of
  ///   them may be [#isOfRequest]
  static PlanDiff of(
      ReadState moment,
      Command.EnactPlan command,
      Plan.Sealed plan,
      PlanFence fence,
      List<Refusal> refusals) {
    SortedTable<DomainName, RecordSets> endpoints = chosen(plan, command.scope());
    List<Refusal> whole = new ArrayList<>();
    List<Refusal> single = new ArrayList<>();
    for (Refusal refusal : refusals) {
      boolean isOfZone =
          Guards.OF_ZONES.contains(refusal.rule())
              && (command.mode() == Command.Mode.ATOMIC || !moment.state().isReconciling());
      boolean ofOne = !isOfZone && endpoints.containsKey(DomainName.ofEndpoint(refusal.subject()));
      (ofOne ? single : whole).add(refusal);
    }
    return new PlanDiff(
        moment,
        command,
        whole,
        EndpointResults.byEndpoint(single),
        fence.stale(),
        endpoints,
        fence.live(),
        ByteString.copyFrom(ReviewDigest.digest(moment.state(), plan, command.scope()).toBytes()));
  }

  /// Whether the refusal concerns the request itself, so that there is no diff to show.
  static boolean isOfRequest(Refusal refusal) {
    return !OF_ENDPOINTS.contains(refusal.rule()) && !Guards.LIFTABLE.contains(refusal.rule());
  }

  private static SortedTable<DomainName, RecordSets> chosen(Plan.Sealed plan, Command.Scope scope) {
    return switch (scope) {
      case Command.Scope.All() -> plan.contents().endpoints();
      case Command.Scope.Named(var endpoints) -> {
        SortedMap<DomainName, RecordSets> chosen = new TreeMap<>();
        endpoints.forEach(owner -> chosen.put(owner, plan.contents().endpoints().get(owner)));
        yield SortedTable.copyOf(chosen);
      }
    };
  }

  State state() {
    return moment.state();
  }

  long wouldRefuse() {
    return refused.size() + stale;
  }

  EndpointDiff at(DomainName owner, RecordSets planned) {
    Optional<Zone> zone = state().zones().enclosing(owner);
    Optional<Endpoint> endpoint = zone.flatMap(found -> found.endpoint(owner));
    RecordSets live = endpoint.map(found -> found.live().contents()).orElse(RecordSets.NONE);
    List<Refusal> refusals = refusals(owner);
    EndpointDiff.Builder diff =
        EndpointDiff.newBuilder()
            .setName(owner.toString())
            .setPlanned(EndpointMessages.planned(owner, planned))
            .setOutcome(outcome(endpoint, refusals))
            .setChangesContent(!live.equals(planned))
            .setChangesPools(endpoint.filter(found -> widensPools(owner, found)).isPresent());
    endpoint.ifPresent(
        found -> diff.setLive(EndpointMessages.live(zone.get().name(), owner, found.live())));
    for (Refusal refusal : refusals) {
      diff.addRefusals(Refusals.message(refusal, command, state()));
    }
    return diff.build();
  }

  private boolean widensPools(DomainName owner, Endpoint endpoint) {
    Plan.Sealed plan = (Plan.Sealed) state().plans().find(command.generation()).orElseThrow();
    return endpoint.live().generation() < plan.generation()
        && endpoint.pools().widens(plan.poolsAfter(owner, endpoint.pools()));
  }

  private List<Refusal> refusals(DomainName owner) {
    List<Refusal> known = refused.getOrDefault(owner, List.of());
    return known.isEmpty() && PlanFence.isStale(state(), command.generation(), owner)
        ? DryRun.outcome(moment, PlanFence.at(command, List.of(owner))).refusals()
        : known;
  }

  private Verdict.Outcome outcome(Optional<Endpoint> endpoint, List<Refusal> refusals) {
    if (!refusals.isEmpty()) {
      return Verdict.Outcome.OUTCOME_REFUSED;
    }
    return endpoint.filter(it -> it.live().generation() == command.generation()).isPresent()
        ? Verdict.Outcome.OUTCOME_ALREADY_LIVE
        : Verdict.Outcome.OUTCOME_ENACTED;
  }
}
