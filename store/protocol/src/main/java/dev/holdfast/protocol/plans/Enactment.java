package dev.holdfast.protocol.plans;

import dev.holdfast.endpoint.Change;
import dev.holdfast.format.Feature;
import dev.holdfast.plan.Coverage;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.protocol.write.Edit;
import dev.holdfast.protocol.write.Fence;
import dev.holdfast.protocol.write.LiveWriter;
import dev.holdfast.protocol.write.OverrideUse;
import dev.holdfast.protocol.write.Writer;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.NameState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/// EnactPlan: passes the endpoints of a sealed plan to a [LiveWriter], under the generation of the
/// plan. This is `EnactPlan` in `Holdfast.tla`.
public final class Enactment {

  private Enactment() {}

  public static Transition enactPlan(State state, Command.EnactPlan command, Change change) {
    Optional<Refusal> refusal = refusalOfRequest(state, command);
    if (refusal.isPresent()) {
      return Transition.refused(state, refusal.get());
    }
    Plan.Sealed plan = plan(state, command);
    Optional<Refusal> ofPart = AtomicPlans.refusalOfEnactment(state, plan, command);
    if (ofPart.isPresent()) {
      return Transition.refused(state, ofPart.get());
    }
    LiveWriter.Result written =
        write(state, plan, command, AtomicPlans.mode(plan, command), change);
    if (written.refused()) {
      return Transition.of(state, new Outcome.Refused(written.refusals()));
    }
    return new Transition(
        written.state(),
        new Outcome.PlanEnacted(
            command.generation(), written.enacted(), written.alreadyLive(), written.refusals()),
        written.events());
  }

  /// The reason to refuse the command before any of its endpoints is judged.
  static Optional<Refusal> refusalOfRequest(State state, Command.EnactPlan command) {
    Optional<Refusal> problem = OverrideUse.problem(state, command.overrides());
    if (problem.isPresent()) {
      return problem;
    }
    return switch (PlanLookup.sealed(state, command.generation())) {
      case PlanLookup.Found<Plan.Sealed>(Plan.Sealed plan) -> notAsReviewed(state, plan, command);
      case PlanLookup.Missing<Plan.Sealed>(Refusal refusal) -> Optional.of(refusal);
    };
  }

  /// The plan of a command that has no [#refusalOfRequest].
  static Plan.Sealed plan(State state, Command.EnactPlan command) {
    return (Plan.Sealed) state.plans().find(command.generation()).orElseThrow();
  }

  /// @param mode replaces that of `command`
  static LiveWriter.Result write(
      State state, Plan.Sealed plan, Command.EnactPlan command, Command.Mode mode, Change change) {
    NameOrder order = new NameOrder(state, plan);
    LiveWriter.Result written;
    do {
      OverrideUse overrides =
          OverrideUse.ofEnactment(state, command.overrides(), plan.generation());
      LiveWriter writer =
          new LiveWriter(state, Writer.of(plan), plan.generation(), mode, overrides, change);
      writeInOrder(state, plan, command, order, writer);
      written = writer.conclude();
    } while (!written.refused() && order.hasHiddenWildcard(written));
    return written;
  }

  private static void writeInOrder(
      State state,
      Plan.Sealed plan,
      Command.EnactPlan command,
      NameOrder order,
      LiveWriter writer) {
    NameLookup names = new NameLookup(state.zones());
    Predicate<DomainName> isSelected = command.wantedOnly() ? wanted(state, plan) : _ -> true;
    // The apex is a zone's most important name, so it must not be the first to try a change.
    List<NameState> apexes = new ArrayList<>();
    // A command may list a name before the parent for which it waits.
    SortedMap<DomainName, NameState> postponed = new TreeMap<>();
    BiConsumer<DomainName, RecordSets> writeIfSelected =
        (owner, contents) -> {
          if (isSelected.test(owner)) {
            NameState name = names.at(owner);
            if (state.has(Feature.DEFINITIONS)
                && name.zone().filter(it -> it.isStaged() && it.name().equals(owner)).isPresent()) {
              apexes.add(name);
            } else if (order.refusals(name, writer::hasWritten).isEmpty()) {
              write(writer, plan, owner, contents, name);
            } else {
              postponed.put(owner, name);
            }
          }
        };
    switch (command.scope()) {
      case Command.Scope.All() -> plan.contents().endpoints().forEach(writeIfSelected);
      case Command.Scope.Named(var endpoints) -> {
        for (DomainName owner : endpoints) {
          // e \in Covers(g)
          RecordSets contents = plan.contents().endpoints().get(owner);
          if (contents != null) {
            writeIfSelected.accept(owner, contents);
          } else if (isSelected.test(owner)) {
            writer.refuse(new Refusal.NotInPlan(owner, plan.generation()));
          }
        }
      }
    }
    postponed.forEach((owner, name) -> {
      List<Refusal> waits = order.refusals(name, writer::hasWritten);
      waits.forEach(writer::refuse);
      if (waits.isEmpty()) {
        write(writer, plan, owner, plan.contents().endpoints().get(owner), name);
      }
    });
    apexes.forEach(apex ->
        write(writer, plan, apex.owner(), plan.contents().endpoints().get(apex.owner()), apex));
  }

  private static void write(
      LiveWriter writer, Plan.Sealed plan, DomainName owner, RecordSets stated, NameState name) {
    Optional<Edit> edit = Edit.of(plan, owner, stated, name, writer.format());
    if (edit.isEmpty() && Fence.admits(plan.generation(), name)) {
      writer.refuse(
          new Refusal.CnameNotAlone(
              name.owner(), "a CNAME must be alone, and the plan keeps other record sets"));
    } else {
      writer.write(name, edit.orElseGet(() -> Edit.of(name, name.wanted())));
    }
  }

  /// Selects the endpoints that wait for the plan, and that no newer plan names.
  static Predicate<DomainName> wanted(State state, Plan.Sealed plan) {
    NameLookup names = new NameLookup(state.zones());
    Coverage coverage = new Coverage(state.plans(), List.of(plan));
    return owner ->
        CleanUpTransitions.isWanted(coverage, plan, owner, names.at(owner).generation());
  }

  private static Optional<Refusal> notAsReviewed(
      State state, Plan.Sealed plan, Command.EnactPlan command) {
    if (command.reviewed().isEmpty()) {
      return Optional.empty();
    }
    Digest reviewed = command.reviewed().get();
    Digest now = ReviewDigest.digest(state, plan, command.scope());
    return now.equals(reviewed)
        ? Optional.empty()
        : Optional.of(new Refusal.NotAsReviewed(plan.generation(), reviewed, now));
  }
}
