package dev.holdfast.replica.storage;

import dev.holdfast.file.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.TreeSet;

/// The ids of all other members that this node has ever seen run, kept on its disk.
///
/// A member that lost its data believes that it is new. The other members recognise its id here.
public final class KnownNodeIds {

  private final Path file;
  private final TreeSet<String> ids;

  private KnownNodeIds(Path file, TreeSet<String> ids) {
    this.file = file;
    this.ids = ids;
  }

  /// @param file need not be there yet
  public static KnownNodeIds read(Path file) throws IOException {
    TreeSet<String> ids = new TreeSet<>();
    if (Files.exists(file)) {
      // Invalid bytes, after a fault of the disk, become ids that no node has.
      new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines().forEach(ids::add);
    }
    return new KnownNodeIds(file, ids);
  }

  public synchronized boolean include(String node) {
    return ids.contains(node);
  }

  /// Adds `nodes`. Writes the file only if one of them is new.
  public synchronized void add(Collection<String> nodes) throws IOException {
    TreeSet<String> all = new TreeSet<>(ids);
    if (all.addAll(nodes)) {
      byte[] text = (String.join("\n", all) + "\n").getBytes(StandardCharsets.UTF_8);
      AtomicFile.replaceOwn(file, out -> out.write(text));
      ids.addAll(all);
    }
  }
}
