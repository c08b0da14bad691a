package dev.holdfast.protocol.plans;

import dev.holdfast.endpoint.Change;
import dev.holdfast.plan.Atomicity;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.core.EnactRules;
import dev.holdfast.protocol.core.Enactment;
import dev.holdfast.protocol.core.Fence;
import dev.holdfast.protocol.core.LiveWriter;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.PlannedChange;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zones;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// What enacting a plan would do at each name, for a caller with every role. A preview runs the
/// real write and discards the new state, so it has no rule of its own. Diffs, drift, the status of
/// drains, enactors and planners all get their verdicts here.
public final class PlanPreview {

  /// What the enactment would do at one name.
  public sealed interface Verdict {

    default List<Refusal> refusals() {
      return List.of();
    }

    /// The name keeps its records and pools.
    ///
    /// @param isAlreadyLive whether the name also has the plan's generation already
    record Unchanged(boolean isAlreadyLive) implements Verdict {}

    /// The name gets other records or pools.
    record WouldChange() implements Verdict {}

    /// A newer generation is live, so the fence refuses the plan for good.
    record Overtaken(List<Refusal> refusals) implements Verdict {}

    /// A rule other than the fence refuses the name at this moment.
    record Refused(List<Refusal> refusals) implements Verdict {}
  }

  private final Zones zones;
  private final Plan.Sealed plan;
  private final Function<DomainName, PlannedChange> changes;
  private final Map<DomainName, List<Refusal>> refused = new HashMap<>();
  private final List<Refusal> ofWholeChange = new ArrayList<>();
  private int alreadyLive;
  private int overtaken;
  private State after;

  private PlanPreview(State state, Plan.Sealed plan) {
    this.zones = state.zones();
    this.after = state;
    this.plan = plan;
    this.changes = PlannedChange.reader(state, plan);
  }

  /// The reasons why `command` has no preview: its plan is not sealed, one of its overrides is not
  /// in force, or it names endpoints that the plan lacks.
  public static List<Refusal> refusalsOfRequest(
      State state, Command.EnactPlan command, Instant now) {
    State current = state.at(now);
    Optional<Refusal> refusal =
        Enactment.refusalOfRequest(current, command, rules(current, command));
    if (refusal.isPresent() || !(command.scope() instanceof Command.Scope.Named(var endpoints))) {
      return refusal.stream().toList();
    }
    Plan.Sealed plan = Enactment.plan(state, command);
    return endpoints.stream()
        .filter(owner -> !plan.contents().covers(owner))
        .<Refusal>map(owner -> new Refusal.NotInPlan(owner, plan.generation()))
        .toList();
  }

  /// Previews a command that has no [#refusalsOfRequest], at all names in its scope.
  public static PlanPreview of(State before, Command.EnactPlan command, Instant now) {
    State state = before.at(now);
    Plan.Sealed plan = Enactment.plan(state, command);
    PlanPreview preview = inMode(state, plan, command, Enactment.modeOf(plan, command));
    Optional<Refusal> ofPart =
        Enactment.refusalOfScope(state, plan, command, rules(state, command));
    if (ofPart.isPresent()) {
      preview.refuseAll(state, command.scope(), ofPart.get());
    } else if (plan.is(Atomicity.PENDING)
        && preview.after == state
        && command.scope() instanceof Command.Scope.Named) {
      // An enactor of an earlier release would send the names that pass, again and again.
      preview.refuseAll(state, command.scope(), new Refusal.PartOfAtomicPlan(plan.generation()));
    }
    return preview;
  }

  private static PlanPreview inMode(
      State state, Plan.Sealed plan, Command.EnactPlan command, Command.Mode mode) {
    PlanPreview preview = new PlanPreview(state, plan);
    List<DomainName> waiting = preview.passFence(preview.namesIn(command.scope()));
    Command.EnactPlan rest =
        new Command.EnactPlan(
            plan.generation(),
            new Command.Scope.Named(waiting),
            command.mode(),
            command.overrides());
    preview.assignRefusals(waiting, Enactment.write(state, plan, rest, mode, rules(state, rest)));
    return preview;
  }

  private static EnactRules rules(State state, Command.EnactPlan command) {
    return new EnactRuleList(
        state, command, new Change("", "", state.clock(), state.revision() + 1));
  }

  /// Previews some names of a plan as an enactor writes them by default: each by itself, unless the
  /// plan is atomic.
  public static PlanPreview ofSlice(
      State state, Plan.Sealed plan, List<DomainName> owners, Instant now) {
    return of(state, slice(plan, owners), now);
  }

