package dev.holdfast.protocol.plans;

import dev.holdfast.format.Feature;
import dev.holdfast.plan.Atomicity;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.core.Fence;
import dev.holdfast.protocol.core.LiveWriter;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.NewNames;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Decides which new names of one enactment wait for other new names, as in `NameOrder.tla`.
///
/// A wildcard answers only for names that do not exist, and a name exists as soon as any name below
/// it has a record (RFC 4592). Suppose that `*.apps` answers for `shop.apps`, and a plan adds a
/// pool at `shop.apps` and a challenge below it. If the pool is held because its backends are down,
/// the challenge alone would leave `shop.apps` without an address. So there are two rules:
///
/// 1. A new name waits for a parent that any waiting plan brings, if a wildcard answers for that
///    parent, or if the parent gets NS or DNAME records.
/// 2. The first record in a subtree hides the wildcard from all of that subtree. So while a new
///    name with an address is held, the enactment adds no other name to its subtree.
///
/// No two names may wait for each other. Rule 1 only points upwards. Rule 2 only follows refusals
/// that no other name of the subtree could end, so it ignores the stages of a rollout. A stage
/// instead takes a new subtree whole, which is a rule of `StageLimit`.
public final class NameOrder {

  private final State state;
  private final Plan.Sealed plan;

  /// For each parent that was looked at, the plan for which its children wait.
  private final Map<DomainName, Optional<Plan.Sealed>> awaited = new HashMap<>();

  /// A held name of each subtree that must stay empty, by the subtree's top.
  private final Map<DomainName, DomainName> heldSubtrees = new HashMap<>();

  /// The refusals of the new names that are held for a cause of their own.
  private final Map<DomainName, List<Refusal>> holds = new HashMap<>();

  /// Empty until a new name has a parent.
  private List<Plan.Sealed> newestFirst = List.of();

  NameOrder(State state, Plan.Sealed plan) {
    this.state = state;
    this.plan = plan;
  }

  /// The refusals of a name that has to wait; empty if it may be written.
  ///
  /// @param isWritten whether the enactment has written a name already
  List<Refusal> refusals(NameState name, Predicate<DomainName> isWritten) {
    if (!isNew(name)) {
      return List.of();
    }
    if (holds.containsKey(name.owner())) {
      return holds.get(name.owner());
    }
    Zone zone = name.zone().orElseThrow();
    for (int labels = zone.name().labelCount() + 1; labels < name.owner().labelCount(); labels++) {
      DomainName parent = name.owner().ancestor(labels);
      Optional<Plan.Sealed> bringing = awaited.computeIfAbsent(parent, it -> planOf(zone.at(it)));
      // The answer of an ALIAS may depend on the child.
      if (bringing.isPresent()
          && !isWritten.test(parent)
          && !bringing
              .get()
              .contents()
              .intent(parent)
              .definition()
              .targets()
              .contains(name.owner())) {
        return List.of(
            new Refusal.WaitsForParent(name.owner(), parent, bringing.get().generation()));
      }
    }
    return heldSubtrees.isEmpty()
        ? List.of()
        : NewNames.subtreeOf(name)
            .map(heldSubtrees::get)
            .<Refusal>map(held -> new Refusal.WouldHideWildcard(name.owner(), held))
            .stream()
            .toList();
  }

  private boolean isNew(NameState name) {
    return name.wanted().isEmpty()
        && state.has(Feature.PARENTS_FIRST)
        && !plan.isOfHealth()
        && name.zone().isPresent()
        && !name.owner().isOuterSide()
        && Fence.passes(plan.generation(), name)
        && plan.contents().covers(name.owner())
        && !plan.contents().wanted(name.owner()).isEmpty();
  }

  /// The plan that enactors write at `parent`, if new names below it have to wait for that.
  private Optional<Plan.Sealed> planOf(NameState parent) {
    if (newestFirst.isEmpty()) {
      newestFirst = state.plans().sealedNewestFirst();
    }
    return newestFirst.stream()
        .takeWhile(it -> Fence.passes(it.generation(), parent))
        .filter(it -> it.contents().covers(parent.owner()) && !it.is(Atomicity.IMPORT))
        .findFirst()
        .filter(it -> goesFirst(parent, it.contents().wanted(parent.owner())));
  }

  private boolean goesFirst(NameState parent, Wanted next) {
    if (Stream.of(RecordType.NS, RecordType.DNAME)
        .anyMatch(type -> next.has(type) && !parent.contents().has(type))) {
      return true;
    }
    // If an alias leads below the parent, never-empty refuses the parent until that target exists.
    return !next.isEmpty()
        && NewNames.subtreeOf(parent).isPresent()
        && !state.zones().aliases().leadBelow(parent.owner());
  }

  /// Records the held names of an attempt, and returns whether the attempt has hidden a wildcard
  /// from one of them. The enactment must then be repeated, and leaves those subtrees out.
  boolean hasHiddenWildcard(LiveWriter.Result attempt) {
    NameLookup names = new NameLookup(state.zones());
    Map<DomainName, DomainName> subtrees = new HashMap<>();
    Map<DomainName, List<Refusal>> found = new LinkedHashMap<>();
    for (Refusal refusal : attempt.ofEndpoints()) {
      Optional<NameState> name =
          refusal.endpoint().filter(_ -> isHold(refusal, found)).map(names::at).filter(this::isNew);
      Optional<DomainName> top = name.flatMap(NewNames::subtreeOf);
      if (top.isPresent() && !leadsInto(name.get().owner(), top.get())) {
        subtrees.put(name.get().owner(), top.get());
        found.computeIfAbsent(name.get().owner(), _ -> new ArrayList<>()).add(refusal);
      }
    }
    holds.putAll(found);
    boolean hasHidden = false;
    for (DomainName owner : found.keySet()) {
      DomainName top = subtrees.get(owner);
      if (NewNames.hasAddress(plan.contents().wanted(owner))
          && heldSubtrees.putIfAbsent(top, owner) == null) {
        hasHidden |= attempt.state().zones().enclosing(top).orElseThrow().exists(top);
      }
    }
    return hasHidden;
  }

  /// @param earlier the holds of the names that were refused before this one
  private static boolean isHold(Refusal refusal, Map<DomainName, List<Refusal>> earlier) {
    return switch (refusal) {
      case Refusal.Unchecked _, Refusal.DeadAnswer _, Refusal.Frozen _, Refusal.Rejected _ -> true;
      case Refusal.GuardBroken broken -> broken.changed().isEmpty();
      case Refusal.WaitsForParent waits -> earlier.containsKey(waits.parent());
      case Refusal _ -> false;
    };
  }

  private boolean leadsInto(DomainName owner, DomainName top) {
    Wanted wanted = plan.contents().wanted(owner);
    return Stream.concat(
            wanted.definition().targets().stream(), wanted.contents().aliasTargets().stream())
        .anyMatch(target -> target.isWithin(top));
  }
}
