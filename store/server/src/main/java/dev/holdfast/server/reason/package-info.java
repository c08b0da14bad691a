/// Why a name is not in its desired state, as typed values and in words.
///
/// [Reasons] reads the [Reason]s from a state, and [ReasonText] words them. Drift, explanations,
/// effects and the overview filter these lists.
///
/// The state of a head in `source list` is a rule of the store, because it also decides when names
/// are retired: see [dev.holdfast.protocol.sources.HeadLiveness]. [Reasons] reads the same names as
/// rolled back, and [Reason#holdsHead] selects the reasons that explain that state.
///
/// Invariant: this package has no rule of the store. It reads what the state has, and asks
/// [dev.holdfast.protocol.plans.PlanPreview] what a write would do.
package dev.holdfast.server.reason;
