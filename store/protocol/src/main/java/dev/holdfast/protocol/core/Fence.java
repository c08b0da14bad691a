package dev.holdfast.protocol.core;

import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.zone.NameState;

/// The fence: only a newer generation may replace the live one. This is `PassesFence` in
/// `Holdfast.tla`.
///
/// An enactor may be delayed for any time. Suppose that it arrives with plan 7 after plan 9 has
/// gone live. The write compares 7 with 9 in the step that would change the name, and refuses.
public final class Fence {

  private Fence() {}

  /// `generation > fence[name]`. A name that has never been written has the floor of its zone as
  /// its fence. The floor keeps old plans out of a zone that was deleted and created again.
  public static boolean passes(long generation, NameState name) {
    return generation > name.generation();
  }

  /// A second enactor of the same plan has nothing to do, and is not refused.
  public static boolean isAlreadyLive(long generation, NameState name) {
    return name.endpoint().isPresent() && name.endpoint().get().live().fence() == generation;
  }

  /// The refusal of a generation that neither passes nor is already live.
  public static Refusal refusal(long generation, NameState name) {
    return new Refusal.StaleGeneration(name.owner(), name.generation(), generation);
  }
}
