package dev.holdfast.replica.status;

import dev.holdfast.contract.RepeatedWork;
import dev.holdfast.replica.Members;
import dev.holdfast.replica.ReplicaConfig;
import dev.holdfast.replica.clock.StoreClock;
import dev.holdfast.replica.ratis.RaftFailures;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs when this node's clock or the store's time is off, and transfers leadership from a node
/// with a wrong clock to one whose clock is right.
public final class ClockWatch implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(ClockWatch.class);

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final String node;
  private final StoreClock clock;
  private final BooleanSupplier leads;
  private final Members members;
  private final Duration electionMax;
  private final ScheduledExecutorService looks;
  private boolean warned;
  private int handOvers;

  public ClockWatch(
      ReplicaConfig config, StoreClock clock, BooleanSupplier leads, Members members) {
    this.node = config.node();
    this.clock = clock;
    this.leads = leads;
    this.members = members;
    this.electionMax = config.timing().electionMax();
    this.looks =
        Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("clock-watch-" + node).factory());
    looks.scheduleWithFixedDelay(
        new RepeatedWork("checking the clock of " + node, this::poll),
        POLL_INTERVAL.toMillis(),
        POLL_INTERVAL.toMillis(),
        TimeUnit.MILLISECONDS);
  }

  private void poll() {
    clock.acceptCorrection();
    warn(clock.warning());
    if (clock.isOff() && leads.getAsBoolean()) {
      handOver(clock.rightMembers());
    }
  }

  private void warn(Optional<String> warning) {
    if (warning.isPresent() && !warned) {
      LOG.warn("Clock of node {}: {}", node, warning.get());
    } else if (warning.isEmpty() && warned) {
      LOG.info("The clock of node {} is right again", node);
    }
    warned = warning.isPresent();
  }

  /// Tries one member after the other, because one that is behind is refused. Waits for the
  /// election, so that there is one attempt at a time.
  private void handOver(List<String> right) {
    if (right.isEmpty()) {
      return;
    }
    String successor = right.get(handOvers++ % right.size());
    try {
      members
          .transfer(Optional.of(successor), electionMax)
          .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
          .join();
      LOG.warn("Node {} transferred leadership to {}, because its clock is off", node, successor);
    } catch (RuntimeException refused) {
      LOG.info(
          "{} did not take over leadership from node {}, whose clock is off: {}",
          successor,
          node,
          RaftFailures.sentence(refused));
    }
  }

  @Override
  public void close() {
    looks.shutdownNow();
  }
}
