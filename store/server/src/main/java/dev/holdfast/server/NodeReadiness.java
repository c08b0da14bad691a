package dev.holdfast.server;

import dev.holdfast.contract.Plural;
import dev.holdfast.contract.RepeatedWork;
import dev.holdfast.replica.Applied;
import dev.holdfast.replica.ReplicaStatus;
import dev.holdfast.server.config.NodeConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Decides whether the node answers DNS and whether it is ready for reads and changes.
///
/// A node is ready once it has applied everything that was acknowledged. It confirms this with the
/// leader once after its start, and once after each loss of its leader.
///
/// DNS needs less. It is answered from the node's state with or without a leader, until that state
/// is older than `dns.max_age`. Only a node that has just started holds its answers back, because
/// the data on its disk may be outdated. It waits until it has caught up, or until it has had no
/// leader for `dns.start_wait`. If leaders come and go, for example because another node keeps
/// crashing, it waits until its time without a leader adds up to [#START_WAIT_FACTOR] times that
/// setting.
///
/// A node without data, such as one that is about to join, would refuse the queries of all zones.
/// So its wait only begins when it has some.
public final class NodeReadiness {

  private static final int START_WAIT_FACTOR = 4;

  private final Supplier<ReplicaStatus> replicaStatus;
  private final Supplier<CompletableFuture<Applied>> upToDate;
  private final Supplier<Applied> durable;
  private final Duration contactLost;
  private final NodeConfig.Dns dns;
  private final LongSupplier nanos;
  private Optional<CompletableFuture<Applied>> proof = Optional.empty();
  private boolean dnsHasBegun;

  /// When the node last had a leader; before the first one, when it started.
  private long ledNanos;

  private long polledNanos;
  private Duration leaderless = Duration.ZERO;

  private final List<Supplier<List<String>>> others = new ArrayList<>();
  private volatile boolean answersDns;
  private volatile List<String> obstacles = List.of("the node is starting");

  /// @param upToDate completes when the node has applied everything that was acknowledged before
  /// @param durable the state that DNS is answered from
  /// @param nanos the monotonic clock
  NodeReadiness(
      Supplier<ReplicaStatus> replicaStatus,
      Supplier<CompletableFuture<Applied>> upToDate,
      Supplier<Applied> durable,
      NodeConfig config,
      LongSupplier nanos) {
    this(
        replicaStatus,
        upToDate,
        durable,
        config.replication().electionTimeoutMax(),
        config.dns(),
        nanos);
  }

  /// Takes the two settings directly instead of from a configuration.
  public NodeReadiness(
      Supplier<ReplicaStatus> replicaStatus,
      Supplier<CompletableFuture<Applied>> upToDate,
      Supplier<Applied> durable,
      Duration electionTimeoutMax,
      NodeConfig.Dns dns,
      LongSupplier nanos) {
    this.replicaStatus = replicaStatus;
    this.upToDate = upToDate;
    this.durable = durable;
    this.contactLost = electionTimeoutMax.multipliedBy(2);
    this.dns = dns;
    this.nanos = nanos;
    this.ledNanos = nanos.getAsLong();
    this.polledNanos = ledNanos;
  }

  /// Adds a further source of reasons why the node is not ready.
  NodeReadiness withChecks(Supplier<List<String>> more) {
    others.add(more);
    return this;
  }

  /// Updates the result from the node's current state.
  public synchronized void look() {
    ReplicaStatus now = replicaStatus.get();
    List<String> found = new ArrayList<>();
    boolean led = now.leader().isPresent() && now.sinceLeader().compareTo(contactLost) <= 0;
    if (!led) {
      proof = Optional.empty();
      found.add(
          "no leader is known, or there was no contact with it for %d ms"
              .formatted(contactLost.toMillis()));
    } else if (!proven()) {
      found.add(
          Plural.format(
              "the node has not caught up with the leader, %s, which has committed %d log"
                  + " {entry|entries}",
              now.leader().get(), Math.max(0, now.committedIndex() + 1)));
    }
    long at = nanos.getAsLong();
    if (led) {
      ledNanos = at;
    } else {
      leaderless = leaderless.plusNanos(at - polledNanos);
    }
    polledNanos = at;
    answersDns = mayAnswerDns(now, led, found);
    others.forEach(source -> found.addAll(source.get()));
    obstacles = List.copyOf(found);
  }

  private boolean proven() {
    if (proof.isEmpty() || proof.get().isCompletedExceptionally()) {
      proof = Optional.of(upToDate.get());
    }
    CompletableFuture<Applied> attempt = proof.get();
    boolean proven =
        attempt.isDone()
            && !attempt.isCompletedExceptionally()
            && durable.get().index() >= attempt.join().index();
    dnsHasBegun |= proven;
    return proven;
  }

  private boolean mayAnswerDns(ReplicaStatus now, boolean led, List<String> found) {
    if (!dnsHasBegun && durable.get().state().revision() == 0) {
      ledNanos = polledNanos;
      leaderless = Duration.ZERO;
      found.add("DNS waits for the node to catch up, because it has no data to answer from");
      return false;
    }
    if (!dnsHasBegun && (led || !hasWaited())) {
      found.add(
          "DNS waits for the node to catch up before its first answers, until it has had no contact with a leader for %d s (dns.start_wait)"
              .formatted(dns.startWait().toSeconds()));
      return false;
    }
    if (dns.maxAge().filter(age -> now.sinceLeader().compareTo(age) > 0).isPresent()) {
      found.add(
          ("DNS answers SERVFAIL: there was no contact with a leader for %d s, and"
                  + " dns.max_age is %d s")
              .formatted(now.sinceLeader().toSeconds(), dns.maxAge().get().toSeconds()));
      return false;
    }
    dnsHasBegun = true;
    return true;
  }

  private boolean hasWaited() {
    Duration sinceLed = Duration.ofNanos(polledNanos - ledNanos);
    return sinceLed.compareTo(dns.startWait()) >= 0
        || leaderless.compareTo(dns.startWait().multipliedBy(START_WAIT_FACTOR)) >= 0;
  }

  /// Whether DNS may answer from the node's state.
  public boolean answersDns() {
    return answersDns;
  }

  /// The reasons why the node is not ready, for people; empty when it is.
  List<String> obstacles() {
    return Stream.concat(obstacles.stream(), RepeatedWork.failing().stream()).toList();
  }
}
