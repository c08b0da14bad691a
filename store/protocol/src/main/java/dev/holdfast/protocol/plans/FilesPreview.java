package dev.holdfast.protocol.plans;

import dev.holdfast.backend.CheckResult;
import dev.holdfast.backend.PlannerReport;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.endpoint.ManualChanges;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanContents;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.PlannerScope;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.verdicts.Voting;
import dev.holdfast.protocol.write.PlanEffects;
import dev.holdfast.protocol.write.PlannedChange;
import dev.holdfast.protocol.write.Provenances;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.SourceFiles;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.Intent;
import dev.holdfast.zone.NameState;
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
/// @param ofOtherSources the names that the plan lacks, because another source decides their
///   records
public record FilesPreview(
    State state, Plan.Sealed plan, SortedMap<DomainName, Refusal> ofOtherSources) {

  /// Stands for files that differ from all earlier ones.
  public static final long NEW_DIGEST = -1;

  private static final String PLANNER = "preview of files";

  /// @param source whose next version the files are
  /// @param digest see [FilesVersion#digest]
  public static FilesPreview of(
      State before,
      SortedMap<DomainName, Command.Desired> endpoints,
      Optional<String> source,
      long digest,
      Instant now) {
    State state = withPassingChecks(before.at(now), endpoints.values()).drawingGeneration();
    SequencedMap<DomainName, RecordSets> contents = new LinkedHashMap<>();
    SortedMap<DomainName, Intent> intents = new TreeMap<>();
    SortedMap<DomainName, Refusal> ofOthers = new TreeMap<>();
    endpoints.forEach((owner, desired) -> {
      Optional<String> other = source.flatMap(own -> otherOwner(state, desired, own));
      if (other.isPresent()) {
        ofOthers.put(owner, new Refusal.NameOfOtherSource(owner, other.get()));
      } else {
        contents.put(owner, desired.contents());
        desired.intent().ifPresent(intent -> intents.put(owner, intent));
      }
    });
    Change change = new Change("", "", state.clock(), state.revision() + 1);
    Plan.Sealed plan =
        new Plan.Sealed(
            state.lastGeneration(),
            change,
            change,
            PlanContents.NONE.withAll(contents).withIntents(intents),
            Optional.of(origin(state, endpoints.keySet(), source, digest)));
    return new FilesPreview(PlanEffects.withPlan(state.with(plan), plan), plan, ofOthers);
  }

  /// A name that needs no plan is no conflict, even if another source has it too.
  private static Optional<String> otherOwner(State state, Command.Desired desired, String source) {
    NameState name = state.zones().at(desired.owner());
    return state
        .sources()
        .ownerOf(name)
        .filter(it ->
            !it.equals(source)
                && ManualChanges.BY_RECORD_SET
                    .merged(
                        desired.contents(),
                        desired.intent().orElse(Intent.NONE),
                        Provenances.forMerge(name.provenance(), state.rules().format()),
                        name.wanted())
                    .filter(name.wanted()::isSameAs)
                    .isEmpty());
  }

  /// The plans of planners and of sources leave manual changes in force, and can take an edit back
  /// for free. Any other plan does neither.
  private static PlanOrigin origin(
      State state, Set<DomainName> owners, Optional<String> source, long digest) {
    boolean hasPlanner =
        owners.stream()
            .flatMap(owner -> state.zones().enclosing(owner).stream())
            .map(Zone::name)
            .distinct()
            .flatMap(apex -> PlannerScope.reportsOn(state, apex))
            .anyMatch(report ->
                source.isEmpty() || state.sources().isMember(report.getKey(), source.get()));
    return new PlanOrigin(
        hasPlanner ? PlanOrigin.Source.FILES : PlanOrigin.Source.OTHER,
        hasPlanner ? PLANNER : "",
        hasPlanner || source.isPresent()
            ? new FilesVersion(digest, state.revision())
            : FilesVersion.UNKNOWN,
        false,
        true,
        source.map(it -> new SourceFiles(it, Checkout.NONE, false)));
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
        : Voting.assuming(
            state.with(
                state
                    .backends()
                    .with(
                        PLANNER,
                        new PlannerReport(state.clock(), SortedTable.copyOf(results), false))),
            PLANNER);
  }

  public Command.EnactPlan command() {
    return new Command.EnactPlan(
        plan.generation(), new Command.Scope.All(), Command.Mode.INDEPENDENT, List.of());
  }
}
