/// The services that planners use besides those of the packages `plan` and `backend`.
///
/// [PlannerService] takes their reports, lists drift, and serves the [DefinitionFeed].
/// [SourceService] follows the versions of plan files, and [RetirementService] handles the names
/// that have left the files.
///
/// Invariant: the state machine decides whether a head moves or a name retires. This package only
/// passes the requests on.
package dev.holdfast.server.planner;
