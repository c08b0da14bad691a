/// Translates the requests and responses about a whole cluster: members, the audit log and traffic.
///
/// The services use this package, and it uses none of them. The invariant of
/// [dev.holdfast.server.translation] applies.
package dev.holdfast.server.translation.cluster;
