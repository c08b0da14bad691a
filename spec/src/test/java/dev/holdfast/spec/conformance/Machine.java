package dev.holdfast.spec.conformance;

import java.util.Optional;
import java.util.Set;

/// A state machine that is compared with the specification. Implementations are pure and
/// thread-safe.
public interface Machine {

  /// All commands within the bounds, listed independently of the specification.
  Set<SpecCommand> commands();

  /// The specification's initial state, reached by commands.
  MachineState start();

  /// A state built directly from `state`: the inverse of [MachineState#seen].
  MachineState build(SpecState state);

  /// Whether this rollback depends on more of the past than `Store.tla` keeps. That is so for a
  /// plan that has the same contents as another one, or whose contents an undo has brought back;
  /// `Undo.tla` has both. It is also so for a destination whose contents were restated later.
  boolean needsMorePast(MachineState before, SpecCommand command);

  /// The result of `command`.
  Reaction apply(MachineState before, SpecCommand command);

  /// The result of `command` when its request arrives twice under one id.
  Reaction applyTwice(MachineState before, SpecCommand command);

  /// The result of `command` with `flaw`; empty if the flaw is not possible in this state.
  Optional<Reaction> applyFlawed(MachineState before, SpecCommand command, Flaw flaw);
}
