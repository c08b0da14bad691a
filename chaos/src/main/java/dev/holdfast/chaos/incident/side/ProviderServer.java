package dev.holdfast.chaos.incident.side;

import dev.holdfast.agents.outside.Adoption;
import dev.holdfast.agents.outside.DnsUpdateTarget;
import dev.holdfast.agents.outside.Target;
import dev.holdfast.agents.outside.TargetEnactor;
import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.incident.report.TargetCounts;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.lab.NameServer;
import dev.holdfast.record.DomainName;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;

/// A DNS server that is not Holdfast, with an enactor of each actor that copies there what is live.
/// The one of A is paused with an update in hand, as in the outage.
final class ProviderServer implements AutoCloseable {

  private static final DomainName ZONE = DomainName.of(Region.ZONE);
  private static final Duration RECHECK = Duration.ofSeconds(5);
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final ProviderZone server;
  private final UpdateHolds holds = new UpdateHolds();
  private final List<HoldfastClient> clients = new ArrayList<>();
  private final List<Thread> threads = new ArrayList<>();

  private ProviderServer(ProviderZone server) {
    this.server = server;
  }

  /// @param cluster has the zone
  static ProviderServer start(NameServer.Kind kind, Cluster cluster)
      throws IOException, InterruptedException {
    ProviderServer provider = new ProviderServer(ProviderZone.start(kind));
    provider.adopt(cluster);
    for (Actor each : Actor.values()) {
      provider.startEnactor(each, cluster);
    }
    return provider;
  }

  private Target target() {
    return new DnsUpdateTarget("outside", server.address(), server.key());
  }

  private void adopt(Cluster cluster) {
    try (HoldfastClient client = cluster.client("planner")) {
      new Adoption(client, target(), ZONE).adopt();
    }
  }

  private void startEnactor(Actor each, Cluster cluster) {
    HoldfastClient client = cluster.client("target-enactor-" + each);
    clients.add(client);
    Target held = new HeldTarget(target(), each, holds);
    TargetEnactor enactor = new TargetEnactor(client, held, List.of(ZONE), true, RECHECK);
    threads.add(
        Thread.ofVirtual()
            .name("target-enactor-" + each)
            .start(() -> {
              try {
                enactor.run();
              } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
              }
            }));
  }

  InetSocketAddress address() {
    return server.address();
  }

  /// Pauses A's enactor at its next update.
  void holdLate() {
    holds.holdLate();
  }

  void awaitLate() throws InterruptedException, TimeoutException {
    holds.awaitLate();
  }

  /// @return whether the server refused the late update
  boolean letLateGo() throws InterruptedException, TimeoutException {
    return holds.letLateGo(TIMEOUT);
  }

  /// Waits for the newest plan at the regional endpoint.
  TargetCounts counts(long newest) throws InterruptedException {
    long until = System.nanoTime() + TIMEOUT.toNanos();
    long live = 0;
    while (live < newest && System.nanoTime() < until) {
      live = target().read(ZONE).at(DomainName.of(Region.ENDPOINT)).generation();
      Thread.sleep(100);
    }
    return new TargetCounts(holds.updates(), holds.refused(), live, newest);
  }

  @Override
  public void close() {
    holds.letAllGo();
    threads.forEach(Thread::interrupt);
    try {
      for (Thread thread : threads) {
        thread.join();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    clients.forEach(HoldfastClient::close);
    server.close();
  }
}
