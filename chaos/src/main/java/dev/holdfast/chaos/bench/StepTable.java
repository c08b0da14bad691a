package dev.holdfast.chaos.bench;

import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.cluster.NodeProcess.Memory;
import dev.holdfast.chaos.measure.Table;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/// Runs steps and prints a row of a Markdown table for each.
final class StepTable {

  private final PrintWriter out;
  private List<NodeProcess> nodes = List.of();

  @FunctionalInterface
  interface Work<T> {
    T run() throws IOException, InterruptedException;
  }

  StepTable(PrintWriter out) {
    this.out = out;
    out.print(Table.heading("step", "time", "resident, MiB", "heap in use, MiB", "result"));
    out.flush();
  }

  /// Adds the memory of these nodes to the rows that follow.
  void weigh(List<NodeProcess> running) {
    nodes = running;
  }

  /// @param checked describes what was verified about the result
  <T> T step(String name, Work<T> work, Function<T, String> checked)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    T result = work.run();
    Duration took = Duration.ofNanos(System.nanoTime() - start);
    List<Memory> memory = new ArrayList<>();
    for (NodeProcess node : nodes) {
      if (node.isAlive()) {
        memory.add(node.memory());
      }
    }
    out.print(
        Table.row(
            name,
            Table.number(took.toMillis() / 1000.0, "s"),
            column(memory, Memory::residentBytes),
            column(memory, Memory::heapBytes),
            checked.apply(result)));
    out.flush();
    return result;
  }

  private static String column(List<Memory> memory, ToLongFunction<Memory> part) {
    return memory.stream()
        .map(node -> Long.toString(part.applyAsLong(node) >> 20))
        .collect(Collectors.joining(" "));
  }
}
