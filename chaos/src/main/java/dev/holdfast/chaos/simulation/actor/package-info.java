/// Planners, enactors, writers and operators of a simulation. Each is a program with blocking calls
/// that runs step by step; the enactor's pass and the planner are production code.
///
/// A [Process] may be paused at any step, delayed or killed.
///
/// Invariant: its next action depends only on its own random numbers, the responses it received,
/// and the plan files and backends in [PlanSources].
package dev.holdfast.chaos.simulation.actor;
