package dev.holdfast.cli.export;

import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.ConsistencyOptions;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.ZoneExport;
import dev.holdfast.dns.zonefile.ZoneFile;
import dev.holdfast.dns.zonefile.ZoneFileWriter;
import dev.holdfast.file.AtomicFile;
import dev.holdfast.mapping.Advice;
import dev.holdfast.v1.ExportChunk;
import dev.holdfast.v1.ExportZoneRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Writes a zone as it is at one moment.
@Command(
    name = "export",
    description = {
      "Prints a zone as a zone file. All records are read at the same moment.",
      "Zone files have no weights, so weighted addresses are written without them. An"
          + " address of weight 0 is left out if other addresses have a higher weight. A"
          + " comment in the file and a note on standard error report this.",
      "With --output json, it prints one line for each name."
    },
    footer = {
      "  holdfast zone export eu.example.",
      "  holdfast zone export eu.example. --file eu.example.zone",
      "  holdfast zone export eu.example. --output json"
    })
public final class ExportZone extends ClusterCommand {

  @Parameters(paramLabel = "ZONE", description = "The name of the zone.")
  private String zone;

  @Option(
      names = "--file",
      paramLabel = "FILE",
      description =
          "Write the zone to this file instead of printing it. If anything fails, the file"
              + " is not changed. An existing file keeps its mode and, if possible, its owner and"
              + " group. Symbolic links are followed.")
  private Optional<Path> file = Optional.empty();

  @Mixin private ConsistencyOptions reading = new ConsistencyOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) throws IOException {
    ExportZoneRequest request =
        ExportZoneRequest.newBuilder().setName(zone).setRead(reading.message()).build();
    try (ZoneExport export = client.zones().export(request)) {
      if (console.isJson() && file.isEmpty()) {
        export.forEachRemaining(endpoint ->
            console.showLine(ExportChunk.newBuilder().addEndpoints(endpoint), () -> ""));
      } else {
        ZoneFile exported = ExportedZone.read(export);
        write(exported, export.zone().getSigned(), console);
        ExportedZone.failedClosed(exported).ifPresent(console::note);
      }
      if (export.zone().getSigned()) {
        console.note(ZoneFileWriter.WITHOUT_SIGNATURES);
      }
    }
    return ExitCode.DONE;
  }

  private static void write(ZoneFile exported, boolean isSigned, Appendable out)
      throws IOException {
    if (isSigned) {
      ZoneFileWriter.writeWithoutSignatures(out);
    }
    ZoneFileWriter.write(exported, out);
  }

  private void write(ZoneFile exported, boolean isSigned, Console console) throws IOException {
    if (file.isEmpty()) {
      write(exported, isSigned, console.out());
      console.out().flush();
      LostWeights.in(exported).ifPresent(console::note);
      return;
    }
    Optional<String> before = ownership(file.get());
    AtomicFile.replace(file.get(), AtomicFile.utf8(out -> write(exported, isSigned, out)));
    console.note(
        "Wrote %s with %s to %s."
            .formatted(
                Texts.counted(exported.endpoints().size(), "name"),
                Texts.counted(exported.recordSets(), "record set"),
                file.get()));
    if (before.isPresent() && !before.equals(ownership(file.get()))) {
      console.note(
          "The file belonged to %s, which this user cannot assign. ".formatted(before.get())
              + Advice.command(
                  "If its readers lack access, run chown %s %s as root, and check the mode.",
                  before.get(), file.get()));
    }
    LostWeights.in(exported).ifPresent(console::note);
  }

  /// The owner and group as `chown` takes them, if the file exists.
  private static Optional<String> ownership(Path path) throws IOException {
    if (!Files.exists(path)) {
      return Optional.empty();
    }
    PosixFileAttributes attributes = Files.readAttributes(path, PosixFileAttributes.class);
    return Optional.of(attributes.owner().getName() + ":" + attributes.group().getName());
  }
}
