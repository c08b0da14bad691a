package dev.holdfast.agents.planfile;

import dev.holdfast.agents.planfile.contents.PlanSize;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.layout.BindFile;
import dev.holdfast.agents.planfile.layout.NumberFile;
import dev.holdfast.agents.planfile.layout.PlanFileName;
import dev.holdfast.agents.planfile.layout.PlanLayout;
import dev.holdfast.agents.planfile.layout.PlanSource;
import dev.holdfast.agents.planfile.layout.SkippedFile;
import dev.holdfast.agents.planfile.layout.SplitZone;
import dev.holdfast.agents.planfile.problem.InvalidPlanException;
import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.agents.planfile.problem.PlanProblems;
import dev.holdfast.dns.zonefile.FilePosition;
import dev.holdfast.dns.zonefile.OutOfHeapException;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/// Reads all plan files of a [PlanSource] once. Its [PlanLayout] finds the files of each zone,
/// [ZoneFiles] reads them, and [CombinedZones] joins the zones.
public final class PlanDirectory {

  private final PlanLayout layout;
  private final boolean isConfigured;
  private final Map<DomainName, SortedSet<Path>> files = new LinkedHashMap<>();
  private final Map<DomainName, Set<Path>> inputs = new HashMap<>();
  private final PlanProblems problems = new PlanProblems();
  private final List<PlanProblem> remarks = new ArrayList<>();
  private final List<Path> included = new ArrayList<>();
  private final List<String> ignored = new ArrayList<>();
  private final List<SkippedFile> skipped = new ArrayList<>();

  private final PlanSource source;
  private final Positions positions;
  private final CombinedZones combined = new CombinedZones(remarks::add);
  private final ReverseZones reverse = new ReverseZones(combined, remarks::add);

  /// The checksum of each file, from before it was read.
  private final Map<Path, Long> checksums = new HashMap<>();

  /// Receives the file and line of each name.
  public interface Positions {
    void add(DomainName zone, DomainName owner, FilePosition position);
  }

  public PlanDirectory(PlanSource source, Positions positions) throws IOException {
    if (!Files.exists(source.path())) {
      throw new NoSuchFileException(source.path().toString());
    }
    this.source = source;
    this.positions = positions;
    this.isConfigured = PlanLayout.isConfiguration(source.path());
    this.layout =
        isConfigured ? PlanLayout.ofConfiguration(source) : PlanLayout.ofDirectory(source);
  }

  /// The same as [#read(PlanSource)], without any flags.
  public static PlannedContents read(Path position) throws IOException {
    return read(PlanSource.of(position));
  }

  /// Returns the combined contents of the plan files.
  ///
  /// @throws InvalidPlanException if something in them is invalid or not supported
  /// @throws IOException if they cannot be read
  public static PlannedContents read(PlanSource source) throws IOException {
    return of(source).read();
  }

  /// The files, for one call of [#read()].
  public static PlanDirectory of(PlanSource source) throws IOException {
    return new PlanDirectory(source, (_, _, _) -> {});
  }

  /// Whether a new reading would find the same files with the same bytes. That takes a small part
  /// of the time of parsing them.
  public boolean isUnchanged() throws IOException {
    PlanDirectory again = of(source);
    again.listAll();
    return (!isConfigured || layout.equals(again.layout))
        && files.equals(again.files)
        && hasSameBytes();
  }

  /// Whether the files that were read still have the same bytes.
  public boolean hasSameBytes() {
    return checksums.entrySet().stream().allMatch(it -> it.getValue() == checksum(it.getKey()));
  }

  public PlanSource source() {
    return source;
  }

  public PlanLayout layout() {
    return layout;
  }

  /// The plan files and included files of each zone that was read.
  public Map<DomainName, Set<Path>> inputs() {
    return inputs;
  }

  /// Returns -1 for a file that cannot be read. The reading itself reports that.
  private static long checksum(Path file) {
    if (!Files.isRegularFile(file)) {
      return -1;
    }
    try (CheckedInputStream in = new CheckedInputStream(Files.newInputStream(file), new CRC32C())) {
      return in.transferTo(OutputStream.nullOutputStream()) << Integer.SIZE
          | in.getChecksum().getValue();
    } catch (IOException _) {
      return -1;
    }
  }

  /// The zones without errors and all remarks, also after a reading that has failed.
  public PlannedContents readSoFar() {
    reverse.combine(layout);
    return combined.contents().withNotes(included, ignored, remarks);
  }

  /// The contents of one of the zones of [#readSoFar], without derived records.
  public PlannedContents contentsOf(DomainName zone) {
    return reverse.statedIn(zone);
  }

  public boolean hasYaml(DomainName zone) {
    return files.containsKey(zone) && !files.get(zone).stream().allMatch(PlanFileName::isZoneFile);
  }

  /// All plan files and included files, also those with errors.
  public Set<Path> opened() {
    return checksums.keySet();
  }

  /// All zones that have files or derived records.
  public Set<DomainName> zones() {
    Set<DomainName> zones = new LinkedHashSet<>(files.keySet());
    zones.addAll(reverse.derived());
    return zones;
  }

  /// See [ReverseZones#derived].
  public Set<DomainName> derivedZones() {
    return reverse.derived();
  }

