package dev.holdfast.replica.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Reply;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.traits.Priority;
import dev.holdfast.protocol.traits.Traits;
import dev.holdfast.replica.Committed;
import dev.holdfast.replica.NotLeaderException;
import dev.holdfast.replica.OverloadedException;
import dev.holdfast.replica.Story;
import dev.holdfast.replica.apply.EntryOutcomes;
import dev.holdfast.replica.codec.CodecException;
import dev.holdfast.replica.codec.EncodedRequest;
import dev.holdfast.replica.codec.LogEntry;
import dev.holdfast.replica.ratis.Proposal;
import dev.holdfast.testing.TestTimeouts;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Goal: urgent requests are accepted and go into the next entry, however many bulk requests wait.
class LogBatcherTest {

  /// The number of entries of one chunk that may be in flight.
  private static final int CHUNKS_UNDER_WAY = 2;

  /// The number of entries of any size that may be in flight, and of those with bulk requests.
  private static final int ENTRIES_UNDER_WAY = 8;

  private static final int BULK_ENTRIES_UNDER_WAY = 2;

  private static final Command ROLL_BACK =
      new Command.RollBack(
          new Command.Selection.Endpoints(List.of(Story.endpoint(1))),
          new Command.Destination.Previous(),
          List.of(),
          true);
  private static final Command FREEZE = new Command.Freeze(new Command.Held.WholeStore());
  private static final Command UNFREEZE = new Command.Unfreeze(new Command.Held.WholeStore());
  private static final Command GRANT =
      new Command.GrantOverride(
          List.of("never-empty"), List.of(Story.endpoint(1)), Duration.ofMinutes(1), 1);
  private static final Command REVOKE = new Command.RevokeOverride(1);

  /// A chunk of about 1 MiB, which fills an entry by itself.
  private static final Request CHUNK = Story.request(Story.stage(1, 0, 0, 12_000, 1));

  private static final EncodedRequest ENCODED_CHUNK = EncodedRequest.of(CHUNK);

  private record Sent(List<Request> requests, CompletableFuture<EntryOutcomes> replies) {
    List<Command> first(int count) {
      return requests.stream().limit(count).map(Request::command).toList();
    }

    void applied() {
      Reply reply =
          Protocol.apply(State.EMPTY, Story.request(new Command.OpenPlan()), Instant.EPOCH).reply();
      replies.complete(
          new EntryOutcomes(1, requests.stream().map(request -> reply).toList(), Duration.ZERO));
    }
  }

  private final List<Sent> log = new CopyOnWriteArrayList<>();
  private final LogBatcher batcher = new LogBatcher("n1", this::append, InstantSource.system());

  private CompletableFuture<EntryOutcomes> append(Proposal proposal) {
    CompletableFuture<EntryOutcomes> replies = new CompletableFuture<>();
    try {
      log.add(
          new Sent(
              LogEntry.decode(proposal.getContent().asReadOnlyByteBuffer()).requests(), replies));
    } catch (CodecException unreadable) {
      replies.completeExceptionally(unreadable);
    }
    return replies;
  }

  @AfterEach
  void stop() {
    batcher.close();
  }

  private CompletableFuture<Committed> submit(Command command) {
    return submit(
        EncodedRequest.of(Story.request(command)), Traits.of(command, State.EMPTY).priority());
  }

  private CompletableFuture<Committed> submit(EncodedRequest request, Priority lane) {
    PendingRequest write =
        new PendingRequest(request, lane, Duration.ofMinutes(1), Duration.ofMinutes(1));
    batcher.add(write);
    return write.future();
  }

  /// Submits chunks until the queue is full. No entry is applied meanwhile.
  private List<CompletableFuture<Committed>> saturate() {
    List<CompletableFuture<Committed>> chunks = new ArrayList<>();
    do {
      chunks.add(submit(ENCODED_CHUNK, Traits.of(CHUNK.command(), State.EMPTY).priority()));
    } while (!chunks.getLast().isCompletedExceptionally());
    await().atMost(TestTimeouts.WAIT).until(() -> log.size() == CHUNKS_UNDER_WAY);
    // The queue has room again for those that have gone into the log.
    do {
      chunks.add(submit(ENCODED_CHUNK, Traits.of(CHUNK.command(), State.EMPTY).priority()));
    } while (!chunks.getLast().isCompletedExceptionally());
    return chunks;
  }

