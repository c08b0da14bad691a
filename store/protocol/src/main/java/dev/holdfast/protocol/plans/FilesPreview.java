package dev.holdfast.protocol.plans;

import dev.holdfast.backend.CheckResult;
import dev.holdfast.backend.PlannerReport;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanContents;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.PlannerScope;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.PlanEffects;
import dev.holdfast.protocol.write.PlannedChange;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.Intent;
import dev.holdfast.zone.Zone;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/// What plan files would do, although no plan of them exists. It puts a sealed plan into a state
/// that is then discarded.
///
/// @param state with the sealed plan
public record FilesPreview(State state, Plan.Sealed plan) {

  private static final String PLANNER = "preview of files";

  public static FilesPreview of(
      State before, SortedMap<DomainName, Command.Desired> endpoints, Instant now) {
    State state = withPassingChecks(before.at(now), endpoints.values()).drawingGeneration();
    SequencedMap<DomainName, RecordSets> contents = new LinkedHashMap<>();
    SortedMap<DomainName, Intent> intents = new TreeMap<>();
    endpoints.forEach((owner, desired) -> {
      contents.put(owner, desired.contents());
      desired.intent().ifPresent(intent -> intents.put(owner, intent));
    });
    Change change = new Change("", "", state.clock(), state.revision() + 1);
    Plan.Sealed plan =
        new Plan.Sealed(
            state.lastGeneration(),
            change,
            change,
            PlanContents.NONE.withAll(contents).withIntents(intents),
            Optional.of(origin(state, endpoints.keySet())));
    return new FilesPreview(PlanEffects.withPlan(state.with(plan), plan), plan);
  }

  /// A planner's plan leaves changes by hand in force, and a person's plan replaces them.
  private static PlanOrigin origin(State state, Set<DomainName> owners) {
    boolean hasPlanner =
        owners.stream()
            .flatMap(owner -> state.zones().enclosing(owner).stream())
            .map(Zone::name)
            .distinct()
            .anyMatch(apex -> PlannerScope.reportsOn(state, apex).findAny().isPresent());
    return hasPlanner
        ? new PlanOrigin(
            PlanOrigin.Source.FILES, PLANNER, new FilesVersion(-1, state.revision()), false, true)
        : new PlanOrigin(PlanOrigin.Source.OTHER, "", FilesVersion.UNKNOWN, false, true);
  }

  /// A name with a new check would only be shown as waiting, and no guard would judge it.
  private static State withPassingChecks(State state, Collection<Command.Desired> endpoints) {
    Function<Command.Desired, List<HealthCheck>> unchecked = PlannedChange.uncheckedIn(state);
    SortedMap<String, CheckResult> results = new TreeMap<>();
    for (Command.Desired desired : endpoints) {
      for (HealthCheck check : unchecked.apply(desired)) {
        Optional<List<Rdata>> found =
            check.target() instanceof HealthCheck.Target.Lookup lookup
                ? Optional.of(
                    desired.contents().find(lookup.type()).map(RecordSet::rdata).orElse(List.of()))
                : Optional.empty();
        results.put(check.key(), new CheckResult("", 0, List.of(), state.clock(), found));
      }
    }
    return results.isEmpty()
        ? state
        : state.with(
            state
                .backends()
                .with(
                    PLANNER, new PlannerReport(state.clock(), SortedTable.copyOf(results), false)));
  }

  public Command.EnactPlan command() {
    return new Command.EnactPlan(
        plan.generation(), new Command.Scope.All(), Command.Mode.INDEPENDENT, List.of());
  }
}
