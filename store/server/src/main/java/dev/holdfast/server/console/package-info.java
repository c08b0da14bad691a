/// The web console: its files, sign-in, and the API as JSON over the node's HTTP port.
///
/// The console calls the node's own gRPC services, with the caller's identity and through the same
/// interceptors as every other call. Its forms are read here with the parsers of the commands, and
/// the page then sends the resulting requests to the API.
///
/// Invariant: no rule about roles, limits or changes is decided here.
package dev.holdfast.server.console;
