/// Staged rollouts: the policy of a zone, and the state of its latest rollout. The commands that
/// change them are in the package `protocol`, and `spec/tla` has the model, `RollOut.tla`.
///
/// Invariant: between two passes of the gate, plans change at most one stage's endpoints, and the
/// rollout has a copy of what each of them held before.
package dev.holdfast.rollout;
