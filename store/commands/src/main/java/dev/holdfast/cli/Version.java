package dev.holdfast.cli;

import static dev.holdfast.server.Version.COMMIT;
import static dev.holdfast.server.Version.TEXT;

import dev.holdfast.protocol.state.Formats;
import picocli.CommandLine.IVersionProvider;

/// The line that `--version` prints: the release, its commit, and the newest format that it reads.
final class Version implements IVersionProvider {

  @Override
  public String[] getVersion() {
    return new String[] {
      "holdfast %s (commit %s, format %d)".formatted(TEXT, COMMIT, Formats.NEWEST)
    };
  }
}
