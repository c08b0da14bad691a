/// What planners and the store exchange beside plans: planners report the health of backends and
/// their drift, and read the [EndpointStatus] of their names.
///
/// This package builds on `plans` and `controls`. No report changes an answer.
package dev.holdfast.protocol.reports;
