package dev.holdfast.replica.ratis;

import dev.holdfast.replica.FatalErrorHandler;

/// The thread group of the Raft server. It stops the node when an uncaught exception ends one of
/// its threads.
///
/// Ratis does not restart such a thread. With its exit handler disabled by [ProcessExits], the
/// server would continue without the thread, and would only appear to work.
final class RaftThreads extends ThreadGroup {

  private final FatalErrorHandler halt;
  private volatile boolean ending;

  RaftThreads(String node, FatalErrorHandler halt) {
    super("raft-" + node);
    this.halt = halt;
  }

  void expectEnd() {
    ending = true;
  }

  @Override
  public void uncaughtException(Thread thread, Throwable cause) {
    if (!ending) {
      halt.now("the Raft thread %s died".formatted(thread.getName()), cause);
    }
  }
}
