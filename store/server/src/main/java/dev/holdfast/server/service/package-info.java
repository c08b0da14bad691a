/// The gRPC services of the API, one class each, and the code that they share.
///
/// [dev.holdfast.server.service.Changes] submits a change to the log and returns its outcome.
/// [dev.holdfast.server.service.Reads] finds the state that a read is answered from. A method fails
/// its call by throwing, and [dev.holdfast.server.call.FailureInterceptor] sends the status.
///
/// Invariants: a response is made from one immutable state; a request that cannot be read whole
/// changes nothing; no method waits longer than its caller does.
package dev.holdfast.server.service;
