/// Translates the requests and responses of plans, their sources and targets, retirement and drift.
///
/// The services use this package, and it uses none of them. The invariant of
/// [dev.holdfast.server.translation] applies.
package dev.holdfast.server.translation.plan;
