package dev.holdfast.replica;

import dev.holdfast.replica.membership.Configuration;
import dev.holdfast.replica.membership.MembershipChange;
import dev.holdfast.replica.membership.Progress;
import dev.holdfast.replica.membership.RemovedNodes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// The members of the cluster and its leader, and how to change both.
public interface Members {

  /// The members as this node knows them.
  Configuration configuration();

  /// The nodes whose removal is committed, as far as this node knows.
  RemovedNodes removed();

  /// How far the other members have come; known at the leader, empty elsewhere.
  List<Progress> progress();

  /// At the leader: makes `change` and returns the new configuration. A change that has been made
  /// before is not made again.
  ///
  /// The future fails with [dev.holdfast.replica.membership.MembershipRefusedException] when a rule
  /// refuses it, with [NotLeaderException] at other nodes, when leadership had to be transferred
  /// first and while another change waits for its commit, and with [OutcomeUnknownException] when
  /// leadership was lost on the way.
  ///
  /// @param expectedVersion makes the change only if the configuration has this version
  CompletableFuture<Configuration> change(MembershipChange change, Optional<Long> expectedVersion);

  /// At the leader: transfers leadership to `successor`, or to the voter with the longest log, and
  /// returns the new leader. Fails as [#change] does.
  CompletableFuture<String> transfer(Optional<String> successor, Duration timeout);
}
