package dev.holdfast.chaos.cluster;

import dev.holdfast.process.ArgumentFiles;
import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.Program;
import dev.holdfast.record.Digest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// One node of a [Cluster]. It may be stopped and started again; its data stays.
public final class NodeProcess {

  /// @param residentBytes the memory of the process that is in RAM
  /// @param heapBytes the used part of the heap, garbage included
  public record Memory(long residentBytes, long heapBytes) {}

  private static final Duration GRACE = Duration.ofSeconds(20);

  private final String id;
  private final Path directory;
  private final NodePorts ports;
  private final List<String> command;
  private final HttpClient http;
  private final Optional<ClusterCertificates> certificates;
  private ChildProcess process;
  private boolean isExitExpected;

  NodeProcess(
      String id,
      Path directory,
      NodePorts ports,
      ClusterOptions options,
      NodeHosts nodeHosts,
      HttpClient http,
      Optional<ClusterCertificates> certificates) {
    this.id = id;
    this.directory = directory;
    this.ports = ports;
    this.command =
        nodeHosts.at(
            id,
            NodeCommand.of(
                directory.resolve("node.yaml"),
                options.classes().getOrDefault(id, List.of()),
                options.jvm()));
    this.http = http;
    this.certificates = certificates;
  }

  public String id() {
    return id;
  }

  public String grpcAddress() {
    return ports.at(ports.grpc());
  }

  public String raftAddress() {
    return ports.at(ports.raft());
  }

  /// The address of its metrics and health, `host:port`.
  public String httpAddress() {
    return ports.at(ports.http());
  }

  public InetSocketAddress dnsAddress() {
    return new InetSocketAddress(InetAddress.ofLiteral(ports.host()), ports.dns());
  }

  public Path logFile() {
    return directory.resolve("log");
  }

  public Path dataDirectory() {
    return directory.resolve("data");
  }

  /// The file with the cluster's secret. A test may remove it.
  public Path secretFile() {
    return directory.resolve("secret");
  }

  public Path configFile() {
    return directory.resolve("node.yaml");
  }

  void writeConfig(Map<String, NodePorts> members, NodeFile.Start start, ClusterOptions options)
      throws IOException {
    Files.createDirectories(directory);
    // All nodes need the same secret. It may be guessable, because its keys end with the cluster.
    Files.writeString(
        secretFile(), Digest.ofContent(options.name().getBytes(StandardCharsets.UTF_8)) + "\n");
    Files.writeString(configFile(), NodeFile.text(id, members, start, options, certificates));
  }

  /// Starts its process. [Cluster#awaitReady] waits until it can serve.
  public synchronized void start() {
    if (isAlive()) {
      throw new ClusterException("node %s is already running".formatted(id));
    }
    try {
      process =
          Program.of(command).withVariables(ArgumentFiles.nodeVariables()).logTo(logFile()).start();
      isExitExpected = false;
    } catch (IOException problem) {
      throw new ClusterException("cannot start node " + id, problem);
    }
  }

  public synchronized boolean isAlive() {
    return process != null && process.isAlive();
  }

  /// @throws ClusterException if it does not run
  public long pid() {
    return running().pid();
  }

  private synchronized ChildProcess running() {
    if (!isAlive()) {
      throw new ClusterException("node %s is not running".formatted(id));
    }
    return process;
  }

  /// Declares that the end of the running process is intended, and so is no [#failure].
  public synchronized void expectExit() {
    isExitExpected |= isAlive();
  }

  /// The exit code and the end of the log, if the last process has ended unexpectedly.
  synchronized Optional<String> failure() {
    if (process == null || process.isAlive() || isExitExpected) {
      return Optional.empty();
    }
    return Optional.of(
        "node %s ended by itself with exit code %d%n%s"
            .formatted(id, process.exitCode(), LogTail.withoutFrames("node " + id, logFile())));
  }

  /// Stops it, and waits for its end.
  public synchronized void stop() {
    expectExit();
    if (isAlive() && !process.stop(GRACE)) {
      throw new ClusterException(
          "node %s did not stop within %d s and was killed%n%s"
              .formatted(id, GRACE.toSeconds(), tail()));
    }
  }

  /// Ends it as `kill -9` does, and waits until the process is gone.
  public synchronized void kill() {
    expectExit();
    if (isAlive()) {
      process.kill();
    }
  }

  /// Sends SIGSTOP.
  public void hold() {
    signal("STOP");
  }

  /// Sends SIGCONT.
  public void release() {
    signal("CONT");
  }

  void signal(String name) {
    try {
      running().signal(name);
    } catch (IOException problem) {
      throw new ClusterException("cannot signal node " + id, problem);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /// Waits until it has ended by itself.
  ///
  /// @return its exit code
  /// @throws ClusterException if it still runs after `timeout`
  public int awaitExit(Duration timeout) throws InterruptedException {
    ChildProcess ending = lastStarted();
    if (!ending.endsWithin(timeout)) {
      throw new ClusterException(
          "node %s still runs after %d s%n%s".formatted(id, timeout.toSeconds(), tail()));
    }
    return ending.exitCode();
  }

  private synchronized ChildProcess lastStarted() {
    return process;
  }

  public boolean isReady() throws InterruptedException {
    try {
      return get("/readyz").statusCode() == 200;
    } catch (IOException _) {
      return false;
    }
  }

  /// Its metrics, in Prometheus's text format.
  public String metrics() throws IOException, InterruptedException {
    return get("/metrics").body();
  }

  /// The value of a metric without labels.
  public long meter(String name) throws IOException, InterruptedException {
    return metrics()
        .lines()
        .filter(line -> line.startsWith(name + " "))
        .mapToLong(line -> (long) Double.parseDouble(line.substring(name.length() + 1)))
        .findFirst()
        .orElseThrow(() -> new IOException("node %s has no metric %s".formatted(id, name)));
  }

  public Memory memory() throws IOException, InterruptedException {
    long resident = ProcessStatus.residentBytes(pid());
    double heap =
        metrics()
            .lines()
            .filter(line -> line.startsWith("jvm_memory_used_bytes{area=\"heap\""))
            .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
            .sum();
    return new Memory(resident, (long) heap);
  }

  /// The most resident memory that its process has had.
  public long mostResidentBytes() throws IOException {
    return ProcessStatus.mostResidentBytes(pid());
  }

  private HttpResponse<String> get(String path) throws IOException, InterruptedException {
    String scheme = certificates.isPresent() ? "https" : "http";
    URI uri = URI.create("%s://%s%s".formatted(scheme, httpAddress(), path));
    HttpRequest request = HttpRequest.newBuilder(uri).timeout(Duration.ofSeconds(5)).build();
    return http.send(request, HttpResponse.BodyHandlers.ofString());
  }

  /// The last lines of its log, for messages.
  String tail() {
    return LogTail.of("node " + id, logFile());
  }
}
