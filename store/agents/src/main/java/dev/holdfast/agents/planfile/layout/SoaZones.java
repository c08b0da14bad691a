package dev.holdfast.agents.planfile.layout;

import dev.holdfast.record.DomainName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Remembers [BindFile#zoneOfSoa] until a file changes, because a planner asks at every scan.
final class SoaZones {

  private record Known(List<Object> version, Optional<DomainName> zone) {}

  private final Map<Path, Known> known = new ConcurrentHashMap<>();

  Optional<DomainName> of(Path file, PlanFileName name) {
    BasicFileAttributes now;
    try {
      now = Files.readAttributes(file, BasicFileAttributes.class);
    } catch (IOException _) {
      // The reading of the file reports the cause.
      known.remove(file);
      return Optional.empty();
    }
    List<Object> version =
        List.of(String.valueOf(now.fileKey()), now.size(), now.lastModifiedTime());
    Known last = known.get(file);
    if (last == null || !last.version().equals(version)) {
      BindFile read = new BindFile(file, name);
      // New permissions or an included file repair it without a change of its version.
      if (read.isDamaged()) {
        return Optional.empty();
      }
      last = new Known(version, read.zoneOfSoa());
      known.put(file, last);
    }
    return last.zone();
  }
}
