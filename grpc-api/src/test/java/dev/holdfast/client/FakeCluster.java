package dev.holdfast.client;

import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.PutRecordSetsRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/// Three nodes on loopback with just enough of a store to test a client: a request id is carried
/// out once, at whichever node it arrives, and every attempt is listed.
final class FakeCluster implements AutoCloseable {

  static final ClientOptions OPTIONS =
      ClientOptions.DEFAULT
          .withCaller("tester")
          .withDeadline(TestTimeouts.WAIT)
          .withTryTimeout(TestTimeouts.WAIT);

  /// For a client that must soon leave a node that hangs.
  static final ClientOptions SHORT_ATTEMPTS = OPTIONS.withTryTimeout(Duration.ofMillis(300));

  final List<FakeNode> nodes = new ArrayList<>();
  final FakePlans plans = new FakePlans();
  final List<String> tries = Collections.synchronizedList(new ArrayList<>());
  private final Map<String, Long> revisionByRequest = new ConcurrentHashMap<>();
  private final AtomicLong revision = new AtomicLong();
  private final List<Nodes> connections = new ArrayList<>();
  private volatile int leader;

  static {
    // The client gives its search for the leader one second. On a busy machine, the first call of a
    // JVM takes longer than that, and the first test would see one attempt too many.
    try (FakeCluster first = ledBy(0);
        HoldfastClient client = first.client()) {
      client.recordSets().put(PutRecordSetsRequest.getDefaultInstance());
    }
  }

  static FakeCluster ledBy(int leader) {
    FakeCluster cluster = new FakeCluster();
    cluster.leader = leader;
    for (int i = 0; i < 3; i++) {
      cluster.nodes.add(FakeNode.start("node-" + i, cluster));
    }
    return cluster;
  }

  void elect(int next) {
    leader = next;
  }

  FakeNode leader() {
    return nodes.get(leader);
  }

  List<String> addresses() {
    return nodes.stream().map(FakeNode::address).toList();
  }

  HoldfastClient client() {
    return client(UnaryOperator.identity());
  }

  HoldfastClient client(UnaryOperator<ClientOptions> changing) {
    return HoldfastClient.connect(addresses(), changing.apply(OPTIONS));
  }

  HoldfastClient clientWithShortAttempts() {
    return client(_ -> SHORT_ATTEMPTS);
  }

  /// A client whose deadline passes when `isOver` holds, however long that takes.
  ///
  /// @param isOver receives the index of the node to which the client has moved
  RecordSetClient clientWithDeadlineWhen(ClientOptions options, IntPredicate isOver) {
    Nodes known = new Nodes(addresses(), options, List.of());
    connections.add(known);
    LongSupplier clock =
        () ->
            isOver.test(addresses().indexOf(known.current().address()))
                ? options.deadline().toNanos()
                : 0;
    return new RecordSetClient(new Calls(known, options, clock));
  }

  /// Carries a change out, or finds that it has been.
  long carryOut(String requestId) {
    return revisionByRequest.computeIfAbsent(requestId, _ -> revision.incrementAndGet());
  }

  /// How many changes have been carried out.
  long changes() {
    return revision.get();
  }

  @Override
  public void close() {
    connections.forEach(Nodes::close);
    nodes.forEach(FakeNode::close);
  }
}
