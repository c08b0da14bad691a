package dev.holdfast.chaos.judge.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Keeps log files that nodes delete after a snapshot. Each file gets a hard link here as soon as
/// it is complete, so it stays when the node deletes it.
public final class LogArchive {

  public static final LogArchive NONE = new LogArchive(Path.of(""));

  private static final Pattern COMPLETE = Pattern.compile("log_\\d+-\\d+");

  private static final int ORDER_DIGITS = 9;

  private final Path directory;
  private int files;
  private long discardedIndex = -1;

  private LogArchive(Path directory) {
    this.directory = directory;
  }

  /// @param directory on the same disk as the nodes' directories
  public static LogArchive in(Path directory) throws IOException {
    return new LogArchive(Files.createDirectories(directory));
  }

  /// Links the files that a node has completed since the last call.
  public synchronized void take(String node, Path dataDirectory) throws IOException {
    Path kept = Files.createDirectories(directory.resolve(node));
    try (Stream<Path> known = Files.list(kept)) {
      SortedSet<String> names = new TreeSet<>();
      known.forEach(file -> names.add(name(file).substring(ORDER_DIGITS + 1)));
      for (Path file : complete(dataDirectory)) {
        if (!names.contains(name(file)) && lastIndex(file) > discardedIndex) {
          link(file, kept.resolve("%09d-%s".formatted(++files, name(file))));
        }
      }
    }
  }

  /// Deletes the files that end at or before `index`, and does not link them again.
  public synchronized void discardUpTo(long index) throws IOException {
    discardedIndex = index;
    for (String node : nodes()) {
      for (Path file : of(node)) {
        if (lastIndex(file) <= index) {
          Files.delete(file);
        }
      }
      if (of(node).isEmpty()) {
        Files.delete(directory.resolve(node));
      }
    }
  }

  private static long lastIndex(Path file) {
    return Long.parseLong(name(file).substring(name(file).lastIndexOf('-') + 1));
  }

  private static List<Path> complete(Path dataDirectory) throws IOException {
    Path raft = dataDirectory.resolve("raft");
    if (!Files.isDirectory(raft)) {
      return List.of();
    }
    try (Stream<Path> all = Files.walk(raft, 3)) {
      return all.filter(file -> COMPLETE.matcher(name(file)).matches()).sorted().toList();
    }
  }

  private static void link(Path file, Path second) throws IOException {
    try {
      Files.createLink(second, file);
    } catch (NoSuchFileException _) {
      // The node has truncated or deleted it in the meantime.
    }
  }

  private static String name(Path file) {
    return file.getFileName().toString();
  }

  SortedSet<String> nodes() throws IOException {
    SortedSet<String> nodes = new TreeSet<>();
    if (this != NONE) {
      try (Stream<Path> all = Files.list(directory)) {
        all.forEach(node -> nodes.add(name(node)));
      }
    }
    return nodes;
  }

  /// The files of one node, in the order in which they were completed.
  List<Path> of(String node) throws IOException {
    if (!nodes().contains(node)) {
      return List.of();
    }
    try (Stream<Path> all = Files.list(directory.resolve(node))) {
      return all.sorted().toList();
    }
  }
}
