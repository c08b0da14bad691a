/// Calls that share one stream: the calls in a frame are passed to the services one by one, and
/// their results return in frames.
///
/// A multiplexed call passes the same interceptors and reaches the same service as any other;
/// [dev.holdfast.server.exchange.MultiplexedStream] only replaces the connection.
///
/// Invariant: each accepted call gets one result, unless its stream has ended; and a stream holds
/// no more calls and results than a connection may.
package dev.holdfast.server.exchange;
