package dev.holdfast.protocol.write;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.format.Feature;
import dev.holdfast.format.Legacy;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.core.Fence;
import dev.holdfast.protocol.selection.Facts;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Fact;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.wanted.Pools;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.Edit;
import dev.holdfast.zone.NameState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Defines what is live at the names of release 0.2.0, where no plan can do that: an edit waits, or
/// the records come from an undo or a manual change. Without a definition, a name does not fail
/// over.
///
/// Values, rules and TTL come from the store, so nothing gets past a guard. That release has stored
/// neither checks nor policies, so these come from a *model*, which is the record set of the files.
/// An edit may bring a check that only its new backends pass. So a name takes the check only once
/// one of its own backends has passed it, and follows only drains until then.
@Legacy
public final class LiveDefinition {

  private final State state;
  private final Facts facts;

  /// The sealed plans that can be models, newest first; empty until a name needs them.
  private Optional<List<Plan.Sealed>> plans = Optional.empty();

  public LiveDefinition(State state) {
    this(state, new Facts(state));
  }

  public LiveDefinition(State state, Facts facts) {
    this.state = state;
    this.facts = facts;
  }

  /// A quick test that holds wherever [#isMissing] does.
  public static boolean mayBeMissing(NameState name) {
    for (PooledSet set : name.definition().pooled()) {
      if (InheritedSets.lacksCheck(set)) {
        return true;
      }
    }
    return !name.pools().isEmpty();
  }

  /// Whether the name has pools whose check the store does not know.
  public boolean isMissing(NameState name) {
    return !missingTypes(name).isEmpty();
  }

  private List<RecordType> missingTypes(NameState name) {
    if (!mayBeMissing(name) || !state.has(Feature.WORKING_ANSWERS)) {
      return List.of();
    }
    return Stream.concat(
            name.definition().pooled().stream()
                .filter(InheritedSets::lacksCheck)
                .map(PooledSet::type),
            name.pools().types().stream()
                .filter(type -> !name.definition().has(type) && usesPools(name, type)))
        .toList();
  }

  private boolean usesPools(NameState name, RecordType type) {
    return name.contents()
        .find(type)
        .map(set -> !Collections.disjoint(set.answered(), backends(name, type)))
        .orElse(!isByHand(name, type));
  }

  /// The record sets whose checks planners have to try, so that the name can take them.
  public Definition onTrial(NameState name) {
    List<RecordType> types = missingTypes(name);
    if (types.isEmpty()) {
      return Definition.NONE;
    }
    Definition files = ofFiles(name).orElse(Definition.NONE);
    List<PooledSet> sets = new ArrayList<>();
    for (RecordType type : types) {
      files
          .pooled(type)
          .flatMap(model -> unchecked(name, type).map(it -> InheritedSets.checkedLike(it, model)))
          .ifPresent(sets::add);
    }
    return new Definition(sets, List.of()).shared();
  }

  /// What a refresh gives the name; empty if it has to stay as it is.
  public Optional<Definition> next(NameState name) {
    List<RecordType> types = missingTypes(name);
    // A planner of release 0.2.0 keeps its names until a later planner has planned them.
    Optional<Definition> files = types.isEmpty() ? Optional.empty() : ofFiles(name);
    if (files.isEmpty()) {
      return Optional.empty();
    }
    Wanted wanted = name.wanted();
    for (RecordType type : types) {
      Optional<RecordSet> answer = name.contents().find(type);
      Optional<PooledSet> model = files.get().pooled(type);
      Optional<PooledSet> unchecked = unchecked(name, type);
      wanted =
          with(
              wanted,
              unchecked.isPresent()
                  ? fromPools(name, unchecked.get(), answer, model)
                  : answer.flatMap(
                      set -> model.map(it -> InheritedSets.within(set, backends(name, type), it))));
    }
    return Optional.of(wanted.definition()).filter(it -> !it.equals(name.definition()));
  }

  /// Lets an abort or a rollback keep the name's check, if it restores records of release 0.2.0.
  public Edit ofUndo(NameState name, Edit undo) {
    Wanted wanted = undo.wanted();
    for (PooledSet model : name.definition().pooled()) {
      RecordType type = model.type();
      if (!wanted.definition().has(type) && !InheritedSets.lacksCheck(model)) {
        Optional<RecordSet> answer = wanted.contents().find(type);
        wanted =
            with(
                wanted,
                InheritedSets.unchecked(undo.pools(), type, answer)
                    .flatMap(it -> fromPools(name, it, answer, Optional.of(model)))
                    .or(() ->
                        answer
                            .filter(set -> ofEarlierPlanners(name, type).anyMatch(set::equals))
                            .map(set ->
                                InheritedSets.within(set, Set.copyOf(set.answered()), model))));
      }
    }
    return new Edit(wanted, undo.pools(), undo.handEdit());
  }

