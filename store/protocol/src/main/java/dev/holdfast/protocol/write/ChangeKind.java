package dev.holdfast.protocol.write;

import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.format.Feature;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.State;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.Edit;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameState;
import java.time.Duration;
import java.util.Optional;

/// What the write of one endpoint means for the guard `max-endpoints-changed` and for stages.
enum ChangeKind {
  /// The writer is not counted, or the zone counts nothing.
  UNCOUNTED,
  /// The endpoint wants what it wanted before.
  RESTATED,
  /// Only the answer changes, within what is wanted.
  FAIL_OVER,
  /// The files take back the endpoint's last edit.
  RETURN,
  /// A name begins to answer. It does not count, but it waits if its plan is refused.
  ADDED,
  /// A name that had answers, its own or a wildcard's, wants something else.
  COUNTED;

  /// How long the files can take an edit back for free. Without an end, an outdated copy of the
  /// files would undo the last edit of every name, past guard and stages.
  static final Duration RETURN_WITHIN = Duration.ofHours(1);

  /// The kind of one write. Nothing is compared where no rule would use the result.
  static ChangeKind of(State state, Writer writer, EndpointUpdate update) {
    return switch (writer.rules().counted()) {
      case NO -> UNCOUNTED;
      case AS_FAIL_OVER -> FAIL_OVER;
      case YES -> {
        Optional<Plan.Sealed> plan =
            writer instanceof Writer.OfPlan it ? Optional.of(it.plan()) : Optional.empty();
        if (OldPlanners.isFailOverWithoutPools(state, writer, update)) {
          yield FAIL_OVER;
        }
        yield state.has(Feature.WHOLE_PLAN_GUARD)
                && (plan.filter(Plan.Sealed::isOfHealth).isPresent() || update.zone().countsPlans())
            ? of(
                update.before(),
                new Edit(update.after().live().wanted(), update.after().pools()),
                plan)
            : UNCOUNTED;
      }
    };
  }

  /// @param plan that makes the edit, if one does
  static ChangeKind of(NameState name, Edit edit, Optional<Plan.Sealed> plan) {
    Wanted live = name.wanted();
    Wanted next = edit.wanted();
    if (live.isSameAs(next)) {
      return live.isEmpty() || !OldPlanners.widens(name, edit.pools()) ? RESTATED : COUNTED;
    }
    if (next.definition().aliases().isEmpty() && isFirstDefinition(name, next)) {
      return RESTATED;
    }
    if (plan.isPresent() && OldPlanners.isFailOver(plan.get(), name, next)) {
      return FAIL_OVER;
    }
    if (plan.filter(it -> isReturn(it, name, next)).isPresent()) {
      return RETURN;
    }
    return !live.isEmpty()
            || plan.filter(it ->
                    it.statesDefinitions() && NewNames.changesAnswers(name, next, it.generation()))
                .isPresent()
        ? COUNTED
        : ADDED;
  }

  /// Whether `next` defines what the name answers, with no value that it could not have before.
  static boolean isFirstDefinition(NameState name, Wanted next) {
    if (LiveDefinition.isConfirmedBy(name, next)) {
      return true;
    }
    Definition definition = next.definition();
    if (definition.isEmpty()
        || !name.definition().isEmpty()
        || name.contents().isEmpty() && name.pools().isEmpty()
        || !next.couldAnswer(name.contents())) {
      return false;
    }
    return OldPlanners.agreeWith(definition, name);
  }

  static boolean isReturn(Plan.Sealed plan, NameState name, Wanted next) {
    if (!mayReturn(plan, name.provenance()) || name.endpoint().isEmpty()) {
      return false;
    }
    Change last = name.endpoint().get().lastEdit().change();
    return last.cause().isEmpty()
        && last.at().plus(RETURN_WITHIN).isAfter(plan.opened().at())
        && name.endpoint()
            .get()
            .previousOther()
            .filter(it -> it.wanted().isSameAs(next))
            .isPresent();
  }

  /// Only another version can take an edit back. A repair from the same files cannot, and neither
  /// can the plan after `give-back`, even if further manual changes lie in between.
  private static boolean mayReturn(Plan.Sealed plan, Provenance provenance) {
    if (plan.stated().flatMap(PlanOrigin::sourceFiles).isEmpty()) {
      return plan.isOfDefiningPlanner();
    }
    boolean isGivenBack =
        !(provenance instanceof Provenance.Unknown) && provenance.files().isUnknown();
    return !isGivenBack && provenance.files().digest() != plan.origin().files().digest();
  }

  /// Whether a refusal by the guard stops this write.
  boolean isGuarded() {
    return this == ADDED || this == COUNTED;
  }
}
