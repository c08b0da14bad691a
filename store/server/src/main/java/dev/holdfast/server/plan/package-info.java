/// The services for the life of a plan. [PlanService] opens, seals, compares, enacts and rolls back
/// plans, [TargetService] records which plans external providers hold, and [CleanUpService] deletes
/// old plans. The package `planner` has the other calls of planners.
///
/// Invariant: a diff or a preview runs the state machine's own write on a copy of the state, and
/// has no rule of its own.
package dev.holdfast.server.plan;
