package dev.holdfast.cli.local;

import dev.holdfast.cli.running.DataFolder;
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
  private static final String PLANNER_HEAP = "700m";

  private static final String AGENT_HEAP = "256m";

  private static final String BACKENDS = "backends";
  private static final String BACKENDS_HEAP = "64m";

  private final DataFolder folder;
  private final Ports ports;
  private final List<String> servers;
  private final boolean isProtected;
  private final Jvm jvm = new Jvm();
  private final List<RunningProcess> processes = new ArrayList<>();

  /// @param isProtected whether callers authenticate with the certificates in the folder
  LocalCluster(DataFolder folder, Ports ports, boolean isProtected) {
    this.folder = folder;
    this.ports = ports;
    this.isProtected = isProtected;
    this.servers = IntStream.rangeClosed(1, Ports.NODES).mapToObj(ports::grpc).toList();
  }

  void startNodes() throws IOException {
    for (int node = 1; node <= Ports.NODES; node++) {
      startNode("node-" + node);
    }
  }

  void startAgents() throws IOException {
    if (ExampleBackends.exist(folder)) {
      startBackends();
    }
    startAgent(CertificateSetup.PLANNER);
    for (String enactor : CertificateSetup.enactors()) {
      startAgent(enactor);
    }
  }

  /// Takes over the processes of an earlier `up`, and restarts those that have ended.
  void startAgain(RunningCluster running) throws IOException {
    processes.addAll(running.processes());
    for (RunningProcess ended : running.dead()) {
      if (ended.isNode()) {
        startNode(ended.name());
      } else if (ended.name().equals(BACKENDS)) {
        startBackends();
      } else {
        startAgent(ended.name());
      }
    }
  }

  private void startNode(String name) throws IOException {
    start(name, NODE_HEAP, List.of("node", "--config", folder.config(name).toString()));
  }

  private void startBackends() throws IOException {
    start(
        BACKENDS,
        BACKENDS_HEAP,
        List.of(
            "example-backends",
            ExampleBackends.folder(folder).toString(),
            "--port",
            Integer.toString(ports.backends())));
  }

  private void startAgent(String name) throws IOException {
    List<String> all = new ArrayList<>(List.of(name.replaceAll("-.*", "")));
    if (name.equals(CertificateSetup.PLANNER)) {
      all.add(folder.plans().toString());
    }
    all.addAll(List.of("--caller", name, "--server", String.join(",", servers)));
    credentials(name)
        .tls()
        .flatMap(TlsFiles::own)
        .ifPresent(own ->
            all.addAll(
                List.of(
                    "--ca",
                    folder.certificates().ca().toString(),
                    "--cert",
                    own.certificate().toString(),
                    "--key",
                    own.key().toString())));
    start(name, name.equals(CertificateSetup.PLANNER) ? PLANNER_HEAP : AGENT_HEAP, all);
  }

  private synchronized void start(String name, String heap, List<String> arguments)
      throws IOException {
    ChildProcess process = jvm.start(heap, folder.log(name), arguments);
    ProcessIdentity identity =
        ProcessIdentity.of(process.handle())
            .orElseThrow(() -> new IOException(name + " ended as soon as it was started"));
    processes.removeIf(ended -> ended.name().equals(name));
    processes.add(new RunningProcess(name, identity));
    folder.stateFile().write(running());
  }

  /// The credentials of this program or user.
  Credentials credentials(String name) {
    return isProtected ? Credentials.of(folder.certificates().of(name)) : Credentials.NONE;
  }

  boolean isProtected() {
    return isProtected;
  }

  List<String> servers() {
    return servers;
  }

  /// The processes started so far.
  synchronized RunningCluster running() {
    return new RunningCluster(List.copyOf(processes), servers, isProtected);
  }
}
