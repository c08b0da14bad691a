/// The gateway from the HTTP port to the node's own gRPC services.
///
/// [dev.holdfast.server.gateway.Gateway] decides who the client of a request is.
/// [dev.holdfast.server.gateway.ApiBridge] then makes calls as that client, through the same
/// interceptors as every other call. [dev.holdfast.server.gateway.JsonApi] offers these calls as
/// JSON. The console and other HTTP APIs build on this package.
///
/// Invariant: no rule about roles or changes is decided here.
package dev.holdfast.server.gateway;
