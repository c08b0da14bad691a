package dev.holdfast.chaos.region;

import dev.holdfast.chaos.cluster.AgentProcess;
import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterException;
import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.process.ArgumentFiles;
import dev.holdfast.v1.AccessRole;
import dev.holdfast.v1.AccessScope;
import dev.holdfast.v1.EnableAccessRequest;
import dev.holdfast.v1.GrantRoleRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Measures a region on a cluster as users run it: `holdfast bench region`. Nodes, planners and
/// enactors are processes with the distribution's settings, and access control is on.
///
/// The planners partly disagree, since the last one has a timeout that slow backends exceed. One of
/// the enactors is late with each write.
public final class RegionBenchmark {

  private static final int AGENTS = 3;
  private static final Duration LATENESS = Duration.ofSeconds(3);
  private static final Duration WARM_UP = Duration.ofSeconds(20);

  /// As the launcher starts planners and enactors, or their main options without it.
  private static final List<String> AGENT_JVM =
      ArgumentFiles.AGENT.options().orElse(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));

  private RegionBenchmark() {}

  /// @param drained the number of names in the comparison of a drain with a plan; 0 leaves it out
  /// @param progress receives a line at each step
  /// @throws ClusterException if the cluster does not start or stay complete
  public static RegionReport run(RegionOptions options, int drained, Consumer<String> progress)
      throws IOException, InterruptedException {
    progress.accept("starting three nodes");
    try (Cluster cluster = Cluster.start(cluster());
        HoldfastClient client = cluster.client(Cluster.OPERATOR);
        HoldfastClient putClient = cluster.client(Cluster.OPERATOR)) {
      enableAccess(client);
      Path plans = cluster.createDirectory("plans");
      progress.accept("filling the store with %,d names".formatted(options.endpoints()));
      try (RegionLoad load = RegionLoad.prepare(options, cluster, client, putClient, plans)) {
        progress.accept("starting planners and enactors");
        List<AgentProcess> planners = startPlanners(cluster, plans);
        List<AgentProcess> enactors = startEnactors(cluster);
        Runnable alive =
            () -> Stream.of(planners, enactors).flatMap(List::stream).forEach(AgentProcess::check);
        load.awaitPlanners(AGENTS, alive);
        progress.accept("warming up");
        load.run(WARM_UP);
        progress.accept("measuring for %d s".formatted(options.duration().toSeconds()));
        RegionTimes times = load.run(options.duration());
        alive.run();
        RegionReport report = load.report(times, memory(cluster.nodes(), planners, enactors));
        if (drained == 0) {
          return report;
        }
        progress.accept("draining an address of %,d names".formatted(drained));
        return report.with(RegionDrain.measure(client, load, plans, drained, planners, alive));
      }
    }
  }

  /// Three nodes with the election timeouts of `holdfast up`.
  private static ClusterOptions cluster() {
    return ClusterOptions.asDistributed("region")
        .withElectionTimeout(Duration.ofMillis(1500), Duration.ofSeconds(3))
        .withTls();
  }

  private static void enableAccess(HoldfastClient client) {
    grant(client, Cluster.OPERATOR, AccessRole.ACCESS_ROLE_ADMIN);
    for (int agent = 1; agent <= AGENTS; agent++) {
      grant(client, planner(agent), AccessRole.ACCESS_ROLE_PLANNER);
      grant(client, enactor(agent), AccessRole.ACCESS_ROLE_ENACTOR);
    }
    client.access().enable(EnableAccessRequest.getDefaultInstance());
  }

  private static void grant(HoldfastClient client, String principal, AccessRole role) {
    client
        .access()
        .grant(
            GrantRoleRequest.newBuilder()
                .setPrincipal(principal)
                .setRole(role)
                .setScope(AccessScope.newBuilder().setStore(true))
                .build());
  }

  private static String planner(int number) {
    return "planner-" + number;
  }

  private static String enactor(int number) {
    return "enactor-" + number;
  }

  private static List<AgentProcess> startPlanners(Cluster cluster, Path plans) {
    List<AgentProcess> planners = new ArrayList<>();
    for (int number = 1; number <= AGENTS; number++) {
      List<String> arguments =
          new ArrayList<>(List.of("planner", plans.toString(), "--name", planner(number)));
      if (number == AGENTS) {
        arguments.addAll(List.of("--check-timeout", RegionLoad.SHORT_TIMEOUT.toMillis() + "ms"));
      }
      planners.add(cluster.startAgent(planner(number), AGENT_JVM, arguments));
    }
    return planners;
  }

  private static List<AgentProcess> startEnactors(Cluster cluster) {
    List<AgentProcess> enactors = new ArrayList<>();
    for (int number = 1; number <= AGENTS; number++) {
      List<String> arguments = new ArrayList<>(List.of("enactor"));
      if (number == AGENTS) {
        arguments.addAll(List.of("--delay-before-write", LATENESS.toMillis() + "ms"));
      }
      enactors.add(cluster.startAgent(enactor(number), AGENT_JVM, arguments));
    }
    return enactors;
  }

  private static Map<String, Long> memory(
      List<NodeProcess> nodes, List<AgentProcess> planners, List<AgentProcess> enactors)
      throws IOException {
    Map<String, Long> most = new TreeMap<>();
    for (NodeProcess node : nodes) {
      most.merge("node", node.mostResidentBytes(), Math::max);
    }
    for (AgentProcess planner : planners) {
      most.merge("planner", planner.mostResidentBytes(), Math::max);
    }
    for (AgentProcess enactor : enactors) {
      most.merge("enactor", enactor.mostResidentBytes(), Math::max);
    }
    return most;
  }
}
