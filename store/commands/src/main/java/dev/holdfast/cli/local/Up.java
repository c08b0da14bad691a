package dev.holdfast.cli.local;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.running.DataDirectory;
import dev.holdfast.cli.running.RunningCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Starts a whole cluster on this machine.
@Command(
    name = "up",
    description = {
      "Starts three nodes, a planner and three enactors on this machine.",
      "Each node is a separate process, and the other programs share a fourth one. The"
          + " command waits as long as they make progress, and then prints the addresses of the"
          + " nodes. The first start imports an example zone and an example plan. If the"
          + " cluster is already running but some of its processes have stopped, the command"
          + " starts those again."
    },
    footer = {
      "  holdfast up",
      "  holdfast up --detach",
      "  holdfast up --data other-data --base-port 8200",
      "  holdfast up --fresh",
      "  holdfast up --trace",
      "  holdfast up --listen-all",
      "  holdfast up --insecure"
    })
public final class Up implements Callable<Integer> {

  private static final Duration GRACE = Duration.ofSeconds(Down.GRACE_SECONDS);

  @Spec private CommandSpec spec;

  @Option(
      names = {"--data", "--data-dir"},
      paramLabel = "DIR",
      description =
          "The directory for the cluster's data, logs and certificates. "
              + DataDirectory.DEFAULT_HELP)
  private Path data = DataDirectory.standard().path();

  @Option(
      names = "--base-port",
      paramLabel = "PORT",
      description = {
        "The number from which all ports are counted. gRPC uses the ports +1 to +3, DNS"
            + " +11 to +13, HTTP +21 to +23, replication +31 to +33, and the example web servers"
            + " +41.",
        "Default: the base port of the previous run in this data directory, or 7200."
      })
  private Optional<Integer> basePort = Optional.empty();

  @Option(
      names = "--detach",
      description =
          "Run the cluster in the background. 'holdfast down' stops it. If the cluster is already running, print its addresses.")
  private boolean detach;

  @Option(
      names = "--fresh",
      description = "First delete the data that earlier runs have left in the data directory.")
  private boolean fresh;

  @Option(
      names = "--trace",
      description =
          "Let each node record the commands that it applies in trace.jsonl, and its steps"
              + " of the consensus in trace.consensus.jsonl. 'holdfast check --trace-file' checks"
              + " these files against the specification.")
  private boolean traced;

  @Option(
      names = "--insecure",
      description =
          "Start without certificates. Nothing is encrypted, and anyone who can reach the"
              + " cluster's ports on this machine may do anything.")
  private boolean insecure;

  @Option(
      names = "--listen-all",
      description = {
        "Accept gRPC, DNS and HTTP at all IPv4 addresses of this machine, as the published ports of"
            + " a container need. The nodes still advertise 127.0.0.1, so publish each port there"
            + " under its own number.",
        "Default: only at 127.0.0.1."
      })
  private boolean listensEverywhere;

