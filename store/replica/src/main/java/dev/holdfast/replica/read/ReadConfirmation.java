package dev.holdfast.replica.read;

import dev.holdfast.replica.NotLeaderException;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/// One round in which a leader proves that reads may be answered from the log up to an index.
///
/// This replaces Ratis' linearizable reads. Their defect is that `ReadIndexHeartbeats` never
/// confirms the same commit index twice, so a leader that is cut off keeps answering from it.
///
/// The leader reads its term and its commit index, and then asks the voters for the newest term
/// they know. Once a majority, itself included, has answered with that same term, every write
/// acknowledged before the round began is within the index:
///
/// - a write of an earlier term, because the leader had it when it became ready;
/// - a write of its own term, because the leader knew it to be committed before it was
///   acknowledged;
/// - a write of a later term cannot exist: a majority must have stored the later term before its
///   leader was elected, and one of them would have answered with it.
///
/// `Consensus.tla` has this as `ConfirmRead`, and checks it while members change too.
final class ReadConfirmation {

  /// The pause before a voter is asked again that did not answer, or does not know the term yet.
  private static final Duration PAUSE = Duration.ofMillis(20);

  /// The node that wants to prove that it leads.
  interface Claimant {
    String id();

    /// The newest term it knows, at this moment.
    long term();

    /// Whether it believes that it leads, at this moment.
    boolean leads();
  }

  private final Claimant self;
  private final Leadership claim;
  private final Function<String, CompletableFuture<Long>> termOf;
  private final Executor pause;
  private final Set<String> agreeing = new TreeSet<>();
  private final CompletableFuture<Long> confirmed = new CompletableFuture<>();

  private ReadConfirmation(
      Claimant self, Leadership claim, Function<String, CompletableFuture<Long>> termOf) {
    this.self = self;
    this.claim = claim;
    this.termOf = termOf;
    this.pause =
        CompletableFuture.delayedExecutor(PAUSE.toMillis(), TimeUnit.MILLISECONDS, Runnable::run);
  }

  /// Begins a round; completes with the index, or fails with [NotLeaderException].
  ///
  /// @param claim the state of `self` before this call
  /// @param termOf requests a voter's term, beginning now
  static CompletableFuture<Long> begin(
      Claimant self,
      Leadership claim,
      Function<String, CompletableFuture<Long>> termOf,
      Duration timeout) {
    ReadConfirmation round = new ReadConfirmation(self, claim, termOf);
    claim.voters().all().stream().filter(id -> !id.equals(self.id())).forEach(round::ask);
    round.agrees(self.id());
    return round
        .confirmed
        .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
        .exceptionallyCompose(
            failure -> CompletableFuture.failedFuture(round.explained(failure, timeout)));
  }

  private void ask(String voter) {
    termOf
        .apply(voter)
        .whenComplete((term, failure) -> {
          if (failure == null && term == claim.term()) {
            agrees(voter);
          } else if (failure == null && term > claim.term()) {
            lost(
                "%s knows of term %d, and this node led in term %d"
                    .formatted(voter, term, claim.term()));
          } else if (!self.leads()) {
            lost("it is no longer the leader");
          } else if (!confirmed.isDone()) {
            pause.execute(() -> ask(voter));
          }
        });
  }

  private synchronized void agrees(String voter) {
    agreeing.add(voter);
    // This node's own term is read again, like the others': it may have voted meanwhile.
    if (claim.voters().areMajority(agreeing)) {
      if (self.term() == claim.term()) {
        confirmed.complete(claim.committed());
      } else {
        lost("it led in term %d, and knows of term %d now".formatted(claim.term(), self.term()));
      }
    }
  }

  private void lost(String why) {
    confirmed.completeExceptionally(unproven(why));
  }

  static NotLeaderException unproven(String why) {
    return new NotLeaderException("this node could not prove that it leads: " + why);
  }

  private synchronized Throwable explained(Throwable failure, Duration timeout) {
    return switch (failure) {
      case CompletionException wrapped when wrapped.getCause() != null ->
          explained(wrapped.getCause(), timeout);
      case TimeoutException _ ->
          unproven(
              "within %d ms no majority of %s said that term %d is still the newest, only %s"
                  .formatted(timeout.toMillis(), claim.voters().all(), claim.term(), agreeing));
      default -> failure;
    };
  }
}
