package dev.holdfast.agents.planfile;

import dev.holdfast.dns.zonefile.OutOfHeapException;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/// Reads all plan files of a [PlanSource] once. Its [PlanLayout] finds the files of each zone,
/// [ZoneFiles] reads them, and [CombinedZones] joins the zones.
public final class PlanFolder {

  private final PlanLayout layout;
  private final boolean isConfigured;
  private final Map<DomainName, SortedSet<Path>> files = new LinkedHashMap<>();
  private final PlanProblems problems = new PlanProblems();
  private final List<PlanProblem> remarks = new ArrayList<>();
  private final List<Path> included = new ArrayList<>();
  private final List<String> ignored = new ArrayList<>();

  private PlanFolder(PlanSource source) throws IOException {
    this.isConfigured = PlanLayout.isConfiguration(source.path());
    this.layout = isConfigured ? PlanLayout.ofConfiguration(source) : PlanLayout.ofFolder(source);
  }

  /// The same as [#read(PlanSource)], without any flags.
  public static PlannedContents read(Path place) throws IOException {
    return read(PlanSource.of(place));
  }

  /// Returns the combined contents of the plan files.
  ///
  /// @throws InvalidPlanException if something in them is invalid or not supported
  /// @throws IOException if they cannot be read
  public static PlannedContents read(PlanSource source) throws IOException {
    Path place = source.path();
    if (!Files.exists(place)) {
      throw new NoSuchFileException(place.toString());
    }
    try {
      return new PlanFolder(source).readAll(place);
    } catch (OutOfHeapException | OutOfMemoryError _) {
      throw new InvalidPlanException(
          List.of(new PlanProblem(place.toString(), 0, "", OutOfHeapException.reason())), 1);
    }
  }

  private PlannedContents readAll(Path place) throws IOException {
    remarks.addAll(layout.remarks());
    for (Path top : layout.tops()) {
      list(top);
    }
    layout.missing(files.keySet()).forEach(problems::add);
    CombinedZones combined = new CombinedZones(remarks::add);
    for (Map.Entry<DomainName, SortedSet<Path>> zone : files.entrySet()) {
      readZone(zone.getKey(), zone.getValue())
          .ifPresent(contents -> combined.offer(zone.getKey(), Optional.of(contents)));
    }
    problems.throwIfAny();
    combined.combine();
    files.keySet().forEach(zone -> combined.conflict(zone).ifPresent(problems::add));
    PlannedContents all = combined.contents();
    PlanSize.problem(all.endpoints()).ifPresent(reason -> problem(place, reason));
    problems.throwIfAny();
    return all.withNotes(included, ignored, remarks);
  }

  private Optional<PlannedContents> readZone(DomainName zone, SortedSet<Path> own)
      throws IOException {
    try {
      PlannedContents contents =
          ZoneFiles.read(zone, own, layout.rules(zone, own), Map.of(), included::add).contents();
      remarks.addAll(contents.remarks());
      return Optional.of(contents);
    } catch (InvalidPlanException invalid) {
      problems.addAll(invalid);
      return Optional.empty();
    }
  }

  private void list(Path top) throws IOException {
    if (Files.isDirectory(top) && (isConfigured || !layout.isNamedAsSplitZone(top))) {
      for (Path entry : SplitZone.sorted(top)) {
        take(entry);
      }
    } else if (isConfigured) {
      problem(
          top.toAbsolutePath(),
          "there is no such folder; run the command in the folder in which you run octoDNS, or add --octodns-root");
    } else if (Files.isDirectory(top) || layout.isNamedAsPlanFile(top)) {
      take(top);
    } else {
      problem(top, "a plan file is named after its zone: eu.example.yaml or eu.example.zone");
    }
  }

  private void take(Path entry) throws IOException {
    boolean isFolder = Files.isDirectory(entry);
    if (isFolder ? layout.isNamedAsSplitZone(entry) : layout.isNamedAsPlanFile(entry)) {
      try {
        for (DomainName zone : layout.zonesOf(entry)) {
          (isFolder ? filesOfSplitZone(entry) : List.of(entry))
              .forEach(file -> files.computeIfAbsent(zone, _ -> new TreeSet<>()).add(file));
        }
      } catch (InvalidRecordException noZone) {
        problem(
            entry,
            "the name of the %s is not that of a zone: %s"
                .formatted(isFolder ? "folder" : "file", noZone.getMessage()));
      }
    } else if (Files.isRegularFile(entry)) {
      ignored.add(entry.toString());
    } else if (isFolder && !isConfigured) {
      SplitZone.remarkIfMisnamed(entry)
          .ifPresent(remark -> {
            ignored.add(entry.toString());
            remarks.add(remark);
          });
    }
  }

  private List<Path> filesOfSplitZone(Path folder) throws IOException {
    List<Path> entries = SplitZone.sorted(folder).stream().filter(Files::isRegularFile).toList();
    entries.forEach(file -> SplitZone.remarkIfSkipped(file).ifPresent(remarks::add));
    List<Path> read = entries.stream().filter(SplitZone::isRead).toList();
    included.addAll(read);
    return read;
  }

  private void problem(Path file, String reason) {
    problems.add(new PlanProblem(file.toString(), 0, "", reason));
  }
}
