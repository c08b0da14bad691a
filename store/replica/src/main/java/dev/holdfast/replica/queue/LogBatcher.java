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

/// Puts waiting requests into log entries, on one thread and in the order that [ProposalQueue]
/// gives.
///
/// An entry costs much more than one more request in it, so the requests that arrive while an entry
/// is being appended share the next entry. A request that arrives at an idle node is sent at once.
public final class LogBatcher implements AutoCloseable {

  /// The most entries that may be proposed and not yet applied.
  private static final int ENTRIES_IN_FLIGHT = 8;

  /// This limits how long one entry occupies the apply thread.
  private static final int REQUESTS_PER_ENTRY = 512;

  private final Function<Proposal, CompletableFuture<EntryOutcomes>> log;
  private final InstantSource clock;
  private final ProposalQueue waiting = new ProposalQueue();
  private final Semaphore inFlight = new Semaphore(ENTRIES_IN_FLIGHT);
  private final Thread sender;
  private volatile boolean closed;

  /// @param log puts an entry into the log, as [dev.holdfast.replica.ratis.Proposals#propose] does
  /// @param clock gives each entry its time stamp
  public LogBatcher(
      String node, Function<Proposal, CompletableFuture<EntryOutcomes>> log, InstantSource clock) {
    this.log = log;
    this.clock = clock;
    this.sender = RepeatedWork.start("appending changes at " + node, () -> !closed, this::sendNext);
  }

  /// Queues `request`. Its future reports the outcome, or the reason why it was not queued.
  public void add(PendingRequest request) {
    waiting.add(request);
  }

  private void sendNext() throws InterruptedException {
    inFlight.acquire();
    List<PendingRequest> batch = waiting.take(REQUESTS_PER_ENTRY, ProposalQueue.MAX_REQUEST_BYTES);
    if (batch.isEmpty()) {
      inFlight.release();
    } else {
      send(batch);
    }
  }

  private void send(List<PendingRequest> batch) {
    List<EncodedRequest> requests = batch.stream().map(PendingRequest::request).toList();
    Proposal proposal = Proposal.of(clock.instant(), requests);
    append(proposal)
        .whenComplete((outcomes, failure) -> {
          inFlight.release();
          waiting.finished(batch);
          if (failure == null) {
            settle(batch, outcomes);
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

  private static void settle(List<PendingRequest> batch, EntryOutcomes outcomes) {
    for (int offset = 0; offset < batch.size(); offset++) {
      batch.get(offset).done(outcomes, offset);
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
