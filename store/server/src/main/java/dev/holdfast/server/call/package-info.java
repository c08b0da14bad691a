/// The interceptors that every gRPC call passes on its way to a service.
///
/// `Node#interceptors` lists them. From the outside in, a call is traced and counted, and then:
///
/// - [dev.holdfast.server.call.FailureInterceptor] turns an exception into a status.
/// - [dev.holdfast.server.call.CallerInterceptor] identifies the caller.
/// - [dev.holdfast.server.call.CallLogContext] adds the call to the logging context.
/// - [dev.holdfast.server.call.AccessInterceptor] checks the caller's roles.
/// - [dev.holdfast.server.call.RateLimiter] and [dev.holdfast.server.call.CallLimits] refuse calls
///   above their limits.
/// - [dev.holdfast.server.call.Forwarding] passes a change to the leader, if this node does not
///   lead.
///
/// Limits and connections are separate for each [dev.holdfast.server.call.Lane], so that bulk work
/// cannot block repairs.
///
/// Services use [WaitLimit] and [ResponseStream] to keep to the deadline and the speed of their
/// caller, and [Peers] to call other members.
///
/// Invariant: each failed call ends with one of the failures of [dev.holdfast.contract.Failure],
/// without a stack trace.
package dev.holdfast.server.call;
