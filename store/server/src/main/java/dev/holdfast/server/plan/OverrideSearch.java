package dev.holdfast.server.plan;

import dev.holdfast.contract.Limits;
import dev.holdfast.protocol.plans.PlanPreview;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.call.CallerInterceptor;
import dev.holdfast.server.translation.refusal.NeededOverrides;
import dev.holdfast.server.translation.refusal.Redaction;
import dev.holdfast.v1.DiffPlanResponse;
import dev.holdfast.v1.NeededOverride;
import java.time.Instant;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Finds the one override with which no guard refuses a plan.
///
/// One preview is not enough, because a refusal can hide others: a name that `keep-variants`
/// refuses never reaches `max-removal`. So the search grants what it has found to a copy of the
/// state, and previews again until no new guard or name turns up.
final class OverrideSearch {

  private final PlanDiff diff;
  private final State state;
  private final String caller = CallerInterceptor.name();
  private final SortedSet<String> rules = new TreeSet<>();
  private final SortedSet<String> names = new TreeSet<>();

  private OverrideSearch(PlanDiff diff, Instant now) {
    this.diff = diff;
    this.state = diff.state().at(now);
  }

  /// The fields of a response that `with_override` asks for.
  static DiffPlanResponse of(PlanDiff diff, Instant now) {
    return new OverrideSearch(diff, now).run();
  }

  private DiffPlanResponse run() {
    PlanPreview preview = diff.preview();
    while (addRefusalsOf(preview)) {
      preview = PlanPreview.of(withOverride(), diff.command(), state.clock());
    }
    DiffPlanResponse.Builder result =
        DiffPlanResponse.newBuilder()
            .setRefusedDespiteOverride(refusals(preview).findAny().isPresent());
    if (!rules.isEmpty()) {
      result.getNeededOverrideBuilder().addAllRules(rules).addAllEndpoints(names);
    }
    return result.build();
  }

  /// Returns whether the override has grown.
  private boolean addRefusalsOf(PlanPreview preview) {
    int size = rules.size() + names.size();
    refusals(preview)
        .flatMap(it -> NeededOverrides.of(Redaction.of(it, state, caller)).stream())
        .forEach(this::add);
    return rules.size() + names.size() > size;
  }

  private void add(NeededOverride needed) {
    if (names.size() < Limits.NAMES_PER_CALL || names.containsAll(needed.getEndpointsList())) {
      rules.addAll(needed.getRulesList());
      names.addAll(needed.getEndpointsList());
    }
  }

  private Stream<Refusal> refusals(PlanPreview preview) {
    Stream<DomainName> owners =
        preview.refusedCount() == 0 ? Stream.empty() : diff.endpoints().keySet().stream();
    return Stream.concat(
        preview.refusalsOfWholeChange().stream(),
        owners
            .map(preview::at)
            .filter(PlanPreview.Verdict.Refused.class::isInstance)
            .flatMap(verdict -> verdict.refusals().stream()));
  }

  private State withOverride() {
    NeededOverride found =
        NeededOverride.newBuilder().addAllRules(rules).addAllEndpoints(names).build();
    return NeededOverrides.granted(state, found, diff.command().generation(), caller);
  }
}
