package dev.holdfast.chaos.commits;

import dev.holdfast.agents.health.HealthChecks;
import dev.holdfast.agents.planner.PlannerLoop;
import dev.holdfast.chaos.hold.Gate;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.PlanServiceGrpc;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;

/// The product's planner on a thread of this process, with gates at which its calls can be held.
final class HeldPlanner implements AutoCloseable {

  private static final Duration INTERVAL = Duration.ofMillis(250);

  /// A call gets this deadline after a gate. Its own may have passed, and the store would then
  /// never see the late request.
  private static final Duration AFTER_GATE = Duration.ofSeconds(5);

  private final Gate beforeCall = new Gate();
  private final Gate beforeSeal = new Gate();
  private final Path clone;
  private final HoldfastClient client;
  private final Thread thread;

  /// @param failures receives the error that ends the planner, if there is one
  HeldPlanner(String name, Path clone, CommitRun.Clients clients, Consumer<String> failures) {
    this.clone = clone;
    this.client = clients.connect(name, new Gates());
    this.thread =
        Thread.ofVirtual()
            .name(name)
            .uncaughtExceptionHandler(
                (_, problem) -> failures.accept("%s failed: %s".formatted(name, problem)))
            .start(() -> run(name));
  }

  private void run(String name) {
    HealthChecks checks = new HealthChecks(HealthChecks.INTERVAL, HealthChecks.TIMEOUT);
    try (client;
        PlannerLoop planner =
            new PlannerLoop(
                client,
                name,
                clone.resolve(PlanRepository.PLANS),
                INTERVAL,
                Duration.ZERO,
                checks)) {
      planner.run();
    } catch (InterruptedException _) {
      // The planner is closed.
    }
  }

  String name() {
    return thread.getName();
  }

  Path directory() {
    return clone;
  }

  Gate beforeCall() {
    return beforeCall;
  }

  Gate beforeSeal() {
    return beforeSeal;
  }

  void release() {
    beforeCall.open();
    beforeSeal.open();
  }

  /// Closes the planner, and waits until it has ended.
  void stop() throws InterruptedException {
    close();
    thread.join();
  }

  @Override
  public void close() {
    thread.interrupt();
    release();
  }

  private final class Gates implements ClientInterceptor {
    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(
        MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
      try {
        beforeCall.pass();
        if (method
            .getFullMethodName()
            .equals(PlanServiceGrpc.getSealPlanMethod().getFullMethodName())) {
          beforeSeal.pass();
        }
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
      return next.newCall(
          method, options.getDeadline() == null ? options : options.withDeadlineAfter(AFTER_GATE));
    }
  }
}