  /// The commands sent to the log after the chunks that are in flight.
  private List<Command> sentMeanwhile() {
    return log.stream()
        .skip(CHUNKS_UNDER_WAY)
        .flatMap(sent -> sent.requests().stream())
        .map(Request::command)
        .toList();
  }

  @Test
  void urgentRequestsOvertakeWaitingBulkRequests() {
    List<CompletableFuture<Committed>> chunks = saturate();
    List<Command> urgent = List.of(ROLL_BACK, FREEZE, UNFREEZE, GRANT, REVOKE);

    List<CompletableFuture<Committed>> taken = urgent.stream().map(this::submit).toList();

    await().atMost(TestTimeouts.WAIT).until(() -> sentMeanwhile().size() == urgent.size());
    assertThat(sentMeanwhile()).isEqualTo(urgent);
    log.stream().skip(CHUNKS_UNDER_WAY).forEach(Sent::applied);
    assertThat(taken).allSatisfy(it -> assertThat(it.join()).isNotNull());
    assertThat(chunks.stream().filter(chunk -> !chunk.isDone())).hasSizeGreaterThan(50);
    assertThatThrownBy(chunks.getLast()::join)
        .cause()
        .isInstanceOf(OverloadedException.class)
        .hasMessageMatching(
            "\\d+ bytes of requests wait for the log and at most 67108864 may; try again shortly");
  }

  @Test
  void refreshesAndReportsAreQueuedWhileTheQueuesOfOtherRequestsAreFull() {
    for (int i = 1; i <= ENTRIES_UNDER_WAY; i++) {
      submit(UNFREEZE);
      int entries = i;
      await().atMost(TestTimeouts.WAIT).until(() -> log.size() == entries);
    }
    for (Priority priority : List.of(Priority.FAST, Priority.BULK)) {
      CompletableFuture<Committed> last;
      do {
        last = submit(ENCODED_CHUNK, priority);
      } while (!last.isCompletedExceptionally());
    }

    assertThat(
            List.of(
                new Command.Refresh(List.of()), new Command.ReportBackends("planner", List.of())))
        .map(it -> submit(ENCODED_CHUNK, Traits.of(it, State.EMPTY).priority()))
        .noneMatch(CompletableFuture::isDone);
  }

  @Test
  void theNextEntryBeginsWithUrgentRequests() {
    Command report = new Command.ReportBackends("planner", List.of());
    Command put = Story.put(Story.endpoint(1), 1);
    for (int i = 1; i <= ENTRIES_UNDER_WAY; i++) {
      submit(UNFREEZE);
      int entries = i;
      await().atMost(TestTimeouts.WAIT).until(() -> log.size() == entries);
    }
    List.of(put, FREEZE, put, report, ROLL_BACK).forEach(this::submit);

    log.getFirst().applied();

    await().atMost(TestTimeouts.WAIT).until(() -> log.size() == ENTRIES_UNDER_WAY + 1);
    assertThat(log.getLast().first(5)).containsExactly(FREEZE, ROLL_BACK, report, put, put);
  }

  @Test
  void requestsShareAnEntryWhileTwoEntriesAreInFlight() {
    Command put = Story.put(Story.endpoint(1), 1);
    for (int i = 1; i <= BULK_ENTRIES_UNDER_WAY; i++) {
      submit(put);
      int entries = i;
      await().atMost(TestTimeouts.WAIT).until(() -> log.size() == entries);
    }
    List.of(put, put, put).forEach(this::submit);
    submit(FREEZE);
    await().atMost(TestTimeouts.WAIT).until(() -> log.size() == BULK_ENTRIES_UNDER_WAY + 1);

    log.getFirst().applied();

    await().atMost(TestTimeouts.WAIT).until(() -> log.size() == BULK_ENTRIES_UNDER_WAY + 2);
    assertThat(log.stream().map(sent -> sent.requests().size())).containsExactly(1, 1, 1, 3);
    assertThat(log.get(BULK_ENTRIES_UNDER_WAY).first(1)).containsExactly(FREEZE);
  }

