package dev.holdfast.agents.planfile.layout;

import dev.holdfast.agents.planfile.problem.PlanProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A zone in octoDNS's split layout (`split_extension: .`): a directory with the zone's name and
/// final dot, `eu.example./`, whose YAML files may have any names. A file `eu.example.yaml` beside
/// the directory adds to the same zone.
public final class SplitZone {

  private SplitZone() {}

  public static boolean isNamedAsOne(Path directory) {

    String name = name(directory);
    return name.length() > 1 && name.endsWith(".") && !name.startsWith(".");
  }

  /// Whether this file of a split zone's directory is read. A hidden file is left out, because
  /// editors and people use such names for drafts. But octoDNS may write the apex to the file
  /// `.yaml`.
  public static boolean isRead(Path file) {
    String name = name(file);
    return name.equals(".yaml") || name.endsWith(".yaml") && !name.startsWith(".");
  }

  /// Returns a remark if this file of a split zone's directory looks like YAML, but is not read.
  public static Optional<PlanProblem> remarkIfSkipped(Path file) {
    return isNamedAsYaml(file) && !isRead(file)
        ? Optional.of(
            new PlanProblem(
                file.toString(),
                0,
                "",
                "the file is ignored; the files of a split zone end in .yaml, and do not begin with a dot"))
        : Optional.empty();
  }

  /// Whether this file of a split zone's directory is left out although it is no hidden draft. An
  /// earlier release read such files, so their names may be live.
  public static boolean isMisnamed(Path file) {
    return isNamedAsYaml(file) && !isRead(file) && !name(file).startsWith(".");
  }

  /// Returns a remark if `directory` contains YAML files, and so may be meant as a split zone
  /// although it is not named like one.
  public static Optional<PlanProblem> remarkIfMisnamed(Path directory) {
    try {
      if (name(directory).startsWith(".")
          || sorted(directory).stream()
              .noneMatch(file -> isNamedAsYaml(file) && Files.isRegularFile(file))) {
        return Optional.empty();
      }
    } catch (IOException _) {
      // A directory that only others may read, such as lost+found, is not meant for plans.
      return Optional.empty();
    }
    return Optional.of(
        new PlanProblem(
            directory.toString(),
            0,
            "",
            "the directory is ignored; name a directory with the files of one zone after the zone,"
                + " with the final dot: 'eu.example.'"));
  }

  public static List<Path> sorted(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.sorted().toList();
    }
  }

  private static boolean isNamedAsYaml(Path file) {
    String name = file.getFileName().toString().toLowerCase(java.util.Locale.ROOT);
    return name.endsWith(".yaml") || name.endsWith(".yml");
  }

  private static String name(Path directory) {
    Path name = directory.getFileName();
    return name == null ? "" : name.toString();
  }
}
