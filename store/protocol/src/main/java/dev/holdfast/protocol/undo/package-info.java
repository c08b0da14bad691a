/// Rollbacks: [EarlierValues] finds what to restore, [Rejecting] finds the values that no plan may
/// bring afterwards, and [RollBackTransition] writes both in one step.
///
/// This package builds on `plans`, `controls` and the `Undo` of `write`, which aborts use too. A
/// value that is rolled back reaches no name until a person lets it.
package dev.holdfast.protocol.undo;
