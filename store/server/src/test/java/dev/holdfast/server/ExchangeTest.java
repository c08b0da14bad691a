package dev.holdfast.server;

import static dev.holdfast.server.Planner.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.contract.Failure;
import dev.holdfast.replica.Committed;
import dev.holdfast.replica.NotLeaderException;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.CarriedResult;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.GetRecordSetsResponse;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.PutRecordSetsResponse;
import dev.holdfast.v1.ReadOptions;
import dev.holdfast.v1.RecordSetServiceGrpc;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: a call sent over a shared stream has the same result and the same limits as a single call.
class ExchangeTest {

  private static final int CALLS = 12;
  private static final int SHARE = 6;
  private static final int CALLS_PER_STREAM = 4;

  private static final MethodDescriptor<PutRecordSetsRequest, PutRecordSetsResponse> PUT =
      RecordSetServiceGrpc.getPutRecordSetsMethod();
  private static final MethodDescriptor<GetRecordSetsRequest, GetRecordSetsResponse> GET =
      RecordSetServiceGrpc.getGetRecordSetsMethod();

  @RegisterExtension
  private final OneNode one =
      new OneNode(file ->
          file.with("limits.calls", CALLS)
              .with("limits.streams", 10)
              .with("limits.request_octets", "1536KiB")
              .with("limits.calls_per_connection", CALLS_PER_STREAM));

  private final CompletableFuture<Committed> held = new CompletableFuture<>();

  private static PutRecordSetsRequest put(String name, String address) {
    return PutRecordSetsRequest.newBuilder().addRecordSets(set(name, "A", address)).build();
  }

  private static GetRecordSetsRequest get(String name) {
    return GetRecordSetsRequest.newBuilder().addNames(name).build();
  }

  private ExchangeClient carrier() {
    return new ExchangeClient(one.node().channel());
  }

  private static Failure failure(CompletableFuture<CarriedResult> result) {
    return Failure.of(StatusProto.toStatusRuntimeException(result.join().getStatus()));
  }

  /// Further changes do not complete before [#held] does.
  private AtomicInteger holdChanges() {
    AtomicInteger arrived = new AtomicInteger();
    one.replica()
        .fail(_ -> {
          arrived.incrementAndGet();
          return Optional.of(held);
        });
    return arrived;
  }

  @Test
  void executesCallsInTheNameOfTheStreamsCaller() throws InvalidProtocolBufferException {
    one.planner().importZone();
    ExchangeClient carrier = carrier();

    CarriedResult changed = carrier.call(PUT, put("api.example.", "192.0.2.7")).join();
    CarriedResult read = carrier.call(GET, get("api.example.")).join();

    assertThat(PutRecordSetsResponse.parseFrom(changed.getResponse()).getEnactedCount())
        .isEqualTo(1);
    var live = GetRecordSetsResponse.parseFrom(read.getResponse()).getEndpoints(0);
    assertThat(live.getRecordSets(0).getValuesList()).containsExactly("192.0.2.7");
    assertThat(live.getAuthor()).isEqualTo("tester");
  }

  @Test
  void returnsTheStatusAndDetailsOfASingleCall() {
    one.planner().importZone();
    ExchangeClient carrier = carrier();
    List<PutRecordSetsRequest> wrong =
        List.of(
            put("api.example.", "no address"),
            put("api.elsewhere.", "192.0.2.1"),
            PutRecordSetsRequest.getDefaultInstance());

    for (PutRecordSetsRequest request : wrong) {
      StatusRuntimeException alone =
          Assertions.catchThrowableOfType(
              StatusRuntimeException.class, () -> one.node().recordSets().putRecordSets(request));

      assertThat(
              Failure.of(
                      StatusProto.toStatusRuntimeException(
                          carrier.call(PUT, request).join().getStatus()))
                  .message())
          .isEqualTo(Failure.of(alone).message());
      assertThat(carrier.call(PUT, request).join().getStatus().getCode())
          .isEqualTo(alone.getStatus().getCode().value());
    }
  }

