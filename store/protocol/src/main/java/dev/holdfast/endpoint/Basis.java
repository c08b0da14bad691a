package dev.holdfast.endpoint;

import dev.holdfast.record.Rdata;
import dev.holdfast.wanted.Definition;
import java.util.List;

/// What an answer was selected from.
///
/// @param fence the generation of the last write of what is wanted; 0 if that is the answer's own
/// @param drained the values that only a drain keeps out. They return after it even while no
///   planner checks them
public record Basis(Definition definition, long fence, List<Rdata> drained) {
  /// The basis of static record sets.
  public static final Basis NONE = new Basis(Definition.NONE, 0, List.of());

  public Basis {
    definition = definition.shared();
    drained = List.copyOf(drained);
  }

  public Basis withFence(long generation) {
    return generation == fence ? this : new Basis(definition, generation, drained);
  }
}
