package dev.holdfast.agents.outside;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agents.live.LiveZone;
import dev.holdfast.agents.outside.TargetZone.Endpoint;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.lab.NameServer;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A zone of a real node, a real DNS server that has adopted it, and three enactors between them.
/// Each plan changes `api` and `last`, and more names if asked for.
final class ThreeEnactors implements AutoCloseable {

  /// The newest plan must be live within this time after the last fault. The longest pause between
  /// two attempts is 10 s.
  private static final Duration BOUND = Duration.ofSeconds(30);

  private final HoldfastClient client = TestCluster.shared().client("target");
  private final LiveZone live = LiveZone.create(client);
  private final DomainName zone = DomainName.of(live.name());
  private final NameServer server;
  private final DnsUpdateTarget target;
  private final List<ProxiedEnactor> enactors = new ArrayList<>();
  private final AnswerObserver observer;
  private final int names;
  private long plan;

  ThreeEnactors(NameServer.Kind kind, Path directory, int names) throws Exception {
    this.names = names;
    this.server = NameServer.start(kind, directory, List.of(live.name()), "");
    Path key = Files.writeString(directory.resolve("key"), NameServer.KEY);
    this.target = new DnsUpdateTarget("edge", server.address(), TsigKey.read(key));
    publish();
    new Adoption(client, target, zone).adopt();
    this.observer = new AnswerObserver(server.address(), name("api"));
    for (int i = 0; i < 3; i++) {
      enactors.add(new ProxiedEnactor(server, zone));
    }
  }

  DomainName name(String label) {
    return DomainName.of(live.endpoint(label));
  }

  DomainName zone() {
    return zone;
  }

  NameServer server() {
    return server;
  }

  DnsUpdateTarget target() {
    return target;
  }

  ProxiedEnactor enactor(int index) {
    return enactors.get(index);
  }

  /// Makes a new plan live in the store.
  void publish() {
    plan++;
    List<String> address = List.of(AnswerObserver.address(plan));
    Map<String, List<String>> contents = new TreeMap<>(Map.of("api", address, "last", address));
    for (int i = 2; i < names; i++) {
      contents.put("e%03d".formatted(i), address);
    }
    live.enact(live.seal(contents));
  }

  boolean isNewestInPlace() {
    Endpoint newest =
        new Endpoint(live.generation("api"), Samples.address(AnswerObserver.address(plan)));
    return target.read(zone).endpoints().values().stream().filter(newest::equals).count() == names;
  }

  void awaitNewest() {
    await().atMost(BOUND).ignoreExceptions().until(this::isNewestInPlace);
  }

  void assertNeverBackwardOrEmpty() {
    assertThat(observer.faults()).isEmpty();
  }

  @Override
  public void close() throws IOException {
    observer.close();
    for (ProxiedEnactor enactor : enactors) {
      enactor.close();
    }
    server.close();
    client.close();
  }
}
