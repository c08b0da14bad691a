package dev.holdfast.server.call;

import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/// Runs tasks one after the other on one thread, as long as none of them waits.
///
/// Starting a thread for each of many small tasks would cost more than the tasks. A task that is
/// about to wait calls [#pass], and another thread continues with the remaining tasks.
public final class SerialExecutor implements Executor {

  private static final ThreadLocal<Optional<Turn>> CURRENT_TURN =
      ThreadLocal.withInitial(Optional::empty);

  private final Executor threads;
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

  /// Whether a thread is running the tasks, or has been started to do so.
  private final AtomicBoolean taken = new AtomicBoolean();

  /// @param threads must run each task that it gets on a thread of its own
  public SerialExecutor(Executor threads) {
    this.threads = threads;
  }

  @Override
  public void execute(Runnable task) {
    tasks.add(task);
    begin();
  }

  private void begin() {
    if (!tasks.isEmpty() && taken.compareAndSet(false, true)) {
      threads.execute(new Turn());
    }
  }

  /// Hands the remaining tasks to another thread, because the current task is about to wait. Does
  /// nothing if the calling thread does not belong to a serial executor.
  public static void pass() {
    CURRENT_TURN.get().ifPresent(Turn::end);
  }

  /// Queues `task` behind the tasks of the calling thread's serial executor, so that it sees their
  /// results. If the thread belongs to none, `otherwise` runs the task.
  public static void behind(Runnable task, Executor otherwise) {
    CURRENT_TURN.get().<Executor>map(Turn::executor).orElse(otherwise).execute(task);
  }

  /// One thread's turn at running the tasks.
  private final class Turn implements Runnable {
    private boolean over;

    @Override
    public void run() {
      CURRENT_TURN.set(Optional.of(this));
      try {
        Runnable next = tasks.poll();
        while (next != null) {
          next.run();
          next = over ? null : tasks.poll();
        }
      } finally {
        CURRENT_TURN.remove();
        end();
      }
    }

    private SerialExecutor executor() {
      return SerialExecutor.this;
    }

    private void end() {
      if (!over) {
        over = true;
        taken.set(false);
        begin();
      }
    }
  }
}
