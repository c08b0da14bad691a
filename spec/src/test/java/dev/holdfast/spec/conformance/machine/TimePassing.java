package dev.holdfast.spec.conformance.machine;

import dev.holdfast.guard.GuardOverride;
import dev.holdfast.outside.Claim;
import dev.holdfast.outside.ExternalProvider;
import dev.holdfast.outside.Targets;
import dev.holdfast.protocol.state.State;
import dev.holdfast.spec.conformance.SpecCommand;
import java.util.Optional;
import org.pcollections.TreePMap;

/// Expiry, which is a step in the specification and no command of the state machine. There, the
/// override or claim is given a lifetime that ends at that time.
final class TimePassing {

  private TimePassing() {}

  /// The state after `step`; empty if `step` is a command.
  static Optional<State> after(SpecCommand step, State state) {
    return switch (step.action()) {
      case "OverrideRunsOut" -> Optional.of(runOut(state, InitialState.idOf(step.number(0))));
      case "ClaimExpires" ->
          Optional.of(expire(state, step.name(0), Numbers.generation(step.number(1))));
      default -> Optional.empty();
    };
  }

  private static State runOut(State state, long id) {
    GuardOverride override = state.overrides().get(id);
    return override == null
        ? state
        : with(
            state,
            state.targets(),
            state
                .overrides()
                .plus(
                    id,
                    new GuardOverride(
                        id,
                        override.rules(),
                        override.endpoints(),
                        Numbers.BEGINNING,
                        override.usesLeft(),
                        override.granted(),
                        override.forEnactors(),
                        override.plans())));
  }

  private static State expire(State state, String name, long generation) {
    Optional<ExternalProvider> target = state.targets().find(name);
    Optional<Claim> claim = target.map(found -> found.claims().get(generation));
    return claim
        .map(found -> new Claim(Numbers.BEGINNING, found.by()))
        .map(expired -> state.targets().with(target.orElseThrow().with(generation, expired)))
        .map(targets -> with(state, targets, state.overrides()))
        .orElse(state);
  }

  private static State with(State state, Targets targets, TreePMap<Long, GuardOverride> overrides) {
    return new State(
        state.rules(),
        state.counters(),
        state.zones(),
        state.plans(),
        targets,
        state.backends(),
        state.freezes(),
        overrides,
        state.access(),
        state.requests(),
        state.audit(),
        state.planners(),
        state.drains(),
        state.sources(),
        state.verdicts(),
        state.rejections());
  }
}
