package dev.holdfast.agents.directory;

import dev.holdfast.agents.planfile.layout.PlanLayout;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/// The files from which the contents of one zone were read. Each read of the zone creates a new
/// snapshot, so snapshots are compared by identity.
final class ZoneSnapshot {
  private final PlanLayout layout;
  private final Map<Path, FileStamp> stamps;

  /// The ids of the bytes that were read, as far as [#isOf] has found them.
  private final Map<Path, String> ids = new ConcurrentHashMap<>(0);

  /// @param stamps of the plan files and their includes. Any later write must change the stamp
  ZoneSnapshot(PlanLayout layout, Map<Path, FileStamp> stamps) {
    this.layout = layout;
    this.stamps = new HashMap<>(stamps);
  }

  static ZoneSnapshot ofPresent(PlanLayout layout, Set<Path> files) {
    return new ZoneSnapshot(
        layout, files.stream().collect(Collectors.toMap(it -> it, FileStamp::of)));
  }

  PlanLayout layout() {
    return layout;
  }

  Set<Path> files() {
    return stamps.keySet();
  }

  /// Whether the file has the bytes that were read. It may be a copy, as after git-sync or
  /// Kubernetes has switched a link.
  boolean isOf(Path file, DiskFile present) {
    if (present.stamp().equals(stamps.get(file))) {
      ids.putIfAbsent(file, present.id());
    }
    return present.id().equals(ids.get(file));
  }
}
