package dev.holdfast.protocol.controls;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.endpoint.Change;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.core.LiveWriter;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Event;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.protocol.write.NewNames;
import dev.holdfast.protocol.write.OverrideUse;
import dev.holdfast.protocol.write.Undo;
import dev.holdfast.protocol.write.Writer;
import dev.holdfast.record.DomainName;
import dev.holdfast.rollout.Gate;
import dev.holdfast.rollout.GateAnswer;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.zone.Edit;
import dev.holdfast.zone.Zone;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/// SetRollOutPolicy, ReportGate, ApproveStage, AbortRollOut and ResumeRollOut, as in `RollOut.tla`.
/// `StageLimit` has the part of a rollout that happens in a write.
public final class RollOutTransitions {

  /// An alias can be restored only after its target. Each round restores one more link of a chain.
  private static final int RESTORE_ROUNDS = 10;

  private RollOutTransitions() {}

  public static Transition setPolicy(State state, Command.SetRollOutPolicy command, Change change) {
    Optional<Zone> found = state.zones().find(command.zone());
    if (found.isEmpty()) {
      return Transition.refused(state, new Refusal.NoSuchZone(command.zone()));
    }
    Zone zone = found.get();
    Outcome set = new Outcome.RollOutPolicySet(zone.name(), command.policy());
    if (command.policy().equals(zone.settings().rollOutPolicy())) {
      return Transition.of(state, set);
    }
    Optional<RollOut> aborted = zone.rollOut().filter(RollOut::isAborted);
    if (command.policy().isEmpty() && aborted.isPresent()) {
      return Transition.refused(state, new Refusal.NotResumed(zone.name(), aborted.get().id()));
    }
    Optional<RollOut> kept =
        zone.rollOut()
            .filter(it -> command.policy().isPresent() && (it.isRunning() || it.isAborted()))
            .map(it -> it.restarted(change));
    Zone changed = zone.with(zone.settings().withRollOutPolicy(command.policy())).with(kept);
    return Transition.of(state.with(state.zones().with(changed)), set);
  }

  /// Whether enactors should try the zone's gate, because no rollout has used it yet. A trial
  /// decides nothing.
  public static boolean takesTrials(State state, Zone zone) {
    return state.has(Feature.GATE_CHECKS)
        && zone.rollOut().isEmpty()
        && zone.settings()
            .rollOutPolicy()
            .filter(it -> it.gate().kind() != Gate.Kind.APPROVAL)
            .isPresent();
  }

  /// A pass must be about the present step, because the gate has not seen later changes. A failure
  /// need only be about the present stage, or a stream of changes would keep it from counting.
  public static Transition reportGate(State state, Command.ReportGate command, Change change) {
    Optional<Zone> untried =
        state
            .zones()
            .find(command.zone())
            .filter(zone -> command.step() == 0 && takesTrials(state, zone));
    if (untried.isPresent()) {
      Zone tried =
          untried.get().with(untried.get().settings().withGateTrial(Optional.of(command.answer())));
      return Transition.of(state.with(state.zones().with(tried)), new Outcome.GateTried());
    }
    Optional<Zone> found = inPhase(state, command.zone(), RollOut.Phase.RUNNING);
    if (found.isEmpty()) {
      return notIn(state, command.zone(), RollOut.Phase.RUNNING);
    }
    Zone zone = found.get();
    RollOutPolicy policy = zone.settings().rollOutPolicy().orElseThrow();
    GateAnswer answer = command.answer();
    RollOut rollOut = zone.rollOut().orElseThrow().with(answer);
    RollOut.Stage stage = rollOut.stage();
    long oldest = answer.verdict() == GateAnswer.Verdict.PASSED ? stage.step() : stage.opened();
    if (policy.gate().kind() == Gate.Kind.APPROVAL) {
      return Transition.refused(state, new Refusal.NeedsApproval(zone.name()));
    }
    if (command.step() < oldest || command.step() > stage.step()) {
      return Transition.refused(
          state, new Refusal.StaleVerdict(zone.name(), command.step(), stage.step()));
    }
    Instant dueAt = rollOut.dueAt(policy);
    boolean isDue = !answer.askedAt().isBefore(dueAt) && !state.clock().isBefore(dueAt);
    return switch (answer.verdict()) {
      case FAILED ->
          abort(state, zone, rollOut, new Writer.Abort(state.has(Feature.WORKING_ABORTS)), change);
      case PASSED ->
          isDue ? pass(state, zone, rollOut, change) : moved(state, zone, rollOut, false);
      case UNCLEAR -> moved(state, zone, rollOut, false);
    };
  }

