package dev.holdfast.server.config;

import java.util.ArrayList;
import java.util.List;

/// Reads a node's configuration at its start, and again at each reload.
public final class ConfigLoader {
  private final ConfigSources sources;
  private Values inForce;

  /// @throws InvalidConfigException with all errors, if there are any
  public ConfigLoader(ConfigSources sources) {
    this.sources = sources;
    this.inForce = Values.checked(sources);
  }

  /// The configuration in force.
  public synchronized NodeConfig config() {
    return ConfigReader.read(inForce);
  }

  /// Reads the sources again. An error in any key refuses all of them, because the node could not
  /// start with that file.
  public synchronized Reload reload() {
    try {
      return accept(Values.checked(sources));
    } catch (InvalidConfigException invalid) {
      return new Reload.Refused(invalid.getMessage());
    }
  }

  private Reload accept(Values read) {
    List<String> changed = new ArrayList<>();
    List<String> needRestart = new ArrayList<>();
    for (Key<?> key : Keys.all()) {
      if (isReadAtEveryStart(key) && !inForce.find(key).equals(read.find(key))) {
        (key.reloadable() ? changed : needRestart).add(key.name());
      }
    }
    if (!config().self().equals(ConfigReader.read(read).self())) {
      needRestart.add("members");
    }
    inForce = inForce.withReloadableOf(read);
    return new Reload.Accepted(config(), List.copyOf(changed), List.copyOf(needRestart));
  }

  /// Operators remove `initialise` and `join` after the first start, and a restart would change
  /// nothing then. Of the members, only the node's own entry counts after the first start.
  private static boolean isReadAtEveryStart(Key<?> key) {
    return !key.equals(Keys.INITIALISE) && !key.equals(Keys.JOIN) && !key.name().contains("[]");
  }
}
