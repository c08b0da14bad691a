package dev.holdfast.server.parts;

import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Closes the started parts in reverse order. A part that fails to close does not stop the rest.
public final class Closer implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(Closer.class);

  private final Deque<AutoCloseable> started = new ArrayDeque<>();

  public <C extends AutoCloseable> C add(C closeable) {
    started.push(closeable);
    return closeable;
  }

  @Override
  public void close() {
    while (!started.isEmpty()) {
      AutoCloseable last = started.pop();
      try {
        last.close();
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      } catch (Exception failed) {
        log.warn("{} could not be closed", last, failed);
      }
    }
  }
}
