package dev.holdfast.cli.running;

import java.nio.file.Files;
import java.nio.file.Path;

/// The directory in which `up` keeps everything.
public record DataDirectory(Path path) {

  private static final String STANDARD = "holdfast-data";

  /// Describes [#standard] in the help of an option.
  public static final String DEFAULT_HELP =
      "Default: "
          + STANDARD
          + " in the current directory, or else the "
          + STANDARD
          + " that you are in.";

  /// The directory of a command without `--data`.
  public static DataDirectory standard() {
    return standardFor(Path.of("").toAbsolutePath());
  }

  /// A data directory that only lies beside a parent of `current` does not count, because it may
  /// belong to somebody else, as in `/tmp`.
  static DataDirectory standardFor(Path current) {
    DataDirectory below = of(current.resolve(STANDARD));
    if (Files.exists(below.path())) {
      return below;
    }
    for (Path around = current; around != null; around = around.getParent()) {
      if (around.endsWith(STANDARD) && Files.exists(of(around).marker())) {
        return of(around);
      }
    }
    return below;
  }

  public static DataDirectory of(Path path) {
    return new DataDirectory(path.toAbsolutePath().normalize());
  }

  /// The file that marks the directory as created by `up`.
  public Path marker() {
    return path.resolve("made-by-holdfast-up");
  }

  /// The lock file, which only one `up` at a time can hold.
  public Path lock() {
    return path.resolve("lock");
  }

  public StateFile stateFile() {
    return StateFile.in(path);
  }

  /// The file that names the process which makes the AOT cache. That process is no part of the
  /// cluster, and ends by itself.
  public StateFile warmUpFile() {
    return new StateFile(path.resolve("warm-up").resolve("running"));
  }

  /// The configuration of a node.
  public Path config(String node) {
    return path.resolve(node).resolve("node.yaml");
  }

  /// The directory that the planner watches.
  public Path plans() {
    return path.resolve("plans");
  }

  /// The cluster's certificates; the directory does not exist with `--insecure`.
  public LocalCertificates certificates() {
    return new LocalCertificates(path.resolve("certs"));
  }

  public Path logs() {
    return path.resolve("logs");
  }

  public Path log(String process) {
    return logs().resolve(process + ".log");
  }

  @Override
  public String toString() {
    return path.toString();
  }
}
