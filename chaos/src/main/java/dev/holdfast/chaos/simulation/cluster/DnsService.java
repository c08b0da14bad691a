package dev.holdfast.chaos.simulation.cluster;

import dev.holdfast.replica.Applied;
import dev.holdfast.replica.ReplicaStatus;
import dev.holdfast.server.NodeReadiness;
import dev.holdfast.server.config.NodeConfig;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

/// Decides with production code whether a node answers DNS.
final class DnsService {

  private static final long PROOF_MICROS = 3_000_000;
  private static final NodeConfig.Dns CONFIG =
      new NodeConfig.Dns(Optional.empty(), Duration.ofSeconds(10), 1, Optional.empty());

  /// @param index that the node has to apply first
  private record Proof(long index, CompletableFuture<Applied> reached) {}

  private final Member member;
  private final NodeReadiness readiness;
  private Optional<Proof> proof = Optional.empty();

  DnsService(Member member) {
    this.member = member;
    this.readiness =
        new NodeReadiness(
            this::standing,
            this::upToDate,
            () -> new Applied(member.durableIndex(), member.durable()),
            Duration.ofNanos(1000 * Consensus.MAX_ELECTION_MICROS),
            CONFIG,
            member::nanos);
  }

  private ReplicaStatus standing() {
    Consensus consensus = member.consensus();
    OptionalInt leader = consensus.leader();
    return new ReplicaStatus(
        member.name(),
        consensus.leads() ? ReplicaStatus.Role.LEADER : ReplicaStatus.Role.FOLLOWER,
        consensus.term(),
        leader.isPresent() ? Optional.of(Member.name(leader.getAsInt())) : Optional.empty(),
        Duration.ofNanos(1000 * (member.nowMicros() - consensus.ledAtMicros())),
        consensus.committed());
  }

  /// Asks the leader for its committed index.
  private CompletableFuture<Applied> upToDate() {
    CompletableFuture<Applied> reached = new CompletableFuture<>();
    member.readAtLeader(answer -> {
      if (answer instanceof Answer.Seen seen) {
        proof = Optional.of(new Proof(seen.index(), reached));
      } else {
        reached.completeExceptionally(new IllegalStateException("it does not lead"));
      }
    });
    member.after(
        PROOF_MICROS,
        "proof given up",
        () -> reached.completeExceptionally(new IllegalStateException("no answer came")));
    return reached;
  }

  void look() {
    proof
        .filter(it -> member.applied() >= it.index())
        .ifPresent(it -> it.reached().complete(new Applied(it.index(), member.state())));
    readiness.look();
  }

  boolean answers() {
    return readiness.answersDns();
  }
}
