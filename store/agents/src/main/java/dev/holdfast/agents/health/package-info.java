/// Health checks: which addresses of a pool are published.
///
/// A [dev.holdfast.agents.health.PooledRecordSet] is a record set whose addresses are chosen from
/// pools. [dev.holdfast.agents.health.HealthChecks] checks the backends at intervals and finds
/// which are down. [dev.holdfast.agents.health.ReportedHealth] reports that to the store and reads
/// what most planners report. The plan files define the pools; the planner publishes the addresses.
///
/// Invariant: a pooled record set is never empty, whatever the checks report.
package dev.holdfast.agents.health;
