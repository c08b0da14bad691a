package dev.holdfast.cli.local;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.running.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;

/// The file with which `up` marks a data directory as its own. It has the base port and whether the
/// first start is complete.
///
/// @param initialised whether the nodes have been initialised and the example brought in
record Marker(int basePort, boolean initialised) {

  private static final String BASE_PORT = "base-port";
  private static final String FURNISHED = "furnished";

  static Optional<Marker> read(DataDirectory directory) throws IOException {
    if (!Files.exists(directory.marker())) {
      return Optional.empty();
    }
    Properties lines = new Properties();
    try (var in = Files.newBufferedReader(directory.marker())) {
      lines.load(in);
      return Optional.of(
          new Marker(
              Integer.parseInt(lines.getProperty(BASE_PORT)),
              Boolean.parseBoolean(lines.getProperty(FURNISHED))));
    } catch (IllegalArgumentException spoilt) {
      throw CommandException.refused(
          "%s was not written by 'holdfast up', or is damaged. Choose another directory with --data."
              .formatted(directory.marker()));
    }
  }

  void write(DataDirectory directory) throws IOException {
    Path marker = directory.marker();
    Files.writeString(
        marker,
        """
        # 'holdfast up' has made this directory, and 'holdfast up --fresh' may delete it.
        %s=%d
        %s=%s
        """
            .formatted(BASE_PORT, basePort, FURNISHED, initialised));
  }
}
