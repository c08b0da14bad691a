package dev.holdfast.chaos.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.EmptyZone;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.HoldfastException;
import dev.holdfast.testing.TestSize;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.ListRecordSetsRequest;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.ReadJournalRequest;
import dev.holdfast.v1.ReadJournalResponse;
import dev.holdfast.v1.RecordSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/// Writes to a cluster continuously, a new name each time, and records which writes were
/// acknowledged. The outcome of the others is open.
final class AcknowledgedWrites implements AutoCloseable {

  static final String ZONE = "disk.example.";

  private static final int WRITERS = 4;
  private static final Duration PAUSE = Duration.ofMillis(20);
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /// How many acknowledged writes count as progress.
  private static final int PROGRESS = 20;

  /// At the small size, the writers run at full speed only during [#awaitProgress] and shortly
  /// after it. Otherwise they would take the CPUs from the nodes that are starting.
  private static final Duration IDLE_PAUSE = TestSize.choose(Duration.ofMillis(400), Duration.ZERO);

  private final HoldfastClient client;
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
  private final AtomicInteger next = new AtomicInteger();
  private volatile int fullSpeedUntilCount;
  private volatile boolean closed;

  AcknowledgedWrites(Cluster cluster) {
    client =
        HoldfastClient.connect(
            cluster.grpcAddresses(),
            ClientOptions.DEFAULT
                .withCaller("ledger")
                .withDeadline(Duration.ofSeconds(20))
                .withTryTimeout(Duration.ofSeconds(2)));
    createZone();
    for (int i = 0; i < WRITERS; i++) {
      Thread.ofPlatform().daemon().name("ledger-" + i).start(this::write);
    }
  }

  HoldfastClient client() {
    return client;
  }

  private void createZone() {
    client.zones().create(EmptyZone.named(ZONE));
  }

  private void write() {
    while (!closed) {
      String name = "w%d.%s".formatted(next.incrementAndGet(), ZONE);
      try {
        put(name, "A", "192.0.2.1");
        acknowledged.add(name);
        if (acknowledged.size() > fullSpeedUntilCount) {
          LockSupport.parkNanos(IDLE_PAUSE.toNanos());
        }
      } catch (HoldfastException notAcknowledged) {
        // Refused or unknown: the name may exist or not.
        LockSupport.parkNanos(PAUSE.toNanos());
      }
    }
  }

  void put(String name, String type, String address) {
    client
        .recordSets()
        .put(
            PutRecordSetsRequest.newBuilder()
                .addRecordSets(
                    RecordSet.newBuilder()
                        .setName(name)
                        .setType(type)
                        .setTtlSeconds(60)
                        .addValues(address))
                .build());
  }

  /// Waits until writes are acknowledged again.
  void awaitProgress() {
    int before = acknowledged.size();
    fullSpeedUntilCount = Integer.MAX_VALUE;
    await().atMost(TIMEOUT).until(() -> acknowledged.size() > before + PROGRESS);
    fullSpeedUntilCount = acknowledged.size() + PROGRESS;
  }

  /// Checks by linearizable reads that every acknowledged write exists.
  void assertNothingLost() {
    Set<String> expectedChanges = Set.copyOf(acknowledged);
    Set<String> found =
        client
            .recordSets()
            .list(ListRecordSetsRequest.getDefaultInstance())
            .map(LiveEndpoint::getName)
            .collect(Collectors.toSet());
    assertThat(expectedChanges).hasSizeGreaterThan(PROGRESS);
    // AssertJ's containsAll takes quadratic time, while the writers go on adding names.
    assertThat(expectedChanges)
        .filteredOn(name -> !found.contains(name))
        .as("lost writes")
        .isEmpty();
  }

  /// Checks that the journal, as `node` returns it, has every acknowledged write exactly once.
  void assertAllInJournal(NodeProcess node) {
    Set<String> expectedChanges = Set.copyOf(acknowledged);
    List<String> found = new ArrayList<>();
    ReadJournalRequest.Builder request = ReadJournalRequest.newBuilder().setChangesOnly(true);
    try (HoldfastClient reader =
        HoldfastClient.connect(
            List.of(node.grpcAddress()),
            new ClientOptions("ledger", TestTimeouts.WAIT, TestTimeouts.WAIT))) {
      do {
        ReadJournalResponse page = reader.audit().journal(request.build());
        assertThat(page.getGapsList()).isEmpty();
        page.getEntriesList().forEach(it -> found.add(it.getChanges(0).getNames(0)));
        request.setAfterSequence(page.getContinueFrom());
      } while (request.getAfterSequence() != 0);
    }
    assertThat(found)
        .filteredOn(expectedChanges::contains)
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(expectedChanges);
  }

  @Override
  public void close() {
    closed = true;
    client.close();
  }
}
