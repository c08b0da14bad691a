package dev.holdfast.cli.config;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.server.config.ConfigLoader;
import dev.holdfast.server.config.ConfigSources;
import dev.holdfast.server.config.EffectiveConfig;
import dev.holdfast.server.config.InvalidConfigException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Option;

/// Options that select a node's configuration.
public final class ConfigOptions {

  @Option(
      names = "--config",
      required = true,
      paramLabel = "FILE",
      description =
          "The node's configuration file. An environment variable overrides a key of the"
              + " file, for example HOLDFAST_DNS_THREADS the key dns.threads. --set overrides"
              + " both.")
  private Path file;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "Set one key, as in dns.threads=2. Repeat the option to set more keys.")
  private List<String> flags = new ArrayList<>();

  /// The configuration from file, environment and options.
  public EffectiveConfig load() {
    return read(EffectiveConfig::load);
  }

  /// Like [#load], for a node that reads its configuration again later.
  public ConfigLoader loader() {
    return read(ConfigLoader::new);
  }

  private <T> T read(Function<ConfigSources, T> reader) {
    try {
      return reader.apply(new ConfigSources(file, System.getenv(), flags));
    } catch (InvalidConfigException invalid) {
      throw CommandException.usage(invalid.getMessage());
    }
  }
}
