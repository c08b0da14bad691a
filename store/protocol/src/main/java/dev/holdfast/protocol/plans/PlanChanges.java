package dev.holdfast.protocol.plans;

import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.format.Feature;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.core.PlanLookup;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.NewNames;
import dev.holdfast.record.DomainName;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.NameState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The endpoints that a plan has changed, as far as their histories show it. A plan does not change
/// an endpoint that it only restates, although the endpoint takes its generation.
///
/// @param current those with a record set that no edit has changed since. A rollback restores these
/// @param replaced those that something else has changed since
/// @param unknown those that the plan may have changed before format version 6, and that a later
///   plan has restated
public record PlanChanges(
    List<DomainName> current, List<DomainName> replaced, List<DomainName> unknown) {

  /// All lists are empty unless the plan of `generation` is sealed or cleaned.
  public static PlanChanges of(State state, long generation) {
    if (!state.has(Feature.ONE_UNDO)) {
      return OldPlanChanges.changesOf(state, generation);
    }
    PlanChanges found = new PlanChanges(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    state
        .plans()
        .find(generation)
        .filter(plan -> !(plan instanceof Plan.Open))
        .map(plan -> PlanEdits.of(state, plan))
        .ifPresent(edits ->
            edits
                .names()
                .filter(name -> name.endpoint().isPresent())
                .forEach(name -> found.add(state, edits, name)));
    return found;
  }

  /// The endpoints that a rollback may restore; none if its plan is not known.
  public static List<DomainName> selected(State state, Command.RollBack command) {
    return switch (command.selection()) {
      case Command.Selection.Endpoints(var endpoints) -> endpoints;
      case Command.Selection.LiveFrom(long plan) ->
          state.has(Feature.ROLL_BACK_OF_CHANGES)
              ? of(state, plan).current()
              : OldPlanChanges.liveFrom(state, plan);
    };
  }

  /// The refusal of a rollback whose plan is open or missing.
  public static Optional<Refusal> whyUnknown(State state, long generation) {
    return !isKnownCleaned(state, generation)
            && PlanLookup.sealed(state, generation)
                instanceof PlanLookup.Missing<Plan.Sealed>(Refusal refusal)
        ? Optional.of(refusal)
        : Optional.empty();
  }

  public static boolean isKnownCleaned(State state, long generation) {
    return state.has(Feature.CLEAN_UP_OF_LIVE_PLANS)
        && state.plans().find(generation).orElse(null) instanceof Plan.Cleaned;
  }

  private void add(State state, PlanEdits edits, NameState name) {
    Endpoint endpoint = name.endpoint().orElseThrow();
    if (edits.standsFor(author(state, endpoint))
        || !edits.inForce(name).isEmpty()
        || new AddedNames(state, edits).isInForce(name)) {
      current.add(name.owner());
    } else if (wasChangedBy(endpoint, edits.plan())
        || endpoint.history().stream()
            .anyMatch(past -> edits.standsFor(past.change().generation()))) {
      replaced.add(name.owner());
    } else if (mayBeChangedBy(state, endpoint, edits.plan())) {
      unknown.add(name.owner());
    }
  }

  /// The generation that gave the endpoint its live contents; 0 if that is not known.
  ///
  /// Contents from before format version 6 do not record it. They count as the doing of the plan
  /// that is live there only if they were written after that plan was sealed.
  public static long author(State state, Endpoint endpoint) {
    Change change = endpoint.lastEdit().change();
    if (change.generation() > 0 || hasAlwaysBeenEmpty(endpoint)) {
      return change.generation();
    }
    return state
        .plans()
        .find(endpoint.live().generation())
        .filter(plan -> isAfterSealing(change, plan))
        .map(Plan::generation)
        .orElse(0L);
  }

  /// Whether the plan has brought the name's first records, and other record sets have only come
  /// and gone since.
  public static boolean isAsAddedBelowWildcard(NameState name, long generation) {
    List<Live> history = name.endpoint().orElseThrow().history();
    if (history.isEmpty()
        || history.size() >= name.zone().orElseThrow().settings().historyLimit()) {
      return false;
    }
    Wanted first = history.getLast().wanted();
    return history.getLast().change().generation() == generation
        && first.isSameAs(name.wanted())
        && history.stream()
            .flatMap(past -> past.wanted().differing(first).stream())
            .noneMatch(first::has)
        && NewNames.wildcardOver(name, generation).isPresent();
  }

  private static boolean hasAlwaysBeenEmpty(Endpoint endpoint) {
    return endpoint.isRetired() && endpoint.history().isEmpty();
  }

  private static boolean isAfterSealing(Change change, Plan plan) {
    return switch (plan) {
      case Plan.Open _ -> false;
      case Plan.Sealed sealed -> change.revision() > sealed.sealed().revision();
      case Plan.Cleaned cleaned ->
          change.revision() > cleaned.opened().revision()
              && change.revision() < cleaned.cleaned().revision()
              && cleaned.sealedAt().filter(change.at()::isBefore).isEmpty();
    };
  }

  public static boolean wasChangedBy(Endpoint endpoint, Plan plan) {
    return endpoint.history().stream()
        .anyMatch(past ->
            past.change().generation() > 0
                ? past.change().generation() == plan.generation()
                : past.generation() == plan.generation() && isAfterSealing(past.change(), plan));
  }

  /// Whether contents without a recorded generation came at a time when `plan` could bring them.
  public static boolean mayBeChangedBy(State state, Endpoint endpoint, Plan plan) {
    Optional<Live> before = endpoint.previous();
    return author(state, endpoint) == 0
        && before.filter(past -> past.generation() < plan.generation()).isPresent()
        && endpoint.live().generation() > plan.generation()
        && state.plans().find(endpoint.live().generation()).isPresent()
        && isAfterSealing(endpoint.live().change(), plan);
  }
}
