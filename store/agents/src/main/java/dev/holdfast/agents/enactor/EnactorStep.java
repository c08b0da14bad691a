package dev.holdfast.agents.enactor;

import dev.holdfast.v1.EnactPlanResponse;

/// The steps of an enactor's pass.
public sealed interface EnactorStep {

  /// The generation of the plan that the step concerns.
  long generation();

  /// The enactor has read which endpoints wait for the plan, and has not written any yet.
  record TookPlan(long generation, int endpoints) implements EnactorStep {}

  /// The enactor is about to write a slice.
  ///
  /// @param slice counted from 1
  record BeforeWrite(long generation, int slice, int slices) implements EnactorStep {}

  /// The enactor has received the store's response to a slice.
  record Wrote(long generation, int slice, EnactPlanResponse response) implements EnactorStep {}

  /// The store has deleted the plan, and the enactor skips it. Follows [BeforeWrite] directly if it
  /// was the write that was refused.
  record Overtaken(long generation) implements EnactorStep {}

  /// The enactor has finished writing, and is about to request a cleanup.
  ///
  /// @param generation the newest plan of the pass
  record BeforeCleanUp(long generation) implements EnactorStep {}

  /// The pass has ended.
  record PassDone(long generation) implements EnactorStep {}
}
