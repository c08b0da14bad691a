package dev.holdfast.agents.planfile;

import java.nio.file.Path;
import java.util.OptionalInt;

/// The plan files that a user has named, with the flags that decide how they are read.
///
/// @param path a plan file, a folder of plan files, or a configuration file of octoDNS
/// @param octodnsRoot the folder in which octoDNS runs; the paths of its configuration start there
/// @param defaultTtlSeconds for record sets without a TTL, where no configuration has `default_ttl`
/// @param skipsInvalid whether a YAML entry with an error is left out with a remark
public record PlanSource(
    Path path, Path octodnsRoot, OptionalInt defaultTtlSeconds, boolean skipsInvalid) {

  public static PlanSource of(Path path) {
    return new PlanSource(path, Path.of(""), OptionalInt.empty(), false);
  }

  public PlanSource absolute() {
    return new PlanSource(
        path.toAbsolutePath(), octodnsRoot.toAbsolutePath(), defaultTtlSeconds, skipsInvalid);
  }

  YamlOptions options() {
    return new YamlOptions(
        defaultTtlSeconds.orElse(YamlOptions.DEFAULT_TTL_SECONDS), false, skipsInvalid, false);
  }
}
