package dev.holdfast.replica.storage;

import dev.holdfast.file.AtomicFile;
import dev.holdfast.protocol.state.State;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The snapshots of one node, newest first. File names contain index and term, so that the
/// directory can be listed without opening files.
public final class SnapshotDirectory {

  private static final Logger LOG = LoggerFactory.getLogger(SnapshotDirectory.class);
  private static final Pattern NAME = Pattern.compile("snapshot-(\\d{19})-(\\d+)");

  private final Path directory;
  private final String cluster;

  private final CrcMark mark;

  /// Records that the data directory is about to get a snapshot with a CRC.
  interface CrcMark {
    void set() throws IOException;
  }

  private SnapshotDirectory(Path directory, String cluster, CrcMark mark) {
    this.directory = directory;
    this.cluster = cluster;
    this.mark = mark;
  }

  /// Opens snapshots that are not part of a node's data directory.
  public static SnapshotDirectory open(Path directory, String cluster) {
    return open(directory, cluster, () -> {});
  }

  /// Opens the directory, creates it where it is missing, and removes unfinished files.
  static SnapshotDirectory open(Path directory, String cluster, CrcMark mark) {
    try {
      OwnerOnly.createDirectories(directory);
      try (Stream<Path> files = Files.list(directory)) {
        for (Path part : files.filter(file -> file.toString().endsWith(".part")).toList()) {
          Files.delete(part);
        }
      }
    } catch (IOException e) {
      throw new StorageException(
          "snapshot directory %s cannot be used: %s".formatted(directory, e), e);
    }
    return new SnapshotDirectory(directory, cluster, mark);
  }

  /// All snapshots, newest first.
  public List<Snapshot> newestFirst() {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .flatMap(file -> named(file).stream())
          .sorted(Comparator.comparingLong((Snapshot it) -> it.at().index()).reversed())
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException("snapshot directory " + directory + " cannot be listed", e);
    }
  }

  public Optional<Snapshot> newest() {
    return newestFirst().stream().findFirst();
  }

  private static Optional<Snapshot> named(Path file) {
    Matcher name = NAME.matcher(file.getFileName().toString());
    return name.matches()
        ? Optional.of(
            new Snapshot(
                file,
                new LogPosition(Long.parseLong(name.group(2)), Long.parseLong(name.group(1)))))
        : Optional.empty();
  }

  /// Writes a snapshot; when this returns it is complete and on disk.
  public Snapshot write(SnapshotHeader header, State state, WritePace pace) throws IOException {
    Path file = path(header.at());
    markFor(header);
    SnapshotFile.write(file, header, state, pace);
    return new Snapshot(file, header.at());
  }

  private void markFor(SnapshotHeader header) throws IOException {
    if (SnapshotChecksum.of(header) == SnapshotChecksum.CRC_32C) {
      mark.set();
    }
  }

  /// The file in which the pieces of a snapshot from another node are collected.
  public Path partFor(LogPosition at) {
    return directory.resolve(path(at).getFileName() + ".fetched.part");
  }

  /// Adds a snapshot that came from another node and has been synced.
  ///
  /// Deletes the file if it is damaged or another cluster's.
  public Snapshot adopt(Path part, LogPosition at) throws IOException {
    try {
      SnapshotHeader header = checked(part);
      if (!header.at().equals(at)) {
        throw new StorageException(
            "snapshot %s is of %s where %s was asked for".formatted(part, header.at(), at));
      }
      markFor(header);
    } catch (StorageException refused) {
      Files.deleteIfExists(part);
      throw refused;
    }
    Path file = path(at);
    AtomicFile.publish(part, file);
    return new Snapshot(file, at);
  }

  /// The content of a snapshot file.
  public record Content(SnapshotHeader header, State state) {}

  /// Reads `snapshot`.
  ///
  /// @throws DamagedSnapshotException if the file is damaged
  /// @throws StorageException if it is another cluster's or of an unknown version
  public Content content(Snapshot snapshot) {
    SnapshotHeader header = checked(snapshot.file());
    return new Content(
        header, SnapshotFile.state(snapshot.file(), Runtime.getRuntime().maxMemory()));
  }

  private SnapshotHeader checked(Path file) {
    SnapshotHeader header = SnapshotFile.verify(file);
    if (!header.cluster().equals(cluster)) {
      throw new StorageException(
          "snapshot %s is of cluster '%s', and this node is of '%s'; move the file away"
              .formatted(file, header.cluster(), cluster));
    }
    return header;
  }

  /// Renames a damaged snapshot so that it no longer counts as one, and keeps it for an
  /// investigation.
  public void putAside(Snapshot snapshot) {
    Path aside = snapshot.file().resolveSibling(snapshot.file().getFileName() + ".damaged");
    try {
      Files.move(snapshot.file(), aside);
      AtomicFile.syncDirectory(directory);
    } catch (IOException e) {
      throw new StorageException(
          "the damaged snapshot %s cannot be moved aside: %s".formatted(snapshot.file(), e), e);
    }
  }

  /// Deletes all but the newest `kept` and those whose index is among `needed`.
  public void keepNewest(int kept, Set<Long> needed) {
    List<Snapshot> needless =
        newestFirst().stream().skip(kept).filter(it -> !needed.contains(it.at().index())).toList();
    for (Snapshot old : needless) {
      try {
        Files.deleteIfExists(old.file());
      } catch (IOException e) {
        LOG.warn("The old snapshot {} cannot be deleted and takes up space", old.file(), e);
      }
    }
  }

  private Path path(LogPosition at) {
    return directory.resolve("snapshot-%019d-%d".formatted(at.index(), at.term()));
  }
}
