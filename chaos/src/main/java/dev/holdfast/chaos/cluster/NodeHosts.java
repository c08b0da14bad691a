package dev.holdfast.chaos.cluster;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The addresses of a cluster's nodes, and how to start a process there.
public interface NodeHosts {

  NodeHosts LOOPBACK = here(_ -> "127.0.0.1");

  /// Node `a` has an IPv4 address, all others have IPv6 ones.
  NodeHosts BOTH_LOOPBACKS = here(node -> node.equals("a") ? "127.0.0.1" : "::1");

  private static NodeHosts here(UnaryOperator<String> hosts) {
    return new NodeHosts() {
      @Override
      public String host(String node) {
        return hosts.apply(node);
      }

      @Override
      public List<String> at(String node, List<String> command) {
        return command;
      }
    };
  }

  String host(String node);

  /// The command that runs `command` at the node's address, with the process id that is started.
  List<String> at(String node, List<String> command);

  /// These hosts, whose processes get the CPU before this one does. Without the privilege for that,
  /// `nice` prints a line into the node's log, and starts the node with the usual priority.
  default NodeHosts withCpuPriority() {
    NodeHosts usual = this;
    return new NodeHosts() {
      @Override
      public String host(String node) {
        return usual.host(node);
      }

      @Override
      public List<String> at(String node, List<String> command) {
        return Stream.concat(Stream.of("nice", "-n", "-7"), usual.at(node, command).stream())
            .toList();
      }
    };
  }
}
