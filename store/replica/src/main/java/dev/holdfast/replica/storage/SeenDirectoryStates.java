package dev.holdfast.replica.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The newest state that this node has seen of each other member's directory, kept on its disk. A
/// member that was restored from an old copy of its directory cannot notice that itself; the others
/// can, from this.
public final class SeenDirectoryStates implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(SeenDirectoryStates.class);

  /// A log grows all the time, and this is written that often for it. Starts and terms are written
  /// as they come.
  private static final Duration PACE = Duration.ofSeconds(10);

  private final SmallFile file;
  private final Map<String, DirectoryState> seen;
  private Map<String, DirectoryState> written;
  private long triedNanos = System.nanoTime();
  private boolean failing;

  private SeenDirectoryStates(SmallFile file, Map<String, DirectoryState> seen) {
    this.file = file;
    this.seen = seen;
    this.written = Map.copyOf(seen);
  }

  /// @param path of a file that may be missing; an unreadable one is replaced
  public static SeenDirectoryStates read(Path path) {
    SmallFile file = new SmallFile(path);
    Map<String, DirectoryState> seen = new TreeMap<>();
    if (file.exists()) {
      try {
        Properties properties = file.properties();
        for (String node : properties.stringPropertyNames()) {
          seen.put(node, state(properties.getProperty(node).split(" ", -1)));
        }
      } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
        LOG.warn(
            "{} cannot be read and is replaced; until the other members have answered again, this"
                + " node cannot recognise an old copy of a member's directory",
            file.path(),
            e);
        seen.clear();
      }
    }
    return new SeenDirectoryStates(file, seen);
  }

  private static DirectoryState state(String[] parts) {
    return new DirectoryState(
        Long.parseLong(parts[0]), parts[1], Long.parseLong(parts[2]), Long.parseLong(parts[3]));
  }

  public synchronized Optional<DirectoryState> of(String node) {
    return Optional.ofNullable(seen.get(node));
  }

  /// Stores what a member reported of its directory. A new start is on the disk when this returns,
  /// unless the write fails; then the next [#keep] tries again.
  public synchronized void note(String node, DirectoryState state) {
    seen.merge(node, state, DirectoryState::and);
    DirectoryState before = written.get(node);
    if (!failing && (before == null || before.start() < seen.get(node).start())) {
      write();
    }
  }

  /// Writes changes, at most once in [#PACE].
  public synchronized void keep() {
    boolean due = System.nanoTime() - triedNanos >= PACE.toNanos() && !seen.equals(written);
    if (due || !failing && seen.keySet().stream().anyMatch(this::hasNewTerm)) {
      write();
    }
  }

  private boolean hasNewTerm(String node) {
    return !written.containsKey(node) || written.get(node).term() < seen.get(node).term();
  }

  private void write() {
    triedNanos = System.nanoTime();
    try {
      file.write(text());
      written = Map.copyOf(seen);
      failing = false;
    } catch (IOException e) {
      if (!failing) {
        LOG.warn(
            "The state of the other members' directories could not be written; trying again", e);
      }
      failing = true;
    }
  }

  private String text() {
    StringBuilder text = new StringBuilder("# member=start, its id, term, log entry\n");
    seen.forEach((node, state) ->
        text.append(
            "%s=%d %s %d %d\n"
                .formatted(
                    node.replace(" ", "\\ "),
                    state.start(),
                    state.startId(),
                    state.term(),
                    state.index())));
    return text.toString();
  }

  @Override
  public synchronized void close() {
    if (!seen.equals(written)) {
      write();
    }
  }
}
