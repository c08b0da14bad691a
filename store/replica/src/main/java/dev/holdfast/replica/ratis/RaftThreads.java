package dev.holdfast.replica.ratis;

import dev.holdfast.replica.FatalErrorHandler;

/// The threads of the Raft server. If an uncaught exception ends one of them, the server would
/// continue without it and only look alive; this stops the node instead.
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
