package dev.holdfast.chaos.cluster;

import dev.holdfast.contract.HostAndPort;
import dev.holdfast.lab.FreePorts;

/// The address and the ports of one node.
record NodePorts(String host, int raft, int grpc, int dns, int http) {

  static NodePorts free(String host) {
    return new NodePorts(
        host, FreePorts.next(), FreePorts.next(), FreePorts.next(), FreePorts.next());
  }

  /// The address with one of the ports.
  String at(int port) {
    return HostAndPort.withBrackets(host + ":" + port);
  }
}
