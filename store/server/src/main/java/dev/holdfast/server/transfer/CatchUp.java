package dev.holdfast.server.transfer;

import dev.holdfast.contract.LogLimit;
import dev.holdfast.replica.Applied;
import io.grpc.Deadline;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lets a full transfer wait until this node answers with all changes that another node may have
/// sent. The wait is short, because transfers must go on without a quorum.
public final class CatchUp {

  private static final Logger LOG = LoggerFactory.getLogger(CatchUp.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final Duration PAUSE = Duration.ofMillis(5);

  private final LogLimit lines = LogLimit.perSecond(System::nanoTime);
  private final Supplier<CompletableFuture<Applied>> upToDate;
  private final Supplier<Applied> answering;

  /// @param upToDate the state with everything that was committed before the call
  /// @param answering the state that this node's DNS answers come from
  public CatchUp(Supplier<CompletableFuture<Applied>> upToDate, Supplier<Applied> answering) {
    this.upToDate = upToDate;
    this.answering = answering;
  }

  /// Completes when the node has caught up, or has given up.
  CompletableFuture<Void> begin() {
    return CompletableFuture.runAsync(this::await, Thread::startVirtualThread);
  }

  private void await() {
    Deadline end = Deadline.after(TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
    try {
      long index = upToDate.get().get(TIMEOUT.toNanos(), TimeUnit.NANOSECONDS).index();
      while (answering.get().index() < index) {
        if (end.isExpired()) {
          report("its disk is slow");
          return;
        }
        Thread.sleep(PAUSE);
      }
    } catch (TimeoutException _) {
      report("it did not catch up with a leader in time");
    } catch (ExecutionException failed) {
      report(failed.getCause().getMessage());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void report(String reason) {
    lines.log(leftOut ->
        LOG.info(
            "A full transfer from this node may lack the newest changes: {}{}", reason, leftOut));
  }
}
