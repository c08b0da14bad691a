package dev.holdfast.spec.conformance.machine;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.Digest;
import dev.holdfast.spec.conformance.Bounds;
import dev.holdfast.spec.conformance.Flaw;
import dev.holdfast.spec.conformance.Machine;
import dev.holdfast.spec.conformance.MachineState;
import dev.holdfast.spec.conformance.Reaction;
import dev.holdfast.spec.conformance.Reason;
import dev.holdfast.spec.conformance.SpecCommand;
import dev.holdfast.spec.conformance.SpecState;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/// The production state machine, `dev.holdfast.protocol.Protocol`, with its states converted to
/// those of the specification.
public final class JavaMachine implements Machine {

  private static final String CALLER = "comparison";

  private final InitialState setting;
  private final Stack stack;
  private final Map<String, String> endpointsByOwner = new HashMap<>();

  /// The state machine by itself.
  public JavaMachine(Bounds bounds) {
    this(bounds, Protocol::apply);
  }

  /// The state machine with `stack` around it.
  public JavaMachine(Bounds bounds, Stack stack) {
    this.stack = stack;
    this.setting = InitialState.of(bounds);
    for (String endpoint : bounds.endpoints()) {
      endpointsByOwner.put(Numbers.owner(endpoint).toString(), endpoint);
    }
    String elsewhere = SpecState.ELSEWHERE;
    endpointsByOwner.put(Numbers.owner(elsewhere).toString(), elsewhere);
  }

  /// @param seen the specified part of the state
  private record Seen(State state, SpecState seen) implements MachineState {}

  @Override
  public Set<SpecCommand> commands() {
    Set<SpecCommand> commands = RequestBuilder.all(setting.bounds());
    commands.addAll(Operations.all(setting.bounds()));
    return commands;
  }

  @Override
  public MachineState start() {
    return see(setting.start());
  }

  @Override
  public MachineState build(SpecState state) {
    return see(new StateBuilder(state, setting).state());
  }

  @Override
  public boolean needsMorePast(MachineState before, SpecCommand command) {
    if (!command.action().startsWith("RollBack")) {
      return false;
    }
    State state = ((Seen) before).state();
    if (wasRestated(state, Numbers.generation(command.number(1)))) {
      return true;
    }
    return command.action().startsWith("RollBackPlan")
        && state
            .plans()
            .find(Numbers.generation(command.number(0)))
            .filter(plan -> isRepeated(state, plan) || isBroughtBack(state, plan))
            .isPresent();
  }

  private static Stream<Endpoint> endpoints(State state) {
    return state.zones().all().stream().flatMap(zone -> zone.endpoints().values().stream());
  }

  private static boolean wasRestated(State state, long generation) {
    return endpoints(state)
        .flatMap(it -> it.editedIn(generation).stream())
        .anyMatch(it -> it.generation() != generation);
  }

  private static boolean isRepeated(State state, Plan plan) {
    return wasSealed(plan)
        && state.plans().all().stream()
            .anyMatch(it ->
                it.generation() != plan.generation()
                    && wasSealed(it)
                    && it.digest().equals(plan.digest()));
  }

  private static boolean wasSealed(Plan plan) {
    return plan instanceof Plan.Sealed
        || plan instanceof Plan.Cleaned it && it.sealedAt().isPresent();
  }

  private static boolean isBroughtBack(State state, Plan plan) {
    return endpoints(state)
        .filter(it -> it.live().change().isUndo())
        .anyMatch(it ->
            it.history().stream()
                .anyMatch(past ->
                    past.change().generation() == plan.generation()
                        && past.contents().equals(it.live().contents())));
  }

  @Override
  public Reaction apply(MachineState before, SpecCommand command) {
    Seen from = (Seen) before;
    return TimePassing.after(command, from.state())
        .<Reaction>map(later -> new Reaction.Accepted(after(from, later), Set.of()))
        .orElseGet(() -> react(from, new RequestBuilder(from.state(), setting).of(command)));
  }

  @Override
  public Reaction applyTwice(MachineState before, SpecCommand command) {
    Seen from = (Seen) before;
    if (TimePassing.after(command, from.state()).isPresent()) {
      return apply(before, command);
    }
    Request.Key key = new Request.Key("twice", Digest.ofContent(new byte[0]));
    Command said = new RequestBuilder(from.state(), setting).of(command);
    Request request = new Request(Optional.of(key), CALLER, "", said);
    return react(
        from,
        state -> {
          Step once = stack.apply(state, request, now(from));
          Step twice = stack.apply(once.state(), request, now(from));
          if (!twice.reply().repeat() || !twice.reply().outcome().equals(once.reply().outcome())) {
            throw new IllegalStateException(
                "%s the first time, %s the second".formatted(once.reply(), twice.reply()));
          }
          return twice;
        });
  }

  @Override
  public Optional<Reaction> applyFlawed(MachineState before, SpecCommand command, Flaw flaw) {
    Seen from = (Seen) before;
    Command sound = new RequestBuilder(from.state(), setting).of(command);
    return new Flaws(from.state(), setting).work(flaw, sound).map(flawed -> react(from, flawed));
  }

  private Reaction react(Seen from, Command command) {
    return react(from, state -> stack.apply(state, Request.of(CALLER, command), now(from)));
  }

  /// All commands in a state are applied at the time of the next generation.
  private static Instant now(Seen from) {
    return Numbers.drawnAt(from.seen().lastGeneration() + 1);
  }

  private Reaction react(Seen from, Function<State, Step> taken) {
    try {
      Step step = taken.apply(from.state());
      MachineState after = after(from, step.state());
      return switch (step.reply().outcome()) {
        case Outcome.Refused(List<Refusal> refusals) ->
            new Reaction.Refused(after, reasons(refusals));
        case Outcome.PlanEnacted enacted ->
            new Reaction.Accepted(after, reasons(enacted.refused()));
        case Outcome.EnactmentReported reported ->
            new Reaction.Accepted(after, reasons(reported.refused()));
        case Outcome _ -> new Reaction.Accepted(after, Set.of());
      };
    } catch (RuntimeException broken) {
      return new Reaction.Stopped(broken.toString());
    }
  }

  /// Most commands do not change the specified part; then it is not computed again.
  private MachineState after(Seen before, State after) {
    boolean same =
        after.zones() == before.state().zones()
            && after.plans() == before.state().plans()
            && after.targets() == before.state().targets()
            && after.freezes() == before.state().freezes()
            && after.rejections() == before.state().rejections()
            && after.overrides() == before.state().overrides()
            && after.lastOverride() == before.state().lastOverride()
            && after.lastGeneration() == before.state().lastGeneration()
            && after.floor() == before.state().floor();
    return same ? new Seen(after, before.seen()) : see(after);
  }

  private MachineState see(State state) {
    return new Seen(state, new Abstraction(state, setting).seen());
  }

  private Set<Reason> reasons(Collection<Refusal> refusals) {
    if (refusals.isEmpty()) {
      return Set.of();
    }
    Set<Reason> reasons = new HashSet<>();
    for (Refusal refusal : refusals) {
      SortedSet<String> at = new TreeSet<>();
      Optional.ofNullable(endpointsByOwner.get(refusal.subject())).ifPresent(at::add);
      reasons.add(new Reason(refusal.rule(), at));
    }
    return reasons;
  }
}