  public static Transition approveStage(State state, Command.ApproveStage command, Change change) {
    Optional<Refusal> problem = OverrideUse.problem(state, command.overrides());
    if (problem.isPresent()) {
      return Transition.refused(state, problem.get());
    }
    Optional<Zone> found = inPhase(state, command.zone(), RollOut.Phase.RUNNING);
    if (found.isEmpty()) {
      return notIn(state, command.zone(), RollOut.Phase.RUNNING);
    }
    Zone zone = found.get();
    RollOutPolicy policy = zone.settings().rollOutPolicy().orElseThrow();
    RollOut rollOut = zone.rollOut().orElseThrow();
    if (command.step() != rollOut.stage().step()) {
      return Transition.refused(
          state, new Refusal.StaleVerdict(zone.name(), command.step(), rollOut.stage().step()));
    }
    OverrideUse overrides = OverrideUse.of(state, command.overrides());
    if (policy.gate().kind() != Gate.Kind.APPROVAL
        && !overrides.lift(RollOutPolicy.RULE, zone.name())) {
      return Transition.refused(state, new Refusal.GateDecides(zone.name()));
    }
    Instant dueAt = rollOut.dueAt(policy);
    if (state.clock().isBefore(dueAt) && !overrides.lift(RollOutPolicy.RULE, zone.name())) {
      return Transition.refused(state, new Refusal.StageNotDue(zone.name(), dueAt));
    }
    return pass(overrides.consumed(state), zone, rollOut, change);
  }

  private static Transition pass(State state, Zone zone, RollOut rollOut, Change change) {
    RollOutPolicy policy = zone.settings().rollOutPolicy().orElseThrow();
    if (state.has(Feature.DEFINITIONS)
        && rollOut.stage().changed() == 0
        && hasMore(state, zone, rollOut)) {
      // The gate has judged nothing, and an end would drop the copies that an abort needs.
      return moved(state, zone, rollOut, false);
    }
    return moved(state, zone, rollOut.passed(policy, change), true);
  }

  /// Whether the newest plan of the rollout's source would still change names of the zone.
  private static boolean hasMore(State state, Zone zone, RollOut rollOut) {
    return state.plans().sealedNewestFirst().stream()
        .filter(plan ->
            new RollOut.Source(plan.generation(), plan.origin().files().digest())
                .continues(rollOut.stage().source()))
        .flatMap(plan -> state.plans().effect(plan.generation(), zone.name()).stream())
        .findFirst()
        .filter(effect -> effect.waiting() > 0)
        .isPresent();
  }

  /// An abort can be repeated while some endpoints are not restored, for example after an unfreeze.
  /// An operator may know better than the health checks, so this abort restores dead backends too.
  public static Transition abortRollOut(State state, Command.AbortRollOut command, Change change) {
    Optional<Zone> found = state.zones().find(command.zone());
    Optional<RollOut> rollOut =
        found
            .flatMap(Zone::rollOut)
            .filter(it -> it.id() == command.rollOut())
            .filter(it -> it.isRunning() || it.isAborted() && !it.copies().isEmpty());
    return rollOut.isPresent()
        ? abort(state, found.orElseThrow(), rollOut.get(), new Writer.Abort(false), change)
        : notIn(state, command.zone(), RollOut.Phase.RUNNING);
  }

  /// Restores the copies under a new generation, so that no late enactor can undo that. Each
  /// endpoint is restored by itself: a frozen one must not keep the others wrong.
  private static Transition abort(
      State state, Zone zone, RollOut rollOut, Writer.Abort writer, Change change) {
    State restored = state.drawingGeneration();
    long generation = restored.lastGeneration();
    List<Event> events = new ArrayList<>();
    SortedTable<DomainName, RollOut.Copy> left = rollOut.copies();
    for (int round = 0; round < RESTORE_ROUNDS && !left.isEmpty(); round++) {
      LiveWriter.Result written =
          restore(restored, zone.name(), left, writer, Command.Mode.INDEPENDENT, change);
      if (written.enacted() == 0 && state.has(Feature.DEFINITIONS)) {
        // New names with a common parent give way to a wildcard only together.
        written =
            restore(
                restored,
                zone.name(),
                withoutDead(left, written),
                writer,
                Command.Mode.ATOMIC,
                change);
      }
      State before = restored;
      if (written.enacted() > 0) {
        restored = written.state();
        events.addAll(written.events());
      } else if (state.has(Feature.ABORTED_SUBTREES)) {
        // One refusal fails the attempt with all names, so each subtree gets an attempt of its own.
        for (Map<DomainName, RollOut.Copy> subtree : newSubtrees(before, zone.name(), left)) {
          written = restore(restored, zone.name(), subtree, writer, Command.Mode.ATOMIC, change);
          if (written.enacted() > 0) {
            restored = written.state();
            events.addAll(written.events());
          }
        }
      }
      if (restored == before) {
        break;
      }
      left = notRestored(restored.zones().find(zone.name()).orElseThrow(), left, generation);
    }
    int count = rollOut.copies().size() - left.size();
    Optional<RollOut.End> earlier = rollOut.progress().end();
    RollOut.End end =
        new RollOut.End(
            earlier.map(RollOut.End::by).orElse(change),
            earlier.map(RollOut.End::endpoints).orElse(0) + count,
            count > 0 ? generation : earlier.map(RollOut.End::generation).orElse(0L));
    State after = count > 0 ? restored : state;
    Transition aborted =
        moved(
            after,
            after.zones().find(zone.name()).orElseThrow(),
            rollOut.ended(RollOut.Phase.ABORTED, end).with(left),
            false);
    return new Transition(aborted.state(), aborted.outcome(), events);
  }

