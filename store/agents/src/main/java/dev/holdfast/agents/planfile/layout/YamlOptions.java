package dev.holdfast.agents.planfile.layout;

import java.nio.file.Path;
import java.util.List;

/// How a YAML plan file is read. A flag or the configuration of octoDNS sets these options.
///
/// @param defaultTtlSeconds the TTL of record sets that have none
/// @param isLenient whether a name in a value may lack its final dot. It is a whole name anyway
/// @param skipsInvalid whether an entry with an error is left out with a remark
/// @param replaces whether the file's record sets replace those of the zone's earlier files
/// @param keepsNameServers whether the NS records of an apex are left out, also in zone files
/// @param root the directory within which files may be included
/// @param filters leave record sets out by name or type
public record YamlOptions(
    int defaultTtlSeconds,
    boolean isLenient,
    boolean skipsInvalid,
    boolean replaces,
    boolean keepsNameServers,
    Path root,
    List<RecordFilter> filters) {

  /// The default of octoDNS.
  static final int DEFAULT_TTL_SECONDS = 3600;

  public YamlOptions lenient() {
    return new YamlOptions(
        defaultTtlSeconds, true, skipsInvalid, replaces, keepsNameServers, root, filters);
  }
}
