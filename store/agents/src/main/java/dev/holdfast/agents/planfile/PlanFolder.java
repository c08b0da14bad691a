package dev.holdfast.agents.planfile;

import dev.holdfast.dns.zonefile.InvalidZoneFileException;
import dev.holdfast.dns.zonefile.OutOfHeapException;
import dev.holdfast.dns.zonefile.ZoneFile;
import dev.holdfast.dns.zonefile.ZoneFileReader;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.RecordSets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Consumer;

/// Reads a folder of plan files, or a single plan file. The [PlanFileName] determines the zone of
/// each file. The SOA of a zone file is left out, because it belongs to the zone and not to a plan.
public final class PlanFolder {

  private final ContentsBuilder contents = new ContentsBuilder();
  private final PlanProblems problems = new PlanProblems();
  private final PlanRemarks remarks = new PlanRemarks();
  private final List<String> files = new ArrayList<>();
  private final List<Path> included = new ArrayList<>();
  private final List<String> ignored = new ArrayList<>();

  /// The entries of each YAML file at the previous reading; `entries` collects those of this one.
  private final Map<String, YamlEntries> before;

  private final Map<String, YamlEntries> entries = new HashMap<>();

  private PlanFolder(Map<String, YamlEntries> before) {
    this.before = before;
  }

  /// Returns the combined contents of the plan files in `place`, which is a folder or one file.
  ///
  /// @throws InvalidPlanException if something in them is invalid or not supported
  /// @throws IOException if they cannot be read
  public static PlannedContents read(Path place) throws IOException {

    try {
      return new PlanFolder(Map.of()).readAll(place);
    } catch (OutOfHeapException | OutOfMemoryError _) {
      throw new InvalidPlanException(
          List.of(new PlanProblem(place.toString(), 0, "", OutOfHeapException.reason())), 1);
    }
  }

  /// Whether `file` has the name of a plan file. Others are read only if a zone file includes them,
  /// or if their folder has the name of a zone.
  public static boolean isNamedAsPlanFile(Path file) {
    return PlanFileName.of(file).isPresent();
  }

  /// The zone that a plan file or a split zone's folder is named after; empty for other names.
  ///
  /// @throws InvalidRecordException if the name has such a form, but is not that of a zone
  public static Optional<DomainName> zoneOf(Path entry) {
    return SplitZone.isNamedAsOne(entry)
        ? Optional.of(SplitZone.zone(entry))
        : PlanFileName.of(entry).map(PlanFileName::zone);
  }

  /// The result of [#readZone].
  ///
  /// @param entries the entries of each YAML file
  /// @param shared the endpoints that appear in several files
  record OfZone(
      PlannedContents contents, Map<String, YamlEntries> entries, Set<DomainName> shared) {}

  /// Reads the files of one zone, and combines their contents.
  ///
  /// @param entries the entries that the YAML files had at the previous reading
  /// @param includes receives each included file before it is read
  static OfZone readZone(
      DomainName zone,
      SortedSet<Path> files,
      Map<String, YamlEntries> entries,
      Consumer<Path> includes)
      throws IOException {
    PlanFolder folder = new PlanFolder(entries);
    for (Path file : files) {
      folder.files.add(file.toString());
      if (PlanFileName.isZoneFile(file)) {
        folder.readZoneFile(file, zone, named -> includes.accept(located(file, named)));
      } else {
        folder.readYaml(file, zone);
      }
    }
    return new OfZone(folder.build(files.first()), folder.entries, folder.contents.shared());
  }