  /// Finds the obstacles of single names, as if the plan were not atomic.
  public static PlanPreview ofEachName(
      State state, Plan.Sealed plan, List<DomainName> owners, Instant now) {
    return inMode(state.at(now), plan, slice(plan, owners), Command.Mode.INDEPENDENT);
  }

  private static Command.EnactPlan slice(Plan.Sealed plan, List<DomainName> owners) {
    return new Command.EnactPlan(
        plan.generation(), new Command.Scope.Named(owners), Command.Mode.INDEPENDENT, List.of());
  }

  private Collection<DomainName> namesIn(Command.Scope scope) {
    return switch (scope) {
      case Command.Scope.All() -> plan.contents().endpoints().keySet();
      case Command.Scope.Named(var endpoints) -> endpoints;
    };
  }

  /// Gives `refusal` to each waiting name that has none of its own.
  private void refuseAll(State before, Command.Scope scope, Refusal refusal) {
    after = before;
    List<Refusal> shared = List.of(refusal);
    NameLookup names = new NameLookup(zones);
    for (DomainName owner : namesIn(scope)) {
      if (Fence.passes(generation(), names.at(owner))) {
        refused.putIfAbsent(owner, shared);
      }
    }
  }

  /// Returns the names that the fence admits, and counts the others. An old plan may be overtaken
  /// at a million names, and the write would create a refusal for each.
  private List<DomainName> passFence(Collection<DomainName> owners) {
    NameLookup names = new NameLookup(zones);
    List<DomainName> waiting = new ArrayList<>();
    for (DomainName owner : owners) {
      NameState name = names.at(owner);
      if (Fence.passes(generation(), name)) {
        waiting.add(owner);
      } else if (Fence.isAlreadyLive(generation(), name)) {
        alreadyLive++;
      } else {
        overtaken++;
      }
    }
    return waiting;
  }

  private void assignRefusals(List<DomainName> waiting, LiveWriter.Result written) {
    after = written.state();
    ofWholeChange.addAll(written.ofZones());
    if (written.ofEndpoints().isEmpty()) {
      return;
    }
    Map<DomainName, List<Refusal>> unassigned =
        written.ofEndpoints().stream()
            .collect(
                Collectors.groupingBy(
                    it -> it.endpoint().orElseThrow(), LinkedHashMap::new, Collectors.toList()));
    List<DomainName> refusedForOthers = new ArrayList<>();
    NameLookup after = new NameLookup(written.state().zones());
    for (DomainName owner : waiting) {
      NameState name = after.at(owner);
      if (Fence.isAlreadyLive(generation(), name)) {
        continue;
      }
      if (unassigned.containsKey(name.owner())) {
        refused.put(owner, List.copyOf(unassigned.remove(name.owner())));
      } else if (!written.refused()) {
        refusedForOthers.add(owner);
      }
    }
    // A refusal can name another endpoint than the written one, such as an alias or an inner zone.
    List<Refusal> ofOthers = unassigned.values().stream().flatMap(List::stream).toList();
    refusedForOthers.forEach(owner -> refused.put(owner, ofOthers));
    if (written.refused()) {
      ofWholeChange.addAll(ofOthers);
    }
  }

  private long generation() {
    return plan.generation();
  }

  /// The verdict on one name in the command's scope. A name that passes still stays as it is if
  /// there are [#refusalsOfWholeChange], or if the command or the plan is atomic and another name
  /// does not pass.
  public Verdict at(DomainName owner) {
    NameState name = zones.at(owner);
    if (Fence.isAlreadyLive(generation(), name)) {
      return new Verdict.Unchanged(true);
    }
    if (!Fence.passes(generation(), name)) {
      return new Verdict.Overtaken(List.of(Fence.refusal(generation(), name)));
    }
    if (refused.containsKey(owner)) {
      return new Verdict.Refused(refused.get(owner));
    }
    return changeAt(owner).isEmpty() ? new Verdict.Unchanged(false) : new Verdict.WouldChange();
  }

  public synchronized PlannedChange changeAt(DomainName owner) {
    return changes.apply(owner);
  }

  /// The refusals that stop all names, and that belong to none of them.
  public List<Refusal> refusalsOfWholeChange() {
    return Collections.unmodifiableList(ofWholeChange);
  }

  /// The state that the enactment would leave.
  public State after() {
    return after;
  }

  public int alreadyLiveCount() {
    return alreadyLive;
  }

  /// The number of names that are refused or overtaken.
  public int refusedCount() {
    return refused.size() + overtaken;
  }
}
