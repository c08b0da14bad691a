/// The life of a plan: [PlanTransitions] opens and seals it, [Enactment] makes it live, [PlanEdits]
/// finds what it has changed, and [CleanUpTransitions] deletes it.
///
/// This package builds on `write`. Endpoints hold their contents by value, so deleting a plan never
/// changes an answer.
package dev.holdfast.protocol.plans;
