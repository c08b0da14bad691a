package dev.holdfast.cli.backup;

import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.WriteOverrides;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.importing.ImportOptions;
import dev.holdfast.cli.importing.ZoneImports;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.RequestHeader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Puts all zones of a directory in place.
@Command(
    name = "import",
    description = {
      "Imports every zone file of a directory.",
      "Unlike 'holdfast zone import DIR', this command sends nothing if one of the"
          + " files is invalid. Each zone is imported completely or not at all. If the store"
          + " refuses a zone, that zone stays as it was, the others are still imported, and"
          + " the exit code is 1."
    },
    footer = {
      "  holdfast backup import zones/",
      "  holdfast backup import zones/ --reason 'moving in' --server 127.0.0.1:7202"
    })
final class ImportZones extends ClusterCommand {

  @Parameters(paramLabel = "DIR", description = "The directory with the zone files.")
  private Path directory;

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description = "Why you import the zones. The store keeps this text with each change.")
  private String reason = "";

  @Mixin private ImportOptions options = new ImportOptions();
  @Mixin private WriteOverrides overrides = new WriteOverrides();

  @Override
  protected ExitCode run(HoldfastClient client, Console console)
      throws IOException, InterruptedException {
    if (Files.isRegularFile(directory)) {
      throw new NotDirectoryException(directory.toString());
    }
    // Without a request id: each zone is a request of its own.
    RequestHeader header = RequestHeader.newBuilder().setReason(reason).build();
    return new ZoneImports(client, console, header, overrides, options)
        .run(List.of(directory), Optional.empty(), true);
  }
}
