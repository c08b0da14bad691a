package dev.holdfast.chaos.simulation.judge;

import dev.holdfast.backend.Reporter;
import dev.holdfast.chaos.simulation.engine.CoverageGoal;
import dev.holdfast.chaos.simulation.engine.Tally;
import dev.holdfast.drift.Drift;
import dev.holdfast.freeze.Freezes;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Judges the planners of one zone by the log and by what the files and the backends really say. It
/// uses neither the planner's code nor the provenance that the store keeps.
///
/// - In the end every name is in its desired state, or is listed as drift with a reason that is
///   true.
/// - Once a name has been at rest in its desired state, planners do not change it until its desired
///   state changes. So a manual change stays.
public final class AsWantedOrListed implements CommandListener {
  public static final String PROMISE = "as wanted or listed";

  /// In the files, only pools have this TTL, so the judge can distinguish them from plain records.
  public static final int POOL_TTL_SECONDS = 59;

  /// What a person has left of one record type.
  ///
  /// @param desiredStates all that planners may have asked for at that time. The edit may stay only
  ///   while the desired state is one of them
  private record ManualEdit(Optional<RecordSet> left, Set<RecordSets> desiredStates) {}

  private record Undone(RecordType type, Optional<RecordSet> value) {}

  private static final class Name {
    /// Empty while the files lack the name.
    private Optional<RecordSets> desiredState = Optional.empty();

    /// The number of the files that last changed its entry.
    private int changedIn;

    /// Whether it has been at rest in its desired state since its desired state last changed.
    private boolean hasRested;

    /// The desired states since it was last at rest.
    private final Set<RecordSets> desiredStates = new HashSet<>();

    /// The last edit of each type, and earlier ones that a planner's plan may still bring back.
    private final Map<RecordType, List<ManualEdit>> edits = new HashMap<>();

    /// The values that rollbacks keep from it, until a planner changes their record set.
    private final Set<Undone> keptOut = new HashSet<>();

    private boolean isLastWriteManual;

    /// Whether a plan of a planner has ever been live at it.
    private boolean wasPlanned;
  }

  private static final List<RecordType> TYPES = List.of(RecordType.A, RecordType.TXT);

  private final DomainName zone;
  private final boolean isAtomic;
  private final Tally tally;
  private final SortedMap<DomainName, Name> names = new TreeMap<>();

  /// By planner, the number of the newest files that it has taken in.
  private final SortedMap<String, Integer> takenIn = new TreeMap<>();

  private final Set<Undone> undone = new HashSet<>();
  private List<Rdata> out = List.of();
  private long plansOpened;

  /// @param isAtomic whether enactors make a plan live at all its names or at none
  public AsWantedOrListed(
      DomainName zone,
      List<DomainName> owners,
      List<String> planners,
      boolean isAtomic,
      Tally tally) {
    this.zone = zone;
    this.isAtomic = isAtomic;
    this.tally = tally;
    owners.forEach(owner -> names.put(owner, new Name()));
    planners.forEach(planner -> takenIn.put(planner, 0));
  }

  /// The files have changed.
  ///
  /// @param byFiles what each version of the files asks for, in their order
  /// @param changedIn the number of the files that last changed the name's entry
  public void desiredStates(DomainName owner, List<Optional<RecordSets>> byFiles, int changedIn) {
    Name name = names.get(owner);
    name.hasRested &= name.desiredState.equals(byFiles.getLast()) && name.changedIn == changedIn;
    name.desiredState = byFiles.getLast();
    name.changedIn = changedIn;
    byFiles
        .subList(Collections.min(takenIn.values()), byFiles.size())
        .forEach(desiredState -> desiredState.ifPresent(name.desiredStates::add));
  }

  /// These addresses are dead or drained from here on, and no others.
  public void areOut(List<Rdata> addresses) {
    out = addresses;
  }

  private static RecordSets wanted(NameState name) {
    return Answers.unimpaired(name.wanted());
  }

  /// No step of this planner works from older files any more.
  public void tookIn(String planner, int files) {
    takenIn.put(planner, files);
  }