  /// The stored pools that a name needs beside `definition`, for a later refresh.
  public static Pools poolsBeside(NameState name, Definition definition) {
    return name.pools().only(type -> !definition.has(type));
  }

  /// Whether `next` only puts the record sets of the files in the place of inherited ones with the
  /// same values. That happens when the files take the waiting edit back.
  public static boolean isConfirmedBy(NameState name, Wanted next) {
    if (name.definition().pooled().stream().noneMatch(InheritedSets::isInherited)) {
      return false;
    }
    Predicate<RecordType> isConfirmed =
        type ->
            name.definition()
                .pooled(type)
                .filter(InheritedSets::isInherited)
                .flatMap(live ->
                    next.definition()
                        .pooled(type)
                        .filter(it -> InheritedSets.haveSamePools(live, it)))
                .isPresent();
    return name.wanted().differing(next).stream().allMatch(isConfirmed);
  }

  private Optional<PooledSet> fromPools(
      NameState name, PooledSet unchecked, Optional<RecordSet> answer, Optional<PooledSet> model) {
    return model
        .filter(it -> InheritedSets.haveSamePools(unchecked, it))
        .or(() ->
            model
                .map(it -> InheritedSets.checkedLike(unchecked, it))
                .filter(it -> passes(name, it)))
        // Without a check, a record set that has failed closed would give its default answer.
        .or(() -> answer.map(_ -> unchecked));
  }

  private boolean passes(NameState name, PooledSet set) {
    return set.checks().isEmpty()
        || facts.of(name.owner(), set).values().stream()
            .anyMatch(it -> it.health() == Fact.Health.UP);
  }

  /// Empty for a manual change, which must not get the other values of the pools back.
  private static Optional<PooledSet> unchecked(NameState name, RecordType type) {
    return name.definition()
        .pooled(type)
        .or(() ->
            InheritedSets.unchecked(name.pools(), type, name.contents().find(type))
                .filter(_ -> !isByHand(name, type)));
  }

  private static boolean isByHand(NameState name, RecordType type) {
    return name.provenance() instanceof Provenance.ByHand edit && edit.types().contains(type);
  }

  /// The definition in the newest waiting plan, or else in the mark of a manual change.
  private Optional<Definition> ofFiles(NameState name) {
    if (plans.isEmpty()) {
      plans =
          Optional.of(
              state.plans().sealedNewestFirst().stream()
                  .filter(Plan.Sealed::isOfDefiningPlanner)
                  .toList());
    }
    for (Plan.Sealed plan : plans.get()) {
      if (Fence.passes(plan.generation(), name) && plan.contents().covers(name.owner())) {
        return Optional.of(plan.contents().intent(name.owner()).definition());
      }
    }
    return name.provenance() instanceof Provenance.ByHand edit && !edit.definition().isEmpty()
        ? Optional.of(edit.definition())
        : Optional.empty();
  }

  /// The values that planners have given the name. Only these may be checked, or a caller without
  /// that role could choose the addresses to which planners connect.
  private Set<Rdata> backends(NameState name, RecordType type) {
    Set<Rdata> values = new HashSet<>();
    name.pools().only(type::equals).inOrder().forEach(pool -> values.addAll(pool.values()));
    ofEarlierPlanners(name, type).forEach(set -> values.addAll(set.answered()));
    return values;
  }

  /// The record sets in the history that planners without definitions have written.
  private Stream<RecordSet> ofEarlierPlanners(NameState name, RecordType type) {
    return name.endpoint().map(Endpoint::history).orElse(List.of()).stream()
        .filter(this::isOfEarlierPlanner)
        .flatMap(past -> past.contents().find(type).stream());
  }

  private boolean isOfEarlierPlanner(Live past) {
    return state
        .plans()
        .find(past.change().generation())
        .flatMap(Plan::stated)
        .filter(it -> it.isPlanner() && !it.statesDefinitions() && !it.keepsHandEdits())
        .isPresent();
  }

  /// `wanted` with `set`, unless a CNAME would not stand alone then.
  private static Wanted with(Wanted wanted, Optional<PooledSet> set) {
    return set.flatMap(it ->
            wanted.taking(
                List.of(it.type()),
                new Wanted(wanted.contents(), new Definition(List.of(it), List.of()))))
        .orElse(wanted);
  }
}
