package dev.holdfast.agents.directory;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/// The entries of one directory. Events keep them current, so that one changed entry does not cost
/// a listing of all.
final class Listing implements AutoCloseable {

  private final Path directory;
  private final WatchContext context;
  private final Predicate<Path> isPlanFile;
  private final FileEvents.Listener listener;

  /// Whether each entry exists after its last event.
  private final Map<Path, Boolean> noticed = new ConcurrentHashMap<>();

  private final AtomicBoolean hasLostEvents = new AtomicBoolean();
  private Set<Path> entries = new HashSet<>();
  private Set<Path> replaced = Set.of();
  private FileStamp stamp = FileStamp.MISSING;

  /// @param isPlanFile judges an entry by its name
  /// @param onEvent runs when [#update] has something to do
  Listing(Path directory, WatchContext context, Predicate<Path> isPlanFile, Runnable onEvent) {
    this.directory = directory;
    this.context = context;
    this.isPlanFile = isPlanFile;
    this.listener =
        (file, kind) -> {
          if (file.equals(directory)) {
            hasLostEvents.compareAndSet(false, kind == FileEvents.Kind.LOST);
          } else if (kind != FileEvents.Kind.WRITTEN || isPlanFile.test(file)) {
            noticed.put(file, kind != FileEvents.Kind.DELETED);
          } else {
            return;
          }
          onEvent.run();
        };
    context.events().listen(directory, listener);
  }

  Set<Path> entries() {
    return entries;
  }

  /// The stamp of the directory itself at the last update.
  FileStamp stamp() {
    return stamp;
  }

  /// The entries of the last update that are known to be other files than before, or to be gone.
  Set<Path> replaced() {
    return replaced;
  }

  /// A path that is not a directory has no entries.
  ///
  /// @param isScan whether to list the directory even if it seems unchanged
  /// @return the entries that may have appeared, changed or disappeared
  Set<Path> update(boolean isScan) throws IOException {
    Set<Path> touched = new HashSet<>();
    for (Path entry : noticed.keySet()) {
      touched.add(entry);
      if (noticed.remove(entry)) {
        entries.add(entry);
      } else {
        entries.remove(entry);
      }
    }
    replaced = new HashSet<>(touched);
    FileStamp before = stamp;
    FileStamp now = context.stamp(directory);
    boolean isAllStale =
        hasLostEvents.getAndSet(false)
            || !now.isSameFile(before)
            || touched.isEmpty() && !now.equals(before)
            || touched.stream().anyMatch(this::isOtherLink);
    if (isAllStale || isScan) {
      // If the listing fails, the next update treats all entries as stale.
      stamp = FileStamp.MISSING;
      Set<Path> listed =
          now.kind() == FileStamp.Kind.DIRECTORY ? list(isAllStale) : new HashSet<>();
      for (Path entry : listed) {
        if (!entries.remove(entry) || isAllStale) {
          touched.add(entry);
        }
      }
      touched.addAll(entries);
      replaced.addAll(now.isSameFile(before) ? entries : touched);
      entries = listed;
    }
    stamp = now;
    return touched;
  }

  /// Plan files may be links that lead through this one, as Kubernetes' lead through `..data`.
  private boolean isOtherLink(Path entry) {
    try {
      // Unlike a stat, this does not wait for a file system that is mounted at the entry.
      return !isPlanFile.test(entry) && Files.readSymbolicLink(entry) != null;
    } catch (IOException _) {
      return false;
    }
  }

  private Set<Path> list(boolean mayBeNew) throws IOException {
    if (mayBeNew) {
      context.events().watch(directory);
    }
    Set<Path> listed = new HashSet<>();
    try (DirectoryStream<Path> stream = Files.newDirectoryStream(directory)) {
      stream.forEach(listed::add);
    } catch (DirectoryIteratorException e) {
      throw e.getCause();
    }
    return listed;
  }

  @Override
  public void close() {
    context.events().forget(directory, listener);
  }
}