  @Override
  public void carriedOut(State before, Request request, Step step) {
    if (takenIn.containsKey(request.caller())) {
      ofPlanner(request, step);
    }
    names.forEach((owner, name) -> {
      NameState was = before.zones().at(owner);
      NameState is = step.state().zones().at(owner);
      if (!name.hasRested && isAtRest(before, was, name)) {
        name.hasRested = true;
        name.edits.clear();
        name.desiredStates.retainAll(Set.of(wanted(was)));
      }
      if (was.zone().isPresent() && was.generation() != is.generation()) {
        written(name, was, is, before, request.command());
      }
    });
    if (request.command() instanceof Command.RollBack
        && step.reply().outcome().refusals().isEmpty()) {
      names.forEach(
          (owner, name) -> noteKeptOut(name, step.state(), step.state().zones().at(owner)));
    }
  }

  /// In a rollout, a rollback also holds the undone value back from names that it cannot write,
  /// because they do not exist yet or are frozen.
  private void noteKeptOut(Name name, State state, NameState live) {
    if (live.zone().flatMap(Zone::rollOut).filter(RollOut::isRunning).isEmpty()) {
      return;
    }
    for (RecordType type : TYPES) {
      waiting(state, live)
          .map(plan -> new Undone(type, plan.contents().endpoints().get(live.owner()).find(type)))
          .filter(undone::contains)
          .forEach(name.keptOut::add);
    }
  }

  private void ofPlanner(Request request, Step step) {
    boolean isRefused = step.reply().outcome() instanceof Outcome.Refused;
    switch (request.command()) {
      case Command.OpenPlan _, Command.StageRecordSets _, Command.SealPlan _ when isRefused ->
          tally.count(CoverageGoal.PROPOSAL_REFUSED);
      case Command.OpenPlan _ -> plansOpened++;
      case Command _ -> {}
    }
  }

  private boolean isAtRest(State state, NameState live, Name name) {
    return !name.isLastWriteManual
        && name.desiredState.equals(Optional.of(wanted(live)))
        && !hasUnwantedPool(live, name.desiredState.orElseThrow())
        && takenIn.values().stream().allMatch(files -> files >= name.changedIn)
        && waiting(state, live).findAny().isEmpty()
        && state.plans().open().stream()
            .noneMatch(plan -> isOfPlanner(plan) && plan.generation() > live.generation());
  }

  /// A put can give a pool the TTL of plain addresses.
  private static boolean hasUnwantedPool(NameState stored, RecordSets desiredState) {
    return !stored.definition().isEmpty()
        && desiredState.find(RecordType.A).orElseThrow().ttlSeconds() != POOL_TTL_SECONDS;
  }

  private boolean isOfPlanner(Plan plan) {
    return takenIn.containsKey(plan.opened().author());
  }

  /// The sealed plans that can still go live at this name, the newest first.
  private static Stream<Plan.Sealed> waiting(State state, NameState live) {
    return state.plans().sealedNewestFirst().stream()
        .filter(plan -> plan.generation() > live.generation())
        .filter(plan -> plan.contents().covers(live.owner()));
  }

  private void written(Name name, NameState was, NameState is, State before, Command command) {
    // After the abort of a rollout, planners rightly ask for their files again.
    name.hasRested &=
        !(command instanceof Command.AbortRollOut || command instanceof Command.ReportGate);
    name.isLastWriteManual =
        before.plans().find(is.generation()).filter(this::isOfPlanner).isEmpty();
    if (!name.isLastWriteManual) {
      name.wasPlanned = true;
      name.keptOut.removeIf(it -> !wanted(was).find(it.type()).equals(wanted(is).find(it.type())));
    } else if (!name.wasPlanned) {
      // A name that is as the files say needs no plan, so what it had may have been their desired
      // state.
      name.desiredStates.add(wanted(was));
    }
    if (name.isLastWriteManual) {
      for (RecordType type : TYPES) {
        Optional<RecordSet> left = wanted(is).find(type);
        if (command instanceof Command.RollBack && !left.equals(wanted(was).find(type))) {
          Undone value = new Undone(type, wanted(was).find(type));
          undone.add(value);
          name.keptOut.add(value);
        }
        // A rollback also holds back values that have not reached the name yet.
        if (command instanceof Command.RollBack || isChanged(type, was, is)) {
          List<ManualEdit> edits = name.edits.computeIfAbsent(type, _ -> new ArrayList<>());
          if (!canBeOvertaken(before, is)) {
            edits.clear();
          }
          edits.add(new ManualEdit(left, Set.copyOf(name.desiredStates)));
        }
      }
    } else if (name.hasRested && !wanted(was).equals(wanted(is))) {
      throw new BreachException(
          "hand edits stay",
          "plan %d changes %s from %s to %s, although its file entry is the same"
              .formatted(is.generation(), is.owner(), wanted(was), wanted(is)));
    }
  }

