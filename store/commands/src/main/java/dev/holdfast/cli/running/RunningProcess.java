package dev.holdfast.cli.running;

/// One process that `up` has started.
///
/// @param name such as `node-1` or `agents`
public record RunningProcess(String name, ProcessIdentity identity) {

  public boolean isNode() {
    return name.startsWith("node-");
  }

  public boolean isAlive() {
    return identity.process().isPresent();
  }
}
