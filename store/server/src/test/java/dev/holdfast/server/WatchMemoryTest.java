package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static dev.holdfast.server.Planner.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.contract.Failure;
import dev.holdfast.plan.Plan;
import dev.holdfast.record.DomainName;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.CleanUpRequest;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.SetHistoryLimitRequest;
import dev.holdfast.v1.StreamAuditRequest;
import dev.holdfast.v1.StreamAuditResponse;
import dev.holdfast.v1.WatchPlansRequest;
import dev.holdfast.v1.WatchRecordSetsRequest;
import dev.holdfast.v1.WatchRecordSetsResponse;
import java.lang.ref.WeakReference;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: a node keeps deleted values only while a watch may still send them.
@Tag("thorough")
class WatchMemoryTest {

  private static final int REMEMBERED = 20;
  private static final int ENTRIES = 100;

  @RegisterExtension
  private final OneNode one =
      new OneNode(file ->
          file.with("limits.watch_revisions", REMEMBERED).with("limits.watch_entries", ENTRIES));

  @BeforeEach
  void importZone() {
    one.planner().importZone(address("api.example.", "192.0.2.1"));
  }

  private long put(String type, String... values) {
    return one.node()
        .recordSets()
        .putRecordSets(
            PutRecordSetsRequest.newBuilder()
                .addRecordSets(set("api.example.", type, values))
                .build())
        .getHeader()
        .getRevision();
  }

  private Iterator<WatchRecordSetsResponse> watch(WatchRecordSetsRequest.Builder request) {
    return one.node().recordSets().watchRecordSets(request.build());
  }

  /// The current zone, which every state that contains it keeps in memory.
  private WeakReference<?> zoneNow() {
    return new WeakReference<>(
        one.replica().applied().state().zones().find(DomainName.of("example.")).orElseThrow());
  }

  private WeakReference<?> liveNow() {
    return new WeakReference<>(
        one.replica()
            .applied()
            .state()
            .zones()
            .at(DomainName.of("api.example."))
            .endpoint()
            .orElseThrow()
            .live());
  }

  private WeakReference<?> contentsOf(long generation) {
    Plan plan = one.replica().applied().state().plans().find(generation).orElseThrow();
    return new WeakReference<>(((Plan.Sealed) plan).contents());
  }

  private static void awaitCollected(String what, WeakReference<?> held) {
    await(what)
        .atMost(TestTimeouts.WAIT)
        .until(() -> {
          System.gc();
          return held.refersTo(null);
        });
  }

  @Test
  void anOpenWatchDoesNotRetainOldStates() {
    long revision = one.replica().applied().state().revision();
    var watches =
        List.of(
            watch(WatchRecordSetsRequest.newBuilder()),
            watch(WatchRecordSetsRequest.newBuilder().setAfterRevision(revision)),
            watch(WatchRecordSetsRequest.newBuilder().setCurrentFirst(true)));
    watches.forEach(watch -> assertThat(watch.next().getRevision()).isEqualTo(revision));
    var plans = one.node().plans().watchPlans(WatchPlansRequest.getDefaultInstance());
    assertThat(plans.next().getRevision()).isEqualTo(revision);
    WeakReference<?> before = zoneNow();
    put("A", "192.0.2.2");

    awaitCollected("the zone before the change", before);

    long last = put("A", "192.0.2.3");
    watches.forEach(watch -> {
      while (watch.next().getRevision() < last) {
        // It is still open, and sends what came before.
      }
    });
    assertThat(plans.hasNext()).isTrue();
  }

  @Test
  void aFollowedAuditLogDoesNotRetainOldStates() {
    Iterator<StreamAuditResponse> stream =
        one.node()
            .audit()
            .streamAudit(
                StreamAuditRequest.newBuilder().setAfterSequence(0).setFollow(true).build());
    stream.next();
    WeakReference<?> before = zoneNow();
    put("A", "192.0.2.2");

    awaitCollected("the zone before the change", before);

    assertThat(stream.next().getEntriesList()).isNotEmpty();
  }

  @Test
  void cleanUpFreesThePlanContentsOfWatchedChanges() {
    long from = one.replica().applied().state().revision();
    one.node()
        .zones()
        .setHistoryLimit(
            SetHistoryLimitRequest.newBuilder().setZone("example.").setContents(0).build());
    Planner planner = one.planner();
    long never = planner.seal(address("api.example.", "192.0.2.2"));
    long once = planner.seal(address("api.example.", "192.0.2.3"));
    planner.enactAll(once);
    planner.enactAll(planner.seal(address("api.example.", "192.0.2.4")));
    List<WeakReference<?>> contents = List.of(contentsOf(never), contentsOf(once));

    var cleaned =
        one.node().cleanUp().cleanUp(CleanUpRequest.newBuilder().setKeepNewest(1).build());

    assertThat(cleaned.getCleanedGenerationsList()).contains(never, once);
    contents.forEach(held -> awaitCollected("what a cleaned plan held", held));
    var plans =
        one.node()
            .plans()
            .watchPlans(WatchPlansRequest.newBuilder().setAfterRevision(from).build());
    plans.next();
    assertThat(plans.next().getEvents(0).getPlan().getGeneration()).isEqualTo(never);
  }

  @Test
  void freesContentsThatNoHistoryOrKeptChangeHolds() {
    put("A", "192.0.2.2");
    WeakReference<?> held = liveNow();

    for (int i = 0; i <= REMEMBERED; i++) {
      put("A", "192.0.2." + (i + 10));
    }

    awaitCollected("what the endpoint held first", held);
  }

  @Test
  void limitsKeptChangesByTheirSize() {
    long from = one.replica().applied().state().revision();
    String padding = "x".repeat(200);
    for (int i = 0; i < 2; i++) {
      String mark = "%d-".formatted(i);
      put(
          "TXT",
          IntStream.range(0, 300)
              .mapToObj(j -> "\"%s%d%s\"".formatted(mark, j, padding))
              .toArray(String[]::new));
    }

    Failure.HistoryGone gone =
        Failures.of(
            Failure.HistoryGone.class,
            () -> watch(WatchRecordSetsRequest.newBuilder().setAfterRevision(from)).next());

    assertThat(gone.oldestRevision()).isEqualTo(from + 2);
  }
}
