package dev.holdfast.chaos.seeded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.testing.mutation.ChangedClasses;
import dev.holdfast.testing.mutation.Edit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Adds changed classes to nodes, and checks afterwards that the nodes ran them. Without that check
/// a bug that was never there would look like a bug that no judge finds.
final class ChangedNodes {

  private final Path directory;
  private final List<Path> changed = new ArrayList<>();

  /// @param directory for the classes, and for the nodes' lists of loaded classes
  ChangedNodes(Path directory) {
    this.directory = directory;
  }

  /// Lets each node list the classes that it loads, and where it found them.
  ClusterOptions withLists(ClusterOptions options) {
    String list = "-Xlog:class+load=info:file=%s/loaded-%%p:none:filecount=0".formatted(directory);
    return options.withJvm(Stream.concat(options.jvm().stream(), Stream.of(list)).toList());
  }

  ClusterOptions with(List<String> nodes, List<Edit> edits, ClusterOptions options)
      throws IOException {
    if (edits.isEmpty()) {
      return options;
    }
    Path classes =
        ChangedClasses.of(
            edits,
            Files.createTempDirectory(directory, "changed"),
            System.getProperty("java.class.path"));
    changed.add(classes);
    ClusterOptions result = options;
    for (String node : nodes) {
      result = result.withClasses(node, classes);
    }
    return result;
  }

  /// Fails unless some node has loaded every changed class.
  void assertLoaded() throws IOException {
    String loaded = lists();
    for (Path classes : changed) {
      for (String name : names(classes)) {
        assertThat(loaded.contains("%s source: file:%s/".formatted(name, classes)))
            .as("the bug was not loaded: no node ran the changed %s", name)
            .isTrue();
      }
    }
  }

  private String lists() throws IOException {
    StringBuilder all = new StringBuilder();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file :
          files.filter(it -> it.getFileName().toString().startsWith("loaded-")).toList()) {
        all.append(Files.readString(file));
      }
    }
    return all.toString();
  }

  /// The changed classes without those nested in them, which a node may never need.
  private static List<String> names(Path classes) throws IOException {
    try (Stream<Path> files = Files.walk(classes)) {
      return files
          .map(file -> classes.relativize(file).toString())
          .filter(file -> file.endsWith(".class") && !file.contains("$"))
          .map(file -> file.substring(0, file.length() - ".class".length()).replace('/', '.'))
          .collect(Collectors.toList());
    }
  }
}
