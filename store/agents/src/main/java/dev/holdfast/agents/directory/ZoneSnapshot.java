package dev.holdfast.agents.directory;

import dev.holdfast.agents.planfile.layout.PlanLayout;
import dev.holdfast.record.DomainName;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/// The files from which the contents of one zone were read. Each read of the zone creates a new
/// snapshot, so snapshots are compared by identity.
final class ZoneSnapshot {

  /// Stands for all zones that the caller does not know of. Their snapshot has no files, so a file
  /// of such a zone, on the disk or in the commit, differs from it. No zone can have this name.
  static final DomainName OTHERS = DomainName.of("others.").in(DomainName.ROOT);

  private final PlanLayout layout;
  private final Map<Path, FileStamp> stamps;
  private final Set<DomainName> known;

  /// The ids of the bytes that were read, as far as [#isOf] has found them.
  private final Map<Path, String> ids = new ConcurrentHashMap<>(0);

  /// @param stamps of the plan files and their includes. Any later write must change the stamp
  ZoneSnapshot(PlanLayout layout, Map<Path, FileStamp> stamps) {
    this(layout, stamps, Set.of());
  }

  private ZoneSnapshot(PlanLayout layout, Map<Path, FileStamp> stamps, Set<DomainName> known) {
    this.layout = layout;
    this.stamps = new HashMap<>(stamps);
    this.known = Set.copyOf(known);
  }

  /// The snapshot of [#OTHERS].
  static ZoneSnapshot ofOthers(PlanLayout layout, Set<DomainName> known) {
    return new ZoneSnapshot(layout, Map.of(), known);
  }

  /// For [#OTHERS], the zones that it does not stand for.
  Set<DomainName> known() {
    return known;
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
