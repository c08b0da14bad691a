package dev.holdfast.cli.local;

import dev.holdfast.cli.running.DataDirectory;
import dev.holdfast.cli.running.ProcessIdentity;
import dev.holdfast.cli.running.RunningCluster;
import dev.holdfast.cli.running.RunningProcess;
import dev.holdfast.client.Credentials;
import dev.holdfast.process.ChildProcess;
import dev.holdfast.tls.TlsFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Starts the processes of `holdfast up`. Each one is added to the state file as soon as it runs,
/// so that `down` finds it even if `up` fails.
final class LocalCluster {

  static final int ENACTORS = 3;

  /// Enough for 100 000 endpoints and some plans of them.
  private static final String NODE_HEAP = "512m";

  /// Enough for plan files with 500 000 endpoints. The heap grows only as needed.
  private static final String AGENTS_HEAP = "1g";

  /// The name of the process that runs all programs except the nodes.
  static final String AGENTS = "agents";

  private static final String BACKENDS = "backends";

  private final DataDirectory directory;
  private final Ports ports;
  private final List<String> servers;
  private final boolean isProtected;
  private final List<RunningProcess> processes = new ArrayList<>();

  /// @param isProtected whether callers authenticate with the certificates in the directory
  LocalCluster(DataDirectory directory, Ports ports, boolean isProtected) {
    this.directory = directory;
    this.ports = ports;
    this.isProtected = isProtected;
    this.servers = IntStream.rangeClosed(1, Ports.NODES).mapToObj(ports::grpc).toList();
  }

  void startNodes() throws IOException {
    for (int node = 1; node <= Ports.NODES; node++) {
      startNode("node-" + node);
    }
  }

  /// @param isFirst whether the store still lacks the example zone
  void startAgents(boolean isFirst) throws IOException {
    List<String> arguments = new ArrayList<>(agents());
    if (isProtected) {
      arguments.add("--grant-roles");
    }
    if (isFirst) {
      arguments.add("--example");
    }
    startAgentProcess(AGENTS, arguments);
  }

  static List<String> allAgents() {
    List<String> all = new ArrayList<>(List.of(BACKENDS, CertificateSetup.PLANNER));
    all.addAll(CertificateSetup.enactors());
    return all;
  }

  private List<String> agents() {
    return allAgents().stream()
        .filter(name -> !name.equals(BACKENDS) || ExampleBackends.exist(directory))
        .toList();
  }

  /// Takes over the processes of an earlier `up`, and restarts those that have ended.
  void startAgain(RunningCluster running) throws IOException {
    processes.addAll(running.processes());
    for (RunningProcess ended : running.dead()) {
      if (ended.isNode()) {
        startNode(ended.name());
      } else if (ended.name().equals(AGENTS)) {
        startAgentProcess(AGENTS, agents());
      } else {
        // Release 0.3.0 starts a process for each agent.
        startAgentProcess(ended.name(), List.of(ended.name()));
      }
    }
  }

  private void startNode(String name) throws IOException {
    start(name, NODE_HEAP, List.of("node", "--config", directory.config(name).toString()));
  }

  private void startAgentProcess(String name, List<String> arguments) throws IOException {
    List<String> all = new ArrayList<>(List.of("local-agents", "--data", directory.toString()));
    all.addAll(arguments);
    if (!isProtected) {
      all.add("--insecure");
    }
    new AgentStatus(directory).begin();
    start(name, AGENTS_HEAP, all);
  }

  /// The arguments of `holdfast` that run this agent.
  List<String> commandOf(String name) {
    if (name.equals(BACKENDS)) {
      return List.of(
          "example-backends",
          ExampleBackends.directory(directory).toString(),
          "--port",
          Integer.toString(ports.backends()));
    }
    List<String> all = new ArrayList<>(List.of(name.replaceAll("-.*", "")));
    if (name.equals(CertificateSetup.PLANNER)) {
      all.add(directory.plans().toString());
    }
    all.addAll(List.of("--caller", name, "--server", String.join(",", servers)));
    credentials(name)
        .tls()
        .flatMap(TlsFiles::own)
        .ifPresent(own ->
            all.addAll(
                List.of(
                    "--ca",
                    directory.certificates().ca().toString(),
                    "--cert",
                    own.certificate().toString(),
                    "--key",
                    own.key().toString())));
    return all;
  }

  private synchronized void start(String name, String heap, List<String> arguments)
      throws IOException {
    ChildProcess process = new Jvm().start(heap, directory.log(name), arguments);
    ProcessIdentity identity =
        ProcessIdentity.of(process.handle())
            .orElseThrow(() -> new IOException(name + " ended as soon as it was started"));
    processes.removeIf(ended -> ended.name().equals(name));
    processes.add(new RunningProcess(name, identity));
    directory.stateFile().write(running());
  }

  /// The credentials of this program or user.
  Credentials credentials(String name) {
    return isProtected ? Credentials.of(directory.certificates().of(name)) : Credentials.NONE;
  }

  List<String> servers() {
    return servers;
  }

  /// The processes started so far.
  synchronized RunningCluster running() {
    return new RunningCluster(List.copyOf(processes), servers, isProtected);
  }
}
