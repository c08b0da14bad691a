package dev.holdfast.chaos.incident.side;

import dev.holdfast.agents.outside.Target;
import dev.holdfast.chaos.hold.Gate;
import java.time.Duration;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/// Pauses the update of A's enactor at an external DNS server, and the others until A has arrived
/// there.
final class UpdateHolds {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final Gate late = new Gate();
  private final Gate others = new Gate();
  private final SynchronousQueue<Boolean> overtaken = new SynchronousQueue<>();
  private volatile boolean holding;
  private long updates;
  private long refused;

  void holdLate() {
    late.shut();
    others.shut();
    holding = true;
  }

  void awaitLate() throws InterruptedException, TimeoutException {
    late.awaitArrival("the enactor of the external DNS server", TIMEOUT);
    others.open();
  }

  /// @return whether the server refused the update
  boolean letLateGo(Duration timeout) throws InterruptedException, TimeoutException {
    late.open();
    Boolean result = overtaken.poll(timeout.toMillis(), TimeUnit.MILLISECONDS);
    if (result == null) {
      throw new TimeoutException("The external DNS server did not answer the late update.");
    }
    updates++;
    refused += result ? 1 : 0;
    return result;
  }

  Target.Result update(Actor enactor, Supplier<Target.Result> send) throws InterruptedException {
    if (!holding || enactor != Actor.A) {
      others.pass();
      return send.get();
    }
    late.pass();
    holding = false;
    Target.Result result = send.get();
    overtaken.offer(result.overtaken(), TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    return result;
  }

  long updates() {
    return updates;
  }

  long refused() {
    return refused;
  }

  void letAllGo() {
    late.open();
    others.open();
  }
}
