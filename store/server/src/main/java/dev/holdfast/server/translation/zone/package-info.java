/// Translates the requests and responses of zones, direct writes and signing.
///
/// The services use this package, and it uses none of them. The invariant of
/// [dev.holdfast.server.translation] applies.
package dev.holdfast.server.translation.zone;