  @Override
  public Integer call() throws Exception {
    if (listensEverywhere && insecure) {
      throw CommandException.usage(
          "--listen-all with --insecure would let other machines change the records. Leave out one of them.");
    }
    DataDirectory directory = DataDirectory.of(data);
    DataDirectorySetup setup =
        new DataDirectorySetup(directory, traced, !insecure, listensEverywhere);
    setup.refuseForeign();
    if (fresh && !spec.commandLine().getParseResult().hasMatchedOption("--data")) {
      setup.refuseDeleting(Path.of("").toAbsolutePath());
    }
    if (detach && !fresh && showIfRunning(directory, setup)) {
      return ExitCode.DONE.code();
    }
    Files.createDirectories(directory.path());
    try (FileChannel lock =
        FileChannel.open(directory.lock(), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      if (lock.tryLock() == null) {
        throw runsAlready(
            directory,
            "another 'holdfast up' is using this directory"
                + directory.stateFile().read().map(cluster -> "; " + cluster.summary()).orElse(""));
      }
      Ports ports = new Ports(setup.basePort(basePort, fresh));
      Optional<RunningCluster> running =
          directory.stateFile().read().filter(cluster -> !cluster.alive().isEmpty());
      if (running.isPresent()) {
        return restartEnded(new ProcessRestart(directory, ports, running.get())).code();
      }
      ports.refuseUsed();
      if (fresh) {
        new BackgroundWarmUp(directory).stop();
        setup.deleteAll();
      }
      Marker marker = setup.prepare(ports);
      return run(
          new Start(
              directory,
              setup,
              ports,
              new LocalCluster(directory, ports, !insecure),
              spec.commandLine().getErr()),
          marker);
    }
  }

  private int run(Start start, Marker marker) throws Exception {
    PrintWriter out = spec.commandLine().getOut();
    long began = System.nanoTime();
    ClusterSupervisor supervisor =
        new ClusterSupervisor(start.directory(), start.cluster(), GRACE, out);
    supervisor.begin();
    try {
      out.println(
          "Starting three nodes; their logs are in %s.".formatted(start.directory().logs()));
      out.flush();
      start.run(marker).ifPresent(out::print);
    } catch (Exception failed) {
      if (supervisor.end()) {
        throw failed;
      }
      // The user stopped the start, so its failure is not reported.
      return ExitCode.UNREACHABLE.code();
    }
    supervisor.warmUp(spec.commandLine().getErr());
    StartupSummary banner = summary(start.directory(), start.ports(), !insecure);
    out.print(banner.text(Duration.ofNanos(System.nanoTime() - began), detach));
    out.flush();
    if (detach) {
      supervisor.leave();
      return ExitCode.DONE.code();
    }
    return supervisor.keep().code();
  }

  /// Prints the addresses of a cluster that has finished its start, has all its processes, and has
  /// the requested options. Returns whether there is such a cluster.
  private boolean showIfRunning(DataDirectory directory, DataDirectorySetup setup)
      throws IOException {
    Optional<RunningCluster> running =
        directory.stateFile().read().filter(cluster -> cluster.dead().isEmpty());
    if (running.isEmpty()
        || directory.stateFile().isEnding()
        || new AgentStatus(directory).step() != AgentStatus.Step.DONE) {
      return false;
    }
    boolean isProtected = running.get().isProtected();
    if (insecure && isProtected) {
      throw runsAlready(directory, "it was started without --insecure");
    }
    if (traced && !setup.wasTraced()) {
      throw runsAlready(directory, "it was started without --trace");
    }
    if (listensEverywhere && !setup.wasListeningEverywhere()) {
      throw runsAlready(directory, "it was started without --listen-all");
    }
    Ports ports = new Ports(setup.basePort(basePort, false));
    new BackgroundWarmUp(directory).startIfWanted(spec.commandLine().getErr());
    PrintWriter out = spec.commandLine().getOut();
    out.printf("The cluster is already running on %s: %s.%n", directory, running.get().summary());
    out.print(summary(directory, ports, isProtected).addresses());
    out.flush();
    return true;
  }

  private static StartupSummary summary(DataDirectory directory, Ports ports, boolean isProtected) {
    return new StartupSummary(
        directory, ports, System.getProperty("holdfast.invoked", "holdfast"), isProtected);
  }

  /// Starts the processes again that have ended, and leaves the others alone.
  private ExitCode restartEnded(ProcessRestart restart) throws IOException, InterruptedException {
    if (fresh || !restart.isWanted()) {
      throw runsAlready(restart.directory(), restart.running().summary());
    }
    return restart.run(
        summary(restart.directory(), restart.ports(), restart.running().isProtected()),
        spec.commandLine().getOut(),
        spec.commandLine().getErr());
  }

  private static CommandException runsAlready(DataDirectory directory, String detail) {
    return CommandException.refused(
        "The cluster is already running on %s: %s. To see its state: holdfast status. To stop it: holdfast down"
            .formatted(directory, detail));
  }
}
