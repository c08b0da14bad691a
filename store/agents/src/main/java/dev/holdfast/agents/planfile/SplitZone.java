package dev.holdfast.agents.planfile;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A zone in octoDNS's split layout (`split_extension: .`): a folder with the zone's name and final
/// dot, `eu.example./`, whose YAML files may have any names. A file `eu.example.yaml` beside the
/// folder adds to the same zone.
public final class SplitZone {

  private SplitZone() {}

  public static boolean isNamedAsOne(Path folder) {
    String name = name(folder);
    return name.length() > 1 && name.endsWith(".") && !name.startsWith(".");
  }

  /// @throws InvalidRecordException if the folder's name is not that of a zone
  static DomainName zone(Path folder) {
    return DomainName.of(Idn.toAscii(name(folder)));
  }

  /// Whether `file` is one of several from which octoDNS reads `zone`.
  static boolean isPartOfOne(Path file, DomainName zone) {
    Path folder = file.toAbsolutePath().getParent();
    return isNamedAsOne(folder) || Files.isDirectory(folder.resolve(zone.toString()));
  }

  /// The YAML files of the folder, as octoDNS sees them.
  static List<Path> files(Path folder) throws IOException {
    return sorted(folder).stream()
        .filter(file -> isNamedAsYaml(file) && Files.isRegularFile(file))
        .toList();
  }

  /// Returns a remark if `folder` contains YAML files, and so may be meant as a split zone although
  /// it is not named like one.
  public static Optional<PlanProblem> remarkIfMisnamed(Path folder) {
    try {
      if (name(folder).startsWith(".") || files(folder).isEmpty()) {
        return Optional.empty();
      }
    } catch (IOException _) {
      // A folder that only others may read, such as lost+found, is not meant for plans.
      return Optional.empty();
    }
    return Optional.of(
        new PlanProblem(
            folder.toString(),
            0,
            "",
            "the folder is ignored; name a folder with the files of one zone after the zone,"
                + " with the final dot: 'eu.example.'"));
  }

  static List<Path> sorted(Path folder) throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.sorted().toList();
    }
  }

  public static boolean isNamedAsYaml(Path file) {
    String name = file.getFileName().toString().toLowerCase(java.util.Locale.ROOT);
    return name.endsWith(".yaml") || name.endsWith(".yml");
  }

  private static String name(Path folder) {
    Path name = folder.getFileName();
    return name == null ? "" : name.toString();
  }
}
