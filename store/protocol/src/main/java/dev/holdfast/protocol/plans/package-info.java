/// The life of a plan: [PlanTransitions] opens and seals it, [Enactment] makes it live,
/// [RollBackTransition] undoes it, and [CleanUpTransitions] deletes it.
///
/// This package builds on `write`. Endpoints hold their contents by value, so deleting a plan never
/// changes an answer.
package dev.holdfast.protocol.plans;
