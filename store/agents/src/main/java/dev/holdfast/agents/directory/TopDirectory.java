package dev.holdfast.agents.directory;

import dev.holdfast.agents.planfile.layout.NumberFile;
import dev.holdfast.agents.planfile.layout.PlanLayout;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Finds the places of the zones in one directory, by their names alone. A place is a plan file or the
/// directory of a split zone. The planner's path may itself be one place.
final class TopDirectory implements AutoCloseable {

  record Place(DomainName zone, Path path) {}

  /// @param changed the places that may have appeared, changed or disappeared
  /// @param replaced those paths among them that are known to have changed
  /// @param all every place, if a scan was asked for
  /// @param others new entries that are no places
  /// @param misnamed a sentence for each new entry whose name is almost that of a place
  /// @param entries how many the directory has
  record Found(
      Optional<String> problem,
      List<Place> changed,
      Set<Path> replaced,
      List<Place> all,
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
  private final WatchContext around;
  private final Listing listing;

  /// Each entry, with a place for each zone that is read from it.
  private final Map<Path, List<Place>> known = new HashMap<>();

  /// The stamp of `path` while it is a place itself.
  private FileStamp single = FileStamp.MISSING;

  private boolean hasFailed;

  TopDirectory(Path path, PlanLayout layout, WatchContext around, Runnable onEvent) {
    this.layout = layout;
    this.path = path;
    this.around = around;
    this.listing =
        new Listing(
            path,
            around,
            entry -> !layout.isNamedAsSplitZone(path) && layout.isNamedAsPlanFile(entry),
            onEvent);
  }

  Found check(boolean isScan) {
    Found found = find(isScan);
    hasFailed = found.problem().isPresent();
    return found;
  }

  private Found find(boolean isScan) {
    FileStamp stamp = around.stamp(path);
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
    List<Place> place = places(path);
    boolean hasChanged = hasFailed || !stamp.equals(single);
    if (!stamp.isSameFile(single)) {
      around.events().watch(path.getParent());
    }
    single = stamp;
    return new Found(
        Optional.empty(),
        hasChanged ? place : List.of(),
        Set.of(path),
        isScan ? place : List.of(),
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
    List<Place> changed = new ArrayList<>();
    List<Path> others = new ArrayList<>();
    List<String> misnamed = new ArrayList<>();
    for (Path entry : touched) {
      if (listing.entries().contains(entry)) {
        known.computeIfAbsent(entry, _ -> place(entry, others, misnamed)).forEach(changed::add);
      } else if (known.containsKey(entry)) {
        known.remove(entry).forEach(changed::add);
      }
    }
    List<Place> all = isScan ? known.values().stream().flatMap(List::stream).toList() : List.of();
    return new Found(
        Optional.empty(), changed, listing.replaced(), all, others, misnamed, known.size());
  }

  private List<Place> places(Path entry) {
    return layout.zonesOf(entry).stream().map(zone -> new Place(zone, entry)).toList();
  }

  private List<Place> place(Path entry, List<Path> others, List<String> misnamed) {
    try {
      List<Place> place = places(entry);
      if (place.isEmpty() && !NumberFile.isNamedAsOne(entry)) {
        others.add(entry);
      }
      return place;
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
