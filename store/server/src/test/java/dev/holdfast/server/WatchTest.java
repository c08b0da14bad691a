package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static dev.holdfast.server.Planner.set;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.contract.Failure;
import dev.holdfast.replica.Applied;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.RecordSetServiceGrpc;
import dev.holdfast.v1.Selection;
import dev.holdfast.v1.WatchRecordSetsRequest;
import dev.holdfast.v1.WatchRecordSetsResponse;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: a watch sends every later change once, complete and in order, or fails with the reason.
class WatchTest {

  private static final int REMEMBERED = 20;

  @RegisterExtension
  private final OneNode one = new OneNode(file -> file.with("limits.watch_revisions", REMEMBERED));

  @BeforeEach
  void importZone() {
    one.planner().importZone(address("api.example.", "192.0.2.1"));
  }

  private long revision() {
    return one.replica().applied().state().revision();
  }

  private long put(String name, String address) {
    return one.node()
        .recordSets()
        .putRecordSets(
            PutRecordSetsRequest.newBuilder().addRecordSets(set(name, "A", address)).build())
        .getHeader()
        .getRevision();
  }

  private Iterator<WatchRecordSetsResponse> watch(WatchRecordSetsRequest.Builder request) {
    return one.node().recordSets().watchRecordSets(request.build());
  }

  private static List<String> names(WatchRecordSetsResponse message) {
    return message.getEndpointsList().stream().map(LiveEndpoint::getName).toList();
  }

  @Test
  void beginsWithABookmarkAndSendsLaterChanges() {
    var watch = watch(WatchRecordSetsRequest.newBuilder());
    WatchRecordSetsResponse first = watch.next();
    long revision = put("api.example.", "192.0.2.2");

    WatchRecordSetsResponse second = watch.next();

    assertThat(first.getEndpointsList()).isEmpty();
    assertThat(first.getRevision()).isEqualTo(revision - 1);
    assertThat(second.getRevision()).isEqualTo(revision);
    assertThat(second.getEndpointsList())
        .singleElement()
        .satisfies(endpoint -> {
          assertThat(endpoint.getName()).isEqualTo("api.example.");
          assertThat(endpoint.getRecordSets(0).getValuesList()).containsExactly("192.0.2.2");
          assertThat(endpoint.getAuthor()).isEqualTo("tester");
        });
  }

  @Test
  void aResumedWatchSendsEachLaterChangeOnce() {
    long from = put("api.example.", "192.0.2.2");
    List<Long> later = List.of(put("a.example.", "192.0.2.3"), put("b.example.", "192.0.2.4"));

    var watch = watch(WatchRecordSetsRequest.newBuilder().setAfterRevision(from));

    assertThat(watch.next().getRevision()).isEqualTo(from);
    assertThat(List.of(watch.next().getRevision(), watch.next().getRevision())).isEqualTo(later);
  }

  @Test
  void waitsForAFutureRevision() {
    long ahead = revision() + 2;
    var watch = watch(WatchRecordSetsRequest.newBuilder().setAfterRevision(ahead));
    assertThat(watch.next().getRevision()).isEqualTo(ahead);

    put("a.example.", "192.0.2.3");
    put("b.example.", "192.0.2.3");
    put("c.example.", "192.0.2.3");

    WatchRecordSetsResponse received = watch.next();
    assertThat(received.getRevision()).isEqualTo(ahead + 1);
    assertThat(names(received)).containsExactly("c.example.");
  }

  @Test
  void canBeginWithTheCurrentContents() {
    var watch = watch(WatchRecordSetsRequest.newBuilder().setCurrentFirst(true));

    WatchRecordSetsResponse current = watch.next();
    WatchRecordSetsResponse bookmark = watch.next();

    assertThat(current.getCurrent()).isTrue();
    assertThat(names(current)).containsExactly("example.", "api.example.");
    assertThat(bookmark.getCurrent()).isFalse();
    assertThat(bookmark.getEndpointsList()).isEmpty();
    assertThat(bookmark.getRevision()).isEqualTo(current.getRevision()).isEqualTo(revision());
  }

  @Test
  void sendsItsPositionWithoutChanges() {
    var watch =
        watch(
            WatchRecordSetsRequest.newBuilder()
                .setSelection(Selection.newBuilder().addNames("quiet.example.")));
    watch.next();
    long revision = put("api.example.", "192.0.2.2");

    WatchRecordSetsResponse bookmark = watch.next();

    assertThat(bookmark.getEndpointsList()).isEmpty();
    assertThat(bookmark.getRevision()).isEqualTo(revision);
  }

  @Test
  void aDroppedRevisionFailsWithTheOldestOneKept() {
    long from = revision();
    for (int i = 0; i <= REMEMBERED; i++) {
      put("api.example.", "192.0.2." + (i + 10));
    }

    Failure.HistoryGone gone =
        Failures.of(
            Failure.HistoryGone.class,
            () -> watch(WatchRecordSetsRequest.newBuilder().setAfterRevision(from)).next());

    assertThat(gone.oldestRevision()).isEqualTo(from + 2);
    var watch =
        watch(WatchRecordSetsRequest.newBuilder().setAfterRevision(gone.oldestRevision() - 1));
    assertThat(watch.next().getRevision()).isEqualTo(from + 1);
    assertThat(watch.next().getRevision()).isEqualTo(from + 2);
  }

