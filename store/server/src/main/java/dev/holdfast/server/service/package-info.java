/// The list of a node's gRPC services. [Services] builds them and assigns each method to a lane,
/// and `MethodAccess` has the role that each method requires.
///
/// Each service is one class in the package of its subject, such as `zone`, `plan` or `control`. It
/// reads through the package `read`, and writes through the package `change`. A method fails its
/// call by throwing, and [dev.holdfast.server.call.FailureInterceptor] sends the status.
///
/// Invariants: only the node uses this package; no method waits longer than its caller does.
package dev.holdfast.server.service;
