/// The test environment of a cluster on one machine: free ports, network namespaces, and other name
/// servers such as BIND, Knot and PowerDNS.
///
/// The commands `chaos`, `incident` and `bench` use them, and so do the tests of most modules. Each
/// name server runs as a child process on a loopback port, and sends nothing to other servers.
package dev.holdfast.lab;
