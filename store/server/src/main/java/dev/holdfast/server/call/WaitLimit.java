package dev.holdfast.server.call;

import dev.holdfast.replica.port.Timeouts;
import io.grpc.Deadline;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// How long the current call may still wait: until its caller's deadline, but never longer than the
/// node's own limit.
///
/// @param ofCaller whether the limit is the caller's deadline
public record WaitLimit(Deadline deadline, boolean ofCaller) {

  private static final Duration MAX = Duration.ofSeconds(30);

  /// Marks a timeout of this limit, as opposed to one that the future itself failed with.
  private static final class Late extends TimeoutException {
    private static final long serialVersionUID = 1L;

    Late() {
      super("no answer in time");
    }
  }

  public static WaitLimit ofThisCall() {
    Deadline own = Deadline.after(MAX.toNanos(), TimeUnit.NANOSECONDS);
    return CallDeadline.ofThisCall()
        .filter(caller -> caller.isBefore(own))
        .map(caller -> new WaitLimit(caller, true))
        .orElse(new WaitLimit(own, false));
  }

  public Duration left() {
    return Duration.ofNanos(Math.max(0, deadline.timeRemaining(TimeUnit.NANOSECONDS)));
  }

  /// A copy of `future` that fails with a [TimeoutException] at the limit.
  public <T> CompletableFuture<T> limit(CompletableFuture<T> future) {
    CompletableFuture<T> limited = future.copy();
    Timeouts.unlessDone(limited, left(), () -> limited.completeExceptionally(new Late()));
    return limited;
  }

  /// Waits for `future`.
  ///
  /// @throws TimeoutException if that takes too long, or the node is being shut down
  /// @throws ExecutionException if it fails
  public <T> T await(CompletableFuture<T> future) throws TimeoutException, ExecutionException {
    if (!future.isDone()) {
      SerialExecutor.pass();
    }
    try {
      return limit(future).get();
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof Late late) {
        throw late;
      }
      throw failed;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new TimeoutException("interrupted");
    }
  }
}
