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
import java.util.function.Predicate;

/// Assigns the plan files of a layout to their zones by their names, on the disk or in a commit.
final class ZonePaths {

  interface Directories {
    /// The names of the entries; none if the path is no directory.
    Collection<String> names(Path directory) throws IOException;
  }

  private record TopEntry(Path path, List<DomainName> zones, boolean isSplit, boolean mayGoBySoa) {}

  private final PlanLayout layout;

  /// The entries of each top directory at its last listing, because parsing their names takes
  /// longer than listing them.
  private final Map<Path, Map<String, TopEntry>> known = new HashMap<>();

  ZonePaths(PlanLayout layout) {
    this.layout = layout;
  }

  PlanLayout layout() {
    return layout;
  }

  /// The plan files of the wanted zones. A split zone without files is given as its directory.
  Map<DomainName, List<Path>> files(Directories directories, Map<DomainName, ZoneSnapshot> wanted)
      throws IOException {
    Map<DomainName, List<Path>> files = filesOf(directories, wanted::containsKey);
    ZoneSnapshot others = wanted.get(ZoneSnapshot.OTHERS);
    if (others != null) {
      files.put(
          ZoneSnapshot.OTHERS,
          filesOf(directories, zone -> !others.known().contains(zone)).values().stream()
              .filter(own -> layout.skipped(own).isEmpty())
              .flatMap(List::stream)
              .toList());
    }
    return files;
  }

  private Map<DomainName, List<Path>> filesOf(
      Directories directories, Predicate<DomainName> isWanted) throws IOException {
    Map<DomainName, List<Path>> files = new HashMap<>();
    for (TopEntry topEntry : topEntries(directories)) {
      for (DomainName zone : topEntry.zones()) {
        if (isWanted.test(zone)) {
          files
              .computeIfAbsent(zone, _ -> new ArrayList<>(1))
              .addAll(filesAt(topEntry, directories));
        }
      }
    }
    return files;
  }

  boolean hasAny(Directories directories) throws IOException {
    return topEntries(directories).stream().anyMatch(it -> !it.zones().isEmpty());
  }

  private static List<Path> filesAt(TopEntry topEntry, Directories directories) throws IOException {
    List<Path> files =
        topEntry.isSplit()
            ? directories.names(topEntry.path()).stream()
                .map(topEntry.path()::resolve)
                .filter(SplitZone::isRead)
                .toList()
            : List.of();
    return files.isEmpty() ? List.of(topEntry.path()) : files;
  }

  private List<TopEntry> topEntries(Directories directories) throws IOException {
    List<TopEntry> topEntries = new ArrayList<>();
    for (Path top : layout.tops()) {
      if (layout.isSingle(top)) {
        String name = top.getFileName().toString();
        if (directories.names(top.toAbsolutePath().getParent()).contains(name)) {
          topEntries.add(topEntry(top.resolveSibling(""), name));
        }
      } else {
        Map<String, TopEntry> before = known.getOrDefault(top, Map.of());
        Map<String, TopEntry> now = new HashMap<>();
        for (String name : directories.names(top)) {
          TopEntry last = before.get(name);
          now.put(name, last == null || last.mayGoBySoa() ? topEntry(top, name) : last);
        }
        known.put(top, now);
        topEntries.addAll(now.values());
      }
    }
    return topEntries;
  }

  private TopEntry topEntry(Path directory, String name) {
    try {
      Path path = directory.resolve(name);
      return new TopEntry(
          path, layout.zonesOf(path), layout.isNamedAsSplitZone(path), layout.mayGoBySoa(path));
    } catch (InvalidRecordException | InvalidPathException _) {
      // The entry belongs to no zone. The listing of the plan files reports its name.
      return new TopEntry(directory, List.of(), false, false);
    }
  }
}
