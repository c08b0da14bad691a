/// The web console: its files, sign-in and forms.
///
/// The console calls the node's own gRPC services, with the caller's identity, through
/// [dev.holdfast.server.gateway]. Its forms are read here with the parsers of the commands, and the
/// page then sends the resulting requests to the API.
///
/// Invariant: no rule about roles, limits or changes is decided here.
package dev.holdfast.server.console;
