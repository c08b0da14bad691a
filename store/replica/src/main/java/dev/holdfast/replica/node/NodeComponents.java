package dev.holdfast.replica.node;

import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The running parts of a node. Each may need those added before it, so they close in reverse
/// order.
final class NodeComponents implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(NodeComponents.class);

  private final Deque<AutoCloseable> toClose = new ArrayDeque<>();

  <T extends AutoCloseable> T add(T part) {
    toClose.push(part);
    return part;
  }

  @Override
  public void close() {
    while (!toClose.isEmpty()) {
      try {
        toClose.pop().close();
      } catch (Exception e) {
        LOG.warn("A component of the node did not close cleanly", e);
      }
    }
  }
}
