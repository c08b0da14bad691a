/// The services with which operators limit or steer changes: freezes, guards, overrides, drains,
/// rollouts and access. [ActionPreviews] tries an operator's action on a copy of the state.
///
/// Invariant: a control is a part of the replicated state, so it outlasts a change of the leader.
/// Its rules are in `dev.holdfast.protocol.controls`.
package dev.holdfast.server.control;