  /// Locates an included file. If the zone file is a symbolic link, the included file may be beside
  /// the link's target.
  private static Path located(Path zoneFile, Path named) {
    try {
      return Files.exists(named)
          ? named
          : zoneFile.toRealPath().resolveSibling(zoneFile.getParent().relativize(named));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private PlannedContents readAll(Path place) throws IOException {
    if (!Files.exists(place)) {
      throw new NoSuchFileException(place.toString());
    }
    if (!Files.isDirectory(place)) {
      readSingle(place);
    } else if (SplitZone.isNamedAsOne(place)) {
      readSplitZone(place);
    } else {
      readFolder(place);
    }
    return build(place);
  }

  private PlannedContents build(Path place) {
    contents.strays().forEach(problems::add);
    problems.throwIfAny();
    PlannedContents read = contents.build(files, included, ignored, remarks.all());
    PlanSize.problem(read.endpoints()).ifPresent(reason -> problem(place, reason));
    problems.throwIfAny();
    return read;
  }

  private void readSingle(Path file) throws IOException {
    if (isNamedAsPlanFile(file)) {
      readFile(file);
    } else {
      problem(file, "a plan file is named after its zone: eu.example.yaml or eu.example.zone");
    }
  }

  private void readFolder(Path place) throws IOException {
    for (Path entry : SplitZone.sorted(place)) {
      if (Files.isDirectory(entry)) {
        if (SplitZone.isNamedAsOne(entry)) {
          readSplitZone(entry);
        } else {
          SplitZone.remarkIfMisnamed(entry)
              .ifPresent(remark -> {
                ignored.add(entry.toString());
                remarks.add(remark);
              });
        }
      } else if (isNamedAsPlanFile(entry)) {
        readFile(entry);
      } else if (Files.isRegularFile(entry)) {
        ignored.add(entry.toString());
      }
    }
  }

  private void readFile(Path file) throws IOException {

    files.add(file.toString());
    PlanFileName name = PlanFileName.of(file).orElseThrow();
    try {
      DomainName zone = name.zone();
      if (name.isZoneFile()) {
        readZoneFile(file, zone, included::add);
      } else {
        readYaml(file, zone);
      }
    } catch (InvalidRecordException noZone) {
      problem(file, "the name of the file is not that of a zone: " + noZone.getMessage());
    }
  }

  /// Reads octoDNS's split layout: each YAML file of the folder adds to the zone.
  private void readSplitZone(Path folder) throws IOException {
    try {
      DomainName zone = SplitZone.zone(folder);
      for (Path file : SplitZone.files(folder)) {

        files.add(file.toString());
        included.add(file);
        readYaml(file, zone);
      }
    } catch (InvalidRecordException noZone) {
      problem(folder, "the name of the folder is not that of a zone: " + noZone.getMessage());
    }
  }

  private void readYaml(Path file, DomainName zone) throws IOException {
    ContentsBuilder.Source source =
        new ContentsBuilder.Source(
            file.toString(),
            SplitZone.isPartOfOne(file, zone) ? zone.toString() : file.toString(),
            zone);
    YamlEntries last = before.getOrDefault(file.toString(), YamlEntries.NONE);
    entries.put(
        file.toString(), YamlPlanFile.read(source, zone, last, contents, problems, remarks));
  }

  private void readZoneFile(Path file, DomainName zone, Consumer<Path> includes)
      throws IOException {
    try {
      ZoneFile read = ZoneFileReader.readPlan(file, zone, includes);
      if (!read.apex().equals(zone)) {
        problem(
            file,
            "its SOA is that of zone %s; the file is named after zone %s"
                .formatted(read.apex(), zone));
        return;
      }
      read.endpoints().forEach((owner, sets) -> addFromZoneFile(file, zone, owner, sets));
      read.remarks()
          .forEach(remark ->
              remarks.add(
                  new PlanProblem(
                      remark.place().file(), remark.place().line(), "", remark.reason())));
    } catch (InvalidZoneFileException invalid) {
      problems.addAll(invalid);
    }
  }

  private void addFromZoneFile(Path file, DomainName zone, DomainName owner, RecordSets sets) {
    try {
      contents.add(owner, sets, new ContentsBuilder.Source(file.toString(), file.toString(), zone));
    } catch (InvalidRecordException problem) {
      problem(file, problem.getMessage());
    }
  }

  private void problem(Path file, String reason) {
    problems.add(new PlanProblem(file.toString(), 0, "", reason));
  }
}
