package dev.holdfast.cli.local;

import dev.holdfast.cli.Main;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.local.AgentStatus.Step;
import dev.holdfast.cli.running.DataDirectory;
import dev.holdfast.cli.running.LocalCertificates;
import dev.holdfast.client.OutcomeUnknownException;
import dev.holdfast.client.UnreachableException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Runs all programs of a local cluster except its nodes. They share a JVM, because most of the
/// memory and of the start of each one would go into loading the same classes.
///
/// For the same reason this process, and not `up`, makes the calls that prepare the store.
@Command(
    name = "local-agents",
    hidden = true,
    description = "Runs the planner, the enactors and the example web servers of 'holdfast up'.",
    footer = "  holdfast local-agents --data holdfast-data planner enactor-1")
public final class RunLocalAgents implements Callable<Integer> {

  @Parameters(paramLabel = "AGENT", arity = "1..*", description = "The names of the agents.")
  private List<String> names;

  @Option(names = "--data", required = true, description = "The data directory of the cluster.")
  private Path data;

  @Option(names = "--insecure", description = "Call the nodes without certificates.")
  private boolean insecure;

  @Option(names = "--grant-roles", description = "First turn access control on, if it is off.")
  private boolean grantsRoles;

  @Option(names = "--example", description = "First import the example zone.")
  private boolean importsExample;

  private interface Call {
    void run() throws IOException;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    DataDirectory directory = DataDirectory.of(data);
    LocalCluster cluster = new LocalCluster(directory, ports(directory), !insecure);
    if (!LocalCluster.allAgents().containsAll(names)) {
      throw CommandException.usage(
          "The agents %s must be among %s.".formatted(names, LocalCluster.allAgents()));
    }
    System.setErr(AgentThreads.logsByThread(System.err));
    for (Thread agent : start(directory, cluster)) {
      agent.join();
    }
    return ExitCode.DONE.code();
  }

  private static Ports ports(DataDirectory directory) throws IOException {
    return Marker.read(directory)
        .map(marker -> new Ports(marker.basePort()))
        .orElseThrow(() ->
            CommandException.usage(
                "%s is not a data directory of 'holdfast up'.".formatted(directory)));
  }

  /// The planner starts after the import, because its plan needs the zone.
  private List<Thread> start(DataDirectory directory, LocalCluster cluster)
      throws IOException, InterruptedException {
    AgentStatus status = new AgentStatus(directory);
    AgentThreads threads = new AgentThreads(directory, AgentThreads.RESTART_DELAY);
    List<Thread> started = new ArrayList<>();
    try (FirstStart store =
        new FirstStart(cluster.servers(), cluster.credentials(LocalCertificates.OPERATOR))) {
      if (grantsRoles) {
        status.reach(Step.ROLES);
        untilAnswered(store::establishRoles);
      }
      if (importsExample) {
        status.reach(Step.ZONE);
        untilAnswered(() -> store.importExample(new DataDirectorySetup(directory).exampleZone()));
      }
      for (String name : names) {
        String[] command = cluster.commandOf(name).toArray(String[]::new);
        started.add(threads.start(name, () -> Main.execute(command)));
      }
      status.reach(importsExample ? Step.PLAN : Step.DONE);
      awaitPlan(store, status);
    }
    return started;
  }

  /// `up` ends this step itself if nothing happens. The pauses grow, so that it does not take these
  /// calls for progress.
  private void awaitPlan(FirstStart store, AgentStatus status)
      throws IOException, InterruptedException {
    long began = System.nanoTime();
    while (status.step() == Step.PLAN) {
      Thread.sleep(Readiness.pauseAfter(Duration.ofNanos(System.nanoTime() - began)));
      untilAnswered(() -> {
        if (store.plannersPlanIsLive()) {
          status.reach(Step.DONE);
        }
      });
    }
  }

  /// There is no limit here, because `up` stops this process when the start makes no progress. A
  /// call is repeated only when the nodes are ready, because retries keep a node busy, and `up`
  /// would take that for progress.
  private void untilAnswered(Call call) throws IOException, InterruptedException {
    while (true) {
      try {
        call.run();
        return;
      } catch (UnreachableException | OutcomeUnknownException silent) {
        LoggerFactory.getLogger(RunLocalAgents.class)
            .info("Waiting for the nodes. {}", silent.getMessage());
        do {
          Thread.sleep(Duration.ofSeconds(1));
        } while (!new AgentStatus(DataDirectory.of(data)).areNodesReady());
      }
    }
  }
}
