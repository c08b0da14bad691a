package dev.holdfast.chaos.run.client;

import dev.holdfast.chaos.answer.Stopwatch;
import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.history.History;
import dev.holdfast.chaos.history.Recorder;
import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.HoldfastClient;
import io.grpc.ClientInterceptor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Creates clients. Each is recorded as a session of its own.
public record RecordedClients(Cluster cluster, History history, Stopwatch stopwatch) {

  private static final ClientOptions LONG_TIMEOUTS =
      ClientOptions.DEFAULT
          .withDeadline(Duration.ofSeconds(8))
          .withTryTimeout(Duration.ofSeconds(2));

  /// A client that may use any node.
  public HoldfastClient anywhere(String name) {
    return connect(name, cluster.grpcAddresses(), LONG_TIMEOUTS);
  }

  /// The same as [#anywhere], but each call also passes `interceptor`. A name may connect again, as
  /// a restarted planner does. That is another session, because it starts its watch anew.
  public HoldfastClient through(String name, ClientInterceptor interceptor) {
    String session = "%s@%dms".formatted(name, stopwatch.elapsed().toMillis());
    return HoldfastClient.connect(
        cluster.grpcAddresses(),
        cluster.identify(name, LONG_TIMEOUTS),
        List.of(new Recorder(history, session, stopwatch), interceptor));
  }

  /// A client for the calls that prepare a run. They must succeed, and the first calls to a new
  /// cluster take many seconds on a busy machine.
  public HoldfastClient forSetUp(String name) {
    return connect(
        name,
        cluster.grpcAddresses(),
        LONG_TIMEOUTS.withDeadline(Duration.ofMinutes(2)).withTryTimeout(Duration.ofSeconds(20)));
  }

  /// A client that begins at this node, and uses others only if it does not answer.
  HoldfastClient first(String principal, String session, NodeProcess node) {
    List<String> addresses = new ArrayList<>(cluster.grpcAddresses());
    Collections.rotate(addresses, -addresses.indexOf(node.grpcAddress()));
    return connect(principal, session, addresses, LONG_TIMEOUTS);
  }

  /// A client that uses only this node, with a short timeout.
  HoldfastClient only(String principal, String session, NodeProcess node) {
    return connect(
        principal,
        session,
        List.of(node.grpcAddress()),
        LONG_TIMEOUTS.withDeadline(Duration.ofSeconds(2)).withTryTimeout(Duration.ofSeconds(1)));
  }

  private HoldfastClient connect(String name, List<String> addresses, ClientOptions options) {
    return connect(name, name, addresses, options);
  }

  private HoldfastClient connect(
      String principal, String session, List<String> addresses, ClientOptions options) {
    return HoldfastClient.connect(
        addresses,
        cluster.identify(principal, options),
        List.of(new Recorder(history, session, stopwatch)));
  }
}