  /// To replace a pool by its own addresses is a change too, because it ends the failover.
  private static boolean isChanged(RecordType type, NameState was, NameState is) {
    return !wanted(is).find(type).equals(wanted(was).find(type))
        || (type.equals(RecordType.A) && was.definition().isEmpty() != is.definition().isEmpty());
  }

  /// Whether a planner has drawn a greater generation than that of a person's plan which goes live
  /// only now. The planner's plan repeats the edit that it has seen, and wins.
  private boolean canBeOvertaken(State state, NameState edited) {
    return Stream.<Plan>concat(state.plans().open().stream(), waiting(state, edited))
        .anyMatch(plan -> isOfPlanner(plan) && plan.generation() > edited.generation());
  }

  /// How many plans the planners have opened.
  public long plansOpened() {
    return plansOpened;
  }

  /// Whether open plans fill a limit that a planner needs.
  public boolean cannotOpenPlans(State state) {
    List<String> authors = state.plans().open().stream().map(it -> it.opened().author()).toList();
    return authors.size() >= state.most(Limit.OPEN_PLANS)
        || takenIn.keySet().stream()
            .anyMatch(
                it -> Collections.frequency(authors, it) >= state.most(Limit.OPEN_PLANS_OF_CALLER));
  }

  /// What keeps this state from being an end state; empty if nothing does.
  public Optional<String> objection(State state) {
    for (DomainName owner : names.keySet()) {
      NameState live = state.zones().at(owner);
      if (!followsBackends(state, live)) {
        return Optional.of(
            "%s answers %s while %s are dead or drained".formatted(owner, live.contents(), out));
      }
      for (String planner : takenIn.keySet()) {
        Optional<Drift.Cause> listed = listed(state, planner, owner);
        if (!isExplained(state, live, listed)) {
          return Optional.of(
              "%s has %s and should have %s; waiting plans: %s; %s lists it as: %s"
                  .formatted(
                      owner,
                      wanted(live),
                      names.get(owner).desiredState.map(RecordSets::toString).orElse("no plan"),
                      waiting(state, live).map(Plan.Sealed::generation).toList(),
                      planner,
                      listed.map(Drift.Cause::name).orElse("nothing")));
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<Drift.Cause> listed(State state, String planner, DomainName owner) {
    return Optional.ofNullable(state.planners().byKey().get(new Reporter(planner, planner).key()))
        .map(status -> status.names().get(owner))
        .map(name -> name.drift().cause());
  }

  /// The store itself lists a name at which a plan waits, so the planner answers for what the name
  /// has after that plan.
  private boolean isExplained(State state, NameState live, Optional<Drift.Cause> listed) {
    Name name = names.get(live.owner());
    RecordSets next =
        waiting(state, live)
            .filter(this::isOfPlanner)
            .findFirst()
            .map(plan -> plan.contents().endpoints().get(live.owner()))
            .orElse(wanted(live));
    if (waiting(state, live).findAny().isPresent() && !isHeldBack(state, live)) {
      return false;
    }
    if (name.desiredState.isEmpty()) {
      return listed.isEmpty() && next.equals(wanted(live));
    }
    if (listed.isEmpty()) {
      return next.equals(name.desiredState.get());
    }
    return switch (listed.get()) {
      case CHANGED_BY_HAND -> differsManually(live, next, name);

      // In the end all planners have the same valid files, and results for all backends.
      // The open plans that can fill a limit are cleaned up, or abandoned as idle.
      case NOT_PROPOSED, REMOVAL_LIMITED, NEWER_FILES, HEALTH_UNKNOWN, FILE_ERROR, LOOKUP_FAILED ->
          false;
    };
  }

  /// A waiting plan states the files, although the store will keep the edits beside it.
  private static boolean differsManually(NameState stored, RecordSets next, Name name) {
    RecordSets live = wanted(stored);
    RecordSets desiredState = name.desiredState.orElseThrow();
    List<RecordType> edited =
        TYPES.stream()
            .filter(type ->
                !live.find(type).equals(desiredState.find(type))
                    || hasUnwantedPool(stored, desiredState) && type.equals(RecordType.A))
            .filter(type ->
                name.keptOut.contains(new Undone(type, desiredState.find(type)))
                    || name.edits.getOrDefault(type, List.of()).stream()
                        .anyMatch(edit ->
                            edit.left().equals(live.find(type))
                                && edit.desiredStates().stream()
                                    .anyMatch(it -> it.find(type).equals(desiredState.find(type)))))
            .toList();
    return !edited.isEmpty()
        && TYPES.stream()
            .allMatch(
                type -> edited.contains(type) || next.find(type).equals(desiredState.find(type)));
  }

  /// Whether a pool answers with its good addresses and no others. Each run ends without freezes
  /// and guards, so every name is checked. The simulation of the protections checks what those may
  /// hold up.
  private boolean followsBackends(State state, NameState live) {
    return live.definition().isEmpty()
        || isFrozenOrGuarded(state, live)
        || live.contents()
            .find(RecordType.A)
            .equals(wanted(live).find(RecordType.A).flatMap(set -> set.without(out::contains)));
  }

  /// Whether a freeze, a guard or a rollback keeps enactors from making the newest waiting plan
  /// live here. The mere presence of a guard is no excuse: the store must refuse the write if it is
  /// sent.
  private boolean isHeldBack(State state, NameState live) {
    Plan.Sealed plan = waiting(state, live).findFirst().orElseThrow();
    return Protocol.apply(
            state, Request.of("judge", enactment(state, plan, live.owner())), state.clock())
        .reply()
        .outcome()
        .refusals()
        .stream()
        .anyMatch(it ->
            it instanceof Refusal.Rejected
                ? isUndone(plan.contents().endpoints().get(it.endpoint().orElseThrow()))
                : isFrozenOrGuarded(state, live));
  }

  private boolean isUndone(RecordSets planned) {
    return TYPES.stream().anyMatch(type -> undone.contains(new Undone(type, planned.find(type))));
  }

  /// The write that an enactor owes to this name. An atomic enactor writes all names together at
  /// which the plan is the newest.
  private Command enactment(State state, Plan.Sealed plan, DomainName owner) {

    List<DomainName> owners =
        isAtomic
            ? names.keySet().stream()
                .filter(
                    name -> waiting(state, state.zones().at(name)).limit(1).anyMatch(plan::equals))
                .toList()
            : List.of(owner);
    return new Command.EnactPlan(
        plan.generation(),
        new Command.Scope.Named(owners),
        isAtomic ? Command.Mode.ATOMIC : Command.Mode.INDEPENDENT,
        List.of());
  }

  private boolean isFrozenOrGuarded(State state, NameState live) {
    Freezes freezes = state.freezes();
    return live.zone().isEmpty()
        || hasGuards(live)
        || freezes.store().isPresent()
        || freezes.zones().containsKey(zone)
        || (isAtomic ? names.keySet() : Set.of(live.owner()))
            .stream().anyMatch(freezes.endpoints()::containsKey);
  }

  private static boolean hasGuards(NameState live) {
    return live.zone().filter(it -> !it.settings().guards().equals(GuardSettings.NONE)).isPresent();
  }

  /// Counts the kinds of drift in an end state.
  public void countDrift(State state) {
    for (DomainName owner : names.keySet()) {
      if (waiting(state, state.zones().at(owner)).findAny().isPresent()) {
        tally.count(CoverageGoal.DRIFT_HELD_BACK);
      }
      if (listed(state, takenIn.firstKey(), owner)
          .equals(Optional.of(Drift.Cause.CHANGED_BY_HAND))) {
        tally.count(CoverageGoal.DRIFT_BY_HAND);
      }
    }
  }
}