  /// See [#read(PlanSource)].
  public PlannedContents read() throws IOException {
    Path position = source.path();
    try {
      return readAll(position);
    } catch (OutOfHeapException | OutOfMemoryError _) {
      throw new InvalidPlanException(
          List.of(new PlanProblem(position.toString(), 0, "", OutOfHeapException.reason())), 1);
    }
  }

  private PlannedContents readAll(Path position) throws IOException {
    remarks.addAll(layout.remarks());
    listAll();
    files
        .values()
        .forEach(
            own -> own.forEach(file -> checksums.computeIfAbsent(file, PlanDirectory::checksum)));
    layout.missing(files.keySet()).forEach(problems::add);
    files.keySet().forEach(reverse::announce);
    for (Map.Entry<DomainName, SortedSet<Path>> zone : files.entrySet()) {
      readZone(zone.getKey(), zone.getValue())
          .ifPresent(contents -> reverse.offer(zone.getKey(), Optional.of(contents)));
    }
    noteSkipped();
    problems.throwIfAny();
    reverse.combine(layout);
    zones().forEach(zone -> reverse.problem(zone).ifPresent(problems::add));
    PlannedContents all = combined.contents();
    PlanSize.problem(all.endpoints()).ifPresent(reason -> problem(position, reason));
    problems.throwIfAny();
    return all.withNotes(included, ignored, remarks);
  }

  private Optional<PlannedContents> readZone(DomainName zone, SortedSet<Path> own)
      throws IOException {
    try {
      int firstInclude = included.size();
      PlannedContents contents =
          ZoneFiles.read(zone, own, layout.rules(zone, own), Map.of(), observer(zone)).contents();
      Set<Path> read = new HashSet<>(own);
      read.addAll(included.subList(firstInclude, included.size()));
      inputs.put(zone, read);
      return Optional.of(contents);
    } catch (InvalidPlanException invalid) {
      problems.addAll(invalid);
      return Optional.empty();
    }
  }

  private ZoneFiles.Observer observer(DomainName zone) {
    return new ZoneFiles.Observer() {
      @Override
      public void included(Path file) {
        included.add(file);
        checksums.computeIfAbsent(file, PlanDirectory::checksum);
      }

      @Override
      public void entry(DomainName owner, String file, int line) {
        positions.add(zone, owner, new FilePosition(file, line));
      }

      @Override
      public void remarks(List<PlanProblem> all) {
        remarks.addAll(all);
      }
    };
  }

  private void listAll() throws IOException {
    for (Path top : layout.tops()) {
      list(top);
    }
    files.values().removeIf(own -> skipped.addAll(layout.skipped(own)));
  }

  /// Leaves out the files that have proved to be included by others.
  private void noteSkipped() {
    Set<Path> read = new HashSet<>();
    included.forEach(file -> read.add(file.normalize()));
    skipped.stream()
        .filter(it -> !read.contains(it.file().normalize()))
        .forEach(it -> {
          ignored.add(it.file().toString());
          it.warning().ifPresent(remarks::add);
        });
    Collections.sort(ignored);
  }

  private void list(Path top) throws IOException {
    if (Files.isDirectory(top) && (isConfigured || !layout.isNamedAsSplitZone(top))) {
      for (Path entry : SplitZone.sorted(top)) {
        take(entry);
      }
    } else if (isConfigured) {
      problem(
          top.toAbsolutePath(),
          "there is no such directory; run the command in the directory in which you run octoDNS, or add --octodns-root");
    } else if (Files.isDirectory(top) || layout.isNamedAsPlanFile(top)) {
      take(top);
    } else {
      problem(top, "a plan file is named after its zone: eu.example.yaml or eu.example.zone");
    }
  }

  private void take(Path entry) throws IOException {
    boolean isDirectory = Files.isDirectory(entry);
    if (isDirectory ? layout.isNamedAsSplitZone(entry) : layout.isNamedAsPlanFile(entry)) {
      try {
        for (DomainName zone : layout.zonesOf(entry)) {
          (isDirectory ? filesOfSplitZone(entry) : List.of(entry))
              .forEach(file -> files.computeIfAbsent(zone, _ -> new TreeSet<>()).add(file));
        }
      } catch (InvalidRecordException noZone) {
        problem(
            entry,
            "the name of the %s is not that of a zone: %s"
                .formatted(isDirectory ? "directory" : "file", noZone.getMessage()));
      }
    } else if (Files.isRegularFile(entry) && !NumberFile.isNamedAsOne(entry)) {
      skipped.add(
          new SkippedFile(entry, isConfigured ? Optional.empty() : BindFile.remarkIfUnread(entry)));
    } else if (isDirectory && !isConfigured) {
      SplitZone.remarkIfMisnamed(entry)
          .ifPresent(remark -> {
            ignored.add(entry.toString());
            remarks.add(remark);
          });
    }
  }

  private List<Path> filesOfSplitZone(Path directory) throws IOException {
    List<Path> entries = SplitZone.sorted(directory).stream().filter(Files::isRegularFile).toList();
    entries.forEach(file -> SplitZone.remarkIfSkipped(file).ifPresent(remarks::add));
    List<Path> read = entries.stream().filter(SplitZone::isRead).toList();
    included.addAll(read);
    return read;
  }

  private void problem(Path file, String reason) {
    problems.add(new PlanProblem(file.toString(), 0, "", reason));
  }
}
