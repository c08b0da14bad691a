/// Translates the reports on backends, and describes health states, pools and the conditions of
/// names.
///
/// The services use this package, and it uses none of them. The invariant of
/// [dev.holdfast.server.translation] applies.
package dev.holdfast.server.translation.health;
