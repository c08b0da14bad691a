package dev.holdfast.agents.planfile;

import dev.holdfast.agents.planfile.contents.PlanSize;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.layout.PlanFileName;
import dev.holdfast.agents.planfile.layout.PlanLayout;
import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.agents.planfile.problem.PlanProblems;
import dev.holdfast.agents.planfile.problem.PlanRemarks;
import dev.holdfast.dns.zonefile.InvalidZoneFileException;
import dev.holdfast.dns.zonefile.ZoneFile;
import dev.holdfast.dns.zonefile.ZoneFileReader;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.RecordSets;
import dev.holdfast.source.FileSoa;
import dev.holdfast.zone.Serial;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;

/// Reads all plan files of one zone, and combines their contents.
final class ZoneFiles {

  private final DomainName zone;
  private final ContentsBuilder contents;
  private final PlanProblems problems = new PlanProblems();
  private final PlanRemarks remarks = new PlanRemarks();
  private final Observer observer;

  /// Follows a reading.
  interface Observer {

    /// Called before the file is read.
    void included(Path file);

    /// Called with the file and line of each name.
    default void entry(DomainName owner, String file, int line) {}

    /// Called at the end, even if the files have errors.
    default void remarks(List<PlanProblem> all) {}
  }

  /// @param entries the entries of each YAML file
  /// @param shared the endpoints whose contents do not follow from one entry alone
  record Read(PlannedContents contents, Map<String, YamlEntries> entries, Set<DomainName> shared) {}

  private ZoneFiles(DomainName zone, Observer observer) {
    this.zone = zone;
    this.contents = new ContentsBuilder(zone);
    this.observer = observer;
  }

  /// @param before the entries that the YAML files had at the previous reading
  /// @throws InvalidPlanException if something in the files is invalid or not supported
  static Read read(
      DomainName zone,
      SortedSet<Path> files,
      PlanLayout.Rules rules,
      Map<String, YamlEntries> before,
      Observer observer)
      throws IOException {
    return new ZoneFiles(zone, observer).read(files, rules, before);
  }

  private Read read(SortedSet<Path> files, PlanLayout.Rules rules, Map<String, YamlEntries> before)
      throws IOException {
    rules.problems().forEach(problems::add);
    problems.throwIfAny();
    Map<String, YamlEntries> entries = new HashMap<>();
    List<PlanLayout.Input> inputs = rules.inputs(zone, files);
    for (PlanLayout.Input input : inputs) {
      String file = input.file().toString();
      if (input.isIncluded()) {
        observer.included(input.file());
        readYaml(input, YamlEntries.NONE);
      } else if (PlanFileName.isZoneFile(input.file())) {
        readZoneFile(input);
      } else {
        entries.put(file, readYaml(input, before.getOrDefault(file, YamlEntries.NONE)));
      }
    }
    observer.remarks(remarks.all());
    problems.throwIfAny();
    PlannedContents read =
        contents.build(files.stream().map(Path::toString).toList(), remarks.all());
    read = read.keeping(rules.keptTypes(), read.endpoints().keySet());
    PlanSize.problem(read.endpoints()).ifPresent(reason -> problem(files.first(), reason));
    problems.throwIfAny();
    return new Read(
        inputs.stream().anyMatch(it -> it.options().keepsNameServers())
            ? read.keepingNameServers(zone)
            : read,
        entries,
        contents.shared());
  }

  private YamlEntries readYaml(PlanLayout.Input input, YamlEntries before) throws IOException {
    return YamlPlanFile.read(input, zone, before, contents, problems, remarks, observer);
  }

  private void readZoneFile(PlanLayout.Input input) throws IOException {
    Path file = input.file();
    try {
      ZoneFileReader.PlanFile plan =
          ZoneFileReader.readPlan(
              file,
              zone,
              named -> observer.included(located(file, named)),
              (owner, position) -> observer.entry(owner, position.file(), position.line()));
      ZoneFile read = plan.zone();
      if (!read.apex().equals(zone)) {
        problem(
            file,
            "its SOA is that of zone %s; the file is named after zone %s"
                .formatted(read.apex(), zone));
        return;
      }
      if (plan.hasSoa()) {
        contents.state(new FileSoa(read.soa(), Serial.of(read.serial())));
      }
      read.endpoints().forEach((owner, sets) -> addFromZoneFile(input, owner, sets));
      read.remarks().forEach(remark -> remarks.add(PlanProblem.of(remark)));
    } catch (InvalidZoneFileException invalid) {
      problems.addAll(invalid);
    }
  }

  /// Locates an included file. If the zone file is a symbolic link, the included file may be beside
  /// the link's target.
  private static Path located(Path zoneFile, Path named) {
    try {
      Path directory = zoneFile.toAbsolutePath().getParent();
      return Files.exists(named)
          ? named
          : zoneFile.toRealPath().resolveSibling(directory.relativize(named.toAbsolutePath()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void addFromZoneFile(PlanLayout.Input input, DomainName owner, RecordSets sets) {
    try {
      contents.add(owner, sets, input);
    } catch (InvalidRecordException problem) {
      problem(input.file(), problem.getMessage());
    }
  }

  private void problem(Path file, String reason) {
    problems.add(new PlanProblem(file.toString(), 0, "", reason));
  }
}
