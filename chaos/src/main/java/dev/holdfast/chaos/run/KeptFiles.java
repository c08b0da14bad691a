package dev.holdfast.chaos.run;

import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.history.History;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/// Keeps the records of a run for analysis: the clients' history, and each node's log, trace and
/// data.
record KeptFiles(Path directory) {

  void keep(History history, Cluster cluster, Path traces) throws IOException {
    Files.createDirectories(directory);
    history.write(directory.resolve("history.jsonl"));
    copy(traces, directory);
    for (NodeProcess node : cluster.nodes()) {
      copy(node.configFile().getParent(), directory.resolve(node.id()));
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    List<Path> files;
    try (Stream<Path> all = Files.walk(from)) {
      files = all.filter(Files::isRegularFile).toList();
    }
    for (Path file : files) {
      Path copied = to.resolve(from.relativize(file).toString());
      Files.createDirectories(copied.getParent());
      Files.copy(file, copied, StandardCopyOption.REPLACE_EXISTING);
    }
  }
}
