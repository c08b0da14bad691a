package dev.holdfast.protocol.plans;

import dev.holdfast.endpoint.Change;
import dev.holdfast.format.Feature;
import dev.holdfast.plan.Coverage;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.Plans;
import dev.holdfast.protocol.state.Event;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.zone.NameLookup;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/// Enforces the limits on the number and the size of plans, so that a faulty planner can neither
/// block the others nor fill the memory of the nodes.
///
/// When a limit is reached, the step that needs the space first tries to free it: it abandons idle
/// open plans, and cleans sealed plans that nothing needs. Planning therefore does not depend on a
/// cleanup job.
final class PlanQuota {

  /// One pass over the sealed plans frees a tenth of the limit, so that the next pass is needed
  /// only after many more plans.
  private static final int SHARE = 10;

  private final State before;
  private final Change change;
  private final List<Event> events = new ArrayList<>();
  private Plans plans;

  PlanQuota(State before, Change change) {
    this.before = before;
    this.change = change;
    this.plans = before.plans();
  }

  /// The state without the plans that were cleaned; the same object as before if none was.
  State state() {
    return events.isEmpty() ? before : before.with(plans.forgettingOldCleaned());
  }

  /// The events of the cleaned plans.
  List<Event> events() {
    return List.copyOf(events);
  }

  /// Abandons idle plans if a limit on open plans is reached.
  void giveUpIdle() {
    idlePlansToEvict(before).forEach(this::clean);
  }

  /// The idle open plans of each caller that has reached its limit. If the limit for all callers
  /// together is reached, the idle open plans of all callers.
  static List<Plan.Open> idlePlansToEvict(State state) {
    long mostOfCaller = state.most(Limit.OPEN_PLANS_OF_CALLER);
    long most = state.most(Limit.OPEN_PLANS);
    int count = state.plans().totals().open();
    if (!state.has(Feature.ROOM_FOR_PLANS) || count < Math.min(most, mostOfCaller)) {
      return List.of();
    }
    List<Plan.Open> open = state.plans().open();
    Map<String, Long> counts =
        open.stream()
            .collect(Collectors.groupingBy(plan -> plan.opened().author(), Collectors.counting()));
    return open.stream()
        .filter(plan -> isIdle(state, plan))
        .filter(plan -> count >= most || counts.get(plan.opened().author()) >= mostOfCaller)
        .toList();
  }

  private static boolean isIdle(State state, Plan.Open plan) {
    return plan.isIdle(state.clock(), Limits.IDLE_PLAN);
  }

  /// Frees a slot for one more sealed plan.
  ///
  /// @return whether one more plan fits
  boolean forSealedPlan() {
    long most = before.most(Limit.SEALED_PLANS);
    int sealed = plans.totals().sealed();
    if (before.has(Feature.ROOM_FOR_PLANS) && sealed >= most) {
      long left = most - Math.max(1, most / SHARE);
      cleanSealedUntil(() -> plans.totals().sealed() <= left);
      return plans.totals().sealed()
          < Math.max(sealed, Limit.SEALED_PLANS.sharedBy(change.author(), before));
    }
    return sealed < most;
  }

  /// Makes room for more octets in `staged`. That plan itself is never cleaned.
  void forBytes(Plan.Open staged, long more) {
    if (!before.has(Feature.ROOM_FOR_PLANS)) {
      return;
    }
    String caller = staged.opened().author();
    boolean ofCaller = octets(before, caller) + more > before.most(Limit.STAGED_OCTETS_OF_CALLER);
    long most = before.most(Limit.STAGED_OCTETS);
    boolean ofAll = plans.totals().octets() + more > most;
    if (ofCaller || ofAll) {
      before.plans().open().stream()
          .filter(plan -> plan.generation() != staged.generation() && isIdle(before, plan))
          .filter(plan -> ofAll || plan.opened().author().equals(caller))
          .forEach(this::clean);
    }
    if (plans.totals().octets() + more > most) {
      long left = most - most / SHARE;
      cleanSealedUntil(() -> plans.totals().octets() + more <= left);
    }
  }

  private void cleanSealedUntil(BooleanSupplier enough) {
    List<Plan.Sealed> oldestFirst = before.plans().sealedNewestFirst().reversed();
    Coverage coverage = new Coverage(before.plans(), oldestFirst);
    NameLookup names = new NameLookup(before.zones());
    for (Plan.Sealed plan : oldestFirst) {
      if (enough.getAsBoolean()) {
        return;
      }
      if (KeepRuleList.neededFor(before, names, coverage, plan).isEmpty()) {
        clean(plan);
      }
    }
  }

  private void clean(Plan plan) {
    Plan.Cleaned rest = KeepRuleList.cleaned(before, plan, change);
    plans = plans.with(rest);
    events.add(new Event.PlanChanged(rest));
  }

  /// The refusal of one more open plan of `caller`, if a limit is reached.
  static Optional<Refusal> tooManyOpen(State state, String caller) {
    long open = state.plans().totals().open();
    if (open >= Limit.OPEN_PLANS.sharedBy(caller, state)) {
      return Optional.of(new Refusal.TooManyOpenPlans(state.most(Limit.OPEN_PLANS), open));
    }
    long mostOfCaller = state.most(Limit.OPEN_PLANS_OF_CALLER);
    long ofCaller =
        state.has(Feature.ROOM_FOR_PLANS) && open >= mostOfCaller ? openOf(state, caller) : 0;
    return ofCaller < mostOfCaller
        ? Optional.empty()
        : Optional.of(new Refusal.TooManyOpenPlansOfCaller(caller, mostOfCaller, ofCaller));
  }

  private static long openOf(State state, String caller) {
    return state.plans().open().stream()
        .filter(plan -> plan.opened().author().equals(caller))
        .count();
  }

  static Refusal tooManySealed(State state) {
    return new Refusal.TooManySealedPlans(
        state.most(Limit.SEALED_PLANS), state.plans().totals().sealed());
  }

  private static long octets(State state, String caller) {
    return state.plans().open().stream()
        .filter(open -> open.opened().author().equals(caller))
        .mapToLong(Plan::octets)
        .sum();
  }

  /// The refusal of `more` octets in `plan`, if a limit is reached. Staged octets count for the
  /// caller that opened the plan.
  static Optional<Refusal> tooLarge(State state, Plan.Open plan, long more) {
    String caller = plan.opened().author();
    long ofCaller = octets(state, caller);
    if (ofCaller + more > state.most(Limit.STAGED_OCTETS_OF_CALLER)) {
      return Optional.of(
          new Refusal.TooManyOctetsOfCaller(
              plan.generation(),
              caller,
              state.most(Limit.STAGED_OCTETS_OF_CALLER),
              ofCaller + more));
    }
    long inAll = state.plans().totals().octets();
    if (inAll + more > Limit.STAGED_OCTETS.sharedBy(caller, state)) {
      return Optional.of(
          new Refusal.TooManyOctets(
              plan.generation(), state.most(Limit.STAGED_OCTETS), inAll + more));
    }
    return Optional.empty();
  }
}
