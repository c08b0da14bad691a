/// Drift: the names whose live records differ from what their planners want, and why.
///
/// Planners report the names that they leave as they are. For names that wait for a sealed plan,
/// the node finds the cause itself, by a dry run of the plan. [DriftSurvey] joins both for the API,
/// the status and the metrics.
///
/// Invariant: the cost follows the reports and the names at which plans wait, and not the store.
package dev.holdfast.server.drift;
