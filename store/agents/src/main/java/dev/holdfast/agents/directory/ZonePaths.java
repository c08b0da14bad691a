package dev.holdfast.agents.directory;

import dev.holdfast.agents.planfile.layout.PlanLayout;
import dev.holdfast.agents.planfile.layout.SplitZone;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Assigns the plan files of a layout to their zones by their names, on the disk or in a commit.
final class ZonePaths {

  interface Directories {
    /// The names of the entries; none if the path is no directory.
    Collection<String> names(Path directory) throws IOException;
  }

  private record Place(Path path, List<DomainName> zones, boolean isSplit) {}

  private final PlanLayout layout;

  /// The entries of each top directory at its last listing, because parsing their names takes longer
  /// than listing them.
  private final Map<Path, Map<String, Place>> known = new HashMap<>();

  ZonePaths(PlanLayout layout) {
    this.layout = layout;
  }

  PlanLayout layout() {
    return layout;
  }

  /// The plan files of the wanted zones. A split zone without files is given as its directory.
  Map<DomainName, List<Path>> files(Directories directories, Set<DomainName> wanted) throws IOException {
    Map<DomainName, List<Path>> files = new HashMap<>();
    for (Place place : places(directories)) {
      for (DomainName zone : place.zones()) {
        if (wanted.contains(zone)) {
          files.computeIfAbsent(zone, _ -> new ArrayList<>(1)).addAll(filesAt(place, directories));
        }
      }
    }
    return files;
  }

  boolean hasAny(Directories directories) throws IOException {
    return places(directories).stream().anyMatch(it -> !it.zones().isEmpty());
  }

  private static List<Path> filesAt(Place place, Directories directories) throws IOException {
    List<Path> files =
        place.isSplit()
            ? directories.names(place.path()).stream()
                .map(place.path()::resolve)
                .filter(SplitZone::isRead)
                .toList()
            : List.of();
    return files.isEmpty() ? List.of(place.path()) : files;
  }

  private List<Place> places(Directories directories) throws IOException {
    List<Place> places = new ArrayList<>();
    for (Path top : layout.tops()) {
      if (layout.isSingle(top)) {
        String name = top.getFileName().toString();
        if (directories.names(top.toAbsolutePath().getParent()).contains(name)) {
          places.add(place(top.resolveSibling(""), name));
        }
      } else {
        Map<String, Place> before = known.getOrDefault(top, Map.of());
        Map<String, Place> now = new HashMap<>();
        for (String name : directories.names(top)) {
          now.put(name, before.containsKey(name) ? before.get(name) : place(top, name));
        }
        known.put(top, now);
        places.addAll(now.values());
      }
    }
    return places;
  }

  private Place place(Path directory, String name) {
    try {
      Path path = directory.resolve(name);
      return new Place(path, layout.zonesOf(path), layout.isNamedAsSplitZone(path));
    } catch (InvalidRecordException | InvalidPathException _) {
      // The entry belongs to no zone. The listing of the plan files reports its name.
      return new Place(directory, List.of(), false);
    }
  }
}
