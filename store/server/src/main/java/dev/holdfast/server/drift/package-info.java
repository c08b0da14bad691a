/// Drift: the names whose live records differ from what their planners want, and why.
///
/// Planners report the names that they leave as they are. For names that wait for a sealed plan,
/// the node finds the cause itself, by a dry run of the plan. [DriftScan] joins both for the API,
/// and [DriftMonitor] runs it for the status and the metrics.
///
/// Invariant: a scan reads only the ranges of [WaitingNames] that have changed, a limited number of
/// further waiting names and orphans, and the names that are not normal. The scan of a drain reads
/// only the blocks of names that the [AddressIndex] cannot rule out.
package dev.holdfast.server.drift;
