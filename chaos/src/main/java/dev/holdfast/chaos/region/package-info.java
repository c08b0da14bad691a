/// Loads a cluster with a region such as that of the outage of 2025: endpoints with pools of
/// backends, planners and enactors, deployments, single changes and DNS clients.
///
/// A [RegionLoad] makes the changes and measures them. [RegionBenchmark] runs it on a cluster with
/// access control, whose planners and enactors are processes: `holdfast bench region`.
///
/// Invariant: addresses tell their position in the order of an endpoint's versions, so each answer
/// can be checked without help from the store.
package dev.holdfast.chaos.region;
