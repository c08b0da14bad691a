package dev.holdfast.chaos.run;

import dev.holdfast.agents.outside.Adoption;
import dev.holdfast.agents.outside.DnsUpdateTarget;
import dev.holdfast.agents.outside.TargetEnactor;
import dev.holdfast.agents.outside.TargetException;
import dev.holdfast.agents.outside.TargetZone;
import dev.holdfast.agents.outside.TsigKey;
import dev.holdfast.chaos.answer.Stopwatch;
import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.fault.ProviderDns;
import dev.holdfast.chaos.report.Check;
import dev.holdfast.chaos.run.client.Zone;
import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.HoldfastException;
import dev.holdfast.lab.NameServer;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.LiveEndpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/// A BIND beside the cluster of a run, and three enactors that copy the run's zone to it.
final class ProviderRun implements ProviderDns, AutoCloseable {

  private static final DomainName ZONE = DomainName.of(Zone.NAME);
  private static final Duration RECHECK = Duration.ofSeconds(2);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final Cluster cluster;
  private final Path directory;
  private final Path oldCopy;
  private final NameServer server;
  private final TsigKey key;
  private final HoldfastClient operator;
  private final ProviderAnswers answers;
  private final List<Copier> copiers = new ArrayList<>();
  private final Semaphore free = new Semaphore(1);

  /// An enactor that runs.
  private record Copier(HoldfastClient client, AtomicBoolean killed, Thread thread) {

    void end() {
      thread.interrupt();
      try {
        thread.join();
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
      client.close();
    }
  }

  private ProviderRun(Cluster cluster, Path directory, Stopwatch stopwatch)
      throws IOException, InterruptedException {
    this.cluster = cluster;
    this.directory = directory;
    this.oldCopy = Files.createDirectory(directory.resolve("old"));
    this.operator = client("outside-operator");
    this.server = NameServer.start(NameServer.Kind.BIND, directory, List.of(Zone.NAME), "");
    this.key = TsigKey.read(Files.writeString(directory.resolve("key"), NameServer.KEY));
    new Adoption(operator, target(), ZONE).adopt();
    server.stop();
    copyZone(directory, oldCopy);
    server.run();
    for (int i = 0; i < ENACTORS; i++) {
      copiers.add(copier(i));
    }
    this.answers = ProviderAnswers.start(server.address(), stopwatch);
  }

  /// @param directory for the server's files
  static ProviderRun start(Cluster cluster, Path directory, Stopwatch stopwatch)
      throws IOException, InterruptedException {
    return new ProviderRun(cluster, Files.createDirectory(directory.resolve("outside")), stopwatch);
  }

  private HoldfastClient client(String name) {
    return cluster.client(name, ClientOptions.DEFAULT.withTryTimeout(Duration.ofSeconds(2)));
  }

  private DnsUpdateTarget target() {
    return new DnsUpdateTarget("outside", server.address(), key);
  }

  private Copier copier(int number) {
    String name = "target-enactor-" + number;
    HoldfastClient client = client(name);
    AtomicBoolean killed = new AtomicBoolean();
    TargetEnactor enactor =
        new TargetEnactor(
            client, new KillableTarget(target(), killed), List.of(ZONE), true, RECHECK);
    Thread thread =
        Thread.ofVirtual()
            .name(name)
            .start(() -> {
              try {
                enactor.run();
              } catch (InterruptedException | CancellationException _) {
                // It was killed, or the run ends.
              }
            });
    return new Copier(client, killed, thread);
  }

  @Override
  public boolean reserve() throws InterruptedException {
    return free.tryAcquire(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
  }

  @Override
  public void letGo() throws InterruptedException {
    try {
      List<String> behind = awaitNewerPlan();
      if (!behind.isEmpty()) {
        throw new IllegalStateException(String.join("; ", behind));
      }
      answers.judgeAgain();
    } finally {
      free.release();
    }
  }

  @Override
  public void stopServer() throws InterruptedException {
    server.stop();
  }

  @Override
  public void startServer() throws IOException, InterruptedException {
    answers.expectStart();
    server.run();
  }

  @Override
  public void pauseServer(long millis) throws IOException, InterruptedException {
    server.pause(millis);
  }

  @Override
  public void killBeforeWrite(int enactor) throws InterruptedException {
    Copier victim = copiers.get(enactor);
    victim.killed().set(true);
    if (!victim.thread().join(ClusterRun.BOUND)) {
      throw new IllegalStateException("the enactor had nothing to write");
    }
    victim.end();
  }

  @Override
  public void revive(int enactor) {
    copiers.set(enactor, copier(enactor));
  }

  @Override
  public void edit() throws IOException {
    answers.pause();
    new ManualChange(server.address(), key).send();
  }

  @Override
  public void restoreOldCopy() throws IOException, InterruptedException {
    answers.pause();
    stopServer();
    copyZone(oldCopy, directory);
    startServer();
  }

  /// Copies the zone's file, and its journal if there is one.
  private static void copyZone(Path from, Path to) throws IOException {
    try (Stream<Path> old = Files.list(to)) {
      for (Path file : old.filter(ProviderRun::isOfZone).toList()) {
        Files.delete(file);
      }
    }
    try (Stream<Path> files = Files.list(from)) {
      for (Path file : files.filter(ProviderRun::isOfZone).toList()) {
        Files.copy(file, to.resolve(file.getFileName()));
      }
    }
  }

  private static boolean isOfZone(Path file) {
    return file.getFileName().toString().startsWith(Zone.NAME);
  }

  /// Waits until the server has a newer plan at every planned name than the store has now.
  ///
  /// @return the names that still have an older one
  private List<String> awaitNewerPlan() throws InterruptedException {
    long until = System.nanoTime() + ClusterRun.BOUND.toNanos();
    long newest = 0;
    List<String> behind = List.of("the store does not answer");
    while (!behind.isEmpty() && System.nanoTime() < until) {
      Thread.sleep(POLL_INTERVAL);
      try {
        newest = newest == 0 ? newestInStore() : newest;
        behind = behind(target().read(ZONE), newest);
      } catch (HoldfastException | TargetException notYet) {
        behind = List.of(String.valueOf(notYet.getMessage()));
      }
    }
    return behind;
  }

  private long newestInStore() {
    return Zone.PLANNED.stream()
        .flatMap(name -> operator.recordSets().find(name).stream())
        .mapToLong(LiveEndpoint::getGeneration)
        .max()
        .orElseThrow();
  }

  private static List<String> behind(TargetZone held, long newest) {
    return Zone.PLANNED.stream()
        .filter(name -> held.at(DomainName.of(name)).generation() <= newest)
        .map(name ->
            "the external DNS server still has plan %d at %s, and the store had plan %d"
                .formatted(held.at(DomainName.of(name)).generation(), name, newest))
        .toList();
  }

  /// Ends the enactors. Plans must still be made.
  Check stop() throws InterruptedException {
    List<String> behind = awaitNewerPlan();
    close();
    return answers.check(behind);
  }

  @Override
  public void close() {
    answers.close();
    copiers.forEach(Copier::end);
    operator.close();
    server.close();
  }
}
