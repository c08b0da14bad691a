package dev.holdfast.cli.importing;

import dev.holdfast.agents.primary.PrimaryServer;
import dev.holdfast.cli.connect.WriteOverrides;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Progress;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.dns.namedconf.PrimaryZone;
import dev.holdfast.dns.zonefile.FileSignatures;
import dev.holdfast.mapping.OverrideAdvice;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.StatusRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Imports all zones of files and directories.
///
/// @param header of each change
public record ZoneImports(
    HoldfastClient client,
    Console console,
    RequestHeader header,
    WriteOverrides overrides,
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
    ZoneReading reading = read(files.files(), (into, file) -> into.read(file, origin));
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

  /// Imports the zones of a configuration of BIND.
  ExitCode run(List<PrimaryZone> zones, boolean publishesRestricted)
      throws IOException, InterruptedException {
    options.unchangedSince();
    Set<String> hidden =
        zones.stream().anyMatch(it -> it.restriction().isPresent()) ? privateZones() : Set.of();
    return many(
        read(
            zones,
            (into, zone) ->
                into.read(zone, publishesRestricted || hidden.contains(zone.name().toString()))),
        new ZoneFiles(List.of(), List.of()),
        false);
  }

  /// Empty unless the principal may read the whole store.
  private Set<String> privateZones() {
    return Set.copyOf(
        client.cluster().status(StatusRequest.getDefaultInstance()).getPrivateZonesList());
  }

  private interface Reader<T> {
    void read(ZoneReading into, T file) throws IOException;
  }

  private <T> ZoneReading read(List<T> files, Reader<T> reader) throws IOException {
    Progress progress = new Progress(console.err());
    ZoneReading reading = new ZoneReading();
    for (int i = 0; i < files.size(); i++) {
      progress.show("%d of %s read".formatted(i, Texts.counted(files.size(), "file")));
      reader.read(reading, files.get(i));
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
    ZoneResult result = importer(1).apply(found);
    console.out().println(console.isJson() ? ImportJson.pretty(result) : text(result));
    console.out().flush();
    if (result instanceof ZoneResult.Live live) {
      ImportText.notes(live, console.isJson()).forEach(console::note);
    } else if (result instanceof ZoneResult.Shown shown) {
      ImportText.notes(shown).forEach(console::note);
      if (shown.refusal().filter(ImportReport::needsOverride).isPresent()) {
        console.note(OverrideAdvice.FOR_DRY_RUN);
      }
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

  /// Each zone is a change of its own, and so gets an override of its own.
  private Function<FoundZone, ZoneResult> importer(int zones) {
    overrides.check(header, options.dryRun());
    options.warnings().requireChecks(client);
    KnownZones known = KnownZones.before(zones, client);
    return zone ->
        overrides.write(
            client,
            console,
            options.warnings().in(header),
            (attempt, ids) ->
                new ZoneUpdate(new ZoneImport(client, attempt, ids), options, known)
                    .run(zone, "import of " + zone.file()));
  }

  private Optional<CommandException> refusal(FoundZone found) {
    boolean refusesAll = options.warnings().isAsked();
    long remarks =
        found.zone().remarks().stream()
            .filter(it -> refusesAll || (options.strict() && it.isStrict()))
            .count();
    if (remarks > 0) {
      return Optional.of(
          CommandException.refused(
              "%s has %s, so %s refuses it. Nothing was changed."
                  .formatted(
                      found.file(),
                      Texts.counted(remarks, "warning"),
                      refusesAll ? "--fail-on-warnings" : "--strict")));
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
      } else if (console.isJson() && options.warnings().isAsked()) {
        // Scripts written for --strict expect no object for a refused file.
        console.out().println(ImportJson.line(new ZoneResult.Refused(found, refusal.get())));
        console.out().flush();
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
    Function<FoundZone, ZoneResult> importer = importer(zones.size());
    try {
      new ZoneQueue(importer::apply).run(zones, report::add);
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
