package dev.holdfast.server.config;

import java.util.List;

/// A node's configuration, and the source of each value.
public record EffectiveConfig(NodeConfig config, List<Setting> settings) {

  public EffectiveConfig {
    settings = List.copyOf(settings);
  }

  /// Merges `sources`.
  ///
  /// @throws InvalidConfigException with all errors, if there are any
  public static EffectiveConfig load(ConfigSources sources) {
    Values values = Values.checked(sources);
    return new EffectiveConfig(ConfigReader.read(values), values.settings());
  }
}