  @Test
  void refusesMalformedMessagesAndUnknownMethods() {
    ExchangeClient carrier = carrier();
    var broken = com.google.protobuf.StringValue.of("\u00ff not a request");
    CompletableFuture<CarriedResult> malformed = carrier.add(GET.getFullMethodName(), broken, 0);
    CompletableFuture<CarriedResult> unknown =
        carrier.add("holdfast.v1.NoService/NoCall", get("api.example."), 0);
    CompletableFuture<CarriedResult> sound =
        carrier.add(GET.getFullMethodName(), get("api.example."), 0);
    carrier.send();

    assertThat(failure(malformed)).isInstanceOf(Failure.InvalidInput.class);
    assertThat(failure(unknown).code()).isEqualTo(io.grpc.Status.Code.UNIMPLEMENTED);
    assertThat(sound.join().hasResponse()).isTrue();
  }

  @Test
  void refusesACallAboveALimitAtOnce() {
    AtomicInteger arrived = holdChanges();
    ExchangeClient carrier = carrier();
    List<CompletableFuture<CarriedResult>> waiting = new ArrayList<>();
    for (int i = 0; i < SHARE; i++) {
      waiting.add(carrier.add(PUT.getFullMethodName(), put("a.example.", "192.0.2.1"), 0));
    }
    CompletableFuture<CarriedResult> more =
        carrier.add(PUT.getFullMethodName(), put("a.example.", "192.0.2.1"), 0);
    carrier.send();

    Failure.OverLimit over = (Failure.OverLimit) failure(more);
    assertThat(over.subject()).isEqualTo("changes under way at this node by tester");
    assertThat(over.figure()).isEqualTo("6, and 1 more");
    assertThat(over.retryAfter()).isPresent();
    await().atMost(Duration.ofMinutes(1)).until(() -> arrived.get() == SHARE);
    assertThat(waiting).noneMatch(CompletableFuture::isDone);

    held.completeExceptionally(new NotLeaderException("enough"));
    waiting.forEach(each -> assertThat(failure(each)).isInstanceOf(Failure.Unavailable.class));
    one.replica().fail(_ -> Optional.empty());
    assertThat(failure(carrier.call(PUT, put("a.example.", "192.0.2.1"))))
        .isInstanceOf(Failure.Refused.class);
  }

  @Test
  void doesNotStartACallWhoseDeadlinePassedWhileItWaited() {
    AtomicInteger arrived = new AtomicInteger();
    CompletableFuture<Void> gate = new CompletableFuture<>();
    one.replica()
        .fail(_ -> {
          arrived.incrementAndGet();
          gate.join();
          return Optional.empty();
        });
    ExchangeClient carrier = carrier();
    carrier.add(PUT.getFullMethodName(), put("a.example.", "192.0.2.1"), 0);
    CompletableFuture<CarriedResult> abandoned =
        carrier.add(PUT.getFullMethodName(), put("b.example.", "192.0.2.2"), 1);
    // The node answers this call at once, after it has queued the two before it.
    CompletableFuture<CarriedResult> last = carrier.add("No/Call", get("a.example."), 0);
    carrier.send();
    last.join();

    await()
        .pollDelay(Duration.ofMillis(5))
        .atMost(Duration.ofMinutes(1))
        .until(() -> arrived.get() == 1);
    gate.complete(null);

    assertThat(abandoned.join().getStatus().getCode())
        .isEqualTo(io.grpc.Status.Code.DEADLINE_EXCEEDED.value());
    assertThat(arrived).hasValue(1);
  }

  @Test
  void aWaitingReadDoesNotBlockLaterCalls() {
    one.planner().importZone();
    ExchangeClient carrier = carrier();
    GetRecordSetsRequest ofTheFuture =
        get("api.example.").toBuilder()
            .setRead(ReadOptions.newBuilder().setMinRevision(1_000_000))
            .build();
    CompletableFuture<CarriedResult> waiting =
        carrier.add(GET.getFullMethodName(), ofTheFuture, 60_000);
    CompletableFuture<CarriedResult> behind =
        carrier.add(GET.getFullMethodName(), get("api.example."), 0);
    carrier.send();

    assertThat(behind.join().hasResponse()).isTrue();
    assertThat(waiting).isNotDone();
  }

