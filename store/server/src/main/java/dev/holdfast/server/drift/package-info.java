/// Drift: the names whose live records differ from what their planners want, and why.
///
/// Planners report the names that they leave as they are. For names that wait for a sealed plan,
/// the node finds the cause itself, by a dry run of the plan. [DriftSurvey] joins both for the API,
/// and [DriftMonitor] runs it for the status and the metrics.
///
/// Invariant: the cost follows the reports, the names at which plans wait and those that are not
/// normal, and not the store. Only the survey of a drain reads whole zones.
package dev.holdfast.server.drift;
