package dev.holdfast.agents.directory;

import dev.holdfast.agents.planfile.layout.NumberFile;
import dev.holdfast.agents.planfile.layout.PlanLayout;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the zone paths in one directory. It reads only the files whose SOA can decide their zone.
/// A zone path is a plan file or the directory of a split zone. The planner's path may itself be
/// one zone path.
final class TopDirectory implements AutoCloseable {

  record ZonePath(DomainName zone, Path path) {}

  /// @param changed the zone paths that may have appeared, changed or disappeared
  /// @param replaced those paths among them that are known to have changed
  /// @param all every zone path, if a scan was asked for
  /// @param others new entries that are no zone paths
  /// @param misnamed a sentence for each new entry whose name is almost that of a zone path
  /// @param entries how many the directory has
  record Found(
      Optional<String> problem,
      List<ZonePath> changed,
      Set<Path> replaced,
      List<ZonePath> all,
      List<Path> others,
      List<String> misnamed,
      int entries) {

    static Found failure(Path path, String reason) {
      return new Found(
          Optional.of(path + ": " + reason),
          List.of(),
          Set.of(),
          List.of(),
          List.of(),
          List.of(),
          0);
    }
  }

  private final Path path;
  private final PlanLayout layout;
  private final WatchContext context;
  private final Listing listing;

  /// Each entry, with a zone path for each zone that is read from it.
  private final Map<Path, List<ZonePath>> known = new HashMap<>();

  /// The stamp of `path` while it is a zone path itself.
  private FileStamp single = FileStamp.MISSING;

  private boolean hasFailed;

  TopDirectory(Path path, PlanLayout layout, WatchContext context, Runnable onEvent) {
    this.layout = layout;
    this.path = path;
    this.context = context;
    this.listing =
        new Listing(
            path,
            context,
            // A link to a directory of plan files may have the name of a BIND file.
            entry ->
                !layout.isNamedAsSplitZone(path)
                    && layout.isNamedAsPlanFile(entry)
                    && !layout.isNamedAsBindFile(entry),
            onEvent);
  }

  Found check(boolean isScan) {
    Found found = find(isScan);
    hasFailed = found.problem().isPresent();
    return found;
  }

  private Found find(boolean isScan) {
    FileStamp stamp = context.stamp(path);
    try {
      return switch (stamp.kind()) {
        case FILE -> single(stamp, isScan);
        case DIRECTORY -> layout.isNamedAsSplitZone(path) ? single(stamp, isScan) : entries(isScan);
        case MISSING, BROKEN_LINK, UNUSABLE -> Found.failure(path, stamp.problem());
      };
    } catch (IOException e) {
      return Found.failure(path, FileStamp.reason(e));
    } catch (InvalidRecordException e) {
      return Found.failure(path, "its name is not that of a zone: " + e.getMessage());
    }
  }

  private Found single(FileStamp stamp, boolean isScan) {
    if (stamp.kind() == FileStamp.Kind.FILE && !layout.isNamedAsPlanFile(path)) {
      return Found.failure(
          path, "a plan file is named after its zone: eu.example.yaml or eu.example.zone");
    }
    // The listing of a split zone belongs to its WatchedZone, and a file has none.
    listing.close();
    List<ZonePath> zonePath = zonePaths(path);
    boolean hasChanged = hasFailed || !stamp.equals(single);
    if (!stamp.isSameFile(single)) {
      context.events().watch(path.getParent());
    }
    single = stamp;
    return new Found(
        Optional.empty(),
        hasChanged ? zonePath : List.of(),
        Set.of(path),
        isScan ? zonePath : List.of(),
        List.of(),
        List.of(),
        1);
  }

  private Found entries(boolean isScan) throws IOException {
    Set<Path> touched = listing.update(isScan);
    if (listing.stamp().kind() != FileStamp.Kind.DIRECTORY) {
      return Found.failure(path, listing.stamp().problem());
    }
    if (hasFailed) {
      touched.addAll(known.keySet());
    }
    List<ZonePath> changed = new ArrayList<>();
    List<Path> others = new ArrayList<>();
    List<String> misnamed = new ArrayList<>();
    for (Path entry : touched) {
      if (listing.entries().contains(entry)) {
        if (layout.isNamedAsBindFile(entry) && !Files.isDirectory(entry)) {
          // The file may have replaced a directory.
          known.remove(entry, List.of());
        }
        known.computeIfAbsent(entry, _ -> zonePath(entry, others, misnamed)).forEach(changed::add);
      } else if (known.containsKey(entry)) {
        known.remove(entry).forEach(changed::add);
      }
    }
    for (Path entry : isScan ? known.keySet() : touched) {
      if (known.containsKey(entry) && layout.mayGoBySoa(entry)) {
        followSoa(entry, changed);
      }
    }
    List<ZonePath> all =
        isScan ? known.values().stream().flatMap(List::stream).toList() : List.of();
    return new Found(
        Optional.empty(), changed, listing.replaced(), all, others, misnamed, known.size());
  }

  /// Adds the zone that an edit has given the entry. Its former zone keeps the path, and decides by
  /// itself whether the file has left it or is damaged.
  private void followSoa(Path entry, List<ZonePath> changed) {
    List<ZonePath> before = known.get(entry);
    if (before.isEmpty()) {
      return;
    }
    layout
        .zoneOfSoa(entry)
        .map(zone -> new ZonePath(zone, entry))
        .filter(now -> !before.contains(now))
        .ifPresent(now -> {
          known.put(entry, Stream.concat(before.stream(), Stream.of(now)).toList());
          changed.add(now);
        });
  }

  private List<ZonePath> zonePaths(Path entry) {
    return layout.zonesOf(entry).stream().map(zone -> new ZonePath(zone, entry)).toList();
  }

  private List<ZonePath> zonePath(Path entry, List<Path> others, List<String> misnamed) {
    try {
      List<ZonePath> zonePath =
          layout.isNamedAsBindFile(entry) && Files.isDirectory(entry)
              ? List.of()
              : zonePaths(entry);
      if (zonePath.isEmpty() && !NumberFile.isNamedAsOne(entry)) {
        others.add(entry);
      }
      return zonePath;
    } catch (InvalidRecordException e) {
      misnamed.add(
          "%s is ignored, because its name is not that of a zone: %s"
              .formatted(entry, e.getMessage()));
      return List.of();
    }
  }

  @Override
  public void close() {
    listing.close();
  }
}
