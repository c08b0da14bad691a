package dev.holdfast.server.refresh;

import dev.holdfast.contract.RepeatedWork;
import dev.holdfast.protocol.sources.RetirementTransitions;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.write.AnswerWriter;
import dev.holdfast.replica.Replica;
import dev.holdfast.replica.ReplicaStatus;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lets the leader retire the names that have left the plan files. It has a thread of its own, so
/// that no failover waits for it.
public final class Retirer implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Retirer.class);
  private static final Duration TICK = Duration.ofMillis(500);
  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMinutes(1);
  private static final Duration OUTCOME_TIMEOUT = Duration.ofSeconds(30);

  /// Many orphans that stay, or a large plan that waits, make a search long. The pause is then this
  /// many times as long as the search.
  private static final int PAUSE_FACTOR = 50;

  private static final Duration MAX_PAUSE = Duration.ofSeconds(10);

  private final Replica replica;
  private final Thread thread;
  private volatile boolean closed;

  public Retirer(String node, Replica replica) {
    this.replica = replica;
    this.thread = RepeatedWork.thread("retiring names at " + node, () -> !closed, this::run);
    thread.start();
  }

  /// Failures are handled here for the same reason as in [Refresher].
  private void run() throws InterruptedException {
    Duration pause = TICK;
    try {
      if (replica.standing().role() == ReplicaStatus.Role.LEADER) {
        long startNanos = System.nanoTime();
        List<Command.Retire> due =
            RetirementTransitions.due(replica.applied().state(), replica.clock().now());
        pause =
            Duration.ofNanos(
                Math.clamp(
                    PAUSE_FACTOR * (System.nanoTime() - startNanos),
                    TICK.toNanos(),
                    MAX_PAUSE.toNanos()));
        for (Command.Retire retire : due) {
          replica
              .submit(Request.of(AnswerWriter.AUTHOR, retire))
              .get(OUTCOME_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        }
      }
    } catch (ExecutionException | TimeoutException | RuntimeException failure) {
      if (!closed && !Refresher.isTransient(failure.getCause())) {
        LOG.error(
            "Names that have left the plan files cannot be retired; the node tries again", failure);
        pause = PAUSE_AFTER_FAILURE;
      }
    }
    Thread.sleep(pause);
  }

  @Override
  public void close() {
    closed = true;
    thread.interrupt();
  }
}