  /// The copies of the names that the rollout has added below a wildcard, in groups whose names
  /// hide that wildcard from each other.
  private static Collection<Map<DomainName, RollOut.Copy>> newSubtrees(
      State state, DomainName apex, Map<DomainName, RollOut.Copy> copies) {
    Zone zone = state.zones().find(apex).orElseThrow();
    Predicate<DomainName> isAdded =
        owner -> copies.containsKey(owner) && copies.get(owner).wanted().isEmpty();
    SortedMap<DomainName, Map<DomainName, RollOut.Copy>> byTop = new TreeMap<>();
    copies.keySet().stream()
        .filter(isAdded)
        .forEach(owner ->
            NewNames.wildcard(
                    zone.at(owner), it -> !it.wanted().isEmpty() && !isAdded.test(it.owner()))
                .map(wildcard -> owner.ancestor(wildcard.owner().labelCount()))
                .ifPresent(top ->
                    byTop
                        .computeIfAbsent(top, _ -> new TreeMap<>())
                        .put(owner, copies.get(owner))));
    return byTop.values();
  }

  private static Map<DomainName, RollOut.Copy> withoutDead(
      Map<DomainName, RollOut.Copy> copies, LiveWriter.Result attempt) {
    SortedMap<DomainName, RollOut.Copy> rest = new TreeMap<>(copies);
    attempt.refusals().stream()
        .filter(Refusal.DeadAnswer.class::isInstance)
        .forEach(it -> rest.remove(it.endpoint().orElseThrow().plain()));
    return rest;
  }

  private static LiveWriter.Result restore(
      State state,
      DomainName apex,
      Map<DomainName, RollOut.Copy> copies,
      Writer.Abort writer,
      Command.Mode mode,
      Change change) {
    SequencedMap<DomainName, Edit> earlier = new LinkedHashMap<>();
    copies.forEach((owner, copy) ->
        earlier.put(state.zones().nameIn(apex, owner), new Edit(copy.wanted(), copy.pools())));
    return Undo.restore(state, writer, earlier, mode, OverrideUse.none(), change);
  }

  private static SortedTable<DomainName, RollOut.Copy> notRestored(
      Zone zone, Map<DomainName, RollOut.Copy> copies, long generation) {
    SortedMap<DomainName, RollOut.Copy> left = new TreeMap<>();
    copies.forEach((owner, copy) -> {
      if (zone.generationAt(owner) != generation) {
        left.put(owner, copy);
      }
    });
    return SortedTable.copyOf(left);
  }

  public static Transition resumeRollOut(State state, Command.ResumeRollOut command) {
    return inPhase(state, command.zone(), RollOut.Phase.ABORTED)
        .filter(zone -> zone.rollOut().orElseThrow().id() == command.rollOut())
        .map(zone -> moved(state, zone, zone.rollOut().orElseThrow().resumed(), false))
        .orElseGet(() -> notIn(state, command.zone(), RollOut.Phase.ABORTED));
  }

  private static Optional<Zone> inPhase(State state, DomainName apex, RollOut.Phase phase) {
    return state
        .zones()
        .find(apex)
        .filter(zone -> zone.rollOut().filter(it -> it.phase() == phase).isPresent());
  }

  private static Transition notIn(State state, DomainName apex, RollOut.Phase phase) {
    if (state.zones().find(apex).isEmpty()) {
      return Transition.refused(state, new Refusal.NoSuchZone(apex));
    }
    return Transition.refused(
        state,
        phase == RollOut.Phase.RUNNING
            ? new Refusal.NoRunningRollOut(apex)
            : new Refusal.NoAbortedRollOut(apex));
  }

  private static Transition moved(State state, Zone zone, RollOut next, boolean hasPassed) {
    Optional<RollOut.End> end = next.progress().end();
    return Transition.of(
        state.with(state.zones().with(zone.with(Optional.of(next)))),
        new Outcome.RollOutMoved(
            next.id(),
            next.phase(),
            next.stage().index() + 1,
            hasPassed,
            end.map(RollOut.End::endpoints).orElse(next.copies().size()),
            end.map(RollOut.End::generation).orElse(0L),
            next.isAborted() ? next.copies().size() : 0));
  }
}