  @Test
  void aSlowWatchEndsWithoutGaps() throws Exception {
    SlowReceiver receiver = new SlowReceiver();
    RecordSetServiceGrpc.newStub(one.node().channel())
        .watchRecordSets(WatchRecordSetsRequest.getDefaultInstance(), receiver);
    receiver.take(1);
    long from = receiver.next().getRevision();
    String padding = "x".repeat(200);
    List<String> text =
        IntStream.range(0, 300).mapToObj(i -> "\"%d%s\"".formatted(i, padding)).toList();
    for (int i = 0; i < 4 * REMEMBERED; i++) {
      one.node()
          .recordSets()
          .putRecordSets(
              PutRecordSetsRequest.newBuilder()
                  .addRecordSets(
                      set("api.example.", "TXT").toBuilder().addAllValues(text).setTtlSeconds(i))
                  .build());
    }

    receiver.take(1_000);

    assertThat(
            Failure.of(
                receiver
                    .ended
                    .handle((done, failure) -> failure)
                    .get(TestTimeouts.WAIT.toSeconds(), TimeUnit.SECONDS)))
        .isInstanceOfSatisfying(
            Failure.HistoryGone.class,
            gone -> {
              List<Long> received = receiver.revisions();
              assertThat(received)
                  .isEqualTo(
                      IntStream.rangeClosed(1, received.size()).mapToObj(i -> from + i).toList());
              assertThat(gone.afterRevision()).isEqualTo(from + received.size());
              assertThat(gone.oldestRevision()).isGreaterThan(from + received.size() + 1);
            });
  }

  /// Receives only as many messages as the test requests.
  private static final class SlowReceiver
      implements ClientResponseObserver<WatchRecordSetsRequest, WatchRecordSetsResponse> {
    final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final BlockingQueue<WatchRecordSetsResponse> messages = new LinkedBlockingQueue<>();
    private final CompletableFuture<ClientCallStreamObserver<?>> call = new CompletableFuture<>();

    void take(int count) {
      call.join().request(count);
    }

    WatchRecordSetsResponse next() throws InterruptedException {
      return messages.poll(TestTimeouts.WAIT.toSeconds(), TimeUnit.SECONDS);
    }

    List<Long> revisions() {
      List<WatchRecordSetsResponse> all = new ArrayList<>();
      messages.drainTo(all);
      return all.stream()
          .filter(message -> message.getEndpointsCount() > 0)
          .map(WatchRecordSetsResponse::getRevision)
          .toList();
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<WatchRecordSetsRequest> stream) {
      stream.disableAutoRequestWithInitial(0);
      call.complete(stream);
    }

    @Override
    public void onNext(WatchRecordSetsResponse message) {
      messages.add(message);
    }

    @Override
    public void onError(Throwable failure) {
      ended.completeExceptionally(failure);
    }

    @Override
    public void onCompleted() {
      ended.complete(null);
    }
  }

  @Test
  void anInstalledSnapshotEndsWatchesThatWouldMissChanges() {
    MemoryReplica ahead = new MemoryReplica("n2");
    var watch = watch(WatchRecordSetsRequest.newBuilder());
    long from = watch.next().getRevision();
    var state = one.replica().applied();
    ahead.install(state);
    for (int i = 0; i < 5; i++) {
      ahead.submit(TestRequests.put("api.example.", "192.0.2." + (i + 20)));
    }
    Applied snapshot = ahead.applied();
    one.replica().install(snapshot);
    put("api.example.", "192.0.2.99");

    Failure.Unavailable ended = Failures.of(Failure.Unavailable.class, watch::next);

    assertThat(ended.message()).contains("resume after it", "after revision " + from);
  }

  @Test
  void splitsALargeChangeIntoMessagesOfOneRevision() {
    PlannedEndpoint[] endpoints =
        IntStream.range(0, 4000)
            .mapToObj(i -> address("host-%d.example.".formatted(i), "192.0.2.1", "192.0.2.2"))
            .toArray(PlannedEndpoint[]::new);
    Planner planner = one.planner();
    long plan = planner.seal(endpoints);
    var watch = watch(WatchRecordSetsRequest.newBuilder());
    watch.next();
    long revision = planner.enactAll(plan).getHeader().getRevision();

    List<WatchRecordSetsResponse> messages = new ArrayList<>();
    do {
      messages.add(watch.next());
    } while (messages.getLast().getMore());

    assertThat(messages).hasSizeGreaterThan(1);
    assertThat(messages).allMatch(message -> message.getRevision() == revision);
    assertThat(messages).allMatch(message -> message.getSerializedSize() < 1 << 20);
    assertThat(messages.stream().flatMap(message -> names(message).stream()).distinct().count())
        .isEqualTo(4000);
  }

  @Test
  void sendsADeletedZoneAsEmptyEndpoints() {
    var watch = watch(WatchRecordSetsRequest.newBuilder());
    watch.next();
    TestRequests.deleteZone(one.node(), "example.");

    List<LiveEndpoint> received = watch.next().getEndpointsList();

    assertThat(received)
        .extracting(LiveEndpoint::getName)
        .containsExactly("example.", "api.example.");
    assertThat(received).allMatch(endpoint -> endpoint.getRecordSetsCount() == 0);
  }

  @Test
  void shutdownEndsWatchesWithTheirRevision() {
    var watch = watch(WatchRecordSetsRequest.newBuilder());
    long revision = watch.next().getRevision();

    one.node().shutDown();

    Failure.Unavailable ended = Failures.of(Failure.Unavailable.class, watch::next);
    assertThat(ended.message()).contains("shut down", "after revision " + revision);
  }
}
