/// Health checks and lookups: the facts from which the store selects answers.
///
/// [dev.holdfast.agents.health.HealthChecks] checks backends and resolves targets at intervals.
/// [dev.holdfast.agents.health.ReportedHealth] reports the results to the store, which counts the
/// votes of all planners.
///
/// Invariant: a fault of the planner itself, such as a lack of sockets or of IPv6, is no vote.
/// [dev.holdfast.agents.health.Reachability] decides whose fault a missing route is.
package dev.holdfast.agents.health;
