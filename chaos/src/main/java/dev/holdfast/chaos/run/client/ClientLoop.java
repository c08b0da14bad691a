package dev.holdfast.chaos.run.client;

import dev.holdfast.client.HoldfastException;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/// A client that repeats one step on its own thread until it is stopped. It ignores refusals and an
/// unreachable store; any other failure ends it and is reported when it is stopped.
final class ClientLoop {

  interface Step {
    void run() throws InterruptedException;
  }

  private final String name;
  private final FutureTask<Void> task;
  private final Thread thread;
  private volatile boolean stopped;

  private ClientLoop(String name, Step step) {
    this.name = name;
    this.task =
        new FutureTask<>(() -> {
          repeat(step);
          return null;
        });
    this.thread = Thread.ofVirtual().name(name).start(task);
  }

  static ClientLoop start(String name, Step step) {
    return new ClientLoop(name, step);
  }

  private void repeat(Step step) throws InterruptedException {
    while (!stopped) {
      try {
        step.run();
      } catch (HoldfastException _) {
        Thread.sleep(100);
      } catch (InterruptedException _) {
        if (!stopped) {
          throw new IllegalStateException(name + " was interrupted by somebody else");
        }
      }
    }
  }

  /// Ends it after the current step.
  void stop() {
    stopped = true;
  }

  /// Ends it in the middle of a step.
  void interrupt() {
    stopped = true;
    thread.interrupt();
  }

  /// Waits for its end.
  ///
  /// @return the failure that ended it, if any
  Optional<String> await() throws InterruptedException {
    try {
      task.get();
      return Optional.empty();
    } catch (ExecutionException problem) {
      return Optional.of("%s failed: %s".formatted(name, problem.getCause()));
    }
  }
}
