/// A node: the replica, the gRPC services, the DNS server and the HTTP port, started and closed
/// together.
///
/// [dev.holdfast.server.Node] opens the [dev.holdfast.server.parts], builds the services on them,
/// and opens the ports with `DnsPort` and `ApiPorts`.
///
/// Of the other packages, [dev.holdfast.server.config] reads the configuration,
/// [dev.holdfast.server.call] admits calls, [dev.holdfast.server.service] lists the services that
/// answer them, [dev.holdfast.server.translation] converts between messages and values,
/// [dev.holdfast.server.watch] keeps recent changes for watches, and [dev.holdfast.server.metrics]
/// and [dev.holdfast.server.http] report the node's state. [dev.holdfast.server.memory] returns
/// memory after a load.
///
/// Invariant: a started node answers DNS until it is closed, even without the rest of its cluster;
/// and a node that fails to start leaves no thread, port or file open.
package dev.holdfast.server;
