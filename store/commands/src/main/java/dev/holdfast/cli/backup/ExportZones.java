package dev.holdfast.cli.backup;

import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.ConsistencyOptions;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Progress;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.cli.export.LostWeights;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.dns.zonefile.ZoneFile;
import dev.holdfast.replica.backup.Backup;
import dev.holdfast.zone.Zone;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Writes all zones as they are at one moment.
@Command(
    name = "export",
    description = {
      "Writes every zone as a zone file into a new directory.",
      "All files show the same moment. Zone files contain only records, so histories,"
          + " plans and weights are not exported."
    },
    footer = {
      "  holdfast backup export zones/",
      "  holdfast backup export zones-of-monday/ --from monday.backup"
    })
final class ExportZones extends ClusterCommand {

  @Parameters(paramLabel = "DIR", description = "The directory to create.")
  private Path directory;

  @Option(
      names = "--from",
      paramLabel = "FILE",
      description = "Read the zones from this backup file. The command then needs no cluster.")
  private Optional<Path> from = Optional.empty();

  @Mixin private ConsistencyOptions reading = new ConsistencyOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) throws IOException {
    SavedFile.refuseExisting(directory.toAbsolutePath());
    Backup backup =
        from.isPresent()
            ? BackupFile.read(from.get())
            : SavedFile.fetch(client, reading.message(), new Progress(console.err()));
    Collection<Zone> zones = backup.state().zones().all();
    ZoneDirectory.write(directory, zones);
    console.note(
        "Wrote %s at revision %d to %s."
            .formatted(
                Texts.counted(zones.size(), "zone"), backup.manifest().revision(), directory));
    for (Zone zone : zones) {
      LostWeights.in(ZoneFile.of(zone)).ifPresent(lost -> console.note(zone.name() + ": " + lost));
    }
    return ExitCode.DONE;
  }
}
