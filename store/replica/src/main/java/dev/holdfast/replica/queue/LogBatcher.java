package dev.holdfast.replica.queue;

import dev.holdfast.contract.RepeatedWork;
import dev.holdfast.replica.apply.EntryOutcomes;
import dev.holdfast.replica.codec.EncodedRequest;
import dev.holdfast.replica.ratis.Proposal;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

/// Puts waiting requests into log entries, on one thread, in order of arrival; those of the fast
/// [Priority] first.
///
/// The cost is in the entries, so requests that arrive while an entry is being appended share the
/// next one. A request that finds none waiting goes alone and at once.
public final class LogBatcher implements AutoCloseable {

  /// Entries that may be on their way at a time.
  private static final int ENTRIES_UNDER_WAY = 8;

  /// Requests in one entry: bounds how long one entry holds up the apply thread.
  private static final int REQUESTS_PER_ENTRY = 512;

  private final Function<Proposal, CompletableFuture<EntryOutcomes>> log;
  private final InstantSource clock;
  private final ProposalQueue waiting = new ProposalQueue();
  private final Semaphore underWay = new Semaphore(ENTRIES_UNDER_WAY);
  private final Thread sender;
  private volatile boolean closed;

  /// @param log puts an entry into the log, as [dev.holdfast.replica.ratis.Proposals#propose] does
  /// @param clock the leader's stamps
  public LogBatcher(
      String node, Function<Proposal, CompletableFuture<EntryOutcomes>> log, InstantSource clock) {
    this.log = log;
    this.clock = clock;
    this.sender = RepeatedWork.start("appending changes at " + node, () -> !closed, this::sendNext);
  }

  /// Takes a submission on its way into the log.
  public void add(PendingRequest submission) {
    waiting.add(submission);
  }

  private void sendNext() throws InterruptedException {
    underWay.acquire();
    List<PendingRequest> batch = waiting.take(REQUESTS_PER_ENTRY, ProposalQueue.MAX_REQUEST_OCTETS);
    if (batch.isEmpty()) {
      underWay.release();
    } else {
      send(batch);
    }
  }

  private void send(List<PendingRequest> batch) {
    List<EncodedRequest> requests = batch.stream().map(PendingRequest::request).toList();
    Proposal proposal = Proposal.of(clock.instant(), requests);
    append(proposal)
        .whenComplete((replies, failure) -> {
          underWay.release();
          waiting.landed(batch);
          if (failure == null) {
            settle(batch, replies);
          } else {
            batch.forEach(it -> it.failed(proposal.mayHaveBeenAppended(), failure));
          }
        });
  }

  private CompletableFuture<EntryOutcomes> append(Proposal proposal) {
    try {
      return log.apply(proposal);
    } catch (RuntimeException | Error failure) {
      return CompletableFuture.failedFuture(failure);
    }
  }

  private static void settle(List<PendingRequest> batch, EntryOutcomes replies) {
    for (int offset = 0; offset < batch.size(); offset++) {
      batch.get(offset).done(replies, offset);
    }
  }

  @Override
  public void close() {
    waiting.close();
    closed = true;
    sender.interrupt();
    try {
      sender.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    waiting.clear();
  }
}
