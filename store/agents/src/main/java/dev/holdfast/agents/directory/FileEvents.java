package dev.holdfast.agents.directory;

import dev.holdfast.contract.RepeatedWork;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.FileSystems;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Passes the events of the operating system to listeners, in a thread of its own. Events can be
/// missing, above all on network file systems, so they only make things faster.
final class FileEvents implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(FileEvents.class);

  /// The event of a write can arrive a moment after that of the file's creation. So a file counts
  /// as renamed only after this time without one.
  static final Duration PAUSE = Duration.ofMillis(200);

  enum Kind {
    CREATED,
    WRITTEN,
    DELETED,
    /// There were too many events in the directory to keep them.
    LOST
  }

  interface Listener {
    void changed(Path file, Kind kind);
  }

  private final Optional<WatchService> service;

  /// A listener for a directory receives the events of the directory and of its entries.
  private final Map<Path, Set<Listener>> listeners = new HashMap<>();

  private final Map<Path, WatchKey> keys = new HashMap<>();

  /// Symbolic links can give a directory several paths.
  private final Map<WatchKey, Set<Path>> directories = new HashMap<>();

  /// The files that have appeared and were not written to afterwards, the oldest first.
  private final SequencedMap<Path, Instant> created = new LinkedHashMap<>();

  private final Duration memory;
  private volatile boolean isOpen = true;
  private boolean hasWarned;

  /// @param memory how long the creation of a file is kept
  FileEvents(Optional<WatchService> service, Duration memory) {
    this.service = service;
    this.memory = memory;
    service.ifPresent(
        events -> RepeatedWork.start("following plan files", () -> isOpen, () -> passNext(events)));
  }

  /// Empty if the system has no events left for this user.
  static Optional<WatchService> ofSystem() {
    try {
      return Optional.of(FileSystems.getDefault().newWatchService());
    } catch (IOException | UnsupportedOperationException e) {
      log.warn(
          "File system events are unavailable, so changes are found only by polling: {}",
          e.getMessage());
      return Optional.empty();
    }
  }

  synchronized void listen(Path path, Listener listener) {
    listeners.computeIfAbsent(path, _ -> HashSet.newHashSet(1)).add(listener);
  }

  synchronized void forget(Path path, Listener listener) {
    Set<Listener> all = listeners.get(path);
    if (all != null && all.remove(listener) && all.isEmpty()) {
      listeners.remove(path);
      release(path);
    }
  }

  /// Asks for the events of the directory that has this path at the moment. Accesses the file
  /// system.
  void watch(Path directory) {
    try {
      if (service.isPresent()) {
        keep(
            directory,
            directory.register(
                service.get(),
                StandardWatchEventKinds.ENTRY_CREATE,
                StandardWatchEventKinds.ENTRY_MODIFY,
                StandardWatchEventKinds.ENTRY_DELETE));
      }
    } catch (NoSuchFileException
        | NotDirectoryException
        | AccessDeniedException
        | ClosedWatchServiceException _) {
      // Reading the directory fails too and is reported, or the planner is stopping.
    } catch (IOException e) {
      warnOnce(directory, e);
    }
  }

  private synchronized void warnOnce(Path directory, IOException cause) {
    if (!hasWarned) {
      log.warn(
          "File system events are unavailable for {}, so changes are found only by polling: {}",
          directory,
          cause.getMessage());
    }
    hasWarned = true;
  }

  private synchronized void keep(Path directory, WatchKey key) {
    if (keys.get(directory) != key) {
      release(directory);
      keys.put(directory, key);
      directories.computeIfAbsent(key, _ -> HashSet.newHashSet(1)).add(directory);
    }
  }

  private void release(Path directory) {
    WatchKey key = keys.remove(directory);
    if (key != null && directories.get(key).remove(directory) && directories.get(key).isEmpty()) {
      directories.remove(key);
      // Cancelling waits for the system's thread, which a hanging directory can block.
      Thread.startVirtualThread(key::cancel);
    }
  }

  /// When the file appeared, if no write has followed.
  synchronized Optional<Instant> createdAt(Path file) {
    return Optional.ofNullable(created.get(file));
  }

  private void passNext(WatchService events) throws InterruptedException {
    try {
      WatchKey key = events.take();
      List<WatchEvent<?>> taken = key.pollEvents();
      key.reset();
      taken.forEach(event -> pass(key, event));
    } catch (ClosedWatchServiceException _) {
      isOpen = false;
    }
  }

  private synchronized void pass(WatchKey key, WatchEvent<?> event) {
    for (Path directory : directories.getOrDefault(key, Set.of())) {
      if (event.context() instanceof Path name) {
        Path file = directory.resolve(name);
        Kind kind = kind(event);
        remember(file, kind);
        pass(file, file, kind);
        pass(directory, file, kind);
      } else {
        created.keySet().removeIf(file -> directory.equals(file.getParent()));
        listeners.keySet().stream()
            .filter(path -> path.equals(directory) || directory.equals(path.getParent()))
            .forEach(path -> pass(path, path, Kind.LOST));
      }
    }
  }

  private void pass(Path listened, Path file, Kind kind) {
    listeners.getOrDefault(listened, Set.of()).forEach(listener -> listener.changed(file, kind));
  }

  private static Kind kind(WatchEvent<?> event) {
    if (event.kind() == StandardWatchEventKinds.ENTRY_CREATE) {
      return Kind.CREATED;
    }
    return event.kind() == StandardWatchEventKinds.ENTRY_DELETE ? Kind.DELETED : Kind.WRITTEN;
  }

  private void remember(Path file, Kind kind) {
    Instant now = Instant.now();
    created.remove(file);
    while (!created.isEmpty() && created.firstEntry().getValue().plus(memory).isBefore(now)) {
      created.pollFirstEntry();
    }
    if (kind == Kind.CREATED) {
      created.put(file, now);
    }
  }

  @Override
  public void close() {
    service.ifPresent(events -> Thread.startVirtualThread(() -> close(events)));
  }

  private static void close(WatchService events) {
    try {
      events.close();
    } catch (IOException e) {
      log.warn("The watch for changes of the plan files cannot be closed: {}", e.getMessage());
    }
  }
}
