package dev.holdfast.cli.importing;

import dev.holdfast.agents.primary.PrimaryServer;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Progress;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.dns.zonefile.FileSignatures;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.RequestHeader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// Imports all zones of files and directories.
///
/// @param header of each change
public record ZoneImports(
    HoldfastClient client,
    Console console,
    RequestHeader header,
    List<Long> overrideIds,
    ImportOptions options) {

  /// @param origin what names without final dot end in; else each file or its name says so
  /// @param allReadable whether nothing is sent where one file cannot be used
  public ExitCode run(List<Path> paths, Optional<DomainName> origin, boolean allReadable)
      throws IOException, InterruptedException {
    options.unchangedSince();
    ZoneFiles files = ZoneFiles.in(paths);
    boolean single = paths.size() == 1 && !Files.isDirectory(paths.getFirst());
    requireZones(paths, files);
    if (!single && (origin.isPresent() || !header.getRequestId().isEmpty())) {
      throw CommandException.usage(
          "--origin and --request-id apply to one zone. Name a single file.");
    }
    ZoneReading reading = read(files.files(), origin);
    return single ? one(reading) : many(reading, files, allReadable);
  }

  /// Imports zones from a running primary.
  public ExitCode run(PrimaryServer primary, List<DomainName> zones) throws InterruptedException {
    options.unchangedSince();
    if (zones.size() > 1 && !header.getRequestId().isEmpty()) {
      throw CommandException.usage("--request-id applies to one zone. Name a single zone.");
    }
    ZoneReading reading = new ZoneReading();
    zones.forEach(zone -> reading.read(primary, zone));
    return zones.size() == 1
        ? one(reading)
        : many(reading, new ZoneFiles(List.of(), List.of()), false);
  }

  private ZoneReading read(List<Path> files, Optional<DomainName> origin) throws IOException {
    Progress progress = new Progress(console.err());
    ZoneReading reading = new ZoneReading();
    for (int i = 0; i < files.size(); i++) {
      progress.show("%d of %s read".formatted(i, Texts.counted(files.size(), "file")));
      reading.read(files.get(i), origin);
    }
    progress.clear();
    return reading;
  }

  private void requireZones(List<Path> paths, ZoneFiles files) {
    if (files.files().isEmpty()) {
      throw CommandException.usage(
          "%s holds no zone file%s."
              .formatted(
                  paths.getFirst(),
                  files.leftOut().isEmpty() ? "" : "; left out: " + listed(files.leftOut())));
    }
  }

  private ExitCode one(ZoneReading reading) {
    reading
        .problems()
        .forEach(problem -> {
          throw CommandException.refused(problem);
        });
    FoundZone found = asStored(reading.zones().iterator().next());
    new RemarkList(console).print(found);
    refusal(found)
        .ifPresent(refusal -> {
          throw refusal;
        });
    ZoneResult result;
    try {
      result = update(1).run(found, "import of " + found.file());
    } catch (RuntimeException refused) {
      OverrideHint hint = new OverrideHint();
      hint.add(refused);
      hint.text().ifPresent(console::note);
      throw refused;
    }
    console.out().println(console.isJson() ? ImportJson.pretty(result) : text(result));
    console.out().flush();
    if (result instanceof ZoneResult.Live live) {
      ImportText.notes(live, console.isJson()).forEach(console::note);
    } else if (result instanceof ZoneResult.Shown shown) {
      ImportText.notes(shown).forEach(console::note);
      OverrideHint hint = new OverrideHint();
      shown.refusal().ifPresent(hint::add);
      hint.text().ifPresent(console::note);
      return shown.refusal().isPresent() ? ExitCode.REFUSED : ExitCode.DONE;
    }
    return ExitCode.DONE;
  }

  private FoundZone asStored(FoundZone read) {
    FoundZone stored = read.asStored(client);
    if (stored != read) {
      console.note(
          "%s: signatures, NSEC/NSEC3 records and keys are left out; the nodes sign %s with their own."
              .formatted(read.file(), read.zone().apex()));
    }
    return stored;
  }

  private String text(ZoneResult result) {
    return switch (result) {
      case ZoneResult.Live live -> ImportText.live(live);
      case ZoneResult.Shown shown -> ImportText.shown(shown, options.replace());
      case ZoneResult.Refused refused -> refused.because().getMessage();
    };
  }

  private ZoneUpdate update(int zones) {
    return new ZoneUpdate(
        new ZoneImport(client, header, overrideIds), options, KnownZones.before(zones, client));
  }

  private Optional<CommandException> refusal(FoundZone found) {
    int remarks = found.zone().remarks().size();
    if (options.strict() && remarks > 0) {
      return Optional.of(
          CommandException.refused(
              "%s has %s, so --strict refuses it. Nothing was changed."
                  .formatted(found.file(), Texts.counted(remarks, "warning"))));
    }
    return FileSignatures.problem(found.zone())
        .map(problem ->
            CommandException.refused(
                "Resolvers would reject %s: %s. Nothing was changed; sign the zone again."
                    .formatted(found.file(), problem)));
  }

  private ExitCode many(ZoneReading reading, ZoneFiles files, boolean allReadable)
      throws InterruptedException {
    RemarkList remarks = new RemarkList(console);
    List<FoundZone> accepted = new ArrayList<>();
    List<String> problems = new ArrayList<>(reading.problems());
    for (FoundZone read : reading.zones()) {
      FoundZone found = asStored(read);
      remarks.print(found);
      Optional<CommandException> refusal = refusal(found);
      refusal.map(CommandException::getMessage).ifPresent(problems::add);
      if (refusal.isEmpty()) {
        accepted.add(found);
      }
    }
    if (allReadable && !problems.isEmpty()) {
      throw CommandException.refused(String.join("\n", problems) + "\nNothing was sent.");
    }
    problems.forEach(problem -> console.note("Not imported: " + problem));
    ImportReport report = send(accepted);
    report.refusedFiles(problems.size());
    return report.conclude(options.dryRun(), remarks.summary() + leftOut(files.leftOut()));
  }

  private ImportReport send(Collection<FoundZone> zones) throws InterruptedException {
    ImportReport report = new ImportReport(console, options.replace(), zones.size());
    ZoneUpdate update = update(zones.size());
    try {
      new ZoneQueue(zone -> update.run(zone, "import of " + zone.file())).run(zones, report::add);
    } catch (RuntimeException failed) {
      report.breakOff();
      throw failed;
    }
    return report;
  }

  private String leftOut(List<String> files) {
    return files.isEmpty()
        ? ""
        : "; left out %s: %s".formatted(Texts.counted(files.size(), "file"), listed(files));
  }

  private String listed(List<String> files) {
    return Texts.listed(files, console.isJson());
  }
}
