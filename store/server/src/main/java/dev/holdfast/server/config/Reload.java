package dev.holdfast.server.config;

import java.util.List;

/// The result of reading a running node's configuration again.
public sealed interface Reload {

  /// @param config the configuration of the node's start, with the new values of the keys that need
  ///   no restart
  /// @param changed the keys that differ from the last accepted reload, and need no restart
  /// @param needRestart the other keys whose values differ from those of the start
  record Accepted(NodeConfig config, List<String> changed, List<String> needRestart)
      implements Reload {}

  /// @param errors one on each line, with its file, line and cause
  record Refused(String errors) implements Reload {}
}
