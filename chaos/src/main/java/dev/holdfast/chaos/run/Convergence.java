package dev.holdfast.chaos.run;

import dev.holdfast.chaos.answer.Answer;
import dev.holdfast.chaos.answer.Question;
import dev.holdfast.chaos.answer.Question.Family;
import dev.holdfast.chaos.answer.Stopwatch;
import dev.holdfast.chaos.cluster.ClusterException;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.run.client.DnsChecker;
import dev.holdfast.chaos.run.client.Zone;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Waits until nodes answer with a new plan.
record Convergence(DnsChecker dns, Stopwatch stopwatch) {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  /// Waits until each of these nodes answers every planned name with a newer plan than any of them
  /// had answered with before the call.
  ///
  /// @return how long that took, or the nodes' last answers
  Reached await(List<NodeProcess> nodes, Duration bound) throws InterruptedException {
    long newest =
        nodes.stream()
            .flatMap(node -> Zone.PLANNED.stream().map(name -> generation(node, name)))
            .mapToLong(Long::longValue)
            .max()
            .orElse(0);
    Duration began = stopwatch.elapsed();
    while (true) {
      Duration took = stopwatch.elapsed().minus(began);
      List<String> behind =
          nodes.stream()
              .flatMap(node ->
                  Zone.PLANNED.stream()
                      .filter(name -> generation(node, name) <= newest)
                      .map(name ->
                          "%s still answers %s with plan %d"
                              .formatted(node.id(), name, generation(node, name))))
              .toList();
      if (behind.isEmpty() || took.compareTo(bound) > 0) {
        return new Reached(took, behind);
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }

  /// Waits until `node` answers each planned name with what the others had answered with before the
  /// call, or something newer.
  ///
  /// @return how long that took, or its last answers
  Reached awaitCurrent(NodeProcess node, List<NodeProcess> others, Duration bound)
      throws InterruptedException {
    Map<String, Long> newest = new TreeMap<>();
    for (String name : Zone.PLANNED) {
      others.forEach(other -> newest.merge(name, generation(other, name), Math::max));
    }
    Duration began = stopwatch.elapsed();
    while (true) {
      Duration took = stopwatch.elapsed().minus(began);
      List<String> behind =
          newest.keySet().stream()
              .filter(name -> generation(node, name) < newest.get(name))
              .toList();
      if (behind.isEmpty() || took.compareTo(bound) > 0) {
        return new Reached(took, behind);
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }

  /// Waits until all nodes answer with the first number again, after [Zone#renumber].
  ///
  /// @throws ClusterException if a node does not
  static void awaitRenumbering(List<NodeProcess> nodes, Duration bound)
      throws InterruptedException {
    Stopwatch stopwatch = Stopwatch.start();
    try (DnsChecker dns = new DnsChecker(stopwatch, bound)) {
      Convergence convergence = new Convergence(dns, stopwatch);
      nodes.forEach(dns::addNode);
      for (NodeProcess node : nodes) {
        while (convergence.generation(node, Zone.PLANNED.getFirst()) != 1) {
          if (stopwatch.elapsed().compareTo(bound) > 0) {
            throw new ClusterException(
                "node %s does not answer with the first plan of the segment after %d s"
                    .formatted(node.id(), bound.toSeconds()));
          }
          Thread.sleep(POLL_INTERVAL);
        }
      }
    }
  }

  /// @param behind the names that still have an older plan; empty if all converged
  record Reached(Duration took, List<String> behind) {}

  private long generation(NodeProcess node, String name) {
    return dns.latest(node, new Question(name, Family.A)) instanceof Answer.Addresses(long plan)
        ? plan
        : 0;
  }
}
