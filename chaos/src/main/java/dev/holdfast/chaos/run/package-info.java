/// Runs a real cluster under faults: `holdfast chaos run`.
///
/// [ChaosRun] enters namespaces of its own where the system allows them, starts three nodes and the
/// clients of [dev.holdfast.chaos.run.client], injects the faults of a schedule, and checks what
/// the clients recorded. The result is a [dev.holdfast.chaos.report.RunReport].
///
/// A soak run repeats that in each [Segment] on one [Testbed], and [Soak] compares the nodes'
/// resources between the segments.
///
/// Invariant: a run passes only if every check was made and had enough operations to look at.
package dev.holdfast.chaos.run;