  @Test
  void limitsTheCallsInProgressOfAStream() {
    Queue<CompletableFuture<Committed>> underWay = new ConcurrentLinkedQueue<>();
    one.replica()
        .fail(_ -> {
          CompletableFuture<Committed> change = new CompletableFuture<>();
          underWay.add(change);
          return Optional.of(change);
        });
    ExchangeClient carrier = carrier();
    List<CompletableFuture<CarriedResult>> results =
        IntStream.range(0, 3 * CALLS_PER_STREAM)
            .mapToObj(_ -> carrier.call(PUT, put("a.example.", "192.0.2.1")))
            .toList();

    int most = 0;
    for (int answered = 0; answered < results.size(); answered++) {
      int expected = Math.min(CALLS_PER_STREAM, results.size() - answered);
      await().atMost(Duration.ofMinutes(1)).until(() -> underWay.size() >= expected);
      most = Math.max(most, underWay.size());
      underWay.remove().completeExceptionally(new NotLeaderException("enough"));
    }

    assertThat(most).isEqualTo(CALLS_PER_STREAM);
    assertThat(results)
        .allSatisfy(each -> assertThat(failure(each)).isInstanceOf(Failure.Unavailable.class));
  }

  @Test
  void aCallEndsAtItsTimeout() {
    holdChanges();
    ExchangeClient carrier = carrier();
    CompletableFuture<CarriedResult> late =
        carrier.add(PUT.getFullMethodName(), put("a.example.", "192.0.2.1"), 50);
    carrier.send();

    assertThat(failure(late)).isInstanceOf(Failure.OutcomeUnknown.class);
    assertThat(((Failure.OutcomeUnknown) failure(late)).inTime()).isFalse();
  }

  @Test
  void aHalfClosedStreamEndsAfterTheLastAnswer() {
    AtomicInteger arrived = holdChanges();
    ExchangeClient carrier = carrier();
    CompletableFuture<CarriedResult> last = carrier.call(PUT, put("a.example.", "192.0.2.1"));
    await().atMost(Duration.ofMinutes(1)).until(() -> arrived.get() == 1);
    carrier.halfClose();

    held.completeExceptionally(new NotLeaderException("enough"));

    assertThat(last.join().hasStatus()).isTrue();
    carrier.end().join();
  }

  @Test
  void shutdownAnswersCallsInProgressAndEndsTheStream() throws InterruptedException {
    AtomicInteger arrived = holdChanges();
    ExchangeClient carrier = carrier();
    CompletableFuture<CarriedResult> last = carrier.call(PUT, put("a.example.", "192.0.2.1"));
    await().atMost(Duration.ofMinutes(1)).until(() -> arrived.get() == 1);

    Thread closing = Thread.ofVirtual().start(one.node()::shutDown);
    held.completeExceptionally(new NotLeaderException("enough"));

    assertThat(failure(last)).isInstanceOf(Failure.Unavailable.class);
    carrier.end().join();
    closing.join();
  }

  /// Exactly the limit of one stream: further calls would wait at the client.
  @Test
  void aClientSendsConcurrentCallsOverOneStream() {
    AtomicInteger arrived = holdChanges();
    try (HoldfastClient client =
            HoldfastClient.connect(
                List.of(one.config().self().grpc().toString()),
                ClientOptions.DEFAULT
                    .withDeadline(TestTimeouts.WAIT)
                    .withTryTimeout(TestTimeouts.WAIT));
        ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
      PutRecordSetsRequest request = put("a.example.", "192.0.2.1");
      for (int i = 0; i < CALLS_PER_STREAM; i++) {
        callers.submit(() -> client.recordSets().put(request));
      }
      await().atMost(Duration.ofMinutes(1)).until(() -> arrived.get() == CALLS_PER_STREAM);

      assertThat(one.node().get("/metrics").body())
          .contains("holdfast_grpc_open_streams{lane=\"reads\"} 1.0");

      one.replica().fail(_ -> Optional.empty());
      held.completeExceptionally(new NotLeaderException("enough"));
    }
  }
}