  @Test
  void bulkRequestsContinueAfterAnEntryIsApplied() {
    saturate();

    log.getFirst().applied();

    await().atMost(TestTimeouts.WAIT).until(() -> log.size() == CHUNKS_UNDER_WAY + 1);
    assertThat(log.getLast().requests().equals(List.of(CHUNK))).isTrue();
  }

  @Test
  void theUrgentQueueIsBoundedToo() {
    saturate();
    List<CompletableFuture<Committed>> urgent = new ArrayList<>();
    do {
      urgent.add(submit(ENCODED_CHUNK, Priority.FAST));
    } while (!urgent.getLast().isCompletedExceptionally());

    assertThatThrownBy(urgent.getLast()::join)
        .cause()
        .isInstanceOf(OverloadedException.class)
        .hasMessageContaining("at most 8388608 may");
  }

  @Test
  void requestsOfOnePriorityKeepTheirOrder() {
    saturate();
    List<Command> grants = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      Command grant =
          new Command.GrantOverride(
              List.of("never-empty"), List.of(Story.endpoint(i)), Duration.ofMinutes(1), 1);
      grants.add(grant);
      submit(grant);
    }

    await()
        .atMost(TestTimeouts.WAIT)
        .until(() -> {
          log.stream().skip(CHUNKS_UNDER_WAY).forEach(Sent::applied);
          return sentMeanwhile().size() == grants.size();
        });
    assertThat(sentMeanwhile()).isEqualTo(grants);
  }

  @Test
  void waitingRequestsFailWhenTheNodeStops() {
    List<CompletableFuture<Committed>> chunks = saturate();

    batcher.close();

    assertThatThrownBy(chunks.get(chunks.size() - 2)::join)
        .cause()
        .isInstanceOf(NotLeaderException.class)
        .hasMessage("nothing was done: this node is stopping");
  }

  @Test
  void smallRequestsTakeTurnsWithPartsOfPlans() {
    List<Command> parts = IntStream.range(0, 4).mapToObj(LogBatcherTest::part).toList();
    parts.forEach(this::submit);
    await().atMost(TestTimeouts.WAIT).until(() -> log.size() == CHUNKS_UNDER_WAY);
    submit(put(0));
    await().atMost(TestTimeouts.WAIT).until(() -> log.size() == CHUNKS_UNDER_WAY + 1);

    log.get(0).applied();
    await().atMost(TestTimeouts.WAIT).until(() -> log.size() == CHUNKS_UNDER_WAY + 2);
    submit(put(1));
    await().atMost(TestTimeouts.WAIT).until(() -> log.size() == CHUNKS_UNDER_WAY + 3);
    log.get(1).applied();

    await().atMost(TestTimeouts.WAIT).until(() -> log.size() == CHUNKS_UNDER_WAY + 4);
    assertThat(log.stream().flatMap(sent -> sent.first(2).stream()))
        .containsExactly(parts.get(0), parts.get(1), put(0), parts.get(2), put(1), parts.get(3));
  }

  /// A slice as enactors send it.
  private static Command part(int generation) {
    return new Command.EnactPlan(
        generation + 1,
        new Command.Scope.Named(IntStream.range(0, 1000).mapToObj(Story::endpoint).toList()),
        Command.Mode.INDEPENDENT,
        List.of(),
        Optional.empty());
  }

  @Test
  void aSecondEntryIsNoSmallerThanTheOneInFlight() {
    submit(put(0));
    await().atMost(TestTimeouts.WAIT).until(() -> log.size() == 1);
    submit(put(1));
    await().atMost(TestTimeouts.WAIT).until(() -> log.size() == 2);
    for (int i = 2; i < 6; i++) {
      submit(put(i));
    }
    log.get(0).applied();
    await().atMost(TestTimeouts.WAIT).until(() -> log.size() == 3);
    log.get(1).applied();

    // Four are under way now.
    submit(put(6));
    submit(put(7));
    submit(put(8));
    await().atMost(TestTimeouts.WAIT).during(Duration.ofMillis(200)).until(() -> log.size() == 3);

    submit(put(9));
    await().atMost(TestTimeouts.WAIT).until(() -> log.size() == 4);
    assertThat(log.stream().map(sent -> sent.requests().size())).containsExactly(1, 1, 4, 4);
  }

  private static Command put(int value) {
    return Story.put(Story.endpoint(0), value);
  }
}
