package dev.holdfast.cli.running;

import java.util.List;
import java.util.stream.Collectors;

/// The processes that `up` has started.
///
/// @param processes in the order in which they were started
/// @param servers gRPC addresses of the nodes, `host:port`
/// @param isProtected whether they are called by the certificates in the directory
public record RunningCluster(
    List<RunningProcess> processes, List<String> servers, boolean isProtected) {

  public RunningCluster {
    processes = List.copyOf(processes);
    servers = List.copyOf(servers);
  }

  public List<RunningProcess> alive() {
    return processes.stream().filter(RunningProcess::isAlive).toList();
  }

  /// Those that have ended, for whatever reason.
  public List<RunningProcess> dead() {
    return processes.stream().filter(process -> !process.isAlive()).toList();
  }

  /// How many processes are alive, and which have ended.
  public String summary() {
    String ended = dead().stream().map(RunningProcess::name).collect(Collectors.joining(", "));
    return "%d of its %d processes are alive%s"
        .formatted(
            alive().size(),
            processes.size(),
            ended.isEmpty() ? "" : ", and these have ended: " + ended);
  }
}
