/// Translates the requests and responses of access control, drains, freezes, guards and rollouts.
///
/// The services use this package, and it uses none of them. The invariant of
/// [dev.holdfast.server.translation] applies.
package dev.holdfast.server.translation.control;
