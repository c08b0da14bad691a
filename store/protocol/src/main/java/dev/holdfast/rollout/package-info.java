/// Staged roll-outs: the policy of a zone, and the state of its latest roll-out. The commands that
/// change them are in the package `protocol`, and `spec/tla` has the model, `RollOut.tla`.
///
/// Invariant: between two passes of the gate, plans change at most one stage's endpoints, and the
/// roll-out has a copy of what each of them held before.
package dev.holdfast.rollout;
