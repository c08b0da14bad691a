package dev.holdfast.chaos.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.client.HistoryGoneException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.Watch;
import dev.holdfast.contract.Failure;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.RecordSetServiceGrpc;
import dev.holdfast.v1.Selection;
import dev.holdfast.v1.WatchRecordSetsRequest;
import dev.holdfast.v1.WatchRecordSetsResponse;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/// The six guarantees of a watch, checked on three watches that started at different nodes and
/// continued after the leader was killed.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("thorough")
class WatchPromisesIT {

  private static final Duration LONG = Duration.ofSeconds(60);

  private static WatchCluster fixture;

  @BeforeAll
  static void play() throws InterruptedException {
    fixture = WatchCluster.play();
  }

  @AfterAll
  static void close() {
    fixture.close();
  }

  private static List<Long> revisions(List<WatchRecordSetsResponse> events) {
    return events.stream().map(WatchRecordSetsResponse::getRevision).toList();
  }

  /// Resumes a watch after `revision` at this node only.
  private static List<Long> resumed(NodeProcess node, long revision, int count)
      throws InterruptedException {
    try (HoldfastClient client = WatchCluster.clientOfOnly(node);
        Watch<WatchRecordSetsResponse> watch =
            client
                .recordSets()
                .watch(WatchRecordSetsRequest.newBuilder().setAfterRevision(revision).build())) {
      List<WatchRecordSetsResponse> events = new ArrayList<>();
      while (WatchCluster.changes(events).size() < count) {
        events.add(watch.next(LONG).orElseThrow());
      }
      return revisions(WatchCluster.changes(events));
    }
  }

  @Test
  void ordered() {
    assertThat(fixture.streams())
        .allSatisfy(events -> assertThat(revisions(events)).isSorted().isNotEmpty());
  }

  @Test
  void unique() {
    assertThat(fixture.streams())
        .allSatisfy(events -> assertThat(revisions(events)).doesNotHaveDuplicates());
  }

  @Test
  void reliable() {
    assertThat(fixture.streams())
        .allSatisfy(events ->
            assertThat(revisions(events))
                .containsExactlyElementsOf(fixture.acknowledged().keySet()));
  }

  @Test
  void atomic() {
    assertThat(fixture.streams())
        .allSatisfy(events ->
            assertThat(events)
                .allSatisfy(event ->
                    assertThat(event.getEndpointsList())
                        .extracting(LiveEndpoint::getName)
                        .containsExactlyInAnyOrderElementsOf(
                            fixture.acknowledged().get(event.getRevision()))));
  }

  @Test
  void resumableFromAnyRevisionStillKeptAtAnyNode() throws InterruptedException {
    List<Long> all = List.copyOf(fixture.acknowledged().keySet());
    for (NodeProcess node : fixture.cluster().nodes()) {
      for (int back : new int[] {1, 50, WatchCluster.REMEMBERED - 1}) {
        List<Long> later = all.subList(all.size() - back, all.size());
        assertThat(resumed(node, all.get(all.size() - back - 1), back))
            .as("%d back at %s", back, node.id())
            .isEqualTo(later);
      }
    }
  }

  @Test
  void resumingBeforeTheKeptHistoryFailsWithTheOldestRevision() throws InterruptedException {
    long first = fixture.acknowledged().firstKey();
    NodeProcess node = fixture.cluster().nodes().getFirst();

    HistoryGoneException[] gone = new HistoryGoneException[1];
    assertThatExceptionOfType(HistoryGoneException.class)
        .isThrownBy(() -> resumed(node, first, 1))
        .satisfies(it -> gone[0] = it);

    long oldest = gone[0].oldestRevision();
    assertThat(oldest).isGreaterThan(first).isLessThan(fixture.acknowledged().lastKey());
    assertThat(resumed(node, oldest - 1, 1)).containsExactly(oldest);
  }

  @Test
  void bookmarkableWhereNothingHappens() throws InterruptedException {
    for (NodeProcess node : fixture.cluster().nodes()) {
      try (HoldfastClient client = WatchCluster.clientOfOnly(node);
          Watch<WatchRecordSetsResponse> quiet =
              client
                  .recordSets()
                  .watch(
                      WatchRecordSetsRequest.newBuilder()
                          .setSelection(Selection.newBuilder().setUnder("quiet.example."))
                          .build())) {
        WatchRecordSetsResponse bookmark = quiet.next(LONG).orElseThrow();

        assertThat(bookmark.getEndpointsList()).isEmpty();
        assertThat(bookmark.getRevision())
            .as("no earlier than what was acknowledged before the watch began")
            .isGreaterThanOrEqualTo(fixture.acknowledged().lastKey());
      }
    }
  }

  /// Last, because its writes make the nodes drop the earlier changes.
  @Test
  @Order(Integer.MAX_VALUE)
  void aTooSlowWatchEndsWithItsLastRevisionAndNoGap() throws Exception {
    String node = fixture.cluster().nodes().getLast().grpcAddress();
    ManagedChannel channel =
        Grpc.newChannelBuilder(node, InsecureChannelCredentials.create()).build();
    try {
      Slow slow = new Slow();
      RecordSetServiceGrpc.newStub(channel)
          .watchRecordSets(WatchRecordSetsRequest.getDefaultInstance(), slow);
      slow.take(1);
      slow.begun.get(LONG.toSeconds(), TimeUnit.SECONDS);
      List<Long> written = new ArrayList<>();
      for (int i = 0; i < 2 * WatchCluster.REMEMBERED; i++) {
        written.add(fixture.writer().recordSets().put(large(i)).getHeader().getRevision());
      }
      slow.take(10 * WatchCluster.REMEMBERED);

      Throwable ended =
          slow.ended.handle((_, failure) -> failure).get(LONG.toSeconds(), TimeUnit.SECONDS);
      List<Long> received = revisions(WatchCluster.changes(slow.messages));
      assertThat(received).isEqualTo(written.subList(0, received.size()));
      assertThat(Failure.of(ended))
          .isInstanceOfSatisfying(
              Failure.HistoryGone.class,
              gone -> {
                assertThat(gone.afterRevision()).isEqualTo(received.getLast());
                assertThat(gone.oldestRevision()).isGreaterThan(received.getLast() + 1);
              });
    } finally {
      channel.shutdownNow();
    }
  }

  private static PutRecordSetsRequest large(int number) {
    String text = "x".repeat(200);
    return PutRecordSetsRequest.newBuilder()
        .addRecordSets(
            RecordSet.newBuilder()
                .setName("large.watched.example.")
                .setType("TXT")
                .setTtlSeconds(number)
                .addAllValues(
                    IntStream.range(0, 50).mapToObj(i -> "\"%d%s\"".formatted(i, text)).toList()))
        .build();
  }

  /// Receives only as many messages as it requests.
  private static final class Slow
      implements ClientResponseObserver<WatchRecordSetsRequest, WatchRecordSetsResponse> {
    final CompletableFuture<Void> begun = new CompletableFuture<>();
    final CompletableFuture<Void> ended = new CompletableFuture<>();
    final List<WatchRecordSetsResponse> messages = new CopyOnWriteArrayList<>();
    private ClientCallStreamObserver<WatchRecordSetsRequest> call;

    void take(int count) {
      call.request(count);
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<WatchRecordSetsRequest> stream) {
      stream.disableAutoRequestWithInitial(0);
      call = stream;
    }

    @Override
    public void onNext(WatchRecordSetsResponse message) {
      messages.add(message);
      begun.complete(null);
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
}
